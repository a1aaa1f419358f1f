# shellcheck shell=sh
# shellcheck disable=SC2016 # PHP code is in single quotes
# Runs a script that queries Nextcloud: sh occ PHP ROOT SCRIPT ARGUMENT...
# PHP and occ write warnings and errors where they write answers, before and behind them. So an answer counts only if the command has
# succeeded and exactly one line has its form.
php=$1 root=$2 script=$3
shift 3
# A container for each query would take too long.
if [ -n "${ROTA_COMPOSE_SERVICE:-}" ] && [ "${script##*/}" = state ]; then
  ROTA_SHELL="$(sed '$d' "$0" && cat "$script")" exec "$php" php "$root" inline "$@"
fi

fail() { echo "error: $*"; exit 1; }
occ() { "$php" "$root/occ" "$@" --no-interaction </dev/null; }
no_answer() { printf '%s\n' "$1" >&2; return 1; }
# answer FORM COMMAND...
answer() {
  form=$1
  shift
  said=$("$@") && [ "$(printf '%s\n' "$said" | grep -acxE "$form")" = 1 ] || no_answer "$said" || return
  printf '%s\n' "$said" | grep -axE "$form"
}
# decoded JSON CODE: the lines that this PHP code says, which has the JSON as $data.
decoded() {
  said=$(printf '%s\n' "$1" | "$php" -r 'function say($line) { echo "\nsaid: $line\n"; }
    $data = json_decode(stream_get_contents(STDIN), true);
    if (!is_array($data)) { exit(1); } '"$2") || no_answer "$said" || return
  printf '%s\n' "$said" | sed -n 's/^said: //p'
}
# setting NAME FORM: of config.php; false where it has none.
setting() { answer "$2" occ config:system:get "$1" --default-value=false; }
numbers='[0-9]+(\.[0-9]+)+'
installed_version() { setting version "$numbers"; }
code_version() { answer "$numbers" "$php" -r 'require $argv[1]; echo "\n", implode(".", $OC_Version), "\n";' -- "$root/version.php"; }
# Whether the database and the code differ, also that of an app; 19 and older never say so.
needs_upgrade() {
  status=$(answer '\{"installed":true.*\}' occ status --output=json) || fail "occ status failed"
  printf '%s\n' "$status" | grep -q '"needsDbUpgrade":true'
}
# shellcheck source=/dev/null
. "$script"
