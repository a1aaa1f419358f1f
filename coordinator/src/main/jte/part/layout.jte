@import dev.rota.coordinator.web.view.Frame
@import gg.jte.Content
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param String title
@param int refreshMs = 0
@param boolean unavailable = false
@param Content content
<!doctype html>
<html lang="en">
<head>
  @template.part.head(title = title)
  <script src="/console.js" defer></script>
</head>
<body data-refresh="${refreshMs}" data-unavailable="${String.valueOf(unavailable)}">
<a class="skip" href="#main">Skip to content</a>
<header class="top">
  <a class="brand" href="/"><img src="/icon.svg" alt="" width="22" height="22">Rota</a>
  <nav aria-label="Sections">
    <a href="/" aria-current="${frame.current("/")}">Overview</a>
    <a href="/calendar" aria-current="${frame.current("/calendar")}">Calendar</a>
    <a href="/scripts" aria-current="${frame.current("/scripts")}">Scripts</a>
    <a href="/releases" aria-current="${frame.current("/releases")}">Releases</a>
    <a href="/history" aria-current="${frame.current("/history")}">History</a>
    <a href="/audit" aria-current="${frame.current("/audit")}">Audit log</a>
  </nav>
  <form class="user" method="post" action="/sign-out">
    <input type="hidden" name="csrf" value="${frame.csrf()}">
    <span id="user">${frame.user()} <span class="faint">(${frame.role()})</span></span>
    <button class="plain">Sign out</button>
  </form>
</header>
<div id="stale" class="stale-banner" role="alert" hidden="${!unavailable}">
  <p><strong>Not live.</strong> Coordinator ${frame.coordinator()} does not answer as the leader.
    @if(!unavailable)
      This page shows the state of <span id="stale-since">${time(frame.now())}</span>.
    @endif
    ${frame.otherConsoles().isEmpty() ? "Reconnecting." : "Looking for the leader. If nothing happens, choose any coordinator; it will pass you on."}</p>
  @for(var other : frame.otherConsoles().entrySet())
    <form method="post" action="${other.getValue()}/resume" data-console="${other.getValue()}">
      <input type="hidden" name="path" value="${frame.target()}">
      <button>Continue on ${other.getKey()}</button>
    </form>
  @endfor
</div>
<main id="main">
${content}
</main>
<footer id="updated" data-live data-time="${time(frame.now())}">
  <span class="${refreshMs > 0 ? "live" : "faint"}">${refreshMs > 0 ? "Updated" : "As of"}</span> ${time(frame.now())} · coordinator ${frame.coordinator()}
</footer>
</body>
</html>
