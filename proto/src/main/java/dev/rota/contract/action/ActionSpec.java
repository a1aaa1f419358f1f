package dev.rota.contract.action;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One action with its guards. It is skipped if all {@code unless} conditions pass. After the work, the {@code until} conditions are
 * polled at the interval {@code every} and must all pass before {@code within} expires. The action fails early if {@code alive}, a
 * precondition for that, has failed for a while.
 *
 * @param stalled how long the product may answer {@code until} with errors while it shows no progress
 * @param when regular expressions by value name; the action is skipped unless each matches its whole value
 */
public record ActionSpec(
        String title,
        Work work,
        List<Condition> unless,
        List<Condition> until,
        List<Condition> alive,
        Duration within,
        Duration every,
        Optional<Duration> stalled,
        Map<String, String> when)
        implements Conditional {}
