# shellcheck shell=sh
# Finds the server's process, settings and files. Sourced by the other scripts.

# Discovery sees only configured parameters.
root=${ROTA_ROOT:-/opt/mattermost} unit=${ROTA_UNIT:-mattermost}

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

in_compose() { [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; }
compose() { sh "$ROTA_COMPOSE" "$@"; }

# field NAME LINES: the last value of NAME=VALUE.
field() { printf '%s\n' "$2" | sed -n "s/^$1=//p" | tail -n 1; }

# is_on PARAMETER VALUE
is_on() {
  case $(printf %s "$2" | tr '[:upper:]' '[:lower:]') in
    yes | true | on) ;;
    no | false | off | '') return 1 ;;
    *) fail "the parameter $1 is '$2'; set it to yes or no" ;;
  esac
}

# at_least VERSION MINIMUM: a version may lack its trailing zeros.
at_least() { printf '%s\n' "$2" "$1.0.0" | sort -C -V; }

unit_property() {
  properties=$(systemctl "--property=$1" show -- "$unit") || fail "cannot query the unit $unit"
  printf '%s\n' "$properties" | sed -n "s/^$1=//p"
}

# Before 5.0 the program was called platform.
server_program() { if [ -e "$root/bin/mattermost" ]; then echo "$root/bin/mattermost"; else echo "$root/bin/platform"; fi; }

# release_directory VERSION: where the release that is to be installed is unpacked.
release_directory() {
  if [ -n "$ROTA_PACKAGE" ]; then
    program=$(find "$root.rota/staged/" -type f -path '*/bin/mattermost' -print -quit)
    set -- "$1" "${program%/bin/mattermost}"
  elif [ -d "$ROTA_RELEASES/$1" ]; then
    set -- "$1" "$ROTA_RELEASES/$1/mattermost"
  else
    set -- "$1" "$root.rota/kept/$1/mattermost"
  fi
  [ -d "$2" ] || fail "release $1 is not staged, or has no directory mattermost"
  echo "$2"
}

runs_server() {
  for candidate in "/proc/$1/exe" "$(tr '\0' '\n' <"/proc/$1/cmdline" | head -n 1)"; do
    [ "$(readlink -m -- "$candidate")" != "$(readlink -m "$(server_program)")" ] || return 0
  done
  return 1
} 2>/dev/null

# The unit's main process, unless that is a wrapper around the server. Empty if nothing runs.
server_pid() {
  if in_compose; then compose pid || exit 1; return; fi
  main=$(unit_property MainPID) || exit 1
  [ "$main" != 0 ] || return 0
  for pid in $main $(grep -lszE '(^|/)(mattermost|platform)$' /proc/[0-9]*/cmdline | cut -d / -f 3); do
    if runs_server "$pid" && cmp -s "/proc/$pid/cgroup" "/proc/${main:-$pid}/cgroup"; then echo "$pid" && return; fi
  done
  echo "$main"
}

unit_environment() {
  if in_compose; then compose environment || exit 1; return; fi
  assignments=$(unit_property Environment) && files=$(unit_property EnvironmentFiles) || exit 1
  printf %s "$assignments" | xargs printf '%s\n' || exit 1
  printf '%s\n' "$files" | while read -r file; do
    file=${file% (ignore_errors=*}
    [ ! -e "$file" ] || sed -E "s/^[[:space:]]+//; s/^([^=]*=)[\"'](.*)[\"'][[:space:]]*\$/\\1\\2/" "$file" || exit 1
  done
}

# Sets pid, environment, and store: the configuration file, or the data source of the database that holds the configuration.
inspect_server() {
  pid=$(server_pid) || exit 1
  environment=$(tr '\0' '\n' 2>/dev/null <"/proc/${pid:-0}/environ") || environment=$(unit_environment) ||
    fail "cannot read the environment of the unit $unit; run the agent as root"
  arguments=$(tr '\0' '\n' 2>/dev/null <"/proc/${pid:-0}/cmdline") || arguments=
  store=$(printf '%s\n' "$arguments" | sed -nE '/^(-c|--config)$/{n;p;d;}; s/^(--config=|-c=?)//p' | tail -n 1)
  : "${store:=$(field MM_CONFIG "$environment")}" "${store:=config.json}"
  if in_compose; then
    case $store in *://*) ;; /*) store=/proc/${pid:-0}/root$store ;; *) store=/proc/${pid:-0}/root/mattermost/config/$store ;; esac
  fi
  case $store in /* | *://*) return ;; esac
  for directory in "/proc/${pid:-0}/cwd/config" "$root/config" "/proc/${pid:-0}/cwd" "$root"; do
    if [ -f "$directory/$store" ]; then store=$(readlink -f "$directory/$store") && return; fi
  done
  store=$root/config/$store
}

read_configuration() {
  case $store in
    *://*) echo 'SELECT Value FROM Configurations WHERE Active;' | server_sql "${store%%://*}" "$store" ;;
    *) as_server cat -- "$store" ;;
  esac || fail "cannot read the server's configuration"
}

# setting SECTION NAME: the environment overrides the configuration. Empty if neither has it. A caller may have read it into $configuration.
setting() {
  value=$(field "$(echo "MM_$1_$2" | tr '[:lower:]' '[:upper:]')" "$environment")
  if [ -n "$value" ]; then printf '%s\n' "$value" && return; fi
  json=${configuration:-$(read_configuration)} || exit 1
  printf '%s\n' "$json" | LC_ALL=C awk -v wanted="$1.$2" -f "$ROTA_SETTING_AWK"
}

# The server's user chooses the paths and addresses in its settings, so they are not opened as root. Peer authentication needs this too.
as_server() {
  if [ "$(id -u)" = 0 ] && ! in_compose; then
    if [ -n "$pid" ]; then account=$(awk '$1 == "Uid:" { print $3 }' "/proc/$pid/status"); else account=$(unit_property User); fi || return
    set -- setpriv --reuid "$(id -u "${account:-0}")" --regid "$(id -g "${account:-0}")" --init-groups -- "$@"
  fi
  "$@"
}

# server_sql DRIVER DATA-SOURCE: runs standard input with the server's own connection. No password appears in a command line.
server_sql() (
  variables=$(printf '%s\n' "$2" | LC_ALL=C awk -v driver="$1" -f "$ROTA_DATA_SOURCE_AWK") || fail "cannot parse the server's data source"
  for name in $(env | sed -nE 's/^((PG|MYSQL_)[A-Z_]*)=.*/\1/p'); do unset "$name"; done
  while IFS= read -r variable; do [ -z "$variable" ] || export "${variable?}"; done <<EOF
PGHOST=localhost
$(printf '%s\n' "$environment" | grep -E '^(PG[A-Z]+|HOME)=')
$variables
EOF
  cd "$root" || exit 1
  if [ "$1" = mysql ]; then
    # From 11.4, MariaDB's client requires verified TLS unless told otherwise. The server does only if its data source says so.
    unverified=
    if [ -z "${MYSQL_VERIFY:-}" ] && mysql --version </dev/null 2>&1 | grep -q MariaDB; then unverified=--skip-ssl-verify-server-cert; fi
    as_server mysql --no-defaults ${unverified:+"$unverified"} --batch --raw --skip-column-names --local-infile=0 --connect-timeout=10 ${MYSQL_TLS:+--loose-ssl} \
      "--protocol=$MYSQL_PROTOCOL" "--user=$MYSQL_USER" "--database=$MYSQL_DATABASE"
  elif [ -n "${ROTA_DATABASE_SERVICE:-}" ]; then
    # shellcheck disable=SC2046 # variable names are words
    compose service "$ROTA_DATABASE_SERVICE" $(env | sed -nE 's/^(PG[A-Z]*)=.*/--env \1/p') -- psql -X -w -q -A -t -v ON_ERROR_STOP=1
  else
    export PGAPPNAME=rota PGCONNECT_TIMEOUT=10
    as_server psql -X -w -q -A -t -v ON_ERROR_STOP=1
  fi
)
