package dev.rota.agent.action.compose.rule;

import java.util.List;

/** The recipe's key {@code with}: which other services hold the data. */
public record DataChoice(Mode mode, List<String> services) {
    public static final DataChoice AUTO = new DataChoice(Mode.AUTO, List.of());

    public enum Mode {
        /** The recipe dumps its database itself, and needs it running for that. */
        BY_RECIPE,
        AUTO,
        LISTED
    }

    public static DataChoice parse(String with) {
        return switch (with.strip()) {
            case "" -> new DataChoice(Mode.BY_RECIPE, List.of());
            case "auto" -> AUTO;
            case "none" -> new DataChoice(Mode.LISTED, List.of());
            default -> new DataChoice(Mode.LISTED, List.of(with.strip().split("\\s+", -1)));
        };
    }

    /** Whether the mounts are all that Rota knows of the application, as with the generic recipe. */
    public boolean mountsAreData() {
        return mode != Mode.BY_RECIPE;
    }
}
