package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may plan, and who may only look what would be planned. */
final class PlanServiceTest {
    private static final CreatePlanRequest PLAN = CreatePlanRequest.newBuilder()
            .setRequestId("q1")
            .setCluster("nowhere")
            .setTo("2.0")
            .build();

    private OperatorHarness operators;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        operators = new OperatorHarness(directory);
    }

    @AfterEach
    void stop() throws Exception {
        operators.close();
    }

    private void asked(Role role, CreatePlanRequest request, String code) {
        operators.caller(new Identity.Operator("eve", role));
        assertThatThrownBy(() -> operators.stub().createPlan(request)).hasMessageContaining(code);
    }

    @Test
    void viewersMayOnlyLookWhatWouldBePlanned() {
        asked(Role.VIEWER, PLAN, "PERMISSION_DENIED");
        asked(Role.VIEWER, PLAN.toBuilder().setDryRun(true).build(), "NOT_FOUND");
    }

    @Test
    void turnsThatCannotBeAreRefusedWithWhatWasAsked() {
        asked(
                Role.OPERATOR,
                PLAN.toBuilder().setMaxUnavailablePercent(101).build(),
                "'101%' is not between 1% and 100%");
        asked(Role.OPERATOR, PLAN.toBuilder().setMinServingPercent(-1).build(), "'--min-serving': '4294967295%'");
        asked(Role.OPERATOR, PLAN.toBuilder().setCanaryCount(51).build(), "--canary must be from 1 to 50, found 51");
        asked(
                Role.OPERATOR,
                PLAN.toBuilder().setCanaryCount(1).addCanaries("n1").build(),
                "number of canaries or their names, not both");
        asked(
                Role.OPERATOR,
                PLAN.toBuilder().addCanaries("n1").addCanaries("n1").build(),
                "--canary names n1 twice");
        asked(Role.OPERATOR, PLAN.toBuilder().setPauseAfterCanary(true).build(), "needs --canary");
        asked(
                Role.OPERATOR,
                PLAN.toBuilder().setCanaryCount(1).setPauseAfterCanary(true).build(),
                "NOT_FOUND");
    }

    @Test
    void aSelectionNamesNodesOnceAndIsNotForRecovery() {
        CreatePlanRequest some = PLAN.toBuilder().addNodes("n1").build();

        asked(Role.OPERATOR, some.toBuilder().addNodes("n1").build(), "--nodes names n1 twice");
        asked(Role.OPERATOR, PLAN.toBuilder().addExclude("-").build(), "--exclude: '-' is not a valid node name");
        asked(Role.OPERATOR, some.toBuilder().clearTo().setRollbackOf("r").build(), "cannot be used for a rollback");
        asked(
                Role.OPERATOR,
                PLAN.toBuilder()
                        .clearTo()
                        .setRestart(true)
                        .setDeferFinalize(true)
                        .build(),
                "only be used for an upgrade");
        asked(Role.OPERATOR, some.toBuilder().setDeferFinalize(true).build(), "NOT_FOUND");
    }

    @Test
    void aPlanDoesOneThing() {
        CreatePlanRequest restart = PLAN.toBuilder().setRestart(true).build();
        CreatePlanRequest reload = PLAN.toBuilder()
                .clearTo()
                .setReload(ModuleChoice.getDefaultInstance())
                .build();

        asked(Role.OPERATOR, restart, "exactly one of");
        asked(Role.OPERATOR, reload.toBuilder().setRestart(true).build(), "exactly one of");
        asked(Role.OPERATOR, reload, "NOT_FOUND");
        asked(Role.OPERATOR, restart.toBuilder().clearTo().build(), "NOT_FOUND");
    }

    @Test
    void modulesAreNamedOnceAndComeFromOnePlace() {
        CreatePlanRequest.Builder reload = PLAN.toBuilder().clearTo();

        asked(
                Role.OPERATOR,
                reload.setReload(ModuleChoice.newBuilder().addNames("a").addNames("a"))
                        .build(),
                "--modules names a twice");
        asked(
                Role.OPERATOR,
                reload.setReload(ModuleChoice.newBuilder().addNames("a b")).build(),
                "not a valid module name");
        asked(
                Role.OPERATOR,
                reload.setReload(ModuleChoice.newBuilder().setArtifact("c").setRelease("1"))
                        .build(),
                "only one source of modules");
        asked(
                Role.OPERATOR,
                reload.setReload(ModuleChoice.newBuilder().setRollout("r1").setRelease("1"))
                        .build(),
                "only one source of modules");
    }

    @Test
    void filesOfModulesAreForAClusterThatIsThere() {
        assertThatThrownBy(() -> operators.uploadModules("nowhere", new byte[9]))
                .hasMessageContaining("NOT_FOUND");
        operators.caller(new Identity.Operator("eve", Role.VIEWER));
        assertThatThrownBy(() -> operators.uploadModules("nowhere", new byte[9]))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    @Test
    void onlyAdminsOverrideNotesInAPlanThatIsKept() {
        CreatePlanRequest override = PLAN.toBuilder().setOverrideNotes("tested").build();

        asked(Role.OPERATOR, override, "PERMISSION_DENIED");
        asked(Role.OPERATOR, override.toBuilder().setDryRun(true).build(), "NOT_FOUND");
        asked(Role.ADMIN, override, "NOT_FOUND");
    }
}
