@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.Slice
@param Slice<?> slice
@param String path
@if(slice.pages() > 1)
  <nav class="pager" aria-label="Pages">
    <span class="faint">${slice.first()}–${slice.first() + slice.items().size() - 1} of ${slice.total()}</span>
    @if(slice.page() > 1)
      <a class="button" id="previous" href="${Links.with(path, "page", "" + (slice.page() - 1))}">Previous</a>
    @endif
    @if(slice.page() < slice.pages())
      <a class="button" id="next" href="${Links.with(path, "page", "" + (slice.page() + 1))}">Next</a>
    @endif
  </nav>
@endif
