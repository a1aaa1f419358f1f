package dev.rota.agent.job;

import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.configuration.SecretFiles;
import dev.rota.agent.exec.ElapsedClock;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.ScriptFiles;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the context of a step or observation from this node's settings.
 *
 * @param node this agent's own node
 * @param parameters the recipe's parameters with their values on this node
 * @param outputBytes how much output to keep on disk for each step
 */
public record ContextFactory(
        String node,
        Recipe recipe,
        NodeParameters parameters,
        RunAs user,
        DataLayout places,
        ArtifactSource source,
        long outputBytes,
        long diskFloorBytes,
        Clock clock) {
    /** A command keeps 1/SHARE of the step's output limit from its start, and as much from its end. Phases run few commands. */
    private static final int SHARE = 16;

    /** Creates a factory with the configured parameters and no discovered ones. */
    public ContextFactory(
            String node,
            Recipe recipe,
            Map<String, String> configured,
            RunAs user,
            DataLayout places,
            ArtifactSource source,
            long outputBytes,
            long diskFloorBytes,
            Clock clock) {
        this(
                node,
                recipe,
                new NodeParameters(recipe, node, configured),
                user,
                places,
                source,
                outputBytes,
                diskFloorBytes,
                clock);
    }

    /** Creates the recipe's script files and its state directory. */
    public void writeFiles() throws IOException {
        ScriptFiles.write(recipe, places.scripts(recipe.digest()));
        DurableFiles.directories(state(), PosixFilePermissions.fromString("rwx--x--x"));
        Optional<RunAs.Ids> owner = user.ids();
        if (owner.isPresent()) {
            Files.setAttribute(state(), "unix:uid", owner.get().uid());
        }
    }

    ContextFactory with(Clock other) {
        return new ContextFactory(node, recipe, parameters, user, places, source, outputBytes, diskFloorBytes, other);
    }

    private Path state() {
        return places.state().resolve(recipe.name());
    }

    private Map<String, String> withFiles(Map<String, String> parameterValues) {
        Map<String, String> values = new TreeMap<>(parameterValues);
        values.putAll(ScriptFiles.values(recipe, places));
        values.put(Values.STATE_DIR, state().toString());
        values.put(Values.REPLACED_DIR, "");
        values.put(Values.BACKUP_PRECOPY, places.precopy().toString());
        return values;
    }

    /** The directory of the current step's SQL statements. */
    Path statements() {
        return places.data().resolve("sql");
    }

    /**
     * Updates the discovered parameters when that is due, and the known secrets.
     *
     * @param force also if the last attempt is recent
     * @return why the last attempt failed
     */
    public Optional<String> discover(boolean force) throws InterruptedException {
        return discover(force, NodeParameters.LIMIT.multipliedBy(2));
    }

    /** The same for a caller that has a deadline. A query that outlasts its patience continues. */
    public Optional<String> discover(boolean force, Duration patience) throws InterruptedException {
        Optional<String> failure = parameters.refresh(observation(parameters.hints()), force, patience);
        KnownSecrets.add(secrets());
        return failure;
    }

    /** The values of the secret parameters, and the secrets in the product's files as they are now. */
    List<String> secrets() {
        TemplateExpander values = observation().values();
        List<String> secrets = new ArrayList<>(parameters.secretsOf(values.asMap()));
        secrets.addAll(SecretFiles.read(recipe, values));
        return secrets;
    }

    /** The context of an observation. */
    public StepContext observation() {
        return observation(parameters.values());
    }

    /** The context of a check outside a rollout: as in a plan that backs up, and keeps the running release. */
    public StepContext earlyCheck(String running) {
        Map<String, String> values = new TreeMap<>(parameters.values());
        values.putAll(Map.of(
                Values.RELEASE_VERSION,
                running,
                Values.RELEASE_PREVIOUS,
                running,
                Values.HOP_MIGRATIONS,
                "",
                Values.HOP_RESTORE,
                "",
                Values.HOP_REJOIN,
                "",
                Values.HOP_BACKUP,
                "yes",
                Values.BACKUP_SHARED,
                "yes",
                Values.BACKUP_DIR,
                (Files.isDirectory(places.backups()) ? places.backups() : places.data()).toString()));
        return observation(values);
    }

    private StepContext observation(Map<String, String> parameterValues) {
        Map<String, String> values = withFiles(parameterValues);
        values.put(Values.NODE_NAME, node);
        values.put(Values.NODE_MEMBER, Template.expand(recipe.clustering().member(), values));
        return context(values, Optional.empty());
    }

    /** The phase that a step runs, or that phase's undo actions; empty if the recipe has none. */
    static Optional<PhaseSpec> phase(Recipe recipe, JobId id, RunStep order) {
        if (order.getVerifyOnly()) {
            return Optional.of(new PhaseSpec(
                    id.phase(),
                    PhaseSpec.On.SELF,
                    false,
                    false,
                    PhaseSpec.DEFAULT_WITHIN,
                    Optional.empty(),
                    List.of(),
                    List.of()));
        }
        if (order.getSqlCount() > 0) {
            return recipe.installation().sql();
        }
        Optional<PhaseSpec> phase = order.getModules()
                ? recipe.modules().flatMap(m -> m.phase(id.phase(), order.getBack()))
                : recipe.phase(id.phase(), order.getBack(), Activation.of(order.getActivation()));
        return order.getUndo() ? phase.filter(p -> !p.undo().isEmpty()).map(PhaseSpec::taken) : phase;
    }

    /**
     * The context of a step.
     *
     * @throws IllegalArgumentException if its artifact is invalid
     */
    StepContext step(RunStep order) {
        Map<String, String> values = withFiles(parameters.values());
        if (order.getModules()) {
            values.put(Values.ARTIFACT_FILE, "");
            values.put(Values.ARTIFACT_SHA256, "");
        }
        // The node's own configuration wins: a coordinator cannot opt in to SQL, or name another program.
        order.getValuesMap().forEach(values::putIfAbsent);
        values.putIfAbsent(Values.MIGRATION_ACCEPTED, "");
        values.putIfAbsent(Values.HOP_MODE, "soft");
        values.putIfAbsent(Values.HOP_RESTORE, "");
        values.putIfAbsent(Values.HOP_REJOIN, "");
        values.putIfAbsent(Values.BACKUP_SHARED, "yes");
        values.put(Values.SQL_DIR, statements().toString());
        Optional<ArtifactRef> artifact = Optional.empty();
        if (order.hasArtifact() && !order.getArtifact().getSha256().isEmpty()) {
            ArtifactRef ref = artifact(order.getArtifact());
            values.put(Values.ARTIFACT_FILE, places.artifact(ref).toString());
            values.put(Values.ARTIFACT_SHA256, ref.sha256());
            artifact = Optional.of(ref);
        }
        if (order.getBack()) {
            values.put(StepContext.ROLLS_BACK, "yes");
            // The release that was installed before Rota has no artifact.
            values.putIfAbsent(Values.ARTIFACT_FILE, "");
            values.putIfAbsent(Values.ARTIFACT_SHA256, "");
        }
        values.put(Values.BACKUP_DIR, backup(order).toString());
        if (order.hasSparedMounts()) {
            values.put(StepContext.SPARED_MOUNTS, "|" + order.getSparedMounts() + "|");
        }
        if (keepsReplaced(order)) {
            values.put(
                    Values.REPLACED_DIR,
                    places.replaced(hop(order), order.getId().getNode()).toString());
        }
        values.putIfAbsent(Values.ROLLOUT_ID, order.getId().getRolloutId());
        values.putIfAbsent(Values.HOP_ID, order.getId().getRolloutId());
        values.putIfAbsent(Values.NODE_NAME, order.getId().getNode());
        return context(values, artifact);
    }

    private boolean keepsReplaced(RunStep order) {
        boolean joins = order.getId().getPhase().equals(Phase.JOIN.label());
        return (order.getBack() || joins)
                && !order.getDiscardReplaced()
                && !order.getModules()
                && Phase.of(order.getId().getPhase())
                        .flatMap(phase -> recipe.phase(phase, order.getBack()))
                        .filter(spec ->
                                spec.phase() == Phase.RESTORE || TemplateExpander.uses(spec, Values.REPLACED_DIR))
                        .isPresent();
    }

    /** The step's own hop. Stored jobs of the first release name only their rollout. */
    static String hop(RunStep order) {
        return JobId.hop(order.getValuesOrDefault(Values.HOP_ID, order.getId().getRolloutId()));
    }

    /**
     * The context of a module query.
     *
     * @throws IllegalArgumentException if the offered artifact is invalid
     */
    StepContext list(ListModules request) {
        Map<String, String> values = withFiles(parameters.values());
        values.put(Values.NODE_NAME, node);
        values.put(Values.NODE_MEMBER, Template.expand(recipe.clustering().member(), values));
        values.put(Values.MODULE_NAMES, String.join(" ", request.getNamesList()));
        Optional<ArtifactRef> offered =
                request.hasOffered() ? Optional.of(artifact(request.getOffered())) : Optional.empty();
        values.put(
                Values.ARTIFACT_FILE,
                offered.map(ref -> places.artifact(ref).toString()).orElse(""));
        return context(values, offered);
    }

    /**
     * The step's backup directory.
     *
     * @throws IllegalArgumentException if the hop id is not a plain name
     */
    Path backup(RunStep order) {
        String hop = order.getBackupHop().isEmpty() ? hop(order) : order.getBackupHop();
        return places.backup(JobId.hop(hop), order.getId().getNode());
    }

    /** The context of fetching an artifact outside of any step. */
    StepContext prefetch(ArtifactRef artifact) {
        return context(withFiles(parameters.values()), Optional.of(artifact));
    }

    /**
     * Converts an artifact from its wire form.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static ArtifactRef artifact(Artifact wire) {
        return new ArtifactRef(wire.getSha256(), wire.getSizeBytes(), wire.getFileName());
    }

    private StepContext context(Map<String, String> values, Optional<ArtifactRef> artifact) {
        return new StepContext(
                recipe.forRole(values.getOrDefault(NodeRole.PARAMETER, "")),
                new TemplateExpander(values),
                user,
                places,
                artifact,
                source,
                Math.max(4096, outputBytes / SHARE),
                diskFloorBytes,
                ElapsedClock.from(clock.instant()));
    }
}
