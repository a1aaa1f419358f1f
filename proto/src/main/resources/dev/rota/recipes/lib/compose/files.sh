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

# draft_service SERVICE REFERENCE: through a variable of its image if there is one, or else by replacing the literal name.
draft_service() {
  old=$(setting "$(configuration)" "$1" image) forms=''
  ! among "$old" "$(spellings "$2")" || return 0
  variables=$(printf '%s\n' "$files" | tr , '\n' | xargs -d '\n' grep -hE '^[^#]*(image["'\'']?:|&[^ ]+ )' | grep -oE '\$\{?[A-Za-z_][A-Za-z0-9_]*' | tr -d "\${" | sort -u)
  for variable in $variables; do
    form=$(export "$variable=rota-value" && setting "$(configuration 2>/dev/null)" "$1" image)
    case $form in *rota-value*) forms="$forms $(printf %s "$form" | sed "s/rota-value/\$$variable/")" ;; *) continue ;; esac
    for name in $(spellings "$2"); do
      value=${name#"${form%%rota-value*}"} && value=${value%"${form#*rota-value}"}
      if [ "${form%%rota-value*}$value${form#*rota-value}" = "$name" ]; then
        ! configuration | grep -vE "^($(printf %s "$services" | tr '\n' '|')) " | grep -E "^[^ ]+      $variable:" >"$state/edited" ||
          fail "the service $(cut -d ' ' -f 1 "$state/edited" | head -n 1) reads $variable through env_file, so your next 'docker compose up' would recreate it; give it an env_file of its own"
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

# Drafts the edits for $reference, and sets $name to it as the files then spell it.
draft_files() {
  before=$(configuration)
  [ -n "${ROTA_IMAGE_RETURNS:-}" ] || permitted "$reference" "$(setting "$before" "$service" image)" >/dev/null
  services=$(sharing "$before") draft=yes
  # An operator who pins digests keeps doing so.
  case $(setting "$before" "$service" image):$digest:$reference in *@*:*@*:*@*) ;; *@*:*@*) reference=$reference@${digest#*@} ;; esac
  trap discard_drafts EXIT
  discard_drafts
  for each in $services; do draft_service "$each" "$reference"; done
  after=$(configuration)
  for each in $services; do
    among "$(setting "$after" "$each" image)" "$(spellings "$reference")" ||
      fail "cannot find where $files name the image of the service $each; write it there, or as a variable of .env"
  done
  name=$(setting "$after" "$service" image)
  others="^($(printf %s "$services" | tr '\n' '|')) "
  changed=$({ printf '%s\n' "$before" | grep -vE "$others" | sort -u && printf '%s\n' "$after" | grep -vE "$others" | sort -u; } | sort | uniq -u | cut -d ' ' -f 1 | head -n 1)
  [ -z "$changed" ] || fail "the variable that names the image of $service also changes the service $changed; give each its own variable"
  # shellcheck disable=SC2034 # read by project.sh
  draft=''
}

# install VERSION: the name in the files leads to the release's image, whatever the registry has under that tag now.
install_release() {
  obtain "$1"
  require_stopped
  draft_files
  [ -z "${name##*@*}" ] || docker tag "$image" "$name"
  each_file | while IFS= read -r file; do
    [ -f "$file.rota-new" ] || continue
    target=$(readlink -f "$file")
    cp "$file.rota-new" "$target.rota-copy"
    if [ -e "$target" ]; then like=$target; else like=${files%%,*}; fi
    chown --reference="$like" "$target.rota-copy" && chmod --reference="$like" "$target.rota-copy" && sync "$target.rota-copy" || exit
    mv -f "$target.rota-copy" "$target" && sync "${target%/*}/" || exit
    echo "$file now names $name"
  done
  [ "$(image_id "$(setting "$(configuration)" "$service" image)")" = "$image" ] || fail "$name is not the image of release $1"
}
