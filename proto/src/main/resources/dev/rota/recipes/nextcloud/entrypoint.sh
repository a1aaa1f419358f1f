# shellcheck shell=sh
# Lets the image's entrypoint copy its code and upgrade the database, without serving: sh entrypoint RECORD
# The entrypoint writes version.php first, and skips its hooks and the upgrade if that file is current. So until the database has been
# upgraded, the file gets a version below both images. Then each of them copies its code again, and Nextcloud does not serve before.
record=$1

database_version() { grep -E "^ *'version' *=>" "$ROTA_CONFIG/config.php"; }
rewind() {
  [ "$(database_version)" != "$(cat "$record/database")" ] ||
    sed -E 's/^([$]OC_Version *= *[^0-9]*[0-9]+)[0-9, ]*/\1,0,0,0/' "$record/version.php" >"$ROTA_ROOT/version.php"
}

# copy_web_config FROM TO: the entrypoint overwrites these files, into which the release's changes are already merged.
copy_web_config() {
  for name in .htaccess .user.ini; do
    [ ! -e "$1/$name" ] || cmp -s "$1/$name" "$2/$name" || cp -a --remove-destination "$1/$name" "$2/$name" || return
  done
}

if [ ! -s "$record/database" ]; then
  mkdir -p "$record" && copy_web_config "$ROTA_ROOT" "$record" || exit 1
  cp "$ROTA_ROOT/version.php" "$record/" && database_version >"$record/database" && sync -f "$record" || exit 1
else
  rewind || exit 1
fi
# The entrypoint heeds APACHE_RUN_USER and APACHE_RUN_GROUP only before an Apache command.
serves_with=$(sh "$ROTA_COMPOSE" program) || exit 1
case $serves_with in apache2*) set -- apache2 -v ;; *) set -- true ;; esac
sh "$ROTA_COMPOSE" one-off --with-entrypoint --env NEXTCLOUD_UPDATE=1 -- "$@"
status=$?
[ "$status" = 0 ] || rewind
copy_web_config "$record" "$ROTA_ROOT" && [ "$status" = 0 ]
