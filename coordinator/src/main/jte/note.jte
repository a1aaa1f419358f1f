@import dev.rota.coordinator.web.view.Excerpts
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.wire.operator.v1.Citation
@import java.util.List
@param Frame frame
@param String product
@param Citation cited
@param List<Excerpts.Line> lines
@template.part.layout(frame = frame, title = cited.getFile(), content = @`
  <h1>${cited.getFile()}</h1>
  <p class="subtitle">Release notes of ${product}, lines ${lines.get(0).number()} to ${lines.get(lines.size() - 1).number()}</p>
  @template.part.noteLines(lines = lines, anchor = true)
`)
