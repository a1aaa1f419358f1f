package dev.rota.agent.job;

import dev.rota.agent.action.api.Progress;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.text.ProgressText;
import dev.rota.contract.text.Text;
import dev.rota.secret.Redactor;
import dev.rota.secret.StreamRedactor;
import dev.rota.wire.agent.v1.ByteProgress;
import dev.rota.wire.agent.v1.StepProgress;
import java.util.Optional;
import java.util.function.Supplier;

/** Forwards a running step's output in bounded, redacted chunks and retains the tail for its result. */
final class JobReporter {
    private static final int MAX_PIECE = 8_192;
    private static final int MAX_ACTIVITY = 200;
    /** A step's log gets a line for the first sample of a transfer, then about one in 30 seconds. */
    private static final int LOG_EVERY = 15;

    private static final String CUT = "[... output cut ...]\n";

    private final JobId id;
    private final JobListener listener;
    private final StreamRedactor stream;
    private final StringBuilder kept = new StringBuilder();
    private int index;
    private int count;
    private String title = "";
    private Optional<ByteProgress> bytes = Optional.empty();
    private int samples;

    JobReporter(JobId id, JobListener listener, Supplier<Redactor> secrets) {
        this.id = id;
        this.listener = listener;
        this.stream = new StreamRedactor(secrets);
    }

    /** Reports the start of an action, once per action. */
    synchronized void begin(int nextIndex, int actionCount, String nextTitle) {
        if (!title.equals(nextTitle) || index != nextIndex) {
            index = nextIndex;
            count = actionCount;
            title = nextTitle;
            send("");
        }
    }

    /** Forwards live output. */
    synchronized void output(String text) {
        if (!text.isEmpty()) {
            show(stream.next(text));
        }
    }

    /** Shows the end of an action's output, which is held back while it looks like the start of a secret. */
    synchronized void flush() {
        show(stream.flush());
    }

    private void show(String text) {
        if (!text.isEmpty()) {
            send(text.length() <= MAX_PIECE ? text : CUT + text.substring(text.length() - MAX_PIECE + CUT.length()));
        }
    }

    /** Reports a transfer's progress, or its end if the sample is empty. */
    synchronized void transfer(Optional<Progress.Sample> sample) {
        bytes = sample.map(JobReporter::wire);
        samples = sample.isEmpty() ? 0 : samples + 1;
        send(sample.filter(s -> samples % LOG_EVERY == 1)
                .map(s -> ProgressText.of(s.activity(), s.done(), s.total(), s.left()) + "\n")
                .orElse(""));
    }

    private static ByteProgress wire(Progress.Sample sample) {
        String activity = sample.activity();
        ByteProgress.Builder wire = ByteProgress.newBuilder()
                .setActivity(Text.shorten(activity, MAX_ACTIVITY))
                .setDone(sample.done())
                .setTotal(sample.total());
        if (!sample.left().isZero()) {
            wire.setSecondsLeft((int) sample.left().toSeconds());
        }
        return wire.build();
    }

    /** Retains the output of a successful action. */
    void keep(String output) {
        if (!output.isBlank()) {
            kept.append("== ").append(title).append('\n').append(output.strip()).append('\n');
            int over = kept.length() - Verdict.MAX_OUTPUT;
            if (over > 0) {
                kept.delete(0, over);
            }
        }
    }

    /** The end of the retained output. */
    String output() {
        return kept.toString();
    }

    private void send(String output) {
        StepProgress.Builder progress = StepProgress.newBuilder()
                .setId(id.wire())
                .setActionIndex(index)
                .setActionCount(count)
                .setAction(title)
                .setOutput(output);
        bytes.ifPresent(progress::setBytes);
        listener.progress(progress.build());
    }
}
