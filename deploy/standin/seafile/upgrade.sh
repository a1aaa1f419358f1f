#!/bin/bash
# Stands in for upgrade_A_B.sh; what it does depends on its name. As there, each one switches the link, and some must not run twice.
install=$(dirname "$(dirname "$(readlink -f "$0")")")
top=$(dirname "$install")
IFS=_ read -r _ before after <<<"$(basename "$0" .sh)"
export SEAFILE_CENTRAL_CONF_DIR=$top/conf

echo
echo "-------------------------------------------------------------"
echo "This script would upgrade your seafile server from $before to $after"
echo "Press [ENTER] to contiune"
echo "-------------------------------------------------------------"
echo
read -r _ || exit 1

command -v python3 >/dev/null || { echo "Can't find a python executable"; exit 1; }
[ -d "$top/seafile-data" ] || { echo "Your seafile server data directory \"$top/seafile-data\" is invalid or doesn't exits."; exit 1; }
if pgrep seaf-server >/dev/null; then
  echo "seafile server is still running !"
  echo "stop it using scripts before upgrade."
  exit 1
fi
if pgrep -f seahub.wsgi:application >/dev/null; then
  echo "seahub server is still running !"
  echo "stop it before upgrade."
  exit 1
fi

# The older scripts do not load this file, even in a release whose helper needs it. A container has the variables instead.
if [ "${after%.*}" -ge 13 ] && [ -z "${JWT_PRIVATE_KEY:-}" ]; then
  set -a
  # shellcheck source=/dev/null
  . "$top/conf/.env" || exit 255
  set +a
fi

echo "Updating seafile/seahub database ..."
if ! python3 "$install/upgrade/db_update_helper.py" "$after.0"; then
  echo
  echo "Failed to upgrade your database"
  exit 1
fi
echo "Done"
case $after in
  9.0) echo "SERVICE_URL = 'http://127.0.0.1'" >>"$top/conf/seahub_settings.py" ;;
  10.0) printf '[notification]\nenabled = false\nhost = 127.0.0.1\nport = 8083\n' >>"$top/conf/seafile.conf" ;;
  11.0) touch "$top/conf/seafevents.conf" ;;
esac
for part in avatars custom; do
  rm -rf "$install/seahub/media/$part"
  ln -s "../../../seahub-data/$part" "$install/seahub/media/$part"
done
echo "updating $top/seafile-server-latest symbolic link to $install ..."
rm -f "$top/seafile-server-latest"
ln -s "$(basename "$install")" "$top/seafile-server-latest"

echo
echo "-----------------------------------------------------------------"
echo "Upgraded your seafile server successfully."
echo "-----------------------------------------------------------------"
echo
