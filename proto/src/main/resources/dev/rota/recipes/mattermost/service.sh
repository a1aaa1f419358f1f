# shellcheck shell=sh
# Starts and observes the unit: sh service start|alive|active|headless
# shellcheck source=common.sh
. "$ROTA_COMMON"

# An error before the server has opened its log file is only in the journal. The server prints its usage after the error.
# The journal comes last, because the agent reports the last error line.
fail_with_journal() {
  printf 'error: %s\n' "$1" >&2
  journalctl --lines 60 --output cat --no-pager "_SYSTEMD_UNIT=${unit%.service}.service" |
    sed '/^Usage:/,/^Use "/d; /^$/d' | tail -n 10 | cut -c 1-600 >&2
  exit 1
}

case $1 in
  start)
    # A crash loop may have used up the unit's start limit. This fails for a unit that is not loaded, which has none.
    systemctl reset-failed -- "$unit" 2>/dev/null
    systemctl start -- "$unit" || fail_with_journal "the unit $unit failed to start"
    ;;
  alive)
    restarts=$(unit_property NRestarts) || exit 1
    { systemctl --quiet is-active -- "$unit" && [ "${restarts:-0}" = 0 ]; } || fail_with_journal "the server exited during startup"
    ;;
  active) if in_compose; then compose alive; else systemctl is-active -- "$unit"; fi ;;
  headless)
    inspect_server
    [ "$(setting ServiceSettings WebserverMode)" = disabled ]
    ;;
  *) fail "unknown command $1" ;;
esac
