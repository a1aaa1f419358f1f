# shellcheck shell=sh
# The survey's facts about PHP, the database and the apps: sh facts PHP ROOT CONFIG-SCRIPT WEB KIND DATABASE SECRET
# As in the census, occ does not run. What cannot be determined is left out, so that the plan asks.
php=$1 root=$2 web=$4 database=$6 secret=$7
case $5 in pgsql) type=postgresql ;; sqlite) type=sqlite ;; *) type=mysql ;; esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"

fail() { exit 0; }
value() { printf '%s\n' "$found" | sed -n "s/^$1=//p"; }

found=$("$php" "$3" "$root" facts </dev/null) || fail
echo "imaginary=$(value imaginary)"
# The web server may run another PHP than the command line.
case $web in php[0-9]*) [ -z "${web##php"$(value php)"-*}" ] ;; esac && echo "php=$(value php)"

server=none version=''
if [ "$type" != sqlite ]; then
  if [ "$type" = mysql ]; then query='SELECT version();'; else query='SHOW server_version;'; fi
  version=$(echo "$query" | database_sql 2>/dev/null) || fail
  case $version in *MariaDB*) server=mariadb ;; *) server=$type ;; esac
fi
for name in postgresql mariadb mysql; do
  if [ "$name" = "$server" ]; then echo "$name=$(echo "${version%%[!0-9.]*}" | cut -d . -f 1,2)"; else echo "$name=none"; fi
done

# Under Compose, the host's sqlite3 would leave files that the container's user cannot write.
if [ -n "${ROTA_COMPOSE_SERVICE:-}" ] && [ "$type" = sqlite ]; then
  states=$("$php" "$root/occ" app:list --no-interaction </dev/null | sed -n '/^Disabled/q; s/^  - \([^:]*\).*/enabled \1/p')
else
  prefix=$(value prefix | tr -cd 'A-Za-z0-9_')
  states=$(database_sql 2>/dev/null <<END | tr '|\t' '  '
SELECT 'enabled', appid FROM ${prefix}appconfig WHERE configkey = 'enabled' AND configvalue <> 'no';
SELECT 'remembered', configkey FROM ${prefix}appconfig WHERE appid = 'rota';
END
  )
fi
{ printf '%s\n' "$states" && value app | sed 's/^/app /'; } | awk '
  $1 == "enabled" { enabled[$2] }
  $1 == "remembered" { remembered[$2] }
  $1 == "app" { split($2, fields, "|") }
  $1 == "app" && (fields[1] in enabled) && fields[2] != "" { print "add_on=" fields[1] "|" fields[2] "|" }
  $1 == "app" && !(fields[1] in enabled) && (fields[1] in remembered) {
    print "warning=the app " fields[1] " has been disabled since an upgrade" (fields[3] ? ", so its users cannot log in" : "") \
      "; install a compatible version and enable it, or remove it"
  }'
