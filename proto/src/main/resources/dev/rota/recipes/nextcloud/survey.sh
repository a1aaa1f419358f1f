# shellcheck shell=sh
# Refusals and warnings for a plan: sh survey PHP ROOT URL PROBE WEB-CONFIG WEB-SCRIPT WEB DATA INSTALLATION-SCRIPT ARGUMENT...
php=$1 root=$2 url=$3 probe=$4 web_config=$5 web_script=$6 web=$7 data=$8
shift 8

if [ -n "$ROTA_COMPOSE_SERVICE" ]; then
  if ! paths=$(sh "$ROTA_COMPOSE" path /var/www/html /var/www/html/config "$([ "$data" = "$root/data" ] && echo /var/www/html/data || echo "$data")" 2>&1); then
    printf '%s\n' "$paths" | sed -n 's/^error: /unsupported_installation=/p'
    exit 0
  fi
  case $data in /var/www/html/data | /var/www/html/data/*) ;; /var/www/html/*)
    echo "unsupported_installation=the image's entrypoint would delete the data directory $data; move it out of /var/www/html" ;;
  esac
elif ! unsupported=$(sh "$@") || [ -n "$unsupported" ]; then
  printf '%s\n' "$unsupported"
  [ "${unsupported%%=*}" = unsupported_installation ]
  exit
else
  sh "$web_script" survey "$web" && "$php" "$web_config" survey "$root" || exit 1
fi
if grep -qszE '^(taskprocessing|background-job):worke[r]$' /proc/[0-9]*/cmdline; then
  echo "warning=a permanent occ worker runs: stop its unit before the rollout starts, and until it has ended"
fi
login=$("$php" -d allow_url_fopen=1 "$probe" "$url" 4) || { printf '%s\n' "$login"; exit 1; }
printf '%s\n' "$login" | sed -n '
  s/^blocked \(.*\)/warning=\1, so Rota cannot verify it. Let the node itself request that page, or check it after the rollout/p
  s/^broken \(.*\)/warning=\1. If it still fails at the end, the rollout is held with maintenance mode on/p'
