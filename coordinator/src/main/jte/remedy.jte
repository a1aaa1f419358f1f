@import dev.rota.coordinator.service.console.ConsoleQueries.Summary
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.RemedyProgress
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param String cluster
@param RemedyProgress progress
@param List<Summary> rollouts
!{String state = switch (progress.getState()) { case STATE_SUCCEEDED -> "succeeded"; case STATE_RUNNING -> "running"; default -> "stopped"; };}
@template.part.layout(frame = frame, title = progress.getTitle(), refreshMs = 1000, content = @`
<div id="remedy" data-live>
    <h1>${progress.getTitle()} <span id="state" class="badge ${tone(state)}">${state}</span></h1>
    <p class="subtitle"><a href="${Links.cluster(cluster)}">${cluster}</a> · <a id="recover" href="${Links.recovery(cluster, "")}">recover or roll back</a></p>
    @if(state.equals("running"))
        <p class="faint">The coordinator continues if you close this page.</p>
    @elseif(!progress.getSentence().isEmpty())
        <p class="card edge warn">${sentence(plain(progress.getSentence()))}</p>
    @endif
    @if(!rollouts.isEmpty())
        <section class="card">
            @template.part.summaries(rows = rollouts, plans = false)
        </section>
    @endif
</div>
`)
