# shellcheck shell=sh
# How Mattermost is installed: sh layout discover CONTAINER-SCRIPT | switches NAME=VALUE... | check VERSION EXTRA USER | unit VERSION
# shellcheck source=common.sh
. "$ROTA_COMMON"

# Empty for an archive installation. That includes a package over which an earlier revision of this recipe unpacked an archive.
owning_package() {
  [ ! -e "$root/.rota-artifact" ] || return 0
  for program in "${root%/}/bin/mattermost" "$(readlink -m "$root/bin/mattermost")"; do
    if command -v dpkg-query >/dev/null; then
      answer=$(dpkg-query --search "$program" 2>&1)
      case $? in
        0) printf '%s\n' "$answer" | sed -n '$s/[:,].*//p' && return ;;
        1) ;;
        *) fail "cannot query dpkg: $answer" ;;
      esac
    elif command -v rpm >/dev/null && [ -e "$program" ]; then
      answer=$(LC_ALL=C rpm --query --file --queryformat '%{NAME}\n' "$program" 2>&1) && printf '%s\n' "$answer" | tail -n 1 && return
      case $answer in *error:*) fail "cannot query rpm: $answer" ;; esac
    fi
  done
}

log_directory() {
  inspect_server
  # Discovery is frequent and must not wait for a database.
  case $store in *://*) store=/dev/null ;; esac
  directory=$(setting LogSettings FileLocation) && cd "$root" && readlink -m -- "${directory:-logs}"
}

# On upgrade, Mattermost's .deb deletes everything in the installation except a few directories. A link to a directory is deleted too.
refuse_local_files() {
  packaged=$(dpkg-query --listfiles "$ROTA_PACKAGE") || fail "cannot list the files of the package $ROTA_PACKAGE"
  lost=
  cd "$root" || exit 1
  for entry in * .[!.]* client/*; do
    if [ -L "$entry" ] && [ -d "$entry" ]; then
      lost="$lost $entry"
    elif [ -e "$entry" ]; then
      case $entry in config | data | logs | plugins | client/plugins | mmomni | .cache) continue ;; esac
      printf '%s\n' "$packaged" | grep -qxF "/opt/mattermost/$entry" || lost="$lost $entry"
    fi
  done
  [ -z "$lost" ] || fail "the package would delete from $root:$lost. Move them into config or data, or out of $root; replace links with mounts"
}

case $1 in
  discover)
    if in_compose; then exec sh "$2" discover; fi
    package=$(owning_package) || exit 1
    echo "package=$package"
    # The log is only evidence, so its default will do.
    if directory=$(log_directory); then echo "log=$directory/mattermost.log"; fi
    # Another file may be named only in the arguments of the running server.
    file=$root/config/config.json
    if (inspect_server && [ "$(readlink -m -- "${store%%://*}")" = "$(readlink -m "$file")" ]); then echo "config=$file"; else echo config=; fi
    ;;
  switches)
    shift
    for parameter; do is_on "${parameter%%=*}" "${parameter#*=}" || continue; done
    ;;
  check)
    [ -e "$(server_program)" ] || fail "$root has no bin/mattermost; correct the parameter root"
    package=$(owning_package) || exit 1
    [ "$package" = "$ROTA_PACKAGE" ] ||
      fail "$root belongs to ${package:+the package }${package:-no package}, but the parameter package is '$ROTA_PACKAGE'; remove the parameter"
    [ -n "$package" ] || exit 0
    [ -z "$3" ] || fail "the package $package would replace $3, which the parameter extra protects; save those changes and remove the parameter"
    staged=$(release_directory "$2") || exit 1
    target=${staged#"$root.rota/staged"}
    [ "$(readlink -m "$target")" = "$(readlink -m "$root")" ] || fail "release $2 installs into $target, but the server's files are in $root"
    if [ "$target" = /opt/mattermost ] && command -v dpkg-query >/dev/null; then
      [ "$4" = mattermost ] || fail "the package gives $root to the user mattermost, not to $4; run the server as mattermost"
      refuse_local_files
    fi
    ;;
  unit)
    command=$(unit_property ExecStart) && staged=$(release_directory "$2") || exit 1
    case $command in
      */bin/platform*) [ -e "$staged/bin/platform" ] || fail "$unit starts bin/platform, which $2 no longer has; change it to bin/mattermost" ;;
    esac
    ;;
  *) fail "unknown command $1" ;;
esac
