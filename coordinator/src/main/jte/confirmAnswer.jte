@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.summary.RolloutFacts
@import dev.rota.wire.operator.v1.Rollout
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Rollout rollout
@param Action action
@param boolean needsReason
@template.part.layout(frame = frame, title = action.label() + "?", content = @`
  <h1>${action.label()}?</h1>
  <p class="subtitle">${rollout.getId()}: ${arrows(rollout.getDescription())}, ${rollout.getState()}</p>
  <section class="card edge bad">
    <h2>${sentence(action.effect())}</h2>
    @if(rollout.hasHold())
      <p><code>${rollout.getHold().getCode()}</code> ${rollout.getHold().getSentence()}</p>
      @template.part.evidence(lines = rollout.getHold().getEvidenceList())
    @endif
    @template.part.confirm(frame = frame, action = action, cancel = Links.rollout(rollout.getId()), needsReason = needsReason)
  </section>
`)
