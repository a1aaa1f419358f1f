package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.store.TreeSize;
import dev.rota.archive.RawPath;
import dev.rota.contract.protocol.StepCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;

/** The entry point of a worker process. It runs the jobs on its standard input, and reports on standard output, in lines of {@code TYPE WORD TEXT}. */
public final class ArchiveWorker implements ArchiveJob.Listener {
    static final String STARTED = "started";
    static final String ADVANCED = "advanced";
    static final String MEASURED = "measured";
    static final String RECORDED = "recorded";
    static final String SURVEYED = "surveyed";
    static final String NOTED = "noted";
    static final String DONE = "done";
    static final String FAILED = "failed";

    private static final long REPORT_EVERY_NANOS = 250_000_000;

    private long unreported;
    private long reportedAt = System.nanoTime();

    private ArchiveWorker() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        WorkerProcess.endWithParent();
        BufferedReader jobs = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = jobs.readLine(); line != null; line = jobs.readLine()) {
            run(ArchiveJob.parse(line.split(" ", -1)));
        }
    }

    private static void run(ArchiveJob job) throws InterruptedException {
        ArchiveWorker worker = new ArchiveWorker();
        try {
            ArchiveJob.Result result = new ArchiveOperations(job, worker, true).run();
            worker.flush();
            result.sizes()
                    .forEach((name, bytes) ->
                            send(MEASURED, bytes, RawPath.of(name).bytes()));
            send(RECORDED, result.attributes().recorded(), "");
            result.attributes().notes().forEach(note -> send(NOTED, 0, note));
            TreeSize tree = result.tree();
            send(SURVEYED, tree.cloned(), tree.files() + " " + tree.bytes() + " " + tree.unsavedBytes());
            send(DONE, result.files(), result.sha256());
        } catch (ActionFailure e) {
            send(FAILED, e.code().name(), e.message());
        } catch (IOException e) {
            send(FAILED, StepCode.IO_ERROR.name(), e.toString());
        }
    }

    @Override
    public void start(String activity, long totalBytes) {
        flush();
        send(STARTED, totalBytes, activity);
    }

    @Override
    public void add(long bytes) {
        unreported += bytes;
        if (System.nanoTime() - reportedAt >= REPORT_EVERY_NANOS) {
            flush();
        }
    }

    private void flush() {
        if (unreported > 0) {
            send(ADVANCED, unreported, "");
        }
        unreported = 0;
        reportedAt = System.nanoTime();
    }

    private static void send(String type, Object word, String text) {
        System.out.println(String.join(" ", type, word.toString(), URLEncoder.encode(text, UTF_8)));
    }
}
