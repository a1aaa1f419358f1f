# etcd from a package, a tree of releases, or binaries copied from a release tarball. deploy/doc/products/etcd.md explains each phase.
format: 1
recipe: etcd
about: Key-value store on Raft; a majority of its members must run.
version:
  detect: {run: [sh, "${script.member}", version], capture: '^[0-9a-f]+ (?<version>\d\S*) \d+ (true|false)$'}
path:
  rule: direct
  minimum: "3.3"
  stepping_stones:
    - {via: "3.4", to: ">=3.5", why: etcd is upgraded one minor version at a time.}
    - {via: "3.5", to: ">=3.6", why: etcd is upgraded one minor version at a time.}
    - {via: "3.6", to: ">=3.7", why: etcd is upgraded one minor version at a time.}
  banned:
    - {from: ">=3.5 <3.5.26", to: ">=3.6", why: etcd 3.6 needs the membership repairs of 3.5.26 or later.}
# The cluster keeps the old data format until its last member runs the new minor version. After that, the old one refuses the data.
downgrade: while-mixed
quorum: majority
while_stopped: [check]
parameters:
  # Discovered from the running member.
  layout: {default: tree, about: "How etcd is installed: package, tree or binary."}
  package: {default: etcd-server, about: The package that contains etcd.}
  bin: {default: "${root}/current", about: Directory of etcd and etcdctl.}
  unit: {default: "", about: etcd's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that etcd runs as.}
  member: {default: "${node.name}", about: The member's name in the cluster.}
  url: {default: "http://localhost:2379", about: The member's own client URL.}
  cacert: {default: "", about: File of the authority that signed the members' certificates.}
  cert: {default: "", about: File of the client certificate.}
  key: {default: "", about: File of the client certificate's key.}
  # Optional.
  credentials: {secret: false, default: "", about: "File with the line USER:PASSWORD, if etcd's authentication is enabled."}
  root: {default: /opt/etcd, about: "Layouts tree and binary: directory of the releases; ${root}/current points to the running one."}
  command: {default: "", about: "Without a unit: a program that runs etcd in the foreground."}
  pid: {default: "", about: "Without a unit: the file with etcd's process id."}
  log: {default: "", about: "Without a unit: the file for the output of the command."}
secrets:
  - {file: "${credentials}", each: ':(?<value>.+)$'}
environment:
  ROTA_LAYOUT: "${layout}"
  ROTA_BIN: "${bin}"
  ROTA_UNIT: "${unit}"
  ROTA_USER: "${user}"
  ROTA_MEMBER: "${member}"
  ROTA_URL: "${url}"
  ROTA_CACERT: "${cacert}"
  ROTA_CERT: "${cert}"
  ROTA_KEY: "${key}"
  ROTA_CREDENTIALS: "${credentials}"
  ROTA_ROOT: "${root}"
  ROTA_COMMAND: "${command}"
  ROTA_PID: "${pid}"
  ROTA_LOG: "${log}"
  ROTA_COMMON: "${script.common}"
  ROTA_SERVER: "${script.server}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.member}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${member}"
members: {run: [sh, "${script.member}", members], each: '^[0-9a-f]+ (true|false) (?<member>.+)$'}
voters: {run: [sh, "${script.member}", voters], each: '^[0-9a-f]+ \S+ (?<member>.+)$'}
master: {run: [sh, "${script.member}", members], capture: '^[0-9a-f]+ true (?<member>.+)$'}
# A linearizable read, which a member answers only when it has a leader and has caught up.
health:
  - run: [sh, "${script.member}", health]
gate: {stable: 10s, retry: 5m}
installed: "${root}/current"
phases:
  stage:
    within: 15m
    estimate: 5s
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
      - when: {layout: tree|binary}
        fetch: artifact
      - when: {layout: tree|binary, artifact.file: .+}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - title: find the programs in the release
        when: {layout: tree|binary, artifact.file: .+}
        run: [sh, "${script.member}", flatten, "${root}/releases/${release.version}"]
  check:
    within: 1m
    estimate: 300ms
    do:
      - title: the release runs and accepts the member's flags
        when: {layout: package, artifact.file: .+}
        run: [sh, "${script.member}", preflight, "${state.dir}/staged/usr/bin", "${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release runs and accepts the member's flags
        when: {layout: tree|binary}
        run: [sh, "${script.member}", preflight, "${root}/releases/${release.version}", "${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
  backup:
    within: 1h
    estimate: 1s
    do:
      - title: save a snapshot and verify its checksum
        run: [sh, "${script.member}", snapshot, "${backup.dir}/snapshot.db"]
      - archive: {paths: ["${backup.dir}/snapshot.db"], to: "${backup.dir}/etcd.tar.zst"}
      - remove: {paths: ["${backup.dir}/snapshot.db"]}
  drain:
    within: 1m
    estimate: 200ms
    do:
      - title: transfer the leadership to another member
        run: [sh, "${script.member}", transfer-leadership, "${state.dir}/term"]
        until: [{run: [sh, "${script.member}", transferred, "${state.dir}/term"]}]
  stop:
    within: 5m
    estimate: 1s
    do:
      - title: stop the member
        run: [sh, "${script.member}", stop]
        until: [{run: [sh, "${script.member}", stopped]}]
  install:
    within: 15m
    estimate: 1s
    do:
      - when: {layout: package}
        package: {do: install, name: "${package}"}
      - when: {layout: binary}
        copy: {from: "${root}/releases/${release.version}/etcd", to: "${bin}/etcd"}
      - when: {layout: binary}
        copy: {from: "${root}/releases/${release.version}/etcdctl", to: "${bin}/etcdctl"}
      - when: {layout: tree|binary}
        link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 10m
    estimate: 2s
    do:
      - title: start the member
        run: [sh, "${script.member}", start]
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 30s
  # The leadership is not returned, which would interrupt the clients once more.
  undrain:
    within: 1m
    estimate: 100ms
    do:
      - title: the member serves reads
        wait: true
        unless: [{run: [sh, "${script.member}", stopped]}]
        until: [{run: [sh, "${script.member}", health]}]
        every: 500ms
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        when: {layout: tree|binary}
        remove: {paths: ["${root}/releases"], keep: 3}
      - when: {layout: package}
        package: {do: clean, name: "${package}", keep: 3}
      - remove: {paths: ["${state.dir}/staged"]}
scripts:
  server: |
    # shellcheck shell=sh
    # Finds, starts and stops a server that runs in a systemd unit or from a foreground command. The sourcing script sets $product and
    # defines is_server PID and answers. The ROTA_* variables are the recipe's `environment`; in discovery, unconfigured ones are empty.
    : "${product:?}" "${ROTA_ROOT:=/opt/$product}"

    fail() {
      printf 'error: %s\n' "$*" >&2
      exit 1
    }

    # Ends a survey with the fact that refuses the plan.
    unsupported() {
      printf 'unsupported_installation=%s\n' "$*"
      exit 0
    }

    # words PID cmdline|environ: one entry per line.
    words() { tr '\0' '\n' <"/proc/$1/$2"; }

    process_user() { uid=$(awk '/^Uid:/ { print $2 }' "/proc/$1/status") && { id -un "$uid" || echo "$uid"; }; } 2>/dev/null

    in_container() { grep -qs '^NSpid:.*[0-9][[:space:]][0-9]' "/proc/$1/status"; }

    # The process ids that may be this node's server.
    candidates() {
      if [ -n "$ROTA_PID" ]; then
        grep -soE -m 1 '^[0-9]+' "$ROTA_PID"
      elif [ -n "$ROTA_UNIT" ]; then
        grep -ls "/${ROTA_UNIT%.service}\.service\$" /proc/[0-9]*/cgroup | cut -d / -f 3
      else
        grep -lsaF "$product" /proc/[0-9]*/cmdline | cut -d / -f 3
      fi | while read -r pid; do
        if is_server "$pid" && [ -e "/proc/$pid/exe" ]; then echo "$pid"; fi
      done
    }

    # Any user can start a process that looks like the server, so only those of the expected users count.
    servers() {
      for pid in $(candidates); do
        case $(process_user "$pid") in
          "${ROTA_USER:-$product}" | "$(id -un)") in_container "$pid" || echo "$pid" ;;
        esac
      done
    }

    # Sets $server to the process id of the running server.
    find_server() {
      server=$(servers)
      case $server in
        *[!0-9]*) fail "several $product servers run on this host; set the parameter unit or pid" ;;
        ?*) return ;;
      esac
      for pid in $(candidates); do
        if in_container "$pid"; then fail "$product runs in a container, which this recipe does not support; replace the image instead"; fi
        fail "$product runs as $(process_user "$pid"); set the parameter user"
      done
      fail "$product is not running"
    }

    # The unit whose main process is the server or its parent. A server that the agent has started is in the agent's unit.
    server_unit() {
      [ -z "$ROTA_COMMAND" ] && [ -d /run/systemd/system ] || return 0
      unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$server/cgroup" | head -n 1)
      [ -n "$unit" ] || return 0
      case $(systemctl show --property MainPID --value -- "$unit") in
        "$server" | "$(awk '/^PPid:/ { print $2 }' "/proc/$server/status")") echo "$unit" ;;
      esac
    }

    owning_package() {
      if owner=$(dpkg-query --search "$1") || owner=$(rpm --query --file --queryformat '%{NAME}' "$1"); then echo "${owner%%:*}"; fi
    } 2>/dev/null

    # discover_installation FILE: sets $layout from a file of the running release, and prints the common parameters.
    # shellcheck disable=SC2034 # read by the caller
    discover_installation() {
      package=
      case $(readlink -m "$1") in
        "$(readlink -m "$ROTA_ROOT/releases")"/* | "$(readlink -m "$ROTA_ROOT/current")"/*) layout=tree ;;
        *)
          package=$(owning_package "$1")
          if [ -n "$package" ]; then layout=package; else layout=other; fi
          ;;
      esac
      ROTA_USER=$(process_user "$server")
      printf '%s\n' "package=$package" "user=$ROTA_USER" "unit=$(server_unit)"
    }

    # Refuses an installation that could be stopped but not started again in the new release.
    survey_service() {
      if [ -n "$ROTA_UNIT" ]; then
        starts=$(systemctl show --property ExecStart -- "$ROTA_UNIT")
      elif [ -z "$ROTA_COMMAND" ]; then
        unsupported "No systemd unit of $product was found. Set the parameter unit, or command to a program that runs $product in the foreground"
      elif [ -f "$ROTA_COMMAND" ] && [ -x "$ROTA_COMMAND" ]; then
        starts=$(tr -d '\0' <"$ROTA_COMMAND")
        (exec_as_user test -x "$ROTA_COMMAND") || unsupported "${ROTA_USER:-The agent} cannot run $ROTA_COMMAND"
        for file in ${ROTA_PID:+"$ROTA_PID"} ${ROTA_LOG:+"$ROTA_LOG"}; do
          [ -e "$file" ] || file=${file%/*}
          (exec_as_user test -w "$file") || unsupported "${ROTA_USER:-The agent} cannot write to $file"
        done
      else
        unsupported "The parameter command must name an executable file, not $ROTA_COMMAND"
      fi
      [ "$ROTA_LAYOUT" = tree ] || return 0
      [ -L "$ROTA_ROOT/current" ] || unsupported "$ROTA_ROOT/current must be a symbolic link to the running release in $ROTA_ROOT/releases"
      case $starts in
        *"$ROTA_ROOT/releases/"*) unsupported "${ROTA_UNIT:-$ROTA_COMMAND} starts a fixed release; make it start the one in $ROTA_ROOT/current" ;;
      esac
    }

    # flatten DIRECTORY FILE: release tarballs have one top directory. Links its entries into DIRECTORY, where FILE is expected.
    flatten() {
      cd "$1" || exit 1
      for top in */; do
        if [ ! -L "${top%/}" ] && [ -e "$top$2" ]; then ln -sfn "$top"* .; fi
      done
      [ -e "$2" ] || fail "the release has no $2"
    }

    # Replaces the shell with a command that runs as the server's user.
    exec_as_user() {
      if [ "$(id -u)" = 0 ] && [ "${ROTA_USER:-root}" != root ]; then
        set -- setpriv --reuid "$ROTA_USER" --regid "$(id -g "$ROTA_USER")" --init-groups -- \
          env "HOME=$(getent passwd "$ROTA_USER" | cut -d : -f 6)" "USER=$ROTA_USER" "LOGNAME=$ROTA_USER" "$@"
      fi
      exec "$@"
    }

    unit_state() { systemctl show --property SubState --value -- "$ROTA_UNIT"; }

    # The log and the pid file are opened as the server's user, who may control their directories.
    launch() {
      if [ -n "$ROTA_UNIT" ]; then
        systemctl reset-failed -- "$ROTA_UNIT" 2>/dev/null || true
        systemctl start --no-block -- "$ROTA_UNIT"
      else
        # shellcheck disable=SC2016 # expanded by the inner shell
        (cd / && exec_as_user setsid sh -c 'exec >>"$1" 2>&1 && echo $$ >"${2:-/dev/null}" && exec "$0"' \
          "$ROTA_COMMAND" "${ROTA_LOG:-/dev/null}" "$ROTA_PID") </dev/null &
        launched=$!
      fi
    }

    alive() {
      if [ -n "$ROTA_UNIT" ]; then
        case $(unit_state) in
          dead | failed | auto-restart*) systemctl list-jobs --no-legend -- "${ROTA_UNIT%.service}.service" | grep -q ' start  *waiting' ;;
        esac
      else
        [ -e "/proc/${launched:-0}/exe" ] || [ -n "$(servers)" ]
      fi
    }

    # Returns when the server answers. After a full stop, that needs the other nodes to start too.
    start_server() {
      begun=$(date +%s)
      logged=$(stat -L -c %s "$ROTA_LOG" 2>/dev/null) || logged=0
      [ -n "$(servers)" ] || launch
      until (answers) >/dev/null 2>&1; do
        if ! alive; then
          if [ -n "$ROTA_UNIT" ]; then
            journalctl --no-pager --output cat --lines 15 --since "@$begun" --unit "$ROTA_UNIT" || true
          elif [ -n "$ROTA_LOG" ]; then
            (exec_as_user tail -c "+$((logged + 1))" "$ROTA_LOG") | tail -n 15
          fi
          fail "$product exited during startup"
        fi
        sleep 0.2
      done
    }

    stop_server() {
      if [ -n "$ROTA_UNIT" ]; then
        systemctl stop -- "$ROTA_UNIT"
      elif [ -n "$(candidates)" ]; then
        find_server
        kill -TERM "$server"
        # A server may remove its pid file before it exits.
        while [ -e "/proc/$server/exe" ]; do sleep 0.1; done
      fi
    }

    server_stopped() {
      if [ -n "$ROTA_UNIT" ]; then
        case $(unit_state) in dead | failed) ;; *) fail "$ROTA_UNIT is $(unit_state)" ;; esac
      fi
      [ -z "$(candidates)" ] || fail "$product is still running"
    }
  common: |
    # shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
    # Functions that reach the etcd member, for the other scripts.
    product=etcd
    # shellcheck source-path=SCRIPTDIR source=../lib/server.sh
    . "$ROTA_SERVER"

    is_server() { grep -qsx etcd "/proc/$1/comm"; }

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
      exec "$ROTA_BIN/etcdctl" --endpoints "$endpoint" "$@"
    )

    ctl() { ctl_at "$ROTA_URL" "$@"; }

    # status URL: prints the member's id, its version, the Raft term, and true if it leads. Minor versions differ in their columns.
    status() {
      answer=$(ctl_at "$1" --dial-timeout 2s --command-timeout 2s endpoint status) || return 1
      echo "$answer" | awk -F ', ' '{
        for (leader = 4; leader < NF && $leader !~ /^(true|false)$/; leader++) continue
        for (term = leader; term < NF && $term !~ /^[0-9]+$/; term++) continue
        print $2, $3, $term, $leader
      }'
    }

    answers() { status "$ROTA_URL"; }

    # Prints the id, a client URL and the name of each voting member. One that has never started has no URL, and its id as its name.
    voters() {
      list=$(ctl member list) || return 1
      echo "$list" | awk -F ', ' '$6 != "true" { sub(/,.*/, "", $5); print $1, ($5 == "" ? "-" : $5), ($3 == "" ? $1 : $3) }'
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
  discover: |
    # shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
    # Prints the recipe's parameters for the running member.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"

    # The value of a flag on the member's command line.
    flag() {
      words "$server" cmdline | awk -v name="$1" '
        wanted { value = $0; wanted = 0; next }
        { sub(/^--?/, "-") }
        $0 == "-" name { wanted = 1 }
        index($0, "-" name "=") == 1 { value = substr($0, length(name) + 3) }
        END { print value }'
    }

    variable() { words "$server" environ | sed -n "s/^ETCD_$(echo "$1" | tr a-z- A-Z_)=//p"; }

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

    absolute() { case $1 in /* | "") echo "$1" ;; *) echo "$(readlink "/proc/$server/cwd")/$1" ;; esac }

    find_server
    program=$(readlink "/proc/$server/exe")
    program=${program% (deleted)}
    discover_installation "$program"
    bin=${program%/*}
    case $layout in
      tree) bin=$ROTA_ROOT/current ;;
      other)
        layout=binary
        # The agent runs the etcdctl in this directory.
        [ -n "$ROTA_BIN" ] || [ -O "$bin" ] || [ "$(stat -c %u "$bin")" = 0 ] || fail "$bin does not belong to root; set the parameter bin to trust it"
        ;;
    esac

    file=
    file=$(absolute "$(setting config-file)")
    if [ -n "$file" ] && grep -q '^[[:space:]]*{' "$file"; then
      [ -n "${ROTA_URL:+$ROTA_MEMBER}" ] || fail "$file is JSON, which this recipe does not read; set the parameters url and member"
    fi
    name=$(setting name)
    url=$(setting advertise-client-urls)
    url=${url:-http://localhost:2379}
    printf '%s\n' "layout=$layout" "bin=$bin" "member=${name:-default}" "url=${url%%,*}"
    authority=$(setting trusted-ca-file client-transport-security)
    if [ -n "$authority" ]; then
      printf '%s\n' "cacert=$(absolute "$authority")" "cert=$(absolute "$(setting cert-file client-transport-security)")" \
        "key=$(absolute "$(setting key-file client-transport-security)")"
    fi
  member: |
    # shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
    # sh member COMMAND [ARGUMENT...]: the queries and actions of the etcd recipe.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"

    survey() {
      survey_service
      [ -x "$ROTA_BIN/etcdctl" ] || unsupported "$ROTA_BIN/etcdctl is missing. Install it (Debian: etcd-client), or set the parameter bin"
      own=$(answers 2>/dev/null) && list=$(voters 2>/dev/null) || return 0
      name=$(echo "$list" | sed -n "s/^${own%% *} [^ ]* //p")
      [ "$name" = "$ROTA_MEMBER" ] || unsupported "The member at $ROTA_URL is ${name:-a learner}, not $ROTA_MEMBER. Check the parameters url and member"
      [ -z "$(echo "$list" | cut -d ' ' -f 3- | sort | uniq -d)" ] || unsupported "Several members have the same name. Give each its own with --name"
      [ -z "$(echo "$list" | cut -d ' ' -f 2 | grep -vx -e - | sort | uniq -d)" ] ||
        unsupported "Several members advertise the same client URL. Give each its own with --advertise-client-urls"
      ctl --command-timeout 2s alarm list 2>/dev/null | sed -n 's/^memberID/warning=etcd has an active alarm: &/p'
    }

    # preflight DIRECTORY VERSION: with --version, etcd checks its flags and exits.
    preflight() {
      for program in etcd etcdctl; do
        [ -x "$1/$program" ] || [ "$ROTA_LAYOUT:$program" = package:etcdctl ] || fail "the release has no $program"
      done
      server=$(servers)
      said=$(if [ -n "$server" ]; then tail -z -n +2 "/proc/$server/cmdline"; fi | (exec_as_user xargs -0 "$1/etcd" --version) 2>&1) ||
        fail "etcd $2 does not run with this member's flags: $(echo "$said" | grep -m 1 .)"
      echo "$said" | grep -qxF "etcd Version: $2" || fail "expected etcd $2, found $(echo "$said" | head -n 1)"
    }

    # snapshot FILE: a snapshot ends with the SHA-256 of the database before it.
    snapshot() {
      umask 077
      mkdir -p "${1%/*}"
      ctl --command-timeout 1h snapshot save "$1"
      [ "$(head -c -32 "$1" | sha256sum | cut -d ' ' -f 1)" = "$(tail -c 32 "$1" | od -An -v -tx1 | tr -d ' \n')" ] ||
        fail "the snapshot does not match its checksum"
    }

    health() {
      ctl endpoint health && return
      [ -n "$(candidates)" ] || fail "etcd is not running"
      return 1
    }

    leads() { answers 2>/dev/null | grep -q ' true$'; }

    term() { answers | cut -d ' ' -f 3; }

    successor() { running | awk '$2 == "false" { print $1; exit }'; }

    # transfer_leadership FILE: saves the term in that file.
    transfer_leadership() {
      term >"$1"
      leads || return 0
      next=$(successor)
      [ -z "$next" ] || ctl move-leader "$next" || transferred "$1"
    }

    # A full stop drains all members, so the leadership may come back in a later term.
    transferred() { ! leads || [ "$(term)" != "$(cat "$1")" ] || [ -z "$(successor)" ] || fail "the member is still the leader"; }

    case $1 in
      survey) survey ;;
      version) answers ;;
      health) health ;;
      voters) voters ;;
      members) running ;;
      flatten) flatten "$2" etcd ;;
      preflight) preflight "$2" "$3" ;;
      snapshot) snapshot "$2" ;;
      transfer-leadership) transfer_leadership "$2" ;;
      transferred) transferred "$2" ;;
      stop) stop_server ;;
      stopped) server_stopped ;;
      start) start_server ;;
      *) fail "unknown command $1" ;;
    esac
