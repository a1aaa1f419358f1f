package dev.rota.cli.view.layout;

import dev.rota.summary.RolloutFacts;
import dev.rota.summary.Section;

/** The semantic style of a text, which determines its colour. */
public enum Tone {
    PLAIN(""),
    STRONG("1"),
    FAINT("2"),
    GOOD("32"),
    BUSY("36"),
    WARN("33"),
    BAD("31");

    private final String sgr;

    Tone(String sgr) {
        this.sgr = sgr;
    }

    /** Parameters of the terminal's colour sequence, empty for none. */
    String sgr() {
        return sgr;
    }

    /** The tone of a rollout's, node's or step's state. */
    public static Tone of(String state) {
        return switch (state) {
            case "succeeded", "done" -> GOOD;
            case "held", "paused", "pausing", "gate", "aborting", "retrying", "rolling back", "rolled back" -> WARN;
            case RolloutFacts.WITH_SKIPS, "incomplete" -> WARN;
            case "STALLED", "NEVER_FITS", "failed", "timed-out", "refused", "aborted", "rolled-back" -> BAD;
            case "waiting", "not reached", "skipped", "", "-" -> FAINT;
            default -> BUSY;
        };
    }

    static Tone of(Section.Emphasis emphasis) {
        return valueOf(emphasis.name());
    }
}
