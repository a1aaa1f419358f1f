package dev.rota.option;

import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A picocli mixin with the options of an operation. */
public final class PlanFlags {
    private static final String DEFAULTS_NOTE = "%nOptions that you omit take the cluster's defaults from the"
            + " coordinator's configuration, if it has any, and otherwise the defaults below.%n";

    private final PlanKind kind;
    private final Map<PlanOption, OptionSpec> flags = new EnumMap<>(PlanOption.class);

    public PlanFlags(PlanKind kind) {
        this(kind, option -> option.appliesTo(kind));
    }

    /** For a command whose options differ from those of its operation. */
    public PlanFlags(PlanKind kind, Predicate<PlanOption> offered) {
        this.kind = kind;
        Stream.of(PlanOption.values()).filter(offered).forEach(option -> flags.put(option, flag(option, kind)));
    }

    @Spec
    void addTo(CommandSpec mixin) {
        flags.values().forEach(mixin::addOption);
        if (flags.keySet().stream().anyMatch(option -> option.isInheritedBy(kind))) {
            mixin.usageMessage().optionListHeading(DEFAULTS_NOTE);
        }
    }

    /**
     * A new request with the given options.
     *
     * @throws InvalidOption if one of them is invalid
     */
    public CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request = kind.request();
        flags.forEach((option, flag) -> option.set(request, value(flag)));
        PlanOption.checkCombination(request);
        return request;
    }

    /** Lets a command fail before it connects. */
    public void validate() {
        var unused = request();
    }

    private static OptionSpec flag(PlanOption option, PlanKind kind) {
        OptionType type = option.type();
        OptionSpec.Builder flag = OptionSpec.builder("--" + option.key()).description(option.help(kind));
        if (!type.label().isEmpty()) {
            flag.paramLabel(type.label());
        }
        if (!type.choices().isEmpty()) {
            flag.completionCandidates(type.choices());
        }
        switch (type.syntax()) {
            case FLAG -> flag.type(Boolean.class);
            case NEGATABLE_FLAG -> flag.type(Boolean.class).negatable(true);
            case VALUE -> flag.type(String.class);
            case VALUE_OR_ANY -> flag.type(String.class).arity("0..1").fallbackValue("any");
            case LIST -> flag.type(List.class).auxiliaryTypes(String.class).splitRegex(",");
            case MAP ->
                flag.type(Map.class).auxiliaryTypes(String.class, String.class).mapFallbackValue("yes");
        }
        return flag.build();
    }

    private static List<String> value(OptionSpec flag) {
        Object value = flag.getValue();
        if (value instanceof List<?> items) {
            return items.stream().map(String::valueOf).toList();
        }
        if (value instanceof Map<?, ?> map) {
            return Syntax.pairs(map);
        }
        return value == null ? List.of() : List.of(value.toString());
    }
}
