# shellcheck shell=sh
# Rehearses an upgrade on a copy of the node: sh rehearsal COMMAND SCRATCH [ARGUMENT]...
#   Outside the sandbox   possible | backup DIRECTORY | drill BACKUP
#   Inside the sandbox    restore DIRECTORY | schema | migrate SQL VERSION | start VERSION | verify VERSION | stop
#                         previous VERSION | rows | census | errors | mixed VERSION | login CLIENT PARTNER LOGIN | recount CENSUS
# Each release is unpacked in SCRATCH/releases/VERSION. Inside, the configuration, spool, log and SQLite directories are scratch ones.
# The copy has the node's name, which may resolve to another host. It therefore takes its requests from files, not over the network.
set -eu
command=$1 scratch=$2
shift 2
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
umask 022
cd /
# use_node first|second: the copy, or the node that joins it in the stage mixed.
use_node() { control=$scratch/control-$1 console=$scratch/console-$1.log; }
use_node first
listens=false database='' second=rota_second@${ROTA_NODE#*@}
# Settings that need a service or a certificate that the sandbox lacks.
uses_redis='^([^#]*_(db|db_type)["'\'']?: *["'\'']?)redis\b'
verifies_sql='^([^#]*sql_ssl_verify["'\'']?: *["'\'']?)(true|yes|on)\b'

described() { sed -n "s/^$1=//p" "$ROTA_STATE/rehearsal-node"; }
ask_node() { evaluate "$ROTA_REHEARSAL_ERL" "Command=$1" Argument=; }
in_configuration() { grep -RlsE --include='*.yml' --include='*.yaml' "$1" "$ROTA_CONFIG/"; }
give_to_user() { [ "$agent_user" != root ] || chown -hR "${ROTA_USER:-root}:" "$@"; }
sql() { ROTA_SCRATCH=$scratch sh "$ROTA_DATABASE" "$@"; }

# Production

possible() {
  [ "$ROTA_LAYOUT" != other ] || fail "Rota cannot stage a release for this kind of installation"
  services=$(ask_node describe)
  if [ -n "$(field redis "$services")" ] && ! in_configuration "$uses_redis" >/dev/null; then
    fail "the copy cannot reach Redis, and can use Mnesia instead only if a .yml file in $ROTA_CONFIG names redis without a macro"
  fi
  if [ -n "$(field sql_verify "$services")" ] && ! in_configuration "$verifies_sql" >/dev/null; then
    fail "the private database server has no valid certificate, so sql_ssl_verify must be set in a .yml file in $ROTA_CONFIG, without a macro"
  fi
  sql can-rehearse
}

# Unless its unit forbids it, the node writes its dump into the scratch area, which is limited in size and always removed.
backup() {
  mkdir -m 700 "$scratch/dump"
  give_to_user "$scratch/dump"
  evaluate "$ROTA_REHEARSAL_ERL" Command=touch "Argument=$scratch/dump/probe"
  if [ -e "$scratch/dump/probe" ]; then export ROTA_DUMP_DIRECTORY="$scratch/dump"; else sh "$ROTA_BACKUP" check "$scratch"; fi
  sh "$ROTA_BACKUP" collect "$1" yes
  sql describe
  describe
}

# The files must all come from the backup, so only production's directories are kept.
drill() {
  mv "$1/saved" "$1/content"
  sql describe
  describe
  described replaced | sed 's/^/./' | tar --create --no-recursion --verbatim-files-from --files-from - >"$ROTA_STATE/rehearsal-files.tar"
}

# Records how the node runs, and saves the files that its configuration names in the directories that the sandbox replaces.
describe() {
  vm=$(vm_pid)
  calls=$(evaluate "$ROTA_PREFLIGHT_ERL" Command=calls Calls=)
  { printf '%s\n' "bindir=$(vm_argument "$vm" -bindir)" "calls=$calls" && ask_node describe; } >"$ROTA_STATE/rehearsal-node"
  sed -n '/^fact: /p' "$ROTA_STATE/rehearsal-node"
  {
    cat "$ROTA_STATE/environment"
    tr '\0' '\n' 2>/dev/null <"/proc/$vm/environ" | grep -E '^(ERL_INETRC|ERL_MAX_PORTS|LANG|LC_ALL|LC_CTYPE)=' || true
  } >"$ROTA_STATE/rehearsal-environment"
  tr '\0' '\n' <"/proc/$vm/cmdline" | awk '/^[-+]/ { kept = /^-(mnesia|ejabberd|config|pa|pz)$/ } kept' >"$ROTA_STATE/rehearsal-arguments"
  described named | sed 's/^/./' | as_user tar --create --dereference --no-recursion --verbatim-files-from --files-from - >"$ROTA_STATE/rehearsal-files.tar"
}

# The copy

# run_copy RELEASE PROGRAM [ARGUMENT]...: a VM with the node's name, settings and database. Without RELEASE, on the installed Erlang.
run_copy() (
  release=$1 text=$2
  shift 2
  # Of two values, Erlang takes the first.
  [ -z "$database" ] || set -- "$@" -mnesia dir "\"$database\""
  while IFS= read -r argument; do set -- "$@" "$argument"; done <"$ROTA_STATE/rehearsal-arguments"
  installed_libraries=$(described libraries)
  case $ROTA_NODE in *.*) set -- -name "$ROTA_NODE" "$@" ;; *) set -- -sname "$ROTA_NODE" "$@" ;; esac
  unset NOTIFY_SOCKET
  EJABBERD_LOG_PATH=$(described log)
  export EJABBERD_CONFIG_PATH="$ROTA_CONFIG_FILE" EJABBERD_LOG_PATH
  release_erlang "$release" "$(described bindir)" "$text" +sbwt none +sbwtdcpu none +sbwtdio none -dist_listen "$listens" -setcookie rehearsal "$@"
)

offline() { answer "$(run_copy '' "$(program "$@")" 2>&1)"; }

runs() { [ -d "$control" ] && [ ! -e "$control.exited" ]; }

# shellcheck disable=SC2016 # expanded by the inner shell
send() { program "$@" | as_user sh -c 'cat >"$1.part" && mv "$1.part" "$1"' sh "$control/request"; }

# ask_copy FILE [Name=value]...: as evaluate.
ask_copy() {
  send "$@"
  until [ -e "$control/answer" ]; do
    runs || explain_exit
    sleep 0.1
  done
  output=$(cat "$control/answer")
  rm "$control/answer"
  answer "$output"
}

# uncoloured FILE...: ejabberd colours its console from 25.08 on.
uncoloured() { sed "s/$(printf '\033')\[[0-9;]*m//g" "$@"; }

explain_exit() {
  uncoloured "$console" | tail -n 40 | cut -c 1-300 >&2
  # The critical messages, without the options of a module that has failed.
  cause=$(uncoloured "$console" | awk '/^[0-9]+-[0-9]+-[0-9]+ / { critical = /\[critical\]/; options = 0; sub(/.*\[critical\] (<[0-9.]*>[^ ]* )?/, "") }
    /^\*\* / { options = /^\*\* Options/ } critical && !options' | head -n 20 | tr -s '[:space:]' ' ')
  # Plans repeat the cause. Of an Erlang term, it keeps only the part that did not start.
  part=$(printf %s "$cause" | sed -n 's/.*failed_to_start_child, *\([a-z][a-z0-9_]*\).*/\1/p')
  cause=$(printf %s "${cause:-$(uncoloured "$console" | tail -n 3)}" | tr -s '[:space:]' ' ' | sed -E 's/[: ]*(\[*\{|#[a-z_]*\{|<<| in function ).*//' | cut -c 1-600)
  fail "ejabberd exited on the copy: $cause${part:+, because $part does not start}"
}

# replace_setting PATTERN VALUE: in the copy of the configuration.
replace_setting() { in_configuration "$1" | while IFS= read -r file; do sed -Ei "s/$1/\\1$2/" "$file"; done; }

restore_files() {
  tar --extract --file "$ROTA_STATE/rehearsal-files.tar" --directory /
  described replaced | while IFS= read -r directory; do
    saved=$1/node/files$(realpath "$directory")
    [ ! -d "$saved" ] || cp -a "$saved/." "$directory/"
  done
  cp -a "$1/conf/." "$ROTA_CONFIG/"
  [ -z "$(described redis)" ] || replace_setting "$uses_redis" mnesia
  [ -z "$(described sql_verify)" ] || replace_setting "$verifies_sql" false
  # A backup after the stop has the files of the database instead of a dump.
  if [ -d "$1/mnesia" ]; then mv "$1/mnesia"/* "$ROTA_SPOOL/"; else mv "$1/rota.backup" "$ROTA_SPOOL/"; fi
  give_to_user "$ROTA_CONFIG/"
  described replaced | while IFS= read -r directory; do give_to_user "$directory/"; done
}

restore() {
  restore_files "$1"
  [ -d "$1/mnesia" ] || offline "$ROTA_BACKUP_ERL" Command=restore "File=$ROTA_SPOOL/rota.backup"
  ROTA_MESSAGES_DIR=$1/messages sql load "$1/node/sql"
}

schema() {
  if runs; then ask_copy "$ROTA_REHEARSAL_ERL" Command=schema Argument=; else offline "$ROTA_REHEARSAL_ERL" Command=schema Argument=; fi
  sql schema
}

# Prints the variables for a release. Packages may bring shared libraries; those of the C library only work with its loader.
release_environment() {
  mkdir -p "$1.libraries"
  find "$1/" -maxdepth 4 -regextype posix-extended -regex '.*/lib(64|/[^/]*-linux-[^/]*)?/lib[^/]*\.so\.[0-9.]*' \
    ! -regex '.*/lib(c|m|mvec|dl|rt|pthread|resolv|util|anl|nsl|nss_[a-z]*)\.so[^/]*' -exec ln -sf -t "$1.libraries" {} +
  installed=$(sed -n 's/^LD_LIBRARY_PATH=//p' "$ROTA_STATE/rehearsal-environment")
  sed '/^LD_LIBRARY_PATH=/d' "$ROTA_STATE/rehearsal-environment"
  echo "LD_LIBRARY_PATH=$1.libraries${installed:+:$installed}"
}

# use_release VERSION: a staged release, or else the installed one.
use_release() {
  release=$scratch/releases/$1
  if [ -d "$release" ]; then
    code=$(release_application "$release" "$1")
    code=${code%/ebin/*} variables=$ROTA_STATE/release-environment
    release_environment "$release" >"$variables"
  else
    release='' code=$(described code) variables=$ROTA_STATE/rehearsal-environment
  fi
}

start() {
  use_release "$1"
  rm -rf "$control" "$control.exited"
  mkdir -m 700 "$control"
  give_to_user "$control"
  # init runs -s and -eval in order, so the first answer comes when ejabberd has started.
  (
    environment=$variables capability=net_bind_service
    run_copy "$release" "$(program "$ROTA_REHEARSAL_ERL" Command=serve "Argument=$control")" -s ejabberd || true
    : >"$control.exited"
  ) >"$console" 2>&1 </dev/null &
  node=$(ask_copy "$ROTA_STATUS_ERL" Command=installation C2s=)
  [ "$(readlink -f "$(field code "$node")")" = "$(readlink -f "$code")" ] ||
    fail "the copy runs from $(field code "$node") instead of release $1"
}

verify() {
  version=$(ask_copy "$ROTA_STATUS_ERL" Command=version C2s=)
  same_release "$version" "$1" || fail "expected version $1, found $version"
  ask_copy "$ROTA_REHEARSAL_ERL" Command=started Argument=
  [ "$ROTA_VALIDATE" = no ] || ask_copy "$ROTA_PREFLIGHT_ERL" Command=callable "Calls=$(described calls)"
  ask_copy "$ROTA_STATUS_ERL" Command=listening C2s=
  ask_copy "$ROTA_STATUS_ERL" Command=stream C2s=
  ask_copy "$ROTA_DATABASE_ERL" Command=health Id= Tables= Apply=no Backup=yes
  ask_copy "$ROTA_REHEARSAL_ERL" Command=round-trip Argument=
  # The census reports the tests that fail here.
  if [ -f "$scratch/expected" ]; then
    : >"$scratch/upgraded"
    (round "$scratch/expected") || : >"$scratch/results"
  fi
  check_sql_errors "$1"
}

# ejabberd only logs these errors, and goes on without storing anything.
check_sql_errors() {
  problem=$(uncoloured "$console" | grep -aE -m 1 'Failed to update SQL schema|column .* does not exist|Unknown column|no such column|has no column named') || return 0
  uncoloured "$console" | grep -aF -B 3 -m 1 -- "$problem" | cut -c 1-300 >&2
  fail "the SQL schema does not fit ejabberd $1: $(printf %s "$problem" | tr -s '[:space:]' ' ' | cut -c 1-600)"
}

# experiment COMMAND ARGUMENT [EXPECTED]: EXPECTED is a file with the tests that count; by default all do.
experiment() { ask_copy "$ROTA_EXPERIMENT_ERL" "Command=$1" "Argument=$2" "Expected=$(paste -sd , "${3:-/dev/null}")" >"$scratch/results"; }
results() { sed -n "s/^$1=//p" "$scratch/results"; }
joined_by() { awk -v separator="$1" '{ printf "%s%s", (NR > 1 ? separator : ""), $0 }'; }

round() {
  echo >>"$scratch/rounds"
  experiment round "$(wc -l <"$scratch/rounds")" "$@"
}

# left_out NAME TEXT: with the lines of standard input, if there are any.
left_out() { joined_by ', ' | sed "s/^./fact: rehearsal.left_out.$1=$2: &/; \$a\\"; }

# Prints why the last experiment proves nothing, if it could not even deliver a message.
no_messages() { [ "$(results passed | grep -cxE 'logins|messages')" = 2 ] || echo "the test clients do not work: $(results failed | head -n 1)"; }

reads_stored_data() {
  found=$(ask_copy "$ROTA_SMOKE_ERL")
  [ -z "$found" ] || fail "$1 $found"
}

# The second control run also tries two nodes of the old release. Only what passes in the control runs can be a finding.
previous() {
  listens=true
  start "$1"
  if [ -e "$scratch/upgraded" ]; then
    round "$scratch/expected"
    [ -z "$(results failed)" ] || fail "$1 fails on what the new release left: $(results failed | joined_by '; ')"
  else
    round
    results failed
    [ -z "$(no_messages)" ] || fail "$(no_messages)"
    if [ -f "$scratch/first-results" ]; then
      results passed | grep -xFf "$scratch/first-results" >"$scratch/expected"
      results untested | left_out modules "Modules without a test"
      { results passed && results failed | cut -d : -f 1; } | grep -vxFf "$scratch/expected" | left_out tests "Tests that fail without the upgrade"
      control_pair "$1"
    else
      results passed >"$scratch/first-results"
    fi
  fi
  reads_stored_data "$1"
  check_sql_errors "$1"
}

failed_only_in_pair() {
  results failed | while IFS= read -r failure; do
    if grep -qxF "${failure%%:*}" "$scratch/expected" && ! grep -qxF "${failure%%:*}" "$scratch/expected-pair"; then echo "$failure"; fi
  done
}

control_pair() {
  cp "$scratch/results" "$scratch/single-results"
  if cause=$(add_second "$1" 2>&1 && experiment pair control 2>&1 && no_messages) && [ -z "$cause" ]; then
    results passed >"$scratch/expected-pair"
    results failed
    # As in mixed, a failure must occur twice. A single race would leave that feature untested.
    if [ -n "$(failed_only_in_pair)" ]; then
      experiment pair recontrol
      results passed >>"$scratch/expected-pair"
    fi
    failed_only_in_pair | left_out pair "Tests that fail between two nodes without the upgrade"
  else
    printf '%s\n' "${cause##*error: }" | head -n 1 >"$scratch/no-pair"
  fi
  mv "$scratch/single-results" "$scratch/results"
  (use_node second && stop)
  ask_copy "$ROTA_CLUSTER_ERL" Command=leave "Member=$second" Spool=
  ask_copy "$ROTA_CLIENTS_ERL" Command=open
  rm -rf "$scratch/second"
}

rows() {
  ask_copy "$ROTA_EXPERIMENT_ERL" Command=rows "Argument=$control/rows" Expected=
  cat "$control/rows"
  sql rows
}

census() {
  ask_copy "$ROTA_REHEARSAL_ERL" Command=census Argument=
  results passed | sed 's/^/working /'
}

login() {
  preamble=$1 parts=$2
  failures=$(ask_copy "$3" "Account=$ROTA_TEST_ACCOUNT" "Password=$ROTA_TEST_PASSWORD")
  # Only a whole failure counts: the single features may fail in production too, and need services that the copy cannot reach.
  printf '%s\n' "$failures"
}

recount() {
  preamble=$ROTA_WRITTEN_ERL
  ask_copy "$1" "Ignored=$ROTA_IGNORED_TABLES"
}

# A line for each error or unexpected message of either node, without terms and addresses, which may be users' data.
logged() {
  uncoloured "$scratch"/console-*.log | awk '
    function plain(text) { sub(/ *([{[(#"]|<<).*/, "", text); gsub(/[^ ]*@[^ ]*|<[0-9.]*>/, "...", text); sub(/[: ]*$/, "", text); return text }
    function flush() { if (entry != "") print entry; entry = "" }
    /^[0-9]+-[0-9]+-[0-9]+ / {
      flush()
      if ($3 !~ /error|critical|alert|emergency/ && !/\] [Uu]nexpected /) next
      sub(/^[^]]*\] (\([^)]*\) )?/, "")
      entry = plain($0)
      if (match($0, /^[Uu]nexpected [^{]*\{[a-z_]+/)) { tag = substr($0, 1, RLENGTH); sub(/.*\{/, "", tag); entry = entry ": " tag }
    }
    /\{cyclic,/ { entry = "" } # Mnesia repeats that transaction
    entry != "" && entry !~ /exception/ && sub(/.*exception (error|exit|throw): */, "") { entry = entry ": exception " plain($0) }
    END { flush() }'
}

errors() { logged | sort -u | tee -a "$scratch/known-errors"; }

# add_second VERSION: joins a node as in a rollout, and selects it. It has the same configuration, so the first one gives up its ports.
add_second() {
  ask_copy "$ROTA_CLIENTS_ERL" Command=close
  peer=$ROTA_NODE ROTA_NODE=$second listens=true database=$scratch/second
  mkdir -m 700 "$database"
  give_to_user "$database"
  use_release "$1"
  joined=$(environment=$variables && run_copy "$release" "$(program "$ROTA_CLUSTER_ERL" Command=join "Member=$peer" "Spool=$database")" 2>&1) || true
  cause=$(answer "$joined" 2>&1) || fail "a second node cannot copy the tables: ${cause#error: }"
  use_node second
  start "$1"
  ask_copy "$ROTA_CLUSTER_ERL" Command=joined "Member=$peer" Spool=
}

new_crashes() { logged | grep -E '^[Uu]nexpected |: exception ' | grep -vxFf "$scratch/known-errors" | sort; }

# Two nodes can race, so a finding must occur twice.
mixed() {
  if [ -e "$scratch/no-pair" ]; then
    echo "fact: rehearsal.unanswered=two nodes of the old release do not work on the copy: $(cat "$scratch/no-pair")"
    return
  fi
  touch "$scratch/known-errors"
  add_second "$1"
  reads_stored_data "the new node"
  experiment pair first "$scratch/expected-pair"
  if [ -n "$(results failed)$(new_crashes)" ]; then
    experiment pair second "$scratch/expected-pair"
    found=$({ results failed && new_crashes | uniq -d | head -n 2 | sed 's/^/the log has: /'; } | joined_by '; ')
    [ -z "$found" ] || fail "$found"
  fi
  use_node first
  reads_stored_data "the old node"
}

stop() {
  runs || return 0
  send "$ROTA_REHEARSAL_ERL" Command=stop Argument=
  while runs; do sleep 0.1; done
}

migrate() {
  export ROTA_APPLY_SQL=yes
  [ ! -f "$1/0001.sql" ] || sql migrate "$1" "rehearsal $2"
}

case $command in
  possible | backup | restore | schema | migrate | start | verify | stop | previous | rows | census | errors | mixed | drill | login | recount) "$command" "$@" ;;
  *) fail "unknown command $command" ;;
esac
