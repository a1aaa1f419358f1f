@import dev.rota.coordinator.web.view.Frame
@import dev.rota.wire.operator.v1.Cluster
@import java.util.List
@param Frame frame
@param List<Cluster> clusters
<label>Cluster
  <select name="cluster" data-option>
    @if(!frame.limited())
      <option value="">All</option>
    @endif
    @for(var cluster : clusters)
      <option>${cluster.getName()}</option>
    @endfor
  </select>
</label>
