@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param List<String> lines
@if(!lines.isEmpty())
  <pre class="evidence" tabindex="0">${plain(String.join("\n", lines))}</pre>
@endif
