@import dev.rota.summary.RunSummary
@import dev.rota.wire.operator.v1.Run
@import static dev.rota.coordinator.web.view.Formats.*
@param Run run
<span class="badge ${RunSummary.succeededInPart(run) ? "warn" : tone(run.getState())}">${RunSummary.outcome(run)}</span>
