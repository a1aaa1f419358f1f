package dev.rota.contract.loader;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.PathRule;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the consistency rules between a recipe's sections. */
final class RecipeRules {
    private final Recipe recipe;
    private final YamlMap root;
    private final YamlMap phases;

    private final Set<String> used;

    private RecipeRules(Recipe recipe, YamlMap root, Set<String> used) {
        this.recipe = recipe;
        this.root = root;
        this.used = used;
        this.phases = RecipeReader.required(root, "phases").map();
    }

    /** Records each violation. {@code recipe} may be incomplete; {@code used} names the values that its templates use. */
    static void check(Recipe recipe, YamlMap root, Set<String> used) {
        RecipeRules rules = new RecipeRules(recipe, root, used);
        rules.membership();
        rules.groups();
        rules.backup();
        rules.shrink();
        rules.migrations();
        rules.rollback();
    }

    private void membership() {
        if (recipe.clustering().clustered() && !root.has("members") && !root.has("roles")) {
            root.problem("key 'members' is missing; it is required unless the recipe has 'clustered: false'");
        }
        if (!recipe.clustering().clustered()) {
            Set.of(Phase.LEAVE, Phase.JOIN).stream()
                    .sorted()
                    .filter(recipe.phases()::containsKey)
                    .forEach(phase -> problem(
                            phase,
                            "a product with 'clustered: false' has no phase '" + phase.label()
                                    + "'; remove one of the two"));
            recipe.phases().values().stream()
                    .filter(spec -> spec.on() == PhaseSpec.On.PEER)
                    .forEach(spec ->
                            problem(spec.phase(), "a product with 'clustered: false' has no peers; remove 'on: peer'"));
        }
        if (recipe.clustering().clustered()
                && root.has("members")
                && recipe.clustering().members().isEmpty()) {
            unlisted();
        }
        if (recipe.clustering().master().isPresent()
                && recipe.clustering().members().isEmpty()) {
            root.require("master").problem("'master' needs the list of members; add 'members'");
        }
        if (recipe.phases().containsKey(Phase.JOIN)) {
            joinNeeds(Phase.LEAVE, "a node joins only after it left");
            joinNeeds(Phase.BACKUP, "joining can wipe the node");
        }
    }

    /** The rules that keep a leaving node's data safe assume that every node has a copy. */
    private void groups() {
        Stream.of(Phase.LEAVE, Phase.JOIN)
                .filter(phase -> recipe.grouped() && recipe.phases().containsKey(phase))
                .forEach(phase -> problem(
                        phase, "a recipe with 'roles' or 'shard' cannot have the phase '" + phase.label() + "'"));
        List<NodeRole> roles = recipe.clustering().roles();
        Stream.concat(
                        Stream.concat(recipe.phases().values().stream(), recipe.rollback().values().stream())
                                .flatMap(phase -> Stream.concat(phase.actions().stream(), phase.undo().stream()))
                                .map(ActionSpec::when),
                        Stream.concat(
                                recipe.monitoring().smoke().stream().map(SmokeTest::when),
                                recipe.monitoring().census().stream().map(CensusQuery::when)))
                .map(when -> when.getOrDefault(NodeRole.PARAMETER, ".*"))
                .filter(pattern -> !roles.isEmpty()
                        && roles.stream().noneMatch(role -> role.name().matches(pattern)))
                .forEach(pattern ->
                        root.require("roles").problem("'when: {role: " + pattern + "}' matches none of the roles"));
    }

    /** Without a member list, leaving and joining cannot be proven. */
    private void unlisted() {
        Set.of(Phase.LEAVE, Phase.JOIN).stream()
                .sorted()
                .filter(recipe.phases()::containsKey)
                .forEach(phase -> problem(
                        phase,
                        "a product with 'members: none' has no phase '" + phase.label()
                                + "'; remove it, or define a 'members' query"));
    }

    private void migrations() {
        boolean chain = recipe.versioning().path().migrations().isPresent();
        if (chain != used.contains(Values.HOP_MIGRATIONS)) {
            String value = "'${" + Values.HOP_MIGRATIONS + "}'";
            root.get("path")
                    .map(YamlNode::map)
                    .ifPresent(path -> path.require("rule")
                            .problem(
                                    chain
                                            ? "no phase uses " + value + ", so nothing runs the migrations"
                                            : "a phase uses " + value + ", which only "
                                                    + PathRule.Kind.CHAIN_MIGRATIONS.label() + " has"));
        }
        if (chain && (recipe.downgrade().allowed() || recipe.downgrade().withinSeries())) {
            root.require("downgrade").problem("a migration chain cannot run backwards; remove 'downgrade'");
        }
    }

    private void joinNeeds(Phase needed, String why) {
        if (!recipe.phases().containsKey(needed)) {
            problem(Phase.JOIN, "phase 'join' needs phase '" + needed.label() + "': " + why);
        }
    }

    private void backup() {
        PhaseSpec backup = recipe.phases().get(Phase.BACKUP);
        if (backup != null && backup.actions().stream().noneMatch(action -> action.work() instanceof Work.Archive)) {
            problem(
                    Phase.BACKUP,
                    "phase 'backup' needs an archive action, which lists, hashes and verifies the backup:"
                            + " archive: {paths: [PATH], to: \"${backup.dir}/data.tar.gz\"}");
        }
    }

    private void shrink() {
        if (recipe.upgrades().fullStop() == UpgradeRules.FullStop.SHRINK
                && !(recipe.phases().containsKey(Phase.LEAVE) && recipe.phases().containsKey(Phase.JOIN))) {
            root.get("full_stop")
                    .map(YamlNode::map)
                    .ifPresent(map -> map.require("strategy").problem("shrink needs the phases 'leave' and 'join'"));
        }
    }

    /** A rollback must not add phases that the node's forward turn lacks. */
    private void rollback() {
        Optional<YamlMap> back = root.get("rollback").map(YamlNode::map);
        Set.of(Phase.LEAVE, Phase.JOIN, Phase.STOP, Phase.START, Phase.DRAIN, Phase.UNDRAIN, Phase.MIGRATE).stream()
                .sorted()
                .filter(p ->
                        recipe.rollback().containsKey(p) && !recipe.phases().containsKey(p))
                .forEach(p -> back.ifPresent(map ->
                        root.problems().add(map.at(p.label()), "'phases' has no '" + p.label() + "' to roll back")));
        if (recipe.rollback().containsKey(Phase.RESTORE) && !recipe.phases().containsKey(Phase.BACKUP)) {
            back.ifPresent(
                    map -> root.problems().add(map.at(Phase.RESTORE.label()), "'phases' has no 'backup' to restore"));
        }
        if (!recipe.clustering().clustered()) {
            recipe.rollback().values().stream()
                    .filter(spec -> spec.on() == PhaseSpec.On.PEER)
                    .forEach(spec -> back.ifPresent(map -> root.problems()
                            .add(
                                    map.at(spec.phase().label()),
                                    "a product with 'clustered: false' has no peers; remove 'on: peer'")));
        }
    }

    private void problem(Phase phase, String message) {
        root.problems().add(phases.at(phase.label()), message);
    }
}
