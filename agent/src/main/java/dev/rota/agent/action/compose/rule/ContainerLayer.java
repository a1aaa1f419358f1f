package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.LayerFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells an application's data from the other files that a container has outside its mounts. A new container starts without all of them. */
public record ContainerLayer(StartUps startUps, EmptyMounts emptyMounts) {
    /** Everything in these is dispensable: they belong to the image's system, a runtime or a headless browser. */
    private static final Pattern DISPENSABLE_DIRECTORY = Pattern.compile("(?is)(?:(/var)?/(run|lock)|/dev"
            + "|/var/lib/(apt|dpkg|rpm|dnf|ucf|logrotate|syslog-ng|nginx|php|systemd|sudo)"
            + "|/tmp/[^/]*(hsperfdata|chrom|puppeteer|playwright|mozprofile)[^/]*"
            + "|.*/(\\.?pids|\\.cache|__pycache__|\\.npm|\\.pki|geoip))(/.*)?");

    private static final Pattern DISPENSABLE_FILE =
            Pattern.compile("(?is).*/(?:[^/]*\\.(pid|sock|pyc|mmdb)|[^/]*-shm|\\.[^/]*(_history|hst|-hsts)|\\.viminfo"
                    + "|thumbs\\.db|nohup\\.out|core\\.\\d+|erl_crash\\.dump|celerybeat-schedule[^/]*)");

    private static final Pattern SYSTEM_SCRATCH = Pattern.compile("(?s)/var/(log|cache)/.*");
    private static final Pattern CACHE = Pattern.compile("(?is).*/([^/]*[._-])?(ca)?caches?_*/.*");

    /** Temporary files, logs and locks, by names that users may also choose. A log that is named by a number is a database's journal. */
    private static final Pattern SCRATCH = Pattern.compile(
            "(?is).*/(?:\\.?(te?mp|logs?)/.*|(?!\\d+\\.log)[^/]*[._]log([.-][\\d._-]+)?(\\.gz)?|[^/]*\\.lock)");

    /** The last is a segment of Kafka, which keeps its topics in /tmp by default. */
    private static final Pattern DATABASE =
            Pattern.compile("(?s).*/([^/]+\\.(db|sqlite3?)|PG_VERSION|ibdata1|\\d{20}\\.log)");

    /** Entrypoints build the lookup tables of mail servers and libraries there, under the names of databases. */
    private static final Pattern SYSTEM = Pattern.compile("(?s)/(etc|usr/(share|lib)|var/(spool|lib/postfix))/.*");

    private static final Pattern DATA_DIRECTORY = Pattern.compile(
            "(?is)(/config|(/[^/]+){0,3}/([^/]*[._-])?(data(store|base)?|db|storage|uploads?|appendonlydir))/.*");

    /** How many of the container's writable directories have no file. An empty one may be misspelt. */
    public enum EmptyMounts {
        NONE,
        SOME,
        ALL
    }

    public enum Verdict {
        /** It is empty, or its content is the image's. */
        DISPENSABLE,
        /** It is named like a temporary file, cache or log, or was written during a start, so a new container presumably does not need it. */
        GENERATED,
        DATA
    }

    /** Whether the path alone says so. */
    public static boolean isDispensable(Path path) {
        boolean isSystemScratch = matches(SYSTEM_SCRATCH, path) && !matches(DATABASE, path);
        return isSystemScratch || matches(DISPENSABLE_DIRECTORY, path) || matches(DISPENSABLE_FILE, path);
    }

    /** The top-level directory of a path, if its name says that it is for data. */
    public static Optional<Path> dataRoot(Path path) {
        return Optional.of(path)
                .filter(any -> path.getNameCount() > 1)
                .map(any -> Path.of("/").resolve(path.getName(0)))
                .filter(top -> matches(DATA_DIRECTORY, top.resolve("file")));
    }

    /** Whether the image has brought a file, or a start has copied it with its original time. */
    public boolean isOfImage(LayerFile file) {
        return startUps.precedes(file.modified())
                && (startUps.precedes(file.changed()) || startUps.contains(file.changed()));
    }

    /** For a file whose path is not {@linkplain #isDispensable dispensable}. */
    public Verdict judge(LayerFile file) {
        if (file.size() == 0) {
            return Verdict.DISPENSABLE;
        }
        if (isOfImage(file)) {
            return file.added() ? Verdict.GENERATED : Verdict.DISPENSABLE;
        }
        if (isScratch(file.path())) {
            return Verdict.GENERATED;
        }
        // A start also writes to the data that it finds, which hides the earlier writes.
        boolean isData = !startUps.contains(file.modified()) || isDatabase(file) || belongsInEmptyMount(file);
        return isData ? Verdict.DATA : Verdict.GENERATED;
    }

    /** An empty mount may be the misspelt one of a data directory, or of a database in a cache. */
    private boolean isScratch(Path path) {
        boolean mountsAreUsed = emptyMounts == EmptyMounts.NONE;
        if (matches(DATABASE, path)) {
            return matches(CACHE, path) && mountsAreUsed;
        }
        return (matches(CACHE, path) || matches(SCRATCH, path))
                && (mountsAreUsed || dataRoot(path).isEmpty());
    }

    private static boolean matches(Pattern pattern, Path path) {
        return pattern.matcher(path.toString()).matches();
    }

    private static boolean isDatabase(LayerFile file) {
        return file.sqlite() || (matches(DATABASE, file.path()) && !matches(SYSTEM, file.path()));
    }

    private boolean belongsInEmptyMount(LayerFile file) {
        boolean inDataDirectory = matches(DATA_DIRECTORY, file.path());
        return switch (emptyMounts) {
            case NONE -> false;
            case SOME -> inDataDirectory;
            case ALL -> inDataDirectory || file.path().startsWith("/var/lib");
        };
    }
}
