# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Refuses installations on which a restart or a handover would fail or lose data.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

# permits cli|sentinel USER REMEDY COMMAND...: ACL DRYRUN runs nothing, and does not find a renamed command.
permits() {
  client=$1 account=${2:-default} remedy=$3
  shift 3
  for command in "$@"; do
    # shellcheck disable=SC2086 # the command and its arguments
    said=$("$client" acl dryrun "$account" $command 2>&1) || true
    case $said in
      OK) continue ;;
      *NOPERM* | *"unknown command"*) command='acl dryrun' ;;
      *'no permissions'* | *'not found'*) ;;
      *) fail "${said#error: }" ;;
    esac
    unsupported "The account $account cannot run '$(echo "$command" | sed 's/ [^a-z].*//' | tr '[:lower:]' '[:upper:]')', or the command is renamed. $remedy"
  done
}

needed_commands() {
  remedy='Allow it, or name another account in the parameter credentials'
  permits cli "$server_user" "$remedy" info randomkey 'config get -' 'client pause 1' 'client unpause' 'client kill -' \
    'replicaof - 1' 'echo -' 'acl list' 'function list'
  [ "$(config save)$(config appendonly)" != no ] || permits cli "$server_user" "$remedy" save
  [ -n "$(setting "$sentinel_conf" 'sentinel rename-command [^ ]+ "?slaveof"?')" ] ||
    permits cli "$(setting "$sentinel_conf" 'sentinel auth-user [^ ]+')" 'Sentinel needs it for a failover' 'slaveof - 1'
  sentinel ping >/dev/null 2>&1 || return 0
  permits sentinel "$sentinel_user" "Allow it in $sentinel_file" info 'sentinel failover -' 'sentinel master -' 'sentinel replicas -'
}

if clustered; then unsupported "$product runs in cluster mode (cluster-enabled yes), and this recipe is only for Sentinel"; fi
[ "$(printf '%s\n' "$sentinel_conf" | grep -ci '^sentinel monitor ')" = 1 ] || unsupported "$sentinel_file must monitor exactly one primary"
[ "$(setting "$sentinel_conf" tls-replication)" != yes ] || unsupported "This recipe does not support TLS between Sentinel and the servers"
case $ROTA_MEMBER in 127.* | ::1) unsupported "Sentinel knows this server as $ROTA_MEMBER, which the other hosts cannot reach" ;; esac
password=$(setting "$server_conf" requirepass)
[ -z "$password" ] || [ -n "$(setting "$server_conf" '(master|primary)auth')" ] ||
  unsupported "$server_file has requirepass but no masterauth, so this server could not become a replica"
case $product:$password$server_password in
  valkey:*\\*) unsupported "The password has a backslash, which Valkey 8.1 corrupts when a failover rewrites $server_file" ;;
esac
down_after=$(setting "$sentinel_conf" 'sentinel down-after-milliseconds [^ ]+')
[ "${down_after:-30000}" -ge 5000 ] ||
  unsupported "down-after-milliseconds is $down_after, so Sentinels could start a second failover while the handover pauses writes. Set it to 5000 or more with SENTINEL SET"
cli info server >/dev/null 2>&1 || exit 0
systemctl --quiet is-active "$product-server" || unsupported "The server does not run in the unit $product-server"
needed_commands
persistence
echo 'data=left|keys|the primary keeps them, and the replicas copy them'
sh "$ROTA_CONFIGURATION" survey 2>/dev/null ||
  echo 'data=transient|unsaved settings|there may be some: the comparison needs valid files and a network namespace'
