package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.protocol.Activation;
import dev.rota.coordinator.domain.NameLists;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A node's configuration files, compared with the copy with which its product was last verified. Outside a survey, only the digest is set.
 *
 * @param files the digest of each file, by path
 * @param changes how each file that awaits activation has changed, by path
 * @param pending the settings that are not in effect
 * @param activation empty if nothing awaits it
 * @param problems why the changes must not be activated
 * @param error what could not be determined
 * @param lastGood when the copy was taken to which the changed files can return
 * @param loaded the product may have read the changed files
 * @param undoable the rollout that activated the last good files, if the agent has those from before it; otherwise empty
 */
public record ObservedConfiguration(
        String digest,
        Map<String, String> files,
        SortedMap<String, String> changes,
        List<String> pending,
        Optional<Activation> activation,
        List<String> problems,
        List<String> expiries,
        String error,
        Optional<Instant> lastGood,
        boolean loaded,
        String undoable) {
    /** Whether edits can be undone. */
    public boolean restorable() {
        return !changes.isEmpty() && lastGood.isPresent();
    }

    /** The report with other changes, which the product has read. */
    public ObservedConfiguration withChanges(SortedMap<String, String> other, Optional<Activation> needed) {
        return new ObservedConfiguration(
                digest, files, other, pending, needed, problems, expiries, error, lastGood, true, undoable);
    }

    /** Names the changed files and the pending settings. */
    public String summary() {
        return NameLists.text(Stream.concat(
                        changes.entrySet().stream().map(e -> e.getKey() + " (" + e.getValue() + ")"), pending.stream())
                .toList());
    }
}
