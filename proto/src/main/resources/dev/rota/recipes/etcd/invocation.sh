# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Makes `setting` of common.sh describe the member's next start, also while it is stopped.

# Prints the unit's directory, variables and arguments. Fails if it runs a wrapper, or needs more of systemd's quoting than one pair around a value.
from_unit() {
  [ -n "$ROTA_UNIT" ] || return 1
  {
    systemctl show --property ExecStart,WorkingDirectory -- "$ROTA_UNIT" | sed 's/^/@/'
    unit_property Environment | xargs printf '%s\n' || echo @unknown
    for path in $(environment_files); do [ ! -e "$path" ] || awk 1 "$path" || echo @unknown; done
  } 2>/dev/null | awk '
    /^@unknown/ { unknown = 1 }
    sub(/^@WorkingDirectory=!?/, "") { print "directory " ($0 == "" ? "/" : $0); if (/^~/) unknown = 1; next }
    sub(/^@ExecStart=.* argv\[\]=/, "") { sub(/ ; ignore_errors=.*/, ""); count = split($0, word, /[ ]/); next }
    /^[ \t]*[A-Za-z_][A-Za-z0-9_]*[ \t]*=/ {
      name = $0; sub(/=.*/, "", name); gsub(/[ \t]/, "", name)
      sub(/^[^=]*=[ \t]*/, ""); sub(/[ \t\r]+$/, "")
      if (/^".*"$|^\047.*\047$/) $0 = substr($0, 2, length($0) - 2)
      if (/["\047\\]/) unknown = 1
      value[name] = $0
    }
    END {
      for (name in value) if (name ~ /^ETCD_/) print "variable " name "=" value[name]
      for (i = 2; i <= count; i++) {
        rest = word[i]
        if (rest ~ /^\$[A-Za-z_]/) { $0 = value[substr(rest, 2)]; for (j = 1; j <= NF; j++) print "argument " $j; continue }
        if (rest !~ /^-/ && word[i - 1] !~ /^-[^=]*$/) unknown = 1
        for (text = ""; match(rest, /\$[{][A-Za-z0-9_]+[}]/); rest = substr(rest, RSTART + RLENGTH)) {
          name = substr(rest, RSTART + 2, RLENGTH - 3)
          if (!(name in value)) unknown = 1
          text = text substr(rest, 1, RSTART - 1) value[name]
        }
        print "argument " text rest
      }
      exit unknown || word[1] !~ /(^|\/)etcd$/
    }'
}

# The same for the running process, or else for the last one.
from_process() {
  last=$(cat "$ROTA_STATE/invocation" 2>/dev/null) || last=
  if [ -n "$server" ] && now=$(arguments | sed 's/^/argument /' && variables | sed -n 's/^ETCD_/variable &/p' && printf 'directory ' && working_directory); then
    # A full disk must not fail a query.
    [ "$now" = "$last" ] || { fresh=$(mktemp "$ROTA_STATE/invocation.XXXXXX") && printf '%s\n' "$now" >"$fresh" && mv -f "$fresh" "$ROTA_STATE/invocation"; } || true
    last=$now
  fi 2>/dev/null
  printf '%s\n' "$last"
}

server=$(servers)
invocation=$(from_unit) || invocation=$(from_process)
part() { printf '%s\n' "$invocation" | sed -n "s/^$1 //p"; }
arguments() { part argument; }
variables() { part variable; }
working_directory() { part directory; }
find_configuration
