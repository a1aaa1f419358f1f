@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.Recovery
@import dev.rota.wire.operator.v1.Remedy
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Recovery advice
@param Remedy remedy
@param Action action
@template.part.layout(frame = frame, title = action.label() + "?", content = @`
  <h1>${action.label()}?</h1>
  <p class="subtitle">${advice.getCluster()}</p>
  @template.part.trouble(advice = advice)
  <section id="remedy" class="card edge bad">
    <h2>${sentence(action.effect())}</h2>
    <dl class="facts">
      @template.part.fact(name = remedy.getPrecondition().getBlocks() ? "Only after" : "First", value = remedy.getPrecondition().getSentence())
      @template.part.fact(name = "Keeps", value = remedy.getKeeps())
      @template.part.fact(name = "Loses", value = readable(remedy.getLoses()))
      @template.part.fact(name = "Downtime", value = remedy.getDowntime().equals("none") ? "none expected" : remedy.getDowntime().isEmpty() ? "" : "a full stop")
      @template.part.fact(name = "Then", value = remedy.getStepsList().stream().anyMatch(step -> step.getPlan().getAcceptLoss() && step.getPlan().getRejoinCount() == 0) ? "if the service is up, the rollout pauses after its checks; Resume closes the service" : "")
      @template.part.fact(name = "Doubt", value = remedy.getDoubt())
      @for(var warning : remedy.getWarningsList())
        @template.part.fact(name = "Warning", value = readable(warning))
      @endfor
    </dl>
    @if(!remedy.getPrecondition().getBlocks())
      @template.part.confirm(frame = frame, action = action, cancel = Links.recovery(advice.getCluster(), ""), needsReason = remedy.getNeedsReason(), loses = !remedy.getLoses().isEmpty(), choose = remedy.getName())
    @endif
  </section>
`)
