@import dev.rota.coordinator.web.view.Bar
@import java.util.List
@param List<Bar> bars
@param String label
<svg class="track" role="img" aria-label="${label}">
  @for(var bar : bars)
    <svg class="bar ${bar.style()}" x="${bar.x()}" width="${bar.width()}"><title>${bar.title()}</title><rect width="100%" height="100%"></rect>@if(!bar.label().isEmpty())<text x="4" y="50%">${bar.label()}</text>@endif</svg>
  @endfor
</svg>
