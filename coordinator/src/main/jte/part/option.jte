<%-- The field of a plan option. An empty field leaves the option out, so that the cluster's default applies. --%>
@import dev.rota.option.PlanOption
@import dev.rota.option.Syntax
@import java.util.List
@param PlanOption option
@param String label
<%-- What an empty field shows. --%>
@param String hint = null
<%-- The choices, if they depend on the cluster. --%>
@param List<String> offered = null
<%-- Restricts an option that also takes names or a percentage to a count. --%>
@param Integer maxCount = null
@param Integer maxLength = null
@param boolean required = false
@param String id = null
!{String unset = hint == null && option.allowedInDefaults() ? "Default" : hint;}
!{List<String> choices = option.choices();}
!{boolean flag = option.syntax() == Syntax.FLAG || option.syntax() == Syntax.NEGATABLE_FLAG;}
@if(flag || choices.size() == 1)
  <label class="check"><input name="${option.key()}" type="checkbox" value="${flag ? null : choices.get(0)}" data-option> ${label}</label>
@elseif(offered != null || !choices.isEmpty())
  <label>${label}
    <select id="${id}" name="${option.key()}" data-option required="${required}">
      @if(unset != null || !required)
        <option value="">${unset}</option>
      @endif
      @for(var choice : offered == null ? choices : offered)
        <option>${choice}</option>
      @endfor
    </select>
  </label>
@elseif(maxCount != null)
  <label>${label} <input name="${option.key()}" type="number" min="1" max="${maxCount}" placeholder="${unset}" data-option></label>
@else
  <label>${label} <input name="${option.key()}" maxlength="${maxLength}" placeholder="${unset}" data-option></label>
@endif
