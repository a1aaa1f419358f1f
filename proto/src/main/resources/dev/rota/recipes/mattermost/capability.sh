# shellcheck shell=sh
# Carries the right to listen on a low port over to the new program: sh capability save PRIVILEGED-PORT | sh capability grant
# shellcheck source=common.sh
. "$ROTA_COMMON"
# Outlives an installation that is interrupted after the old program is gone.
marker=$root.rota/low-port

cd "$root" || exit 1
program=$(server_program)
program=${program#"$root/"}
if [ "$1" = grant ]; then
  [ ! -e "$marker" ] || { setcap cap_net_bind_service=+ep "$program" && rm "$marker"; }
elif is_on privileged_port "$2" || { [ "$(id -u)" = 0 ] && getcap bin/mattermost bin/platform 2>/dev/null | grep -q cap_net_bind_service; }; then
  mkdir -p "$root.rota" && touch "$marker"
fi
