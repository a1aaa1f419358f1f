package dev.rota.agent.action.compose.rule;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the host names in a service's variables, command and configuration files. */
public final class HostMentions {
    private static final Pattern HOST_VARIABLE =
            Pattern.compile("HOST|SERVER|ADDR|URL|URI|DSN|ENDPOINT", Pattern.CASE_INSENSITIVE);
    private static final Pattern STORAGE_VARIABLE =
            Pattern.compile("(^|_)(DB|DATABASE|S3|STORAGE|STORE|BUCKET)(_|$)", Pattern.CASE_INSENSITIVE);
    private static final Pattern DATABASE_VARIABLE = Pattern.compile(
            "(^|_)(DB|DATABASE|PG|POSTGRES|POSTGRESQL|POSTGRESDB|MYSQL|MARIADB|MONGO|MONGODB)_*(HOST|HOSTNAME|SERVER|ADDR)$",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern DATABASE_URL = Pattern.compile(
            "(?:jdbc:)?(?:postgres|postgresql|pgsql|mysql|mysql2|mariadb|mongodb)(?:\\+[a-z0-9]+)?://(?:.*@)?(.*)");
    private static final Pattern SCHEME_AND_LOGIN = Pattern.compile("(?<![a-z0-9+])[a-z0-9+]++://(?:[^@ ]*+@)?");
    private static final Pattern HOST_SETTING = Pattern.compile("host|server|addr|://", Pattern.CASE_INSENSITIVE);
    private static final int LONGEST_LINE = 1000;

    private HostMentions() {}

    /** The words that could be host names. */
    public static Set<String> in(Map<String, String> environment, List<String> command) {
        Set<String> words = new TreeSet<>();
        environment.forEach((name, value) -> {
            if (HOST_VARIABLE.matcher(name).find() || value.contains(":")) {
                words.addAll(words(value));
            }
        });
        command.forEach(argument -> words.addAll(words(argument)));
        return words;
    }

    /** The same for the variables that say where the service stores its data. */
    static Set<String> ofStorage(Map<String, String> environment) {
        Map<String, String> storage = new TreeMap<>(environment);
        storage.keySet().removeIf(name -> !STORAGE_VARIABLE.matcher(name).find());
        return in(storage, List.of());
    }

    /** The same for the values in a configuration file. */
    public static Set<String> inFile(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.length() < LONGEST_LINE && !line.matches("(#|;|//).*"))
                .filter(HOST_SETTING.asPredicate())
                .flatMap(line -> words(line.replaceFirst("^[^:=>]*[:=>](?!//)", "")).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The hosts that the variables name as databases. */
    static Set<String> ofDatabases(Map<String, String> environment) {
        Set<String> hosts = new TreeSet<>();
        environment.forEach((name, value) -> {
            Matcher url = DATABASE_URL.matcher(value);
            if (url.matches()) {
                hosts.add(host(url.group(1)));
            } else if (DATABASE_VARIABLE.matcher(name).find()) {
                hosts.add(host(value));
            }
        });
        hosts.remove("");
        return hosts;
    }

    private static String host(String address) {
        return address.split("[:/?,|\\s]", 2)[0];
    }

    private static List<String> words(String value) {
        String hosts = SCHEME_AND_LOGIN.matcher(value).replaceAll(" ").replaceAll("/[^ ,]*", " ");
        return Stream.of(hosts.split("[^A-Za-z0-9_.-]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
