package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.StandingControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new operator method or control fails here until the simulation runs it, or until it is listed with the reason why it need not. */
class CommandCoverageTest {

    private static final Path PROTOS = Path.of("..", "proto", "src", "main", "proto", "rota");
    private static final Pattern METHOD = Pattern.compile("(?m)^\\s*rpc (\\w+)");

    private static final Map<String, String> NOT_SIMULATED = Map.of(
            "they only read",
            "ListNodes ListReleases GetRelease GetPlan ListRollouts WatchRollout ReadLogs ListCoordinators ListBackups"
                    + " ListModules GetCalendar PreviewWindows ListRuns GetRun WatchRun ListNotifications ListTokens ListIdentities"
                    + " ListAuditEvents GetHtmlReport GetReview",
            "they change which coordinators there are or which one leads, and no cluster; changes of the leader are injected as faults",
            "AddCoordinator RemoveCoordinator StepDown",
            "they issue credentials; an enrolling node is added as by AddNode, and the console calls the simulated services",
            "CreateToken DeleteToken CreateConsoleLink",
            "it stores files, which only a plan can put on a node",
            "UploadModules",
            "it commits the same windows and freezes as AddWindow and AddFreeze",
            "ImportCalendar",
            "it sends a message and changes nothing",
            "TestNotification",
            "each of their controls is counted instead",
            "ControlRollout ControlRun ControlStandingScript");

    /** The methods and controls that the simulation must run. */
    static Set<String> required() throws IOException {
        Set<String> all = offered();
        all.removeAll(listed());
        return all;
    }

    @Test
    void theSimulationRunsEveryCommandThatCanAffectACluster() throws IOException {
        Sequence tour = Sequence.parse(Files.readString(ScriptedSequencesTest.SCRIPTS.resolve("every-command.txt")));
        assertThat(Session.replay(tour).granted()).containsExactlyInAnyOrderElementsOf(required());
    }

    @Test
    void onlyExistingMethodsAreListed() throws IOException {
        assertThat(offered()).containsAll(listed());
    }

    private static List<String> listed() {
        return NOT_SIMULATED.values().stream()
                .flatMap(names -> Arguments.of(names).words().stream())
                .toList();
    }

    private static Set<String> offered() throws IOException {
        Set<String> all = new TreeSet<>();
        for (String api : List.of("operator", "inventory")) {
            try (Stream<Path> files = Files.walk(PROTOS.resolve(api))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    METHOD.matcher(Files.readString(file)).results().forEach(m -> all.add(m.group(1)));
                }
            }
        }
        Stream.of(RolloutControl.getDescriptor(), RunControl.getDescriptor(), StandingControl.getDescriptor())
                .flatMap(controls -> controls.getValues().stream())
                .filter(control -> control.getNumber() != 0)
                .forEach(control -> all.add(control.getName()));
        return all;
    }
}
