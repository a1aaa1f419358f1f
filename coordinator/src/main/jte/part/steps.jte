@import dev.rota.coordinator.web.view.Timeline
@import dev.rota.wire.operator.v1.StepRecord
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param List<StepRecord> steps
<table class="stack">
  <thead><tr><th>Step</th><th>Outcome</th><th>Started</th><th>Took</th><th>Details</th></tr></thead>
  <tbody>
  @for(var step : steps)
    <tr>
      <th scope="row">${Timeline.name(step)}</th>
      <td data-label="Outcome">@template.part.badge(state = step.getOutcome())</td>
      <td data-label="Started">${clock(step.getStartedAt())}</td>
      <td data-label="Took">${step.hasFinishedAt() ? elapsed(step.getTookMs()) : ""}</td>
      <td data-label="Details" class="lines">${plain(Timeline.details(step))}</td>
    </tr>
  @endfor
  </tbody>
</table>
