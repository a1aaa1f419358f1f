# shellcheck shell=sh
# The test account: sh account create|remove STATE for $ROTA_ACCOUNT, or sh account login STATE URL as $ROTA_USER with $ROTA_PASSWORD
# shellcheck source=common.sh
. "$ROTA_COMMON"
command=$1 refusals=$2/refused-logins url=${3:-}

quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"; }
member() { printf '%s\n' "$body" | grep -oE "\"$1\": ?\"[^\"]*\"" | head -n 1 | cut -d '"' -f 4; }
header() { printf '%s\n' "$answer" | sed -n "/^\$/q; s/^$1: *//Ip"; }
refusal() { echo "status $status $(member id)"; }

# request METHOD ADDRESS [JSON]: sets status, answer and body. Secrets reach curl on its standard input.
request() {
  answer=$({
    [ -z "${session:-}" ] || echo "header = $(quoted "Authorization: Bearer $session")"
    [ -z "${3:-}" ] || printf '%s\n' 'header = "Content-Type: application/json"' "data-binary = $(quoted "$3")"
  } | "$transport" -sS --noproxy '*' --max-time 9 --include --config - --request "$1" "$2" 2>&1) || fail "the server does not answer: $(printf '%s\n' "$answer" | grep -a '^curl: ')"
  answer=$(printf '%s\n' "$answer" | tr -d '\r')
  status=$(printf '%s\n' "$answer" | sed -n '1s/^[^ ]* \([0-9]*\).*/\1/p') body=$(printf '%s\n' "$answer" | sed '1,/^$/d')
}

over_http() { if in_compose; then compose curl "$@"; else curl "$@"; fi; }
# A socket's path may have only about 100 characters.
over_socket() (cd "${socket%/*}" && curl --unix-socket "${socket##*/}" "$@")

is_true() {
  found=$(setting "$1" "$2") || exit 1
  printf '%s\n' "${found:-$3}" | grep -qixE 'true|t|1'
}

# Local mode is the API that mmctl --local uses. It needs no administrator's credentials.
find_socket() {
  inspect_server
  [ -n "$pid" ] || fail "Mattermost is not running; start it"
  is_true ServiceSettings EnableLocalMode false ||
    fail "Mattermost's local mode is off: set ServiceSettings.EnableLocalMode to true and restart the server, or name an account of your own in the parameters test_user and test_password"
  location=$(setting ServiceSettings LocalModeSocketLocation) || exit 1
  : "${location:=/var/tmp/mattermost_local.socket}"
  # The server may have a private /var/tmp, and it chooses the path, so no other program's socket is accepted.
  case $location in /*) socket=/proc/$pid/root$location ;; *) socket=/proc/$pid/cwd/$location ;; esac
  [ -e "$socket" ] || in_compose || socket=$(cd "$root" && realpath -ms -- "$location")
  { [ "$(stat -c %f:%u -- "$socket" 2>/dev/null | sed 's/^c...:/socket:/')" = "socket:$(awk '$1 == "Uid:" { print $3 }' "/proc/$pid/status")" ] && [ -w "$socket" ]; } ||
    fail "$(id -un) cannot use the server's socket $location: restart the server if local mode was just turned on, and run the agent as root"
  transport=over_socket
}

# Sets id, which is empty if the account does not exist.
find_account() {
  request GET "http://local/api/v4/users/username/$ROTA_ACCOUNT"
  case $status in
    200) id=$(member id) && [ -n "$id" ] ;;
    404) id='' && [ "$(member id)" != api.context.404.app_error ] ;;
    *) false ;;
  esac || fail "Mattermost cannot look up $ROTA_ACCOUNT: $(refusal)"
}

delete_account() {
  request DELETE "http://local/api/v4/users/$id?permanent=true"
  [ "$status" = 200 ] || [ "$status" = 202 ] || fail "Mattermost cannot delete $ROTA_ACCOUNT: $(refusal); try mmctl --local user delete"
}

create() {
  find_socket
  domains=$(setting TeamSettings RestrictCreationToDomains) || exit 1
  domain=$(printf '%s\n' "$domains" | tr '[:upper:]@,' '[:lower:]  ' | awk '{ print $1 }')
  email=$ROTA_ACCOUNT@${domain:-example.invalid}
  if is_true EmailSettings EnableSignInWithUsername true; then
    login=$ROTA_ACCOUNT
  elif is_true EmailSettings EnableSignInWithEmail true; then
    login=$email
  else
    fail "Mattermost allows no login with a password of its own; to test with a bot's token instead, set the parameter test_token"
  fi
  find_account
  at_least "$(header X-Version-Id | cut -d . -f 1,2)" 6 ||
    fail "before 6.0, Mattermost may send mail to a new account; name one of your own in the parameters test_user and test_password"
  # Setting a password would send mail. The account owns nothing, so it is replaced.
  [ -z "$id" ] || delete_account
  request POST http://local/api/v4/users "{\"username\": $(quoted "$ROTA_ACCOUNT"), \"email\": $(quoted "$email"), \"password\": $(quoted "$ROTA_ACCOUNT_PASSWORD"), \
\"nickname\": \"Rota test account\", \"email_verified\": true, \"disable_welcome_email\": true, \"notify_props\": {\"email\": \"false\", \"push\": \"none\"}}"
  [ "$status" = 201 ] || fail "Mattermost cannot create the account: $(refusal); check its user limit and password rules"
  if [ "$(member roles)" != system_user ]; then
    id=$(member id) && delete_account
    fail "Mattermost makes its first account an administrator; create your own account first"
  fi
  rm -f "$refusals"
  printf '%s\n' "test_user=$login" "test_password=$ROTA_ACCOUNT_PASSWORD"
}

server_code() { server_pid; }

log_in() {
  transport=over_http
  # shellcheck source=../lib/logins.sh
  . "$ROTA_LOGINS_LIB"
  if [ -e "$refusals" ]; then
    inspect_server
    allowed=$(setting ServiceSettings MaximumLoginAttempts) || exit 1
    : "${allowed:=10}"
  fi
  may_log_in "$ROTA_USER" "$ROTA_PASSWORD" || fail "$spared"
  request POST "$url/api/v4/users/login" "{\"login_id\": $(quoted "$ROTA_USER"), \"password\": $(quoted "$ROTA_PASSWORD")}"
  [ "$status" != 401 ] || login_refused
  [ "$status" = 200 ] || fail "the login was refused: $(refusal)"
  login_accepted
  session=$(header Token)
  [ -n "$session" ] || fail "the login returned no session"
  request GET "$url/api/v4/users/me/teams"
  # Where a second factor is enforced, an account without one may only log in and out.
  case $status:$body in 200:\[* | 403:*api.context.mfa_required*) problem='' ;; *) problem="the session cannot list its teams: $(refusal)" ;; esac
  request POST "$url/api/v4/users/logout" '{}'
  [ -z "$problem" ] || fail "$problem"
  [ "$status" = 200 ] || fail "the logout failed: $(refusal)"
}

command -v curl >/dev/null || fail "the test account needs the program curl on this node; install it"
case $command in
  create) create ;;
  remove) find_socket && find_account && if [ -n "$id" ]; then delete_account && echo removed; fi ;;
  login) log_in ;;
  *) fail "unknown command $command" ;;
esac
