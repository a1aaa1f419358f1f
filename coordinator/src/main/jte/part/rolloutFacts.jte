@import dev.rota.contract.text.Text
@import dev.rota.coordinator.web.view.Incidents
@import dev.rota.summary.RolloutFacts
@import dev.rota.wire.operator.v1.Rollout
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Rollout rollout
@template.part.sections(all = List.of(RolloutFacts.course(rollout, at -> time(at))))
<dl class="facts">
  @template.part.fact(name = "Failures", value = Incidents.failures(rollout))
  @template.part.fact(name = "Note", value = String.join(". ", rollout.getNoticesList()))
  @template.part.fact(name = "Availability", value = availability(rollout))
  @for(var kept : rollout.getReplacedList())
    @template.part.fact(name = "Replaced data on " + kept.getNode() + (kept.getComplete() ? ", the complete copy" : ""), value = kept.getPath() + " (" + Text.size(kept.getSizeBytes()) + ", kept until " + (kept.getUntilDiscarded() ? "it is discarded" : time(kept.getKeepUntil())) + ")")
    @template.part.fact(name = "Beyond the restored data", value = kept.getBeyond())
  @endfor
  @template.part.fact(name = "Restore", value = String.join("; ", rollout.getRestoreNotesList()))
  @template.part.fact(name = "Two versions since", value = rollout.hasMixedSince() ? time(rollout.getMixedSince()) : "")
  @template.part.fact(name = "Not changed", value = String.join(", ", rollout.getRemainingList()))
</dl>
@template.part.sections(all = RolloutFacts.remarks(rollout))
@template.part.sections(all = RolloutFacts.results(rollout), maxRows = 50)
