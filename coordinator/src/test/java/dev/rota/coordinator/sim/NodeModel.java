package dev.rota.coordinator.sim;

import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ChangeTestAccount;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.TestAccountResult;
import dev.rota.wire.agent.v1.UseReplacedData;

/** The host and product behind one simulated {@link Agent}. */
public interface NodeModel {

    /** The recipes that the agent has. */
    Hello.Builder hello();

    Observation observe(Observe ask);

    /** Whether the agent sends an observation as soon as it has connected. */
    default boolean reportsUnasked() {
        return false;
    }

    ModuleList modules(ListModules ask);

    default BackupList backups(ListBackups ask) {
        return BackupList.newBuilder().setRequestId(ask.getRequestId()).build();
    }

    default TestAccountResult testAccount(ChangeTestAccount ask) {
        return TestAccountResult.newBuilder()
                .setRequestId(ask.getRequestId())
                .setAccount("rota-test")
                .build();
    }

    default ReplacedDataResult useReplacedData(UseReplacedData ask) {
        return ReplacedDataResult.newBuilder()
                .setRequestId(ask.getRequestId())
                .setUnknown(true)
                .build();
    }

    default RehearsalResult rehearse(Rehearse ask) {
        throw new UnsupportedOperationException("the recipe has no rehearsal");
    }

    /** The agent has accepted the step. */
    void begins(RunStep order);

    /** Applies the step's effect. Returns the error, or an empty string. */
    String perform(RunStep order);

    /** The step ends with a part of its effect. */
    void breaksOff(RunStep order);

    /** Completes the result that the agent is about to store. */
    default StepResult ends(RunStep order, StepResult result) {
        return result;
    }

    default void acknowledged(StepResult result) {}
}
