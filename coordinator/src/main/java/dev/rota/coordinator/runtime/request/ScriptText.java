package dev.rota.coordinator.runtime.request;

import dev.rota.contract.version.Version;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.option.Syntax;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a stored script as the YAML that {@code rota run} reads. The journal keeps neither the comments nor the layout of the original. */
public final class ScriptText {
    private static final Pattern PLAIN = Pattern.compile("(?!(?i)null$)\\p{Alnum}[\\w .;/%-]*(?<! )");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private final Function<String, PlanDefaults> defaults;

    /** An operation omits the options that it would inherit from these defaults of its cluster. */
    public ScriptText(Function<String, PlanDefaults> defaults) {
        this.defaults = defaults;
    }

    public String of(Script script) {
        String atClose = script.firstOperation()
                .flatMap(o -> o.request().options().binding())
                .filter(binding -> binding.atClose() != WindowBinding.AtClose.FINISH)
                .map(binding -> binding.atClose().label())
                .orElse("");
        Mapping head = new Mapping()
                .text("name", script.name())
                .text("in-window", script.window())
                .text("at-close", atClose)
                .text("repeat", script.repeats() ? "true" : "");
        return head.block("") + steps("steps", script.steps()) + steps("finally", script.finallySteps());
    }

    private String steps(String key, List<Script.Step> steps) {
        return steps.isEmpty()
                ? ""
                : steps.stream().map(this::step).collect(Collectors.joining("  - ", key + ":\n  - ", ""));
    }

    private String step(Script.Step step) {
        return new Mapping()
                .text("title", step.title())
                .put(step.task().label(), task(step.task()))
                .put("only-if", step.onlyIf().map(ScriptText::check).orElse(""))
                .text("on-failure", step.continues() ? "continue" : "")
                .block("    ");
    }

    private String task(Task task) {
        if (task instanceof Task.Operation operation) {
            return operation(operation);
        } else if (task instanceof Task.Command command) {
            return new Mapping()
                    .text("command", command.command())
                    .text("undo", command.undo())
                    .text("cluster", command.cluster())
                    .list("nodes", command.selection().only())
                    .list("exclude", command.selection().excluded())
                    .flow();
        } else if (task instanceof Task.Check check) {
            return check(check.question());
        } else if (task instanceof Task.Manual manual) {
            return scalar(manual.text());
        } else if (task instanceof Task.Announcement announcement) {
            return scalar(announcement.text());
        }
        return Units.format(((Task.Pause) task).time());
    }

    private static String check(CheckTarget target) {
        Mapping check = target instanceof CheckTarget.Http http
                ? new Mapping()
                        .text("http", http.url())
                        .list("status", http.status())
                        .text("contains", http.contains())
                : new Mapping().text("command", ((CheckTarget.Command) target).name());
        Duration within = target.within();
        return check.text("within", within.isZero() ? "" : Units.format(within)).flow();
    }

    private String operation(Task.Operation operation) {
        PlanKind kind = PlanKind.valueOf(operation.kind().name());
        CreatePlanRequest.Builder q = arguments(kind.request(), operation);
        addOptions(q, operation.request().options(), defaults.apply(operation.cluster()));
        Mapping keys = new Mapping().text("cluster", operation.cluster());
        for (PlanOption option : kind.options()) {
            List<String> value = option.allowedInScriptSteps() ? option.get(q) : List.of();
            if (option.syntax() == Syntax.MAP) {
                Mapping pairs = new Mapping();
                value.stream().map(pair -> pair.split("=", 2)).forEach(pair -> pairs.text(pair[0], pair[1]));
                keys.put(option.key(), value.isEmpty() ? "" : pairs.flow());
            } else {
                keys.list(option.key(), value);
            }
        }
        return keys.flow();
    }

    private static CreatePlanRequest.Builder arguments(CreatePlanRequest.Builder q, Task.Operation operation) {
        OperationRequest asked = operation.request().operation();
        if (asked instanceof OperationRequest.Upgrade upgrade) {
            q.setTo(operation.toLatest() ? Task.Operation.LATEST : upgrade.to().text())
                    .setAllowDowngrade(upgrade.allowDowngrade())
                    .putAllAssume(upgrade.assume())
                    .setAgain(upgrade.again());
        } else if (asked instanceof OperationRequest.Reload reload) {
            q.getReloadBuilder()
                    .addAllNames(reload.names())
                    .setRelease(reload.release().map(Version::text).orElse(""));
        } else if (asked instanceof OperationRequest.Reconfigure reconfigure) {
            q.getReconfigureBuilder().setRestart(reconfigure.restart());
        } else if (asked instanceof OperationRequest.Patch patch) {
            boolean usual = patch.reboot() == OperationRequest.Patch.PLAIN.reboot();
            q.getPatchBuilder()
                    .setSecurityOnly(patch.securityOnly())
                    .setReboot(usual ? "" : patch.reboot().label());
        }
        return q;
    }

    /** Adds the stored options that differ from those which the request would get without them. */
    private static void addOptions(CreatePlanRequest.Builder q, RolloutOptions stored, PlanDefaults defaults) {
        RolloutOptions usual = RequestOptions.read(q.build(), InheritedDefaults.of(q, defaults));
        CreatePlanRequest wanted = RequestOptions.write(stored);
        CreatePlanRequest implied = RequestOptions.write(usual);
        for (PlanOption option : PlanOption.values()) {
            // A request inherits both of these, or neither.
            boolean ofCanaries = option == PlanOption.CANARY || option == PlanOption.PAUSE_AFTER;
            boolean differs = ofCanaries
                    ? !stored.canaries().equals(usual.canaries())
                    : !option.get(wanted).equals(option.get(implied));
            if (differs) {
                option.copy(wanted, q);
            }
        }
        q.setNoCanary(usual.canaries().any() && !stored.canaries().any());
    }

    private static String scalar(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return '"'
                + UNPRINTABLE
                        .matcher(escaped)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                "\\U%08X".formatted(found.group().codePointAt(0))))
                + '"';
    }

    /** A YAML mapping, which leaves out empty values. */
    private static final class Mapping {
        private final List<String> entries = new ArrayList<>();

        Mapping put(String key, String yaml) {
            if (!yaml.isEmpty()) {
                entries.add(scalar(key) + ": " + yaml);
            }
            return this;
        }

        Mapping text(String key, String text) {
            return put(key, text.isEmpty() ? "" : scalar(text));
        }

        Mapping list(String key, List<String> items) {
            String joined = items.stream().map(ScriptText::scalar).collect(Collectors.joining(", "));
            return put(key, items.size() > 1 ? "[" + joined + "]" : joined);
        }

        String flow() {
            return "{" + String.join(", ", entries) + "}";
        }

        String block(String indent) {
            return String.join("\n" + indent, entries) + "\n";
        }
    }
}
