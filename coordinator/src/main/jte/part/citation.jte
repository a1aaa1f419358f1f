@import dev.rota.coordinator.web.view.Excerpts
@import dev.rota.coordinator.web.view.Links
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Citation
@param Excerpts notes
@param Citation cited
!{var lines = notes.lines(cited, 2);}
<figure class="citation">
  @if(lines.isEmpty())
    @if(!cited.getFile().isEmpty())
      <figcaption>${cited.getFirstLine() > 0 ? PlanSummary.place(cited) : cited.getFile()}</figcaption>
    @endif
    <blockquote>${cited.getQuote()}</blockquote>
  @else
    <figcaption><a href="${Links.note(notes.product(), cited)}">${PlanSummary.place(cited)}</a> <span class="faint">${cited.getKind()}</span></figcaption>
    @template.part.noteLines(lines = lines)
  @endif
</figure>
