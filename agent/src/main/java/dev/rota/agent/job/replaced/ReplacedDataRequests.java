package dev.rota.agent.job.replaced;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.job.BackupStore;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.ReplacedDataLock;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Text;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.UseReplacedData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Merges and discards replaced data for an operator, one request at a time. */
public final class ReplacedDataRequests {
    private static final int MAX_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final int MAX_ERROR = 2_000;

    private final ContextFactory contexts;
    private final BackupStore backups;

    public ReplacedDataRequests(ContextFactory contexts, BackupStore backups) {
        this.contexts = contexts;
        this.backups = backups;
    }

    public synchronized ReplacedDataResult answer(UseReplacedData request) throws InterruptedException {
        ReplacedDataResult.Builder result = ReplacedDataResult.newBuilder().setRequestId(request.getRequestId());
        try {
            String hop = JobId.hop(request.getHop());
            Optional<Path> directory = backups.replacedDirectory(hop, contexts.node());
            boolean archived = backups.replacedArchive(hop, contexts.node()).isPresent();
            if (directory.isEmpty() && !archived) {
                return result.setUnknown(true).build();
            }
            List<String> lines = request.getMerge() ? merge(directory) : discard(hop);
            lines.stream().limit(MAX_LINES).forEach(line -> result.addLines(shown(line, MAX_LINE)));
        } catch (ActionFailure | IOException | IllegalArgumentException e) {
            result.setError(shown(String.valueOf(e.getMessage()), MAX_ERROR));
        }
        return result.build();
    }

    private List<String> discard(String hop) throws IOException {
        return backups.discardReplaced(hop, contexts.node()).stream()
                .map(path -> "deleted " + path)
                .toList();
    }

    private List<String> merge(Optional<Path> found) throws ActionFailure, IOException, InterruptedException {
        Work.Run command = contexts.recipe()
                .installation()
                .merge()
                .orElseThrow(() -> new ActionFailure(
                        StepCode.BAD_REQUEST, "the recipe " + contexts.recipe().name() + " on this node cannot merge"));
        Path directory = found.orElseThrow(() ->
                new ActionFailure(StepCode.BAD_REQUEST, "this copy is only a backup; merge the complete copy instead"));
        var unused = contexts.discover(false);
        StepContext context = contexts.observation().with(Values.REPLACED_DIR, directory.toString());
        Work.Run expanded = (Work.Run) context.values().work(command);
        CommandLine line = context.commandLine(expanded);
        CommandRunner.Result result;
        try {
            ReplacedDataLock.open(directory, context.user());
            result = CommandRunner.list(line, ReplacedFacts.MERGE_LIMIT);
        } finally {
            ReplacedDataLock.lock(directory);
        }
        if (result.timedOut()) {
            throw new ActionFailure(
                    StepCode.TIMED_OUT, "the merge did not end within " + Text.duration(ReplacedFacts.MERGE_LIMIT));
        }
        if (OutputExpectations.mismatch(line.text(), expanded, result.exit(), result.output())
                .isPresent()) {
            throw new ActionFailure(
                    StepCode.NOT_PROVEN, FailureLine.of(result.output()).orElse("'" + line.text() + "' failed"));
        }
        return result.output().lines().toList();
    }

    /** A secret that is cut in two would no longer be recognized. */
    private static String shown(String text, int max) {
        return Text.shorten(KnownSecrets.redactor().text(text), max);
    }
}
