# shellcheck shell=sh
# shellcheck disable=SC2016 # PHP code is in single quotes
# sh install ROOT RELEASE PHP: configuration, data, themes and apps that were added stay. What the release brings replaces what is there.
root=${1:?the parameter root is empty} release=${2:?} php=$3

cd "$release" || exit 1
# What came with the old release and not with the new one; the list of its files is signed. PHP may complain in between, and no word of
# that is a name.
old=$([ ! -f "$root/core/signature.json" ] || "$php" -r '
  $files = json_decode(file_get_contents($argv[1]), true)["hashes"];
  foreach (array_unique(preg_replace("~/.*~", "", array_keys($files))) as $name) { echo "\ncame: $name\n"; }' -- "$root/core/signature.json" |
  sed -n 's/^came: \([A-Za-z0-9_.-]*\)$/\1/p')
for entry in $old; do
  case $entry in
    config|data|themes|apps) ;;
    *) [ -e "$entry" ] || rm -rf "${root:?}/${entry:?}" || exit 1 ;;
  esac
done
for app in apps/*; do
  rm -rf "${root:?}/${app:?}" || exit 1
done
for entry in * .[!.]*; do
  case "$entry" in
    '*'|'.[!.]*') ;;
    # Each may be a link to another place.
    config|data|themes|apps) mkdir -p "$root/$entry" && cp -a "$entry/." "$root/$entry/" || exit 1 ;;
    *) rm -rf "${root:?}/${entry:?}" && cp -a "$entry" "$root/" || exit 1 ;;
  esac
done
