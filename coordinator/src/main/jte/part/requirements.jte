@import dev.rota.wire.operator.v1.Requirement
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param List<Requirement> all
@for(var r : all)
  @if(!r.getState().equals("met"))
    <p><span class="badge warn">${r.getName()}: ${r.getState().replace('-', ' ')}</span> ${sentence(r.getSentence())} <code>${r.getCode()}</code></p>
  @endif
@endfor
!{var met = all.stream().filter(r -> r.getState().equals("met")).map(Requirement::getName).toList();}
@if(!met.isEmpty())
  <p class="faint">Requirements met: ${String.join(", ", met)}</p>
@endif
