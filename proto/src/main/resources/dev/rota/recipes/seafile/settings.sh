# shellcheck shell=sh disable=SC2154,SC2034 # shares variables with the caller
# Reads Seafile's settings. The caller defines fail, and sets conf, databases and from (the installed version).

# ini_value FILE KEY [SECTION]: a value of that section, by default [database], or nothing. KEY and SECTION are in lower case.
ini_value() {
  [ ! -e "$conf/$1" ] || awk -v key="$2" -v section="[${3:-database}]" '
    /^\[/ { inside = index(tolower($0), section) == 1 }
    inside && tolower($0) ~ "^[ \t]*" key "[ \t]*[=:]" { sub(/^[^=:]*[=:][ \t]*/, ""); sub(/[ \t\r]+$/, ""); print; exit }' "$conf/$1"
}

# seahub_database_value KEY: a setting of Seahub's default database, or nothing unless it is a literal.
seahub_database_value() {
  [ ! -e "$conf/seahub_settings.py" ] || awk -v key="\"$1\":" '
    /^DATABASES[ \t]*=/ { text = ""; inside = 1 }
    inside && !/^[ \t]*#/ { text = text $0 }
    END {
      gsub(/\047/, "\"", text); gsub(/[ \t\r]/, "", text)
      if (!match(text, /"default":/)) exit
      text = substr(text, RSTART)
      if (!index(text, key)) exit
      text = substr(text, index(text, key) + length(key))
      if (match(text, /^"[^"]+"[,}#]/)) print substr(text, 2, RLENGTH - 3)
    }' "$conf/seahub_settings.py"
}

# discover_host URL [NAME]: Seahub answers 400 to a name outside ALLOWED_HOSTS. A name in the operator's own URL is left as it is.
discover_host() {
  case ${1#*://} in '' | 127.0.0.1* | localhost* | container*) ;; *) return 0 ;; esac
  allowed=$(sed 's/#.*//' "$conf/seahub_settings.py" 2>/dev/null | tr '\t\r\n' '   ' |
    sed -nE "s/^(.* )?ALLOWED_HOSTS *= *[[(] *[\"']\.?([A-Za-z0-9][A-Za-z0-9.-]*)[\"'].*/\2/p")
  echo "host=${allowed:-${2:-}}"
}

# option_file HOST PORT USER PASSWORD
option_file() {
  echo '[client]'
  printf '%s\n' "host=$1" "port=${2:-3306}" "user=$3" "password=$4" | sed 's/["\\]/\\&/g; s/=\(.*\)/="\1"/'
}

# Prints the installed release's database login as an option file, or fails if it has none. Call export_database_variables first.
own_login() {
  if [ "${from%%.*}" -ge 13 ]; then
    option_file "${SEAFILE_MYSQL_DB_HOST:-db}" "${SEAFILE_MYSQL_DB_PORT:-}" "${SEAFILE_MYSQL_DB_USER:-seafile}" "${SEAFILE_MYSQL_DB_PASSWORD:-}"
    own_tls
    return
  fi
  [ -n "$(ini_value seafile.conf user)" ] || return 1
  option_file "$(ini_value seafile.conf host)" "$(ini_value seafile.conf port)" "$(ini_value seafile.conf user)" "$(ini_value seafile.conf password)"
  ini_value seafile.conf unix_socket | sed -n 's/..*/socket="&"/p'
  own_tls
}

# Where Seafile verifies its database's certificate, the option ssl keeps database.sh from connecting without verification.
# MySQL's own programs no longer have that option, and do not read this section.
own_tls() {
  case $(ini_value seafile.conf use_ssl):$(ini_value seafile.conf skip_verify) in
    *:true | *:1) ;;
    true:* | 1:*) printf '%s\n' '[client-mariadb]' ssl ;;
  esac
}

# keep_login FILE TEXT
keep_login() { [ "$2" = "$(cat "$1" 2>/dev/null)" ] || { (umask 077 && printf '%s\n' "$2" >"$1.new") && sync "$1.new" && mv "$1.new" "$1"; }; }

# Exports SEAFILE_MYSQL_DB_* from the container, or from .env, read by bash as in Seafile's own scripts. The database helper of 12.0 and later needs them for
# every script of a chain, but the scripts before upgrade_12.0_13.0.sh do not load the file.
export_database_variables() {
  if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then
    assignments=$(sh "$ROTA_COMPOSE" environment) || fail "cannot read the variables of the container"
    assignments=$(printf '%s\n' "$assignments" | sed -nE "s/'/'\\\\''/g; s/^(SEAFILE_MYSQL_DB_[A-Z_]*)=(.*)/export \\1='\\2'/p")
  else
    [ -e "$conf/.env" ] || return 0
    # The messages of bash would quote the line, which may contain a password.
    assignments=$(bash -n "$conf/.env" 2>/dev/null && bash -s "$conf/.env" 2>/dev/null <<'END'
. "$1" >/dev/null </dev/null
quote="'\\''"
for name in "${!SEAFILE_MYSQL_DB_@}"; do printf "export %s='%s'\n" "$name" "${!name//\'/"$quote"}"; done
END
    ) || fail "bash cannot read $conf/.env as $(id -un): check its permissions, and its syntax with bash -n"
  fi
  case $assignments in
    *"$(printf '\r')"*) fail "$conf/.env has Windows line ends, which become part of the values: convert it to LF" ;;
  esac
  eval "$assignments"
  export SEAFILE_MYSQL_DB_CCNET_DB_NAME="${SEAFILE_MYSQL_DB_CCNET_DB_NAME:-ccnet_db}"
  export SEAFILE_MYSQL_DB_SEAFILE_DB_NAME="${SEAFILE_MYSQL_DB_SEAFILE_DB_NAME:-seafile_db}"
  export SEAFILE_MYSQL_DB_SEAHUB_DB_NAME="${SEAFILE_MYSQL_DB_SEAHUB_DB_NAME:-seahub_db}"
}

# Sets ccnet_db, seafile_db and seahub_db to the databases that the installed release uses.
find_databases() {
  ccnet_db='' seafile_db='' seahub_db=''
  if [ "${from%%.*}" -lt 12 ]; then ccnet_db=$(ini_value ccnet.conf db) || fail "cannot read $conf/ccnet.conf"; fi
  if [ "${from%%.*}" -lt 13 ]; then
    seafile_db=$(ini_value seafile.conf db_name) || fail "cannot read $conf/seafile.conf"
    seahub_db=$(seahub_database_value NAME) || fail "cannot read $conf/seahub_settings.py"
  fi
  : "${ccnet_db:=${SEAFILE_MYSQL_DB_CCNET_DB_NAME:-ccnet_db}}" "${seafile_db:=${SEAFILE_MYSQL_DB_SEAFILE_DB_NAME:-seafile_db}}"
  : "${seahub_db:=${SEAFILE_MYSQL_DB_SEAHUB_DB_NAME:-}}"
  # seahub_settings.py may compute the name.
  for other in $databases; do
    case $other in "$ccnet_db" | "$seafile_db" | sdoc?db) ;; *) : "${seahub_db:=$other}" ;; esac
  done
  : "${seahub_db:=seahub_db}"
}
