package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.script.Run;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads the replicated state and resolves the references that operators type. Inside a transaction of the {@link Proposer} it includes
 * pending entries; everywhere else it is the committed state. Thread-safe.
 */
public final class StateReader {

    private final Supplier<CoordinatorState> source;

    @SuppressWarnings("ThreadLocalUsage") // A process may run several coordinators.
    private final ThreadLocal<CoordinatorState> assumption = new ThreadLocal<>();

    public StateReader(Supplier<CoordinatorState> source) {
        this.source = source;
    }

    public CoordinatorState get() {
        CoordinatorState assumed = assumption.get();
        return assumed == null ? source.get() : assumed;
    }

    /** Runs checks on a state that does not exist. Only the calling thread sees it, and it must propose nothing. */
    public <T> T assuming(CoordinatorState state, Futures.Refusable<T> checks) throws Refusal {
        CoordinatorState outer = assumption.get();
        assumption.set(state);
        try {
            return checks.get();
        } finally {
            if (outer == null) {
                assumption.remove();
            } else {
                assumption.set(outer);
            }
        }
    }

    /** Finds a rollout by id, id prefix or cluster name. A cluster resolves to its active rollout, or else its newest. */
    public RolloutState rollout(String ref) throws Refusal {
        return RolloutLookup.find(get(), ref);
    }

    /** Finds a plan by its id or a unique prefix of at least 6 characters. */
    public Plan plan(String ref) throws Refusal {
        SortedMap<String, Plan> plans = new TreeMap<>(get().plans());
        plans.keySet().removeIf(id -> !id.startsWith(ref));
        if (ref.length() < 6 || plans.size() != 1) {
            String why = ref.length() < 6
                    ? "'" + ref + "' is too short for a plan id; give at least 6 characters"
                    : plans.isEmpty()
                            ? "there is no plan '" + ref + "'"
                            : "'" + ref + "' is ambiguous: it matches several plans";
            throw new Refusal(Kind.NOT_FOUND, RefusalCode.NO_PLAN, why);
        }
        return Objects.requireNonNull(plans.get(plans.firstKey()));
    }

    /** Finds a run by id or script name. A name resolves to its unfinished run, or else its newest. */
    public Run run(String ref) throws Refusal {
        return get().runs()
                .named(ref)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_RUN,
                        get().runs().standing().containsKey(ref)
                                ? "script " + ref + " has not run yet; see 'rota why " + ref + "'"
                                : "there is no run '" + ref + "'; see 'rota run list'"));
    }
}
