package dev.rota.coordinator.sim.operator;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A script that can be replayed: the seed of the machines' timing, the product's traits, and one command or event per line. */
record Sequence(long seed, Set<Trait> traits, List<String> lines) {

    /** Reads the format of {@link #toString}. Lines that start with {@code #} are comments. */
    static Sequence parse(String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(l -> !l.isEmpty() && !l.startsWith("#"))
                .toList();
        List<String> head = Arguments.of(lines.get(0)).words();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        head.stream().skip(3).map(Trait::of).forEach(traits::add);
        return new Sequence(Long.parseLong(head.get(1)), traits, lines.subList(1, lines.size()));
    }

    /** Leaves out every line and trait without which the same rule is still broken. */
    Sequence shrink(String rule) {
        Sequence best = this;
        for (boolean shrunk = true; shrunk; ) {
            Sequence before = best;
            for (int size = Math.max(1, best.lines.size() / 4); size > 0; size /= 2) {
                for (int end = best.lines.size(); end >= size; end -= size) {
                    List<String> fewer = new ArrayList<>(best.lines);
                    fewer.subList(end - size, end).clear();
                    best = best.or(new Sequence(seed, best.traits, fewer), rule);
                }
            }
            for (Trait trait : before.traits) {
                Set<Trait> fewer = EnumSet.noneOf(Trait.class);
                best.traits.stream().filter(t -> t != trait && t.fits(fewer)).forEach(fewer::add);
                best = best.or(new Sequence(seed, fewer, best.lines), rule);
            }
            shrunk = !best.equals(before);
        }
        return best;
    }

    private Sequence or(Sequence smaller, String rule) {
        return Session.replay(smaller).rule().equals(rule) ? smaller : this;
    }

    @Override
    public String toString() {
        return "seed " + seed + " product"
                + traits.stream().map(t -> " " + t.label()).collect(Collectors.joining()) + "\n"
                + lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
