package dev.rota.coordinator.explain;

/** What a rollout, plan, run or node waits for. */
public record Awaited(Kind kind, String text) {
    /** Who or what can end the wait. */
    public enum Kind {
        EVENT,
        OPERATOR,
        NOTHING
    }

    public static Awaited event(String what) {
        return new Awaited(Kind.EVENT, what);
    }

    public static Awaited operator(String cause) {
        return new Awaited(Kind.OPERATOR, cause);
    }

    public static Awaited nothing(String outcome) {
        return new Awaited(Kind.NOTHING, outcome);
    }

    /** The words that follow "waits for". */
    public String sentence() {
        return switch (kind) {
            case EVENT -> text;
            case OPERATOR -> "an operator: " + text;
            case NOTHING -> "nothing: " + text;
        };
    }
}
