# Seafile, community or professional edition, one node or a cluster, driven through the scripts of its own packages.
format: 1
recipe: seafile
about: File hosting; the nodes of a cluster share databases and storage, and do not know each other.
version:
  scheme: dotted
  series: 2                             # 10.0.1 to 10.0.2 is maintenance, 9.0 to 10.0 runs migrations
  detect:
    # A backend of a cluster has no web part to ask: it runs what the link points at. Seafile has no command for its version. Its scripts look
    # for "seaf-server" in all command lines of the host, so that none of ours may have it.
    run:
      - sh
      - -c
      - 'if [ -n "$1" ]; then exec curl -fsS --max-time 10 "$1/api2/server-info/"; fi; pgrep -x "seaf-[s]erver" >/dev/null && readlink "$0"'
      - "${top}/seafile-server-latest"
      - "${url}"
    capture: '(?:"version": ?"|server-)(?<version>\d+(?:\.\d+)+)'
path:
  # The packages between are not needed: the newest one brings the scripts, which run in the order of their numbers.
  rule: chain-migrations
  minimum: "0.9.2"
  stepping_stones:
    - {via: "7.0", why: 7.1 cannot be reached from 6.x or older without 7.0}
  migrations:
    pattern: 'upgrade_(?<from>\d+(?:\.\d+){1,2})_(?<to>\d+(?:\.\d+){1,2})(?:_server)?\.sh'
    # Where two names lead from and to the same, packages of different age have it under the one or the other.
    scripts:
      - upgrade_0.9.2_0.9.3_server.sh
      - upgrade_0.9.3_0.9.4_server.sh
      - upgrade_0.9.4_0.9.5_server.sh
      - upgrade_0.9.5_1.0.0_server.sh
      - upgrade_1.0_1.1.sh
      - upgrade_1.0.0_1.1.0_server.sh
      - upgrade_1.1_1.2.sh
      - upgrade_1.1.0_1.2.0_server.sh
      - upgrade_1.2_1.3.sh
      - upgrade_1.2_1.3_server.sh
      - upgrade_1.2.0_1.3.0_server.sh
      - upgrade_1.3_1.4.sh
      - upgrade_1.4_1.5.sh
      - upgrade_1.5_1.6.sh
      - upgrade_1.6_1.7.sh
      - upgrade_1.7_1.8.sh
      - upgrade_1.8_2.0.sh
      - upgrade_2.0_2.1.sh
      - upgrade_2.1_2.2.sh
      - upgrade_2.2_3.0.sh
      - upgrade_3.0_3.1.sh
      - upgrade_3.1_4.0.sh
      - upgrade_4.0_4.1.sh
      - upgrade_4.1_4.2.sh
      - upgrade_4.2_4.3.sh
      - upgrade_4.3_4.4.sh
      - upgrade_4.4_5.0.sh
      - upgrade_5.0_5.1.sh
      - upgrade_5.1_6.0.sh
      - upgrade_6.0_6.1.sh
      - upgrade_6.1_6.2.sh
      - upgrade_6.2_6.3.sh
      - upgrade_6.3_7.0.sh
      - upgrade_7.0_7.1.sh
      - upgrade_7.1_8.0.sh
      - upgrade_8.0_9.0.sh
      - upgrade_9.0_10.0.sh
      - upgrade_10.0_11.0.sh
      - upgrade_11.0_12.0.sh
      - upgrade_12.0_13.0.sh
      - upgrade_13.0_14.0.sh
    within_series: minor-upgrade.sh     # links only
# Only maintenance may go node by node: every other upgrade changes the databases all nodes share.
procedure: {update: soft, upgrade: full-stop}
full_stop: {strategy: stop-all}
manual:
  # Without them the web part does not start, on databases that have been migrated.
  - {change: upgrade, what: "install the Python libraries that the notes of the new release list, on every node"}
  - {release: "5.0", due: end, what: "take the parameter conf out of the agents' configuration: 5.0 has moved the files to the directory conf"}
  - {release: "7.1", when: {seafdav: "yes"}, what: "have the proxy hand seafdav's path to http://127.0.0.1:8080: it no longer speaks FastCGI"}
  - {release: "13.0", what: "leave [database] in seafile.conf and DATABASES in seahub_settings.py until the rollout has ended, whatever the notes say: the upgrade scripts read them"}
  - {release: "11.0", when: {proxy: "yes"}, what: "add CSRF_TRUSTED_ORIGINS with the address clients use to seahub_settings.py, or logging in may fail"}
  - {release: "11.0", when: {ldap: "yes"}, what: "write the settings of LDAP to seahub_settings.py, as the notes of 11.0 say"}
  - {release: "11.0", when: {ldap: "yes"}, due: end, what: "run seafile-server-latest/migrate_ldapusers.py with python3 on one node, at once: users from LDAP are unknown until then"}
  - {change: upgrade, when: {edition: pro}, due: end, what: "build the search index anew on the backend, if the notes ask for it"}
parameters:
  top: {default: /opt/seafile, about: "Directory of the packages, of conf, seafile-data and seahub-data."}
  user: {default: seafile, about: Owner of seafile-data; its scripts refuse to work for anybody else.}
  package: {default: seafile-server, about: "seafile-server, or seafile-pro-server for the professional edition."}
  web: {default: seahub.sh, about: "seahub.sh, or seafile-background-tasks.sh on the backend node of a cluster."}
  unit: {default: "", about: "The systemd unit of the server, such as seafile; empty: its scripts are called."}
  web_unit: {default: "", about: "The systemd unit of the web part, such as seahub."}
  url: {default: "http://127.0.0.1:8000", about: "The node's own web address; empty on a backend node."}
  conf: {default: "${top}/conf", about: "Directory of the configuration; before 5.0 the directory ccnet."}
  libraries: {default: "${top}/seafile-data", about: "What to back up beside databases and configuration; the path of conf leaves the libraries out."}
  search_index: {default: "${conf}", about: "The path of pro-data backs up the search index of the professional edition too; otherwise it has to be built anew after a restore."}
  web_config: {default: /etc/nginx/sites-enabled /etc/nginx/conf.d /etc/apache2/sites-enabled /etc/httpd/conf.d, about: "Where a web server on this host has its configuration, separated by spaces."}
  databases: {default: ccnet_db seafile_db seahub_db, about: "Databases to dump, separated by spaces, with 11.0 also sdoc_db if there is one; empty with SQLite."}
  dump: {default: mysqldump, about: "mysqldump or mariadb-dump."}
  client: {default: mysql, about: "mysql or mariadb, which puts a dump back."}
  dump_options: {default: "${top}/conf/rota-dump.cnf", about: "Option file of both: a section [client] with user and password."}
  releases: {default: "/var/lib/rota-seafile/releases", about: Where releases are unpacked before they are installed.}
  balancer: {default: "", about: "Address of haproxy's statistics page, which must allow administration; empty: nobody takes the node out."}
  balancer_authorization: {default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_backend: {default: seafile, about: haproxy's backend with the frontend nodes.}
  balancer_server: {default: "${node.name}", about: The node's name in it.}
user: "${user}"
member: "${node.name}"
members: none
health:
  - {process: {command: '(^|/)seaf-server( |$)'}}
  - {process: {command: 'gunicorn.*seahub|background_tasks'}}
  - {run: [sh, -c, '[ -z "$0" ] || exec curl -fsS --max-time 10 -o /dev/null "$0/api2/ping/"', "${url}"]}
installed: "${top}/seafile-server-latest"
phases:
  stage:
    within: 30m
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
  check:
    within: 1h                          # to add up many files
    estimate: 30s
    do:
      - title: the running release is as expected, and there is room
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${top}", at_least: 1GB}
        within: 30s
      - title: there is room for the backup
        wait: true
        until: [{backup_fits: ["${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]}]
        unless: [{run: [test, "${hop.migrations}", "=", minor-upgrade.sh]}]
        within: 1s
      - title: the backup could be put back
        run: [sh, "${script.backups}", check, "", "", "", "${top}/rota/restored", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
        unless: [{run: [sh, -c, '[ -z "$0" ] || [ "$1" = minor-upgrade.sh ]', "${hop.backup}", "${hop.migrations}"]}]
      - title: the new release brings every script of the way
        run:
          - sh
          - -c
          - |
            for step in $1; do
              found=
              for name in $(echo "$step" | tr '|' ' '); do
                if [ -f "$0/$name" ]; then found=yes; fi
              done
              if [ -z "$found" ]; then echo "$0 has no $step"; exit 1; fi
            done
          - "${releases}/${release.version}/${package}-${release.version}/upgrade"
          - "${hop.migrations}"
      - title: the databases can be dumped, which is needed when no node runs
        run: [sh, -c, 'for database in $2; do "$0" --defaults-extra-file="$1" --loose-set-gtid-purged=OFF --single-transaction --no-data "$database" >/dev/null || exit 1; done', "${dump}", "${dump_options}", "${databases}"]
      - title: the scripts find what they need
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
  backup:
    stopped: true                       # in a full stop; nothing is written after it that going back would lose
    within: 12h
    do:
      # The databases before the files: libraries may be newer than what the databases know of them, never older.
      - title: dump the databases
        run:
          - sh
          - -c
          - |
            umask 077
            mkdir -p "$0" || exit 1
            for database in $3; do
              "$1" --defaults-extra-file="$2" --loose-set-gtid-purged=OFF --single-transaction --quick --default-character-set=utf8mb4 --ignore-table="$database.rota_restore" "$database" >"$0/$database.part" || exit 1
              mv "$0/$database.part" "$0/$database.sql" || exit 1
            done
            # With SQLite they are files that may be in use.
            [ -n "$3" ] || for file in $(cd "$4" && find seahub.db ccnet seafile-data/seafile.db -name '*.db' 2>/dev/null); do
              mkdir -p "$0/sqlite/$(dirname "$file")" && sqlite3 "$4/$file" ".backup '$0/sqlite/$file'" || exit 1
            done
            # The migration to 5.0 moves it to conf.
            [ ! -e "$4/seahub_settings.py" ] || cp -p "$4/seahub_settings.py" "$0/"
          - "${top}/rota/dump"
          - "${dump}"
          - "${dump_options}"
          - "${databases}"
          - "${top}"
      - title: archive databases, configuration and libraries
        archive: {paths: ["${top}/rota/dump", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"], to: "${backup.dir}/seafile.tar.gz"}
        unless: [{run: [test, "${hop.migrations}", "=", minor-upgrade.sh]}]
      # The other nodes go on writing to the libraries, and nothing is done to them.
      - title: archive databases and configuration
        archive: {paths: ["${top}/rota/dump", "${conf}"], to: "${backup.dir}/seafile.tar.gz"}
        unless: [{run: [test, "${hop.migrations}", "!=", minor-upgrade.sh]}]
      - remove: {paths: ["${top}/rota/dump"]}
  drain:
    within: 5m
    do:
      # Since the first look somebody may have followed the notes, which have settings deleted too early.
      - title: the scripts still find what they need
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
        unless: [{run: [sh, -c, '[ -z "$0" ] || [ "$0" = minor-upgrade.sh ]', "${hop.migrations}"]}]
      - title: take the node out of the balancer, and let it answer what is under way
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=drain&b=${balancer_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        unless: [{run: [test, -z, "${balancer}"]}]
        until:
          # Fields 5 and 18 are the requests under way and the status.
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${balancer_backend},${balancer_server},\d*,\d*,0,(?:[^,]*,){12}(?:DRAIN|MAINT)']
  stop:
    within: 5m
    do:
      - title: stop the unit of the web part, so that nothing starts it again
        service: {unit: "${web_unit}", do: stop}
        unless: [{run: [test, -z, "${web_unit}"]}]
      - title: stop the unit of the server
        service: {unit: "${unit}", do: stop}
        unless: [{run: [test, -z, "${unit}"]}]
      - title: stop the web part
        run: ["${top}/seafile-server-latest/${web}", stop]
        exit: any
        unless: [{process: {command: 'gunicorn.*seahub|background_tasks', runs: false}}]
        until: [{process: {command: 'gunicorn.*seahub|background_tasks', runs: false}}]
        every: 200ms
        within: 2m
      # It says Done and ends with 0 whatever happened, does not wait, and ends every Seafile of the host.
      - title: stop the server
        run: ["${top}/seafile-server-latest/seafile.sh", stop]
        exit: any
        unless: [{process: {command: '(^|/)seaf-server( |$)|seafevents\.main|seafile-monitor\.sh', runs: false}}]
        until: [{process: {command: '(^|/)seaf-server( |$)|seafevents\.main|seafile-monitor\.sh', runs: false}}]
        every: 200ms
        within: 2m
  install:
    within: 15m
    do:
      - copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/${package}-${release.version}"}
      - title: say which artifact the package came from
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${top}/${package}-${release.version}/.rota-artifact"}
  migrate:
    once: true
    within: 12h
    do:
      - title: run the migrations in order
        run: [sh, "${script.migrations}", "${top}", "${package}-${release.version}", "${hop.migrations}", "migrations.${hop.id}", "${conf}"]
        reject: ['\[ERROR\]']
  restore:
    within: 1h
    do:
      # The databases are shared and done; links and files are each node's own. The node that ran the migrations has written all of them down.
      - title: bring this node's links and files to the new release
        run: [sh, "${script.migrations}", "${top}", "${package}-${release.version}", "${hop.migrations}", "migrations.${hop.id}", "${conf}"]
        env: {SEAFILE_SKIP_DB_UPGRADE: "1"}
        reject: ['\[ERROR\]']
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  start:
    within: 10m
    do:
      - title: start the unit of the server
        service: {unit: "${unit}", do: start}
        unless: [{run: [test, -z, "${unit}"]}]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the unit of the web part
        service: {unit: "${web_unit}", do: start}
        unless: [{run: [test, -z, "${web_unit}"]}]
        until: [{process: {command: 'gunicorn.*seahub|background_tasks'}}]
        every: 500ms
        within: 5m
      # A part that runs already ends with 0 too.
      - title: start the server
        run: ["${top}/seafile-server-latest/seafile.sh", start]
        expect: [Seafile server started]
        reject: ['is running, pid']
        unless: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the web part
        run: ["${top}/seafile-server-latest/${web}", start]
        exit: [0, 1]                    # 1 when it runs already, too
        reject: ['failed to start', 'server not running']
        unless: [{process: {command: 'gunicorn.*seahub|background_tasks'}}, {version: "${release.version}"}]
        until: [{process: {command: 'gunicorn.*seahub|background_tasks'}}, {version: "${release.version}"}]
        every: 500ms
        within: 5m
  verify:
    within: 5m
    do:
      - title: the new release runs
        wait: true
        until:
          - {version: "${release.version}"}
          - {link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}
        every: 500ms
        within: 2m
  undrain:
    within: 5m
    do:
      - title: put the node back into the balancer
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=ready&b=${balancer_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        unless: [{run: [test, -z, "${balancer}"]}]
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${balancer_backend},${balancer_server},(?:[^,]*,){15}(?:UP|no check)']
  cleanup:
    within: 15m
    do:
      # Installed packages stay: they lie beside the data, and the older ones are the way back.
      - remove: {paths: ["${releases}"], keep: 2}
      - title: forget who has put the databases back
        run: [sh, "${script.backups}", forget, "${client}", "${dump_options}", "${databases}", "", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
rollback:
  install:
    within: 15m
    do:
      - title: unpack the old package, if it is gone
        copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/${package}-${release.version}"}
        unless: [{file: "${top}/${package}-${release.version}/seafile.sh"}]
      - title: point the links at the old release
        run: [sh, -c, 'cd "$0/upgrade" && yes "" | ./minor-upgrade.sh', "${top}/${package}-${release.version}"]
        unless: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  restore:
    within: 12h
    do:
      # A node that goes back alone would take the others' data away under their feet. Only in its own rollout there are migrations.
      - title: the whole rollout is taken back, since all nodes share the databases (rota plan --rollback-of)
        run: [test, -z, "${hop.migrations}"]
      - remove: {paths: ["${top}/rota/restored"]} # of a try before, which would take its room
      - restore: {from: "${backup.dir}/seafile.tar.gz", to: "${top}/rota/restored"}
      - title: put databases, configuration and libraries back, what is shared only once
        run:
          - sh
          - "${script.backups}"
          - restore
          - "${client}"
          - "${dump_options}"
          - "${databases}"
          - "${top}/rota/restored"
          - "${hop.id}"
          - "${node.name}"
          - "${conf}"
          - "${top}/seahub-data"
          - "${search_index}"
          - "${libraries}"
      - title: say how the libraries are checked
        run: [echo, "the data of the backup are back; once the server runs, ${top}/seafile-server-latest/seaf-fsck.sh tells whether every library is whole. Professional edition: build the search index anew, unless pro-data was in the backup (search_index)"]
      - remove: {paths: ["${top}/rota/restored"]}
scripts:
  needs: |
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
    for file in $(grep -RlsE "^[^#]*seafile-(pro-)?server-[0-9]" $web_config); do
      fail "$file has the directory of one release: name seafile-server-latest there"
    done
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
  migrations: |
    # sh migrations TOP PACKAGE SCRIPTS RECORD CONF: runs those that have not run yet, in order, and writes down which have
    done=$1/rota/$4 conf=$5
    # Table, column or index are there already, or gone already; an empty statement; a table that only some installations have; an index that
    # MySQL keeps, as only MariaDB knows DROP INDEX IF EXISTS.
    harmless='sql: \((1050|1060|1061|1065|1091),|sql: \(1146,.*TotalStorageStat|sql: \(1064,.*near .IF EXISTS'
    mkdir -p "$1/rota" && touch "$done" && cd "$1/$2/upgrade" || exit 1

    # They add to the configuration each time they run. After a failure it is what it was, and can be mended.
    configuration_back() {
      find "$conf/" -mindepth 1 -delete && cp -a "$done.conf/." "$conf/" && sync -f "$conf" && forget_configuration
    }
    # A copy that is deleted in part must not be taken for one.
    forget_configuration() { rm -rf "$done.part" && { [ ! -e "$done.conf" ] || mv "$done.conf" "$done.part"; } && rm -rf "$done.part"; }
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
  backups: |
    # sh backups check|restore|forget CLIENT OPTIONS DATABASES RESTORED HOP NODE DIRECTORY...: all nodes put their backups back at the same time, and
    # share databases, perhaps directories too. The first one begins, the others wait for it; who that is stands in the table rota_restore.
    # So it is the dump of any of them, and dumps are as far apart as the nodes' backups were.
    command=$1 client=$2 options=$3 databases=$4 restored=$5 hop=$6 node=$7
    shift 7
    first=${databases%% *}
    # The password that is right now may be newer than the backup; a try that was killed may have taken it away.
    saved_options=$restored/$(basename "$(dirname "$options")")/$(basename "$options")
    if [ ! -s "$options" ]; then
      options=$saved_options
    elif [ "$command" = restore ] && [ -f "$saved_options" ]; then
      cp -p "$options" "$saved_options" && options=$saved_options || exit 1
    fi
    sql() { "$client" --defaults-extra-file="$options" --batch --skip-column-names "$@"; }
    of_hop() { sql "$first" -e "select $1 from rota_restore where hop = '$hop'"; }
    # Whether all in a directory can be copied and deleted; lost+found is the file system's, and a server that runs deletes files meanwhile.
    in_reach() {
      other=$(find "$1/" -name lost+found ! -readable -prune -o \( -type d ! \( -readable -writable -executable \) -o -type f ! -readable \) \
        -exec test -e {} \; -print -quit 2>/dev/null)
      [ -z "$other" ] || { echo "error: $(id -un), who puts backups back, cannot replace $other: give it to that user (chown, chmod), or move it away"; exit 1; }
    }
    replaceable() {
      # An empty parameter would be the root directory.
      case $1 in
        /?*) ;;
        *) echo "error: '$1' is no directory that can be put back"; exit 1 ;;
      esac
      case $(readlink -m "$restored")/ in
        "$(readlink -m "$1")"/*) echo "error: $restored, where a backup is unpacked, is inside $1 and would be deleted with it: give it another place"; exit 1 ;;
      esac
      in_reach "$1"
    }
    # What a directory is stays: it may be a link, or a file system of its own. One with this mark was put back, perhaps by another node.
    put_back() {
      directory=$1 saved=$2
      # Before maintenance only the configuration is saved.
      if [ ! -d "$saved" ] || [ "$(cat "$directory/.rota-restore" 2>/dev/null)" = "$hop" ]; then return; fi
      replaceable "$directory" && in_reach "$saved"
      find "$saved/" -mindepth 2 -name lost+found ! -readable -prune -exec rmdir {} + 2>/dev/null
      echo "== $directory"
      find "$directory/" -name lost+found ! -readable -prune -o ! -type d -exec rm -f {} + || exit 1
      # Those on which something is mounted stay.
      find "$directory/" -mindepth 1 -readable -empty -delete 2>/dev/null
      find "$saved/" -mindepth 1 -maxdepth 1 -name lost+found ! -readable -prune -o -exec cp -a -t "$directory/" {} + &&
        sync -f "$directory" && echo "$hop" >"$directory/.rota-restore" || exit 1
    }
    directories() { for one in "$@"; do put_back "$one" "$restored/$(basename "$one")"; done; }

    if [ "$command" = check ]; then
      for directory in "$@"; do replaceable "$directory"; done
      exit
    fi
    if [ "$command" = forget ]; then
      for directory in "$@"; do rm -f "$directory/.rota-restore"; done
      [ -z "$databases" ] || sql "$first" -e 'drop table if exists rota_restore'
      exit
    fi
    for database in $databases; do
      [ -s "$restored/dump/$database.sql" ] || { echo "the backup has no $database"; exit 1; }
    done
    # To TOP, where it was before 5.0.
    [ ! -e "$restored/dump/seahub_settings.py" ] || cp -fp "$restored/dump/seahub_settings.py" "$restored/../../" || exit 1
    if [ -z "$databases" ]; then
      directories "$@"
      # SQLite: from TOP/rota/restored to TOP, without what was written beside the files of before.
      (cd "$restored/dump/sqlite" && find . -name '*.db') | while read -r file; do
        rm -f "$restored/../../$file-journal" "$restored/../../$file-wal" "$restored/../../$file-shm"
        cp -a "$restored/dump/sqlite/$file" "$restored/../../$file" || exit 1
      done
      exit
    fi
    while :; do
      sql "$first" -e "create table if not exists rota_restore (hop varchar(190) primary key, node varchar(190), done int);
        insert ignore into rota_restore values ('$hop', '$node', 0)" && first_node=$(of_hop node) && finished=$(of_hop done) || exit 1
      if [ "$first_node" = "$node" ] || [ "$finished" = 1 ]; then break; fi
      [ "$first_node" = "$named" ] || echo "$first_node puts the databases back"
      named=$first_node
      sleep 1
    done
    if [ "$finished" != 1 ]; then
      # After a failure one of those that wait has a try.
      give_up() { sql "$first" -e "delete from rota_restore where hop = '$hop' and done = 0"; }
      trap give_up EXIT
      for database in $databases; do
        echo "== $database"
        # Tables the newer release has added would be in the way of the next upgrade.
        drops=$(sql "$database" -e "select concat('drop ', if(table_type = 'VIEW', 'view', 'table'), ' \`', table_name, '\`;')
          from information_schema.tables where table_schema = database() and table_name != 'rota_restore'") || exit 1
        sql "$database" -e "set foreign_key_checks = 0; $drops" && sql "$database" <"$restored/dump/$database.sql" || exit 1
      done
      directories "$@"
      sql "$first" -e "update rota_restore set done = 1 where hop = '$hop'" || exit 1
    fi
    directories "$@"
