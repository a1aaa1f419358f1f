@import dev.rota.coordinator.web.view.*
@param Frame frame
@param String cluster
@param String rollout
@param java.util.List<String> modes
@param boolean loses
@param String stable = ""
!{String mode = modes.get(0);}
<form class="card" method="post" action="${Links.cluster(cluster)}/plan">
  <input type="hidden" name="csrf" value="${frame.csrf()}">
  <input type="hidden" name="rollback-of" value="${rollout}">
  <div class="fields">
    <label>Mode <select name="mode">@for(var m : modes)@if(m.isEmpty())<option value="">From the evidence</option>@else<option>${m}</option>@endif@endfor</select></label>
    <label>Healthy for <input name="stable" value="${stable}" placeholder="Default, or such as 30s"></label>
  </div>
  <label class="check"><input name="accept-loss" type="checkbox" required="${loses}"> ${loses ? "Accept" : "If backups must be restored, accept"} the loss of the data written since the backups</label>
  <code class="command">rota plan ${cluster} --rollback-of ${rollout}${mode.isEmpty() ? "" : mode.equals("full-stop") ? " --mode full-stop" : " --" + mode}${loses ? " --accept-loss" : ""}</code>
  <p class="buttons"><button id="plan-rollback${mode.isEmpty() ? "" : "-" + mode}" disabled="${!frame.mayOperate()}">Plan a rollback</button>
    <span class="faint">A plan changes nothing until you apply it.</span></p>
</form>
