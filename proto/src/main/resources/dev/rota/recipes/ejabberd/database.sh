#!/bin/sh
# SQL storage of an ejabberd node: sh database COMMAND
#   facts                    what the planner needs to know, as NAME=VALUE lines
#   inventory                where the data is, as data= lines
#   health                   queries every database through the node
#   check [DIR SHARED]       saves the node's connection settings and tries the client programs; with DIR, prints each dump's least size in KB
#   messages SHARED          dumps old archived messages into ROTA_MESSAGES_DIR; with that variable, the next three commands use them
#   dump DIR SHARED          dumps SQLite files, and database servers if SHARED is "yes"
#   restorable DIR [SHARED]  fails unless restore has all it needs
#   restore DIR [SHARED]     replaces the databases with their dumps, and keeps them in ROTA_REPLACED_DIR if that is set; no node may run
#   apply DIR KEY            runs DIR/0001.sql, ... once per database and KEY
#   can-rehearse             fails unless every database can be copied to this node
#   describe                 records the settings of the database servers for a rehearsal
#   load DIR                 in a rehearsal's sandbox: loads the dumps into private servers
#   migrate DIR KEY          there: as apply
#   schema                   there: lists the schemas
# The commands of a rehearsal also need ROTA_REHEARSAL_LIB and ROTA_SCRATCH.
# Environment: ROTA_COMMON, ROTA_DATABASE_LIB, ROTA_MESSAGES, ROTA_DATABASE_ERL, ROTA_STATE, ROTA_USER, ROTA_APPLY_SQL, ROTA_SQL_BACKUP.
#
# Each database type implements TYPE_connect, _run, _check, _dump, _restorable and _execute. Clients run as ejabberd's user,
# which socket authentication, TLS keys and SQLite files require, and get the password through the environment.
set -eu
# shellcheck source=/dev/null
. "$ROTA_COMMON"
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source-path=SCRIPTDIR source=messages.sh
. "$ROTA_MESSAGES"
# shellcheck source=/dev/null
[ -z "${ROTA_SCRATCH:-}" ] || . "$ROTA_REHEARSAL_LIB"

: "${ROTA_APPLY_SQL:=no}" "${ROTA_SQL_BACKUP:=yes}"
connections=$ROTA_STATE/sql-connections
# Queries queue behind a statement that waits for a lock, so it waits briefly and tries again.
lock_seconds=2
lock_attempts=15
opt_out='To back up and restore the database yourself, set the parameter sql_backup to "no"'
# From the history of ejabberd's schemas and of ejabberd-contrib, and Rota's own.
own_tables='archive archive_(prefs|collections?|fts.*|global_prefs|jid_prefs|messages?) auth_fast_tokens bosh caps_features carboncopy invite_token
  irc_custom last mix_(channel|pam|participant|subscription) motd mqtt_pub muc_(online_room|online_users|registered|room|room_subscribers)
  oauth_(client|token) privacy_(default_list|list|list_data) private_storage proxy65 pubsub_(item|node|node_option|node_owner|state|subscription_opt)
  push_session roster_version rostergroups rosterusers route schema_version sm spool spool_seq_seq sr_(group|user) users vcard vcard_(search|xupdate)
  rota_(applied|probe|probe_view)'

ask_node() {
  evaluate "$ROTA_DATABASE_ERL" "Command=$1" "Id=${2:-}" "Apply=$ROTA_APPLY_SQL" "Backup=$ROTA_SQL_BACKUP" "Tables=$own_tables"
}

require_program() {
  command -v "$1" >/dev/null || fail "$label needs the program $1: install the package $2. $opt_out"
}

# Finds the program on the agent's PATH, which as_user replaces with the node's.
run_client() {
  executable=$(command -v "$1")
  shift
  if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then "$executable" "$@"; else as_user "$executable" "$@"; fi
}

# query SQL: sets $rows, or fails with the client's message.
query() {
  rows=$(printf '%s\n' "$1" | database_sql 2>"$errors") || fail "cannot query $label: $(cat "$errors")"
}

hex() { od -An -v -tx1 "$1" | tr -d ' \n'; }
digest() { sha256sum | cut -c 1-64; }

# PostgreSQL. Dump and restore cover the schemas on the user's search path.

postgresql_connect() {
  require_program psql "postgresql-client (RPM: postgresql)"
  unset PGSERVICE PGHOSTADDR PGOPTIONS PGSSLROOTCERT
  export PGHOST="${server#unix:}" PGPORT="$port" PGDATABASE="$database" PGUSER="$login" PGPASSWORD="$password"
  export PGCONNECT_TIMEOUT=10 PGAPPNAME=rota PGSSLMODE=disable PGSSLCERT="$certificate" PGSSLKEY="$certificate"
  case $server in unix:*/.s.PGSQL.*) PGHOST=${PGHOST%/*} PGPORT=${server##*.} ;; esac
  case $tls in
    on) PGSSLMODE=require ;;
    verify) export PGSSLMODE=verify-full PGSSLROOTCERT="$authority" ;;
  esac
  query "SELECT current_setting('server_version_num')::int / 10000"
  major=$rows
  PATH=/usr/lib/postgresql/$major/bin:/usr/pgsql-$major/bin:$PATH
}

postgresql_run() { run_client "$@"; }

# postgresql_archive FUNCTION [FILE]
postgresql_archive() {
  query "SELECT string_agg(quote_ident(s), '|') FROM unnest(current_schemas(false)) s"
  "$@" --format=custom --lock-wait-timeout=30s --schema="$rows"
}

postgresql_check() {
  package="postgresql-client-$major (RPM: postgresql$major)"
  require_program pg_dump "$package"
  require_program pg_restore "$package"
  [ "$(pg_dump --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" -ge "$major" ] ||
    fail "pg_dump is older than the server of $label: install the package $package"
  postgresql_archive database_check
}

postgresql_dump() { postgresql_archive database_dump "$dump" ${archived:+--compress=0}; }

postgresql_restorable() {
  pg_restore --list "$dump" >/dev/null || fail "pg_restore cannot read $dump: install the package postgresql-client-$major"
  postgresql_may_restore
  database_require_restorable
}

postgresql_may_restore() {
  list_objects || fail "cannot list the tables of $label"
  query "SELECT 'does not own ' || name FROM ($(postgresql_own_objects)) o WHERE NOT pg_has_role(owner, 'USAGE')
    UNION ALL SELECT 'may not create tables' WHERE NOT has_schema_privilege(current_schema(), 'CREATE') LIMIT 1"
  [ -z "$rows" ] || fail "cannot restore $label: the user $login $rows. $opt_out"
}

# The statement travels as a hex literal, so psql never parses it.
postgresql_execute() {
  literal="convert_from(decode('$(hex "$statement")', 'hex'), 'UTF8')"
  if matches '^((CREATE|DROP) (UNIQUE )?INDEX CONCURRENTLY|VACUUM)'; then # not possible in a transaction
    printf '%s\n' "$mark_started; SELECT $literal \\gexec" "$mark_done;" | database_sql && return
    # A name conflict comes before any change. Other failures leave an invalid index, which must not count as built.
    if failed_with ' 42(P07|704): '; then echo "$unmark AND NOT EXISTS (SELECT FROM pg_index WHERE NOT indisvalid);" | database_sql; fi
    return 1
  else
    echo "BEGIN; SET LOCAL lock_timeout = '${lock_seconds}s'; $mark_started;
      DO \$\$ BEGIN EXECUTE $literal; END \$\$; $mark_done; COMMIT;" | database_sql
  fi
}

# MySQL and MariaDB

mysql_connect() {
  client=mysql dumper=mysqldump package="mariadb-client or mysql-client (RPM: mariadb or mysql)"
  if command -v mariadb >/dev/null; then client=mariadb dumper=mariadb-dump; fi
  require_program "$client" "$package"
  case $("$client" --version) in *MariaDB*) vendor=mariadb ;; *) vendor=oracle ;; esac
  export MYSQL_PWD="$password"
}

mysql_run() {
  program=$1
  shift
  case $server in
    unix:*) set -- --protocol=socket --socket="${server#unix:}" "$@" ;;
    *) set -- --protocol=tcp --host="$server" --port="$port" "$@" ;;
  esac
  case $vendor-$tls in
    mariadb-off) set -- --skip-ssl "$@" ;;
    mariadb-on) set -- --ssl --skip-ssl-verify-server-cert "$@" ;;
    mariadb-verify) set -- --ssl-verify-server-cert --ssl-ca="$authority" "$@" ;;
    oracle-on) set -- --ssl-mode=REQUIRED "$@" ;;
    oracle-verify) set -- --ssl-mode=VERIFY_IDENTITY --ssl-ca="$authority" "$@" ;;
  esac
  if [ "$tls" != off ] && [ -n "$certificate" ]; then set -- --ssl-cert="$certificate" --ssl-key="$certificate" "$@"; fi
  run_client "$program" --no-defaults --user="$login" --max-allowed-packet=1G "$@"
}

# mysql_portable FUNCTION [ARGUMENT]...
mysql_portable() {
  if [ "$vendor" = oracle ]; then set -- "$@" --set-gtid-purged=OFF --loose-column-statistics=0; fi
  "$@"
}

mysql_whole() { mysql_portable "$@" --routines --events --databases; }

mysql_check() {
  require_program "$dumper" "$package"
  mysql_whole database_check
}

mysql_dump() {
  # Only InnoDB has snapshots.
  query "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND engine <> 'InnoDB'"
  mysql_whole database_dump "$dump" ${rows:+--lock-tables}
}

# A restore is not atomic, so missing privileges must show before it starts.
mysql_restorable() {
  # An interrupted restore may have dropped the database.
  grep -a -m 1 '^CREATE DATABASE .*IF NOT EXISTS' "$dump" | mysql_server_sql 2>"$errors" || fail "cannot query $label: $(cat "$errors")"
  query "CREATE TABLE IF NOT EXISTS rota_probe (id int PRIMARY KEY); ALTER TABLE rota_probe DISABLE KEYS;
    LOCK TABLES rota_probe WRITE; UNLOCK TABLES; DROP TABLE rota_probe"
  list_objects || fail "cannot list the tables of $label"
  # shellcheck disable=SC2016 # the backticks are MySQL's quotes
  query "$(without_others "$mysql_filter" <"$dump" | sed -nE 's#^(/\*!|CREATE ).*(DEFINER=`[^`]*`@`[^`]*`).*#CREATE OR REPLACE \2 VIEW rota_probe_view AS SELECT 1;#p')
    DROP VIEW IF EXISTS rota_probe_view"
}

# Schema changes commit by themselves, so the "started" mark is removed only if the server itself rejected the statement (line 2).
mysql_execute() {
  printf '%s\n' "SET autocommit = 1, lock_wait_timeout = $lock_seconds, innodb_lock_wait_timeout = $lock_seconds; $mark_started;" \
    "SET @text = CONVERT(x'$(hex "$statement")' USING utf8mb4); PREPARE change_ FROM @text; EXECUTE change_;" \
    "$mark_done;" | database_sql && return
  if grep -E '^ERROR [134][0-9]{3} .* at line 2:' "$errors" | grep -Eqv '\((08...|70100)\)'; then echo "$unmark;" | database_sql; fi
  return 1
}

# SQLite

sqlite_connect() {
  [ -z "${ROTA_COMPOSE_SERVICE:-}" ] || fail "Rota cannot reach $label in a container. $opt_out"
  require_program sqlite3 "sqlite3 (RPM: sqlite)"
}

sqlite_run() { run_client sqlite3 -init /dev/null -batch -bail -cmd ".timeout ${lock_seconds}000" "$@"; }

as_owner() { as_user "$@"; }

sqlite_check() {
  as_user test -w "${database%/*}" || fail "ejabberd's user cannot write to the directory of $label"
}

sqlite_dump() { database_dump "$dump"; }

sqlite_snapshot() {
  if [ "$node_runs" = yes ]; then
    ask_node copy-sqlite "$id"
  else
    query "VACUUM INTO '$(printf %s "$database" | sed "s/'/''/g").rota-copy';"
  fi
}

sqlite_restorable() {
  as_user mkdir -p "${database%/*}"
  sqlite_check
}

# sqlite3 looks for a dot command only at the start of an argument.
sqlite_execute() {
  sqlite_run -safe "$database" "BEGIN IMMEDIATE; $mark_started; $(cat "$statement")
    ; $mark_done; COMMIT;"
}

# Statements from release notes

# matches REGEX: tests the outline of the statement, which is one line without comments, strings and text in parentheses.
matches() {
  sed -zE "s#'[^']*'|--[^\n]*|/\*([^*]|\*+[^*/])*\*+/# #g; :a; s/\([^()]*\)/ /; ta; s/[[:space:]]+/ /g; s/^ //; s/[ ;]*\$//" "$statement" |
    grep -Eiq "$1"
}

validate_statement() {
  # BEGIN, SET and PRAGMA would silently do nothing, because each statement has its own connection.
  matches '^(ALTER|ANALYZE|COMMENT|CREATE|DELETE|DROP|INSERT|REINDEX|RENAME|REPLACE|TRUNCATE|UPDATE|VACUUM|WITH)( |$)' ||
    fail "${statement##*/} is not an SQL statement that changes schema or data; nothing was applied: $(head -c 200 "$statement")"
  # Some versions of sqlite3 allow these even with -safe.
  if grep -q '^sqlite-' "$connections" && grep -Eiqw 'readfile|writefile|edit|load_extension|fsdir|zipfile' "$statement"; then
    fail "${statement##*/} uses a file function of the sqlite3 program; nothing was applied"
  fi
}

failed_with() { grep -Eq "$1" "$errors"; }

# Whether the statement only adds one object that exists, or only drops one that does not. Codes: PostgreSQL, MySQL, SQLite.
already_in_effect() {
  if matches '[,;]| SELECT '; then
    return 1
  elif matches '^CREATE (TABLE|(UNIQUE |FULLTEXT )?INDEX) '; then
    failed_with ' 42P07: |^ERROR 10(50|61) |^Error: .*(table|index) .* already exists'
  elif matches '^ALTER TABLE [^ ]+ ADD '; then
    failed_with ' 42701: |^ERROR 106[01] |^Error: .*duplicate column name'
  elif matches '^DROP (TABLE|INDEX) '; then
    failed_with ' 42(P01|704): |^ERROR 10[59]1 |^Error: .*no such (table|index)'
  else
    matches '^ALTER TABLE [^ ]+ DROP (COLUMN|INDEX) ' && failed_with ' 42703: |^ERROR 1091 |^Error: in prepare, no such column'
  fi
}

# Whether the statement is recorded as done. Fails if it was started and its outcome is unknown.
is_applied() {
  query "SELECT state FROM rota_applied WHERE id = '$mark';"
  [ "$rows" != started ] || fail "$title was started on $label, but its outcome is unknown. Wait until it no longer runs and inspect" \
    "the database. If it took effect, run \"$mark_done\", otherwise \"$unmark\". Then retry."
  [ "$rows" = "done" ]
}

apply_statement() {
  title="${statement##*/} ($(tr -s '[:space:]' ' ' <"$statement" | cut -c 1-100))"
  # A batch may hold the same statement twice, for example to drop a temporary table.
  checksum=$(digest <"$statement")
  echo "$checksum" >>"$scratch/$id.seen"
  mark=$(printf '%s' "$key $checksum $(grep -c "$checksum" "$scratch/$id.seen")" | digest | cut -c 1-32)
  mark_started="INSERT INTO rota_applied VALUES ('$mark', 'started')"
  mark_skipped="INSERT INTO rota_applied VALUES ('$mark', 'done')"
  mark_done="UPDATE rota_applied SET state = 'done' WHERE id = '$mark'"
  unmark="DELETE FROM rota_applied WHERE id = '$mark'"
  attempt=1
  until is_applied; do
    if "${type}_execute" >/dev/null 2>"$errors"; then
      is_applied || fail "$title is not a complete statement"
      echo "$label: applied $title"
      return
    fi
    reason=$(sed '/^LOCATION: /d; /^-----/,/^-----/d; /^$/d' "$errors")
    if failed_with ' (55P03|40P01): |^ERROR 12(05|13) |^Error: .*database is locked'; then
      [ "$attempt" -lt "$lock_attempts" ] || fail "$title cannot get its lock on $label: end the transaction that holds it and retry"
      echo "$label: waiting for a lock for $title"
      attempt=$((attempt + 1))
      sleep 1
    elif already_in_effect && ! is_applied; then
      query "$mark_skipped;"
      echo "$label: skipped $title without comparing definitions: $reason"
      return
    else
      printf '%s\n' "$reason" >&2
      is_applied || fail "$title failed on $label: $reason. Remove the cause and retry, or make the change yourself, run" \
        "\"$mark_skipped\" and retry."
    fi
  done
  echo "$label: already applied $title"
}

# Commands, each for one database

is_supported() { [ "$type" = postgresql ] || [ "$type" = mysql ] || [ "$type" = sqlite ]; }

belongs_in_backup() { [ "$ROTA_SQL_BACKUP" != no ] && { [ "$type" = sqlite ] || [ "$shared" = yes ]; }; }

list_database() {
  if ! is_supported; then
    echo "data=uncovered|$type database of $database|Rota cannot back it up"
  elif [ "$ROTA_SQL_BACKUP" = no ]; then
    echo "data=uncovered|database ${database##*/}|the parameter sql_backup is off"
  else
    # A read lock would make ejabberd's writes fail.
    # shellcheck disable=SC2317 # called by database_inventory
    sqlite_run() { run_client sqlite3 -init /dev/null -batch -bail "file:$(printf %s "$1" | sed 's/%/%25/g; s/?/%3f/g; s/#/%23/g')?immutable=1"; }
    ("${type}_connect" && database_inventory) 2>/dev/null || echo "data=uncovered|database ${database##*/}|Rota cannot connect to it"
  fi
}

check_database() {
  is_supported || return 0
  [ "$ROTA_SQL_BACKUP" != no ] || [ "$ROTA_APPLY_SQL" = yes ] || return 0
  "${type}_connect"
  query "SELECT 1;"
  if [ "$ROTA_SQL_BACKUP" != no ]; then "${type}_check"; fi
  if [ -n "$directory" ] && belongs_in_backup; then database_require_space "$directory" && echo "$needed_kb"; fi
  if [ "$type-$ROTA_APPLY_SQL" = sqlite-yes ]; then
    sqlite_run -safe :memory: "SELECT 1" >/dev/null || fail "apply_sql needs the package sqlite3 in version 3.37 or newer"
  fi
}

dump_database() {
  is_supported && belongs_in_backup || return 0
  # The service may be down meanwhile, and the archive's zstd is much faster than pg_dump's gzip.
  archived=yes
  "${type}_connect"
  compare_old_messages
  if [ -n "$before" ]; then dump_without_old_messages; else "${type}_dump"; fi
  digest <"$dump" >"$dump.sha256"
  cp "$connections" "$directory/connections"
  sync "$dump" "$dump.sha256" "$directory/connections" "$directory"
  echo "dumped $label: $(wc -c <"$dump") bytes"
}

check_restorable() {
  belongs_in_backup || return 0
  [ -f "$dump" ] || fail "the backup has no dump of $label. $opt_out"
  [ "$(digest <"$dump")" = "$(cat "$dump.sha256")" ] || fail "the dump of $label is damaged: $dump does not match its checksum"
  [ ! -f "$dump.newer" ] || [ -s "$(old_messages)" ] || fail "the backup lacks the old messages of $label"
  "${type}_connect"
  "${type}_restorable"
}

# copy_database DIRECTORY: SQLite's files are copied as they are, because they may be too damaged for a dump.
copy_database() {
  if [ "$type" = sqlite ]; then
    for file in "$database" "$database-wal" "$database-journal"; do
      if as_user test -e "$file"; then as_user cat "$file" >"$1/${file##*/}" || return; fi
    done
  else
    dump=$1/${database##*/}.dump opt_out=''
    "${type}_dump"
  fi
}

restore_database() {
  [ "$ROTA_SQL_BACKUP" != no ] || echo "warning: $label is not restored, because sql_backup is off"
  belongs_in_backup || return 0
  "${type}_connect"
  [ -z "${ROTA_REPLACED_DIR:-}" ] || keep_replaced "$id" copy_database
  if [ "$type" = mysql ]; then set -- 'SET lock_wait_timeout = 60;'; fi
  if [ -f "$dump.newer" ]; then "${type}_restore_parts" "$@"; else database_restore "$dump" "$@"; fi
  echo "restored $label"
}

# The record of applied statements is in the database itself: all nodes see it, and a restore rewinds it.
apply_statements() {
  is_supported || fail "Rota cannot apply SQL to $label"
  "${type}_connect"
  query "CREATE TABLE IF NOT EXISTS rota_applied (id varchar(32) PRIMARY KEY, state varchar(8) NOT NULL);"
  for statement in "$directory"/[0-9]*.sql; do apply_statement; done
}

# A rehearsal

check_rehearsable() {
  is_supported || fail "Rota cannot copy $label"
  [ "$ROTA_SQL_BACKUP" != no ] || fail "a rehearsal needs a dump of $label, but the parameter sql_backup is \"no\""
  opt_out='A rehearsal needs a copy of the database'
  check_database
  [ "$type" != postgresql ] || postgresql_may_restore
  rehearsal_check
}

describe_database() {
  "${type}_connect"
  (umask 022 && mkdir -p "$copy")
  rehearsal_describe
  rehearsal_address "${server#unix:}"
}

load_copy() {
  [ "$(digest <"$dump")" = "$(cat "$dump.sha256")" ] || fail "the dump of $label is damaged: $dump does not match its checksum"
  [ "$type" != sqlite ] || sqlite_restorable
  # shellcheck disable=SC2034 # read by rehearsal_start
  owner=$ROTA_USER
  rehearsal_start "${server#unix:}" "$port"
  rehearsal_load "$dump"
  rehearsal_login "$login" "$password"
}

migrate_copy() {
  # The private server has a self-signed certificate.
  [ "$tls" != verify ] || tls=on
  apply_statements
}

# Rooms are listed by their options, and the others hold no lasting data.
list_rows() { rehearsal_rows 'muc_room|muc_online_.*|rota_applied|schema_version|sm|route|bosh|proxy65|caps_features'; }

# Databases on different servers may have the same name.
list_schema() {
  store="$type ${database##*/}"
  [ "$(grep -c . "$connections")" -eq 1 ] || store="$store at ${server:-${database%/*}}${port:+:$port}"
  listing=$(rehearsal_schema "$store")
  printf '%s\n' "$listing" | awk -F '\t' '$3 != "rota_applied"'
}

# Connection settings: one line per database, its id followed by base64 fields.

setting() { printf '%s\n' "$connection" | cut -d : -f "$1" | base64 -d; }

for_each_database() {
  while read -r connection; do
    [ -n "$connection" ] || continue
    id=${connection%%:*} type=${connection%%-*}
    database=$(setting 2) server=$(setting 3) port=$(setting 4) login=$(setting 5)
    tls=$(setting 7) authority=$(setting 8) certificate=$(setting 9)
    password=$(setting 6 && echo .) # the dot protects a final newline
    password=${password%.}
    label="the $type database $database${server:+ at $server}"
    dump=$directory/$id.dump copy=${ROTA_SCRATCH:-}/sql/$id
    ("$1") </dev/null
  done <"$connections"
}

# Saves the settings if the node answers. Its answer holds passwords and is never shown.
refresh_connections() {
  umask 077
  scratch=$(mktemp -d "$ROTA_STATE/sql.XXXXXX")
  trap 'rm -rf "$scratch"' EXIT
  trap 'exit 143' INT TERM
  errors=$scratch/errors node_runs=no
  if (ask_node connections) >"$scratch/answer" 2>/dev/null; then
    ! grep -Eqv '^([a-z]+-[0-9a-f]{16}(:[A-Za-z0-9+/=]*){8})?$' "$scratch/answer" || fail "cannot parse the node's SQL settings"
    sync "$scratch/answer"
    # The agent redacts what this file holds.
    while read -r connection; do setting 6 && echo; done <"$scratch/answer" >"$scratch/passwords"
    mv "$scratch/passwords" "$ROTA_STATE/sql-passwords"
    mv "$scratch/answer" "$connections"
    node_runs=yes
  fi
}

# A node that runs without answering may use other databases than the saved ones, and may write to them.
refuse_silent_node() {
  [ "$node_runs" = yes ] || ! vm_pid >/dev/null || fail "ejabberd runs but does not report its SQL settings: repair or stop it, and retry"
}

require_connections() {
  refresh_connections
  refuse_silent_node
  [ -f "$connections" ] || fail "the SQL settings are unknown, because ejabberd does not answer: start it and retry"
}

# A rebuilt host has only the settings in the backup.
prepare_restore() {
  refresh_connections
  [ -f "$connections" ] || connections=$directory/connections
  [ -f "$connections" ] || exit 0
  for_each_database check_restorable
}

directory=${2:+$(realpath -m "$2")}
shared=${3-yes}
cd / # ejabberd's user may not be able to enter the agent's directory
case ${1:-}/$# in
  facts/1 | health/1) ask_node "$1" ;;
  inventory/1)
    ask_node inventory
    require_connections
    for_each_database list_database
    ;;
  check/[13])
    require_connections
    for_each_database check_database
    ;;
  messages/2)
    shared=$2
    require_connections
    for_each_database save_old_messages
    ;;
  dump/3)
    require_connections
    for_each_database dump_database
    ;;
  restorable/[23]) prepare_restore ;;
  restore/[23])
    prepare_restore
    refuse_silent_node
    if [ "$node_runs" = yes ] && [ -f "$directory/connections" ]; then fail "stop ejabberd before restoring its SQL database"; fi
    for_each_database restore_database
    ;;
  apply/3 | migrate/3)
    key=$3
    require_connections
    grep -q . "$connections" || exit 0
    [ "$ROTA_APPLY_SQL" = yes ] || fail "this agent does not apply SQL: set the parameter apply_sql to \"yes\" in its configuration"
    [ "$(cut -d - -f 1 "$connections" | sort -u | wc -l)" -eq 1 ] || fail "cannot apply the same SQL to databases of different types"
    [ -f "$directory/0001.sql" ] || fail "there are no statements in $directory"
    for statement in "$directory"/[0-9]*.sql; do validate_statement; done
    if [ "$1" = apply ]; then for_each_database apply_statements; else for_each_database migrate_copy; fi
    ;;
  can-rehearse/1)
    require_connections
    for_each_database check_rehearsable
    ;;
  describe/1)
    require_connections
    for_each_database describe_database
    ;;
  load/2) for_each_database load_copy ;;
  schema/1) for_each_database list_schema ;;
  rows/1) for_each_database list_rows ;;
  *) fail "usage: database facts | inventory | health | check [DIR SHARED] | messages SHARED | dump DIR SHARED | restorable DIR [SHARED] | restore DIR [SHARED] | apply DIR KEY" \
    "| can-rehearse | describe | load DIR | migrate DIR KEY | schema | rows" ;;
esac
