# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Prints the recipe's parameters for the running member.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

# The value of a flag on the member's command line.
flag() {
  words "$server" cmdline | awk -v name="$1" '
    wanted { value = $0; wanted = 0; next }
    { sub(/^--?/, "-") }
    $0 == "-" name { wanted = 1 }
    index($0, "-" name "=") == 1 { value = substr($0, length(name) + 3) }
    END { print value }'
}

variable() { words "$server" environ | sed -n "s/^ETCD_$(echo "$1" | tr a-z- A-Z_)=//p"; }

# setting NAME [SECTION]: a configuration file replaces all flags and variables, and a flag precedes its variable.
setting() {
  if [ -n "$file" ]; then
    awk -v name="$1:" -v wanted="${2:+$2:}" '
      /^[^ \t#]/ { section = "" }
      $1 == name && section == wanted { sub(/^[^:]*:[ \t]*/, ""); sub(/(^|[ \t]+)#.*|[ \t\r]+$/, ""); gsub(/["\047]/, ""); print; exit }
      /^[^ \t#]/ { section = $1 }' "$file"
  else
    value=$(flag "$1")
    echo "${value:-$(variable "$1")}"
  fi
}

absolute() { case $1 in /* | "") echo "$1" ;; *) echo "$(readlink "/proc/$server/cwd")/$1" ;; esac }

find_server
program=$(readlink "/proc/$server/exe")
program=${program% (deleted)}
discover_installation "$program"
bin=${program%/*}
case $layout in
  tree) bin=$ROTA_ROOT/current ;;
  other)
    layout=binary
    # The agent runs the etcdctl in this directory.
    [ -n "$ROTA_BIN" ] || [ -O "$bin" ] || [ "$(stat -c %u "$bin")" = 0 ] || fail "$bin does not belong to root; set the parameter bin to trust it"
    ;;
esac

file=
file=$(absolute "$(setting config-file)")
if [ -n "$file" ] && grep -q '^[[:space:]]*{' "$file"; then
  [ -n "${ROTA_URL:+$ROTA_MEMBER}" ] || fail "$file is JSON, which this recipe does not read; set the parameters url and member"
fi
name=$(setting name)
url=$(setting advertise-client-urls)
url=${url:-http://localhost:2379}
printf '%s\n' "layout=$layout" "bin=$bin" "member=${name:-default}" "url=${url%%,*}"
authority=$(setting trusted-ca-file client-transport-security)
if [ -n "$authority" ]; then
  printf '%s\n' "cacert=$(absolute "$authority")" "cert=$(absolute "$(setting cert-file client-transport-security)")" \
    "key=$(absolute "$(setting key-file client-transport-security)")"
fi
