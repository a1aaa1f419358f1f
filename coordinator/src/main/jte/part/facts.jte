@import com.google.common.collect.Multimap
@param Multimap<String, String> all
@for(var name : all.keySet())
  <div><dt>${name}</dt><dd class="lines">${String.join("\n", all.get(name))}</dd></div>
@endfor
