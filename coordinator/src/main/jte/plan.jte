@import dev.rota.coordinator.web.view.Excerpts
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.PlanActions
@import dev.rota.coordinator.web.view.PlanDecision
@import dev.rota.coordinator.web.view.PlanFacts
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Explanation
@import dev.rota.wire.operator.v1.Plan
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Plan plan
@param Explanation why
@param PlanActions next
@param Excerpts notes
@param boolean notesChanged
@template.part.layout(frame = frame, title = "Plan for " + plan.getCluster(), refreshMs = 3000, content = @`
  <h1>Plan for <a href="${Links.cluster(plan.getCluster())}">${plan.getCluster()}</a> @template.part.badge(state = plan.getMode())</h1>
  <p class="subtitle">${plan.getProduct()}, ${PlanSummary.change(plan).replace("->", "→")} · <code>${shortId(plan.getId())}</code> by ${plan.getCreatedBy()}, ${time(plan.getCreatedAt())}</p>
  <section id="summary" class="card" data-live>
    @template.part.planFacts(plan = plan)
  </section>
  <div id="next" data-live>
    <section class="card edge ${why.getState().equals("applied") ? "idle" : why.getCode().isEmpty() ? "good" : "warn"}">
      <h2>${sentence(why.getCause() + why.getOutcome())}</h2>
      @if(why.getCode().isEmpty())
        @for(var line : why.getEvidenceList())
          <p>${sentence(line)}</p>
        @endfor
      @endif
      @template.part.requirements(all = plan.getRequirementsList(), brief = why.getState().equals("planned"))
      @template.part.actions(frame = frame, actions = next.all())
    </section>
  </div>
  <section id="decision" class="card" data-live>
    <h2>Decision</h2>
    @if(notesChanged)
      <p class="faint">The notes have changed since this plan was made, so only its quotations are shown.</p>
    @endif
    @for(var hop : plan.getHopsList())
      @if(plan.getHopsCount() > 1)
        <h3>${hop.getFrom()} → ${hop.getTo()}</h3>
      @endif
      @for(var reason : PlanDecision.reasons(hop, true))
        <p>@template.part.badge(state = hop.getMode()) ${sentence(reason.getSentence())} <code>${reason.getCode()}</code></p>
        @if(reason.hasCited())
          @template.part.citation(notes = notes, cited = reason.getCited())
        @endif
      @endfor
      !{var others = PlanDecision.reasons(hop, false);}
      @if(!others.isEmpty())
        <details id="rules-${hop.getTo()}">
          <summary>${count(others.size(), "rule")} that did not decide</summary>
          @for(var reason : others)
            <p><code>${reason.getCode()}</code> ${reason.getSentence()}</p>
            @if(reason.hasCited())
              @template.part.citation(notes = notes, cited = reason.getCited())
            @endif
          @endfor
        </details>
      @endif
    @endfor
  </section>
  @if(plan.getOperation().equals("upgrade"))
    <section id="review" class="card" data-live>
      <h2>Review of the release notes</h2>
      @for(var review : plan.getReviewList())
        <h3>${review.getFrom()} → ${review.getTo()}
          <span class="badge ${review.getReviewed() ? "good" : "warn"}">${review.getReviewed() ? "reviewed" : "not reviewed"}</span></h3>
        @if(review.getReviewed())
          <p>${review.getVerdict().getVerdict()}, by ${review.getVerdict().getBy()} at ${time(review.getVerdict().getAt())}. ${review.getVerdict().getReason()}</p>
        @endif
        @for(var passage : PlanDecision.top(review))
          @template.part.citation(notes = notes, cited = passage)
        @endfor
        <p><a id="review-${review.getTo()}" href="${Links.review(review, plan.getId())}">Open the review: ${count(review.getPassageCount(), "passage")}</a></p>
      @else
        <p>No passage is listed for review.</p>
      @endfor
    </section>
    <section id="rehearsal" class="card" data-live>
      <h2>Rehearsal</h2>
      @if(plan.hasRehearsal())
        @template.part.rehearsal(plan = plan)
      @else
        <p>This upgrade has not been rehearsed.</p>
      @endif
    </section>
  @endif
  @if(plan.getOversight().getMetricGatesCount() > 0)
    <section class="card">
      <h2>Metric gates</h2>
      <p class="faint">Evaluated by ${plan.getOversight().getPrometheus()}</p>
      @for(var gate : plan.getOversight().getMetricGatesList())
        <p>${PlanSummary.metricGate(plan, gate)}</p>
        <pre>${gate.getQuery().strip()}</pre>
      @endfor
      @if(plan.getOversight().getMetricGatesList().stream().anyMatch(gate -> gate.getHasBaseline()))
        <p class="faint">The baseline is the same query over the nodes that were not changed yet. Once none is left, it is the value at the start of the rollout.</p>
      @endif
    </section>
  @endif
  @if(plan.getManualCount() + plan.getSqlCount() > 0)
    <section class="card">
      <h2>Manual steps and SQL</h2>
      @for(var step : plan.getManualList())
        <h3>${step.getId()}, ${PlanSummary.when(step.getWhen())}@if(plan.getHopsCount() > 1) of the hop to ${step.getRelease()}@endif</h3>
        <p>${step.getTitle()}</p>
        @if(step.getLinesCount() > 0)
          <pre>${String.join("\n", step.getLinesList())}</pre>
        @endif
        @if(step.hasCited() && !notes.lines(step.getCited(), 0).isEmpty())
          <p><a href="${Links.note(plan.getProduct(), step.getCited())}">${PlanSummary.place(step.getCited())}</a></p>
        @elseif(step.hasCited())
          <p class="faint">${PlanSummary.place(step.getCited())}</p>
        @endif
      @endfor
      @for(var sql : plan.getSqlList())
        <h3>SQL that Rota runs in “${plan.getBatches(sql.getBatch()).getTitle()}”</h3>
        <pre>${String.join(";\n", sql.getStatementsList())};</pre>
        @for(var cited : sql.getCitedList())
          <p class="faint">${PlanSummary.place(cited)}</p>
        @endfor
      @endfor
    </section>
  @endif
  <section class="card">
    <h2>Steps</h2>
    <details open="${plan.getBatchesCount() <= 15}">
      <summary>${plan.getBatchesCount()} in order</summary>
      <ol class="steps">
        @for(int i = 0; i < plan.getBatchesCount(); i++)
          <li>@if(plan.getPausesBeforeList().contains(i))<span class="badge warn">pauses first</span> @endif${plan.getBatches(i).getTitle()} <span class="faint">${PlanDecision.work(plan.getBatches(i))}</span></li>
        @endfor
      </ol>
    </details>
  </section>
  <section id="details" class="card">
    <h2>Details</h2>
    <dl class="facts">
      @template.part.facts(all = PlanFacts.details(plan))
    </dl>
    <details>
      <summary>Time-outs and limits</summary>
      <table class="stack">
        <thead><tr><th>Limit</th><th>Value</th><th>Source</th><th>When exceeded</th></tr></thead>
        <tbody>
        @for(var limit : plan.getLimitsList())
          <tr><th scope="row">${limit.getName()}</th><td data-label="Value">${limit.getValue()}</td><td data-label="Source">${limit.getSource()}</td><td data-label="Then">${limit.getThen()}</td></tr>
        @endfor
        </tbody>
      </table>
    </details>
    <code class="command">rota plan show ${shortId(plan.getId())} --explain</code>
  </section>
`)
