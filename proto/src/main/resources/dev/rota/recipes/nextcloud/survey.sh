# shellcheck shell=sh
# Refusals and warnings for a plan: sh survey PHP ROOT URL LOGIN-PROBE WEB-CONFIG INSTALLATION-SCRIPT ARGUMENT...
php=$1 root=$2 url=$3 probe=$4 web_config=$5
shift 5

if ! unsupported=$(sh "$@") || [ -n "$unsupported" ]; then
  printf '%s\n' "$unsupported"
  [ "${unsupported%%=*}" = unsupported_installation ]
  exit
fi
"$php" "$web_config" survey "$root" || exit 1
login=$("$php" -d allow_url_fopen=1 "$probe" "$url" 4) || { printf '%s\n' "$login"; exit 1; }
printf '%s\n' "$login" | sed -n '
  s/^blocked \(.*\)/warning=\1, so Rota cannot verify it. Let the node itself request that page, or check it after the rollout/p
  s/^broken \(.*\)/warning=\1. If it still fails at the end, the rollout is held with maintenance mode on/p'
