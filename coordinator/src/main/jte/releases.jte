@import dev.rota.coordinator.domain.catalogue.ReleasePolicy
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.Slice
@import dev.rota.summary.Durations
@import dev.rota.wire.operator.v1.ClusterReleases
@import dev.rota.wire.operator.v1.Release
@import java.util.List
@import java.util.Map
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param List<ClusterReleases> clusters
@param Map<String, ReleasePolicy> policies
@param Slice<Release> catalogue
@template.part.layout(frame = frame, title = "Releases", refreshMs = 10000, content = @`
  <h1>Releases and policies</h1>
  <div id="sources" data-live>
    @for(var c : clusters)
      !{var policy = policies.get(c.getCluster());}
      <section class="card edge ${c.getProblem().isEmpty() && c.getPolicyCode().isEmpty() ? "good" : "warn"}">
        <h2><a href="${Links.cluster(c.getCluster())}">${c.getCluster()}</a>: ${c.getState()}</h2>
        <dl class="facts">
          @template.part.fact(name = "Problem", value = c.getProblem())
          @template.part.fact(name = "Runs", value = c.getRunning())
          @template.part.fact(name = "Available", value = String.join(", ", c.getAvailableList()))
          @template.part.fact(name = "Source", value = c.hasCheckedAt() ? c.getSource() + ", checked at " + time(c.getCheckedAt()) : "")
          @if(policy != null)
            @template.part.fact(name = "Policy", value = (policy.patchesOnly() ? "patch releases" : "all releases") + " in window " + policy.window()
              + (policy.minAge().isZero() ? "" : ", at least " + Durations.setting(policy.minAge().toMillis()) + " old")
              + policy.after().map(trial -> ", after " + Durations.setting(trial.time().toMillis()) + " on " + trial.cluster()).orElse(""))
          @endif
          @template.part.fact(name = c.getPolicyCode().isEmpty() ? "Policy state" : "Needs an operator", value = readable(c.getPolicy()))
        </dl>
        <code class="command">rota releases ${c.getAvailableCount() > 0 ? "fetch " + c.getCluster() + " latest" : "check " + c.getCluster()}</code>
      </section>
    @else
      <p class="card">No cluster has a release policy, and no source has been checked.</p>
    @endfor
  </div>
  <section id="catalogue" class="card" data-live>
    <h2>Catalogue</h2>
    @if(catalogue.total() == 0)
      <p>The catalogue has no release.</p>
    @else
      <table class="stack">
        <thead><tr><th>Release</th><th>Added</th><th>Notes</th><th>SHA-256</th><th>Remarks</th></tr></thead>
        <tbody>
        @for(var r : catalogue.items())
          <tr>
            <th scope="row">${r.getProduct()} ${r.getVersion()}</th>
            <td data-label="Added">${time(r.getAddedAt())} by ${r.getAddedBy()}</td>
            <td data-label="Notes">${r.getNoteCount()}</td>
            <td data-label="SHA-256"><code>${shortId(r.getSha256())}</code></td>
            <td data-label="Remarks">${r.hasWithdrawn() ? "withdrawn by " + r.getWithdrawn().getBy() + ": " + r.getWithdrawn().getReason() : r.hasSoft() ? (r.getSoft() ? "soft: " : "full-stop: ") + r.getReason() : ""}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @template.part.pager(slice = catalogue, path = "/releases")
    @endif
    <code class="command">rota releases list</code>
  </section>
`)
