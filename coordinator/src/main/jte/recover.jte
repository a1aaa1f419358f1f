@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.RemedyActions
@import dev.rota.wire.operator.v1.Recovery
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Recovery advice
!{var actions = RemedyActions.all(advice).stream().map(remedy -> RemedyActions.offer(advice.getCluster(), remedy)).toList();}
@template.part.layout(frame = frame, title = "Recover " + advice.getCluster(), content = @`
  <h1>Recover ${advice.getCluster()}</h1>
  @template.part.trouble(advice = advice)
  @if(!actions.isEmpty())
    <section id="choices" class="card">
      <h2>Checked choices, best first</h2>
      @template.part.actions(frame = frame, actions = actions)
    </section>
  @endif
  @if(advice.getObstaclesCount() > 0)
    <section id="obstacles" class="card">
      <h2>${advice.getRollbacksCount() == 0 ? "No rollback is possible" : "No rollback keeps the data"}</h2>
      @for(var obstacle : advice.getObstaclesList())
        <p>${sentence(obstacle.getSentence())} <code>${obstacle.getCode()}</code></p>
      @endfor
    </section>
  @endif
  <code class="command">rota recover ${advice.getCluster()}</code>
`)
