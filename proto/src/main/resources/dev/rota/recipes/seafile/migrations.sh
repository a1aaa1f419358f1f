# shellcheck shell=sh
# sh migrations TOP PACKAGE SCRIPTS RECORD CONF: runs those that have not run yet, in order, and writes down which have
done=$1/rota/$4 conf=${5:?the parameter conf is empty}
# Table, column or index are there already, or gone already; an empty statement; a table that only some installations have; an index that
# MySQL keeps, as only MariaDB knows DROP INDEX IF EXISTS.
harmless='sql: \((1050|1060|1061|1065|1091),|sql: \(1146,.*TotalStorageStat|sql: \(1064,.*near .IF EXISTS'
mkdir -p "$1/rota" && touch "$done" && cd "$1/$2/upgrade" || exit 1

# They add to the configuration each time they run. After a failure it is what it was, and can be mended.
configuration_back() {
  find "$conf/" -mindepth 1 -delete && cp -a "$done.conf/." "$conf/" && sync -f "$conf" && forget_configuration
}
# A copy that is deleted in part must not be taken for one.
forget_configuration() { rm -rf "${done:?}.part" && { [ ! -e "$done.conf" ] || mv "$done.conf" "$done.part"; } && rm -rf "${done:?}.part"; }
if [ -d "$done.conf" ] && ! grep -qxF "$(cat "$done.step")" "$done"; then configuration_back || exit 1; fi
for step in $3; do
  if grep -qxF "$step" "$done"; then continue; fi
  for name in $(echo "$step" | tr '|' ' '); do
    if [ -f "$name" ]; then break; fi
  done
  forget_configuration && cp -a "$conf/" "$done.part" && echo "$step" >"$done.step" && sync -f "$done.part" && mv "$done.part" "$done.conf" || exit 1
  # Before 5.0 the scripts cannot leave the databases alone.
  if [ -n "$SEAFILE_SKIP_DB_UPGRADE" ] && [ -f db_update_helper.py ] && ! grep -q SEAFILE_SKIP_DB_UPGRADE db_update_helper.py; then name=minor-upgrade.sh; fi
  echo "== $name"
  # They ask for the return key, and a statement that fails is only a warning to them.
  yes '' | "./$name" >"$done.out" 2>&1
  code=$?
  cat "$done.out"
  cause=$({ grep -a '\[ERROR\]' "$done.out"; grep -a 'Failed to execute sql' "$done.out" | grep -avE "$harmless"; } | head -n 1)
  # Their own last words are that all went well.
  if [ -n "$cause" ]; then printf 'error: %s: %s\n' "$name" "$cause"; code=1; fi
  if [ $code != 0 ]; then
    configuration_back
    exit $code
  fi
  echo "$step" >>"$done" && sync "$done" || exit 1
done
forget_configuration && rm -f "$done.out" "$done.step"
