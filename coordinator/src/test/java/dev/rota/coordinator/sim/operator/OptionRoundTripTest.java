package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.InheritedDefaults;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.coordinator.service.request.PlanRequests;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Every option gets from its flag into the journal, and from there into the command line that makes the plan again.
 *
 * <p>An option that changes {@link RolloutOptions} is tried with random values and needs nothing here. Any other is stored by a planner, and
 * must be in one of the {@link #examples}.
 */
class OptionRoundTripTest {
    private static final int SEEDS = 100;

    private static final CommandSpec FLAGS =
            new CommandLine(new PlanFlags(PlanKind.UPGRADE, option -> true)).getCommandSpec();
    private static final List<PlanOption> OF_ROLLOUTS = Stream.of(PlanOption.values())
            .filter(OptionRoundTripTest::changesRolloutOptions)
            .toList();

    /** The command is planned after the history, for a product with these traits. */
    record Example(PlanKind kind, String command, String traits, String history) {}

    static Stream<Example> examples() {
        return Stream.of(
                new Example(
                        PlanKind.UPGRADE,
                        "rota plan shop --to 1.0 --allow-downgrade --override-notes tested --assume ldap=no",
                        "downgrade",
                        "up; settle"),
                new Example(
                        PlanKind.UPGRADE,
                        "rota plan shop --to 2.0 --again fixed",
                        "downgrade",
                        "up; settle; rota plan shop --rollback-of shop-1 --apply; settle"),
                new Example(
                        PlanKind.ROLLBACK,
                        "rota plan shop --rollback-of shop-1 --from-backups --accept-loss --no-backup",
                        "restore",
                        "up; settle"),
                new Example(
                        PlanKind.RESTORE,
                        "rota nodes restore n1 --backup shop-1.1 --accept-loss --no-backup",
                        "restore",
                        "rota backup shop --apply; settle"),
                new Example(PlanKind.REJOIN, "rota nodes rejoin n2 --accept-loss", "join", "empty n2; sleep 25"),
                new Example(PlanKind.RESTART, "rota restart shop", "downgrade", "sleep 1"),
                new Example(
                        PlanKind.RECONFIGURE,
                        "rota reconfigure shop --restart --last-good",
                        "configuration",
                        "edit all good reload"),
                new Example(PlanKind.PATCH, "rota patch shop --security-only --reboot always", "downgrade", "sleep 1"),
                new Example(PlanKind.RELOAD, "rota reload shop --modules cart", "downgrade", "sleep 1"),
                new Example(PlanKind.BACKUP, "rota backup shop", "restore", "sleep 1"));
    }

    @Test
    void everyOptionIsTried() {
        // A plan does not keep where its modules came from.
        Set<PlanOption> tried = EnumSet.of(PlanOption.FROM);
        // The default of the canaries is turned off in the trials with defaults, and a self-upgrade has a test of its
        // own.
        tried.addAll(List.of(PlanOption.NO_CANARY, PlanOption.PARALLEL));
        examples().forEach(example -> {
            CreatePlanRequest request = parse(example.kind(), example.command());
            tried.addAll(example.kind().options().stream()
                    .filter(option -> option.isGiven(request) || OF_ROLLOUTS.contains(option))
                    .toList());
        });

        assertThat(tried).containsExactly(PlanOption.values());
    }

    @Test
    void theDefaultsOfTheTableAreThoseOfTheDomain() {
        assertThat(RequestOptions.read(CreatePlanRequest.getDefaultInstance(), PlanDefaults.NONE))
                .isEqualTo(RolloutOptions.DEFAULT);
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theSuggestedCommandHasEveryOption(Example example) {
        after(example.traits(), example.history(), s -> {
            Plan plan = plan(s.session(), s.world(), parse(example.kind(), example.command()));
            assertThat(suggested(plan, PlanDefaults.NONE)).isEqualTo(example.command());
            for (int seed = 0; seed < SEEDS; seed++) {
                roundTrip(example, plan, new Random(seed));
            }
        });
    }

    @Test
    void aSelfUpgradeKeepsItsOptions() {
        after("downgrade", "sleep 1", s -> {
            Plan plan = plan(s.session(), s.world(), parse(PlanKind.UPGRADE, "rota plan shop --to 2.0 --exclude n3"));

            assertThat(suggested(plan.withOperation(new Operation.SelfUpgrade()), PlanDefaults.NONE))
                    .isEqualTo("rota self-upgrade --parallel 1 --to 2.0 --exclude n3");
        });
    }

    private static void roundTrip(Example example, Plan planned, Random random) {
        PlanKind kind = example.kind();
        String command = example.command() + randomFlags(kind, random);
        CreatePlanRequest given = parse(kind, command);
        PlanDefaults defaults = random.nextBoolean() ? PlanDefaults.NONE : randomDefaults(random);
        RolloutOptions options = options(given, defaults);

        String suggested =
                suggested(planned.with(options.withRestores(planned.options().restores())), defaults);

        CreatePlanRequest again = parse(kind, suggested);
        assertThat(options(again, defaults))
                .as("%s, then %s, with %s", command, suggested, defaults)
                .isEqualTo(options);
    }

    private static RolloutOptions options(CreatePlanRequest request, PlanDefaults defaults) {
        try {
            return PlanRequests.read(request, InheritedDefaults.of(request, defaults))
                    .options();
        } catch (Refusal no) {
            throw new AssertionError(request.toString(), no);
        }
    }

    private static String suggested(Plan plan, PlanDefaults defaults) {
        try {
            Plan stored = PlanCodec.decode(PlanRecord.parseFrom(
                    PlanCodec.encode(PlanCodec.address(plan)).toByteArray()));
            return Steps.replan(stored, defaults).getCommand();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static Plan plan(Session session, OperatorWorld world, CreatePlanRequest request) {
        try {
            String id = session.client()
                    .call(
                            "CreatePlan",
                            (s, requestId) -> s.api()
                                    .plans()
                                    .create(
                                            Client.ADMIN,
                                            request.toBuilder()
                                                    .setRequestId(requestId)
                                                    .build()))
                    .getId();
            return world.committed().plans().values().stream()
                    .filter(plan -> plan.id().equals(id))
                    .findFirst()
                    .orElseThrow();
        } catch (Refusal no) {
            throw new AssertionError(no);
        }
    }

    private static CreatePlanRequest parse(PlanKind kind, String command) {
        List<String> words = List.of(command.split(" ", -1));
        boolean onNode = words.get(1).equals("nodes");
        PlanFlags flags = new PlanFlags(kind);
        new CommandLine(flags).parseArgs(words.stream().skip(onNode ? 4 : 3).toArray(String[]::new));
        CreatePlanRequest.Builder request = flags.request().setCluster(ShopRecipe.NAME);
        if (kind == PlanKind.RESTORE) {
            request.setRestoreNode(words.get(3));
        } else if (kind == PlanKind.REJOIN) {
            request.addRejoin(words.get(3));
        }
        return request.build();
    }

    private static String randomFlags(PlanKind kind, Random random) {
        List<PlanOption> chosen = new ArrayList<>(kind.options());
        chosen.removeIf(
                option -> random.nextBoolean() || !(OF_ROLLOUTS.contains(option) || option == PlanOption.NO_CANARY));
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder();
        StringBuilder flags = new StringBuilder();
        for (PlanOption option : chosen) {
            if (fits(option, request)) {
                option.set(request, randomValue(option, random));
                option.arguments(request).forEach(word -> flags.append(' ').append(word));
            }
        }
        return flags.toString();
    }

    private static PlanDefaults randomDefaults(Random random) {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder();
        Map<PlanOption, String> values = new EnumMap<>(PlanOption.class);
        for (PlanOption option : PlanOption.values()) {
            if (option.allowedInDefaults() && random.nextBoolean() && fits(option, request)) {
                option.set(request, option == PlanOption.CANARY ? List.of("2") : randomValue(option, random));
                values.put(option, option.get(request).get(0));
            }
        }
        return new PlanDefaults(values);
    }

    private static boolean fits(PlanOption option, CreatePlanRequest.Builder request) {
        return switch (option) {
            case PAUSE_AFTER -> PlanOption.CANARY.isGiven(request);
            case NO_CANARY -> !PlanOption.CANARY.isGiven(request);
            case AT_CLOSE -> PlanOption.IN_WINDOW.isGiven(request);
            default -> true;
        };
    }

    private static boolean changesRolloutOptions(PlanOption option) {
        Random random = new Random(0);
        // The window lets --at-close matter. The failure policy keeps the choice of an operation from mattering.
        CreatePlanRequest base = parse(PlanKind.RESTART, "rota restart shop --in-window night --on-failure hold");
        RolloutOptions usual = RequestOptions.read(base, PlanDefaults.NONE);
        return Stream.generate(() -> randomValue(option, random)).limit(10).anyMatch(value -> {
            CreatePlanRequest.Builder request = base.toBuilder();
            option.set(request, value);
            return !RequestOptions.read(request.build(), PlanDefaults.NONE).equals(usual);
        });
    }

    /** A value that suits the label in the option's help. */
    private static List<String> randomValue(PlanOption option, Random random) {
        OptionSpec flag = FLAGS.findOption(option.key());
        List<String> values = new ArrayList<>();
        if (flag.completionCandidates() != null) {
            flag.completionCandidates().forEach(values::add);
        } else if (flag.typeInfo().isBoolean()) {
            values.addAll(flag.negatable() ? List.of("true", "false") : List.of("true"));
        } else {
            values.addAll(
                    switch (flag.paramLabel()) {
                        case "TIME" -> List.of("1m", "90s", "61500ms", "10m");
                        case "N" -> List.of(option == PlanOption.PARALLEL ? "1" : "0", "2", "20");
                        case "N|N%" -> List.of("1", "2", "1%", "100%");
                        case "N|NODE" -> List.of("1", "2", "n3,n1");
                        case "NODE" -> List.of("n1", "n3,n2");
                        case "NAME=VALUE" -> List.of("ldap=no");
                        default -> List.of("any", "none", "other");
                    });
        }
        return List.of(values.get(random.nextInt(values.size())).split(",", -1));
    }
}
