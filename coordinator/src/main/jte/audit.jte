@import com.google.common.collect.Lists
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.AuditEventList
@import dev.rota.wire.operator.v1.ListAuditEventsRequest
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param ListAuditEventsRequest query
@param AuditEventList events
!{String path = Links.with("/audit", "actor", query.getActor(), "cluster", query.getCluster(), "action", query.getAction(), "denied", query.getDenied() ? "on" : "");}
@template.part.layout(frame = frame, title = "Audit log", refreshMs = 5000, content = @`
  <h1>Audit log</h1>
  <section class="card">
    <form method="get" action="/audit" data-command="rota audit">
      <div class="filter">
        <label>Actor <input name="actor" value="${query.getActor()}" data-option></label>
        <label>Cluster <input name="cluster" value="${query.getCluster()}" data-option></label>
        <label>Action <input name="action" value="${query.getAction()}" data-option></label>
        <label class="check"><input type="checkbox" name="denied" checked="${query.getDenied()}" data-option> Only denied</label>
        <button>Filter</button>
      </div>
      <code class="command">rota audit</code>
    </form>
  </section>
  <section id="events" class="card" data-live>
    @if(events.getEventsCount() == 0)
      <p>No event matches.</p>
    @else
      <table class="stack">
        <thead><tr><th>Time</th><th>Actor</th><th>Action</th><th>Outcome</th><th>About</th><th>Request</th></tr></thead>
        <tbody>
        @for(var e : Lists.reverse(events.getEventsList()))
          <tr>
            <th scope="row" class="word">${time(e.getAt())}</th>
            <td data-label="Actor"><span>${e.getActor()} <span class="faint">${e.getRole()}<br>${e.getSource()}</span></span></td>
            <td data-label="Action" class="word">${e.getAction()}${e.getCount() > 1 ? " ×" + e.getCount() : ""}</td>
            <td data-label="Outcome">@template.part.badge(state = e.getOutcome())</td>
            <td data-label="About" class="word">${e.getSubject().isEmpty() ? String.join(", ", e.getClustersList()) : e.getSubject()}</td>
            <td data-label="Request" class="lines">${(e.getRequest() + "\n" + e.getDetail()).strip()}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @if(events.getMore())
        <nav class="pager" aria-label="Pages"><a class="button" id="next" href="${Links.with(path, "before", "" + events.getEvents(0).getSequence())}">Older</a></nav>
      @endif
    @endif
    <p class="faint">Rota keeps ${events.getRetention()}.</p>
  </section>
`)
