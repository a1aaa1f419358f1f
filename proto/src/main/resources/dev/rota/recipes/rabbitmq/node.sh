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

# RabbitMQ 4.3 removed partitions/0 together with Mnesia. Catching undef instead would also hide a missing module.
problems() {
  ask "[maintenance_mode || $in_maintenance] ++ [resource_alarm || rabbit_alarm:get_local_alarms() =/= []]
    ++ [virtual_host_down || rabbit_vhost_sup_sup:check() =/= []]
    ++ [network_partition || lists:member({partitions, 0}, rabbit_node_monitor:module_info(exports)), rabbit_node_monitor:partitions() =/= []]"
}

# RabbitMQ starts without an enabled plugin that its release lacks, and only logs a warning.
smoke() {
  found=$(ask '{ok, File} = application:get_env(rabbit, enabled_plugins_file),
    [["plugin:", atom_to_list(Plugin)] || Plugin <- rabbit_plugins:read_enabled(File), not lists:keymember(Plugin, 1, application:which_applications())]
    ++ [["alarm:", atom_to_list(Resource)] || {{resource_limit, Resource, _}, _} <- rabbit_alarm:get_alarms()]
    ++ [queues || lists:any(fun(Queue) -> amqqueue:get_state(Queue) =:= crashed end, rabbit_amqqueue:list())]')
  echo "$found" | sed -e 's/^plugin:\(.*\)/failed: \1: the plugin is enabled, but does not run/' \
    -e 's/^alarm:\(.*\)/failed: \1 alarm: it blocks the publishers of the whole cluster/' -e 's/^queues$/failed: queues: a queue has crashed/'
  [ -z "$found" ]
}

# lines PROGRAM: each line is a string of its own, because erl_call prints one of over 65,535 characters as numbers.
lines() {
  evaluate "[lists:flatten(io_lib:format(\"~s\", [Line])) || Line <- begin $(sed '$s/\.$//' "$1") end] ++ [rota_done]"
  case $answer in
    *rota_done\]*) printf '%s\n' "$answer" | grep -o '"[^"]*"' | tr -d '"' ;;
    *) fail "RabbitMQ is not running, or cannot list what it has: $(printf '%s' "$answer" | head -c 200)" ;;
  esac
}

survey() {
  survey_service
  [ "$ROTA_LAYOUT" != other ] ||
    unsupported "RabbitMQ is neither a package nor in $ROTA_ROOT/releases. Move it there and start it through the link $ROTA_ROOT/current, or set the parameter root"
  (answers) >/dev/null 2>&1 || return 0
  if in_compose; then
    ! printf '%s\n' "${ROTA_NODE#*@}" | grep -qxE '[0-9a-f]{12}' ||
      unsupported "the node name $ROTA_NODE comes from a generated host name, so a new container would open an empty database; set hostname in the Compose file to ${ROTA_NODE#*@}"
    data=$(ask '[rabbit_mnesia:dir()]')
    require_lasting "$data"
  fi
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
  [ -z "$disabled" ] || echo "warning=these feature flags are disabled: $disabled. An upgrade is held in check if the new release requires one, and enables the others at its end"
  echo 'data=left|durable queues|they stay in place with their persistent messages'
  lines "$1"
}

# preflight PLUGINS VERSION PREVIOUS: inspects the staged release with the installed Erlang, or in its image.
preflight() {
  staged=container
  if in_compose; then
    staged="staged $2"
    # shellcheck disable=SC2016 # expanded in the container
    set -- "$(in_release sh -c 'server=$(readlink -f "$(command -v rabbitmq-server)") && echo "${server%/*/*}/plugins"')" "$2" "$3"
  fi
  shipped=$(in_release ls "$1") || shipped=''
  echo "$shipped" | grep -qxF "rabbit-$2" || fail "the release does not contain RabbitMQ $2"
  # A package depends on the Erlang that it needs, and may bring it along.
  [ "$ROTA_LAYOUT" != tree ] || inspect "$1" erlang
  [ -n "$(servers)" ] || return 0
  features=$(inspect "$1" features)
  required=$(echo "$features" | sed -n 's/^required //p')
  disabled=$(ask 'maps:keys(rabbit_feature_flags:list(disabled))')
  missing=$(echo "$disabled" | grep -xF -e "$required" | paste -sd ' ' -)
  [ -z "$missing" ] ||
    fail "RabbitMQ $2 requires these feature flags, which are disabled: $missing. Run rabbitmqctl enable_feature_flag for each"
  case $3:$2 in
    3.13.*:4.*) echo "$disabled" | grep -qx khepri_db || fail "RabbitMQ 3.13 with the flag khepri_db cannot be upgraded to $2" ;;
  esac
  check_plugins "$2"
  check_deprecations "$2"
}

# check_plugins VERSION: a plugin that runs must come with the release, or be outside the old one and accept the new version.
check_plugins() {
  needed=$(ask "Identity = fun(Path) -> {ok, Info} = file:read_file_info(Path), {element(10, Info), element(12, Info)} end,
    Own = Identity(filename:dirname(code:lib_dir(rabbit))), Enabled = rabbit_plugins:read_enabled(rabbit_plugins:enabled_plugins_file()),
    [Name || Plugin <- rabbit_plugins:list(rabbit_plugins:plugins_dir()), Name <- [element(2, Plugin)],
      lists:member(Name, Enabled), lists:keymember(Name, 1, application:which_applications()),
      Identity(filename:dirname(element(7, Plugin))) =:= Own orelse not rabbit_plugins:is_version_supported(\"$1\", element(8, Plugin))]")
  missing=$(for plugin in $needed; do echo "$shipped" | grep -q "^$plugin-[0-9]" || echo "$plugin"; done | paste -sd ' ' -)
  [ -z "$missing" ] || fail "RabbitMQ $1 would start without these enabled plugins: $missing." \
    "Disable them, or put a build for $1 into the release or into another directory of PLUGINS_DIR"
}

# check_deprecations VERSION: with a denied feature in use, a release does not boot, or it ignores the feature. 3.12 has no deprecations.
check_deprecations() {
  used=$(ask 'try [Name || Name <- maps:keys(rabbit_deprecated_features:list(used)), not rabbit_feature_flags:is_enabled(Name)] catch error:undef -> [] end')
  for feature in $used; do
    case $(echo "$features" | sed -n "s/ $feature\$//p") in
      "" | permitted_by_default) ;;
      denied_by_default)
        permits "$feature" || fail "RabbitMQ $1 denies the deprecated feature $feature, which is in use." \
          "Stop using it, or add 'deprecated_features.permit.$feature = true' to rabbitmq.conf on every node"
        ;;
      *) fail "RabbitMQ $1 has removed the feature $feature, which is in use. Migrate away from it first" ;;
    esac
  done
}

# permits FEATURE: a changed file takes effect with the new release.
permits() {
  [ -z "$(ask "[yes || maps:get($1, application:get_env(rabbit, permit_deprecated_features, #{}), false)]")" ] || return 0
  ask 'rabbit_config:config_files()' | as_node xargs -r grep -qsE "^[[:space:]]*deprecated_features\.permit\.$1[[:space:]]*=[[:space:]]*true"
}

in_release() (place=$staged && as_node "$@" </dev/null)

inspect() { in_release env ERL_CRASH_DUMP_BYTES=0 erl -noshell -boot no_dot_erlang -eval "$(cat "$ROTA_RELEASE_ERL")" -extra "$@"; }

# definitions FILE: they include password hashes.
definitions() {
  umask 077
  mkdir -p "${1%/*}"
  cli rabbitmqctl export_definitions - >"$1"
  if ! grep -q '"vhosts"' "$1" || ! tail -c 4 "$1" | grep -q '}$'; then fail "the exported definitions are incomplete"; fi
}

# Mirrored classic queues exist only before 4.0. The tool calls the same function, but takes seconds of ok_to_stop's limit to start.
mirrors_safe() {
  critical=$(ask '{ok, Version} = application:get_key(rabbit, vsn),
    [yes || lists:prefix("3.", Version), rabbit_amqqueue:list_local_mirrored_classic_without_synchronised_mirrors_for_cli() =/= []]')
  [ -z "$critical" ] || cli rabbitmq-queues check_if_node_is_mirror_sync_critical
}

# A full stop drains all nodes at once. The queues then lose their majority, and closing their connections may fail.
drain() {
  cli rabbitmq-upgrade drain && return
  others=$(ask '[Node || Node <- nodes(), rabbit_maintenance:is_being_drained_local_read(Node)]')
  [ -n "$others" ]
}

# Unbalanced queues still serve, so neither an error nor a slow run may hold an upgrade that is otherwise complete.
try_rebalance() {
  timeout 10m sh "$0" rebalance ||
    echo "warning: the queue leaders may be unbalanced, because rebalancing failed or took over 10 minutes. Run: rabbitmq-queues rebalance all"
}

case $1 in
  survey) survey "$2" ;;
  smoke) smoke ;;
  census) lines "$2" ;;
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
  rebalance) cli rabbitmq-queues rebalance all --formatter json ;; # the default table has terminal codes
  try-rebalance) try_rebalance ;;
  *) fail "unknown command $1" ;;
esac
