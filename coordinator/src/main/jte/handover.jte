@param String origin
@param String leader
@param String key
@param String path
<!doctype html>
<html lang="en">
<head>
  @template.part.head(title = "Continue")
</head>
<body>
<main class="narrow">
  <h1 class="brand"><img src="/icon.svg" alt="" width="28" height="28">Rota</h1>
  <form class="card" method="post" action="${origin}/resume">
    <h2>${origin.isEmpty() ? "No leader with a console is known yet" : "Coordinator " + leader + " is the leader"}</h2>
    <input type="hidden" name="key" value="${key}">
    <input type="hidden" name="path" value="${path}">
    <p class="buttons"><button id="continue" class="primary" autofocus>${origin.isEmpty() ? "Try again" : "Continue on " + leader}</button></p>
  </form>
</main>
</body>
</html>
