package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Decides whether a sentence calls for an action: it is a request, states a requirement, or reports that something an
 * installation depends on was removed or renamed. In a changelog, each of these needs more evidence.
 */
final class CueReader {
    private static final Set<String> FIXES = Lexicon.set("fix|fixed|fixes|resolve|resolved|resolves");
    private static final Set<String> VERBS = Lexicon.set(Lexicon.VERBS);
    private static final Set<String> READING = Lexicon.set(
            "read|review|see|consult|refer|know|note|notice|monitor|test|plan"
                    + "|expect|schedule|aware|able|not|never|stop|start|restart|shut|back|backup|backups|stopped|started|restarted|backed|running");
    private static final Set<String> INSTALLED = Lexicon.set("upgraded|updated|installed|deployed");
    private static final Set<String> BACKUPS = Lexicon.set("backup|backups");
    private static final Set<String> MODALS = Lexicon.set("must|should|to|sure");
    private static final Set<String> INSTALLING = Lexicon.set("upgrade|update|install|deploy");
    private static final Set<String> RELEASE = Lexicon.set("the|a|to|from|new|latest|this|your|all|each|every|one|other"
            + "|remaining|version|release|node|nodes|server|servers|cluster|package|packages|binary|binaries");
    private static final Set<String> NODES = Lexicon.set("node|nodes|server|servers|cluster|members");
    private static final Set<String> LINKS = Lexicon.set("on|at|in|as|by|first|before|after|and|then|using|with|for");
    private static final Set<String> RUNNING = Lexicon.set("run|rerun|execute|executed|running");
    private static final Set<String> PURPOSES = Lexicon.set("use|enable|try|activate|benefit|take|opt");

    private final Set<String> names;

    CueReader(Set<String> names) {
        this.names = names;
    }

    Optional<Cue> read(Wording w, boolean changelog) {
        if (w.tokens().isEmpty() || w.sentence().text().endsWith("?")) {
            return Optional.empty();
        }
        boolean fix = FIXES.contains(w.word(w.head()));
        Optional<Cue> request = request(w, changelog || fix);
        Optional<Cue> change = fix ? Optional.empty() : change(w, changelog);
        if (request.filter(Cue::binding).isEmpty()) {
            return change.filter(Cue::binding).or(() -> request).or(() -> change);
        }
        // "You need PHP 8.2" and "X was removed; use Y" are named after the change.
        return change.filter(c -> c.binding() && request.get().topic() == Topic.OTHER)
                .or(() -> request);
    }

    private Optional<Cue> request(Wording w, boolean changelog) {
        OptionalInt verb = w.imperative();
        boolean ordered = verb.isPresent() && !installsProduct(w, verb.getAsInt());
        boolean obliged =
                (w.has(Signal.OBLIGATION) && demandsChange(w, w.at(Signal.OBLIGATION))) || reminds(w, changelog);
        boolean needed = w.has(Signal.BREAKAGE)
                || (w.has(Signal.NECESSITY)
                        && (obliged || !w.has(Signal.OBLIGATION))
                        && !denied(w, Signal.NECESSITY)
                        && demandsChange(w, w.at(Signal.NECESSITY)));
        boolean offered = w.has(Signal.OPTIONAL) && w.mentions(VERBS) && (!changelog || w.has(Signal.REINDEX));
        int start = w.request();
        boolean needless =
                (w.has(Signal.NEEDLESS) && w.at(Signal.NEEDLESS) <= start + 4) || (w.has(Signal.AUTOMATIC) && !obliged);
        if (w.has(Signal.POINTER) || asksForBackup(w) || (needless && !ordered)) {
            return Optional.empty();
        }
        boolean timed = w.has(Signal.BEFORE, Signal.AFTER, Signal.BETWEEN);
        boolean direct = obliged || (ordered && (!changelog || addressed(w, verb.getAsInt())));
        boolean indirect = needed
                && (!changelog
                        || timed
                        || w.has(Signal.REINDEX)
                        || w.namesConfigurationFile()
                        || w.mentions("manually"))
                && !(changelog && FIXES.contains(w.word(w.head())));
        if (!direct && !indirect) {
            return offered ? Optional.of(new Cue(topic(w), true, false)) : Optional.empty();
        }
        boolean free = (w.has(Signal.OPTIONAL) && w.at(Signal.OPTIONAL) <= start + 1)
                || w.word(w.tokens().size() - 1).equals("optional")
                || w.has(Signal.REMEDY);
        boolean feature = changelog && w.word(0).equals("to") && PURPOSES.contains(w.word(1));
        return Optional.of(new Cue(topic(w), true, !free && !feature));
    }

    private boolean reminds(Wording w, boolean changelog) {
        int at = w.at(Signal.REMINDER);
        boolean purpose = w.word(at - 1).equals("to");
        return w.has(Signal.REMINDER) && !purpose && (!changelog || addressed(w, at)) && demandsChange(w, at);
    }

    /** Whether the sentence asks for a backup, which Rota makes, and for nothing else. */
    private static boolean asksForBackup(Wording w) {
        return w.mentions(BACKUPS)
                && !w.has(Signal.SETTING, Signal.PROGRAM)
                && !w.mentions("`")
                && w.tokens().stream().allMatch(t -> !VERBS.contains(t.word()) || t.is("create") || t.is("upgrade"));
    }

    /** Whether an imperative in a changelog speaks to the reader, unlike the subject of a commit. */
    private static boolean addressed(Wording w, int verb) {
        return w.mentions("please")
                || Math.min(w.at(Signal.BEFORE), w.at(Signal.AFTER)) < verb
                || (w.has(Signal.BEFORE, Signal.AFTER) && (w.mentions("you") || w.mentions("upgrading")))
                || (w.word(0).equals("if")
                        && (w.word(1).equals("you") || w.word(1).equals("your")))
                || (w.mentions("your") && w.has(Signal.SETTING, Signal.PROXY, Signal.NETWORK));
    }

    /** "You should read", "you must stop the node" and "you must upgrade to 2.0" ask for no manual change. */
    private boolean demandsChange(Wording w, int from) {
        for (int i = from; i < Math.min(w.tokens().size(), from + 12); i++) {
            if (MODALS.contains(w.word(i))) {
                for (int verb = i + 1; verb <= i + 3; verb++) {
                    if (VERBS.contains(w.word(verb))) {
                        return !installsProduct(w, verb);
                    }
                    if (INSTALLED.contains(w.word(verb))) {
                        String subject = w.word(w.word(i).equals("to") ? i - 2 : i - 1);
                        return !NODES.contains(subject) && !names.contains(subject);
                    }
                    if (READING.contains(w.word(verb))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Whether a verb's object is the product itself, which Rota installs. */
    private boolean installsProduct(Wording w, int verb) {
        if (!INSTALLING.contains(w.word(verb))) {
            return false;
        }
        for (int i = verb + 1; i < w.tokens().size(); i++) {
            String word = w.word(i);
            if (LINKS.contains(word)
                    || w.tokens().get(i).comma()
                    || w.tokens().get(i).stop()) {
                return true;
            }
            if (!Wording.isNumber(word) && !RELEASE.contains(word) && !names.contains(word)) {
                return false;
            }
        }
        return true;
    }

    /** What a request or a heading is about. */
    static Topic topic(Wording w) {
        if (w.has(Signal.REINDEX)) {
            return Topic.REINDEX;
        }
        if (w.has(Signal.NETWORK)) {
            return Topic.DNS;
        }
        if (w.has(Signal.PROXY)) {
            return Topic.PROXY;
        }
        if (w.has(Signal.SETTING) || w.namesConfigurationFile()) {
            return Topic.CONFIGURATION;
        }
        boolean shown = w.mentions("`") || w.introduces() || w.has(Signal.PROGRAM);
        return shown && w.mentions(RUNNING) ? Topic.COMMAND : Topic.OTHER;
    }

    private static Optional<Cue> change(Wording w, boolean changelog) {
        if (w.has(Signal.FUTURE) || (w.has(Signal.NEEDLESS) && !w.has(Signal.UNSUPPORTED))) {
            return Optional.empty();
        }
        boolean binding = !w.has(Signal.NEEDLESS);
        if (w.has(Signal.REQUIREMENT)
                && w.hasNumber()
                && (!changelog || w.has(Signal.PLATFORM) || w.mentions("version"))) {
            return Optional.of(new Cue(Topic.REQUIREMENT, false, binding));
        }
        boolean configured = w.has(Signal.SETTING) || w.namesConfigurationFile();
        boolean named = w.code().stream().anyMatch(name -> !name.contains(" "));
        boolean operated =
                configured || named || w.has(Signal.BACKEND, Signal.PROGRAM, Signal.PLATFORM, Signal.FEATURE);
        boolean programmed = w.has(Signal.INTERFACE) || w.has(Signal.SCHEMA);
        if (w.has(Signal.UNSUPPORTED) || (w.has(Signal.REMOVED) && operated && !denied(w, Signal.REMOVED))) {
            boolean ended = w.has(Signal.UNSUPPORTED) && endsPlatform(w);
            boolean vital = ended || near(w, Signal.REMOVED, Signal.BACKEND) || near(w, Signal.REMOVED, Signal.PROGRAM);
            Topic topic = ended && w.hasNumber() ? Topic.REQUIREMENT : Topic.REMOVAL;
            return report(topic, binding && (vital || (!changelog && !programmed)), !changelog || configured);
        }
        if (w.has(Signal.RENAMED) && operated && !denied(w, Signal.RENAMED)) {
            boolean vital = near(w, Signal.RENAMED, Signal.PROGRAM);
            boolean identified = named || w.namesConfigurationFile() || w.has(Signal.BACKEND) || configured;
            boolean due = !changelog && !programmed && identified && !w.has(Signal.DEPRECATED);
            return report(Topic.RENAME, vital || due, configured);
        }
        if (w.has(Signal.CHANGED) && (configured || w.has(Signal.PROXY))) {
            boolean due =
                    !changelog && !programmed && !w.mentions("default") && !w.mentions("not") && !w.mentions("no");
            return report(w.has(Signal.PROXY) ? Topic.PROXY : Topic.CONFIGURATION, due, !changelog);
        }
        return report(Topic.CONFIGURATION, false, w.has(Signal.DEPRECATED) && configured);
    }

    /** Tells "Python 3.7 is no longer supported" from "Python 3.12 removed support for X". */
    private static boolean endsPlatform(Wording w) {
        int platform = Math.min(w.at(Signal.PLATFORM), w.at(Signal.BACKEND));
        int ended = w.at(Signal.UNSUPPORTED);
        boolean active = !Set.of("support", "no", "not", "is", "are").contains(w.word(ended))
                || w.word(ended + 2).equals("supports");
        return platform < w.tokens().size() && Math.abs(platform - ended) <= 6 && (platform > ended || !active);
    }

    private static boolean near(Wording w, Signal change, Signal thing) {
        if (!w.has(change) || !w.has(thing) || Math.abs(w.at(change) - w.at(thing)) > 5) {
            return false;
        }
        // In "Remove dead code from the script", the script stays.
        for (int i = Math.min(w.at(change), w.at(thing)) + 1; i < Math.max(w.at(change), w.at(thing)); i++) {
            if (w.tokens().get(i).stop()
                    || Set.of("from", "in", "of", "for", "to", "on").contains(w.word(i))) {
                return false;
            }
        }
        return !w.tokens().get(w.at(change)).stop() || w.at(thing) > w.at(change);
    }

    private static boolean denied(Wording w, Signal change) {
        int at = w.at(change);
        return w.word(at - 1).equals("not")
                || w.word(at + 1).equals("not")
                || w.word(at - 1).equals("can");
    }

    private static Optional<Cue> report(Topic topic, boolean binding, boolean notable) {
        return binding || notable ? Optional.of(new Cue(topic, false, binding)) : Optional.empty();
    }
}
