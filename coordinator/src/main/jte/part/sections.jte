<%-- Parts of a description that is shared with the command line. --%>
@import dev.rota.summary.Section
@import java.util.List
@import java.util.Locale
@import static dev.rota.coordinator.web.view.Formats.*
@param List<Section> all
@param int maxRows = Integer.MAX_VALUE
@for(var section : all.stream().filter(part -> !part.isEmpty()).toList())
  @if(!section.title().isEmpty())<h3>${arrows(section.title())}</h3>@endif
  <dl class="facts">
    @for(var fact : section.facts())
      @template.part.fact(name = sentence(fact.name()), value = fact.value())
    @endfor
  </dl>
  @for(var item : section.items())<p>${item}</p>@endfor
  !{var columns = section.columns(); var rows = section.rows();}
  @if(!rows.isEmpty())
    <table class="stack shared">
      <thead><tr>@for(var column : columns)<th>${sentence(column.heading())}</th>@endfor</tr></thead>
      <tbody>
      @for(var row : rows.stream().limit(maxRows).toList())
        <tr>
          @for(int i = 0; i < columns.size(); i++)
            !{boolean stressed = columns.get(i).content() == Section.Content.RESULT && row.emphasis() != Section.Emphasis.PLAIN;}
            <td data-label="${sentence(columns.get(i).heading())}" class="${stressed ? "result " + row.emphasis().name().toLowerCase(Locale.ROOT) : ""}">${plain(row.cells().get(i))}</td>
          @endfor
        </tr>
      @endfor
      </tbody>
    </table>
    @if(rows.size() > maxRows)<p>The first ${maxRows} of ${rows.size()} rows.</p>@endif
  @endif
  @for(var note : section.notes())<p class="faint lines">${note}</p>@endfor
@endfor
