# Seafile Community or Professional from the binary archives, on one node or a cluster. See deploy/doc/products/seafile.md.
format: 1
recipe: seafile
about: File hosting; the nodes of a cluster share databases and storage, and do not know each other.
version:
  scheme: dotted
  series: 2                             # 10.0.1 to 10.0.2 is maintenance, 9.0 to 10.0 runs migrations
  detect:
    # Seafile has no version command, and a cluster's backend has no web interface, so the link gives its version. Seafile's scripts search
    # all command lines of the host for "seaf-server": no command of this recipe may contain that word.
    run:
      - sh
      - -c
      - 'if [ -n "$1" ]; then exec curl -fsS --max-time 10 "$1/api2/server-info/"; fi; pgrep -x "seaf-[s]erver" >/dev/null && readlink "$0"'
      - "${top}/seafile-server-latest"
      - "${url}"
    capture: '(?:"version": ?"|server-)(?<version>\d+(?:\.\d+)+)'
path:
  # Intermediate releases are not needed: the target contains all scripts, which run in version order.
  rule: chain-migrations
  minimum: "0.9.2"
  stepping_stones:
    - {via: "7.0", why: 7.1 cannot be reached from 6.x or older without 7.0}
  migrations:
    pattern: 'upgrade_(?<from>\d+(?:\.\d+){1,2})_(?<to>\d+(?:\.\d+){1,2})(?:_server)?\.sh'
    # Some scripts were renamed between releases and are listed under each name.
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
  - {release: "5.0", due: end, what: "remove the parameter conf from the agents' configuration: 5.0 moved the files to the directory conf"}
  - {release: "7.1", when: {seafdav: "yes"}, what: "forward seafdav's path to http://127.0.0.1:8080 in the proxy: seafdav no longer supports FastCGI"}
  - {release: "13.0", what: "leave [database] in seafile.conf and DATABASES in seahub_settings.py until the rollout has ended, although the notes say to remove them: the old release and the upgrade still read them"}
  - {release: "11.0", when: {proxy: "yes"}, what: "add CSRF_TRUSTED_ORIGINS with the address clients use to seahub_settings.py, or logging in may fail"}
  - {release: "11.0", when: {ldap: "yes"}, what: "move the LDAP settings to seahub_settings.py, as the notes of 11.0 say"}
  - {release: "11.0", when: {ldap: "yes"}, due: end, what: "run seafile-server-latest/migrate_ldapusers.py with python3 on one node now: LDAP users are unknown until then"}
  - {change: upgrade, when: {edition: pro}, due: end, what: "rebuild the search index on the backend, if the notes ask for it"}
parameters:
  top: {default: /opt/seafile, about: "Directory of the packages, of conf, seafile-data and seahub-data."}
  user: {default: seafile, about: Owner of seafile-data; Seafile's scripts refuse any other user.}
  package: {default: seafile-server, about: "seafile-server, or seafile-pro-server for the professional edition."}
  web: {default: seahub.sh, about: "seahub.sh, or seafile-background-tasks.sh on the backend node of a cluster."}
  unit: {default: "", about: "The systemd unit of the server, such as seafile; empty: its scripts are called."}
  web_unit: {default: "", about: "The systemd unit of the web part, such as seahub."}
  url: {default: "http://127.0.0.1:8000", about: "The node's own web address; empty on a backend node."}
  conf: {default: "${top}/conf", about: "Directory of the configuration; before 5.0 the directory ccnet."}
  libraries: {default: "${top}/seafile-data", about: "Directory of the libraries to back up; set it to the path of conf to omit them."}
  search_index: {default: "${conf}", about: "Set it to the path of pro-data to back up the Professional search index; otherwise rebuild the index after a restore."}
  web_config: {default: /etc/nginx/sites-enabled /etc/nginx/conf.d /etc/apache2/sites-enabled /etc/httpd/conf.d, about: "Where a web server on this host has its configuration, separated by spaces."}
  databases: {default: ccnet_db seafile_db seahub_db, about: "Databases to dump, separated by spaces, with 11.0 also sdoc_db if there is one; empty with SQLite."}
  dump: {default: mysqldump, about: "mysqldump or mariadb-dump."}
  client: {default: mysql, about: "mysql or mariadb, which reads the schema and restores dumps."}
  dump_options: {default: "${top}/conf/rota-dump.cnf", about: "Option file of both: a section [client] with user and password."}
  releases: {default: "/var/lib/rota-seafile/releases", about: Where releases are unpacked before they are installed.}
  balancer: {default: "", about: "URL of haproxy's statistics page with administration enabled, or its admin socket; empty: the node is not drained."}
  balancer_authorization: {secret: true, default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_backend: {default: seafile, about: haproxy's backend with the frontend nodes.}
  balancer_server: {default: "${node.name}", about: The node's name in that backend.}
secrets:
  - {file: "${dump_options}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/seafile.conf", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/.env", each: '^(?:export +)?\w*(?:PASSWORD|PRIVATE_KEY|SECRET_KEY)=(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/seahub_settings.py", each: '(?:PASSWORD|SECRET_KEY)["'']? *[:=] *(["''])(?<value>(?:\\.|(?!\1).)++)\1'}
discover: {run: [sh, "${script.units}", "${top}", "${web}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey:
  run: [sh, "${script.installation}", survey, Seafile, "${top}", seafile-server-latest/seafile.sh, "seaf-[s]erver", /scripts/enterpoint.sh]
  each: '^(?<name>\w+)=(?<value>.*)$'
user: "${user}"
member: "${node.name}"
members: none
environment:
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
  ROTA_RESTORE_LIB: "${script.restore-lib}"
  ROTA_SETTINGS_LIB: "${script.settings-lib}"
  ROTA_SCHEMA_LIB: "${script.schema-lib}"
  ROTA_STATEMENTS_AWK: "${script.statements}"
health:
  - {process: {command: '(^|/)seaf-server( |$)'}}
  - {process: {command: 'gunicorn.*seahub|background_tasks'}}
  - {run: [sh, -c, '[ -z "$0" ] || exec curl -fsS --max-time 10 -o /dev/null "$0/api2/ping/"', "${url}"]}
installed: "${top}/seafile-server-latest"
while_stopped: refuse                   # the upgrade SQL must be checked before it runs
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
      - title: the installation is not a container or a snap
        run: [sh, "${script.installation}", check, Seafile, "${top}", seafile-server-latest/seafile.sh, "seaf-[s]erver", /scripts/enterpoint.sh]
      - title: the scripts' prerequisites are met
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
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
      - title: the backup can be restored
        run: [sh, "${script.backups}", check, "", "", "", "${top}/rota/restored", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
        unless: [{run: [sh, -c, '[ -z "$0" ] || [ "$1" = minor-upgrade.sh ]', "${hop.backup}", "${hop.migrations}"]}]
      - title: the new release has every upgrade script
        run:
          - sh
          - -c
          - |
            for step in $1; do
              found=
              for name in $(echo "$step" | tr '|' ' '); do
                if [ -f "$0/$name" ]; then found=yes; fi
              done
              if [ -z "$found" ]; then echo "error: $0 has no $step: check that the archive is the right release and edition"; exit 1; fi
            done
          - "${releases}/${release.version}/${package}-${release.version}/upgrade"
          - "${hop.migrations}"
      - title: the databases can be dumped
        run: [sh, "${script.backups}", dumpable, "${dump}", "${dump_options}", "${databases}"]
      - title: the upgrade SQL fits the databases
        when: {hop.migrations: upgrade_.+, databases: .+}
        run:
          - sh
          - "${script.preflight}"
          - "${releases}/${release.version}/${package}-${release.version}/upgrade"
          - "${hop.migrations}"
          - "${conf}"
          - "${release.previous}"
          - "${release.version}"
          - "${client}"
          - "${dump_options}"
          - "${databases}"
  backup:
    stopped: true                       # in a full stop, so that a rollback loses no earlier write
    within: 12h
    do:
      # The databases before the files: libraries may be newer than what the databases know of them, never older.
      - title: dump the databases
        run: [sh, "${script.backups}", dump, "${dump}", "${dump_options}", "${databases}", "${top}"]
      - title: archive databases, configuration and libraries
        archive: {paths: ["${top}/rota/dump", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"], to: "${backup.dir}/seafile.tar.zst"}
        unless: [{run: [test, "${hop.migrations}", "=", minor-upgrade.sh]}]
      # A maintenance release does not touch the libraries, and the other nodes keep writing to them.
      - title: archive databases and configuration
        archive: {paths: ["${top}/rota/dump", "${conf}"], to: "${backup.dir}/seafile.tar.zst"}
        unless: [{run: [test, "${hop.migrations}", "!=", minor-upgrade.sh]}]
      - remove: {paths: ["${top}/rota/dump"]}
  drain:
    within: 5m
    do:
      # The manual steps come after check, and the release notes advise deleting settings too early.
      - title: the scripts' prerequisites are still met
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
        unless: [{run: [sh, -c, '[ -z "$0" ] || [ "$0" = minor-upgrade.sh ]', "${hop.migrations}"]}]
      - title: the upgrade SQL still fits the databases
        when: {hop.migrations: upgrade_.+, databases: .+}
        run:
          - sh
          - "${script.preflight}"
          - "${releases}/${release.version}/${package}-${release.version}/upgrade"
          - "${hop.migrations}"
          - "${conf}"
          - "${release.previous}"
          - "${release.version}"
          - "${client}"
          - "${dump_options}"
          - "${databases}"
      - title: drain the node in the balancer, including sticky sessions
        when: {balancer: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${balancer_backend}", server: "${balancer_server}", do: drain}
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
      # The script always exits with 0, does not wait, and stops every Seafile on the host.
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
      - title: record which artifact the package came from
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${top}/${package}-${release.version}/.rota-artifact"}
  migrate:
    once: true
    within: 12h
    do:
      - title: run the migrations in order
        run:
          - sh
          - "${script.migrations}"
          - "${top}"
          - "${package}-${release.version}"
          - "${hop.migrations}"
          - "migrations.${hop.id}"
          - "${conf}"
          - "${release.previous}"
          - "${client}"
          - "${dump_options}"
          - "${databases}"
          - "${migration.accepted}"
        reject: ['\[ERROR\]']
  restore:
    within: 1h
    do:
      # The shared databases are migrated. The node that migrated them has recorded the scripts, and skips them here.
      - title: update this node's links and configuration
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
      # The script also exits with 0 if the server is already running.
      - title: start the server
        run: ["${top}/seafile-server-latest/seafile.sh", start]
        expect: [Seafile server started]
        reject: ['is running, pid']
        unless: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the web part
        run: ["${top}/seafile-server-latest/${web}", start]
        exit: [0, 1]                    # 1 also if it is already running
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
      # The API's ping and version answer without rendering a page. A redirect, as to single sign-on, is accepted but not followed.
      - title: the login page answers
        when: {url: .+}
        run: [curl, -fsS, --max-time, "20", --retry, "3", --retry-delay, "1", -o, /dev/null, "${url}/accounts/login/"]
        log: "${top}/logs/seahub.log"
  undrain:
    within: 5m
    do:
      - title: return the node to the balancer
        when: {balancer: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${balancer_backend}", server: "${balancer_server}", do: ready}
  cleanup:
    within: 15m
    do:
      # Installed packages are kept for rollback.
      - remove: {paths: ["${releases}"], keep: 2}
      - title: remove the restore markers
        run: [sh, "${script.backups}", forget, "${client}", "${dump_options}", "${databases}", "", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
rollback:
  install:
    within: 15m
    do:
      - title: unpack the old package, if it is gone
        copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/${package}-${release.version}"}
        unless: [{file: "${top}/${package}-${release.version}/seafile.sh"}]
      - title: reinstall the old package, if its artifact is unknown
        run: [sh, "${script.reinstall}", "${releases}/${release.version}", "${top}", "${package}-${release.version}"]
      - title: point the links at the old release
        run: [sh, -c, 'cd "$0/upgrade" && yes "" | ./minor-upgrade.sh', "${top}/${package}-${release.version}"]
        unless: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  restore:
    within: 12h
    do:
      # Restoring one node would replace data that the others use. hop.migrations is empty only when a whole rollout is rolled back.
      - title: the whole rollout is rolled back, because all nodes share the databases (rota plan --rollback-of)
        run: [test, -z, "${hop.migrations}"]
      - remove: {paths: ["${top}/rota/restored"]} # left by an earlier attempt
      - restore: {from: "${backup.dir}/seafile.tar.zst", to: "${top}/rota/restored"}
      - title: restore databases, configuration and libraries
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
      - title: print how to check the libraries
        run: [echo, "the backup is restored. When the server runs, check the libraries with ${top}/seafile-server-latest/seaf-fsck.sh. Professional edition: rebuild the search index unless pro-data was in the backup (search_index)"]
      - remove: {paths: ["${top}/rota/restored"]}
# The copy is at the installation's own paths and has its own process list, so Seafile's scripts see only the copy.
rehearsal:
  left_out:
    - the libraries' files, thumbnails and the search index
    - the web server in front of Seahub, and mail
  needs: [{run: [sh, "${script.rehearsal}", needs, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${release.version}"]}]
  stage:
    within: 30m
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${rehearsal.dir}/releases/${release.version}"}
  backup:
    within: 12h
    do:
      - title: dump the databases
        run: [sh, "${script.backups}", dump, "${dump}", "${dump_options}", "${databases}", "${top}", "${backup.dir}"]
      - title: copy the installation without the libraries
        run: [sh, "${script.rehearsal}", backup, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}"]
  restore:
    within: 12h
    do:
      - title: restore the databases
        run: [sh, "${script.rehearsal}", restore, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${backup.dir}"]
  schema: {title: list the schema, run: [sh, "${script.rehearsal}", schema, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}"]}
  migrate:
    within: 12h
    do:
      - title: the scripts' prerequisites are met
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
      - title: install the new release
        run: [cp, -R, "--preserve=mode", "${rehearsal.dir}/releases/${release.version}/${package}-${release.version}", "${top}/"]
      - title: the upgrade SQL fits the databases
        when: {hop.migrations: upgrade_.+, databases: .+}
        run: [sh, "${script.preflight}", "${top}/${package}-${release.version}/upgrade", "${hop.migrations}", "${conf}", "${release.previous}",
              "${release.version}", "${client}", "${rehearsal.dir}/client.cnf", "${databases}"]
      - title: run the migrations in order
        run: [sh, "${script.migrations}", "${top}", "${package}-${release.version}", "${hop.migrations}", "migrations.${hop.id}", "${conf}",
              "${release.previous}", "${client}", "${rehearsal.dir}/client.cnf", "${databases}", ""]
        reject: ['\[ERROR\]']
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  start:
    within: 10m
    do:
      - title: start the cache server
        run: [sh, "${script.rehearsal}", cache, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${release.version}"]
      - title: start the server
        run: ["${top}/seafile-server-latest/seafile.sh", start]
        log: "${top}/logs/seafile.log"
        expect: [Seafile server started]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the web part
        run: ["${top}/seafile-server-latest/${web}", start]
        log: "${top}/logs/seahub.log"
        until: [{process: {command: 'gunicorn.*seahub|background_tasks'}}]
        every: 500ms
        within: 5m
  verify:
    within: 5m
    do:
      - title: the new release answers
        when: {url: .+}
        wait: true
        until:
          - run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /api2/server-info/]
            expect: ['"version": ?"${release.version}[."]']
        every: 500ms
        within: 2m
      - title: the login page answers
        when: {url: .+}
        run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /accounts/login/]
        log: "${top}/logs/seahub.log"
  stop:
    within: 5m
    do:
      - title: stop the web part and the server
        run: [sh, -c, '"$0/$1" stop; "$0/seafile.sh" stop', "${top}/seafile-server-latest", "${web}"]
        exit: any
        until: [{process: {command: '(^|/)seaf-server( |$)|seafevents\.main|seafile-monitor\.sh|gunicorn.*seahub|background_tasks', runs: false}}]
        every: 200ms
scripts:
  units: |
    # shellcheck shell=sh
    # Finds the systemd units that start this installation: sh units TOP WEB. An argument is empty unless it is configured.
    set -eu
    programs=${1:-/opt/seafile}/seafile-server-latest

    unit_of() {
      # Only a root agent can manage units; this file belongs to the agent.
      [ -d /run/systemd/system ] && [ "$(stat -c %u "$0")" = 0 ] || return 0
      grep -Hs '^ExecStart=' /etc/systemd/system/*.service /usr/lib/systemd/system/*.service | grep -m 1 -F "$programs/$1 " | sed 's/:.*//; s|.*/||'
    }

    echo "unit=$(unit_of seafile.sh)"
    echo "web_unit=$(unit_of "${2:-seahub.sh}")"
  needs: |
    # shellcheck shell=sh
    # sh needs TOP CONF DATABASES FROM TO WEB-CONFIG PACKAGE: checks the requirements of the upgrade scripts and the new release
    top=$1 conf=$2 databases=$3 from=$4 to=$5 web_config=$6 package=$7
    fail() { echo "error: $*"; exit 1; }
    major() { echo "${1%%.*}"; }

    if [ "$package" = seafile-server ] && [ "$(major "$from")" -lt 13 ] && [ "$(major "$to")" -ge 13 ]; then
      fail "Seafile Community 13 and later have no binary release, only container images: stay on 12, or move to containers without Rota. For the Professional edition, set the parameter package to seafile-pro-server"
    fi
    [ "$(stat -L -c %U "$top/seafile-data")" = "$(id -un)" ] || fail "$top/seafile-data is not owned by $(id -un): check the parameters top and user"
    installed=$(readlink "$top/seafile-server-latest")
    case ${installed##*/} in
      "$package"-[0-9]*) ;;
      "") fail "$top/seafile-server-latest is missing: this recipe is for packages, not container or snap installations; check the parameter top" ;;
      *) fail "$top/seafile-server-latest is $installed, and the parameter package says $package: Rota does not switch editions; correct the parameter" ;;
    esac
    servers=$(pgrep -x 'seaf-[s]erver') || [ $? = 1 ] || fail "cannot list processes: install pgrep (procps)"
    count=0
    for server in $servers; do
      # A forked child briefly has the same name.
      if ! printf '%s\n' "$servers" | grep -qxF "$(ps -o ppid= -p "$server" | tr -d ' ')"; then count=$((count + 1)); fi
    done
    [ $count -le 1 ] || fail "$count Seafile servers run on this host, containers included: the upgrade scripts refuse to run while any is up, and stopping one may stop them all; move each to its own host"
    # The pages of the new release would get the static files of the old one.
    # shellcheck disable=SC2086 # a list of paths
    file=$(grep -RlsE "^[^#]*seafile-(pro-)?server-[0-9]" $web_config | head -n 1)
    [ -z "$file" ] || fail "$file has the directory of one release: use seafile-server-latest there"
    [ -n "$databases" ] || [ "$(major "$to")" -lt 11 ] || fail "$to does not run with SQLite: move the databases to MySQL first"
    [ -n "$databases" ] || command -v sqlite3 || fail "sqlite3 is missing: install it to back up the databases"
    case "$to" in
      [0-6].* | 7.0 | 7.0.*) exit 0 ;;
    esac
    command -v python3 || fail "python3 is missing: install it for the upgrade scripts"
    if [ -x "$top/python-venv/bin/python3" ] && [ "$(command -v python3)" != "$top/python-venv/bin/python3" ]; then
      fail "$top/python-venv has Seafile's libraries, but the agent uses another Python: put $top/python-venv/bin first in the PATH of its unit"
    fi
    [ -d "$top/seahub-data/avatars" ] || fail "$top/seahub-data/avatars is missing: restore or create it"
    [ -f "$conf/gunicorn.conf.py" ] || [ -f "$conf/gunicorn.conf" ] || fail "$conf/gunicorn.conf.py is missing: restore it, or check the parameter conf"
    if [ -n "$databases" ] && [ "$(major "$from")" -lt 13 ]; then
      # The notes of 13.0 say to delete both, which is safe only after the upgrade.
      [ "$(grep -c '^\[database\]' "$conf/seafile.conf")" = 1 ] || fail "$conf/seafile.conf needs one section [database] until the migrations have run"
      grep -q '^DATABASES' "$conf/seahub_settings.py" || fail "$conf/seahub_settings.py needs DATABASES until the migrations have run"
    fi
    if [ "$(major "$to")" -ge 12 ]; then
      grep -qE '^[[:space:]]*(export +)?JWT_PRIVATE_KEY=.' "$conf/.env" || fail "$conf/.env has no JWT_PRIVATE_KEY, without which $to does not start: add it as the release notes describe"
      hosts=$(sed -n '/^ALLOWED_HOSTS/,/]/p' "$conf/seahub_settings.py")
      case ${hosts:-"*"} in
        *127.0.0.1* | *'*'*) ;;
        *) fail "ALLOWED_HOSTS in $conf/seahub_settings.py has no 127.0.0.1, which $to uses for internal requests: add it" ;;
      esac
    fi
  migrations: |
    # shellcheck shell=sh
    # sh migrations TOP PACKAGE SCRIPTS RECORD CONF [FROM CLIENT OPTIONS DATABASES ACCEPTED]
    # Runs the upgrade scripts that RECORD does not list yet, in order. Those in ACCEPTED run without their SQL, and so do all if
    # SEAFILE_SKIP_DB_UPGRADE is set.
    upgrade=$1/$2/upgrade to=${2##*server-} steps=$3 done=$1/rota/$4 conf=${5:?the parameter conf is empty}
    from=$6 client=$7 secret=$8 databases=$9 accepted=${10}
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=settings.sh
    . "$ROTA_SETTINGS_LIB"
    # shellcheck source=schema.sh
    . "$ROTA_SCHEMA_LIB"

    # A table, column or index already exists or is already gone; an empty statement; an optional table; an index that MySQL keeps, because
    # only MariaDB has DROP INDEX IF EXISTS.
    harmless="sql: \((1050|1060|1061|1065|1091),|sql: \(1146,.*\.($optional_tables)'|sql: \(1064,.*near .IF EXISTS"

    fail() { printf 'error: %s\n' "$*"; exit 1; }

    # The scripts append to the configuration on every run, so a failed or killed one must leave it unchanged.
    save_configuration() {
      discard_copy && cp -a "$conf/" "$done.part" && echo "$step" >"$done.step" && sync -f "$done.part" && mv "$done.part" "$done.conf"
    }
    restore_configuration() { find "$conf/" -mindepth 1 -delete && cp -a "$done.conf/." "$conf/" && sync -f "$conf" && discard_copy; }
    # Renames first, so that a partly deleted copy is never restored.
    discard_copy() { rm -rf "${done:?}.part" && { [ ! -e "$done.conf" ] || mv "$done.conf" "$done.part"; } && rm -rf "${done:?}.part"; }

    # The scripts wait for the return key, and report success even after a failed statement.
    run_script() {
      yes '' | SEAFILE_SKIP_DB_UPGRADE=$skip_sql "./$name" >"$done.out" 2>&1
      code=$?
      sed '/^Upgraded your seafile server successfully/d; /^-----*$/d' "$done.out" || return
      causes=$(grep -aE '\[ERROR\]|Failed to execute sql' "$done.out" | grep -aviE "$harmless" | sed "s/$(printf '\033')\[[0-9;]*m//g; s/^/error: $name: /")
      [ -n "$causes" ] || return $code
      printf '%s\n' "$causes"
      return 1
    }

    mkdir -p "$1/rota" && touch "$done" && cd "$upgrade" || exit 1
    if [ -d "$done.conf" ] && ! grep -qxF "$(cat "$done.step")" "$done"; then restore_configuration || exit 1; fi
    restore_sql
    if [ "${to%%.*}" -ge 12 ] && [ "${steps:-minor-upgrade.sh}" != minor-upgrade.sh ]; then export_database_variables; fi
    for step in $steps; do
      if grep -qxF "$step" "$done"; then continue; fi
      for name in $(echo "$step" | tr '|' ' '); do
        if [ -f "$name" ]; then break; fi
      done
      skip_sql=${SEAFILE_SKIP_DB_UPGRADE:-}
      case " $accepted " in *" $step "*) skip_sql=1 ;; esac
      # Before 5.0 the scripts cannot skip their SQL.
      if [ -n "$skip_sql" ] && [ -f db_update_helper.py ] && ! grep -q SEAFILE_SKIP_DB_UPGRADE db_update_helper.py; then name=minor-upgrade.sh; fi
      echo "== $name"
      if [ -z "$skip_sql" ] && [ -n "$databases" ]; then correct_sql "$name"; fi
      save_configuration || exit 1
      run_script
      code=$?
      restore_sql
      if [ $code != 0 ]; then
        restore_configuration
        [ -n "$skip_sql" ] || [ "$step" = minor-upgrade.sh ] || echo "failed-migration: $step"
        exit $code
      fi
      echo "$step" >>"$done" && sync "$done" || exit 1
    done
    discard_copy && rm -f "$done.out" "$done.step"
  backups: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the options of database_check are optional
    # sh backups dumpable DUMPER OPTIONS DATABASES
    # sh backups dump DUMPER OPTIONS DATABASES TOP [DIRECTORY]    with DIRECTORY, nothing is written to TOP
    # sh backups check|restore|forget CLIENT OPTIONS DATABASES RESTORED HOP NODE DIRECTORY...
    # DATABASES is empty with SQLite. The first one holds the table rota_restore.
    command=$1 secret=$3 databases=$4 database=${4%% *}
    if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
    case $command in
      dump*) dumper=$2 top=$5 elsewhere=${6:-} ;;
      *) client=$2 restored=$5 top=$5/../.. hop=$6 node=$7 && shift 7 ;;
    esac
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=../lib/restore.sh
    . "$ROTA_RESTORE_LIB"

    fail() { printf 'error: %s\n' "$*"; exit 1; }

    dump() {
      umask 077
      dumps=${elsewhere:-$top/rota/dump}
      mkdir -p "$dumps" || exit 1
      for database in $databases; do database_dump "$dumps/$database.sql" || exit 1; done
      if [ "$type" = sqlite ]; then
        files=$(cd "$top" && for place in seahub.db ccnet/ seafile-data/seafile.db; do [ ! -e "$place" ] || find "$place" -name '*.db' || exit; done) ||
          fail "cannot list the SQLite databases in $top: check their permissions"
        [ -n "$files" ] || fail "$top has no SQLite database: name the MySQL databases in the parameter databases"
        printf '%s\n' "$files" | while read -r file; do
          database=$(readlink -m "$top/$file")
          # The snapshot is made beside the name that it is given.
          if [ -n "$elsewhere" ]; then ln -sfn "$database" "$dumps/source" && database=$dumps/source || exit 1; fi
          database_dump "$dumps/sqlite/$file" </dev/null || exit 1
        done || exit 1
      fi
      # The migration to 5.0 moves it to conf.
      [ ! -e "$top/seahub_settings.py" ] || cp -p "$top/seahub_settings.py" "$dumps/"
    }

    restore_shared() {
      for database in $databases; do
        echo "== $database"
        database_restore "$dumps/$database.sql"
      done
      restore_directories "$@"
    }

    restore() {
      dumps=$restored/dump
      for name in $databases; do database=$name require_dump "$dumps/$name.sql"; done
      database=${databases%% *}
      if [ "$type" = sqlite ]; then
        files=$(cd "$dumps/sqlite" && find . -name '*.db') || fail "the backup has no readable SQLite databases: check the parameter databases"
      fi
      keep_secret
      [ ! -e "$dumps/seahub_settings.py" ] || cp -fp "$dumps/seahub_settings.py" "$top/" || exit 1
      if [ "$type" = mysql ]; then restore_once restore_shared "$@"; fi
      restore_directories "$@"
      if [ "$type" = sqlite ]; then
        printf '%s\n' "$files" | while read -r file; do
          [ -n "$file" ] || continue
          database=$(readlink -m "$top/$file") database_restore "$dumps/sqlite/$file"
        done
      fi
    }

    case $command in
      dumpable) for database in $databases; do database_check; done ;;
      dump) dump ;;
      check) for directory; do require_replaceable "$directory"; done ;;
      restore) restore "$@" ;;
      forget) remove_markers "$@" ;;
      *) fail "unknown command $command" ;;
    esac
  reinstall: |
    # shellcheck shell=sh
    # sh reinstall STAGED TOP PACKAGE
    # A rollback must end on the catalogue's artifact, and a package that was installed by hand has no record of its artifact. Writes the
    # staged files over it. Added files, such as Python libraries, stay, and a copy preserves local edits.
    set -eu
    staged=$1 installed=$2/$3 copy=$2/rota/$3.before-rollback
    if [ ! -e "$staged/.rota-artifact" ] || [ -e "$installed/.rota-artifact" ]; then exit 0; fi
    if [ ! -e "$copy" ]; then
      mkdir -p "$2/rota"
      rm -rf "$copy.part"
      cp -a "$installed/." "$copy.part"
      sync -f "$copy.part"
      mv "$copy.part" "$copy"
    fi
    cd "$staged/$3"
    # In an installation, these two are links to the users' data.
    find . \( -path ./seahub/media/avatars -o -path ./seahub/media/custom \) -prune -o ! -type d \
      -exec cp -P --preserve=mode --parents --remove-destination -t "$installed" {} +
    sync -f "$installed"
    cp "$staged/.rota-artifact" "$installed/"
    echo "reinstalled $installed from the catalogue; its previous files are in $copy"
  preflight: |
    # shellcheck shell=sh
    # sh preflight UPGRADE-DIRECTORY SCRIPTS CONF FROM TO CLIENT OPTIONS DATABASES
    # Fails if the upgrade scripts would miss their MySQL databases, or a table or column in them. Changes nothing.
    upgrade=$1 scripts=$2 conf=$3 from=$4 to=$5 client=$6 secret=$7 databases=$8
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=settings.sh
    . "$ROTA_SETTINGS_LIB"
    # shellcheck source=schema.sh
    . "$ROTA_SCHEMA_LIB"

    fail() { printf 'error: %s\n' "$*"; exit 1; }

    # Exporting the right name would only move the failure: the new release reads .env when it starts.
    require_names() {
      lines=
      [ "$SEAFILE_MYSQL_DB_CCNET_DB_NAME" = "$ccnet_db" ] || lines="$lines SEAFILE_MYSQL_DB_CCNET_DB_NAME=$ccnet_db"
      [ "$SEAFILE_MYSQL_DB_SEAFILE_DB_NAME" = "$seafile_db" ] || lines="$lines SEAFILE_MYSQL_DB_SEAFILE_DB_NAME=$seafile_db"
      [ "$SEAFILE_MYSQL_DB_SEAHUB_DB_NAME" = "$seahub_db" ] || lines="$lines SEAFILE_MYSQL_DB_SEAHUB_DB_NAME=$seahub_db"
      [ -z "$lines" ] || fail "Seafile $to takes its database names from $conf/.env, which does not name those in use: set$lines"
    }

    require_login() {
      host=${SEAFILE_MYSQL_DB_HOST:-} port=${SEAFILE_MYSQL_DB_PORT-3306} user=${SEAFILE_MYSQL_DB_USER-seafile} missing=
      # Seafile's default is the name of a container.
      [ "$(ini_value seafile.conf host)" != db ] || host=${SEAFILE_MYSQL_DB_HOST-db}
      [ -n "$host" ] || missing="$missing SEAFILE_MYSQL_DB_HOST"
      case $port in '' | *[!0-9]*) missing="$missing SEAFILE_MYSQL_DB_PORT" ;; esac
      [ -n "$user" ] || missing="$missing SEAFILE_MYSQL_DB_USER"
      [ -n "${SEAFILE_MYSQL_DB_PASSWORD+set}" ] || missing="$missing SEAFILE_MYSQL_DB_PASSWORD"
      [ -z "$missing" ] || fail "the scripts of Seafile $to take the database login only from $conf/.env: set$missing there, as in [database] of seafile.conf"
      seen=$(schema_query | MYSQL_PWD=$SEAFILE_MYSQL_DB_PASSWORD "$client" --no-defaults --protocol=tcp --host="$host" --port="$port" \
        --user="$user" --connect-timeout=10 --default-character-set=utf8mb4 --batch --skip-column-names) ||
        fail "cannot log in as $user at $host:$port: correct SEAFILE_MYSQL_DB_HOST, _PORT, _USER and _PASSWORD in $conf/.env, and put a password with special characters in single quotes"
      [ "$(printf '%s\n' "$seen" | sed 1d)" = "$(printf '%s\n' "$schema" | sed 1d)" ] ||
        fail "$user at $host:$port does not see the tables that Rota backs up with $secret: correct SEAFILE_MYSQL_DB_* in $conf/.env, or that user's privileges"
    }

    [ "${to%%.*}" -ge 8 ] || exit 0
    [ "${to%%.*}" -lt 12 ] || export_database_variables
    find_databases
    [ "${to%%.*}" -lt 12 ] || require_names
    for name in "$ccnet_db" "$seafile_db" "$seahub_db"; do
      case " $databases " in
        *" $name "*) ;;
        *) fail "Seafile uses the database $name, which would not be backed up: add it to the parameter databases" ;;
      esac
    done
    read_schema
    [ "${to%%.*}" -lt 13 ] || require_login
    case $from in
      [0-6].* | 7.0 | 7.0.*) echo "the SQL of an upgrade from $from is not checked in advance" && exit ;;
    esac
    problems=$(follow_sql "$scripts") || fail "cannot read the SQL files in $upgrade/sql"
    [ -z "$problems" ] || {
      printf '%s\n' "$problems" | sed 's/.*/error: &: create it as in the schema of the installed release, then retry/'
      exit 1
    }
  statements: |
    # Follows Seafile's upgrade SQL through a model of the schema, without running it.
    #
    #   awk -f statements.awk - 'RS=;' database=NAME FILE [database=NAME FILE]...
    #
    # Standard input is the server's version, then "database TAB table TAB column" for each column. Prints one line for each table or column
    # that a statement needs and will not find. Like Seafile's helper, it ends a statement at every semicolon.
    #
    #   -v optional=REGEX   tables that may be missing
    #   -v suffix=TEXT      also writes each FILE, corrected for this server, to its name plus this suffix

    BEGIN { FS = "\t" }
    NR == 1 { mariadb = /MariaDB/; next }
    RS != ";" { table = $1 "." tolower($2); columns[table] = columns[table] " " tolower($3) " "; next }
    {
      statement = without_comments($0)
      corrected = follow(statement)
      if (suffix != "") printf "%s;", (corrected == statement ? $0 : "\n" corrected) > (FILENAME suffix)
    }

    function without_comments(text) {
      text = "\n" text
      gsub(/\/\*([^*]|\*+[^*\/])*\*+\//, " ", text)
      gsub(/(\n[ \t]*(--|#)|[ \t]-- )[^\n]*/, " ", text)
      return text
    }

    # Consumes these keywords if `rest` starts with them.
    function take(keywords) {
      gsub(/ /, "[ \t\r\n]+", keywords)
      if (!match(tolower(rest) " ", "^[ \t\r\n]*(" keywords ")[^a-z0-9_$]")) return 0
      rest = substr(rest, RLENGTH)
      return 1
    }

    function take_name(    name) {
      if (!match(rest, /^[ \t\r\n]*(`[^`]+`|[A-Za-z0-9_$]+)/)) return ""
      name = substr(rest, 1, RLENGTH)
      rest = substr(rest, RLENGTH + 1)
      gsub(/^[ \t\r\n]+|`/, "", name)
      return name
    }

    function take_table() { table_name = take_name(); table = database "." tolower(table_name) }
    function take_key() { return take("index|key|unique|primary|fulltext|spatial|foreign|constraint|check|partition") }

    # Splits at commas outside quotes and parentheses, up to a closing parenthesis without a partner.
    function split_list(text, items,    count, i, c, depth, quote) {
      items[count = 1] = ""
      for (i = 1; i <= length(text); i++) {
        c = substr(text, i, 1)
        if (quote != "") {
          if (c == "\\") c = c substr(text, ++i, 1)
          else if (c == quote) quote = ""
        } else if (c ~ /['"`]/) quote = c
        else if (c == "(") depth++
        else if (c == ")" && --depth < 0) break
        else if (c == "," && !depth) { items[++count] = ""; continue }
        items[count] = items[count] c
      }
      return count
    }

    function has(column) { return index(columns[table], " " tolower(column) " ") }
    function add(column) { if (!has(column)) columns[table] = columns[table] " " tolower(column) " " }
    function drop(column,    at) {
      if ((at = has(column))) columns[table] = substr(columns[table], 1, at) substr(columns[table], at + length(column) + 2)
    }

    function report(missing) { if (!reported[missing]++) print "the " missing " does not exist, and " FILENAME " needs it" }

    function require_table() {
      if (columns[table] == "" && rest !~ /^\./ && table_name !~ "^(" optional ")$") report("table " database "." table_name)
    }

    # The column "*" marks a table whose columns the model does not know.
    function require_column(column) {
      if (column != "" && columns[table] != "" && !has("*") && !has(column)) report("column " database "." table_name "." column)
    }

    function require_key_columns(    items, count, i) {
      if (!sub(/^[^(]*\(/, "", rest)) return
      count = split_list(rest, items)
      for (i = 1; i <= count; i++) { rest = items[i]; require_column(take_name()) }
    }

    # Only MariaDB has IF [NOT] EXISTS for columns and indexes. Without it, MySQL answers 1060, 1061 or 1091, which are harmless.
    function portable(text) {
      if (mariadb || !match(tolower(text), /[ \t\r\n]if[ \t\r\n]+(not[ \t\r\n]+)?exists/) || substr(text, 1, RSTART) ~ /['"]/) return text
      return substr(text, 1, RSTART - 1) substr(text, RSTART + RLENGTH)
    }

    # Applies a statement to the model and returns the text to run in its place.
    function follow(text,    items, count, i) {
      rest = text
      if (take("alter (ignore )?table")) return alter_table(text)
      if (take("drop index|create ((unique|fulltext|spatial) )?index")) {
        take("if (not )?exists"); take_name()
        if (take("on")) { take_table(); require_table(); require_key_columns() }
        return portable(text)
      }
      if (take("create (temporary )?table")) create_table()
      else if (take("update( ignore)?|delete from|(insert( ignore)?|replace) into")) { take_table(); require_table() }
      else if (take("drop table( if exists)?|rename table")) {
        count = split_list(rest, items)
        for (i = 1; i <= count; i++) {
          rest = items[i]; take_table()
          if (take("to")) rename_table()
          else columns[table] = ""
        }
      }
      return text
    }

    function rename_table(    moved) {
      require_table()
      moved = columns[table]; columns[table] = ""
      take_table(); columns[table] = moved
    }

    function create_table(    items, count, i) {
      take("if not exists"); take_table()
      if (columns[table] != "") return
      if (!sub(/^[ \t\r\n]*\(/, "", rest) || take("like|select")) { add("*"); return }
      count = split_list(rest, items)
      for (i = 1; i <= count; i++) { rest = items[i]; if (!take_key()) add(take_name()) }
    }

    # A corrected statement is split into one for each clause: a harmless error in one clause would cancel the others.
    function alter_table(text,    clauses, count, i, head, clause, changed, result) {
      if (take("if exists")) { take_table(); if (columns[table] == "") return "" } else take_table()
      require_table()
      head = substr(text, 1, length(text) - length(rest))
      changed = portable(head) != head
      count = split_list(rest, clauses)
      for (i = 1; i <= count; i++) {
        clause = portable(columns[table] == "" ? clauses[i] : alter_clause(clauses[i]))
        if (clause != clauses[i]) changed = 1
        if (clause != "") result = result (result == "" ? "" : ";") portable(head) " " clause
      }
      return changed ? result : text
    }

    function alter_clause(text) {
      rest = text
      if (take("add")) {
        if (take_key()) { if (tolower(text) !~ /check|partition/) require_key_columns() }
        else return add_column(text)
      } else if (take("drop")) {
        if (!take_key()) { take("column"); take("if exists"); drop(take_name()) }
      } else if (take("change( column)?|rename column")) return change_column(text, 1)
      else if (take("modify( column)?")) return change_column(text, 0)
      else if (take("rename") && !take_key()) { take("to|as"); rename_table() }
      return text
    }

    function add_column(text,    column) {
      take("column"); take("if not exists")
      column = take_name()
      if (column != "" && has(column)) return ""
      add(column == "" ? "*" : column)
      return text
    }

    function change_column(text, renames,    conditional, old, new) {
      conditional = take("if exists")
      new = old = take_name()
      if (renames) { take("to"); new = take_name() }
      if (!has(old) && !has("*")) {
        # An earlier attempt may have renamed it.
        if (conditional || has(new)) return ""
        # Early 10.0 releases created the table without this column and its key, and no script adds them.
        if (table_name "." old == "org_saml_config.domain") text = "ADD COLUMN `domain`" rest ", ADD UNIQUE KEY `domain` (`domain`)"
        else require_column(old)
      }
      drop(old); add(new)
      return text
    }
  settings-lib: |
    # shellcheck shell=sh disable=SC2154,SC2034 # shares variables with the caller
    # Reads Seafile's database settings. The caller defines fail, and sets conf, databases and from (the installed version).

    # ini_value FILE KEY: a value of the section [database], or nothing. KEY is in lower case.
    ini_value() {
      [ ! -e "$conf/$1" ] || awk -v key="$2" '
        /^\[/ { inside = tolower($0) ~ /^\[database\]/ }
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

    # Exports SEAFILE_MYSQL_DB_* from .env, read by bash as in Seafile's own scripts. The database helper of 12.0 and later needs them for
    # every script of a chain, but the scripts before upgrade_12.0_13.0.sh do not load the file.
    export_database_variables() {
      [ -e "$conf/.env" ] || return 0
      # The messages of bash would quote the line, which may contain a password.
      assignments=$(bash -n "$conf/.env" 2>/dev/null && bash -s "$conf/.env" 2>/dev/null <<'END'
    . "$1" >/dev/null </dev/null
    quote="'\\''"
    for name in "${!SEAFILE_MYSQL_DB_@}"; do printf "export %s='%s'\n" "$name" "${!name//\'/"$quote"}"; done
    END
      ) || fail "bash cannot read $conf/.env as $(id -un): check its permissions, and its syntax with bash -n"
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
  schema-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # Compares a release's upgrade SQL with the databases. Needs database.sh, find_databases of settings.sh, and:
    #   upgrade   the release's directory of upgrade scripts

    # The tables of seafevents. The Community edition has none before 11.0, yet the scripts alter them.
    optional_tables='Activity|UserActivity|UserActivityStat|Event|UserEvent|FileAudit|FileHistory|FileOpsStat|FileUpdate|PermAudit|TotalStorageStat|VirusFile'

    schema_query() {
      echo "SELECT version(); SELECT table_schema, table_name, column_name FROM information_schema.columns
        WHERE table_schema IN ('$ccnet_db', '$seafile_db', '$seahub_db') ORDER BY 1, 2, 3;"
    }

    read_schema() {
      # shellcheck disable=SC2119 # no options
      schema=$(schema_query | mysql_server_sql) || fail "cannot read the schema of the databases with $client: check the parameter client and $secret"
    }

    # sql_directory SCRIPT: fails for the scripts before 8.0, whose changes are not all in SQL files.
    sql_directory() {
      series=${1##*_}
      case $series in
        [89].0.sh | [1-9][0-9].*.sh) [ -d "$upgrade/sql/${series%.sh}.0/mysql" ] && echo "$upgrade/sql/${series%.sh}.0/mysql" ;;
        *) return 1 ;;
      esac
    }

    # follow_sql SCRIPTS [SUFFIX]: runs statements.awk on $schema and the scripts' SQL files, in the order of Seafile's helper.
    follow_sql() (
      chain=$1 suffix=${2:-}
      set --
      for script in $chain; do
        directory=$(sql_directory "$script") || continue
        for part in "ccnet=$ccnet_db" "seafile=$seafile_db" "seahub=$seahub_db" "seafevents=$seahub_db"; do
          if [ "${part%%=*}" = seafevents ] && [ ! -e "$upgrade/../pro" ]; then continue; fi
          [ ! -e "$directory/${part%%=*}.sql" ] || set -- "$@" "database=${part#*=}" "$directory/${part%%=*}.sql"
        done
      done
      printf '%s\n' "$schema" | LC_ALL=C awk -v optional="$optional_tables" -v suffix="$suffix" -f "$ROTA_STATEMENTS_AWK" - 'RS=;' "$@"
    )

    # correct_sql SCRIPT: replaces its SQL files with corrected ones, until restore_sql.
    correct_sql() {
      directory=$(sql_directory "$1") || return 0
      find_databases
      read_schema
      follow_sql "$1" .rota-corrected || fail "cannot correct the SQL files in $directory"
      for corrected in "$directory"/*.rota-corrected; do
        [ -e "$corrected" ] || continue
        grep -vxFf "${corrected%.*}" "$corrected" | sed -n '/[A-Za-z]/s/^/corrected: /p'
        mv "${corrected%.*}" "${corrected%.*}.rota-original" && mv "$corrected" "${corrected%.*}" || exit 1
      done
    }

    restore_sql() {
      for original in "$upgrade"/sql/*/mysql/*.rota-original; do
        [ ! -e "$original" ] || mv "$original" "${original%.*}" || exit 1
      done
    }
  installation: |
    # shellcheck shell=sh
    # Detects a product that runs from a snap or an application container, where the recipes must not replace its files. A host that is itself
    # a container (LXC, systemd-nspawn) is supported, and so are other containers beside an ordinary installation.
    #
    # sh installation check|survey PRODUCT DIRECTORY FILE PROCESS [IMAGE-FILE]
    #   check       fails with the reason; survey prints it as the fact unsupported_installation, which refuses a plan
    #   PRODUCT     its name, such as Nextcloud
    #   FILE        exists in DIRECTORY of an ordinary installation
    #   PROCESS     extended regular expression for a word of the server's command line
    #   IMAGE-FILE  exists only in the vendor's container image
    command=$1 product=$2 directory=$3 file=$4 process=$5 image_file=${6:-}
    system=${ROTA_SYSTEM_ROOT:-} # tests supply their own /proc and /snap
    name=$(printf %s "$product" | tr '[:upper:]' '[:lower:]')
    platform=

    # refuse KIND EVIDENCE ADVICE
    refuse() {
      reason="$product is a $1 installation ($2), which this recipe does not support. $3"
      if [ "$command" = survey ]; then
        printf 'unsupported_installation=%s\n' "$reason"
        exit 0
      fi
      printf 'error: %s\n' "$reason"
      exit 1
    }
    refuse_snap() { refuse snap "$1" "Upgrade it with snap refresh"; }
    refuse_container() { refuse "${platform}container" "$1" "Upgrade it by replacing the image"; }

    # The /proc directories of server processes in application containers other than ours. Processes may exit during the search.
    container_processes() {
      container='(docker|libpod|crio|containerd|nerdctl|kubepods[^:]*)[-/][0-9a-f]{64}'
      own=$(grep -soE "$container" "$system/proc/self/cgroup")
      grep -slE "$container" "$system"/proc/[0-9]*/cgroup | while read -r cgroup; do
        if [ "$(grep -soE "$container" "$cgroup")" != "$own" ] && grep -sqzE -- "$process" "${cgroup%/*}/cmdline"; then
          echo "${cgroup%/*}"
        fi
      done
    }

    # Whether that process has mounted the directory or its parent. mountinfo names a source by its device and its path on that device.
    mounts_directory() {
      DIRECTORY=$directory/ awk '
        function path(field) { gsub(/\\040/, " ", field); return field == "/" ? field : field "/" }
        NR == FNR && index(ENVIRON["DIRECTORY"], path($5)) == 1 && length(path($5)) >= longest {
          longest = length(path($5))
          source = parent = $3 path($4) substr(ENVIRON["DIRECTORY"], longest + 1)
          sub("[^/]+/$", "", parent)
        }
        NR != FNR && ($3 path($4) == source || $3 path($4) == parent) { found = 1 }
        END { exit !found }' "$system/proc/self/mountinfo" "$1/mountinfo" 2>/dev/null
    }

    directory=$(readlink -m -- "$directory") || { echo "error: '$3' is not a valid directory for $product"; exit 1; }
    case ${directory#"$system"}/ in
      /snap/* | /var/snap/* | /var/lib/snapd/snap/*) refuse_snap "its directory belongs to a snap" ;;
      */docker/volumes/* | */docker/overlay2/* | */containers/storage/*) refuse_container "its directory is in a container's storage" ;;
      */kubelet/pods/*) platform='Kubernetes ' && refuse_container "its directory is a volume of a pod" ;;
    esac

    if [ -n "$image_file" ] && [ -e "$system$image_file" ]; then
      [ ! -e "$system/run/secrets/kubernetes.io" ] || platform='Kubernetes '
      for sign in .dockerenv run/.containerenv run/secrets/kubernetes.io; do
        [ ! -e "$system/$sign" ] || refuse_container "the agent runs inside its image"
      done
    fi

    for server in $(container_processes); do
      if grep -sq kubepods "$server/cgroup"; then platform='Kubernetes '; else platform=; fi
      if mounts_directory "$server"; then
        refuse_container "process ${server##*/} serves its directory from a container"
      elif [ ! -e "$directory/$file" ] && grep -sqiF -- "$name" "$server/cmdline" "$server/mountinfo"; then
        refuse_container "process ${server##*/} runs in a container, and $directory has no $file"
      fi
    done

    if [ ! -e "$directory/$file" ]; then
      for snap in "$name" "$name-server"; do
        [ ! -e "$system/var/snap/$snap/current" ] || refuse_snap "the snap $snap is installed, and $directory has no $file"
      done
    fi
  rehearsal: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the store of rehearsal_schema is optional
    # Makes and queries the copy for a rehearsal: sh rehearsal COMMAND SCRATCH TOP CONF CLIENT OPTIONS DATABASES [ARGUMENT]...
    #   needs VERSION
    #   backup                 copies the installation without its packages and libraries
    #   restore DUMPS          in the sandbox; writes SCRATCH/client.cnf, an option file for the private server
    #   cache VERSION          starts Redis, without which 13 and later do not run
    #   schema
    #   get URL PATH           requests a page from the copy as if it were at URL
    command=$1 scratch=$2 top=$3 conf=$4 client=$5 secret=$6 databases=$7
    shift 7
    if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=../lib/rehearsal.sh
    . "$ROTA_REHEARSAL_LIB"
    # shellcheck source=../lib/mirror.sh
    . "$ROTA_MIRROR_LIB"
    # shellcheck source=settings.sh
    . "$ROTA_SETTINGS_LIB"

    fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

    # each_database COMMAND...
    each_database() {
      for database in $databases; do
        copy=$scratch/database-$database
        "$@" || exit 1
      done
    }

    sqlite_files() { (cd "$1" && find . -name '*.db' | sed 's|^\./||'); }

    # Every way in which a part of Seafile may name the server.
    addresses() {
      for file in seafile.conf ccnet.conf seafevents.conf; do ini_value "$file" host && ini_value "$file" unix_socket; done
      seahub_database_value HOST
      printf '%s\n' "${SEAFILE_MYSQL_DB_HOST:-}"
    }

    # With the host localhost, MySQL's client library uses the server's socket.
    default_socket() {
      socket=$(echo 'SELECT @@socket;' | database_sql) || exit 1
      if [ -S "$socket" ] && addresses | grep -qx localhost; then printf '%s\n' "$socket"; fi
    }

    backup() {
      each_database rehearsal_describe
      if [ "$type" = mysql ]; then
        export_database_variables
        { addresses && default_socket; } >"$scratch/addresses" || fail "cannot read the database settings in $conf"
        while IFS= read -r address; do rehearsal_address "$address"; done <"$scratch/addresses"
      fi
      mirror_empty "$top" || exit 1
      for entry in conf ccnet python-venv seafile-license.txt seahub_settings.py; do mirror_entry "$top/$entry" || exit 1; done
      mirror "$conf" && mirror_entry "$top/seahub-data" "$top/seahub-data/thumbnail" || exit 1
      for entry in seafile-server-latest seafile-data logs pids pro-data; do mirror_entry "$top/$entry" "$top/$entry" || exit 1; done
      mirror_entry "$top/seafile-data/library-template"
    }

    restore_mysql() {
      rehearsal_start 127.0.0.1 "$port" && rehearsal_login rota_client '' || return
      # The literal in Python comes first: it is the least exact, and a later password of the same user replaces it.
      login "$(seahub_database_value USER)" "$(seahub_database_value PASSWORD)"
      login "$(ini_value seafevents.conf username)" "$(ini_value seafevents.conf password)"
      login "$(ini_value ccnet.conf user)" "$(ini_value ccnet.conf passwd)"
      [ -z "${SEAFILE_MYSQL_DB_PASSWORD+set}" ] || login "${SEAFILE_MYSQL_DB_USER:-seafile}" "$SEAFILE_MYSQL_DB_PASSWORD"
      login "$(ini_value seafile.conf user)" "$(ini_value seafile.conf password)"
      while IFS= read -r address; do rehearsal_listen "$address" || return; done <"$scratch/addresses"
      rehearsal_load "$1/$database.sql"
    }

    login() { [ -z "$1" ] || rehearsal_login "$1" "$2" || exit 1; }

    # drop_sections FILE NAMES TEXT: NAMES is a regular expression in lower case.
    drop_sections() {
      grep -qsiE "^\[($2)\]" "$conf/$1" || return 0
      awk -v names="^\\\\[($2)\\\\]" '/^\[/ { dropped = tolower($0) ~ names } !dropped' "$conf/$1" >"$conf/$1.rota" && mv "$conf/$1.rota" "$conf/$1" || exit 1
      rehearsal_left_out "${3%% *}" "$3"
    }

    # append FILE LINE...: sed replaces a link to production's file with a copy.
    append() {
      file=$conf/$1
      shift
      [ ! -e "$file" ] || { sed -i '' "$file" && printf '%s\n' '' "$@" >>"$file"; } || exit 1
    }

    # Switches off what the sandbox cannot reach.
    isolate() {
      drop_sections seafile.conf 'commit_object_backend|fs_object_backend|block_backend|storage' 'object storage'
      drop_sections seafile.conf 'cluster|memcached|redis' 'cluster mode and the cache server'
      drop_sections seafevents.conf 'index files|seasearch' 'search index and server'
      drop_sections seafevents.conf 'redis|events publish' 'event publishing'
      drop_sections ccnet.conf 'ldap.*' 'LDAP and its users'
      if grep -qsE '^ENABLE_LDAP *= *True' "$conf/seahub_settings.py"; then rehearsal_left_out LDAP 'LDAP and its users'; fi
      if grep -qs '^CACHES' "$conf/seahub_settings.py"; then
        rehearsal_left_out cache "Seahub's cache server"
        append seahub_settings.py "CACHES = {name: {'BACKEND': 'django.core.cache.backends.locmem.LocMemCache'} for name in CACHES}"
      fi
      append seahub_settings.py 'ENABLE_LDAP = False' 'ENABLE_STORAGE_CLASSES = False'
      if grep -qsE '^SEAF_SERVER_STORAGE_TYPE=.*(s3|multiple)' "$conf/.env"; then rehearsal_left_out object 'object storage'; fi
      append .env SEAF_SERVER_STORAGE_TYPE=disk CACHE_PROVIDER=redis REDIS_HOST=127.0.0.1 REDIS_PORT=6379 REDIS_PASSWORD=
      for file in "$conf"/gunicorn.conf*; do
        [ ! -e "$file" ] || sed -i 's/^bind *=.*/bind = "127.0.0.1:8000"/' "$file" || exit 1
      done
    }

    case $command in
      needs)
        database=${databases%% *}
        rehearsal_check || exit 1
        [ "${1%%.*}" -lt 13 ] || command -v redis-server >/dev/null ||
          fail "a rehearsal of Seafile $1 needs the program redis-server on this node: install the package redis-server. Its service need not run"
        ;;
      backup) backup ;;
      restore)
        if [ "$type" = mysql ]; then
          export_database_variables
          port=$(ini_value seafile.conf port)
          : "${port:=${SEAFILE_MYSQL_DB_PORT:-3306}}"
          each_database restore_mysql "$1"
          printf '%s\n' '[client]' host=127.0.0.1 "port=$port" protocol=tcp user=rota_client password= >"$scratch/client.cnf" || exit 1
        else
          sqlite_files "$1/sqlite" | tee "$scratch/sqlite-files" | while IFS= read -r file; do
            database=$(readlink -m "$top/$file") rehearsal_load "$1/sqlite/$file" </dev/null || exit 1
          done || exit 1
        fi
        isolate
        ;;
      cache)
        [ "${1%%.*}" -lt 13 ] || pgrep -x redis-server >/dev/null || redis-server --bind 127.0.0.1 --save '' --dir /tmp --daemonize yes
        ;;
      schema)
        each_database rehearsal_schema
        [ "$type" = mysql ] || while IFS= read -r file; do
          database=$top/$file rehearsal_schema </dev/null || exit 1
        done <"$scratch/sqlite-files"
        ;;
      get)
        host=${1#*://}
        curl -fsS --noproxy '*' --max-time 60 -H "Host: ${host%%/*}" -H "X-Forwarded-Proto: ${1%%:*}" \
          "http://127.0.0.1:8000${host#"${host%%/*}"}$2"
        ;;
      *) fail "unknown command $command" ;;
    esac
  database-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # Dump and restore of PostgreSQL, MySQL and SQLite, for all recipes. A restore recognises the dump's format from its content.
    #
    # The caller defines fail, and sets:
    #   type            postgresql, mysql or sqlite
    #   database        name, connection string or file
    #   secret          PostgreSQL's password file or MySQL's option file
    #   client, dumper  MySQL's programs; optional
    #   label, opt_out  how messages name the database, and advice after a failed dump; optional
    # To connect in another way, it redefines the next five functions.

    postgresql_run() { PGPASSFILE=$secret PGAPPNAME=rota "$@" --dbname="$database"; }

    mysql_run() {
      program=$1
      shift
      [ "$program" != "${dumper:-mysqldump}" ] || set -- --loose-set-gtid-purged=OFF "$@"
      "$program" --defaults-extra-file="$secret" "$@"
    }

    sqlite_run() { sqlite3 -init /dev/null -batch -bail -cmd '.timeout 10000' "$@"; }

    # Copies the database, which may be in use, to $database.rota-copy.
    sqlite_snapshot() { sqlite_run "$database" ".backup \"$(printf %s "$database" | sed 's/["\\]/\\&/g').rota-copy\""; }

    # Runs a command that touches an SQLite file.
    as_owner() { "$@"; }

    # Runs the statements on standard input, and prints the rows.
    database_sql() {
      case $type in
        postgresql) postgresql_run psql -X -w -q -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -v SHOW_CONTEXT=never ;;
        mysql) mysql_server_sql --database="$database" ;;
        sqlite) as_owner ls "$database" >/dev/null && sqlite_run "$database" ;; # sqlite3 would create a missing file
      esac
    }

    mysql_server_sql() {
      mysql_run "${client:-mysql}" --default-character-set=utf8mb4 --batch --skip-column-names --binary-mode --local-infile=0 \
        --skip-reconnect --connect-timeout=10 "$@"
    }

    # database_check [OPTION]...: fails unless the schema can be dumped. Options are for the dump program.
    database_check() {
      case $type in
        postgresql) export_to /dev/null --schema-only "$@" ;;
        mysql) export_to /dev/null --no-data "$@" ;;
        sqlite) export_to /dev/null .schema ;;
      esac
    }

    # database_require_space DIRECTORY: fails if a dump cannot be expected to fit there. The directory need not exist.
    # Tables contain unused space, so only half their size is required: this catches a full disk, and guarantees nothing.
    database_require_space() {
      case $type in
        postgresql) query="SELECT div(coalesce(sum(pg_table_size(relid)), 0), 2048) FROM pg_stat_user_tables;" ;;
        mysql) query="SELECT coalesce(sum(data_length), 0) DIV 2048 FROM information_schema.tables WHERE table_schema = database();" ;;
        sqlite) query="SELECT page_count * page_size / 2048 FROM pragma_page_count, pragma_page_size;" ;;
      esac
      needed_kb=$(echo "$query" | database_sql) || fail "cannot query the size of $(database_label)"
      until [ -d "$1" ]; do set -- "$(dirname "$1")"; done
      available_kb=$(df -Pk "$1" | awk 'NR == 2 { print $4 } END { exit NR < 2 }') || fail "cannot determine the free space in $1"
      [ "$available_kb" -ge "$needed_kb" ] ||
        fail "$1 has $available_kb KB free, but the dump of $(database_label) needs at least $needed_kb KB; free some space"
    }

    # database_dump FILE [OPTION]...: FILE appears only when it is complete. SQLite is copied, or written as SQL with the option .dump.
    database_dump() (
      target=$1
      shift
      umask 077
      mkdir -p "$(dirname "$target")" || exit 1
      trap 'rm -f "$target.partial"' EXIT
      export_to "$target.partial" "$@"
      is_complete "$target.partial" || fail "the dump of $(database_label) is incomplete"
      mv "$target.partial" "$target"
    )

    # database_restore FILE [BEFORE [AFTER]]: replaces the database's content, so tables that a newer release added are dropped.
    # BEFORE and AFTER are SQL for the same server session. The table rota_restore (see restore.sh) is kept.
    database_restore() {
      require_dump "$1"
      "${type}_restore" "$1" "${2:-}" "${3:-}"
    }

    require_dump() {
      [ -s "$1" ] || fail "the backup has no dump of $(database_label)"
      # In dumps of Rota's first release, MySQL's option file could switch off all comments, the end marker among them.
      if [ "$type" != mysql ] || head -n 3 "$1" | grep -aq '^-- M'; then
        is_complete "$1" || fail "cannot restore $(database_label): $1 is incomplete"
      fi
    }

    database_label() { printf %s "${label:-the database $database}"; }

    starts_with() { head -c "${#2}" "$1" | grep -aqxF "$2"; }

    export_to() {
      problem=$(exec 2>&1 >"$1" && shift && "${type}_export" "$@") || fail "cannot dump $(database_label): $problem${opt_out:+. $opt_out}"
    }

    is_complete() {
      case $type in
        postgresql)
          if starts_with "$1" PGDMP; then
            pg_restore --file=/dev/null "$1"
          else
            tail -n 10 "$1" | grep -aq '^-- PostgreSQL database dump complete'
          fi
          ;;
        mysql) tail -n 1 "$1" | grep -aq '^-- Dump completed' ;;
        # sqlite3 dumps what it can read, which may be nothing, and exits with 0.
        sqlite) starts_with "$1" SQLite || { grep -aq '^CREATE TABLE' "$1" && [ "$(tail -n 1 "$1")" = 'COMMIT;' ]; } ;;
      esac
    }

    # PostgreSQL

    postgresql_export() { postgresql_run pg_dump "$@" --no-password --exclude-table=rota_restore; }

    # Lists what a restore drops, as (step, kind, name, owner). Members of extensions are not in the dump and stay.
    postgresql_objects="
      SELECT step, kind, (pg_identify_object(catalog, id, 0)).identity AS name, owner FROM (
        SELECT pg_class.tableoid, oid, relnamespace, relowner, step, kind FROM pg_class JOIN (VALUES ('v', 1, 'VIEW'), ('m', 2, 'MATERIALIZED VIEW'),
          ('f', 3, 'FOREIGN TABLE'), ('r', 4, 'TABLE'), ('p', 4, 'TABLE'), ('S', 5, 'SEQUENCE'), ('c', 7, 'TYPE')) k (code, step, kind)
          ON code = relkind::text AND relname <> 'rota_restore'
        UNION ALL SELECT tableoid, oid, pronamespace, proowner, 6, 'ROUTINE' FROM pg_proc
        UNION ALL SELECT tableoid, oid, typnamespace, typowner, 7, 'TYPE' FROM pg_type WHERE typtype IN ('d', 'e', 'r')
      ) o (catalog, id, namespace, owner, step, kind)
      WHERE namespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (current_schemas(false)))
        AND NOT EXISTS (SELECT FROM pg_depend WHERE deptype = 'e' AND objid IN (id, (SELECT reltype FROM pg_class WHERE oid = id)))"

    # Prints a dump as SQL. Schemas are not dropped, so they are not created again and keep their default privileges, which may be another role's.
    postgresql_statements() {
      if starts_with "$1" PGDMP; then
        contents=$(pg_restore --list "$1") || return
        printf '%s\n' "$contents" | sed -E '/^[0-9; ]+(SCHEMA|(ACL|COMMENT) - SCHEMA|DEFAULT ACL) /d' |
          pg_restore --use-list=/dev/stdin --file=- "$1"
      else
        LC_ALL=C sed -E '/^COPY .* FROM stdin;$/,/^\\\.$/b
          /^ALTER DEFAULT PRIVILEGES FOR ROLE .*;$/d'"
          s/^CREATE SCHEMA ([^']*);\$/DO 'BEGIN IF to_regnamespace(''\\1'') IS NULL THEN & END IF; END';/" "$1"
      fi
    }

    # One transaction, committed only if the whole dump was read. To skip the restore, BEFORE prints "restored" and quits.
    postgresql_restore() {
      # A plain dump holds the whole database. An archive holds some schemas, and nothing outside them may be dropped.
      if starts_with "$1" PGDMP; then dependents=RESTRICT; else dependents=CASCADE; fi
      problem=$(
        exec 2>&1
        {
          printf '%s\n' 'BEGIN;' "$2" "SET LOCAL lock_timeout = '60s'; SET LOCAL client_min_messages = error;
            SELECT format('DROP %s IF EXISTS %s $dependents', kind, string_agg(name, ', ')) FROM ($postgresql_objects) o
            GROUP BY step, kind ORDER BY step \\gexec"
          postgresql_statements "$1" && printf '%s\n' "$3" "COMMIT; RESET ALL; SELECT 'restored';"
          # Clients from version 17 on set a parameter that older servers reject.
        } | sed '1,50{/^SET transaction_timeout = 0;$/d;}' | database_sql | grep -x restored >/dev/null
      ) || fail "cannot restore $(database_label): $problem"
    }

    # MySQL and MariaDB

    mysql_export() {
      case " $* " in *" --lock-tables "*) ;; *) set -- --single-transaction "$@" ;; esac
      mysql_run "${dumper:-mysqldump}" --quick --default-character-set=utf8mb4 --comments --no-tablespaces --hex-blob \
        --ignore-table="$database.rota_restore" "$@" -- "$database"
    }

    # Not atomic, but it can be repeated.
    mysql_restore() {
      selected='' drops=''
      # A dump made with --add-drop-database needs no database, which an interrupted restore may have dropped.
      if ! head -n 50 "$1" | grep -aq '^CREATE DATABASE '; then
        selected=--database=$database
        drops=$(echo "SELECT concat('DROP ', if(table_type = 'VIEW', 'VIEW', 'TABLE'), ' \`', replace(table_name, '\`', '\`\`'), '\`;')
          FROM information_schema.tables WHERE table_schema = database() AND table_name <> 'rota_restore';" | database_sql) ||
          fail "cannot list the tables of $(database_label)"
      fi
      problem=$(
        exec 2>&1
        { printf '%s\n' "$2" 'SET foreign_key_checks = 0;' "$drops" && cat "$1" && printf '%s\n' "$3" "SELECT 'restored';"; } |
          mysql_server_sql ${selected:+"$selected"} | grep -x restored >/dev/null
      ) || fail "the restore of $(database_label) is incomplete; remove the cause and retry: $(printf '%s\n' "$problem" | grep -a '^ERROR' || printf %s "$problem")"
    }

    # SQLite

    sqlite_export() (
      if [ $# -gt 0 ]; then
        echo "$1" | database_sql
        exit
      fi
      trap 'as_owner rm -f "$database.rota-copy"' EXIT
      as_owner rm -f "$database.rota-copy" && sqlite_snapshot >&2 && sqlite_verify_copy && as_owner cat "$database.rota-copy"
    )

    sqlite_verify_copy() {
      verdict=$(sqlite_run "$database.rota-copy" 'PRAGMA integrity_check') || return
      [ "$verdict" = ok ] || { printf '%s\n' "$verdict" >&2 && false; }
    }

    # The new file is built beside the database, so a failure leaves the database unchanged.
    sqlite_restore() {
      (
        umask 077
        trap 'as_owner rm -f "$database.rota-copy"' EXIT
        as_owner rm -f "$database.rota-copy" "$database.rota-copy-journal" || exit
        if starts_with "$1" SQLite; then
          as_owner dd of="$database.rota-copy" bs=1M conv=fsync status=none <"$1" || exit
        else
          sqlite_run "$database.rota-copy" <"$1" || exit
        fi
        [ ! -e "$database" ] || as_owner chmod --reference="$database" "$database.rota-copy" || exit
        as_owner rm -f "$database-journal" "$database-wal" "$database-shm" &&
          as_owner mv -f "$database.rota-copy" "$database" && as_owner sync "$(dirname "$database")"
      ) || fail "cannot restore $(database_label)"
    }
  rehearsal-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # A private PostgreSQL, MariaDB or MySQL server for a rehearsal, and the schema listing of those and SQLite.
    #
    # The caller defines fail, sources database.sh first, and sets its variables and:
    #   copy    a directory for this database, directly in ${rehearsal.dir}; the same in every stage
    #   owner   who runs the server if the caller is root; optional, default nobody
    #
    # Outside the sandbox, with the caller's connection to production:
    #   rehearsal_check                  for `needs`: fails with the package to install if this node has no server program
    #   rehearsal_describe               for `backup`: records production's version, encoding, locale, settings and roles in $copy
    #   rehearsal_address HOST           for `backup`: makes HOST lead to the private server in the sandbox. HOST is a name, an address, the
    #                                    path of a socket, or PostgreSQL's socket directory
    # Inside the sandbox. These never use the caller's connection:
    #   rehearsal_start HOST PORT        starts the server and creates the database. Databases with the same type and PORT share a server
    #   rehearsal_listen HOST            adds a further socket; the server already listens on every address
    #   rehearsal_login USER PASSWORD    gives a MySQL user all privileges on the database. PostgreSQL has production's roles, and trusts them
    #   rehearsal_load DUMP              database_restore, in PostgreSQL as the role that made the dump
    #   rehearsal_sql                    database_sql, as the same role
    #   rehearsal_schema [STORE]         prints the listing for `schema`. STORE defaults to the type and the name of the database
    # Anywhere:
    #   rehearsal_left_out NAME TEXT     adds a line to the report
    #
    # SQLite needs no server: the functions use $database, which must be in one of the section's mounts.

    rehearsal_left_out() { printf 'fact: rehearsal.left_out.%s=%s\n' "$1" "$2"; }

    # A socket's directory belongs to the database's user, so an empty one is mounted over it.
    rehearsal_address() (
      socket=$(socket_path "$1" 0)
      case $type:$1 in
        sqlite:* | *: | *:localhost | *:127.* | *:::1) ;;
        *:/*)
          directory=$(readlink -m "${socket%/*}")
          case $directory in /tmp | /run) ;; *) echo "fact: rehearsal.mount.socket-$(short_name "$directory")=$directory" ;; esac
          ;;
        *) echo "fact: rehearsal.host.database-$(short_name "$1")=$1" ;;
      esac
    )

    rehearsal_check() (
      [ "$type" != sqlite ] || { command -v sqlite3 >/dev/null || fail "a rehearsal needs the program sqlite3: install the package sqlite3"; exit; }
      production_version
      "${type}_find_server"
    )

    rehearsal_describe() (
      [ "$type" != sqlite ] || exit 0
      production_version
      mkdir -p "$copy" && printf '%s\n' "$server_version" >"$copy/version" || exit 1
      "${type}_describe" || fail "cannot read the settings of $(database_label)"
    )

    rehearsal_start() (
      [ "$type" != sqlite ] || exit 0
      case $2 in '' | *[!0-9]*) fail "'$2' is not the port of a database server" ;; esac
      server_version=$(cat "$copy/version") && echo "$2" >"$copy/port" || exit 1
      use_copy
      "${type}_find_server"
      if [ ! -d "$sockets" ]; then
        mkdir -m 755 "$sockets" && mkdir -m 700 "$copy/server" || exit 1
        [ "$(id -u)" != 0 ] || { chmod 711 "$copy" && chown "${owner:-nobody}" "$sockets" "$copy/server"; } || exit 1
        as_server_owner test -w "$copy/server" ||
          fail "the user ${owner:-nobody}, who runs the private database server, cannot reach $copy: let all users search the directories above the agent's"
        "${type}_launch" >"$copy/server.log" 2>&1 </dev/null ||
          fail "the private server for $(database_label) does not start: $(tail -n 8 "$copy/server.log")"
      fi
      problem=$("${type}_create" 2>&1) || fail "cannot create the copy of $(database_label): $problem"
      own_version=$(server_version_query | database_sql) || exit 1
      [ "$(server_series "$own_version")" = "$(server_series "$server_version")" ] ||
        rehearsal_left_out "${type}_version" "Production's database server, $(server_series "$server_version"): the copy ran on $(server_series "$own_version")"
      [ ! -e "$copy/locale-differs" ] || rehearsal_left_out locale "The database's locale $(described collate), which this node lacks: the copy used C"
      rehearsal_listen "$1"
    )

    rehearsal_listen() (
      use_copy
      socket=$(socket_path "$1" "${copy_port:-}")
      [ -z "$socket" ] || { mkdir -p "$(readlink -m "${socket%/*}")" && ln -sfn "$copy_socket" "$socket"; } ||
        fail "cannot put the socket of $(database_label) at $socket in the sandbox"
    )

    rehearsal_login() (
      [ "$type" = mysql ] || exit 0
      use_copy
      # The client's message could quote the password.
      for from in % localhost; do
        account="$(mysql_literal "$1")@'$from'"
        printf '%s\n' "SET sql_mode = ''; CREATE USER IF NOT EXISTS $account; ALTER USER $account IDENTIFIED BY $(mysql_literal "$2");
          GRANT ALL ON * TO $account;"
      done | database_sql 2>/dev/null || fail "cannot create the user $1 in the copy of $(database_label)"
    )

    rehearsal_load() (
      use_copy
      database_restore "$1"
      case $type in
        postgresql) echo 'SET client_min_messages = error; ANALYZE;' | database_sql ;;
        # Views and triggers run as the user who defined them.
        mysql)
          # shellcheck disable=SC2016 # the backticks are MySQL's quotes
          LC_ALL=C sed -nE 's#^(/\*!|CREATE ).*DEFINER=(`[^`]*`@`[^`]*`).*#CREATE USER IF NOT EXISTS \2; GRANT ALL ON * TO \2;#p' "$1" | database_sql
          ;;
      esac
    )

    rehearsal_sql() (use_copy && database_sql)

    rehearsal_schema() (
      use_copy
      rows=$("${type}_schema_query" | database_sql) || fail "cannot read the schema of $(database_label)"
      [ -n "$rows" ] || fail "the copy of $(database_label) has no tables"
      printf '%s\n' "$rows" | STORE=${1:-$type ${database##*/}} awk -F '[|\t]' -v OFS='\t' '{ $1 = $1 OFS ENVIRON["STORE"]; print }'
    )

    # The rest is internal.

    short_name() { printf %s "$1" | cksum | cut -d ' ' -f 1; }

    server_version_query() { if [ "$type" = mysql ]; then echo 'SELECT version();'; else echo 'SHOW server_version;'; fi; }

    production_version() { server_version=$(server_version_query | database_sql) || fail "cannot query the version of $(database_label)"; }

    server_series() {
      case $type:$1 in
        postgresql:*) echo "PostgreSQL ${1%%[!0-9]*}" ;;
        *MariaDB*) echo "MariaDB $(echo "$1" | cut -d . -f 1,2)" ;;
        *) echo "MySQL $(echo "$1" | cut -d . -f 1,2)" ;;
      esac
    }

    described() { sed -n "s/^$1=//p" "$copy/settings"; }

    # Redirects the functions of database.sh to the private server. Its socket is in the sandbox's /tmp, and so does not exist outside.
    # shellcheck disable=SC2317 # called by database.sh
    use_copy() {
      [ "$type" != sqlite ] || return 0
      copy_port=$(cat "$copy/port") || fail "the private server for $(database_label) has not been started"
      database=$(described database) copy_role=$(described role) sockets=/tmp/rota-$type-$copy_port
      for name in $(env | sed -nE 's/^((PG|MYSQL_)[A-Z_]*)=.*/\1/p'); do unset "$name"; done
      if [ "$type" = mysql ]; then
        copy_socket=$sockets/socket
        client=$(command -v "${client:-mysql}" || command -v mariadb)
        mysql_run() { program=$1 && shift && "$program" --no-defaults --socket="$copy_socket" --user=rota_rehearsal --max-allowed-packet=1G "$@"; }
      else
        copy_socket=$sockets/.s.PGSQL.$copy_port
        postgresql_run() { PGHOST=$sockets PGPORT=$copy_port PGUSER=$copy_role PGDATABASE=$database "$@"; }
      fi
    }

    as_server_owner() {
      if [ "$(id -u)" = 0 ]; then set -- setpriv --reuid "${owner:-nobody}" --regid "$(id -g "${owner:-nobody}")" --clear-groups -- "$@"; fi
      (cd / && exec "$@")
    }

    # socket_path HOST PORT: prints nothing unless HOST is a path.
    socket_path() {
      case $type:$1 in
        postgresql:/*/.s.PGSQL.* | mysql:/*) printf '%s\n' "$1" ;;
        postgresql:/*) printf '%s\n' "$1/.s.PGSQL.$2" ;;
      esac
    }

    # A self-signed certificate serves clients that require encryption, but not those that verify the server.
    make_certificate() {
      [ "$(described tls)" = on ] && command -v openssl >/dev/null &&
        as_server_owner openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=localhost -keyout "$copy/server/key" -out "$copy/server/certificate"
    }

    # PostgreSQL

    # Sets $programs. Prefers production's major version, then the newest.
    postgresql_find_server() {
      major=${server_version%%[!0-9]*}
      on_path=$(command -v initdb) && on_path=$(dirname "$(readlink -f "$on_path")")
      for programs in "/usr/lib/postgresql/$major/bin" "/usr/pgsql-$major/bin" "$on_path" $(printf '%s\n' /usr/lib/postgresql/*/bin /usr/pgsql-*/bin | sort -rV); do
        [ -x "$programs/initdb" ] || continue
        # An older server may not understand the dump.
        [ "$("$programs/initdb" --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" -lt "$major" ] || return 0
      done
      fail "a rehearsal needs the server programs of PostgreSQL $major on this node: install the package postgresql-$major (RPM: postgresql$major-server)." \
        "Its service need not run"
    }

    postgresql_describe() {
      database_sql >"$copy/settings" <<'END' &&
    SELECT unnest(ARRAY['database=' || datname, 'role=' || current_user, 'encoding=' || pg_encoding_to_char(encoding), 'collate=' || datcollate,
      'ctype=' || datctype, 'tls=' || current_setting('ssl'), 'locks=' || current_setting('max_locks_per_transaction'),
      'provider=' || (to_jsonb(d) ->> 'datlocprovider'), 'locale=' || coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale')])
    FROM pg_database d WHERE datname = current_database();
    END
        database_sql >"$copy/setup.sql" <<'END'
    SELECT format('SELECT %L WHERE to_regrole(%L) IS NULL \gexec', format('CREATE ROLE %I LOGIN %s %s %s', rolname, CASE WHEN rolsuper THEN 'SUPERUSER' END,
      CASE WHEN rolcreatedb THEN 'CREATEDB' END, CASE WHEN NOT rolinherit THEN 'NOINHERIT' END), quote_ident(rolname)) FROM pg_roles WHERE rolname !~ '^pg_';
    SELECT format('GRANT %s TO %s;', roleid::regrole, member::regrole) FROM pg_auth_members WHERE member::regrole::text !~ '^pg_';
    SELECT format('ALTER DATABASE %I OWNER TO %s;', datname, datdba::regrole) FROM pg_database WHERE datname = current_database();
    SELECT format('GRANT CREATE ON DATABASE %I TO %I;', current_database(), rolname) FROM pg_roles
      WHERE rolname !~ '^pg_' AND has_database_privilege(oid, current_database(), 'CREATE');
    SELECT format('CREATE SCHEMA IF NOT EXISTS %1$I; ALTER SCHEMA %1$I OWNER TO %2$s; REVOKE CREATE ON SCHEMA %1$I FROM PUBLIC;', nspname, nspowner::regrole)
      FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)';
    SELECT format('GRANT %s ON SCHEMA %I TO %s;', privilege_type, nspname, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
      FROM pg_namespace, aclexplode(nspacl) WHERE nspname !~ '^(pg_|information_schema$)';
    SELECT format('SELECT %L FROM pg_available_extensions WHERE name = %L \gexec',
      format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s CASCADE', extname, extnamespace::regnamespace), extname) FROM pg_extension ORDER BY oid;
    SELECT format('SELECT set_config(%L, %L, false); ALTER DATABASE %I SET %1$I FROM CURRENT;', name, setting, current_database()) FROM pg_settings
      WHERE name IN ('search_path', 'default_text_search_config', 'standard_conforming_strings');
    END
    }

    postgresql_launch() {
      as_server_owner "$programs/initdb" --pgdata="$copy/server/data" --username=rota_rehearsal --auth=trust --no-sync --encoding=UTF8 --locale=C || return
      {
        echo "listen_addresses = '*'
          port = $copy_port
          unix_socket_directories = '$sockets'
          max_locks_per_transaction = $(described locks)
          dynamic_shared_memory_type = mmap
          fsync = off
          max_wal_size = 256MB
          logging_collector = off"
        if make_certificate >&2; then printf '%s\n' 'ssl = on' "ssl_key_file = '../key'" "ssl_cert_file = '../certificate'"; fi
      } | as_server_owner tee -a "$copy/server/data/postgresql.conf" >/dev/null || return
      echo 'host all all all trust' | as_server_owner tee -a "$copy/server/data/pg_hba.conf" >/dev/null &&
        as_server_owner "$programs/pg_ctl" start --pgdata="$copy/server/data" --wait --timeout=600
    }

    postgresql_create() (
      copy_role=rota_rehearsal
      case $(described provider) in
        i) provider="LOCALE_PROVIDER icu ICU_LOCALE :'locale'" ;;
        b) provider="LOCALE_PROVIDER builtin BUILTIN_LOCALE :'locale'" ;;
        *) provider= ;;
      esac
      # The database postgres exists from the start.
      printf '%s\n' "SELECT 'DROP DATABASE postgres' WHERE :'database' = 'postgres' \\gexec" \
        "CREATE DATABASE :\"database\" TEMPLATE template0 ENCODING :'encoding' LC_COLLATE :'collate' LC_CTYPE :'ctype' $provider;" >"$copy/create.sql"
      if ! postgresql_create_in "$(described collate)" "$(described ctype)"; then
        postgresql_create_in C C && touch "$copy/locale-differs" || exit 1
      fi
      database_sql <"$copy/setup.sql" >/dev/null
    )

    postgresql_create_in() {
      postgresql_run psql -X -w -q -v ON_ERROR_STOP=1 --dbname=template1 --file="$copy/create.sql" -v "database=$database" \
        -v "encoding=$(described encoding)" -v "locale=$(described locale)" -v "collate=$1" -v "ctype=$2"
    }

    postgresql_schema_query() {
      cat <<'END'
    WITH t AS (
      SELECT c.oid, CASE WHEN pg_table_is_visible(c.oid) THEN relname::text ELSE nspname || '.' || relname END AS name
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)' AND relname <> 'rota_restore')
    SELECT 'table|' || name FROM t
    UNION ALL SELECT concat_ws('|', 'column', name, attname, format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'not-null' ELSE 'null' END,
        CASE WHEN atthasdef OR attidentity <> '' THEN 'default' ELSE 'no-default' END)
      FROM t JOIN pg_attribute ON attrelid = t.oid WHERE attnum > 0 AND NOT attisdropped
    UNION ALL SELECT concat_ws('|', 'key', name, CASE WHEN indisprimary THEN 'primary' ELSE 'unique' END,
        (SELECT string_agg(coalesce(attname::text, '(expression)'), ',' ORDER BY place) FROM unnest(indkey::int2[]) WITH ORDINALITY k (number, place)
          LEFT JOIN pg_attribute ON attrelid = t.oid AND attnum = number WHERE place <= coalesce((to_jsonb(i) ->> 'indnkeyatts')::int, indnatts)))
      FROM t JOIN pg_index i ON indrelid = t.oid WHERE indisunique;
    END
    }

    # MySQL and MariaDB

    # Sets $daemon, and $installer for MariaDB. Each rejects collations and statements of the other.
    mysql_find_server() {
      PATH=$PATH:/usr/sbin:/usr/libexec
      case $server_version in
        *MariaDB*)
          { daemon=$(command -v mariadbd || command -v mysqld) && installer=$(command -v mariadb-install-db || command -v mysql_install_db); } ||
            fail "a rehearsal needs the server programs of MariaDB on this node: install the package mariadb-server. Its service need not run"
          ;;
        *)
          installer=
          { daemon=$(command -v mysqld) && ! "$daemon" --version | grep -q MariaDB; } ||
            fail "a rehearsal needs the server program of MySQL on this node: install the package mysql-server. Its service need not run"
          ;;
      esac
    }

    mysql_literal() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }

    # The options are those that decide whether a statement is accepted.
    mysql_describe() {
      echo "SELECT concat('database=', database()); SELECT concat('charset=', @@character_set_database); SELECT concat('collate=', @@collation_database);
        SHOW SESSION STATUS LIKE 'Ssl_cipher';" | database_sql >"$copy/settings" && sed -i 's/^Ssl_cipher\t..*/tls=on/' "$copy/settings" &&
        options=$(echo "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('sql_mode', 'character_set_server', 'collation_server', 'lower_case_table_names',
          'default_storage_engine', 'explicit_defaults_for_timestamp', 'innodb_default_row_format', 'innodb_file_per_table', 'innodb_page_size',
          'innodb_strict_mode', 'innodb_read_only_compressed', 'sql_require_primary_key', 'transaction_isolation');" | database_sql) &&
        printf '%s\n' "$options" | sed 's/^/loose-/; s/\t\(.*\)/="\1"/' >"$copy/options"
    }

    mysql_launch() {
      {
        printf '%s\n' '[mysqld]' "datadir=\"$copy/server/data\"" "tmpdir=\"$copy/server\"" "socket=$copy_socket" "pid-file=$sockets/pid" "port=$copy_port" \
          skip-name-resolve skip-log-bin max-allowed-packet=1G innodb-flush-log-at-trx-commit=0 innodb-doublewrite=0 loose-innodb-log-file-size=32M \
          loose-mysqlx=OFF secure-file-priv=
        cat "$copy/options"
        if make_certificate >&2; then printf '%s\n' "ssl-key=\"$copy/server/key\"" "ssl-cert=\"$copy/server/certificate\""; fi
      } | as_server_owner tee "$copy/server/my.cnf" >/dev/null || return
      set -- --defaults-file="$copy/server/my.cnf"
      if [ -n "$installer" ]; then
        as_server_owner "$installer" "$@" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve
      else
        as_server_owner "$daemon" "$@" --initialize-insecure
      fi || return
      # An account of its own, because the product may log in as root. The installer's accounts would hide those of rehearsal_login.
      printf '%s\n' 'CREATE USER rota_rehearsal@localhost;' 'GRANT ALL ON *.* TO rota_rehearsal@localhost WITH GRANT OPTION;' \
        "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';" | as_server_owner tee "$copy/server/init.sql" >/dev/null || return
      as_server_owner setsid "$daemon" "$@" --init-file="$copy/server/init.sql" &
      until echo 'SELECT 1;' | mysql_server_sql >/dev/null 2>&1; do
        [ -e "/proc/$!/cwd" ] || return 1
        sleep 0.1
      done
    }

    mysql_create() {
      echo "CREATE DATABASE \`$database\` CHARACTER SET $(described charset) COLLATE $(described collate);" | mysql_server_sql
    }

    mysql_schema_query() {
      cat <<'END'
    SET group_concat_max_len = 65536;
    SELECT 'table', table_name FROM information_schema.tables WHERE table_schema = database() AND table_type <> 'VIEW' AND table_name <> 'rota_restore';
    SELECT 'column', table_name, column_name, replace(column_type, '|', '/'), if(is_nullable = 'YES', 'null', 'not-null'),
        if(column_default <> 'NULL' OR lower(extra) REGEXP 'auto_increment|generated', 'default', 'no-default')
      FROM information_schema.columns WHERE table_schema = database() AND table_name <> 'rota_restore'
        AND table_name NOT IN (SELECT table_name FROM information_schema.tables WHERE table_schema = database() AND table_type = 'VIEW');
    SELECT 'key', table_name, if(index_name = 'PRIMARY', 'primary', 'unique'), group_concat(coalesce(column_name, '(expression)') ORDER BY seq_in_index)
      FROM information_schema.statistics WHERE table_schema = database() AND non_unique = 0 AND table_name <> 'rota_restore' GROUP BY table_name, index_name;
    END
    }

    # SQLite. An INTEGER column that is the whole primary key is filled automatically.

    sqlite_schema_query() {
      cat <<'END'
    WITH t AS (SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite!_%' ESCAPE '!')
    SELECT 'table|' || name FROM t
    UNION ALL SELECT 'column|' || t.name || '|' || c.name || '|' || coalesce(nullif(lower(c.type), ''), 'any') || '|'
        || CASE WHEN c."notnull" THEN 'not-null' ELSE 'null' END || '|'
        || CASE WHEN upper(c.dflt_value) <> 'NULL' OR c.hidden > 1
          OR (c.pk AND lower(c.type) = 'integer' AND (SELECT max(pk) FROM pragma_table_info(t.name)) = 1) THEN 'default' ELSE 'no-default' END
      FROM t, pragma_table_xinfo(t.name) c
    UNION ALL SELECT 'key|' || t.name || '|primary|' || (SELECT group_concat(name) FROM (SELECT name FROM pragma_table_info(t.name) WHERE pk ORDER BY pk))
      FROM t WHERE EXISTS (SELECT 1 FROM pragma_table_info(t.name) WHERE pk)
    UNION ALL SELECT 'key|' || t.name || '|unique|' || (SELECT group_concat(coalesce(name, '(expression)')) FROM pragma_index_info(i.name))
      FROM t, pragma_index_list(t.name) i WHERE i."unique" AND i.origin <> 'pk';
    END
    }
  mirror-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets scratch
    # Copies parts of an installation for a rehearsal, in the stage `backup`. Each appears at its own path in the sandbox. Links in a path are
    # resolved, so a directory that an installation links to needs a call of its own. Name a directory before those inside it.
    #
    # The caller defines fail, and sets scratch to ${rehearsal.dir}.
    #   mirror PATH [EXCLUDED]...   copies a directory or a file, if it exists. Excluded directories stay empty
    #   mirror_empty DIRECTORY      an empty directory with the same owner and mode
    #   mirror_entry PATH           copies an entry of a directory that is mirrored as empty; if it is a link, also what it leads to

    mirror() (
      [ -e "$1" ] || exit 0
      source=$(readlink -e -- "$1") && shift || exit 1
      mirror_locate "$source"
      # It came with its parent, unless it was excluded there.
      if [ -f "$location" ] || [ -n "$(ls -A "$location" 2>/dev/null)" ]; then exit 0; fi
      for excluded; do shift && set -- "$@" "$(readlink -m -- "$excluded")"; done
      mirror_tree "$source" "$location" "$@" "$(readlink -m "$scratch")" || fail "cannot copy $source for the rehearsal as $(id -un)"
    )

    mirror_empty() (
      [ -d "$1" ] || exit 0
      source=$(readlink -e -- "$1") || exit 1
      mirror_locate "$source"
      mirror_directory "$source" "$location" || fail "cannot create the copy of $source"
    )

    mirror_entry() (
      if [ -L "$1" ]; then
        mirror_locate "$(readlink -e -- "${1%/*}")"
        [ -L "$location/${1##*/}" ] || cp -P -- "$1" "$location/" || exit 1
      fi
      mirror "$@"
    )

    # Sets $location to the copy of a resolved path. A path outside all earlier ones becomes a new mount.
    mirror_locate() {
      touch "$scratch/mirrors" || exit 1
      number=1
      while IFS= read -r mounted; do
        case $1/ in "$mounted"/*) location=$scratch/mirror-$number${1#"$mounted"} && return ;; esac
        number=$((number + 1))
      done <"$scratch/mirrors"
      location=$scratch/mirror-$number
      printf '%s\n' "$1" >>"$scratch/mirrors" && printf 'fact: rehearsal.mount.mirror-%s=%s\n' "$number" "$1" || exit 1
    }

    # mirror_directory SOURCE TARGET: creates it, and missing parents, like their sources.
    mirror_directory() {
      [ ! -d "$2" ] || return 0
      mirror_directory "${1%/*}" "${2%/*}" && mkdir "$2" && chmod --reference="$1" "$2" && chmod u+rwx "$2" &&
        { [ "$(id -u)" != 0 ] || chown --reference="$1" "$2"; }
    }

    # mirror_tree SOURCE TARGET EXCLUDED...
    mirror_tree() (
      from=$1 to=$2 whole=yes
      shift 2
      for excluded; do
        [ "$excluded" != "$from" ] || { [ ! -d "$from" ] || mirror_directory "$from" "$to"; exit; }
        case $excluded in "$from"/*) whole= ;; esac
      done
      if [ ! -d "$from" ] || [ -L "$from" ] || { [ -n "$whole" ] && [ ! -e "$from/lost+found" ]; }; then
        mirror_directory "${from%/*}" "${to%/*}" && cp -aT -- "$from" "$to"
        exit
      fi
      mirror_directory "$from" "$to" && ls "$from" >/dev/null || exit 1
      for entry in "$from"/* "$from"/.[!.]* "$from"/..?*; do
        if [ -e "$entry" ] || [ -L "$entry" ]; then mirror_tree "$entry" "$to/${entry##*/}" "$@" "$from/lost+found" || exit 1; fi
      done
    )
  restore-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # Restores data that nodes share. All nodes restore at the same time: the first to claim the hop in the table rota_restore uses its
    # backup, and the others wait. Needs database.sh, and:
    #   restored   the unpacked backup
    #   hop, node  the ids of the hop and of this node

    # The current password may be newer than the backup, and an interrupted restore may have removed its file. Changes $secret.
    keep_secret() {
      saved_secret=$restored/$(basename "$(dirname "$secret")")/$(basename "$secret")
      if [ ! -s "$secret" ]; then
        secret=$saved_secret
      elif [ -f "$saved_secret" ]; then
        cp -p "$secret" "$saved_secret" || exit 1
        secret=$saved_secret
      fi
    }

    # Whether all in a directory can be copied and deleted; lost+found is the file system's, and a server that runs deletes files meanwhile.
    require_access() {
      # The exit status of the search is useless while files come and go.
      find / -prune -readable >/dev/null || { echo "error: cannot check access to $1: install GNU findutils"; exit 1; }
      other=$(find "$1/" -name lost+found ! -readable -prune -o \( -type d ! \( -readable -writable -executable \) -o -type f ! -readable \) \
        -exec test -e {} \; -print -quit 2>/dev/null)
      [ -z "$other" ] || { echo "error: $(id -un), who restores backups, cannot replace $other: give it to that user (chown, chmod), or move it away"; exit 1; }
    }

    require_replaceable() {
      # An empty parameter would be the root directory.
      case $1 in
        /?*) ;;
        *) echo "error: '$1' is not a directory that can be restored"; exit 1 ;;
      esac
      case $(readlink -m "$restored")/ in
        "$(readlink -m "$1")"/*) echo "error: $restored, where a backup is unpacked, is inside $1 and would be deleted with it: choose another location"; exit 1 ;;
      esac
      require_access "$1"
    }

    # restore_directory DIRECTORY SAVED: replaces only the content, as the directory may be a link or a mount. A marker tells other nodes.
    restore_directory() {
      directory=$1 saved=$2
      if [ ! -d "$restored" ] || [ ! -x "$restored" ]; then echo "error: $(id -un) cannot read the unpacked backup $restored"; exit 1; fi
      # Not every backup has every directory.
      if [ ! -d "$saved" ] || [ "$(cat "$directory/.rota-restore" 2>/dev/null)" = "$hop" ]; then return; fi
      require_replaceable "$directory"
      # A directory that is restored read-only could not be replaced by the next attempt.
      find "$saved/" -type d -readable ! -writable -exec chmod u+w {} + 2>/dev/null
      require_access "$saved"
      find "$saved/" -mindepth 2 -name lost+found ! -readable -prune -exec rmdir {} + 2>/dev/null
      echo "== $directory"
      find "$directory/" -name lost+found ! -readable -prune -o ! -type d -exec rm -f {} + || exit 1
      # Those on which something is mounted stay.
      find "$directory/" -mindepth 1 -readable -empty -delete 2>/dev/null
      find "$saved/" -mindepth 1 -maxdepth 1 -name lost+found ! -readable -prune -o -exec cp -a -t "$directory/" {} + &&
        sync -f "$directory" && echo "$hop" >"$directory/.rota-restore" || exit 1
    }

    restore_directories() { for one; do restore_directory "$one" "$restored/$(basename "$one")"; done; }

    claim() {
      case $type in
        postgresql) ignore='' conflict='ON CONFLICT DO NOTHING' quiet='SET client_min_messages = warning;' ;;
        *) ignore=IGNORE conflict='' quiet='' ;;
      esac
      echo "$quiet CREATE TABLE IF NOT EXISTS rota_restore (hop varchar(190) PRIMARY KEY, node varchar(190), done int);
        INSERT $ignore INTO rota_restore VALUES ('$hop', '$node', 0) $conflict;" | database_sql
    }

    claim_column() { echo "SELECT $1 FROM rota_restore WHERE hop = '$hop';" | database_sql; }

    # restore_once COMMAND...: returns when the command has succeeded on one node. After a failure, a waiting node takes over.
    restore_once() {
      announced=
      while :; do
        # PostgreSQL fails when two nodes create the table at the same moment.
        { claim || claim; } && claimant=$(claim_column node) && finished=$(claim_column 'done') || exit 1
        [ "$finished" != 1 ] || return 0
        [ "$claimant" != "$node" ] || break
        [ "$claimant" = "$announced" ] || echo "$claimant is restoring the database"
        announced=$claimant
        sleep 1
      done
      if ("$@") && echo "UPDATE rota_restore SET done = 1 WHERE hop = '$hop';" | database_sql; then return; fi
      echo "DELETE FROM rota_restore WHERE hop = '$hop' AND done = 0;" | database_sql
      exit 1
    }

    # remove_markers DIRECTORY...
    remove_markers() {
      for directory; do rm -f "$directory/.rota-restore"; done
      [ "$type" = sqlite ] || echo 'DROP TABLE IF EXISTS rota_restore;' | database_sql
    }
