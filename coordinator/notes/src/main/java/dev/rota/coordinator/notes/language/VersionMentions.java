package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the product's versions in a sentence, ignoring those of other software. */
final class VersionMentions {
    private static final Set<String> OTHERS = Set.of(
            "postgresql",
            "postgres",
            "mysql",
            "mariadb",
            "sqlite",
            "mssql",
            "erlang",
            "otp",
            "php",
            "go",
            "golang",
            "python",
            "java",
            "nginx",
            "apache",
            "redis",
            "elasticsearch",
            "opensearch",
            "react",
            "nodejs",
            "docker",
            "ubuntu",
            "debian",
            "centos",
            "rhel",
            "fedora",
            "android",
            "ios",
            "macos",
            "windows",
            "app",
            "apps",
            "plugin",
            "plugins",
            "desktop",
            "mobile",
            "tls",
            "http",
            "ssl",
            "openssl",
            "xcode",
            "kubernetes",
            "helm",
            "calls",
            "playbooks",
            "boards",
            "rtcd",
            "focalboard",
            "api",
            "xmpp",
            "xep",
            "elixir",
            "rebar",
            "memcached",
            "jdk",
            "openjdk",
            "node.js",
            "chrome",
            "ldap",
            "seadoc",
            "onlyoffice",
            "runner",
            "cli",
            "sdk",
            "schema",
            "pillow",
            "django",
            "agents",
            "database",
            "instance");
    /** Other software that runs on several nodes of its own. */
    private static final Set<String> SERVERS = Set.of(
            "postgresql",
            "postgres",
            "mysql",
            "mariadb",
            "galera",
            "redis",
            "elasticsearch",
            "opensearch",
            "riak",
            "cassandra",
            "memcached");

    /** These words precede software that the nodes use. */
    private static final Set<String> USING = Set.of(
            "use", "uses", "used", "using", "with", "on", "via", "by", "for", "running", "run", "runs", "against", "if",
            "when");

    private static final Set<String> LEADS = Set.of(
            "version",
            "versions",
            "release",
            "releases",
            "from",
            "to",
            "than",
            "before",
            "after",
            "in",
            "since",
            "until",
            "and",
            "or",
            "with",
            "of",
            "server",
            "servers",
            "running",
            "on",
            "as",
            "through",
            "between",
            "for",
            "via",
            "by",
            "run",
            "runs",
            "needs",
            "requires",
            "mix",
            "mixing",
            "both",
            "alongside",
            "directly",
            "a",
            "an",
            "the",
            "any",
            "all",
            "least",
            "is",
            "be",
            "below",
            "above",
            "latest",
            "later",
            "pre",
            "have",
            "keep",
            "first",
            "last",
            "enterprise");

    private static final Set<String> UNITS =
            Set.of("s", "ms", "second", "seconds", "minutes", "hours", "kb", "mb", "gb", "mib", "gib", "times", "x");
    private static final Set<String> LATER = Set.of("later", "newer", "above", "higher", "up", "greater", "beyond");
    private static final Set<String> EARLIER =
            Set.of("earlier", "older", "below", "lower", "previous", "prior", "before", "less");
    private static final Set<String> DIRECTIONS = Set.of("from", "to", "than", "before", "since", "below", "pre");

    private static final Set<String> TOPICS = Set.of("in", "since", "starting", "beginning", "as", "with");
    private static final int TOPIC_REACH = 6;

    /**
     * A range of releases at a token.
     *
     * @param plain the release as written, without "or later" and the like
     * @param topic the sentence starts with it
     */
    record Mention(int token, ReleaseRange plain, ReleaseRange range, boolean from, boolean to, boolean topic) {}

    private VersionMentions() {}

    static List<Mention> in(List<Token> tokens, Set<String> names) {
        List<Mention> found = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            String word = tokens.get(i).word();
            boolean v = word.length() > 1 && word.charAt(0) == 'v' && Character.isDigit(word.charAt(1));
            if (!v && !Character.isDigit(word.charAt(0))) {
                continue;
            }
            Optional<ReleaseRange> range = ReleaseRange.of(word);
            int last = found.size() - 1;
            boolean listed = last >= 0 && found.get(last).token() == i - 1 && word.indexOf('.') > 0;
            if (range.isEmpty() || !(listed || named(tokens, i, word, v, names))) {
                continue;
            }
            if (last >= 0 && spans(tokens, found.get(last), i)) {
                Mention first = found.get(last);
                ReleaseRange both = first.plain().to(range.get());
                found.set(last, new Mention(i, both, both, first.from(), first.to(), first.topic()));
            } else {
                found.add(mention(tokens, i, range.get(), last < 0 ? Optional.empty() : Optional.of(found.get(last))));
            }
        }
        return found;
    }

    /**
     * Whether a match is about the servers of other software: "all replicas of PostgreSQL". Software that the nodes use, or that is named
     * across a comma, does not count.
     */
    static boolean ofOthers(List<Token> tokens, PhraseBook.Hit hit, Set<String> names) {
        int first = hit.from() == 0 || tokens.get(hit.from()).comma() ? hit.from() : hit.from() - 1;
        for (int i = first; i < Math.min(tokens.size(), hit.to() + 2); i++) {
            if (i >= hit.to() && (tokens.get(i).comma() || tokens.get(i).stop())) {
                return false;
            }
            String word = tokens.get(i).word();
            if (SERVERS.contains(word) && !names.contains(word) && !USING.contains(word(tokens, i - 1))) {
                return true;
            }
        }
        return false;
    }

    private static boolean named(List<Token> tokens, int i, String word, boolean v, Set<String> names) {
        String before = word(tokens, i - 1);
        String earlier = word(tokens, i - 2);
        boolean filler = before.equals("version")
                || before.equals("versions")
                || before.equals("server")
                || before.equals("release")
                || before.equals("series");
        boolean other = OTHERS.contains(before) || (filler && OTHERS.contains(earlier));
        if (other && !names.contains(before) && !names.contains(earlier)) {
            return false;
        }
        if (v || names.contains(before) || filler || (filler && names.contains(earlier))) {
            return true;
        }
        Words next = Words.of(tokens.subList(i + 1, Math.min(tokens.size(), i + 2)));
        boolean marked = tokens.get(i).stop() || tokens.get(i).sign() != ' ';
        return word.indexOf('.') > 0
                && !next.has(UNITS)
                && (LEADS.contains(before) || next.has(NODE, ROLE, CLUSTER) || i == 0 || marked);
    }

    /** "Any of 2.0 to 2.3", "versions between 2.0 and 2.3", "2.0 through 2.3": one range, and no upgrade. */
    private static boolean spans(List<Token> tokens, Mention first, int second) {
        int at = first.token();
        String link = word(tokens, second - 1);
        if (second != at + 2) {
            return false;
        }
        boolean several =
                Set.of("versions", "releases", "any", "version", "release").contains(word(tokens, at - 2));
        boolean between = word(tokens, at - 1).equals("between") && link.equals("and");
        boolean of = word(tokens, at - 1).equals("of") && link.equals("to");
        boolean plural = Set.of("versions", "releases").contains(word(tokens, at - 1)) && link.equals("to");
        return link.equals("through") || (several && (between || of)) || (plural && !first.from());
    }

    private static Mention mention(List<Token> tokens, int i, ReleaseRange plain, Optional<Mention> previous) {
        int lead = direction(tokens, i, previous.map(Mention::token).orElse(-1));
        String leading = word(tokens, lead);
        boolean prior = leading.equals("to") && Set.of("prior", "previous").contains(word(tokens, lead - 1));
        boolean upTo = leading.equals("to") && word(tokens, lead - 1).equals("up");
        boolean below = prior
                || (leading.equals("than") && any(tokens, lead - 2, lead, EARLIER))
                || (Set.of("before", "below", "pre").contains(leading) && lead >= i - 2);
        String next = word(tokens, i + 1);
        boolean or = next.equals("or") || next.equals("and");
        String bound =
                or ? word(tokens, Set.of("a", "an", "any", "all").contains(word(tokens, i + 2)) ? i + 3 : i + 2) : "";
        ReleaseRange range = plain;
        if (below || tokens.get(i).sign() == '<') {
            range = plain.exclusivelyEarlier();
        } else if (upTo || tokens.get(i).sign() == '[' || EARLIER.contains(bound)) {
            range = plain.andEarlier();
        } else if (tokens.get(i).sign() == '>'
                || next.startsWith("onward")
                || LATER.contains(bound)
                || any(tokens, i - 3, i, Set.of("least", "minimum"))) {
            range = plain.andLater();
        }
        boolean asOf = !tokens.get(0).is("as") || Set.of("of", "from").contains(word(tokens, 1));
        boolean topic = i < TOPIC_REACH
                && asOf
                && TOPICS.contains(tokens.get(0).word())
                && !range.openAbove()
                && !range.openBelow();
        // "From a version prior to 2.1", and the second of "from 2.0 or 2.1".
        String towards = below || upTo ? word(tokens, direction(tokens, lead - (prior || upTo ? 1 : 0), -1)) : leading;
        Optional<Mention> sibling = previous.filter(p -> lead < 0
                && i - p.token() <= 4
                && (i - p.token() == 1 || any(tokens, p.token() + 1, i, Set.of("or", "and"))));
        return new Mention(
                i,
                plain,
                range,
                towards.equals("from") || sibling.filter(Mention::from).isPresent(),
                towards.equals("to") || sibling.filter(Mention::to).isPresent(),
                topic);
    }

    /** The position of "from", "to" or a comparison shortly before {@code at} and later than {@code after}, or -1. */
    private static int direction(List<Token> tokens, int at, int after) {
        for (int i = at - 1; i > after && i >= at - 4; i--) {
            if (DIRECTIONS.contains(word(tokens, i))) {
                return i;
            }
        }
        return -1;
    }

    private static boolean any(List<Token> tokens, int from, int to, Set<String> words) {
        return IntStream.range(from, to).anyMatch(i -> words.contains(word(tokens, i)));
    }

    private static String word(List<Token> tokens, int i) {
        return i >= 0 && i < tokens.size() ? tokens.get(i).word() : "";
    }
}
