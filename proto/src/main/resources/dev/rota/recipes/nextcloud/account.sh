# shellcheck shell=sh
# shellcheck disable=SC2030,SC2031 # a subshell changes the header for its own request
# Logs in with the header in ROTA_AUTHORIZATION, and downloads FILE if there is one: sh account PHP PROBE URL FILE
# With ROTA_TEST_USER and ROTA_TEST_PASSWORD, it also logs in with the password, as an app and as a browser.
php=$1 probe=$2 url=$3 file=$4

get() { "$php" -d allow_url_fopen=1 "$probe" "$url" 10 "$1"; }
fail() { printf '%s\n' "$*" && exit 1; }

# The app password_policy, or a directory, may lock an account.
# shellcheck source-path=SCRIPTDIR source=../lib/logins.sh
. "$ROTA_LOGINS_LIB"
server_code() { cat "$ROTA_ROOT/version.php" "$ROTA_ROOT"/*/*/appinfo/info.xml 2>/dev/null | cksum | cut -d ' ' -f 1; }
count_refusal() { case $said in *'answers 401'*) login_refused ;; esac; }

# Each refused password also doubles the delay of every login from this address, for 12 hours. Seven refusals would make even the right
# password miss the time limit. Five cause 3.2 seconds. Bearer tokens are not counted or delayed.
throttled() {
  delay=$( (ROTA_AUTHORIZATION='' && get ocs/v2.php/cloud/capabilities) | sed -n '/<bruteforce>/,/<\/bruteforce>/s,.*<delay>\([0-9]*\)<.*,\1,p')
  [ "${delay:-0}" -ge "$1" ]
}
advice="run 'occ security:bruteforce:reset ADDRESS' with the address of 'Login failed' in nextcloud.log"
case $ROTA_AUTHORIZATION in
  [Bb]asic*)
    ! throttled 3200 || fail "Nextcloud throttles this node after failed logins, so the password was not sent. Check test_authorization, then $advice"
    refusals=$ROTA_REFUSALS-header
    may_log_in '' "$ROTA_AUTHORIZATION" || fail "$spared"
    said=$(get ocs/v2.php/cloud/user) || { count_refusal; fail "$said"; }
    login_accepted
    ;;
  *) said=$(get ocs/v2.php/cloud/user) || fail "$said" ;;
esac
case $said in *'<quota>'*) ;; *) fail "Nextcloud reports no quota for the account; see nextcloud.log" ;; esac
# The quota comes from the database, even if the files are gone.
failed=0
report() { printf 'failed: %s: %s\n' "$1" "$(printf '%s\n' "$said" | tail -n 1)" && failed=1; }
[ -z "$file" ] || said=$(get "remote.php/webdav/${file#/}") || report file
[ -n "${ROTA_TEST_PASSWORD:-}" ] || exit "$failed"

# With an address of its own, the test is not delayed by other clients, and can clear its own failures.
case $url in http://127.0.0.1 | http*://127.0.0.1[:/]* | https://127.0.0.1) export ROTA_SOURCE=127.82.79.84 ;; esac
if [ -n "${ROTA_SOURCE:-}" ]; then
  ! throttled 400 || "$php" "$ROTA_ROOT/occ" security:bruteforce:reset "$ROTA_SOURCE" --no-interaction >/dev/null 2>&1
elif throttled 3200; then
  echo "failed: password: Nextcloud throttles this node after failed logins; $advice" && exit 1
fi
refusals=$ROTA_REFUSALS
may_log_in "$ROTA_TEST_USER" "$ROTA_TEST_PASSWORD" || fail "failed: password: $spared"
if said=$(ROTA_AUTHORIZATION="Basic $(printf %s "$ROTA_TEST_USER:$ROTA_TEST_PASSWORD" | base64 -w 0)" && get ocs/v2.php/cloud/user); then
  login_accepted
else
  # The form would be a second refusal.
  count_refusal
  report password
  exit 1
fi
said=$(ROTA_AUTHORIZATION='' ROTA_FORM=$ROTA_TEST_USER:$ROTA_TEST_PASSWORD && export ROTA_FORM && get index.php/login) || report "login form"
exit "$failed"
