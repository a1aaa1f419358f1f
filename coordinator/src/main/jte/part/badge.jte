@import static dev.rota.coordinator.web.view.Formats.*
@param String state
<span class="badge ${tone(state)}">${state}</span>
