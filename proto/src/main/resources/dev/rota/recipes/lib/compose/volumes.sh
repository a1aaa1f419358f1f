# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Where a service's data is on the host.
#   ROTA_COMPOSE_SKIP   paths in containers whose mounts are not backed up

# mounts ID...: SERVICE|PATH|SOURCE|WRITABLE|KIND for each bind mount and volume. KIND is bind, volume, anonymous or remote.
mounts() (
  all=$(inspect "{{range .Mounts}}{{index \$.Config.Labels \"$label.service\"}}|{{.Destination}}|{{.Source}}|{{.RW}}|{{.Type}}|{{index . \"Name\"}}
{{end}}" "$@") || exit
  printf '%s\n' "$all" | LC_ALL=C sort -t '|' -k 1,1 -k 2,2 | while IFS='|' read -r owner path source writable kind name; do
    case $kind in
      bind) ;;
      volume)
        driver=$(docker volume inspect --format '{{.Driver}} {{len .Options}} {{index .Options "type"}} {{index .Options "device"}}' "$name") || exit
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

# host_paths PATH...: where paths of the service's container are on the host.
host_paths() {
  id=$(container "$service" --all)
  all=$(mounts "$id")
  for wanted; do
    mount=$(printf '%s\n' "$all" | awk -F '|' -v path="${wanted%/}/" 'index(path, $2 "/") == 1 { found = $0 } END { print found }')
    [ -n "$mount" ] || fail "$wanted of the service $service is in no volume, so a new container would lose it; move its data to a named volume"
    IFS='|' read -r _ path source _ kind <<END
$mount
END
    require_lasting "$service" "$path" "$kind"
    printf '%s\n' "$source${wanted#"$path"}"
  done
}

# saved_mounts CONFIGURATION: the mounts that belong in a backup. One that is inside another is left out.
saved_mounts() (
  ids=$(containers "$(sharing "$1") $(data_services "$1")" --all)
  [ -n "$ids" ] || no_container "$service"
  # shellcheck disable=SC2086 # ids are words
  all=$(mounts $ids) || exit
  printf '%s\n' "$all" | while IFS='|' read -r owner path source writable kind; do
    if [ "$writable" = true ] && ! among "$path" "${ROTA_COMPOSE_SKIP:-}" && { [ -d "$source" ] || [ -f "$source" ]; }; then
      case $source/ in /dev/* | /proc/* | /sys/* | /run/* | /var/run/* | /etc/localtime/ | /etc/timezone/) continue ;; esac
      printf '%s\n' "$owner|$path|$(readlink -f "$source")|$kind"
    fi
  done | awk -F '|' '{ line[NR] = $0; source[NR] = $3 "/" }
    END { for (i = 1; i <= NR; i++) {
      for (j = 1; j <= NR; j++) if (j != i && index(source[i], source[j]) == 1 && (j < i || source[i] != source[j])) break
      if (j > NR) print line[i] } }'
)

# companions CONFIGURATION: the services that stop with the service. Those that share one of its directories could write to it.
companions() (
  { sharing "$1" && data_services "$1"; } | sed '/^$/d'
  ids=$(listed --all | cut -d ' ' -f 1)
  [ -n "$ids" ] || exit 0
  # shellcheck disable=SC2086 # ids are words
  mounts $ids | while IFS='|' read -r owner _ source writable _; do [ ! -d "$source" ] || echo "$owner|$source|$writable"; done |
    awk -F '|' -v name="$service" '$1 == name && $3 == "true" { own[$2] } { owner[NR] = $1; source[NR] = $2 }
      END { for (i = 1; i <= NR; i++) if (source[i] in own) print owner[i] }'
)

# Links each mount of a backup in $state/volumes, for the action archive. A link's name is that of the mount in the backup.
link_volumes() {
  saved=$(saved_mounts "$1")
  rm -rf "$state/volumes.new" && mkdir -p "$state/volumes.new"
  # An archive cannot be empty.
  printf '%s\n' "$saved" >"$state/volumes.new/mounts.txt"
  printf '%s\n' "$saved" | while IFS='|' read -r owner path source kind; do
    [ -n "$owner" ] || continue
    [ "$kind" = anonymous ] || require_lasting "$owner" "$path" "$kind"
    case $state/ in "${source%/}"/*) fail "$path of the service $owner contains the agent's own data; add it to the parameter skip" ;; esac
    ln -sT "$source" "$state/volumes.new/$owner$(printf %s "$path" | sed 's/+/++/g; s,/,+,g')"
  done
  rm -rf "$state/volumes" && mv "$state/volumes.new" "$state/volumes"
}

# restore_volumes DIRECTORY: replaces the content of each mount with that of an unpacked backup. The mounts themselves stay.
restore_volumes() {
  fence "$(cat "$state/stopped" 2>/dev/null || true)"
  require_stopped
  # A retry may find no container.
  [ -z "$(containers "$service" --all)" ] || link_volumes "$(configuration)"
  [ -f "$1/mounts.txt" ] || fail "the backup was not made of a Compose service"
  for saved in "$1"/*+*; do
    [ ! -e "$saved" ] || [ -L "$state/volumes/${saved##*/}" ] || fail "the backup has the mount ${saved##*/}, but the service no longer does"
  done
  while IFS='|' read -r owner path before _; do
    now=$(awk -F '|' -v owner="$owner" -v path="$path" '$1 == owner && $2 == path { print $3 }' "$state/volumes/mounts.txt")
    [ "$now" = "$before" ] || [ "$now" = "$(readlink -f "$before")" ] ||
      fail "$path of the service $owner was backed up from $before, and is now $now, which a restore would overwrite. Undo that edit and run 'docker compose create'; or if the data has only moved, link the old path to the new"
  done <"$1/mounts.txt"
  for link in "$state"/volumes/*+*; do
    saved=$1/${link##*/} source=$(readlink "$link") || continue
    if [ -d "$saved" ]; then
      find "$source/" ! -type d -exec rm -f {} +
      find "$source/" -mindepth 1 -empty -delete 2>/dev/null || true # mount points stay
      cp -a --reflink=auto "$saved/." "$source/"
    elif [ -f "$saved" ]; then
      cp -p "$saved" "$source"
    else
      echo "warning: $source is not in the backup, and stays as it is"
    fi
    sync -f "$source"
  done
}
