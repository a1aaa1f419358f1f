# shellcheck shell=sh
# shellcheck disable=SC2154 # occ.sh sets php and root
# Maintenance mode and the installed version are stored in config.php, so every rollout writes to it: writable CONFIG-SCRIPT
pinned=$("$php" "$1" "$root" pinned </dev/null | sed -n 's/^pinned=//p' | paste -sd ' ')
[ -z "$pinned" ] || fail "$pinned overrides the version or the maintenance mode in config.php; if it is a copy, move it out of the directory config"
read_only=$(setting config_is_read_only 'true|false|1|0|') || fail "occ cannot report whether the configuration is read-only"
case $read_only in
  true | 1) fail "config_is_read_only is set, so maintenance mode cannot be turned on; remove that setting for the rollout" ;;
esac
[ -n "${ROTA_COMPOSE_SERVICE:-}" ] || [ -w "$root/config/config.php" ] || fail "$(id -un) cannot write to $root/config/config.php"
