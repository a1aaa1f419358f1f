@import dev.rota.coordinator.web.view.Timeline
@import dev.rota.summary.PlanDetails
@import dev.rota.summary.PlanSummary
@import dev.rota.summary.RolloutFacts
@import dev.rota.wire.operator.v1.Plan
@import dev.rota.wire.operator.v1.Rollout
@import java.time.Instant
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Rollout rollout
@param Plan plan
@param List<Timeline> timelines
@param Instant now
@param String css
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
  <title>Rollout ${rollout.getId()} · Rota</title>
  <style>$unsafe{css}</style>
</head>
<body>
<main>
  <h1>Rollout ${rollout.getId()} @template.part.badge(state = RolloutFacts.state(rollout))</h1>
  <p class="subtitle">${rollout.getCluster()} · ${rollout.getProduct()} ${arrows(rollout.getDescription())}, ${rollout.getMode()}</p>
  @if(!rollout.hasEndedAt())
    <section class="card edge warn">
      <h2>The rollout had not ended when this report was written</h2>
      @if(rollout.hasHold())
        <p><code>${rollout.getHold().getCode()}</code> ${rollout.getHold().getSentence()}</p>
        @template.part.evidence(lines = rollout.getHold().getEvidenceList())
      @endif
    </section>
  @endif
  <section class="card">
    <dl class="facts">
      @template.part.fact(name = "Started", value = time(rollout.getStartedAt()) + " by " + rollout.getStartedBy())
      @template.part.fact(name = "Ended", value = rollout.hasEndedAt() ? time(rollout.getEndedAt()) : "")
      @template.part.fact(name = "Duration", value = took(rollout, now) + (rollout.getHeldMs() == 0 ? "" : ", of which " + elapsed(rollout.getHeldMs()) + " waiting for an operator or the calendar"))
      @template.part.fact(name = "Steps", value = rollout.getStepsDone() + " of " + rollout.getStepsTotal() + " on " + count(rollout.getNodesCount(), "node") + (RolloutFacts.rollsBack(rollout) ? ", before the rollback" : ""))
      @template.part.fact(name = "Mode", value = rollout.getMode() + ": " + rollout.getReason().getSentence() + " [" + rollout.getReason().getCode() + "]")
      @template.part.fact(name = "Cited", value = rollout.getReason().hasCited() ? PlanSummary.quote(rollout.getReason().getCited()) : "")
      @template.part.fact(name = "Plan", value = plan.getId() + ", by " + plan.getCreatedBy())
      @template.part.fact(name = "Artifact SHA-256", value = plan.getArtifactSha256())
    </dl>
    @template.part.rolloutFacts(rollout = rollout)
    @template.part.sections(all = List.of(PlanDetails.metricGates(plan, false)))
  </section>
  <section class="card">
    <h2>Timeline</h2>
    @for(var timeline : timelines)
      @template.part.timeline(rollout = rollout, timeline = timeline, links = false)
    @endfor
    @template.part.legend()
  </section>
  @for(var node : rollout.getNodesList())
    !{var steps = Timeline.steps(node);}
    @if(timelines.size() == 1 || steps.stream().anyMatch(step -> !step.getOutcome().equals("done")))
      <details class="card" open="${steps.stream().anyMatch(step -> !step.getOutcome().equals("done"))}">
        <summary>Steps of ${node.getNode()}</summary>
        @template.part.steps(steps = steps)
      </details>
    @endif
  @endfor
</main>
<footer>Written by Rota at ${time(now)}</footer>
</body>
</html>
