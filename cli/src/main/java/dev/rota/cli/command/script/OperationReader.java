package dev.rota.cli.command.script;

import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.Converters;
import dev.rota.cli.command.plan.PatchCommand;
import dev.rota.cli.command.plan.PlanCommand;
import dev.rota.cli.command.plan.PlanRequestSource;
import dev.rota.cli.command.plan.ReconfigureCommand;
import dev.rota.cli.command.plan.ReloadCommand;
import dev.rota.cli.command.plan.RestartCommand;
import dev.rota.cli.command.recovery.BackupCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.contract.OperationKind;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.internal.EmptyValues;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses an operation in a script. Its keys are the long options of the matching command, whose parser is reused. */
final class OperationReader {
    /** The operation names that scripts accept. */
    static final List<String> OPERATIONS = Arrays.stream(OperationKind.values())
            .filter(OperationKind::scriptable)
            .map(OperationKind::label)
            .sorted()
            .toList();

    /** Options that apply to a single invocation or to the whole script, or that need an operator's decision. */
    private static final Set<String> NOT_IN_SCRIPTS = Set.of(
            "accept-loss",
            "all-changed",
            "apply",
            "at-close",
            "dry-run",
            "explain",
            "from",
            "from-backups",
            "if-needed",
            "in-window",
            "last-good",
            "no-backup",
            "no-wait",
            "override-notes",
            "rehearse",
            "rollback-of",
            "wait",
            "yes");

    private static final Pattern OPTION = Pattern.compile("--([a-z][a-z-]*)");
    private static final Pattern INVALID = Pattern.compile("Invalid value for option '--[a-z-]+'[^:]*: ");

    /** Reads an operation as a plan request. Errors are added to the file's problems. */
    CreatePlanRequest read(OperationKind operation, YamlNode node) {
        YamlMap map = node.map();
        CommandLine command = command(operation);
        Map<String, OptionSpec> options = command.getCommandSpec().optionsMap();
        boolean reload = operation == OperationKind.RELOAD;
        if (operation == OperationKind.UPGRADE && map.keys().contains("rehearse")) {
            map.require("rehearse")
                    .problem("a script cannot rehearse; run 'rota plan CLUSTER --to VERSION --rehearse' beforehand,"
                            + " and the script's upgrade will use the result");
            map.allowOnly(Stream.concat(Stream.of(keys(operation)), Stream.of("rehearse"))
                    .toArray(String[]::new));
        } else {
            map.allowOnly(keys(operation));
        }
        String cluster = map.require("cluster").word();
        if (operation == OperationKind.UPGRADE) {
            map.require("to").word();
        }
        List<String> arguments = new ArrayList<>();
        for (String key : map.keys()) {
            OptionSpec option = options.get("--" + key);
            if (option != null && !NOT_IN_SCRIPTS.contains(key)) {
                arguments.addAll(arguments(option, map.require(key)));
            }
        }
        arguments.addAll(List.of("--", cluster));
        ParseResult parsed = command.parseArgs(arguments.toArray(String[]::new));
        List<Exception> errors = new ArrayList<>(parsed.errors());
        if (!cluster.isEmpty()) {
            errors.addAll(EmptyValues.errors(parsed));
        }
        errors.forEach(e -> problem(map, key(e), String.valueOf(e.getMessage())));
        CreatePlanRequest.Builder request = ((PlanRequestSource) command.getCommand()).request();
        if (errors.isEmpty() && !cluster.isEmpty()) {
            validate(command.getCommand(), map);
        }
        if (reload) {
            map.get("from").ifPresent(from -> request.getReloadBuilder().setRelease(from.word()));
        }
        return request.build();
    }

    /** The keys an operation may have. */
    String[] keys(OperationKind operation) {
        return Stream.of(
                        Stream.of("cluster"),
                        operation == OperationKind.RELOAD ? Stream.of("from") : Stream.<String>empty(),
                        command(operation).getCommandSpec().options().stream()
                                .map(option -> option.longestName().substring(2))
                                .filter(key -> !NOT_IN_SCRIPTS.contains(key))
                                .sorted())
                .flatMap(keys -> keys)
                .toArray(String[]::new);
    }

    private CommandLine command(OperationKind operation) {
        CommandLine command = new CommandLine(
                switch (operation) {
                    case UPGRADE -> new PlanCommand();
                    case RESTART -> new RestartCommand();
                    case BACKUP -> new BackupCommand();
                    case RECONFIGURE -> new ReconfigureCommand();
                    case PATCH -> new PatchCommand();
                    case RELOAD -> new ReloadCommand();
                    case ROLLBACK, RESTORE, REPAIR, FINALIZE, SELF_UPGRADE ->
                        throw new IllegalArgumentException("a script cannot run a " + operation.label());
                });
        command.getCommandSpec().parser().collectErrors(true).expandAtFiles(false);
        return Converters.register(command);
    }

    private static List<String> arguments(OptionSpec option, YamlNode value) {
        String name = option.longestName();
        if (option.arity().max() == 0) {
            if (value.bool()) {
                return List.of(name);
            }
            return option.negatable() ? List.of("--no-" + name.substring(2)) : List.of();
        } else if (Map.class.isAssignableFrom(option.type())) {
            YamlMap map = value.map();
            return map.keys().stream()
                    .map(key -> name + "=" + key + "=" + map.require(key).string())
                    .toList();
        }
        List<YamlNode> values = value.isList() && option.isMultiValue() ? value.list() : List.of(value);
        if (values.isEmpty() && name.equals("--nodes")) {
            value.problem("nodes needs at least one name; omit it to work on all nodes");
        }
        return values.stream().map(v -> name + "=" + v.string()).toList();
    }

    private static void validate(RemoteCommand command, YamlMap map) {
        try {
            command.validate();
        } catch (CommandFailure failure) {
            problem(map, failure.option(), failure.sentence());
        } catch (IOException e) {
            throw new IllegalStateException("unexpected file access while building a plan request", e);
        }
    }

    private static String key(Exception parseError) {
        return parseError instanceof ParameterException p && p.getArgSpec() instanceof OptionSpec option
                ? option.longestName().substring(2)
                : "";
    }

    /** Records a problem at a key, and spells the options in its text as keys. */
    private static void problem(YamlMap map, String key, String sentence) {
        String what = OPTION.matcher(INVALID.matcher(sentence).replaceFirst("")).replaceAll("$1");
        map.problems().add(map.at(key), key.isEmpty() || what.startsWith(key) ? what : key + ": " + what);
    }
}
