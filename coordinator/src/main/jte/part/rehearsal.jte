@import dev.rota.summary.RehearsalSummary
@import dev.rota.wire.operator.v1.Plan
@import static dev.rota.coordinator.web.view.Formats.*
@param Plan plan
!{var r = plan.getRehearsal().getReport();}
<p><span class="badge ${RehearsalSummary.hasFindings(r) ? "warn" : tone(r.getState())}">${RehearsalSummary.state(r)}</span> on a copy of ${r.getNode()}, started by ${r.getStartedBy()} at ${time(r.getStartedAt())}</p>
<dl class="facts">
  @template.part.fact(name = "Cause", value = r.getState().equals("passed") ? "" : r.getMessage())
  @template.part.fact(name = "Findings", value = String.join("; ", RehearsalSummary.remarks(plan)))
  @template.part.fact(name = "Blocks the plan", value = plan.getRehearsal().getObstacle())
  @if(r.getRestored())
    @for(var hop : r.getHopsList())
      @template.part.fact(name = hop.getFrom() + " → " + hop.getTo(), value = RehearsalSummary.stages(hop))
      @template.part.fact(name = "Mixed versions", value = RehearsalSummary.together(hop))
      @template.part.fact(name = "Rollback", value = RehearsalSummary.rollback(hop))
      @template.part.fact(name = "Compared with the old release", value = RehearsalSummary.intact(hop))
    @endfor
  @endif
</dl>
@for(var hop : r.getHopsList())
  @if(hop.getSchemaChangesCount() > 0)
    <details id="schema-${hop.getTo()}" open="${hop.getSchemaChanges(0).getBreaksOldNodes()}">
      <summary>${count(hop.getSchemaChangesCount() + hop.getSchemaChangesOmitted(), "schema change")} in ${hop.getTo()}</summary>
      <ul>
        @for(var c : hop.getSchemaChangesList())
          <li>@if(c.getBreaksOldNodes())<span class="badge bad">breaks old nodes</span> @endif<code>${c.getObject()}</code> (${c.getStore()}) ${c.getChange()}</li>
        @endfor
      </ul>
    </details>
  @endif
@endfor
@if(!r.getState().equals("passed") && !r.getOutputTail().isBlank())
  <pre>${r.getOutputTail().strip()}</pre>
@endif
<code class="command">rota rehearse show ${r.getId()}</code>
