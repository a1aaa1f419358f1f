# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh configuration COMMAND: lists and validates the files, and compares them with the running server and Sentinel.
# Redis has no command that checks a file, and a failover rewords it. So a trial process reads the files, and its settings are compared.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
umask 077
cd /

# choose server|sentinel
choose() {
  kind=$1 record=$ROTA_STATE/$1
  if [ "$kind" = server ]; then file=$server_file conf=$server_conf; else file=$sentinel_file conf=$sentinel_conf; fi
  options=$(unit_options "$kind")
  conf=$(printf '%s\n' "$conf" "$options")
  directory=$(setting "$conf" dir)
  directory=$(readlink -m "${directory:-/}")
}

process() { systemctl show --property MainPID --value -- "$product-$kind"; }

# path_of SETTING...
path_of() {
  for name in "$@"; do
    value=$(setting "$conf" "$name")
    case $value in '') ;; /*) echo "$value" ;; *) echo "$directory/$value" ;; esac
  done
}

# includes FILE: the patterns of the files that it includes, at any depth.
includes() {
  sed -nE "s/^\s*include\s+[\"']?(\/[^\"'[:space:]]+).*/\1/Ip" "$1" | while read -r pattern; do
    echo "$pattern"
    for included in $pattern; do [ ! -f "$included" ] || includes "$included"; done
  done
}

sources() { echo "$file" && includes "$file" && path_of aclfile; }

list() {
  echo "process=$(process)"
  sources | sed 's/^/file=/'
  port=$(setting "$conf" tls-port)
  [ "${port:-0}" != 0 ] || return 0
  path_of tls-ca-cert-file tls-dh-params-file | sed 's/^/file=/'
  for use in tls tls-client; do echo "certificate=$(path_of "$use-cert-file" "$use-key-file" | paste -sd '|' -)"; done
  echo "endpoint=$(own_address "$conf" - | cut -d ' ' -f 1):$port"
}

# trial [DIRECTIVES]: starts a process with the files, in an empty directory and without a network. It ends with the calling subshell.
trial() {
  scratch=$(exec_as_user mktemp -d "/tmp/rota-$product.XXXXXX")
  log=$(mktemp)
  trap 'kill "${child:-}" 2>/dev/null || true; wait; rm -rf "$scratch" "$log"' EXIT
  trap 'exit 1' HUP INT TERM
  printf '%s\n' "$conf" | tr -d "\"'" | awk '$1 ~ /^(aclfile|loadmodule|tls-.*-(file|dir))$/ && $2 ~ /^[^\/]/ { print $2 }' |
    (exec_as_user env -C "$directory" xargs -r cp -rL --parents -t "$scratch") 2>/dev/null || true
  extra=${1:-}
  set -- "$file" -
  if [ "$kind" = sentinel ]; then
    # Without an id, Sentinel rewrites this copy at once. It must run no script, and cannot resolve a name.
    printf '%s\n' "$sentinel_conf" | sed -E '/^sentinel (myid|known-|\S+-script )/Id; s/^(sentinel monitor\s+\S+\s+)\S+/\1127.0.0.1/I' |
      (exec_as_user tee "$scratch/conf") >/dev/null
    set -- "$scratch/conf" --sentinel -
  fi
  printf '%s\n' "$options" "$extra" "dir $scratch" "unixsocket $scratch/socket" 'bind *' 'logfile ""' 'pidfile ""' 'syslog-enabled no' 'loglevel notice' \
    'maxclients 16' 'cluster-enabled no' 'replicaof no one' 'daemonize no' 'supervised no' 'shutdown-on-sigterm nosave now force' |
    timeout -k 1 10 unshare --net setpriv --reuid "$product" --regid "$(id -g "$product")" --init-groups "$product-server" "$@" >"$log" 2>&1 &
  child=$!
  until grep -qiE 'ready to accept|Sentinel ID is' "$log"; do
    # Redis quotes the faulty line, which may have a password.
    [ -e "/proc/$child/exe" ] || fail "$product-$kind does not start with $file: $(grep -vE '^$| \* |FATAL CONFIG|WARNING|Reading |Server initialized|Configuration loaded' "$log" | tail -n 2 |
      sed -E "s/^[^']*>>> +'((sentinel )?[a-zA-Z0-9_.-]*).*/\1:/; s/^[0-9]+:[A-Z] [^#]*# //; s/ '.*'//" | paste -sd ' ' -)"
    sleep 0.02
  done
}

# What a trial overrides is read from the text. These are the defaults.
overridden='unixsocket=,bind=* -::*,logfile=,pidfile=,syslog-enabled=no,loglevel=notice,maxclients=10000,cluster-enabled=no,shutdown-on-sigterm=default'

# The following functions print settings as NAME, a tab and the value.
as_settings() {
  sed -E 's/^sentinel monitor (\S+) .* /sentinel-monitor\t\1\nquorum\t/; t; s/ sanitize-payload//; s/^(user \S+|sentinel \S+|\S+) */\1\t/' |
    case $("$product-cli" --version) in
      # This series prints a user's rules in a different order in each process.
      *' 7.0.'*) awk '$1 == "user" { for (i = 3; i <= NF; i++) print "user " $2 "\t" $i; next } 1' | sort ;;
      *) cat ;;
    esac
}

# settings_at ADDRESS. The wildcard leaves out hidden settings.
settings_at() {
  # shellcheck disable=SC2046 # one word for each name
  values=$(server_at "$1" config get '*' $(printf '%s\n' "$conf" | grep -oE '^[a-z0-9.-]+') && echo .) && users=$(server_at "$1" acl list) || exit 1
  printf '%s\n' "${values%?.}" | paste - - | grep -vE '^(\S*(slave|ziplist)\S*|replicaof|daemonize|supervised)\s' | sort
  printf '%s\n' "$users" | as_settings
}

# configured [DIRECTIVES]
configured() (
  trial "$@"
  if [ "$kind" = server ]; then
    found=$(settings_at "$scratch/socket") || fail "the agent's account does not work with $file"
  else
    found=$({
      (exec_as_user cat "$scratch/conf") | grep -vE '^(#|$|sentinel (myid|\S+-epoch) |daemonize|supervised)' | sort |
        sed -E 's/^sentinel (down-after-milliseconds|failover-timeout|parallel-syncs) \S+/\1/'
      path_of aclfile | xargs -r cat | sha256sum | sed 's/^/users /'
    } | as_settings)
    for default in down-after-milliseconds=30000 failover-timeout=180000 parallel-syncs=1; do
      printf '%s\n' "$found" | grep -q "^${default%=*}" || echo "$default" | tr '=' '\t'
    done
  fi
  printf '%s\n' "$found" | grep -vE "^(dir|$(echo "$overridden" | sed 's/=[^,]*//g; s/,/|/g'))\s"
  echo "$overridden" | tr , '\n' | while IFS='=' read -r name default; do
    value=$(setting "$(printf '%s\n' "$conf" "$@")" "$name" | tr -s ' \t' ' ')
    printf '%s\t%s\n' "$name" "${value:-$default}"
  done
  printf 'dir\t%s\n' "$directory"
  printf '%s\n' "$conf" | grep -iE '^(rename-command|loadmodule|sentinel \S+-script) ' | tr -d "\"'" | tr -s ' ' | sort -u | as_settings
)

running() {
  if [ "$kind" = server ]; then
    settings_at "$own_server"
  else
    sentinel sentinel master "$group" | paste - - | grep -E '^(quorum|down-after-milliseconds|failover-timeout|parallel-syncs)\s'
  fi
}

# before_start FILE...: whether none has changed since the process started.
before_start() {
  started=$(systemctl show --timestamp=us+utc --property ExecMainStartTimestamp --value -- "$product-$kind")
  [ -n "$started" ] && [ -z "$(find -L "$@" -newerct "$started" 2>/dev/null)" ]
}

# Sets $edited and $unsaved to the names of the settings that differ, by whether the files or the process have changed.
# $record.read has each setting as the files had it when it was last in effect. It also stands in for those that a process does not report.
compare() {
  configured >"$record.next"
  cmp -s "$record.next" "$record.files" || mv "$record.next" "$record.files"
  running >"$record.running"
  if [ ! -e "$record.read" ]; then first=1 && : >"$record.read"; else first=0; fi
  # shellcheck disable=SC2046 # the patterns are expanded
  if [ "$action" = started ] || before_start "$record.files" || before_start $(sources); then cp "$record.files" "$record.read"; fi
  differences=$(awk -F '\t' -v first="$first" -v kind="$kind" -v next_read="$record.next" '
    { names[$1]; at = (FILENAME == ARGV[1] ? "files" : FILENAME == ARGV[2] ? "running" : "read"); lines[at, $1] = lines[at, $1] $0 "\n" }
    END {
      for (name in names) {
        files = lines["files", name]; running = lines["running", name]; read = lines["read", name]
        if (running == "" && !(kind == "server" && name ~ /^user /)) running = first ? files : read
        if (files == running) read = files; else print (files == read ? "unsaved=" : "edited=") name
        printf "%s", read >next_read
      }
    }' "$record.files" "$record.running" "$record.read")
  mv "$record.next" "$record.read"
  edited=$(echo "$differences" | sed -n 's/^edited=//p' | sort)
  unsaved=$(echo "$differences" | sed -n 's/^unsaved=//p' | sort)
  keep_edit
}

# A failover makes every host rewrite its files from memory. The copy of an edited file stays if that has dropped the edit.
keep_edit() {
  if [ -e "$record.edited" ] && [ "$(state_of "$record.edited")" != "$(state_of "$file")" ] && [ "$action" != started ] &&
    grep -qvxFf "$record.files" "$record.pending"; then
    mv "$record.edited" "$record.dropped-$(date +%Y%m%dT%H%M%S)"
  elif [ -z "$edited" ]; then
    rm -f "$record.edited"
  fi
  [ -n "$edited" ] || return 0
  grep -vxFf "$record.read" "$record.files" >"$record.pending" || true
  (exec_as_user cat "$file") >"$record.edited"
}

status() {
  compare
  if [ -n "$edited" ]; then
    echo "$edited" | sed 's/^/restart=/'
  else
    for path in $(sources); do echo "active=$path"; done
  fi
}

# Rota saves nothing itself: a running value may be meant to be temporary, and CONFIG REWRITE erases pending edits.
survey() {
  [ "$kind" = server ] || sentinel ping >/dev/null || return 0
  compare
  [ -z "$unsaved" ] || printf '%s\n' "$unsaved" | tr '|' _ |
    sed 's/.*/data=transient|unsaved &|it is only in memory; save it with CONFIG REWRITE, or ACL SAVE for an ACL file/'
  for copy in "$record".dropped-*; do
    [ ! -e "$copy" ] || echo "warning=A failover rewrote $file before an edit was in effect. Repeat the edit from the copy $copy, and delete the copy"
  done
}

validate() {
  for path in $(sources | grep -v '[*?[]'); do [ -e "$path" ] || fail "$path does not exist"; done
  effective=$(configured)
  for path in $(path_of logfile); do
    [ -e "$path" ] || path=${path%/*}
    (exec_as_user test -w "$path") || fail "$product cannot write its log to $path"
  done
  if [ "$kind" = sentinel ]; then
    (exec_as_user test -w "$file") || fail "$product cannot write to $file"
    return
  fi
  if cli info server >/dev/null 2>&1; then
    refusal=$(persistence)
    [ -z "$refusal" ] || fail "${refusal#*=}"
  fi
  # A rewrite repeats the settings of included files at the end of the main file, where they hide later edits.
  generated=$(sed -nE '/^# Generated by CONFIG REWRITE/,$ s/^([a-z-]+ ).*/^\1/p' "$file" | grep -vE '^.(user|save|loadmodule|rename-command) ') || return 0
  hidden=$(for path in $(includes "$file"); do
    if echo "$ROTA_CHANGED" | grep -qxF "$path"; then directives "$path"; fi
  done | grep -e "$generated") || return 0
  hidden=$(configured "$hidden" | EFFECTIVE=$effective awk -F '\t' '!index("\n" ENVIRON["EFFECTIVE"] "\n", "\n" $0 "\n") { print $1 }' | paste -sd ' ' -)
  [ -z "$hidden" ] || fail "the end of $file, which CONFIG REWRITE generated, overrides an included file; remove these lines there: $hidden"
}

action=$1
case $action in list | validate) ;; *) lock_files && read_files ;; esac
for kind in server sentinel; do
  [ "$kind" = server ] || [ -e "$sentinel_file" ] || continue
  choose "$kind"
  case $action in
    list) list ;;
    validate) validate ;;
    status) status ;;
    survey) survey ;;
    stopping | started) compare ;;
    *) fail "unknown command $action" ;;
  esac
done
