# shellcheck shell=sh disable=SC2034 # database.sh reads the variables
# Restores a database that another application shares: sh shared.sh RECIPES TYPE DATABASE SECRET. The database must be empty.
set -eu
recipes=$1 type=$2 database=$3 secret=$4
# shellcheck source=/dev/null
. "$recipes/lib/database.sh"

fail() { printf 'error: %s\n' "$*"; exit 1; }
sql() { printf '%s\n' "$*" | database_sql; }
is() { [ "$1" = "$2" ] || fail "$scene: expected '$2', but got '$1'"; }
answers() { is "$(sql "$1" | paste -sd ' ' -)" "$2"; }
lacks() { ! sql "SELECT $1;" >/dev/null 2>&1 || fail "$scene: $1 is still there"; }
inventory() { is "$(database_inventory | cut -d '|' -f 1,2 | LC_ALL=C sort | paste -sd , -)" "$1"; }
table() { sql "CREATE TABLE $1 (id $key, name varchar(40)); CREATE INDEX by_name_of_$1 ON $1 (name); INSERT INTO $1 (name) VALUES ('old');"; }
add() { for one; do sql "INSERT INTO $one (name) VALUES ('new');"; done; }
drop() { for one; do sql "DROP TABLE $one;"; done; }

case $type in
  postgresql) key='serial PRIMARY KEY' whole='--no-owner --format=custom' ;;
  mysql) key='int AUTO_INCREMENT PRIMARY KEY' whole='--skip-comments --add-drop-database' ;;
  sqlite) key='integer PRIMARY KEY AUTOINCREMENT' whole='.dump' ;;
esac

# The dumps of earlier releases have the whole database.
dump_all() (
  table_prefix='' own_tables=''
  case $1 in
    --add-drop-database) database_dump dump "$1" --databases --routines --events ;;
    --skip-comments) mysql_run mysqldump "$1" "$database" >dump ;;
    --*) postgresql_run pg_dump "$1" >dump ;;
    *) database_dump dump "$1" ;;
  esac
)

table_prefix=oc_
for options in '' $whole; do
  scene="prefix, dump '$options'"
  for one in oc_files oc_appconfig oc_filecache oc_test_appconfig oc_test_filecache oc_test_files shop_orders; do table $one; done
  sql 'CREATE VIEW shop_names AS SELECT name FROM oc_files;'
  case $type in
    postgresql)
      sql "CREATE SCHEMA blog CREATE TABLE oc_files (id int); CREATE SEQUENCE numbers; CREATE TYPE mood AS ENUM ('ok');
        CREATE FUNCTION price() RETURNS int LANGUAGE sql AS 'SELECT 1'; COMMENT ON TABLE shop_orders IS 'old'; GRANT SELECT ON shop_orders TO PUBLIC;"
      ;;
    mysql) sql 'CREATE SEQUENCE numbers NOCACHE; CREATE FUNCTION price() RETURNS int RETURN 1; CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY DO DO 1;' ;;
  esac
  inventory 'data=foreign|tables shared.oc_*,data=foreign|tables shared.shop_*,data=restored|database shared'
  if [ -n "$options" ]; then dump_all "$options"; else database_dump dump; fi
  if [ -z "$options" ] && [ "$type" != sqlite ] && grep -E 'shop_orders|oc_test' dump; then fail "$scene: the dump has foreign tables"; fi

  add oc_files oc_test_files shop_orders shop_orders
  sql 'DELETE FROM shop_orders WHERE id = 3; ALTER TABLE oc_files ADD mtime int;'
  table oc_added && table shop_invoices
  case $type in
    postgresql)
      sql "INSERT INTO blog.oc_files VALUES (7); CREATE OR REPLACE FUNCTION price() RETURNS int LANGUAGE sql AS 'SELECT 2';
        COMMENT ON TABLE shop_orders IS 'new'; REVOKE SELECT ON shop_orders FROM PUBLIC; GRANT SELECT ON shop_names TO PUBLIC;"
      answers "SELECT nextval('numbers');" 1
      ;;
    mysql)
      sql "CREATE OR REPLACE FUNCTION price() RETURNS int RETURN 2; ALTER EVENT nightly COMMENT 'new';"
      answers 'SELECT nextval(numbers);' 1
      ;;
  esac
  database_restore dump
  database_restore dump

  add oc_files shop_orders
  answers 'SELECT id FROM oc_files ORDER BY id; SELECT count(*) FROM shop_names;' '1 2 2'
  lacks 'mtime FROM oc_files'
  lacks '* FROM oc_added'
  answers 'SELECT id FROM shop_orders ORDER BY id; SELECT name FROM shop_invoices; SELECT count(*) FROM oc_test_files;' '1 2 4 old 2'
  case $type in
    postgresql)
      answers "SELECT id FROM blog.oc_files; SELECT price(); SELECT nextval('numbers'); SELECT obj_description('shop_orders'::regclass);
        SELECT has_table_privilege('public', name, 'SELECT') FROM unnest('{shop_orders,shop_names}'::text[]) name;" '7 2 2 new f t'
      sql 'SET client_min_messages = error; DROP SCHEMA blog CASCADE; DROP SEQUENCE numbers; DROP TYPE mood; DROP FUNCTION price;'
      ;;
    mysql)
      answers "SELECT price(); SELECT nextval(numbers); SELECT event_comment FROM information_schema.events WHERE event_name = 'nightly';" '2 2 new'
      sql 'DROP SEQUENCE numbers; DROP FUNCTION price; DROP EVENT nightly;'
      ;;
  esac
  sql 'DROP VIEW shop_names;'
  drop oc_files oc_appconfig oc_filecache oc_test_appconfig oc_test_filecache oc_test_files shop_orders shop_invoices
done

scene='a foreign key'
table oc_files
sql 'CREATE TABLE shop_links (file int, FOREIGN KEY (file) REFERENCES oc_files (id)); INSERT INTO shop_links VALUES (1);'
inventory 'data=restored|database shared,data=uncovered|tables shared.shop_*'
database_dump dump
database_restore dump
answers 'SELECT file FROM shop_links;' 1
inventory 'data=restored|database shared,data=uncovered|tables shared.shop_*'
drop shop_links oc_files

if [ "$type" = postgresql ]; then
  scene='a publication'
  table oc_files && table shop_orders
  sql 'SET client_min_messages = error; CREATE PUBLICATION feed FOR TABLE oc_files; CREATE PUBLICATION orders FOR TABLE shop_orders;'
  inventory 'data=foreign|tables shared.shop_*,data=restored|database shared,data=uncovered|publication feed'
  database_dump dump
  is "$(database_restore dump)" 'warning: set up the publication feed and its subscribers again'
  answers "SELECT tablename FROM pg_publication_tables WHERE pubname = 'orders';" shop_orders
  sql 'DROP PUBLICATION feed, orders;'

  scene='a foreign key of another role'
  sql 'CREATE ROLE cloud; ALTER TABLE oc_files OWNER TO cloud; ALTER TABLE shop_orders ADD CONSTRAINT file FOREIGN KEY (id) REFERENCES oc_files (id);'
  database_require_restorable
  is "$(PGOPTIONS='-c role=cloud' && export PGOPTIONS && database_require_restorable | grep -o 'under .*;')" \
    "under the foreign key file on shop_orders of the role $(sql 'SELECT current_user;');"
  drop shop_orders oc_files
fi

scene='known names'
table_prefix='' ROTA_ROOT=$PWD/mattermost ROTA_RELEASES=$PWD/releases
# shellcheck source=/dev/null
. "$recipes/mattermost/tables.sh"
mkdir -p mattermost/bin
printf '\0CREATE TABLE IF NOT EXISTS NextFeature (\0' >mattermost/bin/mattermost
table Posts && table IR_Incident
inventory 'data=restored|database shared'
table shop_orders
inventory 'data=restored|database shared,data=uncovered|tables shared.shop_*'
database_dump dump
add Posts IR_Incident shop_orders
table Drafts && table NextFeature && table shop_invoices
is "$(database_restore dump | grep -o 'shop_[a-z]*' | paste -sd ' ' -)" 'shop_invoices shop_orders'
answers 'SELECT name FROM Posts; SELECT name FROM IR_Incident; SELECT count(*) FROM shop_orders; SELECT name FROM shop_invoices;' 'old old 2 old'
lacks '* FROM Drafts'
lacks '* FROM NextFeature'
drop Posts IR_Incident shop_orders shop_invoices

if [ "$type" = sqlite ]; then
  scene='a file in a restored directory'
  # shellcheck source=/dev/null
  . "$recipes/lib/replace.sh" && . "$recipes/lib/restore.sh"
  database=$PWD/data/shared restored=$PWD/restored hop=1 own_tables='' table_prefix=oc_
  mkdir data restored && : >data/shared
  table oc_files && table shop_orders
  database_dump dump .dump && cp -a data restored/
  add oc_files shop_orders
  restore_directories "$PWD/data"
  database_restore dump
  answers 'SELECT count(*) FROM oc_files; SELECT count(*) FROM shop_orders;' '1 2'
fi

scene='no answer'
database=$database-absent
inventory 'data=uncovered|database shared-absent'
