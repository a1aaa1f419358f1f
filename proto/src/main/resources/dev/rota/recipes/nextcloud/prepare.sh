# shellcheck shell=sh
# Copies a release to where install.sh can rename it into the installation:
#   sh prepare copy WORK ROOT RELEASE PRIVATE...   into the first of these directories, which no web server publishes, that is on ROOT's mount
#   sh prepare discard WORK                        deletes the copy, and the release that it has replaced
# WORK/prepared is a link to the place, and WORK/prepared.release names the release once its copy is complete.
command=$1 work=${2:?} root=${3:-} release=${4:-}
# shellcheck source=/dev/null # its subshells use the same names for variables
. "$ROTA_REPLACE_LIB"

reserve_kb=1048576

discard_place() {
  rm -f "$work/prepared.release" || return
  if [ -d "$work/prepared" ]; then chmod 700 "$work/prepared/" && discard "$(readlink "$work/prepared")" || return; fi
  rm -f "$work/prepared"
}

# The name keeps it out of backups, restores and rehearsals. App servers may share the directory.
choose_place() {
  domain=$(rename_domain "$root") || return
  for directory; do
    if [ -w "$directory/" ] && [ "$(rename_domain "$directory")" = "$domain" ]; then
      printf '%s\n' "$(readlink -e "$directory")/.rota-replaced-release-$(path_key "$(uname -n) $work")"
      return
    fi
  done
  return 1
}

has_room() { [ "$(df -Pk "$root/" | awk 'NR == 2 { print $4 }')" -ge $(($(du -sk "$release/" | cut -f 1) + reserve_kb)) ]; }

# Without config, which has CAN_INSTALL, the copy is no installer. The mode 0 stops even a web server that was meant to deny this path.
copy_release() {
  mkdir -p "$work" && ln -s "$place" "$work/prepared" && mkdir -m 700 "$place" "$place/new" && drop_acl "$place/new" &&
    find "$release/" -mindepth 1 -maxdepth 1 ! -name config ! -name data ! -name themes -exec cp -a --reflink=auto -t "$place/new/" {} + &&
    sync -f "$place" && chmod 0 "$place" && printf '%s\n' "$release" >"$work/prepared.release"
}

discard_place || exit 1
[ "$command" = copy ] || exit 0
shift 4
if ! place=$(choose_place "$@"); then
  echo "warning: the release will be copied after the stop: set the parameter reloads to a private directory on the file system of $root"
elif ! has_room || ! copy_release; then
  echo "warning: the release will be copied after the stop, because $place has no room for it beside the installed one"
  discard_place
fi
