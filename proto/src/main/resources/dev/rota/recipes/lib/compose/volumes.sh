# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Where a service's data is on the host.
#   ROTA_COMPOSE_SKIP   paths in containers that are neither backed up nor restored

# Of paths that a template has quoted with %q, the first that has a separator of these scripts' lists, or another control character.
first_unsafe_path() { grep -m 1 -E '^([^\\]|\\.)*([|]|\\[abfnrtvx]|\\u00[89])' || true; }

# mounts ID...: SERVICE|PATH|SOURCE|WRITABLE|KIND for each bind mount and volume. KIND is bind, volume, anonymous or remote.
mounts() (
  # shellcheck disable=SC2016 # a template
  quoted=$(inspect '{{range .Mounts}}{{printf "%q of the container %s\n" .Destination (slice $.Name 1)}}{{end}}' "$@") || exit
  unsafe=$(printf '%s\n' "$quoted" | first_unsafe_path)
  [ -z "$unsafe" ] || fail "the mount $unsafe has a vertical bar or a control character in its path; use an image or a mount without it"
  all=$(inspect "{{range .Mounts}}{{urlquery (index \$.Config.Labels \"$label.service\")}}|{{.Destination}}|{{.Source}}|{{.RW}}|{{.Type}}|{{index . \"Name\"}}
{{end}}" "$@") || exit
  drivers=$(printf '%s\n' "$all" | sed -n 's/.*|volume|//p' | sort -u |
    xargs -r docker volume inspect --format '{{.Name}}|{{.Driver}} {{len .Options}} {{index .Options "type"}} {{index .Options "device"}}') || exit
  printf '%s\n' "$all" | LC_ALL=C sort -t '|' -k 1,1 -k 2,2 | while IFS='|' read -r owner path source writable kind name; do
    case $kind in
      bind) ;;
      volume)
        driver=$newline$drivers && driver=${driver#*"$newline$name|"} && driver=${driver%%"$newline"*}
        case $driver in
          'local 0 '*) if printf %s "$name" | grep -qxE '[0-9a-f]{64}'; then kind=anonymous; fi ;;
          'local '*' none /'*) source=/${driver#* none /} ;;
          # It is mounted only while a container uses it.
          *) kind=remote ;;
        esac
        ;;
      *) continue ;;
    esac
    printf '%s\n' "$owner|$path|$source|$writable|$kind"
  done
)

# require_lasting SERVICE PATH KIND
require_lasting() {
  case $3 in
    anonymous) fail "$2 of the service $1 is an anonymous volume, which 'docker compose down' loses; move its data to a named volume" ;;
    remote) fail "$2 of the service $1 is a volume that is mounted only while the service runs, so Rota cannot back it up; use a bind mount" ;;
  esac
}

# mount_of MOUNTS PATH: the innermost.
mount_of() { printf '%s\n' "$1" | awk -F '|' -v path="${2%/}/" 'index(path, $2 "/") == 1 && length($2) >= longest { found = $0; longest = length($2) } END { print found }'; }

# real_path ID PATH: follows the links in a container, which need not run.
real_path() (
  real=''
  IFS=/
  set -f
  for part in ${2#/}; do
    target=$(docker cp "$1:$real/$part" - 2>/dev/null | head -c 2048 | tar -tv 2>/dev/null | sed -n '1s/^l.* -> //p')
    # The image has written the target. A bar would forge a mount's source, and .. would lead out of it.
    case $target in
      *'|'*) fail "the link $real/$part of the service $service has a vertical bar in its target; use an image without it" ;;
      /*) real=$(realpath -ms "$target") ;;
      *) real=$(realpath -ms "$real/${target:-$part}") ;;
    esac
    real=${real%/}
  done
  printf '%s\n' "$real"
)

# real_mounts ID MOUNTS: an anonymous volume comes first, because a mount at the same place hides it.
real_mounts() {
  printf '%s\n' "$2" | sort -s -t '|' -k 5,5 | while IFS='|' read -r owner path rest; do
    real=$(real_path "$1" "$path") || exit
    printf '%s\n' "$owner|$real|$rest"
  done
}

# host_paths PATH...: where paths of the service's container are on the host.
host_paths() {
  id=$(container "$service" --all)
  all=$(mounts "$id")
  for wanted; do
    # The path may come from a variable of the image.
    case /$wanted/ in */../*) wanted=$(realpath -ms "/$wanted") ;; esac
    mount=$(mount_of "$all" "$wanted")
    # An image may offer a directory under two names.
    case $mount in
      '' | *'|anonymous')
        wanted=$(real_path "$id" "$wanted") && all=$(real_mounts "$id" "$all") || exit
        mount=$(mount_of "$all" "$wanted")
        ;;
    esac
    [ -n "$mount" ] || fail "$wanted of the service $service is in no volume, so a new container would lose it; move its data to a named volume"
    IFS='|' read -r _ path source _ kind <<END
$mount
END
    require_lasting "$service" "$path" "$kind"
    printf '%s\n' "$source${wanted#"$path"}"
  done
}

# data_mounts CONFIGURATION: the mounts of the services that are backed up, with their real sources.
data_mounts() (
  ids=$(saved_services "$1") && ids=$(containers "$ids" --all) || exit
  [ -n "$ids" ] || no_container "$service"
  # shellcheck disable=SC2086 # ids are words
  all=$(mounts $ids) || exit
  # A backup names a directory after the first service that mounts it. Release 1.1.0 saved only these services.
  first="$(sharing "$1") $(if [ "${ROTA_COMPOSE_WITH:-}" = auto ]; then objects "$(facts "$1")" depends "$service"; else data_services "$1"; fi)"
  printf '%s\n' "$all" | FIRST=$first awk -F '|' 'BEGIN { split(ENVIRON["FIRST"], names, " "); for (i in names) first[names[i]] }
    $1 in first { print; next } { rest = rest $0 "\n" } END { printf "%s", rest }' | while IFS='|' read -r owner path source writable kind; do
    case $source/ in / | /dev/* | /proc/* | /sys/* | /run/* | /var/run/* | /etc/localtime/ | /etc/timezone/) continue ;; esac
    printf '%s\n' "$owner|$path|$(readlink -m "$source")|$writable|$kind"
  done
)

# skipped_paths MOUNTS: where the skipped paths are on the host.
skipped_paths() {
  # A directory for sockets has nothing to restore.
  printf '%s\n' "$1" | awk -F '|' '$2 ~ /^(\/var)?\/run\// { print $3 }' | while IFS= read -r sockets; do
    [ ! -d "$sockets" ] || [ -n "$(find "$sockets" -type f ! -name '*.pid' ! -name '*.lock' -print -quit)" ] || printf '%s\n' "$sockets"
  done
  named_paths "$1"
}

# named_paths MOUNTS: the same for those that the operator has named. Each is a mount, or inside one.
named_paths() {
  printf '%s\n' "$1" | awk -F '|' -v skip="${ROTA_COMPOSE_SKIP:-}" 'BEGIN { split(skip, paths, " "); for (i in paths) sub(/\/+$/, "", paths[i]) }
    NF { for (i in paths) if (index(paths[i] "/", $2 "/") == 1) found[$1, i] = $3 substr(paths[i], length($2) + 1) }
    END { for (key in found) print found[key] }' | sort -u
}

# saved_mounts MOUNTS: SERVICE|PATH|SOURCE|KIND for those that belong in a backup. One that is saved with another is left out.
saved_mounts() (
  skipped=$(skipped_paths "$1")
  printf '%s\n' "$1" | while IFS='|' read -r owner path source writable kind; do
    if [ "$writable" != true ] || has_path "$skipped" "$source"; then continue; fi
    # An interrupted restore may have moved a file aside.
    if [ -d "$source" ] || [ -f "$source" ] || { [ -n "${restoring:-}" ] && [ ! -e "$source" ]; }; then
      printf '%s\n' "$owner|$path|$source|$kind"
    fi
  done | SKIPPED=$skipped awk -F '|' 'BEGIN { split(ENVIRON["SKIPPED"], skipped, "\n") }
    function covers(outer, inner,  k) {
      for (k in skipped) if (index(skipped[k], outer) == 1 && index(inner, skipped[k] "/") == 1) return 0
      return index(inner, outer) == 1
    }
    { line[NR] = $0; source[NR] = $3 "/" }
    END { for (i = 1; i <= NR; i++) {
      for (j = 1; j <= NR; j++) if (j != i && covers(source[j], source[i]) && (j < i || source[i] != source[j])) break
      if (j > NR) print line[i] } }'
)

# entry_name SERVICE PATH: a mount's name in a backup.
entry_name() { printf '%s\n' "$1$2" | sed 's/+/++/g; s,/,+,g'; }

# Links each mount of a backup in $state/volumes, for the action archive. $state/skipped-mounts names those that are left out.
link_volumes() {
  mounted=$(data_mounts "$1")
  saved=$(saved_mounts "$mounted") skipped=$(skipped_paths "$mounted")
  printf '%s\n' "$mounted" | while IFS='|' read -r owner path source _; do
    if [ -n "$owner" ] && has_path "$skipped" "$source"; then entry_name "$owner" "$path"; fi
  done | store "$state/skipped-mounts"
  rm -rf "$state/volumes.new" && mkdir -p "$state/volumes.new"
  # An archive cannot be empty.
  printf '%s\n' "$saved" >"$state/volumes.new/mounts.txt"
  printf '%s\n' "$skipped" >"$state/volumes.new/.rota-skip"
  printf '%s\n' "$saved" | while IFS='|' read -r owner path source kind; do
    [ -n "$owner" ] || continue
    [ "$kind" = anonymous ] || require_lasting "$owner" "$path" "$kind"
    case $state/ in "${source%/}"/*) fail "$path of the service $owner contains the agent's own data; add it to the parameter skip" ;; esac
    # Release 1.1.0 would delete a skipped path inside a mount. It refuses a backup with a name like this.
    if has_path_below "$skipped" "$source"; then : >"$state/volumes.new/needs+rota-1.2"; fi
    ln -sT "$source" "$state/volumes.new/$(entry_name "$owner" "$path")"
  done
  rm -rf "$state/volumes" && mv "$state/volumes.new" "$state/volumes"
}
