package dev.rota.agent.action.api;

import dev.rota.agent.exec.OpenFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports how far a command has written or read a file in the backup directory, such as a database dump. */
final class DumpMonitor implements AutoCloseable {
    private final Path backups;
    private final Progress progress;
    private @Nullable OpenFile last;
    private @Nullable ProgressMeter meter;

    DumpMonitor(Path backups, Progress progress) {
        this.backups = backups;
        this.progress = progress;
    }

    /** Samples the largest such file that the wrapper's descendants have open. */
    void sample(ProcessHandle wrapper) {
        Optional<OpenFile> open =
                OpenFile.below(backups, wrapper).stream().max(Comparator.comparingLong(OpenFile::size));
        if (open.isEmpty()) {
            close();
            return;
        }
        OpenFile file = open.get();
        if (meter != null && last != null && continues(last, file)) {
            meter.add(file.position() - last.position());
        } else {
            close();
            meter = file.writing()
                    ? progress.start("writing " + file.path().getFileName(), 0)
                    : progress.start("reading " + file.path().getFileName(), file.size());
            meter.skip(file.position());
        }
        last = file;
    }

    private static boolean continues(OpenFile before, OpenFile now) {
        return now.path().equals(before.path())
                && now.writing() == before.writing()
                && now.position() >= before.position();
    }

    @Override
    public void close() {
        if (meter != null) {
            meter.close();
            meter = null;
        }
    }
}
