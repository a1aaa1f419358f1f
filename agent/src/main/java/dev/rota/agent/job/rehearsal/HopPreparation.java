package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.StageRunner;
import dev.rota.agent.job.store.ScriptFiles;
import dev.rota.contract.action.Work;
import dev.rota.contract.template.Values;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.RehearsalHop;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Gives each hop its files in the scratch directory: scripts, state, SQL statements and the artifact. */
record HopPreparation(Scratch scratch, ContextFactory contexts) {
    /** Writes all but the artifacts, and returns the request for each hop, with its complete values and without a stage. */
    List<RunStep> prepare(Rehearse order) throws IOException {
        Map<String, String> own = new TreeMap<>(contexts.observation().values().asMap());
        Path state = scratch.shared().resolve("state");
        Path original = Path.of(Objects.requireNonNull(own.put(Values.STATE_DIR, state.toString())));
        if (Files.isDirectory(original)) {
            FileTrees.copy(original.toRealPath(), state, bytes -> {});
        } else {
            DurableFiles.directories(state, FileModes.permissions(0711));
            contexts.user().give(state);
        }
        own.putAll(StageRunner.writeScripts(contexts.recipe(), new DataLayout(scratch.shared())));
        own.put(Values.REHEARSAL_DIR, scratch.work().toString());
        own.put(Values.BACKUP_DIR, scratch.backup().toString());
        own.put(Values.BACKUP_SHARED, "yes");
        own.put(Values.HOP_BACKUP, "yes");
        List<RunStep> hops = new ArrayList<>();
        for (int i = 0; i < order.getHopsCount(); i++) {
            hops.add(hop(order, i, new TreeMap<>(own)));
        }
        return hops;
    }

    private RunStep hop(Rehearse order, int index, Map<String, String> values) throws IOException {
        RehearsalHop hop = order.getHops(index);
        DataLayout places = Scratch.layout(scratch.shared(), index);
        DurableFiles.directories(places.data(), FileModes.permissions(0711));
        Path statements = places.data().resolve("sql");
        ScriptFiles.writeStatements(hop.getSqlList(), statements);
        values.put(Values.SQL_DIR, statements.toString());
        Optional<ArtifactRef> artifact = Scratch.artifact(hop.getArtifact());
        values.put(
                Values.ARTIFACT_FILE,
                artifact.map(ref -> places.artifact(ref).toString()).orElse(""));
        values.put(Values.ARTIFACT_SHA256, hop.getArtifact().getSha256());
        // As in a step, the node's own values win.
        hop.getValuesMap().forEach(values::putIfAbsent);
        values.putIfAbsent(Values.ROLLOUT_ID, order.getId());
        values.putIfAbsent(Values.HOP_ID, order.getId() + "." + (index + 1));
        values.putIfAbsent(Values.HOP_MIGRATIONS, "");
        values.putIfAbsent(Values.MIGRATION_ACCEPTED, "");
        return RunStep.newBuilder()
                .setId(StepId.newBuilder().setAttempt(index))
                .setArtifact(hop.getArtifact())
                .putAllValues(values)
                .build();
    }

    /** Downloads a hop's artifact, because the workers have no connection to the coordinator. */
    void fetch(RunStep hop, ArtifactSource source, LimitWatch.Budget budget)
            throws ActionFailure, IOException, InterruptedException {
        DataLayout places = Scratch.layout(scratch.shared(), hop.getId().getAttempt());
        StepContext context = new StepContext(
                contexts.recipe(),
                new TemplateExpander(hop.getValuesMap()),
                contexts.user(),
                places,
                Scratch.artifact(hop.getArtifact()),
                source,
                0,
                budget.reserveBytes(),
                contexts.clock());
        ActionTask task =
                new ActionTask(context, places.jobs(), Deadline.in(budget.time(), contexts.clock()), output -> {});
        var unused = new ActionDispatcher().perform(new Work.Fetch(), task);
    }
}
