@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.Slice
@import java.util.Set
@param Frame frame
@param String cluster
@param Slice<Summary> rollouts
@param Set<String> undoable
@template.part.layout(frame = frame, title = "History", refreshMs = 5000, content = @`
  <h1>History${cluster.isEmpty() ? "" : " of " + cluster}</h1>
  <section id="rollouts" class="card" data-live>
    @if(rollouts.total() == 0)
      <p>There has been no rollout yet.</p>
    @else
      @template.part.summaries(rows = rollouts.items(), plans = false, undoable = undoable)
      @template.part.pager(slice = rollouts, path = Links.with("/history", "cluster", cluster))
    @endif
    <code class="command">rota rollouts list</code>
  </section>
`)
