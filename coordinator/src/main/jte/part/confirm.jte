@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@param Frame frame
@param Action action
@param String cancel
@param boolean needsReason = false
@param boolean loses = false
@param String choose = ""
<form method="post" action="${action.href()}">
  <input type="hidden" name="csrf" value="${frame.csrf()}">
  <input type="hidden" name="seen" value="${action.seen()}">
  @if(!choose.isEmpty())
    <input type="hidden" name="choose" value="${choose}">
  @endif
  @if(loses)
    <label class="check"><input name="accept-loss" type="checkbox" required> Accept the loss of the data written since the backups</label>
  @endif
  @if(needsReason)
    <label>Reason <input name="reason" required maxlength="500"></label>
  @endif
  <code class="command">${action.command()}</code>
  <p class="buttons">
    <a class="button" href="${cancel}">Cancel</a>
    <button id="confirm" class="danger" disabled="${!frame.mayOperate()}">${action.label()}</button>
  </p>
</form>
