@import com.google.common.collect.Lists
@import dev.rota.coordinator.service.console.ConsoleQueries.Offers
@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.NodeHealth
@import dev.rota.coordinator.web.view.Slice
@import dev.rota.wire.operator.v1.Cluster
@import dev.rota.wire.operator.v1.ClusterReleases
@import dev.rota.wire.operator.v1.Node
@import dev.rota.wire.operator.v1.Window
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Cluster cluster
@param Slice<Node> nodes
@param String filter
@param List<String> releases
@param ClusterReleases source
@param Offers offers
@param List<Window> windows
@param List<Summary> plans
!{String path = Links.cluster(cluster.getName());}
@template.part.layout(frame = frame, title = cluster.getName(), refreshMs = 3000, content = @`
  <div id="heading" data-live>
    <h1>${cluster.getName()}</h1>
    <p class="subtitle">${cluster.getRecipe()} ${String.join(", ", cluster.getVersionsList())} · ${cluster.getServing()} of ${count(cluster.getNodes(), "node")} serving ·
      <a id="history" href="${Links.with("/history", "cluster", cluster.getName())}">history</a> ·
      <a id="recover" href="${Links.recovery(cluster.getName(), "")}">recover or roll back</a></p>
    @if(!cluster.getActiveRollout().isEmpty())
      <p class="card edge ${tone(cluster.getActiveRolloutState())}">Rollout <a id="active" href="${Links.rollout(cluster.getActiveRollout())}">${cluster.getActiveRollout()}</a> is ${cluster.getActiveRolloutState()}.</p>
    @endif
  </div>
  @if(cluster.getActiveRollout().isEmpty())
    !{List<String> unfetched = source.getAvailableList().stream().filter(version -> !releases.contains(version)).toList();}
    <section id="available" class="card">
      <h2>Available releases</h2>
      @if(!source.getProblem().isEmpty())
        <p class="lines">${sentence(readable(source.getProblem()))}</p>
      @endif
      <p>${source.hasCheckedAt() ? (source.getAvailableCount() == 0 ? sentence(source.getState()) : "Newer: " + String.join(", ", source.getAvailableList()) + ".") + " Checked at " + time(source.getCheckedAt()) + "." : "The source has not been checked."}</p>
      @if(!unfetched.isEmpty() && !offers.fetch())
        <p>Other clusters share the catalogue of ${cluster.getRecipe()}, so an operator of all of them must fetch a release.</p>
      @elseif(!unfetched.isEmpty())
        <form method="post" action="${path}/fetch" data-command="rota upgrade ${cluster.getName()}">
          <input type="hidden" name="csrf" value="${frame.csrf()}">
          <div class="fields">
            <label>Release
              <select id="fetched" name="to" data-option required>
                @for(var version : Lists.reverse(unfetched))
                  <option>${version}</option>
                @endfor
              </select>
            </label>
          </div>
          <code class="command">rota upgrade ${cluster.getName()} --to VERSION</code>
          <p class="buttons"><button id="fetch" class="primary" disabled="${!frame.mayOperate()}">Fetch and plan</button>
            <span class="faint">The download can take minutes. You then review the plan before you apply it.</span></p>
        </form>
      @endif
      @template.part.actions(frame = frame, actions = List.of(new Action("Check for releases", "ask the product's source for newer releases", "rota releases check " + cluster.getName(), path + "/check", Action.Kind.DIRECT, "")))
    </section>
  @endif
  <section class="card">
    <h2>Plan an upgrade</h2>
    @if(!cluster.getActiveRollout().isEmpty())
      <p>Once ${cluster.getActiveRollout()} has ended, load this page again to plan the next upgrade.</p>
    @elseif(releases.isEmpty())
      <p>The catalogue has no other release of ${cluster.getRecipe()}. To add one:</p>
      <code class="command">rota releases add ${cluster.getRecipe()} VERSION --file FILE</code>
    @else
      <form method="post" action="${path}/plan" data-command="rota plan ${cluster.getName()}">
        <input type="hidden" name="csrf" value="${frame.csrf()}">
        <div class="fields">
          <label>Release
            <select name="to" data-option required>
              <option value="">Choose</option>
              @for(var version : Lists.reverse(releases))
                <option>${version}</option>
              @endfor
            </select>
          </label>
          <label>Mode
            <select name="mode" data-option><option value="">From the evidence</option><option>soft</option><option>full-stop</option></select>
          </label>
          <label>On failure
            <select name="on-failure" data-option><option value="">Default</option><option>hold</option><option>rollback-node</option><option>rollback-all</option></select>
          </label>
          <label>Window
            <select name="in-window" data-option>
              <option value="">Default</option>
              @for(var window : windows)
                <option>${window.getName()}</option>
              @endfor
            </select>
          </label>
        </div>
        <details>
          <summary>More options</summary>
          <div class="fields">
            <label>Canaries <input name="canary" type="number" min="1" max="50" placeholder="Default" data-option></label>
            <label>Nodes at a time <input name="max-unavailable" type="number" min="1" max="1000" placeholder="Default" data-option></label>
            <label>Healthy for <input name="stable" placeholder="Default, or such as 30s" data-option></label>
            <label>Reason to try a rolled-back release <input name="again" maxlength="500" data-option></label>
            <label class="check"><input name="pause-after" type="checkbox" value="canary" data-option> Pause after the canaries</label>
            <label class="check"><input name="allow-downgrade" type="checkbox" data-option> Allow a downgrade</label>
          </div>
        </details>
        <code class="command">rota plan ${cluster.getName()} --to VERSION</code>
        <p class="buttons"><button id="create-plan" class="primary" disabled="${!frame.mayOperate()}">Create plan</button>
          <span class="faint">${frame.mayOperate() ? "A plan changes nothing until you apply it." : "A viewer cannot change anything."}</span></p>
      </form>
    @endif
  </section>
  <div id="restart" data-live>
    @if(cluster.getActiveRollout().isEmpty() && cluster.getNodes() > 0)
      <section class="card">
        @template.part.actions(frame = frame, actions = List.of(new Action("Plan a restart", "restart the nodes without changing their release", "rota restart " + cluster.getName(), path + "/restart", Action.Kind.DIRECT, ""),
            new Action("Plan a reconfiguration", "activate the files that were edited on the nodes", "rota reconfigure " + cluster.getName(), path + "/reconfigure", Action.Kind.DIRECT, "")))
        @if(offers.backup())
          @template.part.actions(frame = frame, actions = List.of(new Action("Plan a backup", "take the recipe's backup on every node", "rota backup " + cluster.getName(), path + "/backup", Action.Kind.DIRECT, "")))
        @endif
      </section>
    @endif
  </div>
  @if(offers.reload() && cluster.getActiveRollout().isEmpty())
    <form class="card" method="post" action="${path}/reload" data-command="rota reload ${cluster.getName()}">
      <h2>Reload modules without a restart</h2>
      <input type="hidden" name="csrf" value="${frame.csrf()}">
      <div class="fields">
        <label>Modules, separated by commas <input name="modules" placeholder="All that have changed" data-option></label>
        <label>New files
          <select name="from" data-option>
            <option value="">Those on the nodes</option>
            @for(var version : Lists.reverse(releases))
              <option>${version}</option>
            @endfor
          </select>
        </label>
      </div>
      <code class="command">rota reload ${cluster.getName()}</code>
      <p class="buttons"><button id="plan-reload" disabled="${!frame.mayOperate()}">Plan a reload</button></p>
    </form>
  @endif
  <div id="plans" data-live>
    @if(!plans.isEmpty())
      <section class="card">
        <h2>Plans that are not applied</h2>
        @template.part.summaries(rows = plans, plans = true)
      </section>
    @endif
  </div>
  <section class="card">
    <h2>Nodes</h2>
    @if(cluster.getNodes() > 20)
      <form class="filter" method="get" action="${path}">
        <label>Name contains <input name="filter" value="${filter}"></label>
        <button>Filter</button>
      </form>
    @endif
    <div id="nodes" data-live>
      @if(nodes.total() == 0)
        <p>${filter.isEmpty() ? "The cluster has no node yet." : "No node has such a name."}</p>
      @else
        <table class="stack">
          <thead><tr><th>Node</th><th>Health</th><th>Version</th><th>Zone</th><th>In the rollout</th><th>Problems</th></tr></thead>
          <tbody>
          @for(var node : nodes.items())
            !{var health = NodeHealth.of(node);}
            <tr>
              <th scope="row">${node.getName()}</th>
              <td data-label="Health"><span class="badge ${health.tone()}">${health.label()}</span></td>
              <td data-label="Version">${node.getVersion()}</td>
              <td data-label="Zone">${node.getZone()}</td>
              <td data-label="Rollout">${node.getPhase()}</td>
              <td data-label="Problems">${String.join("; ", health.problems())}</td>
            </tr>
          @endfor
          </tbody>
        </table>
        @template.part.pager(slice = nodes, path = Links.with(path, "filter", filter))
      @endif
    </div>
    <code class="command">rota nodes ${cluster.getName()}</code>
  </section>
`)
