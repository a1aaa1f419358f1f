# shellcheck shell=sh disable=SC2154 # project.sh comes first
# The mounts that a first set-up must not offer to skip.

# Prints the paths of the project's mounts that overlap a database service's on the host, or hold a database file.
database_paths() {
  locate
  all=$(configuration)
  known=$(facts "$all")
  ids=$(listed --all | cut -d ' ' -f 1)
  # shellcheck disable=SC2086 # ids are words
  mounted=$(mounts $ids)
  mounted=$(printf '%s\n' "$mounted" | while IFS='|' read -r owner path source writable _; do
    [ "$writable" != true ] || printf '%s\n' "$owner|$path|$(readlink -m "$source")"
  done)
  databases=$(subjects "$known" kind database)
  printf '%s\n' "$mounted" | DATABASES=$databases awk -F '|' 'BEGIN { split(ENVIRON["DATABASES"], names, "\n"); for (i in names) is[names[i]] }
    NF { path[NR] = $2; source[NR] = $3 "/"; if ($1 in is) held[$3 "/"] }
    END { for (i in path) for (data in held) if (index(data, source[i]) == 1 || index(source[i], data) == 1) print path[i] }'
  printf '%s\n' "$mounted" | while IFS='|' read -r _ path source; do
    [ -z "$source" ] || [ -z "$(timeout 5 find "$source" -maxdepth 2 -type f \( -name '*.db' -o -name '*.sqlite' -o -name '*.sqlite3' \) \
      ! -iname thumbs.db -print -quit 2>/dev/null)" ] || printf '%s\n' "$path"
  done
}
