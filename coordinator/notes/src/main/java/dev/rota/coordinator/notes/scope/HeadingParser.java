package dev.rota.coordinator.notes.scope;

import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.scope.Heading.Certainty;
import dev.rota.coordinator.notes.scope.Heading.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses the releases of a heading, and judges whether its numbers are releases at all. */
final class HeadingParser {
    private static final Set<String> UPGRADING =
            words("upgrade upgrades upgrading update updates updating migrate migrating migration moving");
    private static final Set<String> RELEASING = words("version versions ver v rel release releases released changes"
            + " change changelog news new what notes note relnotes announcing announcement deprecations highlights");
    private static final Set<String> FILLERS = words("a an the s is in for of to from since any all your you are if"
            + " when how and or breaking notable noteworthy important major minor patch potential incompatible"
            + " user visible guide guides instructions specific summary overview known issues before prior pre than"
            + " older earlier newer later up maintenance bugfix security between cluster clusters server");
    private static final Set<String> LABELS = words("lts esr ga final stable series rc alpha beta unreleased latest"
            + " current date on tbd x ce ee edition yanked hotfix");
    private static final Set<String> CALENDAR = words("jan january feb february mar march apr april may jun june jul"
            + " july aug august sep sept september oct october nov november dec december mon tue wed thu fri sat sun"
            + " monday tuesday wednesday thursday friday saturday sunday utc");

    /** With one of these before it, a release is mentioned in passing. */
    private static final Set<String> PASSING = words(
            "with on after until using e.g like example back rollback"
                    + " downgrade downgrading reverting compatibility compatible support supported requires required not"
                    + " step section chapter appendix table figure phase part option removed removal deprecated deprecate deprecating");

    private static final Set<String> OTHER_SOFTWARE = words("postgresql postgres mysql mariadb sqlite erlang otp php"
            + " python java jdk go golang ruby nodejs node.js elasticsearch opensearch redis ubuntu debian centos rhel"
            + " nginx seadoc pillow docker helm kubernetes openssl");
    private static final Set<String> OTHER_THINGS = words(
            "ldap api chart tls ssl http protocol format schema client clients driver sdk stop start run runner plugin");

    /** "Foo 2.3 documentation" and "Foo 2.3 clusters" are not about the upgrade to 2.3. */
    private static final Set<String> SUBJECTS = words(
            "documentation docs manual users cluster clusters nodes servers installations deployments support compatibility"
                    + " deprecates");

    private static final Set<String> EARLIER = words("earlier older below lower before previous prior");
    private static final Set<String> LATER = words("later newer above higher up greater beyond onwards");
    private static final Set<String> JOINTS = words("or and through thru");
    private static final int MAX_NAME = 3;

    /** Adjacent versions that form one list or range, in the words {@code first} to {@code last}. */
    private record Group(int first, int last, ReleaseRange range, String role) {}

    private final List<HeadingWord> words;

    private HeadingParser(List<HeadingWord> words) {
        this.words = words;
    }

    static Optional<Heading> parse(String heading) {
        List<HeadingWord> words = HeadingWord.split(heading);
        return afterChapterNumber(words).or(() -> new HeadingParser(words).parse());
    }

    /** Whether a text names other software, as the header of a table of its versions does. */
    static boolean namesOtherSoftware(String text) {
        return HeadingWord.split(text).stream().map(HeadingWord::text).anyMatch(HeadingParser::isOther);
    }

    private static boolean isOther(String word) {
        return OTHER_SOFTWARE.contains(word) || OTHER_THINGS.contains(word);
    }

    /** Whether nothing but a date or a stage follows the last version of a line. */
    static boolean isBare(String line) {
        HeadingParser parser = new HeadingParser(HeadingWord.split(line));
        List<Group> groups = parser.groups();
        return !groups.isEmpty()
                && parser.texts(groups.get(groups.size() - 1).last() + 1, parser.words.size()).stream()
                        .allMatch(HeadingParser::isLabel);
    }

    /** "3.1 Upgrading to 2.4" and "E.1. Release 2.4" are about 2.4. */
    private static Optional<Heading> afterChapterNumber(List<HeadingWord> words) {
        if (words.size() < 3 || words.get(0).prefixed() || words.get(0).isDate()) {
            return Optional.empty();
        }
        String number = words.get(0).text();
        HeadingWord next = words.get(1);
        boolean closed = next.gap().equals(".") || next.gap().equals(")");
        boolean opens = UPGRADING.contains(next.text()) || RELEASING.contains(next.text());
        return Character.isDigit(number.charAt(number.length() - 1))
                        && (closed || (next.gap().isEmpty() && opens))
                ? new HeadingParser(words.subList(1, words.size())).parse()
                : Optional.empty();
    }

    private Optional<Heading> parse() {
        List<Group> groups = groups();
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        Group first = groups.get(0);
        List<String> before = texts(0, first.first());
        if (before.stream().anyMatch(OTHER_THINGS::contains)) {
            return Optional.empty();
        }
        List<String> name = before.stream().filter(word -> !isKnown(word)).toList();
        if (name.size() > MAX_NAME && before.stream().noneMatch(HeadingParser::isAboutReleases)) {
            return Optional.empty();
        }
        Optional<Group> second = groups.stream().skip(1).findFirst().filter(next -> completes(first, next));
        boolean dated = words.stream().anyMatch(HeadingWord::isDate);
        Certainty certainty = certainty(first, second, name, dated);
        String product = String.join(" ", name);
        if (second.isPresent()) {
            boolean reversed =
                    second.get().role().equals("from") || second.get().role().equals("since");
            ReleaseRange from = (reversed ? second.get() : first).range();
            ReleaseRange to = (reversed ? first : second.get()).range();
            boolean downgrade = from.low().compareTo(to.high()) > 0;
            return Optional.of(new Heading(
                    Optional.of(from), to, Form.TARGET, downgrade ? Certainty.MENTIONED : certainty, product, dated));
        }
        Form form = switch (first.role()) {
            case "from" -> Form.SOURCE;
            case "since" -> Form.SINCE;
            case "to" -> Form.TARGET;
            default -> Form.RELEASE;
        };
        ReleaseRange range = first.range();
        return Optional.of(
                form == Form.SOURCE || form == Form.SINCE
                        ? new Heading(Optional.of(range), range.andLater(), form, certainty, product, dated)
                        : new Heading(Optional.empty(), range, form, certainty, product, dated));
    }

    /** Whether a second version is the other end of a hop, rather than part of a title. */
    private boolean completes(Group first, Group next) {
        List<String> between = texts(first.last() + 1, next.first());
        List<String> before = texts(0, first.first());
        if (between.stream().anyMatch(word -> isOther(word) && !before.contains(word))
                || next.range().equals(first.range())) {
            return false;
        }
        if (next.role().equals("from") || next.role().equals("since")) {
            return !first.role().equals("from") && between.size() <= 6;
        }
        // In "1.0.5-2.1 (2024-01-02)" the second number is a package revision.
        boolean revision = words.stream().anyMatch(HeadingWord::isDate)
                && first.range().low().parts().size()
                        > next.range().low().parts().size();
        boolean adjacent = between.isEmpty()
                && !revision
                && first.range().low().compareTo(next.range().low()) < 0;
        return adjacent
                || (next.role().equals("to")
                        && (between.size() <= 3 || first.role().equals("from")));
    }

    private Certainty certainty(Group first, Optional<Group> second, List<String> name, boolean dated) {
        List<String> before = texts(0, first.first());
        int after = second.orElse(first).last() + 1;
        if (name.stream().anyMatch(OTHER_SOFTWARE::contains)) {
            return Certainty.FOREIGN;
        }
        boolean changelogStyle = before.contains("changes") && dated;
        if (name.size() > MAX_NAME || (before.stream().anyMatch(PASSING::contains) && !changelogStyle)) {
            return Certainty.MENTIONED;
        }
        boolean undirected = first.role().isEmpty() && second.isEmpty();
        if (undirected
                && (before.contains("before")
                        || SUBJECTS.contains(word(after))
                        || word(first.first() - 1).equals("upgrading"))) {
            return Certainty.MENTIONED;
        }
        if (!name.isEmpty()) {
            return Certainty.NAMED;
        }
        boolean titled = texts(after, words.size()).stream().anyMatch(word -> !isLabel(word));
        if (before.isEmpty()
                && titled
                && !dated
                && second.isEmpty()
                && !words.get(0).prefixed()) {
            return Certainty.NUMBERED;
        }
        // "Notes for 2.3 operators" speaks to those who run that release.
        boolean attribute =
                undirected && !before.isEmpty() && words.get(after).gap().isEmpty();
        return attribute && !isKnown(word(after)) ? Certainty.MENTIONED : Certainty.CERTAIN;
    }

    private List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < words.size() && groups.size() < 2; at++) {
            Optional<ReleaseRange> range = release(at);
            if (range.isPresent()) {
                Group group = group(from, at, range.get());
                groups.add(group);
                at = group.last();
                from = at + 1;
            }
        }
        return groups;
    }

    /** Takes "1.8/9/10", "0.8.x through 3.7.x", "2.0, 2.1 or 2.2" and "2.0 or later" as one range. */
    private Group group(int from, int first, ReleaseRange start) {
        List<String> lead = texts(from, first);
        String role = lead.stream()
                .filter(word -> word.equals("from") || word.equals("since") || word.equals("to"))
                .reduce((a, b) -> b.equals("to") && (lead.contains("prior") || lead.contains("up")) ? a : b)
                .orElse("");
        ReleaseRange range = start;
        int last = first;
        while (true) {
            int next = JOINTS.contains(word(last + 1)) ? last + 2 : last + 1;
            Optional<ReleaseRange> more = next < words.size() ? listed(last, next, range, role) : Optional.empty();
            if (more.isEmpty()) {
                break;
            }
            range = span(range, more.get());
            last = next;
        }
        String sign = words.get(first).gap();
        List<String> near = lead.subList(Math.max(0, lead.size() - 3), lead.size());
        boolean qualified = JOINTS.contains(word(last + 1));
        boolean bounded = last > first;
        if ((qualified && EARLIER.contains(word(last + 2)))
                || (!role.equals("to")
                        && near.stream().anyMatch(w -> EARLIER.contains(w) || w.equals("pre") || w.equals("up")))
                || (!bounded && (sign.contains("<") || sign.contains("\u2264")))) {
            range = range.andEarlier();
        } else if ((qualified && LATER.contains(word(last + 2)))
                || words.get(last + 1).gap().startsWith("+")
                || near.stream().anyMatch(w -> w.equals("later") || w.equals("newer"))
                || (!bounded && (sign.contains(">") || sign.contains("\u2265")))) {
            range = range.andLater();
        }
        boolean open = qualified && (EARLIER.contains(word(last + 2)) || LATER.contains(word(last + 2)));
        return new Group(first, open ? last + 2 : last, range, role);
    }

    private Optional<ReleaseRange> listed(int last, int next, ReleaseRange range, String role) {
        HeadingWord word = words.get(next);
        if (word.gap().equals("/") && word.isNumber() && word.text().length() <= 3) {
            String low = range.low().text();
            return ReleaseRange.of(low.substring(0, low.lastIndexOf('.') + 1) + word.text());
        }
        boolean dash = word.gap().equals("-") || word.gap().equals("\u2013");
        boolean joined = next > last + 1 || Set.of(",", "/", "&").contains(word.gap()) || (dash && !role.isEmpty());
        return joined ? release(next) : Optional.empty();
    }

    private static ReleaseRange span(ReleaseRange a, ReleaseRange b) {
        if (a.low().compareTo(b.low()) <= 0 && a.high().compareTo(b.high()) >= 0) {
            return a;
        }
        ReleaseRange lowest = a.low().compareTo(b.low()) <= 0 ? a : b;
        ReleaseRange highest = a.high().compareTo(b.high()) >= 0 ? a : b;
        return new ReleaseRange(lowest.low().text() + " - " + lastText(highest), lowest.low(), highest.high());
    }

    private static String lastText(ReleaseRange range) {
        return range.text().substring(range.text().lastIndexOf(' ') + 1);
    }

    /** A number without a dot is a release only after "from" or "to" with at most one word between, or "version". */
    private Optional<ReleaseRange> release(int at) {
        HeadingWord word = words.get(at);
        boolean inPath = word.gap().equals("/") && word.text().indexOf('.') < 0;
        boolean api = word.text().indexOf('.') < 0 && word(at + 1).startsWith("api");
        if (word.isDate() || inPath || api || inOption(at)) {
            return Optional.empty();
        }
        if (!word.isNumber()) {
            return word.release();
        }
        boolean led = texts(Math.max(0, at - 2), at).stream().anyMatch(w -> w.equals("from") || w.equals("to"));
        boolean counted = !isLabel(word(at + 1))
                && !isKnown(word(at + 1))
                && words.get(at + 1).gap().isEmpty();
        boolean whole = word.gap().isEmpty() && word.text().length() <= 3 && !counted;
        return whole && (led || word(at - 1).equals("version") || word(at - 1).equals("release"))
                ? ReleaseRange.of(word.text())
                : Optional.empty();
    }

    /** Whether a word is part of an option such as {@code --enable-v2} or {@code --protocol=2.0}. */
    private boolean inOption(int at) {
        int first = at;
        while (first > 0 && Set.of("-", "=").contains(words.get(first).gap())) {
            first--;
        }
        return first < at
                && words.get(first).gap().endsWith("--")
                && Character.isLetter(word(first).charAt(0));
    }

    private String word(int at) {
        return at >= 0 && at < words.size() ? words.get(at).text() : "";
    }

    private List<String> texts(int from, int to) {
        return words.subList(from, to).stream().map(HeadingWord::text).toList();
    }

    private static boolean isAboutReleases(String word) {
        return UPGRADING.contains(word) || RELEASING.contains(word);
    }

    private static boolean isKnown(String word) {
        return isAboutReleases(word) || FILLERS.contains(word) || isLabel(word);
    }

    /** Whether a word may follow a version without being a title: a date, a stage or "release notes". */
    private static boolean isLabel(String word) {
        int letters = 0;
        while (letters < word.length() && Character.isLetter(word.charAt(letters))) {
            letters++;
        }
        String stem = word.substring(0, letters);
        return stem.isEmpty() || LABELS.contains(stem) || CALENDAR.contains(stem) || RELEASING.contains(stem);
    }

    private static Set<String> words(String list) {
        return Set.of(list.split(" ", -1));
    }
}
