package dev.rota.chaos;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The catalogue of hazards. */
public final class Hazards {
    private static final List<String> QUICK = List.of("start-fails-policy", "join-that-wipes", "wrong-cookie");

    /**
     * Cases that share an upgrade, in the order in which they hold it. They need the same plan and the same nodes to serve, and only the
     * last may end in a rollback.
     */
    private static final List<List<String>> SHARED = List.of(
            List.of("disk-full-unpacking", "backup-unreadable", "join-that-wipes", "join-hangs"),
            List.of("wrong-cookie", "members-disagree", "false-exit-codes", "killed-after-join"),
            List.of("out-of-balancer", "wrong-artifact-digest", "powered-off", "zombie"),
            List.of("disk-full", "empty-node-in-service", "start-fails"),
            List.of("wrong-artifact-version", "join-hangs-back"));

    private Hazards() {}

    /** Groups the selected cases by upgrade. */
    static List<List<Hazard>> byUpgrade(List<Hazard> selected) {
        List<String> names = selected.stream().map(Hazard::name).toList();
        return names.stream()
                .map(name -> SHARED.stream()
                        .filter(group -> group.contains(name))
                        .findFirst()
                        .orElse(List.of(name)))
                .distinct()
                .map(group -> group.stream()
                        .filter(names::contains)
                        .map(name -> selected.get(names.indexOf(name)))
                        .toList())
                .toList();
    }

    static List<Hazard> all() {
        return Stream.concat(StepHazards.all().stream(), ProductHazards.all().stream())
                .toList();
    }

    public static List<String> names() {
        return all().stream().map(Hazard::name).toList();
    }

    /** A representative subset. */
    static List<Hazard> quick() {
        return QUICK.stream().map(Hazards::named).flatMap(Optional::stream).toList();
    }

    static Optional<Hazard> named(String name) {
        return all().stream().filter(h -> h.name().equals(name)).findFirst();
    }
}
