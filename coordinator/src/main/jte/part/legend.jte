<ul class="legend">
  <li class="prepare">prepare, clean up</li><li class="out">take out</li><li class="change">install</li><li class="in">return to service</li><li class="gate">gate</li>
  <li class="back">rollback</li><li class="held">held</li><li class="failed">failed, unavailable</li><li class="up">available</li><li class="unwatched">not probed</li>
</ul>
