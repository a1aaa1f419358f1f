package dev.rota.contract.recipe;

import dev.rota.contract.action.Conditional;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A recipe's section {@code configuration}: the files that the product reads, and how a change of them takes effect.
 *
 * @param listed templates of lines such as {@code list} prints
 * @param user template of the user that the product reads the files as; empty for the recipe's
 * @param rewrites matches the lines that the product maintains itself; present if it writes to its files at all
 * @param status prints what is in effect
 */
public record Configuration(
        List<String> listed,
        Optional<Work.Run> list,
        String user,
        Optional<String> rewrites,
        Optional<Work.Run> validate,
        Optional<Work.Run> status,
        Optional<PhaseSpec> reload,
        Optional<PhaseSpec> restartMaster,
        Map<String, String> when)
        implements Conditional {
    /** The value of {@code rewrites} for a product whose own changes cannot be distinguished from edits. */
    public static final String NO_LINE = "(?!)";

    /** Whether the product's own changes of its files look like edits. */
    public boolean rewritesAnyLine() {
        return rewrites.equals(Optional.of(NO_LINE));
    }

    /** The definition of a phase of a reconfiguration. Even without actions, the agent validates, restores or compares the files in it. */
    Optional<PhaseSpec> phase(Recipe recipe, Activation activation, Phase phase, boolean back) {
        if (phase == Phase.RELOAD) {
            return Optional.of(
                    (activation == Activation.MASTER_FIRST ? restartMaster : reload).orElse(PhaseSpec.empty(phase)));
        } else if (phase != Phase.CHECK && phase != Phase.VERIFY) {
            return recipe.phase(phase, back);
        }
        return Optional.of(recipe.phase(phase, back)
                .filter(own -> activation != Activation.RELOAD)
                .orElse(PhaseSpec.empty(phase)));
    }
}
