package dev.rota.cli.command.plan;

import dev.rota.wire.operator.v1.CreatePlanRequest;

/** A command that builds a plan request. Scripts use it to accept the same options. */
public interface PlanRequestSource {
    /** The plan request, without a request id. */
    CreatePlanRequest.Builder request();
}
