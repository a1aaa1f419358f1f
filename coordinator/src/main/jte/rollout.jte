@import dev.rota.coordinator.service.console.ConsoleQueries.RolloutContext
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.LogTail
@import dev.rota.coordinator.web.view.Slice
@import dev.rota.coordinator.web.view.Timeline
@import dev.rota.summary.Durations
@import dev.rota.summary.RolloutFacts
@import dev.rota.wire.operator.v1.Explanation
@import dev.rota.wire.operator.v1.NodeProgress
@import dev.rota.wire.operator.v1.Rollout
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Rollout rollout
@param RolloutContext context
@param Explanation why
@param List<Action> actions
@param List<NodeProgress> all
@param Slice<NodeProgress> nodes
@param Timeline timeline
@param String node
@param LogTail log
!{String path = Links.rollout(rollout.getId());}
!{String state = RolloutFacts.state(rollout);}
!{boolean rollsBack = RolloutFacts.rollsBack(rollout);}
!{boolean waits = rollout.hasHold() || !rollout.getState().equals("running");}
<%-- Below a tall timeline, Pause and Abort would be off the screen. --%>
!{boolean tall = all.size() > 8;}
@template.part.layout(frame = frame, title = rollout.getId() + " " + state, refreshMs = rollout.hasEndedAt() ? 10000 : 1000, content = @`
  <h1 id="heading" data-live>${rollout.getId()} <span id="state" class="badge ${tone(state)}">${state}</span></h1>
  <p class="subtitle"><a href="${Links.cluster(rollout.getCluster())}">${rollout.getCluster()}</a> ·
    ${rollout.getProduct()} ${arrows(rollout.getDescription())}, ${rollout.getMode()} ·
    started by ${rollout.getStartedBy()}, ${time(rollout.getStartedAt())} ·
    @if(context.planKept())<a href="${Links.plan(rollout.getPlanId())}">plan</a> ·@endif
    <a href="${path}/report">report</a>@if(!rollout.getOperation().equals("self-upgrade")) ·
    <a id="recover" href="${Links.recovery(rollout.getCluster(), "")}">recover or roll back</a>@endif</p>
  <div id="hold" data-live>
    @if(!rollout.getServiceDown().isEmpty())
      <section id="down" class="card edge bad">
        <h2>The service is down: ${plain(rollout.getServiceDown())}</h2>
      </section>
    @endif
    @for(var slow : rollout.getLongWaitsList())
      <section class="card edge warn">
        <h2>${slow.getNode()} waits in ${slow.getPhase()}</h2>
        <p>${plain(slow.getCondition())}</p>
        @if(slow.getLogCount() > 0)
          <div class="log" tabindex="0" role="group" aria-label="The product's log on ${slow.getLogNode()}">
            @for(var line : slow.getLogList())
              <div><span class="faint">${slow.getLogNode()}</span> ${plain(line)}</div>
            @endfor
          </div>
        @endif
      </section>
    @endfor
    @if(waits && (!actions.isEmpty() || !rollout.getState().equals("succeeded")))
      <section class="card edge ${tone(state)}">
        @if(rollout.hasHold())
          <h2>${readable(plain(rollout.getHold().getSentence()))}</h2>
          <p><code>${rollout.getHold().getCode()}</code> since ${time(rollout.getHold().getSince())}</p>
        @else
          <h2>${headline(why)}</h2>
        @endif
        @template.part.requirements(all = why.getRequirementsList())
        @template.part.actions(frame = frame, actions = actions)
        @template.part.evidence(lines = rollout.hasHold() ? rollout.getHold().getEvidenceList() : why.getEvidenceList().stream().map(line -> readable(line)).toList())
      </section>
    @elseif(!waits && tall)
      <section class="card">
        @template.part.actions(frame = frame, actions = actions)
      </section>
    @endif
  </div>
  <section class="card">
    <div id="progress" data-live>
      <dl class="figures">
        @if(!rollsBack)
          <div><dt>Steps</dt><dd>${rollout.getStepsDone()} of ${rollout.getStepsTotal()}</dd></div>
        @endif
        <div><dt>${rollout.hasEndedAt() ? "Took" : "Elapsed"}</dt><dd>${took(rollout, frame.now())}</dd></div>
        @if(!rollout.hasEndedAt())
          <div><dt>${waits ? "Work left" : "Time left"}</dt><dd>${context.timeLeft().map(left -> Durations.about(Math.max(1, left.toMillis()))).orElse("unknown")}</dd></div>
        @endif
        !{long done = all.stream().filter(n -> n.getState().equals("done")).count();}
        @if(done > 0 || !rollsBack)
          <div><dt>Nodes done</dt><dd>${done} of ${all.stream().filter(n -> !n.getState().equals("left out")).count()}</dd></div>
        @endif
        @if(rollsBack)
          <div><dt>Nodes rolled back</dt><dd>${all.stream().filter(n -> n.getState().equals("rolled back")).count()} of ${all.size()}</dd></div>
        @endif
        <div><dt>Out of service</dt><dd>${all.stream().filter(NodeProgress::getOutOfService).count()}</dd></div>
      </dl>
      @if(!rollsBack)
        <progress aria-label="Steps done" value="${rollout.getStepsDone()}" max="${rollout.getStepsTotal()}"></progress>
      @endif
      @if(!waits)
        <p class="${why.getCode().isEmpty() ? "faint" : ""} now">Waiting for ${readable(why.getWaitingFor())}</p>
      @endif
    </div>
    @if(nodes.pages() > 1)
      <div id="map" class="map" aria-hidden="true" data-live>
        @for(var n : all)
          <a class="${tone(RolloutFacts.state(rollout, n))}" tabindex="-1" title="${n.getNode()}: ${RolloutFacts.state(rollout, n)}" href="${Links.with(path, "node", n.getNode())}"></a>
        @endfor
      </div>
      <form class="filter" method="get" action="${path}">
        <label>Node <input name="node" value="${node}"></label>
        <button>Show</button>
      </form>
    @endif
    <div id="timeline" data-live>
      @template.part.timeline(rollout = rollout, timeline = timeline, links = true)
    </div>
    @template.part.legend()
    <div id="pages" data-live>
      @template.part.pager(slice = nodes, path = path)
    </div>
    <div id="facts" data-live>
      @template.part.rolloutFacts(rollout = rollout)
    </div>
  </section>
  <div id="undo" data-live>
    @if(rollout.getRollbackPlannable())
      @template.part.rollback(frame = frame, cluster = rollout.getCluster(), rollout = rollout.getId(), reload = rollout.getReloadsCount() > 0, loses = rollout.getReversibility().equals("with-restore"))
    @endif
  </div>
  <div id="controls" data-live>
    @if(!waits && !tall)
      <section class="card">
        @template.part.actions(frame = frame, actions = actions)
      </section>
    @endif
  </div>
  @if(!node.isEmpty())
    <section id="steps" class="card" data-live>
      <h2>Steps of ${node}</h2>
      @for(var n : all)
        @if(n.getNode().equals(node))
          @template.part.steps(steps = Timeline.steps(n))
        @endif
      @endfor
    </section>
  @endif
  <section class="card">
    <h2>Output of ${node.isEmpty() ? "all nodes" : node}</h2>
    <div id="log" class="log" tabindex="0" role="group" aria-label="The last lines of output" data-live data-tail>
      @for(var line : log.lines())
        <div><span class="faint">${line.source()}</span> ${line.text()}</div>
      @else
        <div class="faint">No step has written output.</div>
      @endfor
    </div>
    <p><a href="${Links.with(path + "/log", "node", node)}">Download</a>@if(!node.isEmpty()) · <a href="${path}">Show all nodes</a>@endif</p>
    <code class="command">rota logs ${rollout.getId()}${node.isEmpty() ? "" : " --node " + node}</code>
  </section>
`)
