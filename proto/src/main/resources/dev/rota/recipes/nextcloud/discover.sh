# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# Finds the parameters of a running installation: sh discover CONFIG PROBE WEB-SCRIPT CONTAINER-PHP STATE PHP ROOT URL PASSWORD-FILE
# The last four are empty unless they are configured. Without a password file, it keeps one in STATE, made from config.php.
config=$1 probe=$2 web=$3 container_php=$4 state=$5 php=${6:-php} root=$7 url=$8 secret=$9

fail() { echo "error: $*"; exit 1; }
setting() { printf '%s\n' "$settings" | sed -n "s/^$1=//p"; }
answers() { ROTA_HOST=$host "$php" -d allow_url_fopen=1 "$probe" "$url" 10 status.php </dev/null | grep -qE '"installed": ?true'; }

compose() { sh "$ROTA_COMPOSE" "$@"; }

# Under Compose, a web server in another service may stand in front of PHP-FPM.
addresses() {
  if [ -z "$ROTA_COMPOSE_SERVICE" ]; then
    setting address && echo http://127.0.0.1
  else
    name=$(setting address | sed 's/.* //; q')
    { echo 127.0.0.1 && compose services | grep -vxF "${database_service:-/}"; } | sed "s,.*,http://& ${name:-localhost},"
  fi
}

if [ -n "$ROTA_COMPOSE_SERVICE" ]; then
  php=$state/php
  cmp -s "$container_php" "$php" || { cp "$container_php" "$php.new" && chmod 700 "$php.new" && mv "$php.new" "$php"; } || exit 1
  paths=$(compose path /var/www/html /var/www/html/config) || exit 1
  root=$(printf '%s\n' "$paths" | sed 1q)
  # shellcheck disable=SC2034 # read by occ
  ROTA_ROOT=$root ROTA_CONFIG=$(printf '%s\n' "$paths" | sed 1d)
  printf '%s\n' "php=$php" "config=$ROTA_CONFIG"
elif [ -z "$root" ]; then
  for root in /var/www/nextcloud /var/www/html/nextcloud /var/www/html /srv/nextcloud /srv/www/htdocs/nextcloud ''; do
    if [ -f "$root/occ" ]; then break; fi
  done
  [ -n "$root" ] || fail "found no installation: set the parameter root"
fi
settings=$("$php" "$config" "$root" settings) || fail "$(id -un) cannot read the configuration in $root/config"

[ -z "$ROTA_COMPOSE_SERVICE" ] || database_service=$(compose named "$(setting server)") || exit 1

host=${ROTA_HOST:-}
if [ -n "$url" ]; then
  answers || fail "$url/status.php does not answer"
else
  while read -r url name && [ -n "$url" ]; do
    host=${ROTA_HOST:-$name}
    if answers; then break; fi
  done <<END
$(addresses)
END
  [ -n "$url" ] || fail "status.php does not answer on 127.0.0.1: start the web server, or set the parameter url"
fi
if [ -z "$ROTA_COMPOSE_SERVICE" ]; then
  # The units are listed while the site answers, so that of Nextcloud is among them.
  sh "$web" discover && answers || fail "status.php stopped answering"
fi
printf '%s\n' "root=$root" "url=$url" "host=$host" "log=$(setting log)" "database=$(setting type)" "database_service=${database_service:-}"

# A default that works stays, because backups and held rollouts rely on it.
case $(readlink -m "$(setting data)")/ in
  "$(readlink -m "$root/data")"/*) ;;
  *) printf 'data=%s\n' "$(setting data)" ;;
esac
if [ -d "$state/reloads" ] || ! { [ -w /var/lib/rota-nextcloud/reloads ] || [ -w /var/lib/rota-nextcloud ]; }; then
  echo "reloads=$state/reloads"
fi
if [ -z "$secret" ] && [ ! -e "$root/config/rota-dump.secret" ]; then
  secret=$state/database.secret
  # PHP's warnings precede the file's first line.
  credentials=$("$php" "$config" "$root" credentials | sed -nE '/^(\[client\]$|\*:)/,$p') && [ -n "$credentials" ] ||
    fail "cannot read the database's password from $root/config"
  if [ "$credentials" != "$(cat "$secret" 2>/dev/null)" ]; then
    (umask 077 && printf '%s\n' "$credentials" >"$secret.new") && sync "$secret.new" && mv "$secret.new" "$secret" || exit 1
  fi
  echo "database_password=$secret"
elif [ "$(setting type)" = pgsql ]; then
  exit 0 # the operator's password file may be for another connection
fi
printf 'database_name=%s\n' "$(setting database)"
