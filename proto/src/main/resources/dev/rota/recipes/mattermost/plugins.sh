# shellcheck shell=sh
# Plugins of a Mattermost: TOKEN=... sh plugins COMMAND URL ROOT KEPT NAMES ARTIFACT
command=$1 url=$2 root=$3 kept=$4 names=$5 artifact=$6
work=$(mktemp -d) || exit 1
trap 'rm -rf "${work:?}"' EXIT

fail() { echo "error: $*"; exit 1; }
# Keeps the token out of the process list.
api() { printf 'header = "Authorization: Bearer %s"\n' "$TOKEN" | curl -sSf -K - "$@"; }
# ID VERSION of each plugin that runs (state 2), on whichever node.
running() {
  answer=$(api "$url/api/v4/plugins/statuses") || return 1
  # A redirect or a proxy's page is not an empty list.
  case $answer in \[* | null) ;; *) return 1 ;; esac
  printf '%s' "$answer" | tr -d '\n' | sed 's/{"plugin_id"/\n&/g' |
    sed -n 's/^{"plugin_id": *"\([^"]*\)".*"state": *2,.*"version": *"\([^"]*\)".*/\1 \2/p' | sort -u
}
# ID VERSION FILE of each bundle: the archive is one itself, or holds some.
bundles() {
  [ -n "$artifact" ] || return 0
  tar -xzf "$artifact" -C "$work" || fail "$artifact cannot be unpacked"
  found=$(find "$work" -name '*.tar.gz')
  for bundle in ${found:-"$artifact"}; do
    tar -xzOf "$bundle" --wildcards '*plugin.json' | tr -d '\n' |
      sed -n 's/^[^{]*{[^{]*"id": *"\([^"]*\)".*/\1/p' >"$work/id"
    version=$(tar -xzOf "$bundle" --wildcards '*plugin.json' | sed -n 's/^ *"version": *"\([^"]*\)".*/\1/p' | head -n 1)
    { [ -s "$work/id" ] && [ -n "$version" ]; } || fail "cannot read the id and version from plugin.json in ${bundle##*/}"
    echo "$(cat "$work/id") $version $bundle"
  done
}

now=$(running) || fail "$url does not list its plugins"
new=$(bundles) || fail "${new##*error: }"
of() { printf '%s\n' "$1" | sed -n "s/^$2 //p" | head -n 1; }
case $command in
  list)
    for id in $(printf '%s\n%s\n' "$now" "$new" | cut -d ' ' -f 1 | sort -u); do
      offered=$(of "$new" "$id")
      echo "plugin $id loaded=$(of "$now" "$id") installed=$(of "$now" "$id") offered=${offered%% *}"
    done
    echo "done"
    ;;
  keep)
    [ -e "$kept/bundles.tar.gz" ] && exit 0
    mkdir -p "$kept" "$work/old" || exit 1
    for id in $names; do
      if [ -d "$root/plugins/$id" ]; then tar -czf "$work/old/$id.tar.gz" -C "$root/plugins" "$id" || exit 1; fi
    done
    tar -czf "$kept/part" -C "$work/old" . && mv "$kept/part" "$kept/bundles.tar.gz"
    ;;
  kept) [ -e "$kept/bundles.tar.gz" ] || fail "$kept has no bundles" ;;
  load)
    for id in $names; do
      bundle=$(of "$new" "$id")
      [ -n "$bundle" ] || fail "there is no bundle of $id: pass it with --from"
      [ "$(of "$now" "$id")" = "${bundle%% *}" ] && continue
      echo "fact: module.$id.before=$(of "$now" "$id")"
      api -F force=true -F "plugin=@${bundle#* }" "$url/api/v4/plugins" >"$work/answer" || fail "the server rejected the plugin $id; see its log"
      api -X POST "$url/api/v4/plugins/$id/enable" >"$work/answer" || fail "the server rejected the plugin $id; see its log"
    done
    ;;
  prove)
    for id in $names; do
      bundle=$(of "$new" "$id")
      [ "$(of "$now" "$id")" = "${bundle%% *}" ] || fail "$id runs as '$(of "$now" "$id")', not as ${bundle%% *}"
      echo "fact: module.$id.after=$(of "$now" "$id")"
    done
    ;;
esac
