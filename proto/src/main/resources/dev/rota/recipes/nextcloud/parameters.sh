# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# shellcheck disable=SC2154 # occ.sh sets php and root
# shellcheck disable=SC3013 # every Linux shell has test -ef
# Compares what is backed up, and would be written over by that backup, with config.php: parameters DATA DATABASE DATABASE-NAME
data=$1 database=$2 name=$3

files=$(setting datadirectory '/.*|false') && kind=$(setting dbtype '[a-z0-9]+') && own=$(setting dbname '[^ ]+') ||
  fail "occ cannot report where the files and the database are"
[ "$files" != false ] || files=$root/data
case $(readlink -m "$files")/ in
  "$(readlink -m "$data")"/*) ;;
  *) [ "$data" -ef "$root/config" ] || fail "the users' files are not in $data: set the parameter data to $files, or to $root/config to leave them out" ;;
esac
case $kind in false | sqlite3) kind=sqlite ;; esac
[ "$database" = "$kind" ] || fail "config.php has no database of the kind $database: set the parameter database to $kind"
[ "$own" != false ] || own=owncloud
# A connection string of PostgreSQL need not have the name.
case $kind in
  sqlite) own=$files/$own.db && [ "$name" -ef "$own" ] ;;
  mysql) [ "$name" = "$own" ] ;;
esac || fail "$name is not the database of $root: set the parameter database_name to $own"
