# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh configuration COMMAND [VERSION]: lists and checks what the member will read at its next start.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
# shellcheck source-path=SCRIPTDIR source=invocation.sh
. "$ROTA_INVOCATION"

uses_tls() { { printf '%s\n' "$invocation" && cat "${file:-/dev/null}"; } 2>/dev/null | grep -qi 'cert.file'; }

# tls_file client|peer NAME
tls_file() {
  if [ -z "$file" ] && [ "$1" = peer ]; then set -- "$1" "peer-$2"; fi
  absolute "$(setting "$2-file" "$1-transport-security")"
}

# addresses URLS: HOST:PORT of those with TLS.
addresses() { echo "$1" | tr , '\n' | sed -n 's|^ *https://\([^/]*\).*|\1|p'; }

list() {
  list_service
  echo "startup_file=$file"
  uses_tls || return 0
  for side in client peer; do
    authority=$(tls_file "$side" trusted-ca)
    echo "startup_file=$authority"
    for use in client- ''; do
      certificate=$(tls_file "$side" "${use}cert")
      [ -z "$certificate" ] || echo "certificate=$certificate|$(tls_file "$side" "${use}key")"
    done
    # A certificate that is its own authority is served at once, but trusted only after a restart.
    if [ -n "$certificate" ] && [ "$certificate" != "$authority" ]; then
      addresses "$(setting "listen-$side-urls")" | sed 's/^0\.0\.0\.0:/127.0.0.1:/; s/^\[::\]:/127.0.0.1:/; s/^/endpoint=/; q'
    fi
  done
}

has_openssl() { command -v openssl >/dev/null; }

# misnamed URLS: reads a certificate, and succeeds if it is valid for none of these hosts.
misnamed() {
  pem=$(cat)
  verdicts=$(addresses "$1" | sed 's/:[0-9]*$//' | tr -d '[]' | while read -r host; do
    case $host in *:*) kind=ip ;; *[!0-9.]*) kind=host ;; *) kind=ip ;; esac
    printf '%s\n' "$pem" | openssl x509 -noout "-check$kind" "$host" 2>/dev/null || true
  done)
  case $verdicts in *'does match'* | '') return 1 ;; esac
}

# Sets $certificate, and $peers to the name and the peer URLs of each voter. Fails if there is nothing to compare.
# With SRV discovery, members expect the domain in a certificate instead of the host.
find_peers() {
  uses_tls && has_openssl && certificate=$(tls_file peer cert) && [ -r "$certificate" ] && [ -z "$(setting discovery-srv)" ] && [ -n "$(servers)" ] || return 1
  peers=$(query_at "$ROTA_URL" --command-timeout "$query_timeout" member list 2>/dev/null | awk -F ', ' '$6 != "true" && $4 ~ /^https/ { print $4, $3 }')
  [ "$(echo "$peers" | wc -l)" -gt 1 ]
}

# Established connections outlive a wrong certificate, so the cluster looks healthy until a member restarts.
check_peer_name() {
  urls=$(echo "$peers" | awk -v name="$ROTA_MEMBER" '$2 == name { print $1 }')
  if misnamed "$urls" <"$certificate"; then
    fail "the peer certificate $certificate is not valid for $urls, so a restarted member could not connect to $ROTA_MEMBER"
  fi
}

# Also asks the other members, which may be outside the rollout.
rejoins() {
  [ "${ROTA_CONFIGURATION_KEPT:-}" != yes ] && find_peers || return 0
  check_peer_name
  openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null || fail "the peer certificate $certificate has expired, so the member could not rejoin"
  echo "$peers" | while read -r urls name; do
    if [ "$name" != "$ROTA_MEMBER" ] && timeout 3 openssl s_client -connect "$(addresses "${urls%%,*}")" </dev/null 2>/dev/null | misnamed "$urls"; then
      fail "the peer certificate of $name is not valid for $urls, so a restarted member could not connect to it"
    fi
  done
}

changed() { [ -n "$1" ] && printf '%s\n' "$ROTA_CHANGED" | grep -qxF -- "$(realpath -ms -- "$1")"; }

check_certificates() {
  for side in client peer; do
    authority=$(tls_file "$side" trusted-ca)
    [ -z "$authority" ] || (exec_as_user grep -qs 'END CERTIFICATE' "$authority") || ! addresses "$(setting "listen-$side-urls")" | grep -q . ||
      fail "etcd cannot read a certificate from $authority"
  done
  has_openssl || return 0
  certificate=$(tls_file client cert)
  if changed "$certificate" && misnamed "$ROTA_URL,$(setting advertise-client-urls)" <"$certificate"; then
    fail "the certificate $certificate is not valid for the member's client URL"
  fi
  certificate=$(tls_file peer cert)
  if [ -n "${authority:+$certificate}" ] && { changed "$certificate" || changed "$authority"; }; then
    outgoing=$(tls_file peer client-cert)
    trusted server "$certificate"
    trusted client "${outgoing:-$certificate}"
  fi
  if find_peers; then check_peer_name; fi
}

# trusted server|client CERTIFICATE
trusted() {
  said=$(openssl verify -partial_chain -purpose "ssl$1" -CAfile "$authority" -untrusted "$2" "$2" 2>&1) ||
    fail "with the authority $authority, peers would reject $2 as a $1's certificate: $(echo "$said" | sed -n 's/.*lookup: *//p' | head -n 1)"
}

# parse PROGRAM: etcd checks its settings and then lists its data directory, before it opens a socket. With /dev/null as that
# directory, it exits there. It is told neither the real directories nor its log.
parse() (
  cd /
  if [ -n "$file" ]; then
    # shellcheck disable=SC2016 # expanded by the inner shell
    exec_as_user sh -c '{ echo "data-dir: /dev/null" && sed -E "$2" "$1"; } | timeout 10 "$0" --config-file /dev/stdin' "$1" "$file" \
      's/^(---|%).*//; s/(data-dir|wal-dir|log-output|enable-log-rotation)/unused-&/Ig'
  fi
  eval "set -- \"\$1\" $(arguments | sed -E '/^--?enable-log-rotation/d; s/^--?(wal-dir|log-outputs?)/--data-dir/' | quote)"
  eval "export PATH $(variables | grep -E '^ETCD_[A-Z0-9_]+=' | grep -vE '^ETCD_(DATA_DIR|WAL_DIR|CONFIG_FILE|LOG_OUTPUTS?|ENABLE_LOG_ROTATION)=' | quote)"
  unset ETCD_CONFIG_FILE
  exec_as_user timeout 10 "$@" --config-file '' --data-dir /dev/null
)

quote() { sed "s/'/'\\\\''/g; s/.*/'&'/" | tr '\n' ' '; }

# validate VERSION
validate() {
  if [ -n "$file" ]; then
    (exec_as_user test -r "$file") || fail "etcd cannot read $file"
    # JSON and indented YAML cannot take another line.
    if grep -vE -m 1 '^(---|%|[[:space:]]*(#|$))' "$file" | grep -q '^[[:space:]{]'; then return; fi
  fi
  # etcd 3.4 runs on ARM only with this variable.
  eval "export PATH $(variables | grep '^ETCD_UNSUPPORTED_ARCH=' | quote)"
  for program in "$ROTA_ROOT/releases/$1/etcd" "$ROTA_STATE/staged/usr/bin/etcd" "$ROTA_BIN/etcd"; do
    if [ -x "$program" ] && (exec_as_user "$program" --version) 2>/dev/null | grep -qxF "etcd Version: $1"; then break; fi
  done
  said=$(parse "$program" 2>&1 </dev/null) || true
  case $said in
    *'error listing data dir'* | *'failed to list data directory'*) ;;
    *) fail "etcd rejects ${file:-its flags or variables}: $(cause)$(! unit_is_stale || echo ". If you have corrected the unit, run 'systemctl daemon-reload'")" ;;
  esac
  [ -z "$(servers)" ] || [ -z "$(setting data-dir)" ] || [ -d "$(data_directory)/member" ] || fail "data-dir has no data, so the member would start empty"
  if uses_tls; then check_certificates; fi
}

# The error in $said, without quoted values. The parsed file has one more line than the real one.
cause() {
  { printf '%s\n' "$said" | grep -m 1 -E 'verify(ing)? flags|^flag |^invalid |^panic|conflicting' || printf '%s\n' "$said" | tail -n 1; } |
    sed -E 's/,"stacktrace".*/}/; s/^[{].*"msg"://; s/^[0-9: .-]+ [A-Z] [|] //' |
    sed -E 's/.*"error":"(.*)"[}]$/\1/; s/.*verifying flags, //; s/\. See .etcd --help.*//; s/(value|parsing) \\?"[^"]*"/\1/g' |
    awk 'match($0, /yaml: line [0-9]+/) { sub(/yaml: line [0-9]+/, "line " (substr($0, RSTART + 11, RLENGTH - 11) - 1)) } 1'
}

case $1 in
  list) list ;;
  validate) validate "$2" ;;
  # The failure keeps a certificate that was always wrong out of the first copy.
  status) service_status && if find_peers; then check_peer_name; fi ;;
  reload) reload_unit ;;
  rejoins) rejoins ;;
  *) fail "unknown command $1" ;;
esac
