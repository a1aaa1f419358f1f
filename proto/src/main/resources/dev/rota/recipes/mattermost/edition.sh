# shellcheck shell=sh
# Prints the staged release's version, and fails if it is the wrong edition: sh edition VERSION ENTERPRISE
# shellcheck source=common.sh
. "$ROTA_COMMON"
if ! in_compose; then staged=$(release_directory "$1") && cd "$staged" || exit 1; fi

enterprise=$2
if is_on enterprise "$enterprise"; then expected=Enterprise; else expected=Team; fi
require_edition() {
  [ -z "$enterprise" ] || [ "$1" = "$expected" ] || fail "the release is the $1 edition, not $expected; replace it, or change the parameter enterprise"
}

if ! at_least "$1" 6.5; then
  in_compose || if [ -e ENTERPRISE-EDITION-LICENSE.txt ]; then require_edition Enterprise; else require_edition Team; fi
  echo "Version: $1"
  echo "The version was not checked: before 6.5, running the program might migrate the database."
  exit 0
fi
answer=$(if in_compose; then compose staged "$1" -- /mattermost/bin/mattermost version; else bin/mattermost version; fi 2>&1) || fail "the program of release $1 does not run: $answer"
# The same rule as in version.detect.
version=$(printf '%s\n' "$answer" | sed -n 's/^Version: v\{0,1\}//p')
build=$(printf '%s\n' "$answer" | sed -nE 's/^Build Number: ([0-9]+\.[0-9]+\.[0-9]+(-rc[0-9]+)?)$/\1/p')
[ "${build%.*}" != "${version%.*}" ] || version=$build
echo "Version: $version"
printf '%s\n' "$answer" | sed '/^Version: /d'
case $answer in *'Build Enterprise Ready: true'*) require_edition Enterprise ;; *) require_edition Team ;; esac
