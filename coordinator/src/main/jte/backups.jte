@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.summary.BackupTables
@import dev.rota.wire.operator.v1.BackupList
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param String cluster
@param BackupList backups
@template.part.layout(frame = frame, title = "Backups of " + cluster, content = @`
  <h1>Backups of <a href="${Links.cluster(cluster)}">${cluster}</a></h1>
  @for(var problem : backups.getProblemsList())
    <p class="card edge warn">${plain(problem)}</p>
  @endfor
  <section id="tables" class="card">
    @if(backups.getBackupsCount() == 0)
      <p>${BackupTables.none(backups)}</p>
    @endif
    @template.part.sections(all = BackupTables.of(backups, at -> time(at)))
    @if(backups.getDrillsCount() == 0)
      <p>No drill has proved a backup. To run one: <code>rota backup ${cluster} --verify</code></p>
    @endif
    <code class="command">rota nodes backups ${cluster}</code>
  </section>
`)
