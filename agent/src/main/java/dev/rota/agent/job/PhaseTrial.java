package dev.rota.agent.job;

import dev.rota.agent.action.PhasePreview;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.JobStore;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.artifact.ArtifactName;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.file.Digests;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/** Previews or runs one recipe phase locally, without a coordinator. */
public final class PhaseTrial {
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int KEEP = 10;

    private final ContextFactory contexts;
    private final RunStep order;
    private final Set<String> unknown = new TreeSet<>();

    /**
     * Prepares a trial.
     *
     * @param contexts must have a data directory of their own
     * @param part the phase, its rollback variant, or its undo actions
     * @param values the values that a coordinator would send; a missing one is previewed by its name, and refused if a run needs it
     * @param artifact the release's artifact, if any
     * @throws IOException if the artifact cannot be read
     */
    public PhaseTrial(ContextFactory contexts, Part part, Map<String, String> values, Optional<Path> artifact)
            throws IOException {
        this.contexts = artifact.isPresent() ? fed(contexts, artifact.get()) : contexts;
        Map<String, String> known = new TreeMap<>(values);
        known.putIfAbsent(Values.NODE_NAME, contexts.node());
        known.putIfAbsent(Values.HOP_MIGRATIONS, "");
        known.putIfAbsent(Values.HOP_BACKUP, "yes");
        known.putIfAbsent(Values.BACKUP_SHARED, "yes");
        String id = "try-" + contexts.clock().instant().getEpochSecond();
        known.putIfAbsent(Values.ROLLOUT_ID, id);
        known.putIfAbsent(Values.HOP_ID, id);
        RunStep.Builder step = RunStep.newBuilder()
                .setId(StepId.newBuilder()
                        .setRolloutId(String.valueOf(known.get(Values.ROLLOUT_ID)))
                        .setNode(String.valueOf(known.get(Values.NODE_NAME)))
                        .setPhase(part.phase().label())
                        .setAttempt(1 + Math.floorMod(contexts.clock().instant().toEpochMilli(), 9_000)))
                .setTerm(1)
                .setRecipe(contexts.recipe().name())
                .setRecipeDigest(contexts.recipe().digest())
                .setBack(part.back())
                .setUndo(part.undo())
                .putAllValues(known);
        if (artifact.isPresent()) {
            step.setArtifact(Artifact.newBuilder()
                    .setSha256(Digests.of(artifact.get()))
                    .setSizeBytes(Files.size(artifact.get()))
                    .setFileName(
                            ArtifactName.plain(String.valueOf(artifact.get().getFileName()))));
        }
        this.order = step.build();
        for (String name : Values.ALL) {
            boolean agents = name.equals(Values.BACKUP_DIR) || name.startsWith("artifact.");
            if (!known.containsKey(name) && !(agents && (artifact.isPresent() || name.equals(Values.BACKUP_DIR)))) {
                unknown.add(name);
            }
        }
        unknown.remove(Values.MIGRATION_ACCEPTED);
        unknown.remove(Values.STATE_DIR);
        unknown.remove(Values.REPLACED_DIR);
        unknown.remove(Values.BACKUP_PRECOPY);
    }

    /** The part of a recipe to try. */
    public record Part(Phase phase, boolean back, boolean undo) {
        /** Finds this part in a recipe. */
        public Optional<PhaseSpec> in(Recipe recipe) {
            Optional<PhaseSpec> spec = recipe.phase(phase, back);
            return undo
                    ? spec.filter(s -> !s.undo().isEmpty()).map(PhaseSpec::taken)
                    : spec.map(s -> StoppedNodeGuard.shown(recipe, s, back));
        }
    }

    private static ContextFactory fed(ContextFactory c, Path artifact) {
        ArtifactSource source = (sha256, offset, limit, sink) -> send(artifact, offset, sink);
        return new ContextFactory(
                c.node(),
                c.recipe(),
                c.parameters(),
                c.user(),
                c.places(),
                source,
                c.outputBytes(),
                c.diskFloorBytes(),
                c.clock());
    }

    /** Streams a local file as an artifact. */
    public static void send(Path file, long offset, ArtifactSource.Sink sink) throws IOException, ActionFailure {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            for (byte[] bytes = in.readNBytes(CHUNK_BYTES); bytes.length > 0; bytes = in.readNBytes(CHUNK_BYTES)) {
                sink.accept(ByteBuffer.wrap(bytes));
            }
        }
    }

    /** The values a coordinator would send, as far as they are known. */
    public Map<String, String> values() {
        return new TreeMap<>(order.getValuesMap());
    }

    /** Describes the actions in order, and which of them are already done. Changes nothing. */
    public List<String> preview(PhaseSpec phase) throws InterruptedException {
        RunStep.Builder shown = order.toBuilder();
        unknown.forEach(name -> shown.putValues(name, "<" + name + ">"));
        StepContext context = contexts.step(shown.build());
        return new PhasePreview(context, unknown)
                .lines(phase.with(phase.actions().stream()
                        .filter(context.values()::applies)
                        .toList()));
    }

    /**
     * Runs the phase and waits for it to end.
     *
     * @param progress receives the start of each action, and output
     */
    public StepResult run(Consumer<StepProgress> progress) throws IOException, InterruptedException {
        BlockingQueue<StepResult> results = new ArrayBlockingQueue<>(4);
        JobListener listener = new JobListener() {
            @Override
            public void ended(StepResult result) {
                results.add(result);
            }

            @Override
            public void progress(StepProgress step) {
                progress.accept(step);
            }
        };
        try (JobManager jobs =
                new JobManager(contexts, new TermStore(contexts.places().data()), KEEP, listener)) {
            jobs.run(order);
            StepResult result = results.take();
            jobs.acknowledge(result.getId());
            return result;
        }
    }

    /** The unfinished steps in an agent's data directory, whether or not that agent is running. */
    public static List<String> inProgress(DataLayout places) throws IOException {
        if (!Files.isDirectory(places.jobs())) {
            return List.of();
        }
        List<String> steps = new ArrayList<>();
        for (Map.Entry<JobId, JobDirectory> e :
                new JobStore(places.jobs(), KEEP).open().entrySet()) {
            if (e.getValue().result().isEmpty()) {
                steps.add(e.getKey().toString());
            }
        }
        return steps;
    }
}
