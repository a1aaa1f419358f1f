@import java.util.List
@param List<String> lines
@if(!lines.isEmpty())
  <pre>${String.join("\n", lines)}</pre>
@endif
