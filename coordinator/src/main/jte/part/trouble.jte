@import dev.rota.wire.operator.v1.Recovery
@import static dev.rota.coordinator.web.view.Formats.*
@param Recovery advice
<section id="trouble" class="card edge ${advice.getService().equals("down") ? "bad" : advice.getProblemsCount() == 0 ? "good" : "warn"}">
  <h2>${sentence(advice.getImpact())}</h2>
  @for(var problem : advice.getProblemsList())
    <p>${readable(plain(problem))}</p>
  @else
    <p>${advice.getWarningsCount() == 0 ? "Nothing to recover from." : "The nodes need no repair."}</p>
  @endfor
  @for(var warning : advice.getWarningsList())
    <p>${sentence(warning)}</p>
  @endfor
</section>
