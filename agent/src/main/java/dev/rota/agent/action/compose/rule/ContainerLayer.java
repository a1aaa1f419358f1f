package dev.rota.agent.action.compose.rule;

import java.util.List;
import java.util.regex.Pattern;

/** What a container has written outside its mounts. A new container starts without it. */
public final class ContainerLayer {
    /** A line of {@code docker diff}. The container chooses its file names, so only plain ones are ever quoted. */
    private static final Pattern ADDED_DATABASE =
            Pattern.compile("A (/[\\w.@+-]+)*/([\\w.@+-]+\\.(db|sqlite3?)|PG_VERSION|ibdata1)");

    /** Temporary files, caches, and the databases of package managers, TLS libraries and mail servers' lookup tables. */
    private static final Pattern DISPENSABLE = Pattern.compile(
            "(?i)(/var)?/(tmp|run)/.*|/(etc|usr/(share|lib))/.*|/var/(spool|lib/(rpm|dnf|apt|dpkg|postfix))/.*|.*(cache|geoip|\\.pki/|/thumbs\\.db).*");

    private ContainerLayer() {}

    /** The files of databases among these changes. */
    public static List<String> databases(List<String> diff) {
        return diff.stream()
                .filter(line ->
                        line.length() < 1000 && ADDED_DATABASE.matcher(line).matches())
                .map(line -> line.substring(2))
                .filter(path -> !DISPENSABLE.matcher(path).matches())
                .sorted()
                .toList();
    }
}
