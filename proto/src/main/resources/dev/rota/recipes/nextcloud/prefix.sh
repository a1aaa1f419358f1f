# shellcheck shell=sh
# Prints the prefix of Nextcloud's tables: sh prefix CONFIG-DIRECTORY...
# The first directory with a config.php counts. No PHP runs, because a stopped Compose service has none.
for directory; do [ ! -f "$directory/config.php" ] || break; done
# A partial restore has only the files that differ from those in the last directory.
current=$directory
if [ -e "$directory/.rota-replaced-list" ]; then for current; do :; done; fi
setting='["'\'']dbtableprefix["'\''][[:space:]]*=>[[:space:]]*["'\'']([A-Za-z0-9_]*)["'\'']'
{ echo oc_ && cat "$current/config.php" "$directory/config.php" "$current"/*.config.php "$directory"/*.config.php 2>/dev/null |
  sed -nE "\\,^[[:space:]]*(//|#|/?\\*),d; s/.*$setting.*/\\1/p"; } | tail -n 1
