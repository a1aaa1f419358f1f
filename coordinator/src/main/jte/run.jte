@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.LogTail
@import dev.rota.summary.RunSummary
@import dev.rota.wire.operator.v1.Explanation
@import dev.rota.wire.operator.v1.Run
@import dev.rota.wire.operator.v1.RunControl
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Run run
@param Explanation why
@param String seen
@param LogTail log
@template.part.layout(frame = frame, title = run.getId(), refreshMs = 2000, content = @`
  <div id="run" data-live>
    <h1>Run ${run.getId()} <span id="state">@template.part.runBadge(run = run)</span></h1>
    <p class="subtitle">${run.getStepsDone()} of ${count(run.getStepsTotal(), "step")} finished · started ${time(run.getStartedAt())} by ${run.getBy()} · <a id="script" href="${Links.script(run.getId())}">Script</a></p>
    <section class="card edge ${tone(run.getState())}">
      <p class="lines">${sentence(readable(headline(why)))}</p>
      @template.part.evidence(lines = why.getEvidenceList())
    </section>
    <section class="card">
      <table class="stack">
        <thead><tr><th>Step</th><th>State</th><th>Rollout</th><th>Result</th></tr></thead>
        <tbody>
          @for(var step : run.getStepsList())
            <tr>
              <th scope="row">${step.getNumber()}. ${step.getTitle()}${step.getInFinally() ? " (finally)" : ""}</th>
              <td data-label="State">@template.part.badge(state = run.hasEndedAt() && !step.hasStartedAt() ? "not reached" : step.getState())</td>
              <td data-label="Rollout">@if(!step.getRollout().isEmpty())<a href="${Links.rollout(step.getRollout())}">${step.getRollout()}</a>@endif</td>
              <td data-label="Result">${readable(step.getSaid())}</td>
            </tr>
          @endfor
        </tbody>
      </table>
      <code class="command">rota run watch ${run.getId()}</code>
    </section>
  </div>
  <div id="answers" data-live>
    @if(why.getAnswersCount() > 0)
      <section class="card">
        @if(run.getRollout().hasHold())
          <p class="buttons"><a id="answer-hold" class="button primary" href="${Links.rollout(run.getRollout().getId())}">Answer the hold of ${run.getRollout().getId()}</a></p>
        @endif
        <ul class="actions">
          @for(var answer : why.getAnswersList())
            !{String control = RunSummary.verb(answer.getRunControl());}
            <li>
              <div>
                @if(answer.hasRunControl())
                  <form method="post" action="${Links.run(run.getId())}/control">
                    <input type="hidden" name="csrf" value="${frame.csrf()}">
                    <input type="hidden" name="seen" value="${seen}">
                    @if(answer.getRunControl() == RunControl.RUN_CONTROL_ABORT)
                      <label class="check"><input type="checkbox" id="sure" required> No further step may start</label>
                    @endif
                    <button id="do-${control}" name="do" value="${control}" disabled="${!frame.mayOperate()}">${sentence(control)}</button>
                  </form>
                @endif
              </div>
              <div>${sentence(answer.getEffect())}<code class="command">${answer.getCommand()}</code></div>
            </li>
          @endfor
        </ul>
      </section>
    @endif
  </div>
  <section class="card">
    <h2>Output of its commands</h2>
    <div id="log" class="log" tabindex="0" role="group" aria-label="The last lines of output" data-live data-tail>
      @for(var line : log.lines())
        <div><span class="faint">${line.source()}</span> ${line.text()}</div>
      @else
        <div class="faint">No command has written output.</div>
      @endfor
    </div>
    <code class="command">rota logs ${run.getId()}</code>
  </section>
`)
