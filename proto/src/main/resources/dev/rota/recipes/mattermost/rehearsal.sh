# shellcheck shell=sh
# shellcheck disable=SC2119 # the store of rehearsal_schema is optional
# Makes and runs the copy for a rehearsal: sh rehearsal COMMAND SCRATCH postgres|mysql NAME PASSWORD-FILE [ARGUMENT]...
#   needs
#   link VERSION       gives a staged package the layout of an unpacked archive
#   backup DATA        copies the installation without uploaded files, and records the server's environment
#   restore            in the sandbox, like the rest
#   schema, rows, census, errors
#   serve USER [PORT [ROOT]]   runs the server in the foreground
#   alive [NAME]       fails with the server's last output if it has exited
#   account PORT PORT  signs up on one server, and logs in on the other
command=$1 scratch=$2 copy=$2/database database=$4 secret=$5 label='the database'
if [ "$3" = mysql ]; then type=mysql port=3306; else type=postgresql port=5432; fi
shift 5
# shellcheck source=common.sh
. "$ROTA_COMMON"
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/rehearsal.sh
. "$ROTA_REHEARSAL_LIB"
# shellcheck source=../lib/mirror.sh
. "$ROTA_MIRROR_LIB"
# In ${backup.dir}, which is private: the environment may hold passwords.
saved=$scratch/backup/environment

# directory SECTION NAME DEFAULT: a setting that may be relative to the installation.
directory() { value=$(setting "$1" "$2") && (cd "$root" && readlink -m -- "${value:-$3}"); }

# note NAME SECTION SETTING PATTERN TEXT
note() {
  value=$(setting "$2" "$3") || exit 1
  if printf '%s\n' "$value" | grep -qxE "$4"; then rehearsal_left_out "$1" "$5"; fi
}

copy_installation() {
  files=$(directory FileSettings Directory data) && logs=$(directory LogSettings FileLocation logs) &&
    plugins=$(directory PluginSettings Directory plugins) && clients=$(directory PluginSettings ClientDirectory client/plugins) || exit 1
  # The parameter data names the configuration if uploads are not backed up.
  if [ "$(readlink -m "$1")" = "$(readlink -m "$root/config")" ]; then set -- "$files"; fi
  mirror "$root" "$1" "$files" "$logs" "$root/data" "$root/logs" || exit 1
  for path in "$root/config" "$root/client" "$plugins" "$clients"; do mirror "$path" || exit 1; done
  case $store in *://*) ;; *) mirror "$store" || exit 1 ;; esac
  # When it starts, the server installs the plugins again from their bundles among the uploads.
  mirror_empty "$files" && mirror "$files/plugins" && mirror_empty "$root/logs"
}

# The server's own variables, then those that take precedence over them and over its configuration.
copy_environment() {
  name=$(sed -n 's/^database=//p' "$copy/settings")
  if [ "$type" = mysql ]; then
    source="rota:rota@tcp(127.0.0.1:$port)/$name?charset=utf8mb4,utf8" scheme=mysql://
  else
    source=$(setting SqlSettings DataSource) || exit 1
    login=$(printf '%s\n' "$source" | LC_ALL=C awk -v driver=postgres -f "$ROTA_DATA_SOURCE_AWK") ||
      fail "cannot parse the server's data source"
    login=$(field PGUSER "$(printf '%s\n' "PGUSER=$(as_server id -un)" "$environment" "$login")")
    source="postgres://$login:unchecked@127.0.0.1:$port/$name?sslmode=disable" scheme=
  fi
  printf '%s\n' "$environment" | grep -E '^[A-Za-z_][A-Za-z0-9_]*=' | grep -vE '^(NOTIFY_|JOURNAL_STREAM=|PG[A-Z]+=)'
  case $store in *://*) printf '%s\n' "MM_CONFIG=$scheme$source" ;; *) printf '%s\n' "MM_CONFIG=$store" ;; esac
  printf 'MM_SQLSETTINGS_%s\n' "DATASOURCE=$source" "DATASOURCEREPLICAS=$source" "DATASOURCESEARCHREPLICAS=$source"
  printf 'MM_SERVICESETTINGS_%s\n' SITEURL=http://127.0.0.1:8065 CONNECTIONSECURITY= USELETSENCRYPT=false \
    FORWARD80TO443=false ENABLELOCALMODE=false
  printf 'MM_%s=false\n' CLUSTERSETTINGS_ENABLE ELASTICSEARCHSETTINGS_ENABLEINDEXING ELASTICSEARCHSETTINGS_ENABLESEARCHING \
    ELASTICSEARCHSETTINGS_ENABLEAUTOCOMPLETE BLEVESETTINGS_ENABLEINDEXING BLEVESETTINGS_ENABLESEARCHING BLEVESETTINGS_ENABLEAUTOCOMPLETE \
    LDAPSETTINGS_ENABLESYNC EMAILSETTINGS_SENDEMAILNOTIFICATIONS EMAILSETTINGS_SENDPUSHNOTIFICATIONS FILESETTINGS_DEDICATEDEXPORTSTORE \
    LOGSETTINGS_ENABLEFILE NOTIFICATIONLOGSETTINGS_ENABLEFILE EXPERIMENTALAUDITSETTINGS_FILEENABLED
  printf 'MM_%s\n' FILESETTINGS_DRIVERNAME=local CACHESETTINGS_CACHETYPE=lru LOGSETTINGS_ENABLECONSOLE=true METRICSSETTINGS_ENABLE=false
  # For the test accounts.
  printf 'MM_TEAMSETTINGS_%s\n' ENABLEOPENSERVER=true ENABLEUSERCREATION=true RESTRICTCREATIONTODOMAINS=
  printf 'MM_EMAILSETTINGS_%s\n' ENABLESIGNUPWITHEMAIL=true ENABLESIGNINWITHUSERNAME=true REQUIREEMAILVERIFICATION=false
}

# post PORT PATH FIELDS: the answer must name $tester.
post() {
  reply=$(curl -sS --noproxy '*' --max-time 60 -d "{$3,\"password\":\"Only-For-This-Rehearsal-4711\"}" "http://127.0.0.1:$1/api/v4/$2" 2>&1)
  case $reply in *"\"username\":\"$tester\""*) ;; *) fail "POST $2 answers: $(printf %s "$reply" | head -c 300)" ;; esac
}

case $command in
  needs)
    rehearsal_check && inspect_server || exit 1
    case $store in
      *://*)
        echo 'SELECT count(*) FROM Configurations;' | database_sql >/dev/null ||
          fail "the server's configuration is in a database that is not backed up, so it cannot be copied; keep it in the server's own database"
        ;;
    esac
    ;;
  link)
    program=$(find "$scratch/packages/$1/" -type f -path '*/bin/mattermost' -print -quit)
    [ -n "$program" ] || fail "the package of release $1 has no bin/mattermost"
    mkdir -p "$scratch/releases/$1" && ln -s "${program%/bin/mattermost}" "$scratch/releases/$1/mattermost"
    ;;
  backup)
    rehearsal_describe && inspect_server && copy_installation "$1" && copy_environment >"$saved" || exit 1
    note objects FileSettings DriverName 'amazons3|azureblob' "the object storage, with the plugins that were uploaded to it"
    note cache CacheSettings CacheType redis "the cache server (Redis)"
    [ "$(setting ServiceSettings WebserverMode)" != disabled ] || touch "$scratch/headless"
    ;;
  restore) rehearsal_start 127.0.0.1 "$port" && rehearsal_login rota rota && rehearsal_load "$scratch/backup/dump/database.sql" ;;
  schema) rehearsal_schema ;;
  rows) rehearsal_rows 'systems|jobs|sessions|status|tokens|clusterdiscovery|configurations|productnoticeviewstate|db_lock' ;;
  census) rehearsal_counts 'users|teams|teammembers|channels|channelmembers|posts|fileinfo|bots|commands|incomingwebhooks|outgoingwebhooks|oauthapps' ;;
  # Only the field msg: the others may hold users' data.
  errors) cat "$scratch/server.log" "$scratch/second.log" 2>/dev/null | sed -nE 's/.*"level":"(error|fatal|panic)".*"msg":"([^"]*)".*/\2/p' | sort -u ;;
  account)
    tester=rota-rehearsal-$$
    post "$1" users "\"username\":\"$tester\",\"email\":\"$tester@rehearsal.invalid\""
    post "$2" users/login "\"login_id\":\"$tester\""
    ;;
  serve)
    address=127.0.0.1:${2:-8065} root=${3:-$root}
    if [ "$(id -u)" = 0 ]; then set -- setpriv --reuid "$1" --regid "$(id -g "$1")" --init-groups --; else set --; fi
    # shellcheck disable=SC2016 # expanded by the inner shell, which already runs as the server's user
    cd "$root" && exec "$@" sh -c 'while IFS= read -r variable; do export "$variable"; done
      export MM_SERVICESETTINGS_LISTENADDRESS="$1"; exec "$0" </dev/null' "$(server_program)" "$address" <"$saved"
    ;;
  alive)
    [ ! -e "/proc/$(cat "$scratch/${1:-server}.pid")/cwd" ] || exit 0
    # The server prints its usage after the error.
    fail "the server exited during startup: $(sed '/^Usage:/,/^Use "/d; /^$/d' "$scratch/${1:-server}.log" | tail -n 2 | cut -c 1-600 | tr '\n' ' ')"
    ;;
  *) fail "unknown command $command" ;;
esac
