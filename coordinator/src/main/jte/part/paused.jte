@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.wire.operator.v1.Standstill
@import java.util.List
@param Frame frame
@param Standstill pause
<div class="card edge bad">
  <p>${pause.getBy()} paused all rollouts: ${pause.getReason()}</p>
  @if(!frame.limited())
    @template.part.actions(frame = frame, actions = List.of(new Action("Resume all", "let all rollouts continue", "rota hold --release", "/resume-all", Action.Kind.DIRECT, Action.seen(pause.getAt()))))
  @endif
</div>
