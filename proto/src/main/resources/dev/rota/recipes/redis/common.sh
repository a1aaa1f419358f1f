# shellcheck shell=sh disable=SC2034 # the variables are read by lib/server.sh and node.sh
# Functions that read the configuration files and reach the servers and Sentinels.
product=${ROTA_FLAVOUR:-redis}
if [ -z "$ROTA_FLAVOUR" ] && systemctl --quiet is-active valkey-server; then product=valkey; fi
ROTA_USER=$product ROTA_PID='' ROTA_LOG=''
# shellcheck source-path=SCRIPTDIR source=../lib/server.sh
. "$ROTA_SERVER"
server_file=/etc/$product/$product.conf
sentinel_file=/etc/$product/sentinel.conf

# The directives of a file and of those that it includes.
directives() {
  sed -E 's/^[[:space:]]+|[[:space:]]+$//g; /^(#|$)/d' "$1" | while read -r name rest; do
    if [ "$name" = include ]; then
      for included in $(echo "$rest" | tr -d "\"'"); do directives "$included"; done
    else
      printf '%s %s\n' "$name" "$rest"
    fi
  done
}

# setting DIRECTIVES PATTERN: the unquoted value of the last directive that starts with the pattern.
setting() {
  printf '%s\n' "$1" | LC_ALL=C awk -v name="^$2 +" '
    match(tolower($0), name) { value = substr($0, RLENGTH + 1) }
    function digit(at) { return index("0123456789abcdef", tolower(substr(value, at, 1))) - 1 }
    END {
      quote = substr(value, 1, 1)
      if (quote != "\"" && quote != "\047") { print value; exit }
      for (i = 2; (c = substr(value, i, 1)) != quote && c != ""; i++) {
        if (c == "\\" && (quote == "\"" || substr(value, i + 1, 1) == quote)) {
          c = substr(value, ++i, 1)
          if (c == "x") { c = sprintf("%c", 16 * digit(i + 1) + digit(i + 2)); i += 2 } else if (c == "t") c = "\t"
        }
        printf "%s", c
      }
    }'
}

# own_address DIRECTIVES PORT: where the local process listens, as HOST PORT.
own_address() {
  bind=$(setting "$1" bind) port=$(setting "$1" port)
  bind=${bind%% *}
  case ${bind#-} in '' | '*' | 0.0.0.0) bind=127.0.0.1 ;; '::*' | ::) bind=::1 ;; esac
  echo "${bind#-} ${port:-$2}"
}

read_files() {
  [ -r "$server_file" ] || fail "cannot read $server_file"
  server_conf=$(directives "$server_file")
  sentinel_conf=$([ ! -e "$sentinel_file" ] || directives "$sentinel_file")
}

read_files
own_server=$(own_address "$server_conf" 6379)
own_sentinel=$(own_address "$sentinel_conf" 26379)
monitor=$(setting "$sentinel_conf" 'sentinel monitor')
group=${monitor%% *}

clustered() { [ "$(setting "$server_conf" cluster-enabled)" = yes ]; }

# Without requirepass, the accounts are those that Sentinel uses.
server_user='' server_password=$(setting "$server_conf" requirepass)
[ -n "$server_password" ] ||
  server_user=$(setting "$sentinel_conf" 'sentinel auth-user [^ ]+') server_password=$(setting "$sentinel_conf" 'sentinel auth-pass [^ ]+')
if [ -n "$ROTA_CREDENTIALS" ]; then
  login=$(cat "$ROTA_CREDENTIALS")
  server_user=${login%%:*} server_password=${login#*:}
fi
sentinel_user='' sentinel_password=$(setting "$sentinel_conf" requirepass)
[ -n "$sentinel_password" ] ||
  sentinel_user=$(setting "$sentinel_conf" 'sentinel sentinel-user') sentinel_password=$(setting "$sentinel_conf" 'sentinel sentinel-pass')

# call USER PASSWORD 'HOST PORT'|SOCKET WORD...: the password goes into the environment, which other users cannot read.
# Without words, it runs the lines of the file $commands.
call() (
  user=$1 at=$3
  if [ -n "$2" ]; then export REDISCLI_AUTH="$2"; else unset REDISCLI_AUTH; fi
  shift 3
  asked=${1:-}
  case $at in /*) set -- -s "$at" "$@" ;; *) set -- -h "${at% *}" -p "${at#* }" "$@" ;; esac
  reply=$(timeout "${patience:-2}" "$product-cli" -e --raw ${user:+--user "$user"} "$@" 2>&1 <"${commands:-/dev/null}") ||
    fail "${at% *}:${at#* } fails '$asked': ${reply:-no answer}"
  printf '%s\n' "$reply" | tr -d '\r'
)

server_at() { call "$server_user" "$server_password" "$@"; }
sentinel_at() { call "$sentinel_user" "$sentinel_password" "$@"; }
cli() { server_at "$own_server" "$@"; }
sentinel() { sentinel_at "$own_sentinel" "$@"; }
config() { cli config get "$1" | sed -n 2p; }

# field INFO NAME. Valkey also reports the version of Redis that it imitates.
field() { printf '%s\n' "$1" | sed -n "s/^$2://p"; }
release_of() { field "$1" "${product}_version"; }

ip_of() { case $1 in *:*) echo "$1" ;; *[!0-9.]*) getent ahosts "$1" | awk '{ print $1; exit }' ;; *) echo "$1" ;; esac; }

# known PATTERN: the addresses in Sentinel's directives of that kind. Sentinel keeps its file current, and it can be read while Sentinel is dead.
known() {
  printf '%s\n' "$sentinel_conf" | awk -v kind="^($1)\$" '$1 == "sentinel" && $2 ~ kind { print $4, $5 }' | tr -d '"' |
    while read -r host port; do echo "$(ip_of "$host") $port"; done | sort -u
}

# Prints ADDRESS PORT RELEASE RUN_ID OFFSET SOURCE for each server that answers. SOURCE is 'primary', 'unlinked' or the address that it follows.
states() {
  known 'monitor|known-replica|known-slave' | {
    while read -r address; do
      {
        info=$(patience=2 && server_at "$address" info server replication 2>/dev/null) || exit 0
        case $(field "$info" role):$(field "$info" master_link_status) in
          master:*) source=primary ;;
          *:up) source=$(ip_of "$(field "$info" master_host)") ;;
          *) source=unlinked ;;
        esac
        echo "$address $(release_of "$info") $(field "$info" run_id) $(field "$info" master_repl_offset) $source"
      } &
    done
    wait
  } | sort
}

# named_by 'HOST PORT': the address of the primary, according to that Sentinel.
named_by() { named=$(sentinel_at "$1" sentinel get-master-addr-by-name "$group") && ip_of "$(echo "$named" | head -n 1)"; }

# newer A B: whether release A belongs to a newer series than B.
newer() { [ "${1%.*}" != "${2%.*}" ] && [ "$(printf '%s\n' "$1" "$2" | sort -V | tail -n 1)" = "$1" ]; }

# unit_options server|sentinel: the unit's options, as directives.
unit_options() { systemctl show --property ExecStart --value -- "$product-$1" | sed 's/.*argv\[\]=//; s/ ; .*//; s/ --/\n/g' | sed 1d; }

# agree SETTING RUNNING CONFIGURED
agree() {
  [ -n "$2" ] || fail "the server does not report $1"
  [ "$2" = "$3" ] ||
    unsupported "$1 is $2 in the running server and $3 in its configuration, so a restart could lose data. Use CONFIG SET, or edit $server_file"
}

# A server loads only the files that its configuration names, and starts empty if they are missing. The unit's options override the file.
persistence() {
  configured=$(printf '%s\n' "$server_conf" "$(unit_options server)")
  for default in appendonly=no dbfilename=dump.rdb appenddirname=appendonlydir appendfilename=appendonly.aof; do
    name=${default%=*}
    value=$(setting "$configured" "$name")
    [ "$name" != appendonly ] || value=$(echo "$value" | tr '[:upper:]' '[:lower:]')
    agree "$name" "$(config "$name")" "${value:-${default#*=}}"
  done
  value=$(setting "$configured" dir)
  case $value in /*) agree dir "$(config dir)" "$(readlink -m "$value")" ;; esac
  case $(printf '%s\n' "$configured" | grep -iE '^save( |$)' | tail -n 1) in '' | *[0-9]*) value=on ;; *) value=off ;; esac
  running=$(cli config get save)
  case $running in *[0-9]*) agree save on "$value" ;; *) agree save off "$value" ;; esac
}

# The same as 'rewrites' in the recipe.
state_lines='^\s*(replicaof\s|slaveof\s|sentinel\s+(monitor|myid|known-\S+|\S+-epoch)\s|# Generated by CONFIG REWRITE)'

# state_of FILE: the lines that a failover changes, without the quorum.
state_of() { grep -E "$state_lines" "$1" | sed -E '/^#/d; s/^(sentinel monitor .*) \S+$/\1/' | sort; }

# Comparisons of the files wait for each other and for a handover.
lock_files() { mkdir -p "$ROTA_STATE" && exec 9>"$ROTA_STATE/files.lock" && flock 9; }

# For lib/server.sh, which handles the unit in $ROTA_UNIT.
is_server() { true; }
answers() { case $ROTA_UNIT in *-sentinel) sentinel ping ;; *) cli info server ;; esac; }
