package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.LayerFile;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Tells an application's data from the other files that a container has outside its mounts. A new container starts without all of them. */
public record ContainerLayer(StartUps startUps, EmptyMounts emptyMounts) {
    /** Everything in these is dispensable: they belong to the image's system, a runtime or a headless browser. */
    private static final Pattern DISPENSABLE_DIRECTORY = Pattern.compile("(?is)(?:(/var)?/(run|lock)|/dev"
            + "|/var/lib/(apt|dpkg|rpm|dnf|ucf|logrotate|syslog-ng|nginx|php|systemd|sudo)"
            + "|/tmp/[^/]*(hsperfdata|chrom|puppeteer|playwright|mozprofile)[^/]*"
            + "|.*/(\\.?pids|\\.cache|\\.npm|\\.pki|geoip))(/.*)?");

    private static final Pattern CACHE = Pattern.compile("(?is).*/([^/]*[._-])?(ca|py)?caches?_*(/.*)?");
    private static final Pattern LOGS = Pattern.compile("(?is).*/\\.?logs?(/.*)?");
    private static final Pattern TEMPORARY = Pattern.compile("(?is).*/\\.?te?mp(/.*)?");

    /** A log that is named by a number is a database's journal. */
    private static final Pattern DISPENSABLE_FILE =
            Pattern.compile("(?is).*/(?:(?!\\d+\\.log)[^/]*[._]log([.-][\\d._-]+)?(\\.gz)?"
                    + "|[^/]*\\.(pid|lock|sock|pyc|mmdb)|[^/]*-shm|\\.[^/]*(_history|hst|-hsts)|\\.viminfo|thumbs\\.db"
                    + "|nohup\\.out|core\\.\\d+|erl_crash\\.dump|celerybeat-schedule[^/]*)");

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
        /** It is temporary or was written during a start, so a new container presumably does not need it. */
        GENERATED,
        DATA
    }

    /** Whether the path alone says so. */
    public static boolean isDispensable(Path path) {
        String text = path.toString();
        boolean amongCachesOrLogs =
                CACHE.matcher(text).matches() || LOGS.matcher(text).matches();
        return DISPENSABLE_DIRECTORY.matcher(text).matches()
                || DISPENSABLE_FILE.matcher(text).matches()
                || (amongCachesOrLogs && !DATABASE.matcher(text).matches());
    }

    /** For a file whose path is not {@linkplain #isDispensable dispensable}. */
    public Verdict judge(LayerFile file) {
        if (file.size() == 0) {
            return Verdict.DISPENSABLE;
        }
        String path = file.path().toString();
        if (CACHE.matcher(path).matches() && emptyMounts == EmptyMounts.NONE) {
            return Verdict.DISPENSABLE;
        }
        if (TEMPORARY.matcher(path).matches() && !DATABASE.matcher(path).matches()) {
            return Verdict.GENERATED;
        }
        if (startUps.precedes(file.modified())) {
            // An entrypoint has copied it or changed its owner, or a client has brought it with its original time.
            boolean arrivedLater = !startUps.precedes(file.changed()) && !startUps.contains(file.changed());
            return arrivedLater ? Verdict.DATA : file.added() ? Verdict.GENERATED : Verdict.DISPENSABLE;
        }
        // A start also writes to the data that it finds, which hides the earlier writes.
        boolean isData = !startUps.contains(file.modified()) || isDatabase(file) || belongsInEmptyMount(file);
        return isData ? Verdict.DATA : Verdict.GENERATED;
    }

    private static boolean isDatabase(LayerFile file) {
        String path = file.path().toString();
        return file.sqlite()
                || (DATABASE.matcher(path).matches() && !SYSTEM.matcher(path).matches());
    }

    private boolean belongsInEmptyMount(LayerFile file) {
        boolean inDataDirectory = DATA_DIRECTORY.matcher(file.path().toString()).matches();
        return switch (emptyMounts) {
            case NONE -> false;
            case SOME -> inDataDirectory;
            case ALL -> inDataDirectory || file.path().startsWith("/var/lib");
        };
    }
}
