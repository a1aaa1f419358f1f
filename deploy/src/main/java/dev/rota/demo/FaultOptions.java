package dev.rota.demo;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that {@code crash.sh} and {@code chaos.sh} share. Their {@code usage.txt} files describe them. */
public abstract class FaultOptions {
    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--report")
    private Optional<Path> report = Optional.empty();

    @Option(names = "--keep")
    private boolean keep;

    public long seed() {
        return seed;
    }

    public Optional<Path> report() {
        return report;
    }

    /** Fails before the run, rather than after it, if the report cannot be written. */
    public void checkReport() throws UsageException {
        if (report.isPresent()) {
            ReportFile.check(report.get());
        }
    }

    /** Returns the exit code, and schedules the removal of a passed run's files unless {@code --keep} was given. */
    public int conclude(Harness harness, boolean passed) {
        if (passed && !keep) {
            harness.removeFilesAtExit();
        }
        return passed ? 0 : 1;
    }

    /** Returns the faults that {@code option} has named, or else the quick ones or all. */
    protected <T> List<T> select(String option, List<T> named, List<T> few, List<T> all) throws UsageException {
        if (quick && !named.isEmpty()) {
            throw new UsageException("--quick and " + option + " exclude each other");
        }
        return quick ? few : named.isEmpty() ? all : named;
    }
}
