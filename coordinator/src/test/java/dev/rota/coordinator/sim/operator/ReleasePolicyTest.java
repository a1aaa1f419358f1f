package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a policy does and says on the simulated cluster.  */
class ReleasePolicyTest {
    private static final ReleasePolicy FOLLOWS_SHOP = new ReleasePolicy(
            "night", false, Duration.ZERO, Optional.of(new ReleasePolicy.Trial("shop", Duration.ofMinutes(1))), false);

    /** A step {@code ? TEXT} expects the text in {@code rota why}, {@code ! TEXT} in {@code rota doctor}, and {@code = STATES} these states of all rollouts.
     * {@code - CODE COMMAND} expects a refusal. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 10; ? 2.0 is too recent; sleep 20; ? window night; leader killed; sleep 120; = succeeded; ? no release after 2.0",
                "config approval; sleep 90; ? APPROVAL_REQUIRED; outage 2; sleep 20; =; rota plan approve NEWEST; sleep 60; = succeeded",
                "config review; sleep 90; ? REVIEW_REQUIRED; =; rota releases review shop 2.0 --from 1.0; sleep 60; = succeeded",
                "config approval; sleep 90; ? (to 2.0, soft); source ban; sleep 90; ? (to 2.0, full-stop); =",
                "config approval; sleep 90; ! the release policy needs an operator; rota plan approve NEWEST; sleep 90; = succeeded",
                "sleep 30; rota plan reject NEWEST; leader killed; source ban; sleep 200; ? PLAN_REJECTED; =",
                "source down; sleep 90; ! the available releases are unknown",
                "source packages; stop-agent n2; sleep 120; ? the source of n2 is unknown; heal; sleep 120; = succeeded",
                "sleep 30; rota apply NEWEST; rota rollouts pause shop; leader killed; sleep 90; = paused; rota rollouts resume shop; sleep 90; = succeeded",
                "source forged; sleep 90; ? wrong signature; =; source ok; sleep 60; = succeeded",
                "source down; sleep 90; ? unknown: connection refused; =",
                "rota freezes add sale; sleep 90; ? NEVER_FITS; =; rota freezes remove sale; sleep 60; = succeeded",
                "stop-agent n2; sleep 120; ? n2 is not known to be healthy; =; heal; sleep 60; = succeeded",
                "sleep 30; rota releases withdraw shop 2.0; sleep 90; =",
                "sleep 30; rota nodes add shop n4; sleep 120; = succeeded",
                "sleep 30; rota apply NEWEST; policy off; sleep 90; = waiting; ? policy was removed",
                "sleep 30; rota apply NEWEST; rota rollouts abort shop; sleep 90; = aborted; ? only an operator",
                "sleep 30; rota upgrade shop --to 2.0 --exclude n3; sleep 90; = succeeded; ? run different releases",
                "sleep 120; rota upgrade shop --to 1.0 --allow-downgrade; sleep 120; = succeeded succeeded; ? only an operator",
                "fail start FAILS_BEFORE_EFFECT; sleep 90; rota rollouts rollback shop --all; outage 2; sleep 120; = rolled-back; source 3.0; sleep 120; = rolled-back succeeded"
            })
    void story(String steps) {
        run(steps, Trait.THREE_COORDINATORS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot; sleep 120; = succeeded; revert all with-store; sleep 30; ? 2.0 was reverted; rota nodes accept shop --data 1.0; outage 2; sleep 90; = succeeded; source 3.0; sleep 90; = succeeded succeeded",
                "sleep 6; policy off; install all 2.0; sleep 10; install all 1.0; policy on; sleep 120; ? 2.0 was reverted; =",
                "source 3.0; sleep 120; rota plan shop --rollback-of UPGRADE --apply; sleep 60; rota releases withdraw shop 3.0; sleep 90; ? POLICY_BLOCKED; = succeeded succeeded",
                "sleep 30; rota plan reject NEWEST; rota hold --all; source 3.0; sleep 60; ? (to 3.0; rota releases withdraw shop 3.0; rota hold --release; sleep 90; ? PLAN_REJECTED; =",
                "sleep 6; rota releases withdraw shop 2.0; sleep 90; - RELEASE_WITHDRAWN rota releases fetch shop 2.0; rota releases add shop 2.0; - RELEASE_WITHDRAWN rota plan shop --to 2.0; =",
                "sleep 6; rota releases withdraw shop 2.0; rota releases remove shop 2.0; sleep 90; =; rota releases fetch shop 2.0; sleep 60; = succeeded",
                "sleep 30; rota releases withdraw shop 2.0; rota releases remove shop 2.0; sleep 90; =",
                "sleep 30; replace 2.0; sleep 90; ? RELEASE_REPLACED; - RELEASE_REPLACED rota apply NEWEST; - RELEASE_REPLACED rota plan shop --to 2.0; =; rota releases remove shop 2.0; rota releases fetch shop 2.0; sleep 60; = succeeded",
                "policy off; replace 2.0; rota releases remove shop 3.0; rota releases add shop 2.0; policy on; sleep 120; ? RELEASE_EXISTS; =; rota upgrade shop --to 2.0; settle; = succeeded",
                "rota releases withdraw shop 1.0; ! runs 1.0, which was withdrawn; sleep 120; rota plan shop --rollback-of UPGRADE --apply; settle; = succeeded succeeded",
                "sleep 120; clock 3600; sleep 20; clock -3600; source 3.0; sleep 90; = succeeded succeeded",
                "fail install FAILS_BEFORE_EFFECT; rota releases fetch shop 2.0; rota upgrade shop --to 2.0 --mode full-stop; settle; rota rollouts abort shop; settle; source 3.0; rota releases fetch shop latest; = aborted"
            })
    void aDecisionAgainstAReleaseLasts(String steps) {
        run(steps);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "staging 2.0; sleep 120; = succeeded",
                "staging 2.0; sleep 12; staging down; sleep 120; staging 2.0; sleep 10; =; sleep 60; = succeeded",
                "sleep 60; staging 2.0; sleep 10; clock 3600; sleep 5; ? has not run; clock -3600; sleep 60; = succeeded",
                "sleep 60; staging 2.0; sleep 6; outage 50; sleep 55; =; sleep 90; = succeeded",
                "rota hold --all; staging 2.0; sleep 60; staging 1.0; sleep 10; staging 3.0; rota hold --release; sleep 90; ? 2.0 was reverted on staging; =",
                "source 3.0; staging 3.0; sleep 120; ? 2.0, on the way to 3.0, has not run; =",
                "sleep 6; rota releases withdraw shop 2.0; source 3.0; staging 3.0; sleep 120; = succeeded"
            })
    void aTrialCountsOnlyWhatWasSeen(String steps) {
        run(steps, Trait.STAGING, Trait.HOPS);
    }

    private static void run(String steps, Trait... traits) {
        Session.Result result = Session.run(
                1,
                EnumSet.of(Trait.DOWNGRADE, traits),
                session -> {
                    for (String step : ("rota releases remove shop 2.0; rota windows add night; source 2.0; policy on; "
                                    + steps)
                            .split("; ", -1)) {
                        String expected = step.substring(1).strip();
                        switch (step.charAt(0)) {
                            case '?' ->
                                assertThat(session.run("rota why shop").text()).contains(expected);
                            case '!' ->
                                assertThat(session.run("rota doctor").text()).contains(expected);
                            case '-' ->
                                assertThat(session.run(expected.split(" ", 2)[1]))
                                        .matches(Commands.Output::refused)
                                        .extracting(Commands.Output::text)
                                        .asString()
                                        .contains(expected.split(" ", 2)[0]);
                            case '=' ->
                                assertThat(session.world().committed().inOrder().stream()
                                                .map(r -> r.status().label())
                                                .collect(Collectors.joining(" ")))
                                        .as(() -> session.run("rota why shop").text())
                                        .isEqualTo(expected);
                            default -> assertThat(session.run(step)).matches(output -> !output.refused());
                        }
                    }
                },
                false);
        assertThat(result.detail()).isEmpty();
    }

    @Test
    void aSteppingStoneMustBeOldEnoughToo() {
        Session.Result result = Session.replay(new Sequence(
                1,
                EnumSet.of(Trait.HOPS),
                List.of(
                        "rota releases remove shop 2.0",
                        "rota windows add night",
                        "rota hold --all",
                        "source 3.0",
                        "policy on",
                        "sleep 90",
                        "source 2.0",
                        "rota releases check",
                        "rota hold --release",
                        "sleep 90")));
        assertThat(result.detail()).isEmpty();
        assertThat(result.trace()).anyMatch(line -> line.contains("shop-1 ends as succeeded"));
    }

    @Test
    void aLongIndexKeepsTheNextRelease() {
        Session.Result result = Session.run(
                1,
                EnumSet.noneOf(Trait.class),
                session -> {
                    IntStream.rangeClosed(2, ReleaseWatch.MAX_OFFERS + 2)
                            .forEach(release -> session.run("source " + ShopNode.version(release)));
                    session.run("rota releases check");
                    assertThat(session.world().committed().registry().watches())
                            .hasEntrySatisfying(
                                    "shop", watch -> assertThat(watch.offers()).hasSize(ReleaseWatch.MAX_OFFERS + 2));
                },
                false);
        assertThat(result.detail()).isEmpty();
    }

    @Test
    @Tag("soak")
    void aFailureOutlastsTheHistory() {
        story("sleep 30; rota apply NEWEST; rota rollouts abort shop; settle; policy off; "
                + "rota restart shop --apply; rota rollouts abort shop; settle; ".repeat(CoordinatorState.MAX_ROLLOUTS)
                + "policy on; sleep 30; ? (rollout shop-1), so only an operator");
    }

    /** The simulated cluster is the one that must have run 2.0 for a minute. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "; settle | has not run on shop",
                "; sleep 100 | permitted",
                "; sleep 100; rota restart shop --apply; settle | permitted",
                "; sleep 100; rota upgrade shop --to 3.0; settle | permitted",
                "; settle; rota upgrade shop --to 3.0; sleep 100 | has not run on shop",
                "--exclude n3; sleep 100 | has not run on shop",
                "--exclude n3; sleep 100; rota upgrade shop --to 2.0; settle | has not run on shop",
                "; sleep 100; sicken n2; sleep 10 | n2 is not known to be healthy",
                "; fail start FAILS_BEFORE_EFFECT; sleep 100 | has not ended",
                "; sleep 100; rota plan shop --rollback-of UPGRADE --apply; settle | rolled back on shop"
            })
    void aTrialOnAnotherCluster(String steps, String expected) {
        Session.Result result = Session.run(
                1,
                EnumSet.of(Trait.DOWNGRADE),
                session -> {
                    Coordinator coordinator = session.world().coordinators().get(0);
                    coordinator
                            .config()
                            .use(coordinator.config().settings().with(ShopSource.settings("live", FOLLOWS_SHOP)));
                    for (String step :
                            ("rota windows add night; rota upgrade shop --to 2.0 " + steps).split(" ?; ", -1)) {
                        assertThat(session.run(step)).matches(output -> !output.refused());
                    }
                    assertThat(verdictForAnotherCluster(coordinator)).contains(expected);
                },
                false);
        assertThat(result.detail()).isEmpty();
    }

    private static String verdictForAnotherCluster(Coordinator c) {
        Inventory.Cluster live = new Inventory.Cluster("live", ShopRecipe.NAME, List.of(new Inventory.Node("l1", "")));
        NodeObservation healthy = new NodeObservation(
                "l1",
                Instant.EPOCH,
                "l1",
                Version.tryParse("1.0"),
                "",
                true,
                "",
                Optional.empty(),
                Optional.empty(),
                0,
                List.of(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                GroupId.NONE,
                List.of(),
                false,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                Optional.empty(),
                List.of());
        LiveNode node = new LiveNode(
                true,
                Optional.empty(),
                "",
                "",
                "",
                List.of(),
                List.of(),
                Optional.of(healthy),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
        ReleaseWatch watch = new ReleaseWatch(
                ShopRecipe.NAME,
                Instant.EPOCH,
                "",
                "",
                new TreeMap<>(Map.of(Version.parse("2.0"), Instant.EPOCH)),
                ReleaseWatch.PolicyState.NEW);
        CoordinatorState state = c.state().with(c.state().registry().withWatches(new TreeMap<>(Map.of("live", watch))));

        try {
            return "permitted "
                    + new PolicyConditions(
                                    new StateReader(() -> state),
                                    c.config(),
                                    name -> name.equals("l1")
                                            ? node
                                            : c.agents().node(name),
                                    c.clock())
                            .choose(live, FOLLOWS_SHOP, watch)
                            .get(0);
        } catch (Refusal no) {
            return String.valueOf(no.getMessage());
        }
    }
}
