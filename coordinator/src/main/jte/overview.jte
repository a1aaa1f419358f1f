@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Attention
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.Status
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Status status
@param List<Summary> plans
@param List<Attention> attention
@template.part.layout(frame = frame, title = (attention.isEmpty() ? "" : "(" + attention.size() + ") ") + "Overview", refreshMs = 2000, content = @`
  <h1>Overview</h1>
  <section id="attention" data-live>
    @if(status.hasStandstill())
      @template.part.paused(frame = frame, pause = status.getStandstill())
    @elseif(attention.isEmpty())
      <p class="card edge good">Nothing needs an operator.</p>
    @endif
    @if(!attention.isEmpty())
      <h2>Needs an operator</h2>
      <ul class="cards">
        @for(var item : attention)
          <li class="card edge ${item.tone()}">
            <h3>@if(item.href().isEmpty())${item.title()}@else<a id="attention-${item.href()}" href="${item.href()}">${item.title()}</a>@endif</h3>
            @if(!item.text().isEmpty())
              <p class="lines">${readable(item.text())}</p>
            @endif
            <code class="command">${item.command()}</code>
          </li>
        @endfor
      </ul>
    @endif
    @for(var freeze : status.getFreezesList())
      <p class="card edge busy">Freeze <a href="/calendar">${freeze.getName()}</a> (${scope(freeze.getScope())}) is in force until ${time(freeze.getTo())}: ${freeze.getReason()}</p>
    @endfor
  </section>
  <section id="clusters" class="card" data-live>
    <h2>Clusters</h2>
    @if(status.getClustersCount() == 0 && frame.limited())
      <p>None of the clusters on which you have rights exists.</p>
    @elseif(status.getClustersCount() == 0)
      <p>There is no cluster yet. To join the first node, run this, then run the line that it prints on the node:</p>
      <code class="command">rota tokens create --cluster NAME</code>
    @else
      <table class="stack">
        <thead><tr><th>Cluster</th><th>Product</th><th>Versions</th><th>Serving</th><th>Agents</th><th>Rollout</th></tr></thead>
        <tbody>
        @for(var c : status.getClustersList())
          <tr>
            <th scope="row"><a id="cluster-${c.getName()}" href="${Links.cluster(c.getName())}">${c.getName()}</a></th>
            <td data-label="Product">${c.getRecipe()}</td>
            <td data-label="Versions"><span>${c.getVersionsCount() == 0 ? "unknown" : String.join(", ", c.getVersionsList())}@if(c.hasMixedSince()) <span class="faint">mixed since ${time(c.getMixedSince())}</span>@endif</span></td>
            <td data-label="Serving"><span class="badge ${c.getNodes() == 0 ? "idle" : c.getServing() == c.getNodes() ? "good" : c.getServing() == 0 ? "bad" : "warn"}">${c.getServing()} of ${c.getNodes()}</span></td>
            <td data-label="Agents">${c.getConnected()} connected</td>
            <td data-label="Rollout">
              @if(c.getActiveRollout().isEmpty())
                <span class="faint">none in progress</span>
              @else
                <span><a id="active-${c.getName()}" href="${Links.rollout(c.getActiveRollout())}">${c.getActiveRollout()}</a> @template.part.badge(state = c.getActiveRolloutState())</span>
              @endif
            </td>
          </tr>
        @endfor
        </tbody>
      </table>
      <code class="command">rota status</code>
    @endif
  </section>
  <div id="plans" data-live>
    @if(!plans.isEmpty())
      <section class="card">
        <h2>Plans that are not applied</h2>
        @template.part.summaries(rows = plans.stream().limit(20).toList(), plans = true)
      </section>
    @endif
  </div>
  <div id="pause" data-live>
    @if(!status.hasStandstill() && !frame.limited())
      <form class="card" method="post" action="/pause-all">
        <h2>Pause all rollouts</h2>
        <input type="hidden" name="csrf" value="${frame.csrf()}">
        <label>Reason <input name="reason" required maxlength="500"></label>
        <code class="command">rota hold --all REASON</code>
        <p class="buttons"><button id="pause-all" disabled="${!frame.mayOperate()}">Pause all</button>
          <span class="faint">Each rollout pauses at its next safe point.</span></p>
      </form>
    @endif
  </div>
  <section id="coordinators" class="card" data-live>
    <h2>Coordinators</h2>
    <ul class="inline">
      @for(var c : status.getCoordinatorsList())
        <li>${c.getName()} <span class="badge ${!c.getConnected() ? "bad" : c.getRole().equals("leader") ? "good" : "idle"}">${c.getConnected() ? c.getRole() : "unreachable"}</span></li>
      @endfor
      <li class="faint">Rota ${status.getVersion()}</li>
    </ul>
  </section>
`)
