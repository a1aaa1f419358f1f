package dev.rota.contract.loader;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.ProxyState;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.template.Template;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds valid but risky constructs in a recipe. */
final class RecipeWarnings {
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "/bin/sh", "/bin/bash", "/bin/dash");

    /** Phases whose effect the next phase relies on, with the warning for a missing proof. */
    private static final Map<Phase, String> PROVEN = Map.of(
            Phase.DRAIN,
                    "the node is stopped while clients still use it; add an 'until' that shows it has no clients, such as the proxy's status",
            Phase.LEAVE,
                    "the node is stopped while it is still a member; add until: [{members: {lacks: \"${node.member}\"}}]",
            Phase.STOP,
                    "the product could be upgraded while it is still running; add until: [{process: {pid: FILE, runs: false}}], or {process: {command: REGEX, runs: false}}",
            Phase.START,
                    "a failed start is detected late; add until: [{version: \"${release.version}\"}], or another check that it responds",
            Phase.JOIN,
                    "the next node is taken out of service before this one has joined; add until: [{members: {has: \"${peer.member}\"}}]");

    private final Recipe recipe;
    private final YamlMap root;
    private final Problems warnings;

    RecipeWarnings(Recipe recipe, YamlMap root, Problems warnings) {
        this.recipe = recipe;
        this.root = root;
        this.warnings = warnings;
    }

    void find() {
        YamlMap phases = root.require("phases").map();
        recipe.phases().values().forEach(spec -> phase(spec, phases));
        recipe.rehearsal()
                .ifPresent(
                        section -> rehearsal(section, root.require("rehearsal").map()));
        if (recipe.versioning()
                .dataVersion()
                .filter(recipe.versioning().detect()::equals)
                .isPresent()) {
            warnings.add(
                    root.require("version").map().at("data"),
                    "'data' repeats 'detect', so data that was not migrated would count as migrated; query the data itself, or remove 'data'");
        }
        if (drainsProxy() && !has(Phase.UNDRAIN)) {
            warn(phases, Phase.DRAIN, "the proxy never sends clients to the node again; add the phase 'undrain'");
        }
        if (has(Phase.LEAVE) && !has(Phase.JOIN)) {
            warn(phases, Phase.LEAVE, "the node never becomes a member again; add the phase 'join'");
        }
        if (has(Phase.MIGRATE) && !has(Phase.BACKUP)) {
            warn(phases, Phase.MIGRATE, "data is changed without a backup; add the phase 'backup' with an archive");
        }
        boolean stops = has(Phase.STOP) || Set.of(Recipes.SYSTEM, Recipes.ROTA).contains(recipe.name());
        if (has(Phase.INSTALL) && !stops) {
            warn(phases, Phase.INSTALL, "files are replaced while the product is running; add the phase 'stop'");
        }
    }

    /** Other drains, such as a failover, may have nothing to undo. */
    private boolean drainsProxy() {
        return recipe.phase(Phase.DRAIN, false).stream()
                .flatMap(drain -> drain.actions().stream())
                .anyMatch(a -> a.work() instanceof Work.Haproxy || a.work() instanceof Work.Nginx);
    }

    private void rehearsal(RehearsalSpec rehearsal, YamlMap section) {
        if (!rehearsal.stages().containsKey(Stage.SCHEMA)) {
            warnings.add(root.at("rehearsal"), "the rehearsal cannot find schema changes; add 'schema'");
        }
        rehearsal.stages().forEach((stage, spec) -> {
            YamlNode node = section.require(stage.label());
            List<YamlNode> written = node.map().get("do").map(YamlNode::list).orElse(List.of(node));
            boolean proven = spec.actions().stream().anyMatch(RecipeWarnings::isProven);
            if (stage == Stage.START && !proven && !rehearsal.stages().containsKey(Stage.VERIFY)) {
                warnings.add(
                        section.at(stage.label()),
                        "nothing proves that the copy has started; add 'until', or the stage 'verify'");
            }
            for (int i = 0; i < spec.actions().size(); i++) {
                if (spec.actions().get(i).work() instanceof Work.Run run) {
                    command(run, proven, written.get(i).map());
                }
            }
        });
    }

    private boolean has(Phase phase) {
        return recipe.phases().containsKey(phase);
    }

    private void warn(YamlMap phases, Phase phase, String text) {
        warnings.add(phases.at(phase.label()), text);
    }

    private void phase(PhaseSpec spec, YamlMap phases) {
        String risk = PROVEN.get(spec.phase());
        List<ActionSpec> judged = spec.phase() == Phase.STOP ? lastOf(spec) : spec.actions();
        if (risk != null && judged.stream().noneMatch(RecipeWarnings::isProven)) {
            warn(phases, spec.phase(), "'" + spec.phase().label() + "' proves nothing: " + risk);
        }
        boolean proven = spec.actions().stream().anyMatch(RecipeWarnings::isProven);
        List<YamlNode> written =
                phases.require(spec.phase().label()).map().require("do").list();
        for (int i = 0; i < spec.actions().size(); i++) {
            if (spec.actions().get(i).work() instanceof Work.Run run) {
                command(
                        run,
                        proven || spec.phase() == Phase.CLEANUP,
                        written.get(i).map());
            }
        }
    }

    /** The last action that does work, and the waits that follow it. Earlier actions prove nothing about its effect. */
    private static List<ActionSpec> lastOf(PhaseSpec spec) {
        List<ActionSpec> actions = spec.actions();
        int last = actions.size() - 1;
        while (last > 0 && actions.get(last).work() instanceof Work.Wait) {
            last--;
        }
        return actions.subList(last, actions.size());
    }

    /** The agent itself waits for a daemon with a PID file to exit, and for a proxy to reach the requested state. */
    private static boolean isProven(ActionSpec action) {
        return !action.until().isEmpty()
                || (action.work() instanceof Work.Haproxy proxy && proxy.state() != ProxyState.CHECK)
                || action.work() instanceof Work.Nginx
                || (action.work() instanceof Work.Service service
                        && service.verb() == Work.Service.Verb.STOP
                        && service.pidFile().isPresent());
    }

    /** Warns about a command. It may ignore failures if another action proves the phase's effect, or in the final cleanup. */
    private void command(Work.Run run, boolean mayFail, YamlMap map) {
        boolean judged = mayFail || !run.expect().isEmpty() || !run.reject().isEmpty();
        if (run.exit().isEmpty() && !judged) {
            warnings.add(
                    map.at("exit"),
                    "this action can never fail; list the accepted exit codes, or add 'until' or 'expect'");
        }
        List<String> command = run.command();
        if (command.size() > 2
                && SHELLS.contains(command.get(0))
                && command.get(1).matches("-[a-z]*c")
                && usesValue(command.get(2))) {
            warnings.add(
                    map.at("run"),
                    "a value is inserted into shell code, including its spaces and quotes; pass it as an argument: [sh, -c, 'echo \"$1\"', sh, \"${value}\"]");
        }
    }

    private static boolean usesValue(String template) {
        return !Template.names(template).isEmpty();
    }
}
