package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.wire.operator.v1.AddWindowRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Nights of a nightly backup, a weekly script and a release policy on one cluster, whose windows overlap. Releases appear, and faults come
 * and go. An operator answers only what a failover leaves unknown.
 */
final class UnattendedYear {
    private static final Duration OPENING = Duration.ofMinutes(30);

    /** The simulation leaves out the day, up to this long before an opening. */
    private static final Duration AWAKE = Duration.ofSeconds(20);

    private final Scripted s;
    private final OperatorWorld world;
    private final Random random;
    private final Instant firstNight;
    private final List<Entry.Announced> notices = new ArrayList<>();

    /** The lines that end the present trouble, and the night before which they run. */
    private List<String> remedy = List.of();

    private int troubleEnds = -1;
    private int newest = Generator.RELEASES;

    UnattendedYear(Scripted s, long seed) {
        this.s = s;
        this.world = s.world();
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.firstNight = world.schedule().now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(25));
    }

    void run(int nights) {
        world.plant((state, entry) -> {
            if (entry instanceof Entry.Announced notice && !state.requests().containsKey(notice.requestId())) {
                notices.add(notice);
            }
            return CoordinatorStateMachine.apply(state, entry);
        });
        addWindow("nights", "FREQ=DAILY", firstNight);
        addWindow("sunday", "FREQ=WEEKLY", opening(6));
        addWindow("night", "FREQ=DAILY;INTERVAL=10", opening(6));
        s.run(
                "source 2.0",
                "source 3.0",
                "rota run backup --repeat --name nightly --window nights",
                "rota run banner vacuum restart latest --repeat --name weekly --window sunday",
                "policy on");
        for (int night = 0; night < nights; night++) {
            night(night, nights - night > 14);
        }
        assertThat(world.shop().servers()).allMatch(server -> server.running == newest);
        assertThat(notices.stream().map(Entry.Announced::requestId).filter(id -> id.contains("/PASSED_OVER/")))
                .doesNotHaveDuplicates();
        s.run("policy off", "rota run remove nightly", "rota run remove weekly");
    }

    private Instant opening(int night) {
        return firstNight.plus(Duration.ofDays(night));
    }

    private void addWindow(String name, String rule, Instant first) {
        AddWindowRequest.Builder q = AddWindowRequest.newBuilder();
        q.getWindowBuilder()
                .setName(name)
                .setZone("UTC")
                .setStart(LocalDateTime.ofInstant(first, ZoneOffset.UTC).toString())
                .setRule(rule)
                .setDurationMs(OPENING.toMillis());
        Futures.unchecked(() -> s.session()
                .client()
                .call(
                        "AddWindow",
                        (c, id) -> c.api()
                                .calendar()
                                .addWindow(Client.ADMIN, q.setRequestId(id).build())));
    }

    private void night(int night, boolean eventful) {
        Instant opens = opening(night);
        if (night == troubleEnds) {
            remedy.forEach(s::run);
        }
        if (turnIsHeld() && night >= troubleEnds) {
            s.run("rota rollouts retry shop", "settle");
        }
        if (world.committed()
                .runs()
                .blocking("weekly")
                .flatMap(Run::unknownCommand)
                .isPresent()) {
            s.run("rota run abort weekly");
        }
        boolean mayFail = night < troubleEnds;
        if (eventful && night >= troubleEnds) {
            mayFail = day(night);
        }
        skipTo(opens.minus(AWAKE));
        if (eventful && random.nextInt(40) == 0) {
            s.run("outage " + OPENING.plusMinutes(2).toSeconds());
            mayFail = true;
        }
        world.sleep(AWAKE.toMillis() + random.nextInt(15_000));
        if (eventful && random.nextInt(10) == 0) {
            s.run("leader " + Events.LEADER_FAULTS.get(random.nextInt(Events.LEADER_FAULTS.size())), "sleep 100");
            mayFail = true;
        }
        // A policy needs some seconds to notice that the cluster is free.
        do {
            world.await(OPENING.toMillis(), this::quiet);
        } while (world.await(8_000, () -> !quiet()) && world.schedule().now().isBefore(opens.plus(OPENING)));

        skipTo(opens.plus(OPENING));
        world.sleep(mayFail ? 200_000 : 3_000);

        check("nightly", opens, mayFail);
        if (night % 7 == 6) {
            check("weekly", opens, mayFail);
        }
    }

    /** What happens during the day. Returns whether it may keep a script from succeeding. */
    private boolean day(int night) {
        switch (random.nextInt(40)) {
            case 0, 1, 2 -> s.run("source " + ShopNode.version(++newest));
            case 3 -> {
                // An operator's upgrade waits for Sunday, and holds up nothing.
                String release = ShopNode.version(++newest);
                s.run("source " + release, "rota releases fetch shop " + release);
                s.output("rota plan shop --to " + release + " --in-window sunday --apply");
                s.run("settle");
            }
            case 4 -> {
                s.run("source " + ShopNode.version(++newest));
                trouble(night, "config always-review", "config always-review off");
            }
            case 5 -> trouble(night, "stop-agent n2", "heal");
            case 6 -> trouble(night, "source down", "source ok");
            case 7 -> trouble(night, "rota hold --all", "rota hold --release");
            case 8 -> {
                s.run("rota freezes add sale");
                remedy = List.of("rota freezes remove sale");
                troubleEnds = night + 1 + random.nextInt(2);
            }
            case 9 -> trouble(night, "fail backup FAILS_BEFORE_EFFECT", "heal");
            case 10 -> trouble(night, "fail-command vacuum", "heal");
            default -> {}
        }
        return night < troubleEnds;
    }

    private void trouble(int night, String begin, String end) {
        s.run(begin);
        remedy = List.of(end);
        troubleEnds = night + 1 + random.nextInt(9);
    }

    private boolean turnIsHeld() {
        return world.committed()
                .active(ShopRecipe.NAME)
                .filter(r -> r.status() instanceof RolloutStatus.Held && !r.untouched())
                .isPresent();
    }

    private boolean quiet() {
        CoordinatorState state = world.committed();
        boolean runWorks = state.runs().active().stream()
                .anyMatch(run -> run.cleansUp()
                        || run.work()
                                .filter(work -> work.rollout().isEmpty()
                                        || state.rollout(work.rollout())
                                                .filter(r -> r.status().ended())
                                                .isPresent())
                                .isPresent());
        boolean rolloutWorks = state.rollouts().values().stream()
                .anyMatch(r -> !r.status().ended() && r.status().waitsSince().isEmpty());
        return !runWorks && !rolloutWorks;
    }

    private void skipTo(Instant time) {
        long ms = Duration.between(world.schedule().now(), time).toMillis();
        if (ms > 0) {
            world.schedule().skip(world.schedule().nowMs() + ms);
        }
    }

    /** The opening has had its run or a reported reason. Without trouble, the run has succeeded. */
    private void check(String script, Instant opens, boolean mayFail) {
        Optional<Run> last = world.committed().runs().named(script);
        boolean succeeded = last.filter(run -> run.status() instanceof RunStatus.Succeeded end
                        && end.at().isAfter(opens))
                .isPresent();
        // A run that stops or whose rollout is held is notified as such.
        boolean worked = last.filter(run -> run.startedAt().isAfter(opens.minusSeconds(1))
                        || run.ends().stream().anyMatch(end -> end.to().isAfter(opens))
                        || run.work()
                                .flatMap(work -> world.committed().rollout(work.rollout()))
                                .filter(r -> r.history().stream()
                                        .anyMatch(step -> step.finishedAt().isAfter(opens)))
                                .isPresent())
                .isPresent();
        boolean reported = notices.stream()
                .anyMatch(notice -> notice.requestId().startsWith("script/missed/")
                        && notice.requestId().endsWith("/" + script + "/" + opens));
        assertThat(succeeded || (mayFail && (worked || reported)))
                .as(() -> script + " in the opening at " + opens + ", after " + remedy + ":\n"
                        + s.output("rota why " + script) + s.output("rota why shop")
                        + world.committed().inOrder().stream()
                                .skip(Math.max(0, world.committed().rollouts().size() - 4))
                                .map(r -> r.id() + " " + r.plan().operation().label() + " " + r.startedAt() + " "
                                        + r.status())
                                .toList())
                .isTrue();
    }
}
