# shellcheck shell=sh
# shellcheck disable=SC2154 # occ.sh sets php and root
# Creates or removes the test account $ROTA_ACCOUNT: test-account create PROBE URL, or test-account remove
command=$1 probe=${2:-} url=${3:-} file=rota-test.txt

last_line() { printf '%s\n' "$said" | sed '/^[[:space:]]*$/d' | tail -n 1; }
exists() {
  said=$(occ user:info "$ROTA_ACCOUNT" 2>&1) && return
  case $said in *'user not found'*) return 1 ;; *) fail "occ cannot list the account: $(last_line)" ;; esac
}

if [ "$command" = remove ]; then
  exists || exit 0
  said=$(occ user:delete "$ROTA_ACCOUNT" 2>&1) || fail "occ cannot delete $ROTA_ACCOUNT: $(last_line)"
  echo removed
  exit
fi

# The commands disagree on the name of the variable.
export OC_PASS="$ROTA_ACCOUNT_PASSWORD" NC_PASS="$ROTA_ACCOUNT_PASSWORD"
if exists; then set -- user:resetpassword; else set -- user:add --display-name "Rota test account"; fi
said=$(occ "$@" --password-from-env "$ROTA_ACCOUNT" 2>&1) || fail "occ cannot create the account: $(last_line)"
token=$(answer '[A-Za-z0-9]{25,}' occ user:add-app-password --password-from-env "$ROTA_ACCOUNT" 2>/dev/null) ||
  fail "occ cannot create an app password"
# An installation may forbid uploads to such an account. The login is then tested without a file.
ROTA_AUTHORIZATION="Bearer $token" ROTA_UPLOAD='Rota downloads this file to test the storage.' \
  "$php" -d allow_url_fopen=1 "$probe" "$url" 15 "remote.php/webdav/$file" >/dev/null || file=''
rm -f "$ROTA_REFUSALS"
printf '%s\n' "test_authorization=Bearer $token" "test_user=$ROTA_ACCOUNT" "test_password=$ROTA_ACCOUNT_PASSWORD" "test_file=$file"
