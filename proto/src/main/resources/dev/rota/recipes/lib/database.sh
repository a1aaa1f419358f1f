# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# Dump and restore of PostgreSQL, MySQL and SQLite, for all recipes. A restore recognises the dump's format from its content.
#
# The caller defines fail, and sets:
#   type            postgresql, mysql or sqlite
#   database        name, connection string or file
#   secret          PostgreSQL's password file or MySQL's option file
#   client, dumper  MySQL's programs; optional
#   table_prefix    what the names of the product's tables begin with; optional
#   own_tables      for a product without a prefix: those names, as regular expressions in lower case that white space separates; optional
#   only_table      the one table that MySQL dumps; optional
#   label, opt_out  how messages name the database, and advice after a failed dump; optional
# With neither table_prefix nor own_tables, the whole database is the product's.
# To connect in another way, it redefines the next five functions. With ROTA_DATABASE_SERVICE, the clients of that Compose service are used.

postgresql_run() { PGPASSFILE=$secret PGAPPNAME=rota PGCONNECT_TIMEOUT=10 database_program "$@" --dbname="$database"; }

mysql_run() {
  program=$1
  shift
  [ "$program" != "${dumper:-mysqldump}" ] || set -- --loose-set-gtid-purged=OFF "$@"
  if mariadb_default_tls_fails "$program"; then set -- --skip-ssl-verify-server-cert "$@"; fi
  database_program "$program" --defaults-extra-file="$secret" "$@"
}

sqlite_run() { sqlite3 -init /dev/null -batch -bail -cmd '.timeout 10000' "$@"; }

# Copies the database, which may be in use, to $database.rota-copy.
sqlite_snapshot() { sqlite_run "$database" ".backup \"$(printf %s "$database" | sed 's/["\\]/\\&/g').rota-copy\""; }

# Runs a command that touches an SQLite file.
as_owner() { "$@"; }

database_program() {
  if [ -z "${ROTA_DATABASE_SERVICE:-}" ]; then
    "$@"
    return
  fi
  # MariaDB's image has dropped the names of MySQL's programs.
  # shellcheck disable=SC2016 # expanded in the container
  ROTA_SECRET=$(cat "$secret") sh "$ROTA_COMPOSE" service "$ROTA_DATABASE_SERVICE" --env ROTA_SECRET --env PGAPPNAME=rota -- sh -c '
    PGPASSFILE=$(mktemp) && trap "rm -f $PGPASSFILE" EXIT && printf "%s\n" "$ROTA_SECRET" >"$PGPASSFILE" && export PGPASSFILE || exit 1
    case $1 in --defaults-extra-file=*) shift && set -- --defaults-extra-file="$PGPASSFILE" "$@" ;; esac
    "$(command -v "$0" || echo "$0" | sed "s/mysqldump/mariadb-dump/; s/mysql/mariadb/")" "$@"' "$@"
}

# From 11.4, MariaDB's programs refuse a server without TLS or with an unknown certificate. Without the verification they act like
# earlier ones, and encrypt if the server can. That is allowed only if no option file mentions TLS and the verified connection fails.
# A Compose service's programs match their server.
mariadb_default_tls_fails() (
  [ -z "${ROTA_DATABASE_SERVICE:-}" ] || exit 1
  exec </dev/null
  "$1" --version 2>/dev/null | grep -qE ' from (11\.([4-9]|[1-9][0-9])|1[2-9]|[2-9][0-9])\.[^ ]*MariaDB' || exit 1
  configured=$("$1" --defaults-extra-file="$secret" --print-defaults 2>/dev/null) || exit 1
  ! printf '%s\n' "$configured" | grep -qE '(^| )--((loose|skip|enable|disable)[-_])*(ssl|tls)' || exit 1
  case ${1##*/} in
    *dump*) "$1" --defaults-extra-file="$secret" --no-data --skip-lock-tables information_schema ENGINES ;;
    *) "$1" --defaults-extra-file="$secret" --connect-timeout=10 ;;
  esac 2>&1 >/dev/null | grep -qE '(ERROR|error:) 2026'
)

# Runs the statements on standard input, and prints the rows.
database_sql() {
  case $type in
    postgresql) postgresql_run psql -X -w -q -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -v SHOW_CONTEXT=never ;;
    mysql) mysql_server_sql --database="$database" ;;
    sqlite) as_owner ls "$database" >/dev/null && sqlite_run "$database" ;; # sqlite3 would create a missing file
  esac
}

mysql_server_sql() {
  mysql_run "${client:-mysql}" --default-character-set=utf8mb4 --batch --skip-column-names --binary-mode --local-infile=0 \
    --skip-reconnect --connect-timeout=10 "$@"
}

# database_check [OPTION]...: fails unless the schema can be dumped. Options are for the dump program.
database_check() {
  case $type in
    postgresql) export_to /dev/null --schema-only "$@" ;;
    mysql) export_to /dev/null --no-data "$@" ;;
    sqlite) export_to /dev/null .schema ;;
  esac
}

# database_require_version PRODUCT RELEASE SERVER:RELEASE=MINIMUM...: fails if the server is too old for that release of the product.
database_require_version() {
  if [ "$type" = mysql ]; then query='SELECT version();' server=MySQL; else query='SHOW server_version;' server=PostgreSQL; fi
  found=$(echo "$query" | database_sql) || fail "cannot query the version of the database"
  case $found in *MariaDB*) server=MariaDB ;; esac
  found=${found%%[!0-9.]*} product=$1 release=$2
  shift 2
  for rule; do
    since=${rule#"$server":} minimum=${rule#*=}
    if [ "$since" != "$rule" ] && printf '%s\n' "${since%=*}" "$release.0.0" | sort -C -V && ! printf '%s\n' "$minimum" "$found.0.0" | sort -C -V; then
      fail "$product $release needs $server $minimum or newer, but the database runs $found; upgrade the database first"
    fi
  done
}

# database_require_space DIRECTORY: fails if a dump cannot be expected to fit there. The directory need not exist.
# Tables contain unused space, so only half their size is required: this catches a full disk, and guarantees nothing.
database_require_space() {
  case $type in
    postgresql) query="SELECT div(coalesce(sum(pg_table_size(relid)), 0), 2048) FROM pg_stat_user_tables;" ;;
    mysql) query="SELECT coalesce(sum(data_length), 0) DIV 2048 FROM information_schema.tables WHERE table_schema = database();" ;;
    sqlite) query="SELECT page_count * page_size / 2048 FROM pragma_page_count, pragma_page_size;" ;;
  esac
  needed_kb=$(echo "$query" | database_sql) || fail "cannot query the size of $(database_label)"
  until [ -d "$1" ]; do set -- "$(dirname "$1")"; done
  available_kb=$(df -Pk "$1" | awk 'NR == 2 { print $4 } END { exit NR < 2 }') || fail "cannot determine the free space in $1"
  [ "$available_kb" -ge "$needed_kb" ] ||
    fail "$1 has $available_kb KB free, but the dump of $(database_label) needs at least $needed_kb KB; free some space"
}

# database_dump FILE [OPTION]...: FILE appears only when it is complete. SQLite is copied, or written as SQL with the option .dump.
database_dump() (
  target=$1
  shift
  umask 077
  mkdir -p "$(dirname "$target")" || exit 1
  trap 'rm -f "$target.partial"' EXIT
  export_to "$target.partial" "$@"
  is_complete "$target.partial" || fail "the dump of $(database_label) is incomplete"
  mv "$target.partial" "$target"
)

# database_restore FILE [BEFORE [AFTER]]: replaces the product's own objects, so tables that a newer release added are dropped.
# Every other object that exists stays as it is, even if the dump has it.
# BEFORE and AFTER are SQL for the same server session. The table rota_restore (see restore.sh) is kept.
database_restore() {
  require_dump "$1"
  "${type}_restore" "$1" "${2:-}" "${3:-}" || return
  listed 'unknown|foreign' | awk -F '\t' '
    $1 == "unknown" && $2 == "TABLE" { print "warning: the table " $4 " is not known to belong to the product, and was not restored" }
    $2 == "PUBLICATION" && $6 == "tied" { print "warning: set up the publication " $4 " and its subscribers again" }'
}

# database_keep NAME COMMAND...: before a restore, has the command dump the database to a file of that name among the replaced data, which
# is its last argument. A later attempt keeps the first one's dump, because it may find the database half restored.
database_keep() (
  kept=${ROTA_REPLACED_DIR:-}/database/$1
  shift
  if [ -z "${ROTA_REPLACED_DIR:-}" ] || [ -e "$kept" ] || { [ "$type" = sqlite ] && [ ! -e "$database" ]; }; then exit 0; fi
  opt_out='To restore without keeping the current data, plan the rollback with --no-backup' "$@" "$kept" && sync -f "$kept"
)

require_dump() {
  [ -s "$1" ] || fail "the backup has no dump of $(database_label)"
  # In dumps of Rota's first release, MySQL's option file could switch off all comments, the end marker among them.
  if [ "$type" != mysql ] || head -n 3 "$1" | grep -aq '^-- M'; then
    is_complete "$1" || fail "cannot restore $(database_label): $1 is incomplete"
  fi
}

database_label() { printf %s "${label:-the database $database}"; }

starts_with() { head -c "${#2}" "$1" | grep -aqxF "$2"; }

export_to() {
  problem=$(exec 2>&1 >"$1" && shift && "${type}_export" "$@") || fail "cannot dump $(database_label): $problem${opt_out:+. $opt_out}"
}

is_complete() {
  case $type in
    postgresql)
      if starts_with "$1" PGDMP; then
        pg_restore --file=/dev/null "$1"
      else
        tail -n 10 "$1" | grep -aq '^-- PostgreSQL database dump complete'
      fi
      ;;
    mysql) tail -n 1 "$1" | grep -aq '^-- Dump completed' ;;
    # sqlite3 dumps what it can read, which may be nothing, and exits with 0.
    sqlite) starts_with "$1" SQLite || { grep -aq '^CREATE TABLE' "$1" && [ "$(tail -n 1 "$1")" = 'COMMIT;' ]; } ;;
  esac
}

# Whose tables they are

# with_product_files COMMAND...: a caller redefines it to add the files that have the product's SQL to the command's arguments.
# They tell of releases and plugins that own_tables does not know.
with_product_files() { :; }

# Sets $objects to a line for each table, view, sequence, routine and type, with these fields between tabs:
#   1 own, foreign or unknown   2 kind   3 schema   4 name   5 id   6 "tied" if it is not own, and relies on an object that is
# TYPE_listing queries kind, schema, name, id, the name that decides (a sequence has its table's; empty if the product would not find
# the object), the owner, and the ids on which it relies.
list_objects() {
  catalog=$("${type}_listing" | database_sql) && objects=$(classify_objects '') || return
  [ -n "$(listed unknown)" ] || return 0
  objects=$(classify_objects "$(with_product_files env LC_ALL=C grep -rsahoE \
    'CREATE (TABLE|TYPE|(MATERIALIZED )?VIEW) (IF NOT EXISTS )?[`"]?[A-Za-z0-9_]+' -- </dev/null | sed 's/.*[ `"]//' | sort -u)")
}

classify_objects() {
  printf '%s\n' "$catalog" | PREFIX=${table_prefix:-} NAMES=${own_tables:+$own_tables $1} LC_ALL=C awk -F '\t' -v OFS='\t' '
    function is_own(name,    i) {
      if (patterns) return name ~ known
      for (i in longer) if (index(name, i) == 1) return 0
      return name != "" && substr(name, 1, length(prefix)) == prefix
    }
    NF { row[++rows] = $0; exists[tolower($5)] }
    END {
      prefix = tolower(ENVIRON["PREFIX"]); patterns = split(tolower(ENVIRON["NAMES"]), pattern, " ")
      for (n = 1; n <= patterns; n++) known = known (n > 1 ? "|" : "^(") pattern[n] (n < patterns ? "" : ")$")
      # A second Nextcloud may have a prefix that begins with this one. Each has these two tables.
      for (name in exists) {
        other = name
        if (sub(/appconfig$/, "", other) && length(other) > length(prefix) && (other "filecache") in exists) longer[other]
      }
      for (n = 1; n <= rows; n++) { $0 = row[n]; if (is_own(tolower($5))) { own[n]; own_id[$4]; own_owner[$6]; any = 1 } }
      for (n = 1; n <= rows; n++) {
        $0 = row[n]; tied = ""
        if (!(n in own)) for (i = split($7, needed, ","); i; i--) if (needed[i] in own_id) tied = "tied"
        # Plugins use the same account as the product.
        print ((n in own) ? "own" : (patterns && $5 != "" && (!any || ($6 in own_owner))) ? "unknown" : "foreign"), $1, $2, $3, $4, tied
      }
    }'
}

# listed STATES: the lines of $objects with one of these states, which | separates.
listed() { printf '%s\n' "${objects:-}" | awk -F '\t' -v states="^($1)\$" '$1 ~ states'; }

# without_others PROGRAM: filters a dump with awk. The array "other" has SCHEMA.NAME of each object that stays.
without_others() {
  LC_ALL=C awk 'BEGIN { while ((getline line <"/dev/fd/3") > 0) if (split(line, field, "\t")) other[field[3] "." field[4]] }'"$1" 3<<EOF
$(listed 'foreign|unknown')
EOF
}

# Prints the database's lines of the inventory. Tables are grouped by their first word, so that an operator has few names to accept.
database_inventory() (
  shown=$(printf '%s\n' "$database" | sed -E "s/.*dbname *= *'?([^' ]*).*/\\1/; s/\\?.*//; s,.*/,,; s/.*=.*/$type/; s/[|]/_/g")
  list_objects 2>/dev/null || { echo "data=uncovered|database $shown|its tables cannot be listed" && exit; }
  if [ "$type" = sqlite ]; then whole=${ROTA_COMPOSE_SERVICE:-}; else whole=''; fi
  printf '%s\n' "$objects" | tr '|' _ | NAME=$shown awk -F '\t' -v whole="$whole" '
    function report(state, detail) {
      group = $4; sub(/_.*/, "_*", group); group = "tables " ENVIRON["NAME"] "." group
      if (!((state, group) in seen) && ++groups[state] > 6) group = "more " state " tables in " ENVIRON["NAME"]
      if (!((state, group) in seen)) lines = lines "data=" state "|" group "|" detail "\n"
      seen[state, group]
    }
    $1 == "own" { tables += $2 == "TABLE"; next }
    $2 == "PUBLICATION" && $6 == "tied" { lines = lines "data=uncovered|publication " $4 "|its subscribers are not rolled back, and need a new copy afterwards\n"; next }
    $6 == "tied" { report("uncovered", $4 " is not restored, but relies on tables that are"); next }
    $2 != "TABLE" { next }
    whole != "" { report("uncovered", "not known to belong to the product, but restored with its volume"); next }
    $1 == "unknown" { report("uncovered", "not known to belong to the product, so a rollback does not restore " $4); next }
    { foreign[NR] = $0 }
    END {
      for (n = 1; n <= NR; n++) if (n in foreign) { $0 = foreign[n]; report("foreign", "such as " ($3 ~ /^(public)?$/ ? "" : $3 ".") $4) }
      print "data=" (tables ? "restored" : "uncovered") "|database " ENVIRON["NAME"] "|" (tables ? "the tables of the product" : "has no table of the product")
      printf "%s", lines
    }' | awk -F '|' '!seen[$2]++'
)

# PostgreSQL

postgresql_export() {
  list_objects || return
  while IFS= read -r table; do [ -z "$table" ] || set -- "$@" --exclude-table="$table"; done <<EOF
$(listed foreign | awk -F '\t' '$2 ~ /TABLE|VIEW|SEQUENCE/ { gsub(/"/, "\"\""); print "\"" $3 "\".\"" $4 "\"" }')
EOF
  postgresql_run pg_dump "$@" --no-password --exclude-table=rota_restore
}

# Members of extensions are not in a dump, and stay.
postgresql_catalog="
  SELECT * FROM (
    SELECT pg_class.tableoid, oid, relnamespace, relowner, step, kind, relname FROM pg_class JOIN (VALUES ('v', 1, 'VIEW'),
      ('m', 2, 'MATERIALIZED VIEW'), ('f', 3, 'FOREIGN TABLE'), ('r', 4, 'TABLE'), ('p', 4, 'TABLE'), ('S', 5, 'SEQUENCE'), ('c', 7, 'TYPE')
    ) k (code, step, kind) ON code = relkind::text AND relname <> 'rota_restore'
    UNION ALL SELECT tableoid, oid, pronamespace, proowner, 6, 'ROUTINE', proname FROM pg_proc
    UNION ALL SELECT tableoid, oid, typnamespace, typowner, 7, 'TYPE', typname FROM pg_type WHERE typtype IN ('d', 'e', 'r')
  ) o (catalog, id, namespace, owner, step, kind, name)
  WHERE namespace IN (SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema)')
    AND id NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e'
      UNION SELECT oid FROM pg_class WHERE reltype IN (SELECT objid FROM pg_depend WHERE deptype = 'e'))"

# A view of this account relies on no table, because a restore detaches it.
postgresql_listing() {
  echo "SELECT array_to_string(ARRAY(SELECT regexp_replace(coalesce(field, ''), '[[:cntrl:]]', '?', 'g') FROM unnest(fields) field), chr(9)) FROM (
    SELECT ARRAY[kind, nspname::text, name::text, id::text,
      CASE WHEN catalog = 'pg_class'::regclass THEN
        (SELECT relname::text FROM pg_class WHERE pg_table_is_visible(oid) AND oid = coalesce((SELECT refobjid FROM pg_depend
          WHERE (classid, objid, refclassid) = (catalog, id, catalog) AND deptype IN ('a', 'i') LIMIT 1), id))
      WHEN nspname = ANY (current_schemas(false)) THEN name::text END, owner::text,
      (SELECT string_agg(DISTINCT refobjid::text, ',') FROM (SELECT catalog, id
        UNION ALL SELECT tableoid, oid FROM pg_constraint WHERE conrelid = id
        UNION ALL SELECT tableoid, oid FROM pg_rewrite WHERE ev_class = id AND NOT (kind = 'VIEW' AND pg_has_role(owner, 'USAGE'))
      ) part (classid, objid) JOIN pg_depend USING (classid, objid))]
    FROM ($postgresql_catalog) o JOIN pg_namespace ON oid = namespace
    UNION ALL SELECT ARRAY['SCHEMA', '-', nspname::text, oid::text, '', '', ''] FROM pg_namespace
      WHERE nspname <> ALL (current_schemas(false)) AND nspname !~ '^(pg_|information_schema)'
    UNION ALL SELECT ARRAY['PUBLICATION', '-', pubname::text, '', '', '', string_agg(pg_class.oid::text, ',')] FROM pg_publication_tables
      JOIN pg_namespace ON nspname = schemaname JOIN pg_class ON (relnamespace, relname) = (pg_namespace.oid, tablename) GROUP BY pubname
  ) l (fields) ORDER BY fields;"
}

postgresql_own_ids() { echo "'{$(listed own | awk -F '\t' '{ print $5 }' | paste -sd , -)}'::oid[]"; }

# After list_objects: prints a query for what a restore drops, as (step, kind, name, owner).
postgresql_own_objects() {
  echo "SELECT step, kind, (pg_identify_object(catalog, id, 0)).identity AS name, owner FROM ($postgresql_catalog) o WHERE id = ANY ($(postgresql_own_ids))"
}

# Other views and foreign keys would keep the product's tables from being dropped. This detaches them, and sets :attach to what undoes it.
# A view is not dropped, so it keeps its privileges and what depends on it.
postgresql_detach() {
  own=$(postgresql_own_ids)
  printf '%s\n' "SELECT coalesce(string_agg(detach, ';'), '') AS detach, coalesce(string_agg(attach, ';'), '') AS attach FROM (
    SELECT format('CREATE OR REPLACE VIEW %s AS SELECT %s', oid::regclass, (SELECT string_agg(
        format('NULL::%s AS %I', format_type(atttypid, atttypmod), attname), ', ' ORDER BY attnum) FROM pg_attribute WHERE attrelid = v.oid)),
      format('CREATE OR REPLACE VIEW %s %s AS %s', oid::regclass, 'WITH (' || array_to_string(reloptions, ', ') || ')', pg_get_viewdef(oid))
    FROM pg_class v WHERE relkind = 'v' AND oid <> ALL ($own)
      AND oid IN (SELECT ev_class FROM pg_rewrite r JOIN pg_depend ON (classid, objid) = (r.tableoid, r.oid) WHERE refobjid = ANY ($own))
    UNION ALL SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
      format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
    FROM pg_constraint WHERE confrelid = ANY ($own) AND conrelid <> ALL ($own) AND conislocal
  ) s (detach, attach) \\gset" "SELECT :'detach' \\gexec"
}

# Fails if the account could not detach them. It lists the objects.
database_require_restorable() {
  [ "$type" = postgresql ] || return 0
  list_objects || fail "cannot list the tables of $(database_label)"
  own=$(postgresql_own_ids)
  others=$(echo "SELECT string_agg(what || ' of the role ' || pg_get_userbyid(relowner), ', ') FROM pg_class JOIN (
    SELECT ev_class, 'the view ' || ev_class::regclass FROM pg_rewrite r JOIN pg_depend ON (classid, objid) = (r.tableoid, r.oid) WHERE refobjid = ANY ($own)
    UNION SELECT conrelid, format('the foreign key %I on %s', conname, conrelid::regclass) FROM pg_constraint WHERE confrelid = ANY ($own)
  ) d (id, what) ON id = oid WHERE oid <> ALL ($own) AND NOT pg_has_role(relowner, 'USAGE');" | database_sql) || fail "cannot query $(database_label)"
  [ -z "$others" ] || fail "cannot restore $(database_label) under $others; drop that as its owner, and create it again after the restore"
}

# A comment names each entry of a dump. An entry that belongs to a table begins with the table's name, except for an index.
# shellcheck disable=SC2016 # an awk program
postgresql_filter='
  function is_other(name) {
    gsub(/"/, "", name)
    while (!(name in other)) if (!sub(/[ .(][^ .(]*$/, "", name)) return 0
    return 1
  }
  copying { copying = $0 != "\\."; if (!skip) print; next }
  /^COPY .* FROM stdin;$/ { copying = 1 }
  /^-- (Data for )?Name: .*; Type: .*; Schema: / {
    split($0, part, /Name: |; Type: |; Schema: |; Owner: /)
    if (part[3] == "ACL") sub(/^[A-Z]+ (TABLE )?/, "", part[2])
    if (part[3] != "COMMENT") skip = part[3] ~ /^(PUBLICATION|SUBSCRIPTION)/ || is_other(part[4] "." part[2])
  }
  part[3] == "INDEX" && /^CREATE (UNIQUE )?INDEX / { table = $0; sub(/ USING .*/, "", table); sub(/.* ON (ONLY )?/, "", table); skip = is_other(table) }
  /^-- PostgreSQL database dump complete/ { skip = 0 }
  # Clients from version 17 on set a parameter that older servers reject.
  /^SET transaction_timeout = 0;$/ { next }
  !skip || /^SET default_/'

# postgresql_statements FILE [OPTION]...: prints a dump as SQL. The options are for pg_restore.
# Schemas are not dropped, so they are not created again and keep their default privileges, which may be another role's.
postgresql_statements() {
  if starts_with "$1" PGDMP; then
    contents=$(pg_restore --list "$1") || return
    printf '%s\n' "$contents" | sed -E '/^[0-9; ]+(SCHEMA|(ACL|COMMENT) - SCHEMA|DEFAULT ACL) /d' |
      pg_restore --use-list=/dev/stdin --file=- "$@"
  else
    LC_ALL=C sed -E '/^COPY .* FROM stdin;$/,/^\\\.$/b
      /^ALTER DEFAULT PRIVILEGES FOR ROLE .*;$/d'"
      s/^CREATE SCHEMA ([^']*);\$/DO 'BEGIN IF to_regnamespace(''\\1'') IS NULL THEN & END IF; END';/" "$1"
  fi
}

# Prints what a restore loads. A caller whose dump has several files redefines it.
postgresql_script() { postgresql_statements "$1"; }

# One transaction, committed only if the whole dump was read. To skip the restore, BEFORE prints "restored" and quits.
postgresql_restore() {
  database_require_restorable
  # An archive holds only some schemas.
  if starts_with "$1" PGDMP || [ -n "$(listed 'foreign|unknown')" ]; then dependents=RESTRICT; else dependents=CASCADE; fi
  problem=$(
    exec 2>&1
    {
      printf '%s\n' 'BEGIN;' "$2" "SET LOCAL lock_timeout = '60s'; SET LOCAL client_min_messages = error; SET LOCAL search_path = '';" \
        "$(postgresql_detach)" "SELECT format('DROP %s IF EXISTS %s $dependents', kind, string_agg(name, ', ')) FROM ($(postgresql_own_objects)) o
        GROUP BY step, kind ORDER BY step \\gexec"
      postgresql_script "$1" && printf '%s\n' "SELECT :'attach' \\gexec" "$3" "COMMIT; RESET ALL; SELECT 'restored';"
    } | without_others "$postgresql_filter" | database_sql | grep -x restored >/dev/null
  ) || fail "cannot restore $(database_label): $problem"
}

# MySQL and MariaDB

mysql_export() {
  case " $* " in *" --lock-tables "*) ;; *) set -- --single-transaction "$@" ;; esac
  # A product whose tables have no prefix has no foreign ones here, only unknown ones, which are dumped.
  objects=''
  if [ -n "${table_prefix:-}" ]; then list_objects || return; fi
  while IFS= read -r table; do [ -z "$table" ] || set -- "$@" --ignore-table="$database.$table"; done <<EOF
$(listed foreign | awk -F '\t' '$2 ~ /TABLE|VIEW|SEQUENCE/ { print $4 }')
EOF
  mysql_run "${dumper:-mysqldump}" --quick --default-character-set=utf8mb4 --comments --no-tablespaces --hex-blob \
    --ignore-table="$database.rota_restore" "$@" -- "$database" ${only_table:+"$only_table"}
}

mysql_listing() {
  echo "SELECT if(table_type IN ('VIEW', 'SEQUENCE'), table_type, 'TABLE'), '', table_name, table_name, table_name, '', coalesce(needed, '')
    FROM information_schema.tables LEFT JOIN (SELECT table_name, group_concat(referenced_table_name) AS needed
      FROM information_schema.referential_constraints WHERE constraint_schema = database() AND unique_constraint_schema = database()
      GROUP BY table_name) r USING (table_name)
    WHERE table_schema = database() AND table_name <> 'rota_restore' ORDER BY table_name;
    SELECT routine_type, '', routine_name, routine_name, routine_name, '', '' FROM information_schema.routines WHERE routine_schema = database();
    SELECT 'EVENT', '', event_name, event_name, event_name, '', '' FROM information_schema.events WHERE event_schema = database();"
}

# The statements for an object begin with its DROP or CREATE. The bodies of routines and triggers are between DELIMITER lines.
# shellcheck disable=SC2016 # an awk program
mysql_filter='
  /^INSERT / { if (!skip) print; next }
  /^DELIMITER / { in_body = $2 != ";"; print; next }
  /^\/\*![0-9]+ DROP EVENT / || !in_body && /^(\/\*![0-9]+ )?(DROP|CREATE) (TABLE|VIEW|SEQUENCE|PROCEDURE|FUNCTION) / {
    match($0, /`([^`]|``)*`/); name = substr($0, RSTART + 1, RLENGTH - 2); gsub(/``/, "`", name)
    skip = ("." name) in other
  }
  /^-- Dump completed/ { skip = 0 }
  !in_body && /^(\/\*![0-9]+ )?(DROP DATABASE|CREATE DATABASE|USE) / { next }
  !skip || /^\/\*![0-9]+ SET / || !in_body && /^SET /'

# Not atomic, but it can be repeated. Only a privileged account may create a view or trigger for another, such as root.
mysql_restore() {
  # Only a dump with --databases stands for the routines too. A restore by an earlier release may have dropped its database.
  kinds='TABLE|VIEW|SEQUENCE'
  if creation=$(head -n 50 "$1" | grep -a '^CREATE DATABASE '); then
    kinds=.
    printf '%s\n' "$creation" | mysql_server_sql >/dev/null || fail "cannot create $(database_label)"
  fi
  list_objects || fail "cannot list the tables of $(database_label)"
  drops=$(listed own | awk -F '\t' -v kinds="$kinds" '$2 ~ kinds { gsub(/`/, "``"); print "DROP " $2 " IF EXISTS `" $4 "`;" }')
  mysql_load "$@" cat && return
  case $problem in
    *'ERROR 1227 '*)
      if mysql_load "$@" mysql_without_definers; then
        echo "warning: the views and triggers of other accounts in $(database_label) now belong to the product's account"
        return
      fi
      ;;
  esac
  fail "the restore of $(database_label) is incomplete; remove the cause and retry: $(printf '%s\n' "$problem" | grep -a '^ERROR' || printf %s "$problem")"
}

# shellcheck disable=SC2016 # the backticks are MySQL's quotes
mysql_without_definers() { LC_ALL=C sed -E '\#^(/\*!|CREATE )#s/DEFINER=`[^`]*`(@`[^`]*`)?//' "$1"; }

# mysql_load FILE BEFORE AFTER READER: sets problem if it fails.
mysql_load() {
  problem=$(
    exec 2>&1
    { printf '%s\n' "$2" 'SET foreign_key_checks = 0;' "$drops" && "$4" "$1" && printf '%s\n' '' '-- Dump completed' "$3" "SELECT 'restored';"; } |
      without_others "$mysql_filter" | database_sql | grep -x restored >/dev/null
  )
}

# SQLite

sqlite_export() (
  if [ $# -gt 0 ]; then
    echo "$1" | database_sql
    exit
  fi
  trap 'as_owner rm -f "$database.rota-copy"' EXIT
  as_owner rm -f "$database.rota-copy" && sqlite_snapshot >&2 && sqlite_verify_copy && as_owner cat "$database.rota-copy"
)

sqlite_verify_copy() {
  verdict=$(sqlite_run "$database.rota-copy" 'PRAGMA integrity_check') || return
  [ "$verdict" = ok ] || { printf '%s\n' "$verdict" >&2 && false; }
}

sqlite_listing() {
  echo "SELECT upper(type) || char(9, 9) || shown || char(9) || shown || char(9) || shown || char(9, 9)
      || coalesce((SELECT group_concat(\"table\") FROM pragma_foreign_key_list(name) WHERE \"table\" NOT GLOB '*[^ -~]*'), '')
    FROM (SELECT type, name, replace(replace(name, char(10), '?'), char(9), '?') AS shown FROM sqlite_master)
    WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' ORDER BY name;"
}

# Whether the file has objects that are not the product's. One that is missing or damaged has nothing to keep.
sqlite_is_shared() {
  objects=''
  [ -n "${table_prefix:-}${own_tables:-}" ] && [ -e "$database" ] || return 1
  if problem=$(sqlite_listing | database_sql 2>&1 >/dev/null) && list_objects; then [ -n "$(listed 'foreign|unknown')" ]; return; fi
  case $problem in *malformed* | *'not a database'*) return 1 ;; esac
  fail "cannot list the tables of $(database_label): $problem"
}

sqlite_drops() { listed "$1" | awk -F '\t' '{ gsub(/"/, "\"\""); print "DROP " $2 " IF EXISTS \"" $4 "\";" }'; }

# Replaces the product's tables with those of the copy, in one transaction.
sqlite_merge() {
  sqlite_drops 'foreign|unknown' | sqlite_run "$database.rota-copy" || return
  {
    echo 'BEGIN IMMEDIATE;' && sqlite_drops own && echo 'CREATE TEMP TABLE rota_others AS SELECT name FROM main.sqlite_master;'
    sqlite_run "$database.rota-copy" .dump |
      LC_ALL=C sed "1,3{/^BEGIN TRANSACTION;\$/d;}; s/^\\(DELETE FROM sqlite_sequence\\);\$/\\1 WHERE name NOT IN rota_others;/; \$s/^COMMIT;\$/& SELECT 'restored';/"
  } | database_sql | grep -x restored >/dev/null
}

# The new file is built beside the database, so a failure leaves the database unchanged.
sqlite_restore() {
  if sqlite_is_shared; then in_place=yes; else in_place=''; fi
  (
    umask 077
    trap 'as_owner rm -f "$database.rota-copy"' EXIT
    as_owner rm -f "$database.rota-copy" "$database.rota-copy-journal" || exit
    if starts_with "$1" SQLite; then
      as_owner dd of="$database.rota-copy" bs=1M conv=fsync status=none <"$1" || exit
    else
      sqlite_run "$database.rota-copy" <"$1" || exit
    fi
    if [ -n "$in_place" ]; then
      sqlite_merge
      exit
    fi
    # It may have inherited an ACL from its directory.
    case $(as_owner ls -ld "$database.rota-copy") in ??????????+*) as_owner setfacl -b "$database.rota-copy" || exit ;; esac
    [ ! -e "$database" ] || as_owner cp --attributes-only --preserve=all --no-preserve=ownership,timestamps "$database" "$database.rota-copy" || exit
    as_owner rm -f "$database-journal" "$database-wal" "$database-shm" &&
      as_owner mv -f "$database.rota-copy" "$database" && as_owner sync "$(dirname "$database")"
  ) || fail "cannot restore $(database_label)"
}
