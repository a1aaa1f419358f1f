@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.RemedyActions
@import dev.rota.wire.operator.v1.Recovery
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Recovery advice
!{var actions = RemedyActions.offers(advice, false);}
!{var others = RemedyActions.offers(advice, true);}
@template.part.layout(frame = frame, title = "Recover " + advice.getCluster(), content = @`
  <h1>Recover ${advice.getCluster()}</h1>
  @template.part.trouble(advice = advice)
  @if(!actions.isEmpty())
    <section id="choices" class="card">
      <h2>Checked choices, best first</h2>
      @template.part.actions(frame = frame, actions = actions)
    </section>
  @endif
  @if(!others.isEmpty())
    <details id="other-choices" class="card">
      <summary>${others.size()} more, which lose more or may not address the cause</summary>
      @template.part.actions(frame = frame, actions = others)
    </details>
  @endif
  @if(advice.getObstaclesCount() > 0 && !advice.getUpgrade().isEmpty())
    <section id="obstacles" class="card">
      <h2>${advice.getRollbacksCount() == 0 ? "No rollback is possible" : "No rollback keeps the data"}</h2>
      @for(var obstacle : advice.getObstaclesList())
        <p>${sentence(obstacle.getSentence())} <code>${obstacle.getCode()}</code></p>
      @endfor
    </section>
  @endif
  <code class="command">rota recover ${advice.getCluster()}</code>
`)
