# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh configuration COMMAND [ARGUMENT...]: lists, validates and reloads the node's files.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

home=$(readlink -m "$ROTA_SBIN/rabbitmq-server")
home=${home%/*/*}

# Finds the files as RabbitMQ does, but without an Erlang VM. $files are the existing ones in the format of rabbitmq.conf, in their order.
locate() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  found=$(as_node env "RABBITMQ_HOME=$home" sh -c '
    . "$RABBITMQ_HOME/sbin/rabbitmq-defaults"
    set -- "$SYS_PREFIX/etc/rabbitmq" "${RABBITMQ_CONF_ENV_FILE:-$CONF_ENV_FILE}"
    if [ -f "$2" ]; then sh -n "$2" || exit; . "$2" >/dev/null 2>&1; fi
    printf "%s\n" "$2" "${RABBITMQ_CONFIG_FILE:-${CONFIG_FILE:-$1/rabbitmq}}" "${RABBITMQ_CONFIG_FILES:-${CONFIG_FILES:-$1/conf.d/*.conf}}" \
      "${RABBITMQ_ADVANCED_CONFIG_FILE:-${ADVANCED_CONFIG_FILE:-$1/advanced.config}}" "${RABBITMQ_PLUGINS_DIR:-${PLUGINS_DIR:-/usr/lib/rabbitmq/plugins}}"' </dev/null) ||
    fail "the shell cannot run rabbitmq-env.conf"
  { read -r variables && read -r main && read -r additional && read -r advanced && read -r plugins; } <<END
$found
END
  [ ! -d "$additional" ] || additional="$additional/*"
  [ -f "$main" ] || if [ -f "$main.config" ]; then main=$main.config; else main=${main%.conf}.conf; fi
  case $main in *.config) advanced=$main main='' ;; esac
  files=$(for path in "$main" $additional; do [ ! -f "$path" ] || echo "$path"; done)
}

list() {
  locate
  list_service
  printf 'startup_file=%s\n' "$variables" "$main" "$additional" "$advanced" | grep '^startup_file=/'
  [ -f "$advanced" ] || advanced=/dev/null
  # shellcheck disable=SC2016 # an awk program
  printf '%s\n' "$files" "$advanced" | as_node xargs -d '\n' awk -v advanced="$advanced" '
    FILENAME == advanced {
      sub(/%.*/, "")
      if (/ssl_listeners|ssl_options|proxy_protocol/) overridden = 1
      for (; match($0, /[{][ \t]*(cacert|cert|key)file[ \t]*,[ \t]*"\/[^"]*/); $0 = substr($0, RSTART + RLENGTH)) {
        split(substr($0, RSTART, RLENGTH), term, "\"")
        if (term[1] ~ /cacert/) print "startup_file=" term[2]; else group[""] = group[""] "|" term[2]
      }
      next
    }
    { sub(/#.*/, ""); name = $0; sub(/=.*/, "", name); gsub(/[ \t]/, "", name) }
    sub(/^[^=]*=[ \t\047]*/, "") { sub(/[ \t\r\047]+$/, ""); value[name] = $0 }
    END {
      for (name in value) {
        if (value[name] !~ /^\/[^$]*$/) continue
        owner = name
        if (name ~ /\.cacertfile$/) print "startup_file=" value[name]
        else if (sub(/\.(cert|key)file$/, "", owner)) group[owner] = group[owner] "|" value[name]
      }
      for (owner in group) print "certificate=" substr(group[owner], 2)
      if (overridden || value["proxy_protocol"] == "true" || value["ssl_options.certfile"] !~ /^\/[^$]*$/) exit
      for (name in value) if (name ~ /^listeners\.ssl\./ && value[name] ~ /^[0-9a-fA-F.:]+$/) {
        address = value[name]
        sub(/^0\.0\.0\.0:/, "", address); sub(/^:::/, "::1:", address)
        print "endpoint=" (address ~ /:/ ? "" : "127.0.0.1:") address
      }
    }'
}

# validate VERSION SCRIPT: uses the staged release if there is one.
validate() {
  locate
  # Renewed certificates need no Erlang VM.
  certificates=$(list 2>/dev/null | sed -n 's/^certificate=//p' | tr '|' '\n')
  printf '%s\n' "$ROTA_CHANGED" | grep -qvxF -e "$certificates" || return 0
  for release in "$ROTA_ROOT/releases/$1" "$ROTA_STATE"/staged/usr/lib/rabbitmq/lib/* "$home"; do
    [ ! -d "$release/plugins/rabbit-$1" ] || break
  done
  as_node env ERL_CRASH_DUMP_BYTES=0 "ERL_LIBS=$release/plugins" erl +S 1 +sbwt none +sbwtdcpu none +sbwtdio none -noinput -boot no_dot_erlang \
    -eval "$(cat "$2")" -extra "$plugins" "$advanced" "$files"
}

case $1 in
  list) list ;;
  validate) validate "$2" "$3" ;;
  status) service_status ;;
  reload) reload_unit && ask '[ssl:clear_pem_cache()]' ;;
  *) fail "unknown command $1" ;;
esac
