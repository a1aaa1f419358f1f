package dev.rota.contract.recipe;

import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything Rota knows about one product, as loaded from its recipe file. All copies that its methods return keep the digest.
 *
 * @param name the product's name, {@code [a-z][a-z0-9-]{0,31}}
 * @param digest SHA-256 (hex) of the file's bytes; coordinator and agent must agree on it
 * @param source where it was read from, for messages
 * @param about one sentence about the product; may be empty
 * @param parameters declared parameters by name
 * @param phases what to do in each phase; a phase that is missing is left out of the turn
 * @param rollback the phases of a rollback; a missing one defaults to that in {@code phases}
 * @param modules what can be reloaded at run time, if anything
 */
public record Recipe(
        String name,
        String digest,
        String source,
        String about,
        Versioning versioning,
        UpgradeRules upgrades,
        DowngradeRule downgrade,
        NoteRules notes,
        Clustering clustering,
        Availability availability,
        Map<String, Parameter> parameters,
        Execution execution,
        Monitoring monitoring,
        Installation installation,
        Map<Phase, PhaseSpec> phases,
        Map<Phase, PhaseSpec> rollback,
        Optional<ModuleSpec> modules) {

    /** Whether a text can be the name of a recipe. */
    public static boolean isName(String text) {
        return text.matches("[a-z][a-z0-9-]{0,31}");
    }

    /** The section {@code configuration}, if the recipe has one. */
    public Optional<Configuration> configuration() {
        return installation.configuration();
    }

    /** The section {@code rehearsal}, if the recipe has one. */
    public Optional<RehearsalSpec> rehearsal() {
        return installation.rehearsal();
    }

    /**
     * The definition of a phase; empty if the recipe has none.
     *
     * @param back whether the phase is part of a rollback
     */
    public Optional<PhaseSpec> phase(Phase phase, boolean back) {
        Optional<PhaseSpec> own = back ? Optional.ofNullable(rollback.get(phase)) : Optional.empty();
        return own.or(() -> Optional.ofNullable(phases.get(phase)));
    }

    /** The definition of a phase on a node that may be activating its configuration. */
    public Optional<PhaseSpec> phase(Phase phase, boolean back, Optional<Activation> activation) {
        return activation.isEmpty()
                ? phase(phase, back)
                : configuration().flatMap(c -> c.phase(this, activation.get(), phase, back));
    }

    /** Whether the older of two releases runs on the data of the newer one. */
    public boolean downgradeAllowed(Version one, Version other) {
        return downgrade.allowed() || (downgrade.withinSeries() && one.sameSeries(other, versioning.seriesParts()));
    }

    /** Whether a phase can be part of the turn of a node whose product is stopped. */
    public boolean worksWhileStopped(Phase phase) {
        PhaseSpec spec = phases.get(phase);
        return !Availability.NEED_PRODUCT.contains(phase)
                || availability.whileStopped().contains(phase)
                || (phase == Phase.BACKUP && backsUpStopped())
                || (spec != null && spec.on() == PhaseSpec.On.PEER);
    }

    /** Whether a full stop takes all backups after the stop. A node that leaves its cluster must be backed up before that. */
    public boolean backsUpStopped() {
        PhaseSpec backup = phases.get(Phase.BACKUP);
        return backup != null && backup.stopped() && !phases.containsKey(Phase.LEAVE);
    }

    /** Whether a plan may include a stopped node. Joining can wipe a node, so its turn must include backup and leave. */
    public boolean acceptsStoppedNodes() {
        return availability.stoppedNodes()
                && (!phases.containsKey(Phase.JOIN)
                        || (worksWhileStopped(Phase.BACKUP) && worksWhileStopped(Phase.LEAVE)));
    }

    /** The names of the secret parameters. */
    public List<String> secretParameters() {
        return parameters.values().stream()
                .filter(Parameter::secret)
                .map(Parameter::name)
                .toList();
    }

    /** Whether the recipe divides a cluster into roles or shards. */
    public boolean grouped() {
        return !clustering.roles().isEmpty() || clustering.shard().isPresent();
    }

    /** The role of that name. */
    public Optional<NodeRole> role(String role) {
        return clustering.roles().stream().filter(r -> r.name().equals(role)).findFirst();
    }

    /** Why a node cannot have that role. An empty name is accepted. */
    public Optional<String> unknownRole(String role) {
        List<String> names = clustering.roles().stream().map(NodeRole::name).toList();
        return role.isEmpty() || names.contains(role)
                ? Optional.empty()
                : Optional.of("recipe " + name
                        + (names.isEmpty()
                                ? " has no roles"
                                : " has no role '" + role + "'; its roles are " + String.join(", ", names)));
    }

    /** The recipe as it applies to the nodes of a role. Unchanged if it has no such role. */
    public Recipe forRole(String role) {
        return role(role).map(this::as).orElse(this);
    }

    private Recipe as(NodeRole role) {
        return copy(
                name,
                versioning.forRole(role),
                upgrades,
                clustering.forRole(role),
                availability.forRole(role),
                parameters,
                monitoring.forRole(role),
                phases);
    }

    /** A copy for a cluster that is configured with a quorum. */
    public Recipe withQuorum() {
        return copy(name, versioning, upgrades, clustering, availability.withQuorum(), parameters, monitoring, phases);
    }

    /** A copy with other phases. */
    public Recipe with(Map<Phase, PhaseSpec> others) {
        return copy(name, versioning, upgrades, clustering, availability, parameters, monitoring, others);
    }

    /** A copy with these hazards appended. */
    public Recipe withHazards(List<UpgradeRules.Hazard> more) {
        return copy(
                name, versioning, upgrades.withHazards(more), clustering, availability, parameters, monitoring, phases);
    }

    /** A copy with these parameters also marked secret. */
    public Recipe withSecrets(Collection<String> names) {
        Map<String, Parameter> marked = new LinkedHashMap<>(parameters);
        marked.replaceAll((key, p) -> names.contains(key) ? new Parameter(key, p.defaultValue(), p.about(), true) : p);
        Map<String, Parameter> declared = Collections.unmodifiableMap(marked);
        return copy(name, versioning, upgrades, clustering, availability, declared, monitoring, phases);
    }

    /** A copy with these smoke tests and census queries appended. */
    public Recipe withChecks(List<SmokeTest> tests, List<CensusQuery> queries) {
        Monitoring extended = monitoring.withChecks(tests, queries);
        return copy(name, versioning, upgrades, clustering, availability, parameters, extended, phases);
    }

    /** The same recipe for another product. */
    public Recipe named(String product) {
        return copy(product, versioning, upgrades, clustering, availability, parameters, monitoring, phases);
    }

    private Recipe copy(
            String name,
            Versioning versioning,
            UpgradeRules upgrades,
            Clustering clustering,
            Availability availability,
            Map<String, Parameter> parameters,
            Monitoring monitoring,
            Map<Phase, PhaseSpec> phases) {
        return new Recipe(
                name,
                digest,
                source,
                about,
                versioning,
                upgrades,
                downgrade,
                notes,
                clustering,
                availability,
                parameters,
                execution,
                monitoring,
                installation,
                phases,
                rollback,
                modules);
    }
}
