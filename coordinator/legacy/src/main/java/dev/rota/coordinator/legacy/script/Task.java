package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.plan.Policy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code script.Task} as of journal format 6. */
public sealed interface Task {
    enum Kind {
        UPGRADE("upgrade"),
        RELOAD("reload"),
        RESTART("restart"),
        PATCH("patch");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        public static Optional<Kind> of(String label) {
            for (Kind k : values()) {
                if (k.label.equals(label)) {
                    return Optional.of(k);
                }
            }
            return Optional.empty();
        }
    }

    record Operation(
            Kind kind, PlanRequest request, List<String> modules, Optional<Version> release, PatchPlanner.Choice patch)
            implements Task {
        public Operation {
            modules = List.copyOf(modules);
        }

        Operation unbound() {
            Policy p = request.policy();
            Policy free = new Policy(p.failure(), p.mixedLimit(), p.oversight(), p.turns(), Optional.empty());
            return new Operation(kind, request.with(free), modules, release, patch);
        }
    }

    record Manual(String text) implements Task {}

    record Check(Question question) implements Task {}

    record Announcement(String text) implements Task {}

    record Pause(Duration time) implements Task {}
}
