@param String token
<!doctype html>
<html lang="en">
<head>
  @template.part.head(title = "Sign in")
</head>
<body>
<main class="narrow">
  <h1 class="brand"><img src="/icon.svg" alt="" width="28" height="28">Rota</h1>
  <form class="card" method="post" action="/sign-in">
    <h2>Sign in to the console</h2>
    <p>This link signs in one browser, as the operator who created it.</p>
    <input type="hidden" name="token" value="${token}">
    <p class="buttons"><button id="sign-in" class="primary" autofocus>Sign in</button></p>
  </form>
</main>
</body>
</html>
