package dev.rota.coordinator.notes.review;

import dev.rota.coordinator.notes.language.Certainty;
import dev.rota.coordinator.notes.language.SectionKind;
import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import dev.rota.coordinator.notes.text.BlockKind;
import java.util.EnumSet;
import java.util.Set;

/**
 * How likely a sentence is to matter for an upgrade: the sum of its signals and of those of its place in the note.
 *
 * @param topic upgrading, compatibility, data-format, stopping or unreadable; empty if the sentence concerns none of them
 */
public record Suspicion(String topic, int score) {
    private static final int NOTABLE = 4;

    /** A signal counts for less if it is in the previous sentence. */
    private static final int DISTANCE = 2;

    private static final int ROUTINE = 2;

    /** The rating of text that the rules cannot read, and that may therefore say anything. */
    public static final Suspicion UNREADABLE = new Suspicion("unreadable", 2 * NOTABLE);

    /**
     * Rates a sentence.
     *
     * @param previous the sentence before it in its block, the introduction of its list or the header of its table
     */
    public static Suspicion of(Words words, Words previous, BlockKind block, SectionKind section) {
        Set<Signal> own = Signal.in(words);
        if (topic(own).isEmpty() && !own.contains(Signal.NEGATION)) {
            return new Suspicion("", 0);
        }
        Set<Signal> both = EnumSet.copyOf(own);
        both.addAll(Signal.in(previous));
        String topic = topic(topic(own).isEmpty() ? both : own);
        int score = Math.max(weight(own), weight(both) - DISTANCE);
        score += switch (block) {
            case ADMONITION -> 2;
            case PARAGRAPH -> 1;
            case HEADING -> -1;
            default -> 0;
        };
        score += section == SectionKind.ADVICE ? 1 : 0;
        boolean routine = section == SectionKind.CHANGELOG || words.within(0, 2, WordClass.NEWS);
        return new Suspicion(topic, routine ? score - ROUTINE : score);
    }

    private static String topic(Set<Signal> signals) {
        return signals.stream().map(signal -> signal.topic).findFirst().orElse("");
    }

    private static int weight(Set<Signal> signals) {
        return signals.stream().mapToInt(signal -> signal.weight).sum();
    }

    /** Raises the rating for a possible ban that no rule settled. Such a sentence is always notable. */
    public Suspicion raised(Certainty ban) {
        int bonus = ban == Certainty.DISMISSED ? 0 : NOTABLE;
        return new Suspicion(topic.isEmpty() ? "upgrading" : topic, Math.max(score, NOTABLE) + bonus);
    }

    /** Whether an operator should read the sentence. */
    public boolean notable() {
        return score >= NOTABLE && !topic.isEmpty();
    }
}
