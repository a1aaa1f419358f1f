@import dev.rota.coordinator.web.view.Incidents
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Plan
@import dev.rota.wire.operator.v1.Rollout
@param Rollout rollout
@param Plan plan
@if(plan.getOversight().getMetricGatesCount() > 0)
  !{var results = Incidents.metrics(rollout);}
  <section class="card">
    <h2>Metric gates</h2>
    @if(results.total() == 0)
      <p>No gate has been evaluated.</p>
    @else
      <table class="stack">
        <thead><tr><th>Node</th><th>Gate</th><th>Result</th><th>Value</th></tr></thead>
        <tbody>
        @for(var result : results.items())
          <tr>
            <th scope="row">${result.node()}</th>
            <td data-label="Gate">${result.gate()}</td>
            <td data-label="Result"><span class="badge ${result.passed() ? "good" : "bad"}">${result.result()}</span></td>
            <td data-label="Value" class="lines">${result.value()}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @if(results.pages() > 1)
        <p>The first ${results.items().size()} of ${results.total()} results, failures first.</p>
      @endif
    @endif
    @for(var gate : plan.getOversight().getMetricGatesList())
      <p class="faint">${PlanSummary.metricGate(plan, gate)}</p>
    @endfor
  </section>
@endif
