@import dev.rota.coordinator.runtime.loop.Refusal
@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Refusal refusal
@param boolean posted
@param List<Action> offers = List.of()
!{boolean unavailable = refusal.kind() == Refusal.Kind.UNAVAILABLE;}
!{String title = switch (refusal.kind()) { case USAGE -> "Invalid input"; case NOT_FOUND -> "Not found"; case REFUSED -> "Refused"; case DENIED -> "Not permitted"; case UNAVAILABLE -> "Not available"; };}
@template.part.layout(frame = frame, title = title, unavailable = unavailable && !posted, content = @`
  <h1>${title}</h1>
  <section class="card edge bad" id="refusal">
    <p class="lines">${refusal.code().equals("NOT_LEADER") ? "This coordinator is not the leader." : readable(refusal.getMessage())}</p>
    @if(!refusal.code().isEmpty())
      <p><code>${refusal.code()}</code></p>
    @endif
    @if(unavailable && posted)
      <p>The request may have taken effect. Check before you repeat it.</p>
    @endif
  </section>
  @if(!offers.isEmpty())
    <section id="instead" class="card">
      <h2>Possible instead</h2>
      @template.part.actions(frame = frame, actions = offers)
    </section>
  @endif
  <p class="buttons"><button id="back" data-back>Go back</button> <a class="button" href="/">Overview</a></p>
`)
