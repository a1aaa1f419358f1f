@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param List<Action> actions
<ul class="actions">
  @for(var action : actions)
    !{String id = "do-" + action.href().replaceFirst(".*[/=]", "");}
    <li>
      <div>
        @if(action.kind() == Action.Kind.LINK)
          @if(!action.href().isEmpty())
            <a class="button" id="${id}" href="${action.href()}">${action.label()}</a>
          @endif
        @elseif(action.kind() == Action.Kind.CONFIRMED)
          <form method="get" action="${action.href()}">
            <button id="${id}" disabled="${!frame.mayOperate()}">${action.label()}…</button>
          </form>
        @else
          <form method="post" action="${action.href()}">
            <input type="hidden" name="csrf" value="${frame.csrf()}">
            <input type="hidden" name="seen" value="${action.seen()}">
            <button id="${id}" disabled="${!frame.mayOperate()}">${action.label()}</button>
          </form>
        @endif
      </div>
      <div>${sentence(action.effect())}<code class="command">${action.command()}</code></div>
    </li>
  @endfor
</ul>
@if(!frame.mayOperate() && actions.stream().anyMatch(action -> action.kind() != Action.Kind.LINK))
  <p class="faint">A viewer cannot change anything.</p>
@endif
