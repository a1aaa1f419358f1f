# shellcheck shell=sh
# Functions that reach the node, for all other scripts. The ROTA_* variables are the recipe's `environment`.
[ -d "$ROTA_STATE" ] || mkdir -m 700 "$ROTA_STATE" 2>/dev/null || [ -d "$ROTA_STATE" ]
newline='
'
# Starting processes is most of a query's cost, so the path of a query to the running node uses the shell's built-in commands where it can.
while read -r status_key _ agent_user _ && [ "$status_key" != Uid: ]; do :; done 2>/dev/null </proc/self/status || agent_user=
if [ "$agent_user" = 0 ]; then agent_user=root; else agent_user=$(id -un 2>/dev/null) || agent_user=$(id -u); fi

fail() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# yes_or_no PARAMETER VALUE: sets $choice.
yes_or_no() {
  case $2 in
    [Yy]es | YES | [Tt]rue | TRUE | on) choice=yes ;;
    [Nn]o | NO | [Ff]alse | FALSE | off) choice=no ;;
    *) fail "the parameter $1 must be yes or no, not $2" ;;
  esac
}
yes_or_no apply_sql "${ROTA_APPLY_SQL:-no}" && ROTA_APPLY_SQL=$choice
yes_or_no sql_backup "${ROTA_SQL_BACKUP:-yes}" && ROTA_SQL_BACKUP=$choice
yes_or_no validate "${ROTA_VALIDATE:-yes}" && ROTA_VALIDATE=$choice
case ${ROTA_LAYOUT:-tree} in
  package | installer | tree | source | compose | other) ;;
  *) fail "the parameter layout must be package, installer, tree, source, compose or other, not $ROTA_LAYOUT" ;;
esac

# Replaces a file atomically and durably with standard input.
store() {
  cat >"$1.$$" && sync "$1.$$" && mv -f "$1.$$" "$1" && sync "${1%/*}"
}

# Whether two versions name one release, as 26.07, 26.7.0 and 26.07-1 do.
same_release() {
  awk 'BEGIN { for (v = 1; v <= 2; v++) { sub(/[-~+].*/, "", ARGV[v]); split(ARGV[v], n, "."); key[v] = (n[1] + 0) "." (n[2] + 0) "." (n[3] + 0) }
    exit key[1] != key[2] }' "$1" "$2"
}

# Under Compose, the parameters are paths in the container.
in_compose() { [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; }
compose() { sh "$ROTA_COMPOSE" "$@"; }
on_host() { if in_compose; then compose path "$1"; else printf '%s\n' "$1"; fi; }

# Runs a command as ejabberd's user, with the variables that discovery has saved from the node. $launcher comes first, and
# $capability is kept, if they are set. Under Compose, $place is the container; by default a one-off one if the service is stopped.
as_user() (
  if in_compose; then
    # The image's ejabberdctl runs the operator's commands, such as join_cluster, once a node has started.
    # shellcheck disable=SC2086 # a place may be several words
    exec sh "$ROTA_COMPOSE" ${place:-any} ${ROTA_USER:+--user "$ROTA_USER"} --env CTL_ON_CREATE= --env CTL_ON_START= \
      ${ROTA_PROGRAM:+--env ROTA_PROGRAM --env ROTA_TARGET --env ERL_AFLAGS} -- "$@"
  fi
  if [ -f "${environment:=$ROTA_STATE/environment}" ]; then
    while IFS= read -r variable; do
      # Macros may hold passwords, which do not belong in arguments. The others must not affect a program that still runs as root.
      case $variable in EJABBERD_MACRO_*) export "${variable?}" ;; *) set -- "$variable" "$@" ;; esac
    done <"$environment"
  elif [ -n "$ROTA_USER" ]; then
    # Erlang does not start without it.
    set -- "HOME=$(getent passwd "$ROTA_USER" | cut -d : -f 6)" "$@"
  fi
  set -- env "$@"
  user=${ROTA_USER:-${undiscovered_user:-root}}
  if [ "$agent_user" = root ] && [ "$user" != root ]; then
    set -- setpriv --reuid "$user" --regid "${primary_group:-$(id -g "$user")}" --init-groups \
      ${capability:+--inh-caps "+$capability" --ambient-caps "+$capability"} -- "$@"
  fi
  ${launcher:-} "$@"
)

# What outlives a command (the node, epmd) must not stay in the agent's unit, or it would end with the agent.
own_scope() {
  if [ "$agent_user" = root ] && [ -d /run/systemd/system ]; then set -- systemd-run --quiet --collect --scope -- "$@"; fi
  "$@"
}

unit_property() { systemctl show --property "$1" --value -- "$ROTA_UNIT"; }

# The ejabberdctl that the unit starts; nothing if it starts another program.
unit_ctl() { unit_property ExecStart | grep -o "/[^ ;'\"=]*/ejabberdctl" | head -n 1; }

package_files() { dpkg-query --listfiles "$ROTA_PACKAGE" 2>/dev/null || rpm --query --list "$ROTA_PACKAGE"; }

# ProcessOne's ejabberdctl moves with each release.
ctl_path() {
  case $ROTA_LAYOUT:$ROTA_UNIT:$ROTA_CTL in
    package:*/ejabberd-[0-9]*/bin/ejabberdctl) package_files | grep -m 1 '/ejabberd-[0-9][^/]*/bin/ejabberdctl$' ;;
    installer:?*:*/ejabberd-[0-9]*/bin/ejabberdctl) unit_ctl ;;
    *) printf '%s\n' "$ROTA_CTL" ;;
  esac
}

# The directory of applications that `make install` has written into ejabberdctl.
ctl_libraries() { sed -n "s|^ERL_LIBS='\(/[^\$:]*\)'\$|\1|p" "$ROTA_CTL"; }

shell_quote() { printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"; }

# Runs ejabberdctl for this node. With $ROTA_PROGRAM set, the Erlang VM evaluates that instead of the command.
ctl() (
  script=$(if in_compose; then ctl_path; else command -v "$(ctl_path)"; fi) || fail "ejabberdctl not found at $ROTA_CTL; set the parameter ctl"
  set -- --config-dir "$ROTA_CONFIG" --config "$ROTA_CONFIG_FILE" --node "$ROTA_NODE" --spool "$ROTA_SPOOL" "$@"
  if [ "${ROTA_WRAPPER:-no}" = no ]; then
    as_user "$script" "$@"
  elif [ -z "${ROTA_PROGRAM:-}" ]; then
    ${launcher:-} "$script" "$@"
  else
    # A wrapper changes the user itself, and may drop the environment, as sudo does.
    settings=$(mktemp) || exit 1
    trap 'rm -f "$settings"' EXIT
    own=$(shell_quote "$ROTA_CONFIG/ejabberdctl.cfg")
    printf '[ ! -f %s ] || . %s\nexport ERL_AFLAGS=%s ROTA_PROGRAM=%s ROTA_TARGET=%s\n' "$own" "$own" \
      "$(shell_quote "$ERL_AFLAGS")" "$(shell_quote "$ROTA_PROGRAM")" "$(shell_quote "$ROTA_TARGET")" >"$settings" &&
      chmod 644 "$settings" && ${launcher:-} "$script" --ctl-config "$settings" "$@"
  fi
)

vm_user() { uid=$(awk '/^Uid:/ { print $2 }' "/proc/$1/status") && { id -un "$uid" || echo "$uid"; }; } 2>/dev/null

# Any user can start a process that looks like ejabberd, and the agent runs the programs that such a process names.
trusted() {
  owner=$(vm_user "$1") || return 1
  if [ -n "$ROTA_USER" ]; then
    [ "$owner" = "$ROTA_USER" ] || [ "$owner" = "$agent_user" ]
  else
    { echo "ejabberd$newline$agent_user"; stat -L -c %U "${ROTA_SPOOL:-${ROTA_ROOT:-/opt/ejabberd}/database}" 2>/dev/null; } | grep -qxF "$owner"
  fi
}

# Whether a process is the product's: in its container, or else in none. The container's id is cached, because Docker is slow.
is_ours() {
  if ! in_compose; then
    ! grep -qs '^NSpid:.*[0-9][[:space:]][0-9]' "/proc/$1/status" && trusted "$1"
  elif ! grep -qsFf "$ROTA_STATE/container" "/proc/$1/cgroup"; then
    container=$(compose id 2>/dev/null) && echo "$container" | store "$ROTA_STATE/container" && grep -qsF "$container" "/proc/$1/cgroup"
  fi
}

# The process ids of all ejabberd VMs.
all_vms() {
  grep -lsxzF -e -mnesia /proc/[0-9]*/cmdline | while IFS=/ read -r _ _ pid _; do
    if grep -qs '^beam' "/proc/$pid/comm" && grep -qsxzF ejabberd "/proc/$pid/cmdline" && is_ours "$pid"; then echo "$pid"; fi
  done
}

# vm_argument PID FLAG: the word after a flag, which is a regular expression.
vm_argument() { tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline" | sed -nE "/^($2)\$/{n;s/^\"(.*)\"\$/\\1/;p;q}"; }

has_node_name() { case $(vm_argument "$1" '-s?name') in "$ROTA_NODE" | "${ROTA_NODE%@*}") ;; *) return 1 ;; esac; }

# Sets $identity to a text that no other process has had, for these parameters. Fails unless the process runs.
identify() {
  { read -r boot </proc/sys/kernel/random/boot_id && read -r fields <"/proc/$1/stat"; } 2>/dev/null || return 1
  # shellcheck disable=SC2086 # the fields after the command's name
  set -- "$1" ${fields##*) }
  [ "$2" != Z ] && identity="$1/${21}/$boot/$ROTA_NODE/$ROTA_USER/${ROTA_COMPOSE_SERVICE:-}"
}

# How the VM is reached, as remember_vm has noted it. Fails if that process has ended. The cookie is not noted.
recall_vm() {
  { read -r noted && read -r owner && read -r primary_group && read -r call && read -r port && read -r has_cookie; } 2>/dev/null <"$ROTA_STATE/vm" &&
    pid=${noted%%/*} && identify "$pid" && [ "$identity" = "$noted" ]
}

# Finds the VM, sets the same variables, and notes them if it can.
remember_vm() {
  pid=$(vm_pid) && identify "$pid" || return 1
  owner=$(vm_user "$pid") || true
  primary_group=$(id -g "${ROTA_USER:-$owner}" 2>/dev/null) || true
  arguments=$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline") || true
  call=${arguments#*"$newline-bindir$newline"} port='' has_cookie=no
  call=${call%%"$newline"*}/erl_call
  case $arguments in *-erl_epmd_port*) port=$(vm_argument "$pid" -erl_epmd_port) ;; esac
  case $arguments in *-setcookie*) has_cookie=yes ;; esac
  { printf '%s\n' "$identity" "$owner" "$primary_group" "$call" "$port" "$has_cookie" >"$ROTA_STATE/vm.$$" &&
    mv -f "$ROTA_STATE/vm.$$" "$ROTA_STATE/vm"; } 2>/dev/null || rm -f "$ROTA_STATE/vm.$$" 2>/dev/null || true
}

# The process id of this node's VM; fails if it does not run.
vm_pid() {
  if (recall_vm && echo "$pid"); then return; fi
  for pid in $(all_vms); do
    if has_node_name "$pid"; then echo "$pid" && return; fi
  done
  return 1
}

# refuse_namesake PID: another installation with its own epmd can have this node's name, and must not get its signals.
refuse_namesake() {
  its_spool=$(vm_argument "$1" dir) || return 0
  if ! in_compose && has_node_name "$1" && [ "${its_spool#/}" != "$its_spool" ] &&
    [ "$(readlink -m "$its_spool")" != "$(readlink -m "$ROTA_SPOOL")" ]; then
    fail "process $1 is also named $ROTA_NODE, but has its data in $its_spool; stop or rename that node"
  fi
}

# program FILE [Name=value]...: the Erlang expressions of a file, with the names bound to strings. Those of the files $preamble and $parts come first.
# The program $first_program runs before them, in a scope of its own.
program() {
  body=$1
  shift
  if [ -z "${parts:-}" ]; then expressions "$@"; else expressions "$@" | with_variables_in_map; fi
}

expressions() { bindings "$@" | sed '$s/\.$/ end)./' "$ROTA_PRELUDE_ERL" - ${preamble:+"$preamble"} ${parts:+"$parts"} "$body"; }

# Erlang's interpreter keeps variables in a list, which doubles the cost of a long program. Newer releases also take a map.
with_variables_in_map() {
  printf '{ok, Tokens, _} = erl_scan:string(base64:decode_to_string("%s")), {ok, Program} = erl_parse:parse_exprs(Tokens),
    erl_eval:exprs(Program, try erl_eval:add_binding(any, any, #{}) catch _:_ -> [] end).\n' "$(base64 -w 0)"
}

bindings() {
  for binding; do
    case ${binding#*=} in
      *[!A-Za-z0-9_./@:,+\ -]*) printf '%s = RotaString("%s"),\n' "${binding%%=*}" "$(printf '%s' "${binding#*=}" | base64 -w 0)" ;;
      *) printf '%s = "%s",\n' "${binding%%=*}" "${binding#*=}" ;;
    esac
  done
  echo 'RotaRun(fun() ->'
  if [ -n "${first_program:-}" ]; then echo '(fun() ->' && sed '$s/\.$/ end)(),/' "$first_program"; fi
}

said() (
  set -f
  IFS=$newline
  for line in $1; do
    case $line in 'rota:say '*) printf '%s\n' "${line#rota:say }" ;; esac
  done
)

# Prints what a program has said, and fails unless it ran to its end. Exit codes of Erlang's tools prove nothing.
answer() {
  case $newline$1 in
    *"${newline}rota:done"*) said "$1" ;;
    *"${newline}rota:error "*) fail "${1#*rota:error }" ;;
    *) fail "$ROTA_NODE did not answer: $(printf '%s\n' "$1" | grep -v '^rota:' | tail -n 3)" ;;
  esac
}

# shellcheck disable=SC2089 # erl reads the quotes
bootstrap='{ok, T, _} = erl_scan:string(os:getenv("ROTA_PROGRAM")), {ok, E} = erl_parse:parse_exprs(T),
  case os:getenv("ROTA_TARGET", "") of
    "" -> erl_eval:exprs(E, []);
    N -> case net_kernel:connect_node(list_to_atom(N)) of
      true -> rpc:call(list_to_atom(N), erl_eval, exprs, [E, []]);
      _ -> io:format("the connection was refused; check the node name and the cookie~n") end
  end, halt()'

# through_ctl COMMAND TARGET PROGRAM: ejabberdctl knows every setting of the distribution.
# COMMAND is foreground or help, which starts a VM even with CTL_OVER_HTTP. Other VMs inherit the variables. Unnamed ones, with which
# ejabberdctl computes settings, are left alone. Named ones, such as a container's health check and the helper that its start script forks, fail.
through_ctl() (
  case $1 in
    foreground) intended="lists:member([\"$ROTA_NODE\"], Names)" ;;
    *) intended="lists:suffix([\"$1\"], init:get_plain_arguments())" ;;
  esac
  export ROTA_TARGET="$2" ROTA_PROGRAM="$3"
  export ERL_AFLAGS="-eval 'case [Name || {Flag, Name} <- init:get_arguments(), Flag =:= name orelse Flag =:= sname] of
    [] -> ok; Names -> $intended orelse halt(1), $bootstrap end'"
  ctl "$1" </dev/null 2>&1
)

# Runs its arguments with the first line of standard input as the cookie, which thus stays off their command line.
# shellcheck disable=SC2016 # expanded by the inner shell
with_cookie='IFS= read -r cookie && home=$(mktemp -d) || exit 1
  trap "rm -rf \"\$home\"" EXIT
  trap "exit 143" INT TERM
  printf %s "$cookie" >"$home/.erlang.cookie" && HOME=$home "$@"'

# evaluate FILE [Name=value]...: on the running node. erl_call is much faster, but knows neither TLS nor IPv6.
evaluate() (
  recall_vm || remember_vm || fail "ejabberd is not running as $ROTA_NODE"
  undiscovered_user=$owner text=$(program "$@") place=container cookie=''
  case $ROTA_NODE in *.*) set -- -name "$ROTA_NODE" ;; *) set -- -sname "$ROTA_NODE" ;; esac
  [ -z "$port" ] || set -- -address "${ROTA_NODE#*@}:$port"
  set -- "$call" "$@"
  [ "$has_cookie" = no ] || cookie=$(vm_argument "$pid" -setcookie)
  [ -z "$cookie" ] || set -- sh -c "$with_cookie" sh "$@"
  output=$(printf '%s\n' "$cookie${cookie:+$newline}$text" | as_user "$@" -R -e -fetch_stdout -no_result_term 2>&1) || true
  case $output in *rota:begin*) ;; *) output=$(through_ctl help "$ROTA_NODE" "$text") || true ;; esac
  answer "$output"
)

# The same in a VM with the stopped node's name, settings and database. It does not start ejabberd, so no client can reach it.
evaluate_offline() (
  ! vm_pid >/dev/null || fail "$ROTA_NODE is still running"
  # The peers connect to this VM too.
  launcher=own_scope place='one-off --service-ports --use-aliases'
  answer "$(through_ctl foreground "" "$(program "$@" "Spool=$ROTA_SPOOL")")"
)

# The same in a VM that has the installed code and the node's settings, but neither its name nor its database.
evaluate_installed() (
  launcher=own_scope
  answer "$(through_ctl help "" "$(program "$@")")"
)

# mnesia_files DIRECTORY FIND-ACTION...: the spool also holds other files, such as the cookie and uploads.
mnesia_files() (
  cd "$1" && shift && find . -maxdepth 1 -type f \( -name '*.DAT' -o -name '*.DC[DL]' -o -name '*.LOG' -o -name '*.BUP' \) "$@"
)

# keep_replaced NAME COMMAND...: the command fills the directory that it gets as its last argument. That becomes NAME.1 in
# $ROTA_REPLACED_DIR when it is complete, or NAME.2 and so on in later attempts.
keep_replaced() (
  name=$ROTA_REPLACED_DIR/$1 number=1
  shift
  while [ -e "$name.$number" ]; do number=$((number + 1)); done
  trap 'rm -rf "$name.partial"' EXIT
  { rm -rf "$name.partial" && mkdir -m 700 "$name.partial" && ("$@" "$name.partial") && sync -f "$name.partial" &&
    mv "$name.partial" "$name.$number" && sync "$ROTA_REPLACED_DIR"; } ||
    fail "cannot keep the current data in $name.$number, so it was not replaced; remove the cause and retry, or plan the rollback with --no-backup"
  echo "kept the current data in $name.$number"
)

copy_mnesia() { mnesia_files "$1" -exec cp --no-dereference --reflink=auto --preserve=timestamps --target-directory "$2" {} +; }
mnesia_state() { listing=$(mnesia_files "$1" -printf '%p %s %T@\n') && printf '%s\n' "$listing" | LC_ALL=C sort; }

# evaluate_offline for a program that replaces the database. Its files are copied first, because they may be too damaged for a dump.
# A retry copies them again only if they are not as the last attempt left them: the node may have been started in between.
replace_offline() (
  [ -n "${ROTA_REPLACED_DIR:-}" ] || { evaluate_offline "$@"; exit; }
  ! vm_pid >/dev/null || fail "$ROTA_NODE is still running"
  host_spool=$(on_host "$ROTA_SPOOL") && state=$(mnesia_state "$host_spool") || exit
  if [ -n "$state" ] && [ "$state" != "$(cat "$ROTA_REPLACED_DIR/.mnesia" 2>/dev/null)" ]; then keep_replaced mnesia copy_mnesia "$host_spool" || exit; fi
  trap '[ ! -d "$ROTA_REPLACED_DIR/mnesia.1" ] || mnesia_state "$host_spool" >"$ROTA_REPLACED_DIR/.mnesia"' EXIT
  evaluate_offline "$@"
)

status() { evaluate "$ROTA_STATUS_ERL" "Command=$1" "C2s=$ROTA_C2S"; }

# field NAME TEXT: the value of the first line NAME=VALUE.
field() { printf '%s\n' "$2" | sed -n "/^$1=/{s///p;q}"; }

# release_directory PREFIX VERSION: the directory PREFIX + VERSION, however the version is spelled in its name.
release_directory() (
  for directory in "$1$2" "$1"[0-9]*; do
    if [ -d "$directory" ] && same_release "${directory#"$1"}" "$2"; then printf '%s\n' "$directory" && return; fi
  done
  fail "release $2 is not at $1$2"
)

# release_application DIRECTORY VERSION: the ejabberd.app of an unpacked release, which must be that version.
release_application() (
  app_file=$(find "$1/" -path '*/ebin/ejabberd.app' | head -n 1)
  [ -n "$app_file" ] || fail "release $2 contains no ejabberd"
  contained=$(sed -n 's/.*{vsn, *"\([^"]*\)".*/\1/p' "$app_file")
  same_release "$contained" "$2" || fail "release $2 contains ejabberd $contained"
  printf '%s\n' "$app_file"
)

# release_erlang DIRECTORY BINDIR PROGRAM [ARGUMENT]...: evaluates a program with the code of an unpacked release, if DIRECTORY is not empty.
# The Erlang is the release's, or else the installed one in BINDIR. Without DIRECTORY, $installed_libraries may add to its code.
release_erlang() (
  tree=$1 installed=${2%/erts-*} text=$3 erlexec='' libraries=${installed_libraries:+$installed_libraries:}
  if [ -n "$tree" ]; then
    erlexec=$(find "$tree/" -path '*/erts-*/bin/erlexec' | head -n 1)
    libraries=$(find "$tree/" -path '*/ebin/*.app' | sed 's|/[^/]*/ebin/[^/]*$||' | sort -u | tr '\n' :)
  fi
  : "${erlexec:=$2/erlexec}"
  shift 3
  erlang=${erlexec%/erts-*}
  # Packages that do not change are not staged. A release with an Erlang of its own must not see the installed release's code.
  case $erlang in *"$installed") libraries=$libraries$installed/lib ;; esac
  boot=$(find "$erlang/bin/" "$erlang/releases/" -name start_clean.boot 2>/dev/null | head -n 1)
  case $erlexec in */erts-13.*) set -- -enable-feature maybe_expr "$@" ;; esac
  cd "$ROTA_SPOOL" && as_user "ROOTDIR=$erlang" "BINDIR=${erlexec%/*}" EMU=beam PROGNAME=erl "ERL_LIBS=${libraries%:}" ERL_CRASH_DUMP_BYTES=0 \
    "ROTA_PROGRAM=$text" "$erlexec" ${boot:+-boot "${boot%.boot}"} -boot_var RELEASE_LIB "$erlang/lib" -noinput "$@" -eval "$bootstrap"
)
