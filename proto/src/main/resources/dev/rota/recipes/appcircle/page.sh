# shellcheck shell=sh
# Requests the login page: sh page reachable|works GLOBAL-YAML [URL]
# reachable accepts any HTTP status, so that a broken page does not prevent the rollback that repairs it.
command=$1 settings=$2 url=$3

fail() { printf 'error: %s\n' "$*"; exit 1; }

external() { sed -nE "/^external:/,/^[^[:space:]#]/s/^ +$1: *[\"']?([^\"'#[:space:]]*).*/\\1/p" "$settings" | head -n 1; }

# subdomain SERVICE DEFAULT: the value of SERVICE.external.subdomain.
subdomain() {
  tr -d "\"'\r" <"$settings" | awk -v service="$1:" -v found="$2" '
    { sub(/(^|[ \t])#.*/, "") }
    !NF { next }
    { depth = match($0, /[^ ]/) }
    depth == 1 { inside = $1 == service; level = 0; next }
    !level || depth <= level { level = depth; section = $1; next }
    inside && section == "external:" && $1 == "subdomain:" && NF > 1 { found = $2 }
    END { print found }'
}

# Nothing secret is sent, and the host need not trust the company CA of its own certificate.
request() {
  [ "$command" = reachable ] || set -- --location --cookie '' "$@"
  status=$(curl -sS --insecure --noproxy '*' --max-time 20 -o /dev/null -w '%{http_code}' "$@" -- "$url")
}

if [ -n "$url" ]; then
  request
else
  scheme=$(external scheme) domain=$(external mainDomain)
  [ -n "$domain" ] || fail "cannot find external.mainDomain in $settings; set the parameter page to the address of the login page"
  domain=${domain#.}
  web=$(subdomain webApp my).$domain login=$(subdomain keycloak auth).$domain
  url=${scheme:-http}://$web/
  # The host may be unable to resolve its own names, or may serve them only through a balancer.
  request --connect-to "$web::127.0.0.1:" --connect-to "$login::127.0.0.1:" 2>/dev/null || request
fi || fail "cannot reach the login page $url; if it has another address, set the parameter page"
[ "$command" = reachable ] || [ "$status" = 200 ] || fail "the login page $url answers with status $status"
