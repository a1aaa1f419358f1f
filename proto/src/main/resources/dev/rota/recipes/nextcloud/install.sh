# shellcheck shell=sh
# shellcheck disable=SC2016 # PHP code is in single quotes
# Replaces the installed release: sh install ROOT RELEASE PHP WORK. With the RELEASE "check", only reads its lists.
# Configuration, data, themes and added apps stay. web-config.php has merged .htaccess and .user.ini before.
# What prepare.sh has copied is renamed into place. All else is copied, such as what an interrupted attempt has used up.
root=${1:?the parameter root is empty} release=${2:?} php=$3 work=${4:?}
# shellcheck source=/dev/null # its subshells use the same names for variables
. "$ROTA_REPLACE_LIB"

# The top-level entries and apps of the release in a directory, from its own lists. The prefix separates them from PHP's warnings.
shipped() {
  output=$("$php" -r '
    function listed($file, $key) {
      $list = is_file($file) ? json_decode(file_get_contents($file), true)[$key] ?? null : [];
      if (!is_array($list)) { echo "$file is damaged: replace it from the release archive\n"; exit(1); }
      return $list;
    }
    $files = array_keys(listed("$argv[1]/core/signature.json", "hashes"));
    foreach (array_unique(preg_replace("~/.*~", "", $files)) as $name) { echo "\ncame: $name\n"; }
    foreach (listed("$argv[1]/core/shipped.json", "shippedApps") as $app) { echo "\ncame: apps/$app\n"; }' -- "$1") ||
    { printf 'error: cannot list the files of the release in %s: %s\n' "$1" "$output" >&2; return 1; }
  printf '%s\n' "$output" | sed -nE 's,^came: ((apps/)?\.?[A-Za-z0-9_][A-Za-z0-9_.-]*)$,\1,p'
}

# An interrupted attempt leaves a mix of two releases, perhaps without their lists. This file has both for a retry or a rollback.
manifest=$work/installing
if [ -e "$manifest" ]; then old=$(cat "$manifest"); else old=$(shipped "$root"); fi || exit 1
[ "$release" != check ] || exit 0
cd "$release" || exit 1
new=$(shipped "$release") && printf '%s\n' "$old" "$new" >"$manifest.new" && sync "$manifest.new" && mv "$manifest.new" "$manifest" || exit 1

place=''
if [ "$(cat "$work/prepared.release" 2>/dev/null)" = "$release" ] && chmod 700 "$work/prepared/" 2>/dev/null; then
  place=$work/prepared
  trap 'chmod 0 "$place/"' EXIT
fi

# can_rename DIRECTORY: between it and the prepared copy.
can_rename() { [ -n "$place" ] && [ "$(rename_domain "$place")" = "$(rename_domain "$1")" ]; }

# remove DIRECTORY NAME...: deleting is left for after the outage where possible.
remove() (
  cd "$1" && shift || exit 1
  if can_rename .; then aside=$(mktemp -d "$place/old.XXXXXX") && { mv -t "$aside/" -- "$@" 2>/dev/null || :; }; fi
  rm -rf -- "$@"
)

# replace DIRECTORY NAME...: with those of the release. The directory is relative to the root.
replace() (
  directory=$1
  shift
  remove "$root/$directory" "$@" || exit 1
  if can_rename "$root/$directory"; then (cd "$place/new/$directory" && mv -n -t "$root/$directory/" -- "$@") 2>/dev/null; fi
  for name; do present "$root/$directory/$name" || cp -a "$directory/$name" "$root/$directory/" || exit 1; done
)

set --
for entry in $old; do
  case $entry in
    config | data | themes | apps | .htaccess | .user.ini) continue ;;
    # An app that is listed but not in the archive came from the app store.
    apps/*) if has_path "$new" "$entry"; then continue; fi ;;
  esac
  if [ ! -e "$entry" ] && [ -e "$root/$entry" ]; then
    remove "$root/$(dirname "$entry")" "${entry##*/}" || exit 1
    echo "removed $entry, which this release does not ship"
  fi
done
for entry in * .[!.]*; do
  present "$entry" || continue
  case $entry in
    .htaccess | .user.ini) [ -e "$root/$entry" ] || cp -a "$entry" "$root/" || exit 1 ;;
    # Each may be a link, and keeps its own mode.
    config | data | themes) mkdir -p "$root/$entry" && find "$entry/" -mindepth 1 -maxdepth 1 -exec cp -a -t "$root/$entry/" {} + || exit 1 ;;
    apps) mkdir -p "$root/apps" || exit 1 ;;
    *) set -- "$@" "$entry" ;;
  esac
done
replace . "$@" || exit 1
set --
for app in apps/* apps/.[!.]*; do ! present "$app" || set -- "$@" "${app#apps/}"; done
[ $# = 0 ] || replace apps "$@" || exit 1
# CAN_INSTALL unlocks the web installer. Nextcloud removes it only on the server that runs occ upgrade.
rm -f "$root/config/CAN_INSTALL" "$manifest"
