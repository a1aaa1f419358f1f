package dev.rota.agent.action;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.contract.action.Work;

/** A no-op action, used to wait for its {@code until} conditions. */
final class WaitAction implements Action<Work.Wait> {
    @Override
    public ActionResult perform(Work.Wait work, ActionTask task) {
        return ActionResult.at(task.context().clock().instant());
    }
}
