# shellcheck shell=sh
# sh needs TOP CONF DATABASES FROM TO WEB-CONFIG PACKAGE: what the upgrade scripts and the new release refuse to do without
top=$1 conf=$2 databases=$3 from=$4 to=$5 web_config=$6 package=$7
fail() { echo "error: $*"; exit 1; }
major() { echo "${1%%.*}"; }

[ "$(stat -L -c %U "$top/seafile-data")" = "$(id -un)" ] || fail "$top/seafile-data is not owned by $(id -un)"
installed=$(readlink "$top/seafile-server-latest")
case ${installed##*/} in
  "$package"-[0-9]*) ;;
  "") fail "$top/seafile-server-latest is missing: this recipe is for packages, containers have an upgrade of their own" ;;
  *) fail "$top/seafile-server-latest is $installed, and the parameter package says $package: community and professional edition cannot replace each other like that" ;;
esac
servers=$(pgrep -x 'seaf-[s]erver')
count=0
for server in $servers; do
  # What it has started itself may have its name for a moment.
  if ! printf '%s\n' "$servers" | grep -qxF "$(ps -o ppid= -p "$server" | tr -d ' ')"; then count=$((count + 1)); fi
done
[ $count -le 1 ] || fail "$count Seafile servers run on this host, containers included: the upgrade scripts refuse to work beside any, and stopping one may stop them all; give each a host of its own"
# The pages of the new release would get the scripts and pictures of the old one.
# shellcheck disable=SC2086 # a list of paths
file=$(grep -RlsE "^[^#]*seafile-(pro-)?server-[0-9]" $web_config | head -n 1)
[ -z "$file" ] || fail "$file has the directory of one release: name seafile-server-latest there"
[ -n "$databases" ] || [ "$(major "$to")" -lt 11 ] || fail "$to does not run with SQLite: move the databases to MySQL first"
[ -n "$databases" ] || command -v sqlite3 || fail "sqlite3 is missing, with which the databases are saved"
case "$to" in
  [0-6].* | 7.0 | 7.0.*) exit 0 ;;
esac
command -v python3 || fail "python3 is missing"
if [ -x "$top/python-venv/bin/python3" ] && [ "$(command -v python3)" != "$top/python-venv/bin/python3" ]; then
  fail "$top/python-venv has the libraries of Seafile, and the agent does not look there: put $top/python-venv/bin first in the PATH of its unit"
fi
[ -d "$top/seahub-data/avatars" ] || fail "$top/seahub-data/avatars is missing"
[ -f "$conf/gunicorn.conf.py" ] || [ -f "$conf/gunicorn.conf" ] || fail "$conf/gunicorn.conf.py is missing"
if [ -n "$databases" ] && [ "$(major "$from")" -lt 13 ]; then
  # Notes of 13.0 say to delete both: that is for afterwards.
  [ "$(grep -c '^\[database\]' "$conf/seafile.conf")" = 1 ] || fail "$conf/seafile.conf needs one section [database] until the migrations have run"
  grep -q '^DATABASES' "$conf/seahub_settings.py" || fail "$conf/seahub_settings.py needs DATABASES until the migrations have run"
fi
if [ "$(major "$to")" -ge 12 ]; then
  grep -q '^JWT_PRIVATE_KEY=.' "$conf/.env" || fail "$conf/.env has no JWT_PRIVATE_KEY, without which $to does not start"
  hosts=$(sed -n '/^ALLOWED_HOSTS/,/]/p' "$conf/seahub_settings.py")
  case ${hosts:-"*"} in
    *127.0.0.1* | *'*'*) ;;
    *) fail "ALLOWED_HOSTS in $conf/seahub_settings.py has no 127.0.0.1, by which the parts of $to talk to each other" ;;
  esac
fi
