@import static dev.rota.coordinator.web.view.Formats.*
@param String message
@param boolean denied
@param String provider
<!doctype html>
<html lang="en">
<head>
  @template.part.head(title = denied ? "Sign in" : "Not available")
</head>
<body>
<main class="narrow">
  <h1 class="brand"><img src="/icon.svg" alt="" width="28" height="28">Rota</h1>
  <section class="card">
    <h2 id="signed-out">${sentence(message)}</h2>
    @if(denied)
      @if(!provider.isEmpty())
        <p class="buttons"><a id="provider" class="button primary" href="${provider}">Sign in with your account</a></p>
      @endif
      <p>To sign in${provider.isEmpty() ? "" : " with a certificate"}, run this command and open the link that it prints:</p>
      <code class="command">rota console</code>
    @else
      <p>Go back and try again.</p>
    @endif
  </section>
</main>
</body>
</html>
