# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Writes an image's name into the operator's Compose files or .env. Edits go to drafts, FILE.rota-new, until Compose has confirmed them.

each_file() { printf '%s\n' "$files,${env_file:-$directory/.env}" | tr , '\n'; }
discard_drafts() { each_file | while IFS= read -r file; do rm -f "$file.rota-new"; done; }
literal() { printf '%s\n' "$1" | sed 's/[].[*^$+?(){}|\\%]/\\&/g'; }

# edit FILE SED-SCRIPT: fails if that changes nothing.
edit() {
  from=$(drafted "$1")
  [ -f "$from" ] && sed -E "$2" "$from" >"$state/edited" && ! cmp -s "$from" "$state/edited" && cp "$state/edited" "$1.rota-new"
}

# set_variable NAME VALUE: where it is assigned, or else at the end of the last file.
set_variable() {
  assignment="^([[:space:]]*(export[[:space:]]+)?$1[[:space:]]*[=:][[:space:]]*[\"']?)[^\"'[:space:]]*" assigned=''
  while IFS= read -r file; do
    last=$file
    if edit "$file" "s%$assignment%\\1$2%" || grep -qsE "$assignment" "$(drafted "$file")"; then assigned=yes; fi
  done <<END
$(printf '%s\n' "${env_file:-$directory/.env}" | tr , '\n')
END
  [ -z "$assigned" ] || return 0
  { [ ! -f "$(drafted "$last")" ] || awk 1 "$(drafted "$last")"; } >"$state/edited"
  echo "$1=$2" | cat "$state/edited" - >"$last.rota-new"
}

# spellings REFERENCE: Docker Hub's images have three names.
spellings() {
  case ${1%%/*} in "$1" | docker.io) ;; *[.:]* | localhost) echo "$1" && return ;; esac
  short=${1#docker.io/} && short=${short#library/}
  printf '%s\n' "$1" "$short" "docker.io/$short" "docker.io/library/$short"
}

# same_image NAME REFERENCE: a name without a tag means latest.
same_image() { among "$1" "$(spellings "$2") $(spellings "${2%:latest}")"; }

# draft_service SERVICE REFERENCE: through a variable of its image if there is one, or else by replacing the literal name.
draft_service() {
  old=$(setting "$(configuration)" "$1" image) forms=''
  ! same_image "$old" "$2" || return 0
  for variable in $(image_variables); do
    form=$(export "$variable=rota-value" && setting "$(configuration 2>/dev/null)" "$1" image)
    case $form in *rota-value*) forms="$forms $(printf %s "$form" | sed "s/rota-value/\$$variable/")" ;; *) continue ;; esac
    for name in $(spellings "$2"); do
      value=${name#"${form%%rota-value*}"} && value=${value%"${form#*rota-value}"}
      if [ "${form%%rota-value*}$value${form#*rota-value}" = "$name" ]; then
        set_variable "$variable" "$value"
        return
      fi
    done
  done
  new=$2 end="[\"',}[:space:]]|\$"
  if [ -n "$forms" ]; then
    ! of_repository "$old" "$2" >/dev/null || fail "the image $2 does not fit the service $1, whose image is$forms"
    # The repository and the tag are written in different places, so they change one after the other.
    moved=$(repository "$2")${old#"$(repository "$old")"}
    if [ "$moved" != "$2" ]; then
      draft_service "$1" "$moved"
      if of_repository "$2" "$(setting "$(configuration)" "$1" image)" >/dev/null; then draft_service "$1" "$2"; fi
      return
    fi
    old=$(repository "$old") new=$(repository "$2") end='[:@]'
  fi
  while IFS= read -r file; do
    edit "$file" "s%^([^#]*(image[\"']?:|&[^ ]+)[[:space:]]*[\"']?)$(literal "$old")($end)%\\1$new\\3%" || true
  done <<END
$(printf '%s\n' "$files" | tr , '\n')
END
}

# draft_image SERVICE REFERENCE DIGEST: an operator who pins digests keeps doing so.
draft_image() {
  wanted=$2
  case $(setting "$before" "$1" image):$3:$2 in *@*:*@*:*@*) ;; *@*:*@*) wanted=$2@${3#*@} ;; esac
  if ! same_image "$(setting "$current" "$1" image)" "$wanted"; then
    draft_service "$1" "$wanted"
    current=$(configuration)
  fi
  expected=$expected$1' '$wanted$newline
}

# draft_files VERSION: drafts the edits for $reference and for that release's other images. Sets $after to the resulting configuration,
# and $affected to the services that keep their image but whose containers Compose would replace.
draft_files() {
  before=$(configuration)
  own=$(setting "$before" "$service" image)
  [ -n "${ROTA_IMAGE_RETURNS:-}" ] || permitted "$reference" "$own" >/dev/null
  services=$(moving "$before") others=$(other_images "$before") draft=yes expected=''
  trap discard_drafts EXIT
  discard_drafts
  current=$before
  for each in $(sharing "$before"); do draft_image "$each" "$reference" "$digest"; done
  for each in $others; do
    read -r _ _ staged pinned <<END
$(companion_records "$1" | only "$each")
END
    other=$(setting "$before" "$each" image)
    if [ -n "$staged" ]; then
      draft_image "$each" "$staged" "$pinned"
    elif [ "$other" = "$(setting "$current" "$each" image)" ] && [ "$(tag "$own")" != "$(tag "$reference")" ]; then
      draft_image "$each" "$(repository "$other"):$(tag "$reference")" -
    fi
  done
  after=$current
  printf %s "$expected" | while read -r each wanted; do
    same_image "$(setting "$after" "$each" image)" "$wanted" ||
      fail "cannot find where $files name the image of the service $each; write it there, or as a variable of .env"
  done
  changed=$(differences "$before" "$after")
  other=$(printf '%s\n' "$changed" | grep -E '^[^ ]+    image:' | except "$services" | cut -d ' ' -f 1 | head -n 1)
  [ -z "$other" ] || fail "the edit that names the new image of $service also changes the image of $other; give each its own variable"
  affected=$({ printf '%s\n' "$changed" | cut -d ' ' -f 1 && env_file_readers && subjects "$(facts "$after")" joins "$services"; } | except "$services")
  # shellcheck disable=SC2034 # read by project.sh
  draft=''
}

differences() { { printf '%s\n' "$1" | sort -u && printf '%s\n' "$2" | sort -u; } | sort | uniq -u; }

# The services that have all variables of an edited file. Compose reads a service's env_file itself, so a draft does not show the effect.
env_file_readers() {
  printf '%s\n' "$files" | tr , '\n' | xargs -d '\n' grep -qE '^[^#]*env_file' || return 0
  printf '%s\n' "${env_file:-$directory/.env}" | tr , '\n' | while IFS= read -r file; do
    if [ ! -f "$file.rota-new" ] || [ ! -f "$file" ]; then continue; fi
    names=$(sed -nE 's/^[[:space:]]*(export[[:space:]]+)?([A-Za-z_][A-Za-z0-9_]*)[[:space:]]*=.*/\2:/p' "$file" | sort -u)
    printf '%s\n' "$before" | NAMES=$names awk 'BEGIN { count = split(ENVIRON["NAMES"], names); for (i in names) is[names[i]] }
      $2 in is && !seen[$1, $2]++ && ++found[$1] == count { print $1 }'
  done
}

remember_affected() { { cat "$state/affected" 2>/dev/null || true; printf '%s\n' "$1"; } | cut -d ' ' -f 1 | except "$services" | store "$state/affected"; }

# tag_image SERVICE ID: makes the name in the files lead to the image.
tag_image() {
  name=$(setting "$after" "$1" image)
  [ -z "${name##*@*}" ] || docker tag "$2" "$name"
}

# install VERSION: the name in the files leads to the release's image, whatever the registry has under that tag now.
install_release() {
  obtain "$1"
  obtain_companions "$1"
  require_stopped
  draft_files "$1"
  remember_affected "$affected"
  if [ -z "${ROTA_IMAGE_RETURNS:-}" ]; then echo "$1" | store "$state/unmigrated"; else rm -f "$state/unmigrated"; fi
  companion_records "$1" | only "$services" | while read -r each id _; do tag_image "$each" "$id"; done
  tag_image "$service" "$image"
  each_file | while IFS= read -r file; do
    [ -f "$file.rota-new" ] || continue
    target=$(readlink -f "$file")
    cp "$file.rota-new" "$target.rota-copy"
    if [ -e "$target" ]; then like=$target; else like=${files%%,*}; fi
    chown --reference="$like" "$target.rota-copy" && chmod --reference="$like" "$target.rota-copy" && sync "$target.rota-copy" || exit
    mv -f "$target.rota-copy" "$target" && sync "${target%/*}/" || exit
    echo "$file now names $name"
  done
  after=$(configuration)
  remember_affected "$(differences "$before" "$after")"
  [ "$(image_id "$(setting "$after" "$service" image)")" = "$image" ] || fail "$name is not the image of release $1"
}
