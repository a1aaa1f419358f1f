@param String name
@param String value
@if(!value.isEmpty())
  <div><dt>${name}</dt><dd>${value}</dd></div>
@endif
