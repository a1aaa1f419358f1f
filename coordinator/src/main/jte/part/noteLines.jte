@import dev.rota.coordinator.web.view.Excerpts
@import java.util.List
@param List<Excerpts.Line> lines
@param boolean anchor = false
<div class="note">
  @for(var line : lines)
    <div id="${anchor && line.first() ? "cited" : null}"><span class="number">${line.number()}</span>@if(line.cited())<mark>${line.text()}</mark>@else<span>${line.text()}</span>@endif</div>
  @endfor
</div>
