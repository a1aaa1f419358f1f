@param String title
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Rota</title>
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/console.css">
