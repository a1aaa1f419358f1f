@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.CalendarDays
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.summary.Durations
@import dev.rota.summary.RecurrenceFormat
@import dev.rota.wire.operator.v1.Calendar
@import dev.rota.wire.operator.v1.Cluster
@import dev.rota.wire.operator.v1.Run
@import dev.rota.wire.operator.v1.StandingScript
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Calendar calendar
@param List<String> alarms
@param List<Cluster> clusters
@param List<String> zones
@param CalendarDays days
@param List<Run> runs
@param List<StandingScript> standing
@param List<Summary> waiting
!{String path = Links.with("/calendar", "zone", days.zone());}
@template.part.layout(frame = frame, title = "Calendar", refreshMs = 10000, content = @`
  <h1>Calendar</h1>
  <p class="subtitle">Times are in ${days.zone()}@for(var zone : zones)@if(!zone.equals(days.zone())) · <a href="${Links.with("/calendar", "zone", zone)}">${zone}</a>@endif@endfor</p>
  <div id="calendar" data-live data-source="${Links.with(path, "page", "" + days.page())}">
    @if(calendar.hasStandstill())
      @template.part.paused(frame = frame, pause = calendar.getStandstill())
    @endif
    @for(var alarm : alarms)
      <p class="card edge bad">${alarm}</p>
    @endfor
    @if(calendar.getWindowsCount() + calendar.getFreezesCount() > 0)
      <section class="card">
        <div class="chart days">
          <div class="row axis"><span class="name"></span><div class="ticks"><span>00:00</span><span>06:00</span><span>12:00</span><span>18:00</span><span>24:00</span></div></div>
          @for(var day : days.days())
            <div class="row"><span class="name">${day.label()}</span><div class="lanes">@for(var lane : day.lanes())@template.part.track(bars = lane, label = CalendarDays.text(lane))@endfor</div></div>
          @endfor
        </div>
        <ul class="legend"><li class="window">window</li><li class="freeze">freeze</li><li class="work">scheduled work</li></ul>
        @if(days.cutAt().isPresent())
          <p class="faint">Openings after ${days.cutAt().get()} are not shown.</p>
        @endif
        <nav class="pager" aria-label="Weeks">
          @if(days.page() > 0)
            <a class="button" id="previous" href="${Links.with(path, "page", "" + (days.page() - 1))}">Earlier</a>
          @endif
          @if(days.hasLater())
            <a class="button" id="next" href="${Links.with(path, "page", "" + (days.page() + 1))}">Later</a>
          @endif
        </nav>
      </section>
    @endif
    <section class="card">
      <h2>Scheduled work</h2>
      @if(!waiting.isEmpty())
        @template.part.summaries(rows = waiting, plans = false)
      @endif
      <ul class="plain">
        @for(var work : days.work().stream().limit(20).toList())
          <li>${days.local(work.getFrom())}: ${work.getRollout()}, ${work.getTitle()}</li>
        @endfor
        @if(days.work().size() > 20)
          <li class="faint">and ${days.work().size() - 20} more</li>
        @endif
        @for(var run : runs)
          <li>Script run <a href="${Links.run(run.getId())}">${run.getId()}</a> @template.part.badge(state = run.getState()) ${run.getBarred().getSentence()} <code>rota run show ${run.getId()}</code></li>
        @endfor
        @for(var script : standing)
          <li>Script <a href="${Links.script(script.getName())}">${script.getName()}</a> @template.part.badge(state = script.getState()) in each opening of ${script.getInWindow()}. Next run: ${nextRun(script, frame.now(), days::local)}. ${sentence(script.getSentence())} <code>rota why ${script.getName()}</code></li>
        @endfor
      </ul>
      @if(waiting.isEmpty() && days.work().isEmpty() && runs.isEmpty() && standing.isEmpty())
        <p>No rollout or script waits for the calendar.</p>
      @endif
    </section>
    <section class="card">
      <h2>Windows</h2>
      @if(calendar.getWindowsCount() == 0)
        <p>There is no maintenance window.</p>
      @else
        <table class="stack">
          <thead><tr><th>Window</th><th>Next opening</th><th>Length</th><th>Repeats</th><th>Applies to</th><th>Action</th></tr></thead>
          <tbody>
          @for(var w : calendar.getWindowsList())
            !{var user = standing.stream().filter(script -> script.getInWindow().equals(w.getName())).findFirst();}
            <tr>
              <th scope="row">${w.getName()}</th>
              <td data-label="Next">${!w.getProblem().isEmpty() ? w.getProblem() : w.getNextCount() == 0 ? "none" : days.local(w.getNext(0).getFrom())}</td>
              <td data-label="Length">${Durations.setting(w.getDurationMs())}</td>
              <td data-label="Repeats">${RecurrenceFormat.of(w)} (${w.getZone()})</td>
              <td data-label="Applies to">${scope(w.getScope())}</td>
              <td data-label="Action">
                @if(w.getReadOnly())
                  It also applies to other clusters
                @elseif(user.isPresent())
                  Script ${user.get().getName()} needs it
                @else
                  <form method="post" action="/windows/${Links.encode(w.getName())}/remove">
                    <input type="hidden" name="csrf" value="${frame.csrf()}">
                    <input type="hidden" name="seen" value="${Action.seen(w.getAt())}">
                    <input type="hidden" name="zone" value="${days.zone()}">
                    <label class="check"><input type="checkbox" required> It is no longer needed</label>
                    <button id="remove-window-${w.getName()}" disabled="${!frame.mayOperate()}">Remove</button>
                  </form>
                @endif
              </td>
            </tr>
          @endfor
          </tbody>
        </table>
      @endif
      <code class="command">rota windows list</code>
    </section>
    <section class="card">
      <h2>Freezes</h2>
      @if(calendar.getFreezesCount() == 0)
        <p>There is no freeze.</p>
      @else
        <table class="stack">
          <thead><tr><th>Freeze</th><th>From</th><th>Until</th><th>Applies to</th><th>Reason</th><th>Action</th></tr></thead>
          <tbody>
          @for(var f : calendar.getFreezesList())
            <tr>
              <th scope="row">${f.getName()}</th>
              <td data-label="From">${days.local(f.getFrom())}</td>
              <td data-label="Until">${days.local(f.getTo())}</td>
              <td data-label="Applies to">${scope(f.getScope())}</td>
              <td data-label="Reason">${f.getReason()} (${f.getBy()})</td>
              <td data-label="Action">
                @if(f.getReadOnly())
                  It also applies to other clusters
                @else
                  <form method="post" action="/freezes/${Links.encode(f.getName())}/remove">
                    <input type="hidden" name="csrf" value="${frame.csrf()}">
                    <input type="hidden" name="seen" value="${Action.seen(f.getAt())}">
                    <input type="hidden" name="zone" value="${days.zone()}">
                    <label class="check"><input type="checkbox" required> Blocked work may start</label>
                    <button id="remove-${f.getName()}" disabled="${!frame.mayOperate()}">Remove</button>
                  </form>
                @endif
              </td>
            </tr>
          @endfor
          </tbody>
        </table>
      @endif
      <code class="command">rota freezes list</code>
    </section>
  </div>
  <form id="freeze" class="card" method="post" action="/freezes" data-command="rota freezes add --zone ${days.zone()}">
    <h2>Add a freeze</h2>
    <input type="hidden" name="csrf" value="${frame.csrf()}">
    <input type="hidden" name="zone" value="${days.zone()}">
    <div class="fields">
      <label>From (${days.zone()}; default: now) <input name="from" type="datetime-local" data-option></label>
      <label>Until <input name="to" type="datetime-local" required data-option></label>
      @template.part.clusterChoice(frame = frame, clusters = clusters)
      <label>Reason <input name="reason" required maxlength="500" data-option></label>
    </div>
    <code class="command">rota freezes add --to TIME --reason TEXT</code>
    <p class="buttons"><button id="add-freeze" disabled="${!frame.mayOperate()}">Add freeze</button></p>
  </form>
  <form id="window" class="card" method="post" action="/windows" data-command="rota windows add">
    <h2>Add a window</h2>
    <input type="hidden" name="csrf" value="${frame.csrf()}">
    <div class="fields">
      <label>Name <input name="name" required maxlength="63" data-option="positional"></label>
      <label>First opening <input name="start" type="datetime-local" required data-option></label>
      <label>Time zone <input name="zone" value="${days.zone()}" required data-option></label>
      <label>Length <input name="duration" required placeholder="Such as 90m or 4h" data-option></label>
      <label>Repeats
        <select name="rule" data-option>
          <option value="FREQ=WEEKLY">Every week on that day</option>
          <option value="FREQ=DAILY">Every day</option>
          <option value="FREQ=MONTHLY">Every month that has that date</option>
          <option value="FREQ=MONTHLY;BYMONTHDAY=-1">Every month on its last day</option>
          <option value="">Never</option>
        </select>
      </label>
      @template.part.clusterChoice(frame = frame, clusters = clusters)
    </div>
    <code class="command">rota windows add NAME --zone ZONE --start TIME --duration TIME</code>
    <p class="buttons"><button id="add-window" disabled="${!frame.mayOperate()}">Add window</button></p>
  </form>
`)
