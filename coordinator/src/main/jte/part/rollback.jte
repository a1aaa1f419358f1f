@import dev.rota.coordinator.web.view.*
@param Frame frame
@param String cluster
@param String rollout
@param boolean reload
@param boolean loses
<form class="card" method="post" action="${Links.cluster(cluster)}/plan">
  <input type="hidden" name="csrf" value="${frame.csrf()}">
  <input type="hidden" name="rollback-of" value="${rollout}">
  <div class="fields">
    <label>Healthy for <input name="stable" placeholder="Default, or such as 30s"></label>
  </div>
  @if(!reload)
    <label class="check"><input name="accept-loss" type="checkbox" required="${loses}"> ${loses ? "Accept" : "If backups must be restored, accept"} the loss of the data written since the backups</label>
  @endif
  <code class="command">rota rollback ${cluster} --of ${rollout}${loses ? " --accept-loss" : ""}</code>
  <p class="buttons"><button id="plan-rollback" disabled="${!frame.mayOperate()}">${reload ? "Plan the undo" : "Plan a rollback"}</button>
    <span class="faint">A plan changes nothing until you apply it.</span></p>
</form>
