# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# Compares a release's upgrade SQL with the databases. Needs database.sh, find_databases of settings.sh, and:
#   upgrade   the release's directory of upgrade scripts

# The tables of seafevents. The Community edition has none before 11.0, yet the scripts alter them.
optional_tables='Activity|UserActivity|UserActivityStat|Event|UserEvent|FileAudit|FileHistory|FileOpsStat|FileUpdate|PermAudit|TotalStorageStat|VirusFile'

schema_query() {
  echo "SELECT version(); SELECT table_schema, table_name, column_name FROM information_schema.columns
    WHERE table_schema IN ('$ccnet_db', '$seafile_db', '$seahub_db') ORDER BY 1, 2, 3;"
}

read_schema() {
  # shellcheck disable=SC2119 # no options
  schema=$(schema_query | mysql_server_sql) || fail "cannot read the schema of the databases with $client: check the parameter client and $secret"
}

# sql_directory SCRIPT: fails for the scripts before 8.0, whose changes are not all in SQL files.
sql_directory() {
  series=${1##*_}
  case $series in
    [89].0.sh | [1-9][0-9].*.sh) [ -d "$upgrade/sql/${series%.sh}.0/mysql" ] && echo "$upgrade/sql/${series%.sh}.0/mysql" ;;
    *) return 1 ;;
  esac
}

# follow_sql SCRIPTS [SUFFIX]: runs statements.awk on $schema and the scripts' SQL files, in the order of Seafile's helper.
follow_sql() (
  chain=$1 suffix=${2:-}
  set --
  for script in $chain; do
    directory=$(sql_directory "$script") || continue
    for part in "ccnet=$ccnet_db" "seafile=$seafile_db" "seahub=$seahub_db" "seafevents=$seahub_db"; do
      if [ "${part%%=*}" = seafevents ] && [ ! -e "$upgrade/../pro" ]; then continue; fi
      [ ! -e "$directory/${part%%=*}.sql" ] || set -- "$@" "database=${part#*=}" "$directory/${part%%=*}.sql"
    done
  done
  printf '%s\n' "$schema" | LC_ALL=C awk -v optional="$optional_tables" -v suffix="$suffix" -f "$ROTA_STATEMENTS_AWK" - 'RS=;' "$@"
)

# correct_sql SCRIPT: replaces its SQL files with corrected ones, until restore_sql.
correct_sql() {
  directory=$(sql_directory "$1") || return 0
  find_databases
  read_schema
  follow_sql "$1" .rota-corrected || fail "cannot correct the SQL files in $directory"
  for corrected in "$directory"/*.rota-corrected; do
    [ -e "$corrected" ] || continue
    grep -vxFf "${corrected%.*}" "$corrected" | sed -n '/[A-Za-z]/s/^/corrected: /p'
    mv "${corrected%.*}" "${corrected%.*}.rota-original" && mv "$corrected" "${corrected%.*}" || exit 1
  done
}

restore_sql() {
  for original in "$upgrade"/sql/*/mysql/*.rota-original; do
    [ ! -e "$original" ] || mv "$original" "${original%.*}" || exit 1
  done
}
