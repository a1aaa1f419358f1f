package dev.rota.coordinator.notes.scope;

import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.text.Block;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The names that a note gives to release series, as in "Heron v2.3.1" or "2.3 (Heron)". */
final class Codenames {

    private static final String SOURCE = "upgrading from ";

    /** The series mentioned next to each codename that a heading upgrades from. */
    private final Map<String, Set<String>> series = new TreeMap<>();

    Codenames(List<Block> blocks) {
        blocks.forEach(block -> name(block.title()).ifPresent(name -> series.put(name, new TreeSet<>())));
        if (!series.isEmpty()) {
            blocks.forEach(block -> findTies(Tokenizer.of(block.text())));
        }
    }

    private void findTies(List<Token> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            tie(tokens.get(i - 1).word(), tokens.get(i).word());
            if (tokens.get(i).comma()) {
                tie(tokens.get(i).word(), tokens.get(i - 1).word());
            }
        }
    }

    private void tie(String name, String release) {
        Set<String> numbers = series.get(name);
        if (numbers != null && release.indexOf('.') > 0) {
            int patch = release.indexOf('.', release.indexOf('.') + 1);
            ReleaseRange.of(patch < 0 ? release : release.substring(0, patch))
                    .ifPresent(range -> numbers.add(range.low().text()));
        }
    }

    private static Optional<String> name(String heading) {
        if (!heading.regionMatches(true, 0, SOURCE, 0, SOURCE.length())) {
            return Optional.empty();
        }
        return Optional.of(heading.substring(SOURCE.length()).toLowerCase(Locale.ROOT))
                .filter(name -> name.chars().allMatch(Character::isLetter));
    }

    /** Turns "Upgrading from Heron" into "Upgrading from 2.3", if the note ties the name to just that series. */
    String resolve(String heading) {
        return name(heading)
                .map(name -> series.getOrDefault(name, Set.of()))
                .filter(numbers -> numbers.size() == 1)
                .map(numbers -> SOURCE + numbers.iterator().next())
                .orElse(heading);
    }
}
