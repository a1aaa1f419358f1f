@import dev.rota.coordinator.web.view.Excerpts
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.wire.operator.v1.ReleaseReview
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param ReleaseReview review
@param Excerpts notes
@param String plan
!{String command = "rota releases review " + review.getProduct() + " " + review.getTo() + " --from " + review.getFrom() + (review.getAssumeCount() > 0 ? " --assume " : "") + String.join(" --assume ", review.getAssumeList()) + " --digest " + shortId(review.getDigest());}
@template.part.layout(frame = frame, title = "Review of " + review.getProduct() + " " + review.getTo(), content = @`
  <h1>Release notes of ${review.getProduct()}</h1>
  <p class="subtitle">${review.getFrom()} → ${review.getTo()} · the reader's conclusion: ${review.getOutcome()}</p>
  @if(review.getObjectionsCount() > 0)
    <section class="card edge warn">
      <h2>Against a soft upgrade</h2>
      @for(var reason : review.getObjectionsList())
        <p>${sentence(reason.getSentence())}</p>
        @if(reason.hasCited())
          @template.part.citation(notes = notes, cited = reason.getCited())
        @endif
      @endfor
    </section>
  @endif
  <section class="card">
    <h2>To review, most suspicious first</h2>
    @for(var passage : review.getPassagesList())
      @template.part.citation(notes = notes, cited = passage)
    @else
      <p>No passage is left to review.</p>
    @endfor
    @for(var note : review.getOtherNotesList())
      <p>Also of this hop: <a href="${Links.note(review.getProduct(), note)}">${note.getFile()}</a></p>
    @endfor
    @for(var omitted : review.getOmittedList())
      <p>Left out: ${omitted}.</p>
    @endfor
  </section>
  <section class="card">
    <h2>Verdict</h2>
    @if(review.hasVerdict())
      <p id="verdict">Recorded: ${review.getVerdict().getVerdict()}, by ${review.getVerdict().getBy()} at ${time(review.getVerdict().getAt())}.
        ${review.getVerdict().getReason()} ${review.getReviewed() ? "" : "The notes have changed since."}</p>
    @endif
    <form method="post" action="/reviews/${Links.encode(review.getProduct())}" data-command="${command}">
      <input type="hidden" name="csrf" value="${frame.csrf()}">
      <input type="hidden" name="from" value="${review.getFrom()}">
      <input type="hidden" name="to" value="${review.getTo()}">
      <input type="hidden" name="assume" value="${String.join(" ", review.getAssumeList())}">
      <input type="hidden" name="digest" value="${review.getDigest()}">
      <input type="hidden" name="plan" value="${plan}">
      <label class="check"><input type="radio" name="verdict" value="accept" data-option required> Keep the reader's conclusion</label>
      <label class="check"><input type="radio" name="verdict" value="soft" disabled="${review.getOutcome().equals("full-stop") && !frame.role().equals("admin")}" data-option> Nothing in the notes forbids a soft upgrade${review.getOutcome().equals("full-stop") ? " (needs an admin)" : ""}</label>
      <label class="check"><input type="radio" name="verdict" value="full-stop" data-option> The notes forbid a soft upgrade</label>
      <label>Reason, unless you keep the conclusion <input name="reason" maxlength="2000" data-option></label>
      <code class="command">${command}</code>
      <p class="buttons"><button id="record" class="primary" disabled="${!frame.mayOperate()}">Record verdict</button></p>
    </form>
  </section>
`)
