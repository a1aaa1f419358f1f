package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.LoopFailures;
import dev.rota.wire.operator.v1.Recovery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Runs one sequence: sets the cluster up, runs the lines, ends all faults and follows Rota's advice. */
final class Session {

    /** What a restored coordinator cannot learn from the agents. */
    private static final Pattern NOT_ON_AGENTS = Pattern.compile(
            "rota (nodes (?!restore|rejoin)|releases|rehearse|recover|hold|freezes|windows|identities|plan reject)|answer|lose-jobs|destroy");

    private final OperatorWorld world;
    private final Client client;
    private final Commands commands;
    private final Events events;
    private final PromiseOracle promises;
    private final OutsideEvents outside;
    private final List<String> lines = new ArrayList<>();

    /** {@code rule} is the broken rule, and empty if the sequence passed. {@code trace} is kept only for replays. */
    record Result(
            Sequence sequence,
            String rule,
            String detail,
            Set<String> granted,
            List<String> remedies,
            List<String> trace) {}

    private Session(long seed, Set<Trait> traits) {
        world = new OperatorWorld(seed, traits);
        client = new Client(world);
        commands = new Commands(world, client);
        events = new Events(world);
        promises = new PromiseOracle(world, client);
        outside = new OutsideEvents(world, () -> {
            world.sleep(15_000);
            Commands.Output output = commands.run("rota doctor");
            return !output.refused() && !output.text().contains("not connected");
        });
    }

    static Result generate(long seed) {
        // Consecutive seeds would begin with nearly the same numbers.
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        return run(seed, Trait.random(random), session -> new Generator(session, random).run(), false);
    }

    /** A sequence on a service under the generic Compose recipe. */
    static Result generateCompose(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = EnumSet.of(Trait.COMPOSE, Trait.FULL_STOP, Trait.STOPPED_BACKUP, Trait.RESTORE);
        if (seed % 4 == 3) {
            traits.add(Trait.STARTS_OPEN);
        }
        return run(seed, traits, session -> new Generator(session, random).run(), false);
    }

    /** A sequence on a product whose recipe wrongly promises that its releases are compatible. */
    static Result generateFalsePromise(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits =
                (random.nextBoolean() ? Trait.BREAKS_OLD_NODES : Trait.REJECTS_NEWER_DATA).withRandom(random);
        traits.addAll(List.of(Trait.DOWNGRADE, Trait.RESTORE));
        List.of(Trait.REVERT, Trait.FINALIZE, Trait.MANUAL).forEach(traits::remove);
        return run(seed, traits, session -> new Generator(session, random).runFalsePromise(), false);
    }

    /** A sequence on a product with this trait. */
    static Result generate(long seed, Trait trait) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        return run(seed, trait.withRandom(random), session -> new Generator(session, random).run(), false);
    }

    /** A sequence with edits of the configuration. Every eighth has a single server. */
    static Result generateEdits(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = seed % 8 == 0
                ? EnumSet.of(Trait.COMPOSE, Trait.FULL_STOP, Trait.STOPPED_BACKUP, Trait.RESTORE)
                : seed % 8 == 1 ? Trait.CENSUS.withRandom(random) : Trait.random(random);
        traits.addAll(Set.of(Trait.CONFIGURATION, Trait.HOT_FIXES));
        return run(seed, traits, session -> new Generator(session, random).runEdits(), false);
    }

    /** A sequence of scripts with commands, and of other work with commands in its turns. */
    static Result generateScripts(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = seed % 2 == 0 ? Trait.THREE_COORDINATORS.withRandom(random) : Trait.random(random);
        if (seed % 3 == 0) {
            traits.add(Trait.CONFIGURATION);
        }
        return run(seed, traits, session -> new Generator(session, random).runScripts(), false);
    }

    /** A sequence on a cluster with a release policy. */
    static Result generatePolicy(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = seed % 3 == 0 ? Trait.STAGING.withRandom(random) : Trait.random(random);
        return run(seed, traits, session -> new Generator(session, random).runPolicy(), false);
    }

    /** A sequence in which the installation also changes without Rota. */
    static Result generateWithOutsideEvents(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = seed % 3 == 0 ? Trait.DATA_VERSION.withRandom(random) : Trait.random(random);
        return run(seed, traits, session -> new Generator(session, random).runWithOutsideEvents(), false);
    }

    /** A sequence with partitions, and with nodes that are emptied, replaced or upgraded without Rota. */
    static Result generateAccidents(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Set<Trait> traits = Trait.random(random);
        while (!traits.contains(Trait.JOIN)) {
            traits = Trait.random(random);
        }
        return run(seed, traits, session -> new Generator(session, random).runAccidents(), false);
    }

    static Result replay(Sequence sequence) {
        return run(
                sequence.seed(), sequence.traits(), session -> sequence.lines().forEach(session::run), true);
    }

    static Result run(long seed, Set<Trait> traits, Consumer<Session> script, boolean traced) {
        return LoopFailures.watch(() -> {
            Session session = new Session(seed, traits);
            String rule = "";
            String detail = "";
            List<String> remedies = List.of();
            try {
                session.setUp();
                script.accept(session);
                session.events.heal();
                AdviceFollower follower = new AdviceFollower(session.world, session.commands);
                if (seed % 5 == 0) {
                    follower.rollBack();
                }
                ViewOracle views = new ViewOracle(session.world, session.client);
                views.check();
                remedies = follower.recover();
                views.check();
            } catch (Breach e) {
                rule = e.rule();
                detail = e.getMessage() + "\n" + session.world.shop();
            } catch (RuntimeException e) {
                rule = e.getClass().getName();
                detail = e + " at " + Arrays.stream(e.getStackTrace()).limit(8).toList();
            }
            return new Result(
                    new Sequence(seed, traits, session.lines),
                    rule,
                    detail,
                    session.client.granted(),
                    remedies,
                    traced ? session.world.lines() : List.of());
        });
    }

    private void setUp() {
        for (int release = 1; release <= Generator.RELEASES; release++) {
            Commands.Output output = commands.run("rota releases add shop " + ShopNode.version(release));
            if (output.refused()) {
                throw new IllegalStateException(output.text());
            }
        }
        world.sleep(7_000);
    }

    /** Runs and records a line. */
    Commands.Output run(String line) {
        Commands.Output output = perform(line);
        promises.after(line);
        return output;
    }

    private Commands.Output perform(String line) {
        lines.add(line);
        if (NOT_ON_AGENTS.matcher(line).lookingAt()) {
            outside.outdateJournalBackup();
        }
        if (line.startsWith("rota ")) {
            return commands.run(line);
        }
        world.trace(() -> "# " + line);
        if (line.equals("answer")) {
            ManualWork.answer(world.shop(), commands::run);
        } else if (line.equals("await-undo")) {
            world.commands().awaitUndo(() -> commands.run("rota doctor").text());
        } else if (!outside.run(Arguments.of(line)) && !world.census().run(Arguments.of(line))) {
            events.run(line);
        }
        return new Commands.Output(false, "");
    }

    Recovery advice() {
        return commands.remedies().advice(ShopRecipe.NAME);
    }

    Commands commands() {
        return commands;
    }

    Client client() {
        return client;
    }

    OperatorWorld world() {
        return world;
    }
}
