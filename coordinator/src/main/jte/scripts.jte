@import com.google.common.collect.Lists
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.RunList
@import dev.rota.wire.operator.v1.ScriptAnswer
@import dev.rota.wire.operator.v1.StandingScript
@import java.util.Optional
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param RunList runs
@param String shown
@param String text
@param ScriptAnswer answer
@param Optional<StandingScript> replaced
@template.part.layout(frame = frame, title = "Scripts", refreshMs = 5000, content = @`
  <h1>Scripts</h1>
  @if(runs.hasText())
    <section class="card">
      <h2>The script of ${shown}</h2>
      <pre id="script-text">${runs.getText()}</pre>
      <code class="command">rota run show ${shown} --script</code>
    </section>
  @endif
  @if(answer.getProblemsCount() + answer.getStepsCount() > 0)
    <section id="checked" class="card edge ${answer.getProblemsCount() > 0 ? "bad" : answer.getWarningsCount() > 0 ? "warn" : "good"}">
      <h2>${answer.getProblemsCount() > 0 ? count(answer.getProblemsCount(), "problem") : "The check found no problem"}; nothing was started</h2>
      <ul class="plain">
        @for(var problem : answer.getProblemsList())
          <li>${problem.getLine() > 0 ? "Line " + problem.getLine() + ": " : ""}${readable(problem.getSentence())}</li>
        @endfor
        @for(var warning : answer.getWarningsList())
          <li>${warning.getLine() > 0 ? "Line " + warning.getLine() + ": " : ""}warning: ${readable(warning.getSentence())}</li>
        @endfor
      </ul>
      @if(answer.getProblemsCount() == 0)
        <table class="stack">
          <thead><tr><th>Step</th><th>If run now</th></tr></thead>
          <tbody>
            @for(var step : answer.getStepsList())
              <tr><th scope="row">${step.getNumber()}. ${step.getTitle()}</th><td data-label="If run now">${readable(step.getSentence())}</td></tr>
            @endfor
          </tbody>
        </table>
      @endif
    </section>
  @endif
  <form class="card" method="post" action="/scripts">
    <h2>Check or run a script</h2>
    <input type="hidden" name="csrf" value="${frame.csrf()}">
    <input type="hidden" name="seen" value="${replaced.map(old -> Action.seen(old.getSubmittedAt())).orElse("")}">
    <%-- Browsers drop the first line break of a text area. --%>
    <label>The script, as YAML <textarea name="script" rows="12" required spellcheck="false" placeholder="name: restart-chat&#10;steps:&#10;  - restart: {cluster: chat}">${"\n" + text}</textarea></label>
    <code class="command">rota run FILE --check</code>
    <code class="command">rota run FILE</code>
    <p class="buttons"><button id="check-script" name="do" value="check" class="primary">Check</button>
      <button id="run-script" name="do" value="run" disabled="${!frame.mayOperate()}">${replaced.map(old -> "Replace the script of " + old.getBy()).orElse("Run")}</button>
      <span class="faint">A check changes no node. A script without a window starts at once.</span></p>
  </form>
  <div id="scripts" data-live data-source="/scripts">
    @if(runs.getStandingCount() > 0)
      <section class="card">
        <h2>Standing scripts</h2>
        <table class="stack">
          <thead><tr><th>Script</th><th>State</th><th>Window</th><th>Next run</th><th>Remarks</th><th>Action</th></tr></thead>
          <tbody>
            @for(var script : runs.getStandingList())
              !{String toggle = script.getState().equals("paused") ? "resume" : "pause";}
              <tr>
                <th scope="row"><a id="show-${script.getName()}" href="${Links.script(script.getName())}">${script.getName()}</a></th>
                <td data-label="State">@template.part.badge(state = script.getState())</td>
                <td data-label="Window">${script.getInWindow()}</td>
                <td data-label="Next run" id="next-${script.getName()}">${nextRun(script, frame.now(), at -> time(at))}</td>
                <td data-label="Remarks">Submitted by ${script.getBy()}. ${sentence(script.getSentence().isEmpty() ? script.getMissed() : script.getSentence())}</td>
                <td data-label="Action">
                  <form method="post" action="/scripts/${Links.encode(script.getName())}/control">
                    <input type="hidden" name="csrf" value="${frame.csrf()}">
                    <input type="hidden" name="seen" value="${Action.seen(script.getSubmittedAt())}">
                    <button id="${toggle}-${script.getName()}" name="do" value="${toggle}" formnovalidate disabled="${!frame.mayOperate()}">${toggle.equals("pause") ? "Pause" : "Resume"}</button>
                    <label class="check"><input type="checkbox" required> It is no longer needed</label>
                    <button id="remove-${script.getName()}" name="do" value="remove" disabled="${!frame.mayOperate()}">Remove</button>
                  </form>
                </td>
              </tr>
            @endfor
          </tbody>
        </table>
        <code class="command">rota run pause|resume|remove NAME</code>
      </section>
    @endif
    <section class="card">
      <h2>Runs</h2>
      @if(runs.getRunsCount() == 0)
        <p>No script has run yet.</p>
      @else
        <table class="stack">
          <thead><tr><th>Run</th><th>State</th><th>Steps</th><th>Started</th></tr></thead>
          <tbody>
            @for(var run : Lists.reverse(runs.getRunsList()))
              <tr>
                <th scope="row"><a href="${Links.run(run.getId())}">${run.getId()}</a></th>
                <td data-label="State">@template.part.runBadge(run = run)</td>
                <td data-label="Steps">${run.getStepsDone()} of ${run.getStepsTotal()}</td>
                <td data-label="Started">${time(run.getStartedAt())} by ${run.getBy()}</td>
              </tr>
            @endfor
          </tbody>
        </table>
      @endif
      <code class="command">rota run list</code>
    </section>
  </div>
`)
