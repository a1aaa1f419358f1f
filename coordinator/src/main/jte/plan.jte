@import dev.rota.coordinator.web.view.Excerpts
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.PlanActions
@import dev.rota.coordinator.web.view.PlanDecision
@import dev.rota.summary.PlanDetails
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Explanation
@import dev.rota.wire.operator.v1.Plan
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Plan plan
@param Explanation why
@param PlanActions next
@param Excerpts notes
@param boolean notesChanged
@template.part.layout(frame = frame, title = "Plan for " + plan.getCluster(), refreshMs = 3000, content = @`
  <h1>Plan for <a href="${Links.cluster(plan.getCluster())}">${plan.getCluster()}</a> @template.part.badge(state = plan.getMode())</h1>
  <p class="subtitle">${plan.getProduct()}, ${arrows(PlanSummary.change(plan))} · <code>${shortId(plan.getId())}</code> by ${plan.getCreatedBy()}, ${time(plan.getCreatedAt())}</p>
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
  <section id="details" class="card">
    <h2>Details</h2>
    @template.part.sections(all = List.of(PlanDetails.metricGates(plan, true)))
    @for(int i = 0; i < plan.getHopsCount(); i++)
      @template.part.sections(all = List.of(PlanDetails.procedure(plan, i)))
      @template.part.sections(all = PlanDetails.work(plan, plan.getHops(i)), maxRows = 100)
    @endfor
    @for(var work : plan.getBinding().getForecastList())
      <p>${work.getTitle()}, if applied now: ${time(work.getFrom())} to ${time(work.getTo())}</p>
    @endfor
    @template.part.sections(all = PlanDetails.basis(plan))
    <code class="command">rota plan show ${shortId(plan.getId())} --explain</code>
  </section>
`)
