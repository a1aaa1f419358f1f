@import com.google.common.collect.Lists
@import dev.rota.coordinator.service.console.ConsoleQueries.Offers
@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.NodeHealth
@import dev.rota.coordinator.web.view.Slice
@import dev.rota.option.PlanOption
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
!{boolean idle = cluster.getActiveRollout().isEmpty();}
<%-- Only the parts of a form that depend on the cluster are live, so that a rollout does not erase what is typed. --%>
!{String obstacle = !frame.mayOperate() ? "A viewer cannot change anything." : idle ? "" : "Planning is possible once " + cluster.getActiveRollout() + " has ended.";}
@template.part.layout(frame = frame, title = cluster.getName(), refreshMs = 3000, content = @`
  <div id="heading" data-live>
    <h1>${cluster.getName()}</h1>
    <p class="subtitle">${cluster.getRecipe()} ${String.join(", ", cluster.getVersionsList())} · ${cluster.getServing()} of ${count(cluster.getNodes(), "node")} serving ·
      <a id="history" href="${Links.with("/history", "cluster", cluster.getName())}">history</a> ·
      @if(offers.backup())<a id="backups" href="${path}/backups">backups, copies and drills</a> ·@endif
      <a id="recover" href="${Links.recovery(cluster.getName(), "")}">recover or roll back</a></p>
    @if(!idle)
      <p class="card edge ${tone(cluster.getActiveRolloutState())}">Rollout <a id="active" href="${Links.rollout(cluster.getActiveRollout())}">${cluster.getActiveRollout()}</a> is ${cluster.getActiveRolloutState()}.</p>
    @endif
  </div>
  !{List<String> unfetched = source.getAvailableList().stream().filter(version -> !releases.contains(version)).toList();}
  <section id="available" class="card" data-live>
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
          @template.part.option(option = PlanOption.TO, label = "Release", offered = Lists.reverse(unfetched), required = true, id = "fetched")
        </div>
        <code class="command">rota upgrade ${cluster.getName()} --to VERSION</code>
        <p class="buttons"><button id="fetch" class="primary" disabled="${!obstacle.isEmpty()}">Fetch and plan</button>
          <span class="faint">The download can take minutes. You then review the plan before you apply it.</span></p>
      </form>
    @endif
    @template.part.actions(frame = frame, actions = List.of(new Action("Check for releases", "ask the product's source for newer releases", "rota releases check " + cluster.getName(), path + "/check", Action.Kind.DIRECT, "")))
  </section>
  <section class="card">
    <h2>Plan an upgrade</h2>
    <div id="catalogue" data-live>
      @if(releases.isEmpty())
        <p>The catalogue has no other release of ${cluster.getRecipe()}. To add one:</p>
        <code class="command">rota releases add ${cluster.getRecipe()} VERSION --file FILE</code>
      @endif
    </div>
    <form method="post" action="${path}/plan" data-command="rota plan ${cluster.getName()}">
      <input type="hidden" name="csrf" value="${frame.csrf()}">
      <div class="fields">
        <div id="targets" data-live>@template.part.option(option = PlanOption.TO, label = "Release", hint = "Choose", offered = Lists.reverse(releases), required = true)</div>
        @template.part.option(option = PlanOption.MODE, label = "Mode", hint = "From the evidence")
        @template.part.option(option = PlanOption.ON_FAILURE, label = "On failure")
        @template.part.option(option = PlanOption.IN_WINDOW, label = "Window", hint = "Default", offered = Lists.transform(windows, Window::getName))
      </div>
      <details>
        <summary>More options</summary>
        <div class="fields">
          @template.part.option(option = PlanOption.CANARY, label = "Canaries", maxCount = 50)
          @template.part.option(option = PlanOption.MAX_UNAVAILABLE, label = "Nodes at a time", maxCount = 1000)
          @template.part.option(option = PlanOption.STABLE, label = "Healthy for", hint = "Default, or such as 30s")
          @template.part.option(option = PlanOption.AGAIN, label = "Reason to try a rolled-back release", maxLength = 500)
          @template.part.option(option = PlanOption.PAUSE_AFTER, label = "Pause after the canaries")
          @template.part.option(option = PlanOption.ALLOW_DOWNGRADE, label = "Allow a downgrade")
        </div>
      </details>
      <code class="command">rota plan ${cluster.getName()} --to VERSION</code>
      <p id="plan-buttons" class="buttons" data-live><button id="create-plan" class="primary" disabled="${!obstacle.isEmpty() || releases.isEmpty()}">Create plan</button>
        <span class="faint">${obstacle.isEmpty() ? "A plan changes nothing until you apply it." : obstacle}</span></p>
    </form>
  </section>
  <div id="restart" data-live>
    @if(idle && cluster.getNodes() > 0)
      <section class="card">
        @template.part.actions(frame = frame, actions = List.of(new Action("Plan a restart", "restart the nodes without changing their release", "rota restart " + cluster.getName(), path + "/restart", Action.Kind.DIRECT, "")))
        @if(offers.reconfigure())
          @template.part.actions(frame = frame, actions = List.of(new Action("Plan a reconfiguration", "activate the files that were edited on the nodes", "rota reconfigure " + cluster.getName(), path + "/reconfigure", Action.Kind.DIRECT, "")))
        @endif
        @if(offers.backup())
          @template.part.actions(frame = frame, actions = List.of(new Action("Plan a backup", "take the recipe's backup on every node", "rota backup " + cluster.getName(), path + "/backup", Action.Kind.DIRECT, "")))
        @endif
      </section>
    @endif
  </div>
  @if(offers.reload())
    <form class="card" method="post" action="${path}/reload" data-command="rota reload ${cluster.getName()}">
      <h2>Reload modules without a restart</h2>
      <input type="hidden" name="csrf" value="${frame.csrf()}">
      <div class="fields">
        @template.part.option(option = PlanOption.MODULES, label = "Modules, separated by commas", hint = "All that have changed")
        <div id="sources" data-live>@template.part.option(option = PlanOption.FROM, label = "New files", hint = "Those on the nodes", offered = Lists.reverse(releases))</div>
      </div>
      <code class="command">rota reload ${cluster.getName()}</code>
      <p id="reload-buttons" class="buttons" data-live><button id="plan-reload" disabled="${!obstacle.isEmpty()}">Plan a reload</button> <span class="faint">${obstacle}</span></p>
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
