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
      - 'if [ -n "$1" ]; then exec sh "$2" -fsS --max-time 10 "$1/api2/server-info/"; fi; pgrep -x "seaf-[s]erver" >/dev/null && readlink "$0"'
      - "${top}/seafile-server-latest"
      - "${url}"
      - "${script.curl}"
    capture: '(?:"version": ?"|server-)(?<version>\d+(?:\.\d+)+)'
newest: "13.0"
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
  - {change: upgrade, when: {runs_in: host}, what: "install the Python libraries that the notes of the new release list, on every node"}
  - {release: "5.0", due: end, what: "remove the parameter conf from the agents' configuration: 5.0 moved the files to the directory conf"}
  - {release: "7.1", when: {seafdav: "yes"}, what: "forward seafdav's path to http://127.0.0.1:8080 in the proxy: seafdav no longer supports FastCGI"}
  - {release: "13.0", what: "leave [database] in seafile.conf and DATABASES in seahub_settings.py until the rollout has ended, although the notes say to remove them: the old release and the upgrade still read them"}
  - {release: "11.0", when: {proxy: "yes"}, what: "add CSRF_TRUSTED_ORIGINS with the address clients use to seahub_settings.py, or logging in may fail"}
  - {release: "11.0", when: {ldap: "yes"}, what: "move the LDAP settings to seahub_settings.py, as the notes of 11.0 say"}
  - {release: "11.0", when: {ldap: "yes"}, due: end, what: "run seafile-server-latest/migrate_ldapusers.py with python3 on one node now: LDAP users are unknown until then"}
  - {change: upgrade, when: {edition: pro}, due: end, what: "rebuild the search index on the backend, if the notes ask for it"}
releases:
  notes: ["https://raw.githubusercontent.com/haiwen/seafile-admin-docs/HEAD/manual/upgrade/upgrade_notes_for_{major}.{minor}.x.md"]
parameters:
  top: {default: /opt/seafile, about: "Directory of the packages, of conf, seafile-data and seahub-data."}
  user: {default: seafile, about: Owner of seafile-data; Seafile's scripts refuse any other user.}
  package: {default: seafile-server, about: "seafile-server, or seafile-pro-server for the professional edition."}
  web: {default: seahub.sh, about: "seahub.sh, or seafile-background-tasks.sh on the backend node of a cluster."}
  role: {default: frontend, about: "frontend or backend; it follows from the parameter web."}
  unit: {default: "", about: "The systemd unit of the server, such as seafile; empty: its scripts are called."}
  web_unit: {default: "", about: "The systemd unit of the web part, such as seahub."}
  url: {default: "http://127.0.0.1:8000", about: "The node's own web address; empty on a backend node."}
  host: {default: "", about: "The host name to request at url, if ALLOWED_HOSTS does not have the one in url."}
  conf: {default: "${top}/conf", about: "Directory of the configuration; before 5.0 the directory ccnet."}
  libraries: {default: "${top}/seafile-data", about: "Directory of the libraries to back up; set it to the path of conf to omit them."}
  search_index: {default: "${conf}", about: "Set it to the path of pro-data to back up the Professional search index; otherwise rebuild the index after a restore."}
  web_config: {default: /etc/nginx/sites-enabled /etc/nginx/conf.d /etc/apache2/sites-enabled /etc/httpd/conf.d, about: "Where a web server on this host has its configuration, separated by spaces."}
  databases: {default: ccnet_db seafile_db seahub_db, about: "Databases to dump, separated by spaces, with 11.0 also sdoc_db if there is one; empty with SQLite."}
  dump: {default: mysqldump, about: "mysqldump or mariadb-dump."}
  client: {default: mysql, about: "mysql or mariadb, which reads the schema and restores dumps."}
  dump_options: {default: "${top}/conf/rota-dump.cnf", about: "Option file of both: a section [client] with user and password. Without this file, Seafile's own login and databases are used."}
  releases: {default: "/var/lib/rota-seafile/releases", about: Where releases are unpacked before they are installed.}
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE."}
  database_service: {default: "", about: "Under Compose: the service whose client programs dump the databases; empty for those of the host."}
  skip: {default: "", about: "Absolute paths that are not backed up or restored, separated by spaces; under Compose, paths in the container."}
  restore_shared: {default: "", about: "Under Compose: paths in the container whose mounts are restored although other containers can write to them."}
  work: {default: "${top}", about: "Where the directory rota is made, for dumps and unpacked backups."}
  test_token: {secret: true, default: "", about: "API token of an account whose libraries the smoke test lists."}
  test_user: {default: "", about: "With test_token and test_password: the account as which the smoke test first logs in."}
  test_password: {secret: true, default: "", about: That account's password.}
  balancer: {default: "", about: "URL of haproxy's statistics page with administration enabled, or its admin socket; empty: the node is not drained."}
  balancer_authorization: {secret: true, default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_backend: {default: seafile, about: haproxy's backend with the frontend nodes.}
  balancer_server: {default: "${node.name}", about: The node's name in that backend.}
secrets:
  - {file: "${dump_options}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/seafile.conf", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/.env", each: '^(?:export +)?\w*(?:PASSWORD|PRIVATE_KEY|SECRET_KEY)=(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${conf}/seahub_settings.py", each: '(?:PASSWORD|SECRET_KEY)["'']? *[:=] *(["''])(?<value>(?:\\.|(?!\1).)++)\1'}
discover:
  run: [sh, "${script.discover}", "${top}", "${web}", "${script.container}", "${conf}", "${url}", "${dump_options}", "${state.dir}"]
  each: '^(?<name>\w+)=(?<value>.*)$'
survey:
  run: [sh, -c, 'case $1 in seafile-server) echo edition=community ;; seafile-pro-server) echo edition=pro ;; esac; shift;
          sh "$@"; shift 8;
          if [ -n "$ROTA_COMPOSE_SERVICE" ]; then exec sh "$0" survey; else echo runs_in=host; exec sh "$@"; fi', "${script.container}", "${package}",
        "${script.inventory}", "${client}", "${dump_options}", "${databases}", "${top}", "${conf}", "${libraries}", "${search_index}",
        "${script.installation}", survey, Seafile, "${top}", seafile-server-latest/seafile.sh, "seaf-[s]erver", /scripts/enterpoint.sh]
  each: '^(?<name>\w+)=(?<value>.*)$'
user: "${user}"
member: "${node.name}"
members: none
roles: [{name: frontend}, {name: backend}]
compose: {images: '(^|/)seafile(-pro)?-mc$', skip: "${skip}", restore_shared: "${restore_shared}"}
environment:
  ROTA_REFUSALS: "${state.dir}/refused-logins"
  ROTA_DATABASE_SERVICE: "${database_service}"
  ROTA_RELEASES: "${releases}"
  ROTA_HOST: "${host}"
  ROTA_SKIP: "${skip}"
  ROTA_SKIP_LIB: "${script.skip-lib}"
  ROTA_SKIP_LIST: "${state.dir}/.rota-skip"
  ROTA_REPLACE_LIB: "${script.replace-lib}"
  ROTA_CENSUS_LIB: "${script.census-lib}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_SETUP_LIB: "${script.setup-lib}"
  ROTA_TABLES_LIB: "${script.tables}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
  ROTA_RESTORE_LIB: "${script.restore-lib}"
  ROTA_SETTINGS_LIB: "${script.settings-lib}"
  ROTA_SCHEMA_LIB: "${script.schema-lib}"
  ROTA_STATEMENTS_AWK: "${script.statements}"
health:
  - {process: {command: '(^|/)seaf-server( |$)'}}
  - {process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}
  - {run: [sh, -c, '[ -z "$0" ] || exec sh "$1" -fsS --max-time 10 -o /dev/null "$0/api2/ping/"', "${url}", "${script.curl}"]}
test_drained: true
smoke:
  - title: login page
    when: {url: .+}
    run: [sh, "${script.curl}", -fsS, --max-time, "9", -o, /dev/null, "${url}/accounts/login/"]
  - title: libraries of the test account
    when: {url: .+, test_token: .+}
    run: [sh, "${script.account}", test, "${script.curl}", "${url}"]
    env: {ROTA_TOKEN: "${test_token}", ROTA_USER: "${test_user}", ROTA_PASSWORD: "${test_password}", ROTA_LOGINS_LIB: "${script.logins-lib}"}
test_account:
  test: libraries of the test account
  when: {url: .+}
  create: {run: [sh, "${script.account}", create, "${script.curl}", "${url}", "${top}", "${script.account-py}"]}
  remove: {run: [sh, "${script.account}", remove, "${script.curl}", "${url}", "${top}", "${script.account-py}"]}
# Django logs every answer with a status of 5xx. This takes the name of the API and the class of the exception, because messages and paths
# name users and files. Seahub's own entries also report wrong passwords and bad requests, and an aborted upload is an UnreadablePostError.
error_log:
  file: "${top}/logs/seahub.log"
  each: '^\[?\d{4}-\S+ \S+ \[ERROR\] django\.request:\d+ \w+ (?!.*+(?:\n(?!\[?\d{4}-).*+){0,300}?\n[\w.]*UnreadablePostError)(?<error>[A-Za-z ]+): (?:(?:/[\w-]+)?/api(?:2|/v2\.1)/(?<api>[a-z][a-z-]*)/)?.*+(?:\nTraceback .*+(?:\n .*+)*+\n(?:\w+\.)*+(?<exception>\w+)|(?!\nTraceback ))'
census:
  - title: databases
    run: [sh, "${script.census}", "${client}", "${dump_options}", "${databases}", "${top}"]
  - title: project
    when: {compose: .+}
    run: [sh, "${script.rota-compose}", census]
configuration:
  when: {compose: ""}
  files: ["${conf}/{ccnet,seafile,seafdav,seafevents}.conf", "${conf}/{seahub_settings,gunicorn.conf}.py"]
  startup_files: ["${conf}/.env"]
  rewrites: true
  list: {run: [sh, "${script.configuration}", list]}
  validate: {run: [sh, "${script.configuration}", validate]}
  status: {run: [sh, "${script.configuration}", status, "${conf}"]}
doctor:
  - the running release is as expected, and there is room
  - the databases can be dumped
installed: "${top}/seafile-server-latest"
while_stopped: refuse                   # the upgrade SQL must be checked before it runs
phases:
  stage:
    within: 30m
    do:
      - fetch: artifact
      - when: {compose: ""}
        unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
      - when: {compose: .+}
        compose: {do: stage}
  check:
    within: 12h                         # to archive many files
    estimate: 30s
    do:
      - title: the installation is not a container or a snap
        when: {compose: ""}
        run: [sh, "${script.installation}", check, Seafile, "${top}", seafile-server-latest/seafile.sh, "seaf-[s]erver", /scripts/enterpoint.sh]
      - title: the scripts' prerequisites are met
        when: {compose: ""}
        run: [sh, "${script.needs}", "${top}", "${conf}", "${databases}", "${release.previous}", "${release.version}", "${web_config}", "${package}"]
      - title: there is one node
        when: {compose: .+, backup.shared: ""}
        run: [sh, -c, 'echo "error: under Compose, Seafile can have only one node"; exit 1']
      - when: {compose: .+}
        compose: {do: check}
      - title: the service has the variables that the release needs
        when: {compose: .+}
        run: [sh, "${script.container}", check, "${conf}", "${release.previous}", "${release.version}"]
      - title: the image has the expected release
        when: {compose: .+}
        run: [sh, "${script.container}", extract, "${release.version}", "${package}", "${releases}/${release.version}/${package}-${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the running release is as expected, and there is room
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${top}", at_least: 1GB}
        within: 30s
      - title: the backup can be restored
        when: {compose: ""}
        run: [sh, "${script.backups}", check, "", "", "", "${work}/rota/restored", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
        unless: [{run: [sh, -c, '[ -z "$0" ] || [ "$1" = "soft minor-upgrade.sh" ]', "${hop.backup}${hop.restore}", "${hop.mode} ${hop.migrations}"]}]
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
      - title: copy the package before the stop
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/.rota-prepared"}
        unless: [{run: [sh, -c, 'printf "%s\n" "$0" "$1" | sort -C -V', "${release.version}", "${release.previous}"]}]
      - title: record which artifact the copy came from
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${top}/.rota-prepared/.rota-artifact"}
        unless: [{run: [sh, -c, 'printf "%s\n" "$0" "$1" | sort -C -V', "${release.version}", "${release.previous}"]}]
      - title: reinstall the old package before the stop, if its artifact is unknown
        when: {compose: "", hop.restore: .+}
        run: [sh, "${script.reinstall}", "${releases}/${release.version}", "${top}", "${package}-${release.version}"]
        unless: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
      - title: archive files before the stop
        when: {compose: ""}
        archive: {paths: ["${top}/seahub-data", "${search_index}", "${libraries}", "${state.dir}/.rota-skip"], to: "${backup.precopy}"}
        unless: [{run: [test, "${hop.mode} ${hop.migrations}", "=", soft minor-upgrade.sh]}]
      - title: archive volumes before the stop
        when: {compose: .+}
        archive: {paths: ["${state.dir}/compose/volumes/*"], to: "${backup.precopy}"}
    undo:
      - remove: {paths: ["${backup.precopy}", "${top}/.rota-prepared", "${top}/.rota-previous"]}
  backup:
    stopped: true                       # in a full stop, so that a rollback loses no earlier write
    within: 12h
    do:
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
      # The databases before the files: libraries may be newer than what the databases know of them, never older.
      - title: dump the databases
        run: [sh, "${script.backups}", dump, "${dump}", "${dump_options}", "${databases}", "${work}"]
      - title: archive databases, configuration and libraries
        when: {compose: ""}
        archive: {paths: ["${work}/rota/dump", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}", "${state.dir}/.rota-skip"], to: "${backup.dir}/seafile.tar.zst"}
        unless: [{run: [test, "${hop.mode} ${hop.migrations}", "=", soft minor-upgrade.sh]}]
      # A maintenance release does not touch the libraries, the other nodes keep writing to them, and only a full stop's backup is restored.
      - title: archive databases and configuration
        when: {compose: ""}
        archive: {paths: ["${work}/rota/dump", "${conf}", "${state.dir}/.rota-skip"], to: "${backup.dir}/seafile.tar.zst"}
        unless: [{run: [test, "${hop.mode} ${hop.migrations}", "!=", soft minor-upgrade.sh]}]
      - when: {compose: .+}
        compose: {do: volumes}
      - title: archive databases and volumes
        when: {compose: .+}
        archive: {paths: ["${work}/rota/dump", "${state.dir}/compose/volumes/*"], to: "${backup.dir}/seafile.tar.zst"}
      - remove: {paths: ["${work}/rota/dump"]}
  drain:
    within: 5m
    do:
      # The manual steps come after check, and the release notes advise deleting settings too early.
      - title: the scripts' prerequisites are still met
        when: {compose: ""}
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
      - when: {compose: .+}
        compose: {do: stop}
        until: [{compose: stopped}]
        every: 500ms
      - title: stop the unit of the web part, so that nothing starts it again
        service: {unit: "${web_unit}", do: stop}
        unless: [{run: [test, -z, "${web_unit}"]}]
      - title: stop the unit of the server
        service: {unit: "${unit}", do: stop}
        unless: [{run: [test, -z, "${unit}"]}]
      - title: stop the web part
        when: {compose: ""}
        run: ["${top}/seafile-server-latest/${web}", stop]
        exit: any
        unless: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks', runs: false}}]
        until: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks', runs: false}}]
        every: 200ms
        within: 2m
      # The script always exits with 0, does not wait, and stops every Seafile on the host.
      - title: stop the server
        when: {compose: ""}
        run: ["${top}/seafile-server-latest/seafile.sh", stop]
        exit: any
        unless: [{process: {command: '(^|/)(seaf-server|seafile-controller|fileserver -F)( |$)|seafevents\.main|seafile-monitor\.sh|wsgidav\.server\.server_cli', runs: false}}]
        until: [{process: {command: '(^|/)(seaf-server|seafile-controller|fileserver -F)( |$)|seafevents\.main|seafile-monitor\.sh|wsgidav\.server\.server_cli', runs: false}}]
        every: 200ms
        within: 2m
  install:
    within: 15m
    do:
      - when: {compose: .+}
        compose: {do: install}
      - title: copy the package, unless it is prepared
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/.rota-prepared"}
        unless: [{run: [cmp, -s, "${releases}/${release.version}/.rota-artifact", "${top}/.rota-prepared/.rota-artifact"]}]
      - title: record which artifact the package came from
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${top}/.rota-prepared/.rota-artifact"}
      - title: give the package its name
        when: {compose: ""}
        run: [sh, "${script.rename}", "${top}", "${package}-${release.version}"]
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
        when: {compose: ""}
        run: [sh, "${script.migrations}", "${top}", "${package}-${release.version}", "${hop.migrations}", "migrations.${hop.id}", "${conf}"]
        env: {SEAFILE_SKIP_DB_UPGRADE: "1"}
        reject: ['\[ERROR\]']
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  start:
    within: 10m
    do:
      - when: {compose: .+}
        compose: {do: start}
        alive: [{compose: alive}]
        until: [{version: "${release.version}"}]
        every: 1s
      - title: start the unit of the server
        service: {unit: "${unit}", do: start}
        unless: [{run: [test, -z, "${unit}"]}]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the unit of the web part
        service: {unit: "${web_unit}", do: start}
        unless: [{run: [test, -z, "${web_unit}"]}]
        until: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}]
        every: 500ms
        within: 5m
      # The script also exits with 0 if the server is already running.
      - title: start the server
        when: {compose: ""}
        run: [sh, "${script.start}", "${top}", seafile.sh, "${web}"]
        expect: [Seafile server started]
        reject: ['is running, pid']
        unless: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      # The script returns after five seconds, when Seahub may still be loading, and may yet fail.
      - title: start the web part
        when: {compose: "", web_unit: ""}
        run: [sh, "${script.start}", "${top}", "${web}"]
        exit: [0, 1]                    # 1 also if it is already running
        reject: ['failed to start', 'server not running']
        log: "${top}/logs/seahub.log"
        unless: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}, {version: "${release.version}"}]
        alive: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}]
        until: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}, {version: "${release.version}"}]
        every: 500ms
        within: 5m
      - title: the web part answers in its unit
        when: {web_unit: .+}
        wait: true
        alive: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}]
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 5m
  verify:
    within: 5m
    do:
      - title: the new release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 2m
      - title: the link points at the new release
        when: {compose: ""}
        wait: true
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
        within: 1s
      # The API's ping and version answer without rendering a page. A redirect, as to single sign-on, is accepted but not followed.
      - title: the login page answers
        when: {url: .+}
        run: [sh, "${script.curl}", -fsS, --max-time, "20", --retry, "3", --retry-delay, "1", -o, /dev/null, "${url}/accounts/login/"]
        log: "${top}/logs/seahub.log"
  undrain:
    within: 5m
    do:
      - when: {compose: .+}
        compose: {do: unfence}
      - title: return the node to the balancer
        when: {balancer: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${balancer_backend}", server: "${balancer_server}", do: ready}
  cleanup:
    within: 15m
    do:
      # Installed packages are kept for rollback.
      - remove: {paths: ["${releases}"], keep: 2}
      - when: {compose: .+}
        compose: {do: clean}
      - remove: {paths: ["${top}/.rota-prepared", "${top}/.rota-previous"]}
      - title: remove the restore markers
        run: [sh, "${script.backups}", forget, "${client}", "${dump_options}", "${databases}", "", "", "", "${conf}", "${top}/seahub-data", "${search_index}", "${libraries}"]
rollback:
  install:
    within: 15m
    do:
      - when: {compose: .+}
        compose: {do: install}
      - title: unpack the old package, if it is gone
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/${package}-${release.version}", to: "${top}/${package}-${release.version}"}
        unless: [{file: "${top}/${package}-${release.version}/seafile.sh"}]
      - title: reinstall the old package, if its artifact is unknown
        when: {compose: ""}
        run: [sh, "${script.reinstall}", "${releases}/${release.version}", "${top}", "${package}-${release.version}"]
      - title: point the links at the old release
        when: {compose: ""}
        run: [sh, -c, 'cd "$0/upgrade" && yes "" | ./minor-upgrade.sh', "${top}/${package}-${release.version}"]
        unless: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
        until: [{link: "${top}/seafile-server-latest", to: "${package}-${release.version}"}]
  restore:
    within: 12h
    do:
      # Restoring one node would replace data that the others use. hop.migrations is empty only when a whole rollout is rolled back.
      - title: the whole rollout is rolled back, because all nodes share the databases (rota plan --rollback-of)
        run: [test, -z, "${hop.migrations}"]
      - remove: {paths: ["${work}/rota/restored"]} # left by an earlier attempt
      - when: {compose: ""}
        restore: {from: "${backup.dir}/seafile.tar.zst", to: "${work}/rota/restored", against: ["${top}/seahub-data", "${search_index}", "${libraries}"]}
      - when: {compose: .+}
        restore: {from: "${backup.dir}/seafile.tar.zst", to: "${work}/rota/restored", against: ["${state.dir}/compose/volumes/*"]}
      # The databases are dumped to replaced.dir, and the files are moved there, so no second backup is needed.
      - title: restore databases, configuration and libraries
        when: {compose: ""}
        run:
          - sh
          - "${script.backups}"
          - restore
          - "${client}"
          - "${dump_options}"
          - "${databases}"
          - "${work}/rota/restored"
          - "${hop.id}"
          - "${node.name}"
          - "${conf}"
          - "${top}/seahub-data"
          - "${search_index}"
          - "${libraries}"
        env: {ROTA_REPLACED_DIR: "${replaced.dir}", ROTA_DUMPER: "${dump}"}
      - title: restore the databases
        when: {compose: .+}
        run: [sh, "${script.backups}", restore, "${client}", "${dump_options}", "${databases}", "${work}/rota/restored", "${hop.id}", "${node.name}"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}", ROTA_DUMPER: "${dump}"}
      - when: {compose: .+}
        compose: {do: restore, from: "${work}/rota/restored"}
      - title: print how to check the libraries
        when: {compose: ""}
        run: [echo, "the backup is restored. When the server runs, check the libraries with ${top}/seafile-server-latest/seaf-fsck.sh. Professional edition: rebuild the search index unless pro-data was in the backup (search_index)"]
      - remove: {paths: ["${work}/rota/restored"]}
setup:
  list: {run: [sh, "${script.setup}", list, "${client}", "${dump_options}", "${databases}", "${top}", "${conf}", "${libraries}", "${unit}", "${web_unit}"]}
  prepare: {run: [sh, "${script.setup}", prepare, "${client}", "${dump_options}", "${databases}", "${top}", "${conf}", "${libraries}", "${unit}", "${web_unit}"]}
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
        run: [sh, "${script.rehearsal}", backup, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${hop.migrations}"]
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
        run: [sh, "${script.start}", "${top}", seafile.sh]
        log: "${top}/logs/seafile.log"
        expect: [Seafile server started]
        until: [{process: {command: '(^|/)seaf-server( |$)', runs: true}}]
        within: 3m
      - title: start the web part
        run: [sh, "${script.start}", "${top}", "${web}"]
        log: "${top}/logs/seahub.log"
        alive: [{process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}}]
        until:
          - process: {command: 'gunicorn:? .*seahub|seafevents\.background_tasks'}
          - run: [sh, -c, '[ -z "$0" ] || curl -sS --noproxy "*" --max-time 10 -o /dev/null http://127.0.0.1:8000/api2/ping/', "${url}"]
        every: 500ms
        within: 5m
  verify:
    within: 5m
    do:
      - title: the new release answers
        when: {url: .+}
        run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /api2/server-info/]
        expect: ['"version": ?"${release.version}[."]']
        log: "${top}/logs/seahub.log"
      - title: the login page answers
        when: {url: .+}
        run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /accounts/login/]
        log: "${top}/logs/seahub.log"
      - title: write and read through the new release
        when: {hop.migrations: 'minor-upgrade\.sh', url: .+}
        run: [sh, "${script.rehearsal}", new, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}"]
        log: "${top}/logs/seahub.log"
  stop:
    within: 5m
    do:
      - title: stop the web part and the server
        run: [sh, -c, '"$0/$1" stop; "$0/seafile.sh" stop', "${top}/seafile-server-latest", "${web}"]
        exit: any
        until: [{process: {command: '(^|/)(seaf-server|seafile-controller|fileserver -F)( |$)|seafevents\.main|seafile-monitor\.sh|wsgidav\.server\.server_cli|gunicorn:? .*seahub|seafevents\.background_tasks', runs: false}}]
        every: 200ms
  previous:
    within: 10m
    do:
      - title: start the old release
        when: {hop.migrations: 'minor-upgrade\.sh', url: .+}
        run: [sh, "${script.rehearsal}", previous, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${release.previous}", "${package}", "${web}"]
        log: "${top}/logs/seahub.log"
        until:
          - run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /api2/server-info/]
            expect: ['"version": ?"${release.previous}[."]']
          - run: [sh, "${script.rehearsal}", get, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", /accounts/login/]
        every: 500ms
        within: 3m
      - title: write and read through the old release
        when: {hop.migrations: 'minor-upgrade\.sh', url: .+}
        run: [sh, "${script.rehearsal}", old, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}"]
        log: "${top}/logs/seahub.log"
  mixed:
    within: 15m
    do:
      - title: write and read through both releases
        when: {hop.migrations: 'minor-upgrade\.sh', url: .+}
        run: [sh, "${script.rehearsal}", mixed, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}", "${url}", "${package}-${release.version}"]
  census: {title: take the census, run: [sh, "${script.rehearsal}", census, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}"]}
  errors: {title: list the logged errors, run: [sh, "${script.rehearsal}", errors, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}"]}
  rows: {title: list the rows, run: [sh, "${script.rehearsal}", rows, "${rehearsal.dir}", "${top}", "${conf}", "${client}", "${dump_options}", "${databases}"]}
scripts:
  replace-lib: {file: lib/replace.sh}
  skip-lib: {file: lib/skip.sh}
  rename: |
    # sh rename TOP PACKAGE. A package of that name, from an earlier attempt, is deleted after the outage.
    cd "$1" && { [ ! -e "$2" ] || { rm -rf .rota-previous && mv -T "$2" .rota-previous; }; } && mv -T .rota-prepared "$2" && sync .
  account: {file: seafile/account.sh}
  account-py: {file: seafile/account.py}
  container: {file: seafile/container.sh}
  curl: |
    [ -z "${ROTA_HOST:-}" ] || set -- -H "Host: $ROTA_HOST" "$@"
    if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then exec sh "$ROTA_COMPOSE" curl "$@"; fi
    exec curl "$@"
  configuration: {file: seafile/configuration.sh}
  discover: {file: seafile/discover.sh}
  start: |
    # sh start TOP SCRIPT [WEB]. Seafile's manual keeps the Python libraries in python-venv.
    [ "${3:-}" != seafile-background-tasks.sh ] || export CLUSTER_MODE=backend
    PATH=$1/python-venv/bin:$PATH exec "$1/seafile-server-latest/$2" start
  needs: {file: seafile/needs.sh}
  migrations: {file: seafile/migrations.sh}
  backups: {file: seafile/backups.sh}
  inventory: {file: seafile/inventory.sh}
  tables: {file: seafile/tables.sh}
  reinstall: {file: seafile/reinstall.sh}
  preflight: {file: seafile/preflight.sh}
  statements: {file: seafile/statements.awk}
  settings-lib: {file: seafile/settings.sh}
  schema-lib: {file: seafile/schema.sh}
  installation: {file: lib/installation.sh}
  rehearsal: {file: seafile/rehearsal.sh}
  census: {file: seafile/census.sh}
  logins-lib: {file: lib/logins.sh}
  census-lib: {file: lib/census.sh}
  database-lib: {file: lib/database.sh}
  setup-lib: {file: lib/setup.sh}
  setup: {file: seafile/setup.sh}
  rehearsal-lib: {file: lib/rehearsal.sh}
  mirror-lib: {file: lib/mirror.sh}
  restore-lib: {file: lib/restore.sh}
