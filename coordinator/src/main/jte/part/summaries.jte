@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Links
@import java.util.List
@import java.util.Set
@import static dev.rota.coordinator.web.view.Formats.*
@param List<Summary> rows
@param boolean plans
@param Set<String> undoable = java.util.Set.of()
<table class="stack">
  <thead><tr><th>${plans ? "Plan" : "Rollout"}</th><th>State</th><th>Cluster</th><th>Operation</th><th>Mode</th><th>${plans ? "Created" : "Started"}</th><th>By</th>@if(!plans)<th>Took</th>@endif</tr></thead>
  <tbody>
  @for(var row : rows)
    <tr>
      <th scope="row"><a id="row-${row.id()}" href="${plans ? Links.plan(row.id()) : Links.rollout(row.id())}">${plans ? shortId(row.id()) : row.id()}</a></th>
      <td data-label="State">@template.part.badge(state = row.state())</td>
      <td data-label="Cluster">${row.cluster()}</td>
      <td data-label="Operation"><span>${arrows(row.description())}@if(undoable.contains(row.id())) <a class="button" id="undo-${row.id()}" href="${Links.rollout(row.id())}#undo">Roll back…</a>@endif</span></td>
      <td data-label="Mode">${row.mode()}</td>
      <td data-label="${plans ? "Created" : "Started"}">${time(row.at())}</td>
      <td data-label="By">${row.by()}</td>
      @if(row.took().isPresent())
        <td data-label="Took">${elapsed(row.took().get().toMillis())}</td>
      @endif
    </tr>
  @endfor
  </tbody>
</table>
