# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# Keeps a smoke test from locking its account with a password that is refused. The lock would outlast the repair or the rollback.
#
# The caller defines server_code, which prints a word that changes when the server is restarted or gets other code, and sets:
#   refusals    the file that counts them
#   allowed     how many refusals in a row may lock the account; optional, default 5
#   forgotten   after how many seconds the product forgets a refusal; optional, default never
#
#   may_log_in USER PASSWORD   fails, and sets spared to the reason, if the password must not be sent now
#   login_refused              counts a refusal
#   login_accepted             ends the count

# The same code gets half of the attempts with growing pauses, and one more after 20 minutes. Other code gets one at once.
# The last attempt is never used.
may_log_in() {
  credentials=$(printf '%s\n' "$1" "$2" | sha256sum | cut -c 1-8) count=0
  [ -e "$refusals" ] && read -r refused before at code <"$refusals" && [ "$refused" = "$credentials" ] || return 0
  waited=$(($(date +%s) - at)) limit=${allowed:-5}
  [ -z "${forgotten:-}" ] || [ "$waited" -lt "$forgotten" ] || return 0
  count=$before
  spared="the login was refused $count times, and more attempts could lock the account; once it works, run 'rota nodes test-account' or delete $refusals"
  [ "$count" -lt $((limit - 1)) ] || return 1
  [ "$code" = "$(server_code)" ] || return 0
  if [ "$count" -ge $((limit / 2)) ]; then
    [ "$count" -eq $((limit / 2)) ] && [ "$count" -lt $((limit - 2)) ] && [ "$waited" -ge 1200 ]
    return
  fi
  pause=$((5 << 2 * (count < 5 ? count - 1 : 4)))
  # shellcheck disable=SC2034 # for the caller
  spared="the login was refused; so that the account is not locked, it is repeated only after $pause s"
  [ "$waited" -ge "$pause" ]
}

login_refused() {
  mkdir -p "${refusals%/*}" && (umask 077 && echo "$credentials $((count + 1)) $(date +%s) $(server_code)" >"$refusals")
}

login_accepted() { rm -f "$refusals"; }
