@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param List<String> lines
@if(!lines.isEmpty())
  <pre>${readable(String.join("\n", lines))}</pre>
@endif
