package dev.rota.contract.recipe;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Conditional;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.action.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How Rota finds out that a product works.
 *
 * @param health conditions that must all pass for the node to count as serving
 * @param gate the health gate's default settings
 * @param betweenStable how long the whole cluster must stay healthy before the next node is taken out of service
 * @param smoke what must keep working on every serving node
 * @param census what lists the things that a node must not lose
 * @param testsDrained whether the smoke tests and the census work on a drained node
 * @param doctor the actions of the phase {@code check} that may run at any time
 */
public record Monitoring(
        List<Condition> health,
        GateSettings gate,
        Duration betweenStable,
        List<SmokeTest> smoke,
        List<CensusQuery> census,
        boolean testsDrained,
        List<ActionSpec> doctor,
        Optional<TestAccountCommands> testAccount,
        Optional<ErrorPattern> errorLog) {
    Monitoring forRole(NodeRole role) {
        return copy(role.health().orElse(health), smoke, census);
    }

    Monitoring withChecks(List<SmokeTest> tests, List<CensusQuery> queries) {
        return copy(
                health,
                Stream.concat(smoke.stream(), tests.stream()).toList(),
                Stream.concat(census.stream(), queries.stream()).toList());
    }

    private Monitoring copy(List<Condition> conditions, List<SmokeTest> tests, List<CensusQuery> queries) {
        return new Monitoring(
                conditions, gate, betweenStable, tests, queries, testsDrained, doctor, testAccount, errorLog);
    }

    /**
     * How an agent gets an account of its own.
     *
     * @param test the title of the smoke test that logs in
     * @param create prints the parameters that turn that test on
     * @param when the parameters of the nodes on which users log in
     * @param renew the age at which the account is created again
     */
    public record TestAccountCommands(
            String test, Work.Run create, Work.Run remove, Map<String, String> when, Optional<Duration> renew)
            implements Conditional {}

    /** The product's log, and the pattern of an error in it. The pattern's groups describe the error. */
    public record ErrorPattern(String file, String pattern) {}
}
