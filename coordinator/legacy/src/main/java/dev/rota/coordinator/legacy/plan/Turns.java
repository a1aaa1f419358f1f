package dev.rota.coordinator.legacy.plan;

import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code domain.Turns} as of journal format 6. */
public record Turns(List<Place> order, List<Integer> pausesBefore, String maxUnavailableAsked, String minServingAsked) {
    public static final Turns PLAIN = new Turns(List.of(), List.of(), "", "");

    public Turns {
        order = List.copyOf(order);
        pausesBefore = List.copyOf(pausesBefore);
    }

    public record Place(int batch, String node, Why why, String sentence) {}

    public enum Why {
        UNREADY("unready"),
        CANARY("canary"),
        SIDE_BY_SIDE("side-by-side"),
        ZONE("zone"),
        CONFIGURATION("configuration"),
        MASTER("master"),
        REVERSE("reverse");

        private final String label;

        Why(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        public static Optional<Why> of(String label) {
            for (Why w : values()) {
                if (w.label.equals(label)) {
                    return Optional.of(w);
                }
            }
            return Optional.empty();
        }
    }
}
