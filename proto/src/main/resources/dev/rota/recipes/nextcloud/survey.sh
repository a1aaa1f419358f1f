# shellcheck shell=sh
# Refusals and warnings for a plan: sh survey PHP ROOT URL PROBE WEB-CONFIG WEB-SCRIPT WEB DATA
#   FACTS-SCRIPT CONFIG-SCRIPT KIND DATABASE SECRET STORAGE-SCRIPT PLACES-SCRIPT INVENTORY-SCRIPT INSTALLATION-SCRIPT ARGUMENT...
php=$1 root=$2 url=$3 probe=$4 web_config=$5 web_script=$6 web=$7 data=$8
shift 8
facts_script=$1 config_script=$2 kind=$3 database=$4 secret=$5 storage_script=$6 places=$7 inventory=$8
shift 8

# The web server in front of PHP, by the header Server. Another proxy may have added its own.
# shellcheck disable=SC2016 # PHP code
web_server() {
  headers=$("$php" -d allow_url_fopen=1 -r '$http = ["header" => "Host: " . (getenv("ROTA_HOST") ?: "localhost"), "follow_location" => 0, "timeout" => 4];
    echo implode("\n", @get_headers("$argv[1]/status.php", false, stream_context_create(["http" => $http])) ?: []);' -- "$url" </dev/null)
  for name in nginx apache caddy; do
    if printf '%s\n' "$headers" | grep -qi "^Server: $name"; then echo "web_server=$name" && return; fi
  done
}

if [ -n "$ROTA_COMPOSE_SERVICE" ]; then
  # Images of other makers keep the code elsewhere and upgrade it in their own way.
  image=$(sh "$ROTA_COMPOSE" image) && pid=$(sh "$ROTA_COMPOSE" pid) || exit 1
  if [ -z "${image##*linuxserver/*}" ] || { [ ! -e "/proc/${pid:-0}/root/usr/src/nextcloud" ] && [ -d "/proc/${pid:-0}/root/etc" ]; }; then
    echo "unsupported_installation=$image is not based on Nextcloud's own image; join it with --recipe compose.${ROTA_COMPOSE_SERVICE%%/*} --parameter compose=$ROTA_COMPOSE_SERVICE"
    exit 0
  fi
  if ! paths=$(sh "$ROTA_COMPOSE" path /var/www/html /var/www/html/config "$([ "$data" = "$root/data" ] && echo /var/www/html/data || echo "$data")" 2>&1); then
    printf '%s\n' "$paths" | sed -n 's/^error: /unsupported_installation=/p'
    exit 0
  fi
  case $data in /var/www/html/data | /var/www/html/data/*) ;; /var/www/html/*)
    echo "unsupported_installation=the image's entrypoint would delete the data directory $data; move it out of /var/www/html" ;;
  esac
  web_server
elif ! unsupported=$(sh "$@") || [ -n "$unsupported" ]; then
  printf '%s\n' "$unsupported"
  [ "${unsupported%%=*}" = unsupported_installation ]
  exit
else
  sh "$web_script" survey "$web" && "$php" "$web_config" survey "$root" || exit 1
fi
sh "$facts_script" "$php" "$root" "$config_script" "$web" "$kind" "$database" "$secret"
sh "$storage_script" inventory "$php" "$root" "$data" "$kind" "$database" "$secret" "$places" "$inventory"
# Only the shipped .htaccess sets this header for a static file.
# shellcheck disable=SC2016 # PHP code
"$php" -d allow_url_fopen=1 -r '$http = ["header" => "Host: " . (getenv("ROTA_HOST") ?: "localhost"), "follow_location" => 0, "timeout" => 4];
  $headers = implode("\n", @get_headers("$argv[1]/robots.txt", false, stream_context_create(["http" => $http])) ?: []);
  if (preg_match("/^Server: Apache/mi", $headers) && preg_match("/^X-Robots-Tag/mi", $headers)) { echo "\nhtaccess=used\n"; }' -- "$url" </dev/null
if ! sh "$ROTA_PROCESSES" "$root" workers >/dev/null; then
  echo "warning=a permanent occ worker runs: stop its unit before the rollout starts, and until it has ended"
fi
login=$("$php" -d allow_url_fopen=1 "$probe" "$url" 4) || { printf '%s\n' "$login"; exit 1; }
printf '%s\n' "$login" | sed -n '
  s/^blocked \(.*\)/warning=\1, so Rota cannot verify it. Let the node itself request that page, or check it after the rollout/p
  s/^broken \(.*\)/warning=\1. If it still fails at the end, the rollout is held with maintenance mode on/p'
