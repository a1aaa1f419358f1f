@import dev.rota.coordinator.web.view.Links
@import dev.rota.coordinator.web.view.Timeline
@import dev.rota.summary.RolloutFacts
@import dev.rota.wire.operator.v1.Rollout
@import static dev.rota.coordinator.web.view.Formats.*
@param Rollout rollout
@param Timeline timeline
@param boolean links
!{var pauses = timeline.pauses();}
<div class="chart">
  @for(var node : timeline.nodes())
    <div class="row" data-node="${node.getNode()}">
      <span class="name">@if(links)<a id="node-${node.getNode()}" href="${Links.node(rollout.getId(), node.getNode())}">${node.getNode()}</a>@else${node.getNode()}@endif</span>
      @template.part.track(bars = timeline.bars(node), label = "Steps of " + node.getNode())
      <span class="state">@template.part.badge(state = RolloutFacts.state(rollout, node))@if(node.getOutOfService())<span class="badge warn" title="out of service">out</span>@endif</span>
    </div>
  @endfor
  @if(rollout.hasProbe())
    <div class="row probe">
      <span class="name">Service</span>
      @template.part.track(bars = timeline.availability(), label = availability(rollout))
      <span class="state">@if(rollout.getProbe().getDown())<span class="badge bad">down</span>@endif</span>
    </div>
  @endif
  @if(!pauses.isEmpty())
    <div class="row">
      <span class="name faint">Not to scale</span>
      @template.part.track(bars = pauses, label = count(pauses.size(), "period") + " in which these nodes did nothing")
    </div>
  @endif
  <div class="row axis">
    <span class="name">UTC</span>
    <div class="ticks">@for(var tick : timeline.ticks())<span>${tick}</span>@endfor</div>
  </div>
</div>
