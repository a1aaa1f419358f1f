# shellcheck shell=sh
# ProcessOne's .run installer, which puts each release into /opt/ejabberd-VERSION: sh installer COMMAND ARGUMENT...
# A directory in $ROTA_WORK/releases stands for each installed release, so that the agent knows its artifact and can roll back to it.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
umask 022
unit=/etc/systemd/system/ejabberd.service
saved=$ROTA_STATE/unit

record() { release_directory "$ROTA_WORK/releases/" "$1" 2>/dev/null || { mkdir -p "$ROTA_WORK/releases/$1" && echo "$ROTA_WORK/releases/$1"; }; }

case $1 in
  adopt) # DIRECTORY of the running release
    running=$(record "${2#/opt/ejabberd-}")
    [ "$(readlink "$ROTA_WORK/current")" = "$running" ] || ln -sfn "$running" "$ROTA_WORK/current"
    for known in "$ROTA_WORK"/releases/*; do
      release_directory /opt/ejabberd- "${known##*/}" >/dev/null 2>&1 || rm -r "$known"
    done
    ;;
  stage) # INSTALLER DIRECTORY
    head -c 1000 "$2" | grep -aqi makeself || fail "this node was installed with ProcessOne's installer, but ${2##*/} is not a .run installer"
    rm -rf "$3"
    # The installer would create it for root alone.
    mkdir -p "$3"
    sh "$2" --quiet --nox11 --noexec --target "$3"
    chmod -R a+rX,ug-s "$3"
    ;;
  install) # VERSION INSTALLER; no installer is needed for a release that is still installed
    # The installer overwrites the unit; local changes to it must survive.
    [ -f "$saved" ] || store "$saved" <"$unit"
    if [ -f "$3" ]; then sh "$3" --quiet --nox11; fi
    target=$(release_directory /opt/ejabberd- "$2")
    sync -f "$target"
    sed "s|/opt/ejabberd-[0-9][^/]*/|$target/|g" "$saved" | store "$unit"
    rm "$saved"
    systemctl daemon-reload
    [ "$(unit_ctl)" = "$target/bin/ejabberdctl" ] || fail "$ROTA_UNIT starts $(unit_ctl), not release $2"
    record "$2" >/dev/null
    ;;
  *) fail "unknown command $1" ;;
esac
