# shellcheck shell=sh
# The recipe's section `configuration`: sh configuration validate FILE, or TOKEN=... sh configuration status FILE URL
# shellcheck source=common.sh
. "$ROTA_COMMON"

# The server saves what is in effect: in place, indented by four, with <, > and & escaped, and without a final newline.
has_servers_form() {
  [ "$(tail -c 1 -- "$1")" = '}' ] && sed -n 2p -- "$1" | grep -q '^    "' && ! grep -q '[<>&]' -- "$1" &&
    LC_ALL=C stat -L -c '%.3W %.3Y' -- "$1" | LC_ALL=C awk '{ exit $2 - $1 < 0.2 }'
}

# matches_server FILE URL. The server does not tell secrets, and its environment overrides the file.
matches_server() {
  running=$(printf 'header = "Authorization: Bearer %s"\n' "$TOKEN" | curl -sf --max-time 5 -K - "$2/api/v4/config") || return 1
  inspect_server
  { as_server cat -- "$1" && printf '%s\n' "$running"; } | LC_ALL=C grep -oE '"([^"\\]|\\.)*":?|[][{}]|[^][{}",:[:space:]]+' |
    OVERRIDDEN=$(printf '%s\n' "$environment" | sed -n 's/^\(MM_[A-Z0-9_]*\)=.*/\1/p') LC_ALL=C awk '
      /":$/ { name[depth] = "_" substr($0, 2, length($0) - 3); next }
      /^[]}]$/ { depth--; next }
      depth == 0 { document++ }
      { path = "MM"; for (i = 1; i <= depth; i++) path = path name[i]; value[document, path] = value[document, path] $0 "\n"; paths[path] }
      /^[[{]$/ { name[++depth] = "" }
      END {
        for (path in paths) {
          saved = value[1, path]; used = value[2, path]
          untold = used == "" || used == "null\n" || index(used, "********") || path ~ /^MM_FeatureFlags/
          overridden = index("\n" ENVIRON["OVERRIDDEN"] "\n", "\n" toupper(path) "\n")
          if (saved != "" && saved != used && !untold && !overridden) exit 1
        }
        exit document != 2
      }'
}

case $1 in
  # The host may have no JSON parser. This reduces each string to " and every other value to 0.
  validate)
    pid=$(server_pid) || exit 1
    json=$(as_server cat -- "$2") || fail "the server cannot read $2"
    rest=$(printf %s "$json" | LC_ALL=C sed -zE 's/"([^"\\\n]|\\["\\/bfnrtu])*"/"/g
      s/true|false|null|-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?/0/g; s/[[:space:]]//g
      :nested; s/\[(["0](,["0])*)?\]|\{(":["0](,":["0])*)?\}/0/g; t nested')
    [ "$rest" = 0 ] || fail "$2 is not valid JSON"
    ;;
  status)
    if [ -n "${TOKEN:-}" ] && has_servers_form "$2" && matches_server "$2" "$3"; then echo "active=$2"; fi
    ;;
esac
