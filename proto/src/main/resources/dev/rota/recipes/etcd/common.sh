# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Functions that reach the etcd member, for the other scripts.
product=etcd
# shellcheck source-path=SCRIPTDIR source=../lib/server.sh
. "$ROTA_SERVER"

is_server() { grep -qsx etcd "/proc/$1/comm"; }

# A login costs a bcrypt hash, and all agents make several calls at once.
query_timeout=2s
[ -z "${ROTA_CREDENTIALS:-}" ] || query_timeout=4s

# ctl_at URL ARGUMENT...: the password goes into the environment, which other users cannot read.
ctl_at() (
  endpoint=$1
  shift
  export ETCDCTL_API=3
  if [ -n "$ROTA_CREDENTIALS" ]; then
    ETCDCTL_USER=$(cat "$ROTA_CREDENTIALS") || exit 1
    export ETCDCTL_USER
  fi
  case $endpoint in
    https:*) set -- ${ROTA_CACERT:+--cacert "$ROTA_CACERT"} ${ROTA_CERT:+--cert "$ROTA_CERT"} ${ROTA_KEY:+--key "$ROTA_KEY"} "$@" ;;
  esac
  etcdctl --endpoints "$endpoint" --dial-timeout "$query_timeout" "$@"
)

# Replaces the shell. On the host it runs as the agent, who may read the certificates.
etcdctl() {
  if in_compose; then passed='ETCDCTL_API ETCDCTL_USER ETCDCTL_USERNAME' && exec_as_user "$ROTA_BIN/etcdctl" "$@" </dev/null; fi
  exec "$ROTA_BIN/etcdctl" "$@"
}

ctl() { ctl_at "$ROTA_URL" "$@"; }

# query_at URL ARGUMENT...: logs in only if the member demands it. Older releases tell anyone their status and members.
query_at() {
  if [ -n "$ROTA_CREDENTIALS" ]; then
    if reply=$(ROTA_CREDENTIALS='' && ctl_at "$@" 2>&1); then
      echo "$reply" | grep -v '^{'
      return
    fi
    case $reply in *'etcdserver: '* | *'auth: '*) ;; *) echo "$reply" >&2 && return 1 ;; esac
  fi
  ctl_at "$@"
}

# status URL: prints the member's id, its version, the Raft term, and true if it leads. Minor versions differ in their columns.
status() {
  answer=$(query_at "$1" --command-timeout "$query_timeout" endpoint status) || return 1
  echo "$answer" | awk -F ', ' '{
    for (leader = 4; leader < NF && $leader !~ /^(true|false)$/; leader++) continue
    for (term = leader; term < NF && $term !~ /^[0-9]+$/; term++) continue
    print $2, $3, $term, $leader
  }'
}

answers() { status "$ROTA_URL"; }

# Prints the id, a client URL, the name and 'member' or 'learner' for each member. One that has never started has no URL, and its id as its name.
member_list() {
  list=$(query_at "$ROTA_URL" member list) || return 1
  echo "$list" | awk -F ', ' '{ sub(/,.*/, "", $5); print $1, ($5 == "" ? "-" : $5), ($3 == "" ? $1 : $3), ($6 == "true" ? "learner" : "member") }'
}

voters() { list=$(member_list) && echo "$list" | sed -n 's/ member$//p'; }
learners() { list=$(member_list) && echo "$list" | sed -n 's/ learner$//p'; }

# Prints yes or no. A client certificate may be a login of its own, but etcdctl ignores a user only while authentication is off.
authenticates() {
  if said=$(ROTA_CREDENTIALS='' && ctl --user rota-survey:none --command-timeout "$query_timeout" get --consistency s health 2>&1); then
    echo no
  else
    case $said in *'authentication failed'*) echo yes ;; *) fail "$said" ;; esac
  fi
}

# Prints the member's /version, because etcdctl does not print the cluster version.
versions() {
  set -- curl -q -fsS --noproxy '*' --max-time 4
  files=
  if in_compose; then
    find_server
    files=/proc/$server/root
    set -- nsenter --target "$server" --net "$@"
    # Only the container resolves the names of services.
    case $ROTA_URL in *//localhost:* | *//127.* | *//\[::1\]:*) ;; *) address=$(compose address) && set -- "$@" --connect-to "::$address:" || exit 1 ;; esac
  fi
  "$@" ${ROTA_CACERT:+--cacert "$files$ROTA_CACERT"} ${ROTA_CERT:+--cert "$files$ROTA_CERT"} ${ROTA_KEY:+--key "$files$ROTA_KEY"} "${ROTA_URL%/}/version"
}

# Prints the id, true if it leads, and the name of each voting member that answers at its URL.
running() {
  list=$(voters) || return 1
  echo "$list" | {
    while read -r id url name; do
      [ "$url" = - ] || status "$url" 2>/dev/null | awk -v id="$id" -v name="$name" '$1 == id { print id, $4, name }' &
    done
    wait
  } | sort
}

arguments() { words "$server" cmdline | tail -n +2; }
variables() { words "$server" environ; }
working_directory() { readlink "/proc/$server/cwd"; }

# The value of a flag on the member's command line.
flag() {
  arguments | awk -v name="$1" '
    wanted { value = $0; wanted = 0; next }
    { sub(/^--?/, "-") }
    $0 == "-" name { wanted = 1 }
    index($0, "-" name "=") == 1 { value = substr($0, length(name) + 3) }
    END { print value }'
}

variable() { variables | sed -n "s/^ETCD_$(echo "$1" | tr a-z- A-Z_)=//p"; }

# setting NAME [SECTION]: a configuration file replaces all flags and variables, and a flag precedes its variable.
setting() {
  if [ -n "$file" ]; then
    awk -v name="$1:" -v wanted="${2:+$2:}" '
      /^[^ \t#]/ { section = "" }
      $1 == name && section == wanted { sub(/^[^:]*:[ \t]*/, ""); sub(/(^|[ \t]+)#.*|[ \t\r]+$/, ""); gsub(/["\047]/, ""); print; exit }
      /^[^ \t#]/ { section = $1 }' "$file"
  else
    value=$(flag "$1")
    echo "${value:-$(variable "$1")}"
  fi
}

absolute() { case $1 in /* | "") echo "$1" ;; *) echo "$(working_directory)/$1" ;; esac }

# Sets $file to the configuration file of $server, or to nothing.
find_configuration() {
  file=
  file=$(absolute "$(setting config-file)")
  in_compose && [ -n "$file" ] || return 0
  if [ -n "$server" ]; then file=/proc/$server/root$file; else file=$(compose path "$file"); fi
}

data_directory() { data=$(setting data-dir) && absolute "${data:-$ROTA_MEMBER.etcd}"; }
