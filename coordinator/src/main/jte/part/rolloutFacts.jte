@import dev.rota.contract.text.Text
@import dev.rota.coordinator.web.view.Incidents
@import dev.rota.wire.operator.v1.Rollout
@import static dev.rota.coordinator.web.view.Formats.*
@param Rollout rollout
@template.part.fact(name = "Failures", value = Incidents.failures(rollout))
@template.part.fact(name = "Skipped", value = String.join(", ", rollout.getSkippedList()))
@template.part.fact(name = "Census", value = rollout.getCensus())
@template.part.fact(name = "Note", value = String.join(". ", rollout.getNoticesList()))
@template.part.fact(name = "Configuration", value = String.join(". ", dev.rota.summary.ConfigurationSummary.outcomes(rollout)))
@template.part.fact(name = "Accepted differences", value = String.join("; ", rollout.getAcceptedDifferencesList()))
@template.part.fact(name = "Availability", value = availability(rollout))
@template.part.fact(name = "Rollback", value = rollout.getGoingBack())
@if(rollout.hasRollback())
  @template.part.fact(name = "Rollback by " + rollout.getRollback().getBy(), value = rollout.getRollback().getWhy())
@endif
@for(var kept : rollout.getReplacedList())
  @template.part.fact(name = "Replaced data on " + kept.getNode() + (kept.getComplete() ? ", the complete copy" : ""), value = kept.getPath() + " (" + Text.size(kept.getSizeBytes()) + ", kept until " + (kept.getUntilDiscarded() ? "it is discarded" : time(kept.getKeepUntil())) + ")")
  @template.part.fact(name = "Beyond the restored data", value = kept.getBeyond())
@endfor
@for(var note : rollout.getRestoreNotesList())
  @template.part.fact(name = "Restore", value = note)
@endfor
@template.part.fact(name = "Two versions since", value = rollout.hasMixedSince() ? time(rollout.getMixedSince()) : "")
@template.part.fact(name = "Not changed", value = String.join(", ", rollout.getRemainingList()))
@for(var amendment : rollout.getAmendmentsList())
  @template.part.fact(name = "Amended", value = amendment.getSentence())
@endfor
