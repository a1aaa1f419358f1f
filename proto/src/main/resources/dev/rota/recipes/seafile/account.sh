# shellcheck shell=sh
# The test account: sh account create|remove CURL-SCRIPT URL TOP PROGRAM for $ROTA_ACCOUNT, or sh account test CURL-SCRIPT URL
# The test logs in as $ROTA_USER with $ROTA_PASSWORD if it has both, and otherwise uses $ROTA_TOKEN.
command=$1 curl=$2 url=$3 top=${4:-} program=${5:-}
address=${ROTA_ACCOUNT:-}@example.invalid

fail() { printf 'error: %s\n' "$*"; exit 1; }

# option NAME VALUE: a line for curl's standard input, which keeps secrets out of its arguments.
option() { printf '%s = "%s"\n' "$1" "$(printf %s "$2" | sed 's/["\\]/\\&/g')"; }

# request PATH OPTIONS: sets status and body.
request() {
  answer=$(printf '%s\n' "$2" | sh "$curl" -sS --noproxy '*' --max-time 9 --write-out '\n%{http_code}' --config - "$url$1" 2>&1) ||
    fail "Seahub does not answer: $(printf '%s\n' "$answer" | grep -aE '^(curl|error): ')"
  status=$(printf '%s\n' "$answer" | tail -n 1) body=$(printf '%s\n' "$answer" | sed '$d')
}

# log_in USER PASSWORD: sets token. Without a device in the request, an account always gets the same one.
log_in() {
  request /api2/auth-token/ "$(option data-urlencode "username=$1" && option data-urlencode "password=$2")"
  token=$(printf '%s\n' "$body" | sed -n 's/.*"token": *"\([0-9A-Za-z]*\)".*/\1/p')
  [ "$status" = 200 ] && [ -n "$token" ]
}

server_code() { (request /api2/server-info/ '' && printf '%s\n' "$body" | sed -n 's/.*"version": *"\([0-9.]*\)".*/\1/p'); }

# With FREEZE_USER_ON_LOGIN_FAILED, the fifth refusal in 15 minutes deactivates an account. The directory of another account may forget none.
test_password() {
  # shellcheck source=../lib/logins.sh
  . "$ROTA_LOGINS_LIB"
  refusals=$ROTA_REFUSALS
  case $ROTA_USER in rota-test-*@example.invalid) forgotten=1200 ;; esac
  may_log_in "$ROTA_USER" "$ROTA_PASSWORD" || fail "$spared"
  if ! log_in "$ROTA_USER" "$ROTA_PASSWORD"; then
    [ "$status" != 400 ] || login_refused
    fail "the login was refused with status $status"
  fi
  login_accepted
}

# Sets result. seahub.sh hides the program's exit code.
change() {
  if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then
    set -- sh "$ROTA_COMPOSE" container --env ROTA_ACCOUNT_PASSWORD -- /opt/seafile/seafile-server-latest/seahub.sh python-env python3 - "$1"
  else
    set -- env "PATH=$top/python-venv/bin:$PATH" "$top/seafile-server-latest/seahub.sh" python-env "${PYTHON:-python3}" - "$1"
  fi
  said=$("$@" "$address" <"$program" 2>&1)
  result=$(printf '%s\n' "$said" | sed -n 's/^rota-result //p')
  [ -n "$result" ] ||
    fail "Seafile's Python API failed; check that the server runs, and is 7.1 or later: $(printf '%s\n' "$said" | grep -avE '^(Done\.)?$' | tail -n 1)"
}

case $command in
  create)
    change create
    [ "$result" = 'done' ] || fail "Seafile refuses to add or activate $address; check the licence's user limit and logs/seafile.log"
    if ! log_in "$address" "$ROTA_ACCOUNT_PASSWORD"; then
      # The agent removes only an account that this command has reported.
      change remove
      fail "Seahub refuses the login of $address with status $status; if it allows only single sign-on, set the parameter test_token to an account's token"
    fi
    rm -f "$ROTA_REFUSALS"
    printf '%s\n' "test_token=$token" "test_user=$address" "test_password=$ROTA_ACCOUNT_PASSWORD"
    ;;
  remove)
    change remove
    case $result in done) echo removed ;; absent) ;; *) fail "Seafile refuses to remove $address; see logs/seafile.log" ;; esac
    ;;
  test)
    token=$ROTA_TOKEN
    [ -z "$ROTA_USER" ] || [ -z "$ROTA_PASSWORD" ] || test_password
    request /api2/repos/ "$(option header "Authorization: Token $token")"
    case $status:$body in 200:\[*) ;; *) fail "the libraries are not listed: status $status" ;; esac
    ;;
  *) fail "unknown command $command" ;;
esac
