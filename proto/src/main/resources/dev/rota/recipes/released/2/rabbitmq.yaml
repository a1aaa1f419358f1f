# RabbitMQ from a package, or a tree of generic Unix releases. deploy/doc/products/rabbitmq.md explains each phase.
format: 1
recipe: rabbitmq
about: Message broker; its quorum queues and its metadata need a majority of the nodes.
version:
  detect: {run: [sh, "${script.node}", version], capture: '^(?<version>\d\S*)$'}
path:
  rule: direct
  minimum: "3.10"
  stepping_stones:
    - {via: "3.11", to: ">=3.12", why: RabbitMQ 3.12 can only be reached from 3.11.}
    - {via: "3.12", to: ">=3.13", why: RabbitMQ 3.13 can only be reached from 3.12.}
    - {via: "3.13", to: ">=4.0", why: RabbitMQ 4 can only be reached from 3.13.}
    - {via: "4.2", to: ">=4.3", why: RabbitMQ 4.3 can only be reached from 4.2.}
  banned:
    - {from: ">=3.11 <3.11.18", to: ">=3.12", why: RabbitMQ 3.12 needs 3.11.18 or later.}
downgrade: false
# Quorum queues, Khepri and pause_minority need a majority. After a full stop, nodes also wait for each other, so all must start together.
quorum: majority
while_stopped: [check]
parameters:
  # Discovered from the running node.
  layout: {default: tree, about: "How RabbitMQ is installed: package, tree or other."}
  package: {default: rabbitmq-server, about: The package that contains RabbitMQ.}
  sbin: {default: "${root}/current/sbin", about: Directory of rabbitmqctl and the other tools.}
  erl_call: {default: "", about: "Erlang's erl_call, for fast queries; empty to use rabbitmqctl."}
  unit: {default: "", about: RabbitMQ's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that RabbitMQ runs as.}
  erlang_node: {default: "rabbit@${node.name}", about: The node's Erlang name.}
  # Optional.
  root: {default: /opt/rabbitmq, about: "Layout tree: directory of the releases; ${root}/current points to the running one."}
  command: {default: "", about: "Without a unit: a program that runs rabbitmq-server in the foreground."}
  pid: {default: "", about: "Without a unit: RabbitMQ's own pid file."}
  log: {default: "", about: "Without a unit: the file for the output of the command."}
secrets:
  - {file: "${state.dir}/cookie"}
  - {file: "${state.dir}/environment", each: '^RABBITMQ_\w*(?:COOKIE|PASS|PASSWORD)=(?<value>.+)$'}
  - {file: "${state.dir}/environment", each: '-setcookie +(?<value>\S+)'}
environment:
  ROTA_STATE: "${state.dir}"
  ROTA_LAYOUT: "${layout}"
  ROTA_SBIN: "${sbin}"
  ROTA_ERL_CALL: "${erl_call}"
  ROTA_UNIT: "${unit}"
  ROTA_USER: "${user}"
  ROTA_NODE: "${erlang_node}"
  ROTA_ROOT: "${root}"
  ROTA_COMMAND: "${command}"
  ROTA_PID: "${pid}"
  ROTA_LOG: "${log}"
  ROTA_COMMON: "${script.common}"
  ROTA_SERVER: "${script.server}"
  ROTA_RELEASE_ERL: "${script.release-erl}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.node}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${erlang_node}"
members: {run: [sh, "${script.node}", members], each: '^(?<member>\S+@\S+)$'}
voters: {run: [sh, "${script.node}", voters], each: '^(?<member>\S+@\S+)$'}
health:
  - run: [sh, "${script.node}", health]
# A queue may have replicas on only some nodes, so a majority of the cluster is not enough.
ok_to_stop:
  - run: [sh, "${script.node}", quorum-safe]
  - run: [sh, "${script.node}", mirrors-safe]
installed: "${root}/current"
phases:
  stage:
    within: 15m
    estimate: 5s
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
      - when: {layout: tree}
        fetch: artifact
      - when: {layout: tree, artifact.file: .+}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - title: find the programs in the release
        when: {layout: tree, artifact.file: .+}
        run: [sh, "${script.node}", flatten, "${root}/releases/${release.version}"]
  check:
    within: 2m
    estimate: 2s
    do:
      - title: the feature flags that the release requires are enabled
        when: {layout: package, artifact.file: .+}
        run: [sh, "${script.node}", preflight-package, "${state.dir}/staged", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release accepts this Erlang, and the feature flags that it requires are enabled
        when: {layout: tree}
        run: [sh, "${script.node}", preflight, "${root}/releases/${release.version}/plugins", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
  backup:
    within: 15m
    estimate: 2s
    do:
      - title: export users, permissions, policies, exchanges and queues
        run: [sh, "${script.node}", definitions, "${backup.dir}/definitions.json"]
      - archive: {paths: ["${backup.dir}/definitions.json"], to: "${backup.dir}/rabbitmq.tar.zst"}
      - remove: {paths: ["${backup.dir}/definitions.json"]}
  drain:
    within: 15m
    estimate: 2s
    do:
      - title: close listeners and connections, and transfer the queue leaders
        run: [sh, "${script.node}", drain]
        until: [{run: [sh, "${script.node}", mode], expect: ['^maintenance$']}]
  stop:
    within: 10m
    estimate: 3s
    do:
      - title: stop the node
        run: [sh, "${script.node}", stop]
        until: [{run: [sh, "${script.node}", stopped]}]
        every: 250ms
  install:
    within: 15m
    estimate: 5s
    do:
      - when: {layout: package}
        package: {do: install, name: "${package}"}
      - when: {layout: tree}
        link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 30m
    estimate: 10s
    do:
      - title: start the node
        run: [sh, "${script.node}", start]
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 30s
  # A restart ends maintenance mode, so this acts only on a node that was drained and not stopped.
  undrain:
    within: 2m
    estimate: 100ms
    do:
      - title: leave maintenance mode
        run: [sh, "${script.node}", revive]
        unless: [{run: [sh, "${script.node}", mode], expect: ['^regular$']}]
        until: [{run: [sh, "${script.node}", mode], expect: ['^regular$']}]
  finalize:
    within: 1h
    estimate: 5s
    do:
      - title: enable all stable feature flags
        run: [sh, "${script.node}", enable-flags]
        until: [{run: [sh, "${script.node}", flags-enabled]}]
        every: 1s
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        when: {layout: tree}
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
    # shellcheck shell=sh
    # Functions that reach the RabbitMQ node, for the other scripts.
    product=rabbitmq
    # shellcheck source-path=SCRIPTDIR source=../lib/server.sh
    . "$ROTA_SERVER"
    environment=$ROTA_STATE/environment

    is_server() { grep -qs '^beam' "/proc/$1/comm" && grep -qsxzF rabbit "/proc/$1/cmdline"; }

    # Runs a program as RabbitMQ's user, with the variables that discovery has saved from the node. They may hold the cookie, and the node
    # controls them, so they are neither arguments nor set before the user has changed.
    as_node() (
      saved=$environment
      [ -f "$saved" ] || saved=/dev/null
      cd /
      # shellcheck disable=SC2016 # expanded by the inner shell
      exec_as_user sh -c 'while IFS= read -r variable <&3; do export "$variable"; done; exec "$@" 3<&-' sh "$@" 3<"$saved"
    )

    # cli TOOL ARGUMENT...
    cli() {
      tool=$1
      shift
      as_node "$ROTA_SBIN/$tool" ${ROTA_NODE:+--node "$ROTA_NODE"} --quiet "$@"
    }

    # ask EXPRESSION: evaluates a list of atoms or strings on the running node, and prints one per line. erl_call takes milliseconds, and
    # rabbitmqctl starts an Erlang VM.
    ask() {
      program="case rabbit:is_running() of
        true -> lists:flatten([\"rota\" | [io_lib:format(\" ~s\", [Word]) || Word <- begin $1 end]]);
        false -> not_running
      end."
      if [ -x "$ROTA_ERL_CALL" ]; then
        case $ROTA_NODE in *@*.*) names=-name ;; *) names=-sname ;; esac
        answer=$(echo "$program" | as_node "$ROTA_ERL_CALL" -R "$names" "$ROTA_NODE" -e 2>&1)
      else
        answer=$(cli rabbitmqctl eval "$program" 2>&1)
      fi || fail "RabbitMQ does not answer: $(echo "$answer" | grep -m 1 .)"
      found=$(echo "$answer" | sed -n 's/^\({ok, \)\{0,1\}"\(rota[^"]*\)".*/\2/p')
      [ -n "$found" ] || fail "RabbitMQ is not running, or its answer is unexpected: $answer"
      echo "$found" | tr ' ' '\n' | tail -n +2
    }

    answers() { ask '{ok, Version} = application:get_key(rabbit, vsn), [Version]'; }
  discover: |
    # shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
    # Prints the recipe's parameters for the running node, and saves the variables that its command line tools need.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"

    variable() { words "$server" environ | sed -n "s/^$1=//p"; }

    find_server
    # The start script puts the release's own applications first.
    plugins=$(variable ERL_LIBS | cut -d : -f 1)
    [ -n "$plugins" ] || fail "RabbitMQ was not started by its script rabbitmq-server"
    discover_installation "${plugins%/*}/sbin/rabbitmq-server"
    case $layout in
      tree) : "${ROTA_SBIN:=$ROTA_ROOT/current/sbin}" ;;
      package) : "${ROTA_SBIN:=/usr/lib/rabbitmq/bin}" ;;
      *)
        [ -d "$plugins" ] || fail "the running release was removed from ${plugins%/*}; restart RabbitMQ"
        : "${ROTA_SBIN:=${plugins%/*}/sbin}"
        ;;
    esac

    fresh=$(mktemp "$environment.XXXXXX")
    trap 'rm -f "$fresh"' EXIT
    words "$server" environ | grep -E '^(HOME|PATH|LD_LIBRARY_PATH|CONF_ENV_FILE|ERL_(EPMD_[A-Z]*|INETRC)|RABBITMQ_[A-Z_]*)=' >"$fresh"
    cmp -s "$fresh" "$environment" || { sync "$fresh" && mv -f "$fresh" "$environment"; }
    # The agent redacts the cookie.
    ln -sfn "$(variable HOME)/.erlang.cookie" "$ROTA_STATE/cookie"

    : "${ROTA_NODE:=$(variable RABBITMQ_NODENAME | grep @)}"
    : "${ROTA_NODE:=$(ask '[node()]')}"
    [ -n "$ROTA_NODE" ] || exit 1
    # erl_call supports neither TLS between nodes nor a cookie outside the home directory.
    ROTA_ERL_CALL=$(variable BINDIR)/erl_call
    (answers) >/dev/null 2>&1 || { ROTA_ERL_CALL= && answers >/dev/null; }
    printf '%s\n' "layout=$layout" "sbin=$ROTA_SBIN" "erlang_node=$ROTA_NODE" "erl_call=$ROTA_ERL_CALL"
  node: |
    # shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
    # sh node COMMAND [ARGUMENT...]: the queries and actions of the RabbitMQ recipe.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"

    in_maintenance='rabbit_maintenance:is_being_drained_local_read(node())'

    disabled_stable_flags() {
      ask '[Name || {Name, Flag} <- maps:to_list(rabbit_feature_flags:list(disabled)), maps:get(stability, Flag, stable) =/= experimental]'
    }

    # none WHAT COMMAND...: fails unless the command succeeds and prints nothing.
    none() {
      what=$1
      shift
      found=$("$@")
      [ -z "$found" ] || fail "$what: $(echo "$found" | paste -sd ' ' -)"
    }

    problems() {
      ask "[maintenance_mode || $in_maintenance] ++ [resource_alarm || rabbit_alarm:get_local_alarms() =/= []]
        ++ [virtual_host_down || rabbit_vhost_sup_sup:check() =/= []] ++ [network_partition || rabbit_node_monitor:partitions() =/= []]"
    }

    survey() {
      survey_service
      [ "$ROTA_LAYOUT" != other ] ||
        unsupported "RabbitMQ is neither a package nor in $ROTA_ROOT/releases. Move it there and start it through the link $ROTA_ROOT/current, or set the parameter root"
      (answers) >/dev/null 2>&1 || return 0
      # By default a release tarball keeps these inside its own directory, where the next release would not find them.
      if [ "$ROTA_LAYOUT" = tree ]; then
        paths=$(ask '[Path || Path <- [rabbit_mnesia:dir(), rabbit_plugins:enabled_plugins_file() | rabbit_config:config_files()], filelib:is_file(Path)]')
        inside=$(echo "$paths" |
          while read -r path; do
            case $path in "$ROTA_ROOT"/current/* | "$(readlink -f "$ROTA_ROOT/current")"/*) echo "$path" ;; esac
          done | head -n 1)
        [ -z "$inside" ] || unsupported "$inside is inside the release's directory. Move RabbitMQ's data and configuration out of it"
      fi
      disabled=$(disabled_stable_flags | paste -sd ' ' -)
      [ -z "$disabled" ] || echo "warning=these feature flags are disabled, and an upgrade enables them at its end: $disabled"
    }

    # preflight PLUGINS VERSION PREVIOUS: inspects the staged release with the installed Erlang.
    preflight() {
      [ -d "$1/rabbit-$2" ] || fail "the release does not contain RabbitMQ $2"
      # A package depends on the Erlang that it needs, and may bring it along.
      [ "$ROTA_LAYOUT" = package ] || inspect "$1" erlang
      [ -n "$(servers)" ] || return 0
      required=$(inspect "$1" required_flags)
      disabled=$(ask 'maps:keys(rabbit_feature_flags:list(disabled))')
      missing=$(echo "$disabled" | grep -xF -e "$required" | paste -sd ' ' -)
      [ -z "$missing" ] ||
        fail "RabbitMQ $2 requires these feature flags, which are disabled: $missing. Run rabbitmqctl enable_feature_flag for each"
      case $3:$2 in
        3.13.*:4.*) echo "$disabled" | grep -qx khepri_db || fail "RabbitMQ 3.13 with the flag khepri_db cannot be upgraded to $2" ;;
      esac
    }

    inspect() { as_node env ERL_CRASH_DUMP_BYTES=0 erl -noshell -boot no_dot_erlang -eval "$(cat "$ROTA_RELEASE_ERL")" -extra "$@"; }

    # definitions FILE: they include password hashes.
    definitions() {
      umask 077
      mkdir -p "${1%/*}"
      cli rabbitmqctl export_definitions - >"$1"
      if ! grep -q '"vhosts"' "$1" || ! tail -c 4 "$1" | grep -q '}$'; then fail "the exported definitions are incomplete"; fi
    }

    # Mirrored classic queues exist only before 4.0.
    mirrors_safe() {
      version=$(answers)
      case $version in 3.*) cli rabbitmq-queues check_if_node_is_mirror_sync_critical ;; esac
    }

    # A full stop drains all nodes at once. The queues then lose their majority, and closing their connections may fail.
    drain() {
      cli rabbitmq-upgrade drain && return
      others=$(ask '[Node || Node <- nodes(), rabbit_maintenance:is_being_drained_local_read(Node)]')
      [ -n "$others" ]
    }

    case $1 in
      survey) survey ;;
      version) answers ;;
      health) none "the node does not serve" problems ;;
      voters) ask 'try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end' ;;
      members) ask 'try rabbit_nodes:list_running() catch error:undef -> rabbit_nodes:all_running() end' ;;
      quorum-safe) cli rabbitmq-queues check_if_node_is_quorum_critical ;;
      mirrors-safe) mirrors_safe ;;
      flatten) flatten "$2" sbin/rabbitmq-server ;;
      preflight) preflight "$2" "$3" "$4" ;;
      preflight-package) preflight "$(echo "$2"/usr/lib/rabbitmq/lib/*/plugins)" "$3" "$4" ;;
      definitions) definitions "$2" ;;
      mode) ask "case $in_maintenance of true -> [maintenance]; false -> [regular] end" ;;
      drain) drain ;;
      revive) cli rabbitmq-upgrade revive ;;
      stop) stop_server ;;
      stopped) server_stopped ;;
      start) start_server ;;
      enable-flags) cli rabbitmqctl enable_feature_flag all ;;
      flags-enabled) none "these feature flags are disabled" disabled_stable_flags ;;
      *) fail "unknown command $1" ;;
    esac
  release-erl: |
    [Plugins, Question] = init:get_plain_arguments(),
    Fail = fun(Format, Values) -> io:format(standard_error, "error: " ++ Format ++ "~n", Values), halt(1) end,
    try
      case Question of
        "erlang" ->
          logger:set_primary_config(level, none),
          code:add_paths(filelib:wildcard(Plugins ++ "/*/ebin")),
          rabbit_prelaunch_erlang_compat:check(#{});
        "required_flags" ->
          Beams = [_ | _] = filelib:wildcard(Plugins ++ "/rabbit*/ebin/*.beam"),
          Attributes = fun(Beam) -> {ok, {_, [{attributes, Found}]}} = beam_lib:chunks(Beam, [attributes]), Found end,
          [io:format("~s~n", [Name]) || Beam <- Beams, {rabbit_feature_flag, Flags} <- Attributes(Beam),
            {Name, #{stability := required} = Flag} <- Flags, maps:get(require_level, Flag, hard) =:= hard]
      end
    catch
      error:undef -> Fail("the release does not load on the installed Erlang/OTP ~s; upgrade Erlang first", [erlang:system_info(otp_release)]);
      _:Reason -> Fail("the release cannot be used with the installed Erlang/OTP ~s: ~0p", [erlang:system_info(otp_release), Reason])
    end,
    halt().
