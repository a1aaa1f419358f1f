package dev.rota.internal.restic;

import dev.rota.input.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The password and the credentials of a repository: a private file of {@code NAME=VALUE} lines, which a shell can read too. */
public record ResticSecrets(Path file, Map<String, String> variables) {
    public static final Path DEFAULT_FILE = Path.of("/etc/rota/restic.env");

    private static final int MAX_BYTES = 64 << 10;
    /** Nothing that a shell takes for an operator or expands: a tilde at the start or after a colon, or braces with a list or range. */
    private static final String UNQUOTED = "(?!~|\\S*:~|\\S*\\{\\S*(?:,|\\.\\.))([^\\s'\"$`\\\\;&|<>()]*)";

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?:export\\s+)?([A-Za-z_]\\w*)=(?:'([^']*)'|\"([^\"$`\\\\]*)\"|" + UNQUOTED + ")(?:\\s+#.*)?");
    private static final Pattern SECRET_NAME = Pattern.compile(".*(PASSWORD|SECRET|SECRET_ACCESS_KEY|TOKEN|_KEY|_SAS)");
    private static final Pattern URL_PASSWORD = Pattern.compile("//[^/:@]*:([^/]*)@");

    /** Reads the file. No message quotes its content. */
    public static ResticSecrets read(Path file) throws IOException {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (mode.contains(PosixFilePermission.OTHERS_READ)
                    || mode.contains(PosixFilePermission.OTHERS_WRITE)
                    || mode.contains(PosixFilePermission.GROUP_WRITE)) {
                throw new IOException(file + " is accessible to other users; run: chmod 600 " + file);
            }
        } catch (NoSuchFileException e) {
            throw new IOException(
                    file
                            + " does not exist; create it with mode 600, and with RESTIC_PASSWORD and the repository's credentials",
                    e);
        }
        Map<String, String> variables = new TreeMap<>();
        List<String> lines =
                InputFiles.text(file, MAX_BYTES).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = ASSIGNMENT.matcher(lines.get(i));
            if (line.matches()) {
                variables.put(
                        line.group(1),
                        Stream.of(line.group(2), line.group(3), line.group(4))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElseThrow());
            } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                throw new IOException(
                        file + ":" + (i + 1)
                                + ": expected NAME=VALUE; variables and ~ are not expanded, and a value with spaces or special characters needs single quotes");
            }
        }
        if (Stream.of("RESTIC_PASSWORD", "RESTIC_PASSWORD_FILE", "RESTIC_PASSWORD_COMMAND")
                .allMatch(name -> variables.getOrDefault(name, "").isEmpty())) {
            throw new IOException(file + " sets neither RESTIC_PASSWORD nor RESTIC_PASSWORD_FILE");
        }
        return new ResticSecrets(file, variables);
    }

    /** The values that no message may show. */
    List<String> secretValues() {
        Stream<String> named = variables.keySet().stream()
                .filter(SECRET_NAME.asMatchPredicate())
                .map(variables::get);
        Stream<String> inUrls = variables.values().stream()
                .flatMap(value -> URL_PASSWORD.matcher(value).results())
                .map(found -> found.group(1));
        return Stream.concat(named, inUrls).filter(value -> !value.isEmpty()).toList();
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
