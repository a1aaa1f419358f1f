package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.StatementKind;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** The words, signals and mood of one sentence. */
final class Wording {
    private static final PhraseBook BOOK = book();
    private static final Set<String> VERBS = Lexicon.set(Lexicon.VERBS);
    private static final Set<String> FILLERS =
            Lexicon.set("please|first|then|also|next|finally|now|just|simply|manually|either|re|afterwards|so");
    /** A sentence that starts with one of these has its main clause after a comma. */
    private static final Set<String> OPENERS = Lexicon.set(
            "if|when|unless|before|after|once|prior|to|for|on|in|with|while|during|otherwise|as|since|because|start");

    /** Imperatives that lead up to a change: "Open the file and remove X". */
    private static final Set<String> PREPARING =
            Lexicon.set("check|review|find|locate|look|search|go|use|stop|download");

    private static final Set<String> FINITE = Lexicon.set("is|are|was|were|has|have|will|can|now|of|no|does|fails");
    private static final Set<String> OBJECTS =
            Lexicon.set("the|a|an|your|all|any|each|every|it|them|this|these|that|`");
    private static final Set<String> SEQUELS = Lexicon.set("then|afterwards|next|finally");
    private static final Set<String> PRONOUNS = Lexicon.set("this|these|those|it|its|they|them|such");
    private static final Set<String> ALTERNATIVES = Lexicon.set("otherwise|else|others");
    private static final Set<String> CONNECTIVES = Lexicon.set("and|or|but|also|even|especially|particularly");
    private static final List<String> FILE_TYPES =
            List.of(".yml", ".yaml", ".conf", ".cfg", ".toml", ".ini", ".json", ".env", ".properties", ".xml");

    private final Sentence sentence;
    private final List<Token> tokens;
    private final Map<Signal, Integer> signals = new EnumMap<>(Signal.class);

    Wording(Sentence sentence) {
        this.sentence = sentence;
        this.tokens = Tokenizer.of(sentence);
        BOOK.in(tokens)
                .forEach(hit -> signals.putIfAbsent(Signal.valueOf(hit.entry().rule()), hit.from()));
        if (mentions("not") || mentions("no") || mentions("manually")) {
            signals.remove(Signal.AUTOMATIC);
        }
        int verb = at(Signal.REMOVE);
        if (has(Signal.REMOVE) && (verb == head() || tokens.get(verb).stop())) {
            signals.merge(Signal.REMOVED, verb, Math::min);
        }
    }

    private static PhraseBook book() {
        PhraseBook book = new PhraseBook();
        for (Signal signal : Signal.values()) {
            // Only the rule's name is read back.
            book.add(signal.name(), StatementKind.CONFIGURATION, signal.patterns());
        }
        return book;
    }

    Sentence sentence() {
        return sentence;
    }

    List<Token> tokens() {
        return tokens;
    }

    boolean has(Signal... any) {
        for (Signal signal : any) {
            if (signals.containsKey(signal)) {
                return true;
            }
        }
        return false;
    }

    /** The position of a signal's first token; the token count if it does not occur. */
    int at(Signal signal) {
        return signals.getOrDefault(signal, tokens.size());
    }

    boolean mentions(Set<String> words) {
        return tokens.stream().anyMatch(t -> words.contains(t.word()));
    }

    boolean mentions(String word) {
        return tokens.stream().anyMatch(t -> t.is(word));
    }

    /** The word at a position, or the empty string outside the sentence. */
    String word(int at) {
        return at >= 0 && at < tokens.size() ? tokens.get(at).word() : "";
    }

    /** The position of the first word that is neither a number nor a filler such as "then". */
    int head() {
        int at = 0;
        while (at < tokens.size() && (FILLERS.contains(word(at)) || isNumber(word(at)))) {
            at++;
        }
        return at;
    }

    /** The position of a verb of change in the imperative mood. */
    OptionalInt imperative() {
        int head = head();
        boolean subordinate = OPENERS.contains(word(head));
        boolean prepared = false;
        boolean opens = !sentence.text().startsWith("import ");
        for (int i = head; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            opens |= token.stop() || token.is("please") || (subordinate && (token.comma() || token.is("then")));
            opens |= (token.is("so") && token.comma())
                    || (prepared && Set.of("and", "or").contains(word(i - 1)));
            prepared |= opens && PREPARING.contains(token.word());
            if (opens && VERBS.contains(token.word()) && !isNoun(i)) {
                return OptionalInt.of(i);
            }
            opens &= FILLERS.contains(token.word());
        }
        return OptionalInt.empty();
    }

    /** Tells "Update checks are faster" from "Update the checks". */
    private boolean isNoun(int at) {
        if (at + 1 >= tokens.size()
                || tokens.get(at + 1).stop()
                || Set.of("note", "notes").contains(word(at + 1))) {
            return !word(at).equals("run") && !word(at).equals("execute");
        }
        return !OBJECTS.contains(word(at + 1))
                && (FINITE.contains(word(at + 1)) || FINITE.contains(word(at + 2)) || FINITE.contains(word(at + 3)));
    }

    /** The contents of its code spans. */
    List<String> code() {
        List<String> spans = new ArrayList<>();
        for (Token token : tokens) {
            if (token.is("`")) {
                spans.add(sentence.block()
                        .text()
                        .substring(token.start(), token.end())
                        .replace("`", ""));
            }
        }
        return spans;
    }

    /** Its code spans and proper names, in lower case. */
    List<String> names() {
        List<String> names = new ArrayList<>(code());
        tokens.stream()
                .skip(1)
                .filter(t -> Character.isUpperCase(sentence.block().text().charAt(t.start())))
                .forEach(t -> names.add(t.word()));
        return names;
    }

    /** Whether a condition governs the whole sentence, unlike that in "Set X, and if you use Y also Z". */
    boolean dependsOn(Condition condition) {
        int start = sentence.start() + sentence.text().indexOf(condition.text());
        int first = (int) tokens.stream().filter(t -> t.start() < start).count();
        boolean closes = tokens.stream()
                .allMatch(t -> t.end() <= start + condition.text().length());
        return !mentions(ALTERNATIVES)
                && !Set.of("either", "until").contains(word(first))
                && (first <= head() + 1 || (closes && !CONNECTIVES.contains(word(first - 1))));
    }

    /** Whether it leads up to a list or to code. */
    boolean introduces() {
        return sentence.text().endsWith(":") || sentence.text().endsWith(":**");
    }

    /** The position at which the request starts; the token count if there is none. */
    int request() {
        return IntStream.of(at(Signal.OBLIGATION), at(Signal.REMINDER), at(Signal.NECESSITY))
                .reduce(imperative().orElse(tokens.size()), Math::min);
    }

    /** Where its request starts in the text of the block, or else the sentence itself. */
    int focus() {
        return request() < tokens.size() ? tokens.get(request()).start() : sentence.start();
    }

    /** Whether it has a pronoun that may stand for something in the previous sentence. */
    boolean refersBack() {
        return mentions(PRONOUNS);
    }

    /** Whether it continues the previous sentence, under the same conditions. */
    boolean isSequel() {
        return SEQUELS.contains(word(0)) || (word(0).equals("in") && word(2).equals("case"));
    }

    boolean namesConfigurationFile() {
        return tokens.stream().anyMatch(t -> isFile(t.word()))
                || code().stream().anyMatch(Wording::isFile);
    }

    private static boolean isFile(String name) {
        return FILE_TYPES.stream().anyMatch(name::endsWith) || name.contains("config.") || name.contains("settings.");
    }

    /** Whether a word is a number or a version. */
    static boolean isNumber(String word) {
        return word.chars().skip(word.startsWith("v") ? 1 : 0).limit(1).anyMatch(Character::isDigit);
    }

    boolean hasNumber() {
        return tokens.stream().anyMatch(t -> t.word().chars().anyMatch(Character::isDigit));
    }
}
