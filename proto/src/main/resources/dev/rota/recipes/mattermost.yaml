# Mattermost, Team or Enterprise edition, one node or a high-availability cluster, installed from an archive or a package and run by systemd.
# deploy/doc/products/mattermost.md explains the checks.
format: 1
recipe: mattermost
about: Team chat; the nodes of a cluster share a database, which the server migrates when it starts.
version:
  scheme: dotted
  series: 2                             # 11.4.1 to 11.4.2 is a dot release, 11.4 to 11.5 an upgrade
  detect:
    # Asks the running server, because the program on disk may have been replaced.
    http: {get: "${url}/api/v4/config/client?format=old"}
    # 5.9.8 reports Version 5.9.0, so a BuildNumber of the same series decides. Newer releases have the id of a build job there.
    capture: '(?s)\A(?=.*"Version": ?"(\d+\.\d+))(?:.*"BuildNumber": ?"(?=\1\.\d+(?:-rc\d+)?")|.*"Version": ?")(?<version>\d[^"]*)"'
  data:
    run: [sh, "${script.data-version}", "${database}", "${database_name}", "${database_password}", "${state.dir}/migrations"]
    capture: '^data (?<version>[\d.]+)$'
newest: "11.10"
path:
  # Two versions may run side by side while they are at most one minor version apart; 11.4.1 and 11.4.2, or 11.3.2 and 11.4.2.
  rule: consecutive-for-soft
  by: series
  releases: ["4.10", "5.0", "5.1", "5.2", "5.3", "5.4", "5.5", "5.6", "5.7", "5.8", "5.9", "5.10", "5.11", "5.12", "5.13", "5.14", "5.15",
    "5.16", "5.17", "5.18", "5.19", "5.20", "5.21", "5.22", "5.23", "5.24", "5.25", "5.26", "5.27", "5.28", "5.29", "5.30", "5.31", "5.32",
    "5.33", "5.34", "5.35", "5.36", "5.37", "5.38", "5.39", "6.0", "6.1", "6.2", "6.3", "6.4", "6.5", "6.6", "6.7", "7.0", "7.1", "7.2",
    "7.3", "7.4", "7.5", "7.6", "7.7", "7.8", "7.9", "7.10", "8.0", "8.1", "9.0", "9.1", "9.2", "9.3", "9.4", "9.5", "9.6", "9.7", "9.8",
    "9.9", "9.10", "9.11", "10.0", "10.1", "10.2", "10.3", "10.4", "10.5", "10.6", "10.7", "10.8", "10.9", "10.10", "10.11", "10.12",
    "11.0", "11.1", "11.2", "11.3", "11.4", "11.5", "11.6", "11.7", "11.8", "11.9", "11.10", "11.11",
    "12.0", "12.1", "12.2"]             # those after `newest` are known only from Mattermost's schedule
  stepping_stones:
    # Migrations are kept compatible with the extended support release before, and with none older.
    - {via: "4.10", why: extended support releases cannot be skipped}
    - {via: "5.9", why: extended support releases cannot be skipped}
    - {via: "5.19", why: extended support releases cannot be skipped}
    - {via: "5.25", why: extended support releases cannot be skipped}
    - {via: "5.31", why: extended support releases cannot be skipped}
    - {via: "5.37", why: extended support releases cannot be skipped}
    - {via: "5.37.10", from: "5", to: ">=7", why: upgrades from 5.x to 7.x must go through 5.37.10}
    - {via: "6.3", why: extended support releases cannot be skipped}
    - {via: "7.1", why: extended support releases cannot be skipped}
    - {via: "7.8", why: extended support releases cannot be skipped}
    - {via: "8.1", why: extended support releases cannot be skipped}
    - {via: "9.5", why: extended support releases cannot be skipped}
    - {via: "9.11", why: extended support releases cannot be skipped}
    - {via: "10.5", why: extended support releases cannot be skipped}
    - {via: "10.11", why: extended support releases cannot be skipped}
    - {via: "11.7", why: extended support releases cannot be skipped}
  banned:
    - from: ">=10.11.17 <10.12"
      to: ">=10.12 <=11.7.2"
      why: the numbers of their database migrations collide
      instead: "11.7.3"
hazards:
  - {release: "5.36", when: {gossip: "off"}, why: "always uses gossip, which older nodes do not use when it is off"}
  - {release: "6.0", why: cannot run in one cluster with 5.x}
  - {release: "11.0", why: "rehashes each password at login, after which older releases refuse it"}
evidence:
  - {promised: "Mattermost's guide to high availability, on rolling upgrades", for: [soft]}
manual:
  - {release: "3.8", when: {proxy: nginx}, what: "change nginx's location for websockets as the notes of 3.8 show"}
  - {release: "5.33", when: {proxy: nginx}, what: "add proxy_http_version 1.1 to nginx's locations of Mattermost"}
# Consecutive releases may run side by side, unless the schema changes and the notes do not say that old nodes tolerate it. The notes list
# even releases that need no action, so missing notes prove nothing.
procedure: soft
# The server runs the SQL in the notes itself. The notes also contain statements that undo migrations.
notes: {schema_changes_need_permission: true, required: true, sql_run_by_product: true}
full_stop: {strategy: stop-all}
shared_data: true
releases:
  sources:
    - when: {enterprise: "(?i)true|yes|on"}
      github: mattermost/mattermost
      file: "https://releases.mattermost.com/{version}/mattermost-{version}-linux-{arch}.tar.gz"
      signature: "{file}.sig"
    - when: {enterprise: "(?i)false|no|off"}
      github: mattermost/mattermost
      file: "https://releases.mattermost.com/{version}/mattermost-team-{version}-linux-{arch}.tar.gz"
      signature: "{file}.sig"
  notes: ["https://raw.githubusercontent.com/mattermost/mattermost/HEAD/docs/main/administration-guide/upgrade/important-upgrade-notes.mdx"]
parameters:
  # Discovered.
  package: {default: "", about: The package that contains Mattermost; empty for an archive installation.}
  log: {default: "${root}/logs/mattermost.log", about: "The server's log, whose end is shown when start or verify fails."}
  config: {default: "", about: "The configuration file whose edits are tracked; discovered if it is config/config.json."}
  database_service: {default: "", about: "Under Compose: the service whose client programs dump the database; empty for those of the host."}
  # Optional.
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE."}
  skip: {default: "", about: "Absolute paths that are not backed up or restored, separated by spaces; under Compose, paths in the container."}
  restore_shared: {default: "", about: "Under Compose: paths in the container whose mounts are restored although other containers can write to them."}
  root: {default: /opt/mattermost, about: The installation directory.}
  user: {default: mattermost, about: Owner of the installation.}
  unit: {default: mattermost, about: "The systemd unit; its TimeoutStartSec bounds how long migrations may take."}
  url: {default: "http://127.0.0.1:8065", about: "The node's own address."}
  enterprise: {default: "true", about: "true for the Enterprise archive, false for the Team archive."}
  extra: {default: "", about: "Locally modified entries of the archive that an upgrade keeps, separated by spaces."}
  privileged_port: {default: "no", about: "yes when the server itself listens on a port below 1024; an existing capability is kept in any case."}
  data: {default: "${root}/data", about: "Directory of uploaded files; set it to the config directory to leave them out of the backup."}
  database: {default: postgres, about: "postgres, or mysql before 11.0."}
  database_name: {default: mattermost, about: "What to dump: for PostgreSQL a connection string without the password, such as 'host=127.0.0.1 user=mmuser dbname=mattermost', for MySQL a name."}
  database_password: {secret: false, default: "${root}/config/rota-dump.secret", about: "Password file of PostgreSQL, or option file of MySQL (a section [client] with user and password)."}
  check_database: {default: "yes", about: "no: skip checking the database's identity, privileges, version and size."}
  page: {default: "${url}/login", about: A page that must work before the node returns to service.}
  proxy: {default: "", about: "Program that is called with drain, drained, undrain or serves and the node's name. drained exits with 0 when the node is out of the proxy and idle, serves when it receives requests."}
  announce: {secret: true, default: "", about: "Incoming webhook that is notified before the service stops; empty for none."}
  cluster: {default: "no", about: "yes when high availability is switched on, with two nodes or more."}
  token: {secret: true, default: "", about: "Access token of a system administrator, to query the cluster's state and the running configuration."}
  test_token: {secret: true, default: "", about: "Access token of an account whose teams the smoke test lists."}
  test_user: {default: "", about: "Name or mail address with which the smoke test logs in; use one account for each node."}
  test_password: {secret: true, default: "", about: That account's password.}
  releases: {default: "${root}.rota/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "${root}.rota/reloads", about: Where a reload saves the plugins that it replaces.}
secrets:
  - {file: "${database_password}", each: '^(?:(?:[^\\:\n]|\\.)*+:){4}(?<value>.+)$'}
  - {file: "${database_password}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${root}/config/config.json", each: '"DataSource": *"(?:\w+://)?[^:"]*:(?<value>[^"]+)@'}
  - {file: "${root}/config/config.json", each: '"\w*(?:Password|Secret|SecretAccessKey|EncryptKey)": *"(?<value>(?:[^"\\]|\\.)++)"'}
member: "${node.name}"
members: none
compose: {images: '(^|/)mattermost((-[a-z]+)+-edition)?$', skip: "${skip}", restore_shared: "${restore_shared}"}
environment:
  ROTA_DATABASE_SERVICE: "${database_service}"
  ROTA_ROOT: "${root}"
  ROTA_UNIT: "${unit}"
  ROTA_PACKAGE: "${package}"
  ROTA_RELEASES: "${releases}"
  ROTA_SKIP: "${skip}"
  ROTA_SKIP_LIB: "${script.skip-lib}"
  ROTA_SKIP_LIST: "${state.dir}/.rota-skip"
  ROTA_COMMON: "${script.common}"
  ROTA_CAPABILITY: "${script.capability}"
  ROTA_SETTING_AWK: "${script.setting-awk}"
  ROTA_DATA_SOURCE_AWK: "${script.data-source-awk}"
  ROTA_REPLACE_LIB: "${script.replace-lib}"
  ROTA_RESTORE_LIB: "${script.restore-lib}"
  ROTA_CENSUS_LIB: "${script.census-lib}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_SETUP_LIB: "${script.setup-lib}"
  ROTA_TABLES_LIB: "${script.tables}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
discover: {run: [sh, "${script.layout}", discover, "${script.container}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey:
  run: [sh, -c, 'sh "$@"; shift 5; if [ -n "$ROTA_COMPOSE_SERVICE" ]; then exec sh "$0" survey; else exec sh "$@"; fi', "${script.container}",
        "${script.inventory}", "${database}", "${database_name}", "${database_password}", "${data}",
        "${script.installation}", survey, Mattermost, "${root}", bin, '(^|/)mattermost$', /mattermost/bin/mattermost]
  each: '^(?<name>\w+)=(?<value>.*)$'
health:
  - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
test_drained: true
smoke:
  - title: database and file store
    http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}
  - title: teams of the test account
    when: {test_token: .+}
    http: {get: "${url}/api/v4/users/me/teams", headers: {Authorization: "Bearer ${test_token}"}, expect: ['^\[']}
  - title: login of the test account
    when: {test_user: .+, test_password: .+}
    run: [sh, "${script.account}", login, "${state.dir}", "${url}"]
    env: {ROTA_USER: "${test_user}", ROTA_PASSWORD: "${test_password}", ROTA_LOGINS_LIB: "${script.logins-lib}"}
test_account:
  test: login of the test account
  create: {run: [sh, "${script.account}", create, "${state.dir}"]}
  remove: {run: [sh, "${script.account}", remove, "${state.dir}"]}
  # Mattermost records every login, and deletes those records only with the account.
  renew: 30d
# A plugin's id, the function that failed a request, or else the constant start of the message. The other parts name users and files.
# Clients cause the statuses 4xx and 501, failed WebSocket and TLS handshakes, and the errors of requests that they abandon.
error_log:
  file: "${log}"
  each: '^\{(?:"timestamp":"[^"]*",)?"level":"(?:error|critical|fatal|panic)"(?!.*(?:"http_code":(?:4\d\d|501)|"err_where":"connect"|broken pipe|context canceled))(?!(?=.*"source":"httpserver")(?!.*"msg":"http: panic))(?=(?:.*?"plugin_id":"(?<plugin>[\w.-]+)")?)(?:(?=.*"plugin_id":")|.*?"err_where":"(?<function>[A-Za-z][\w.]*)"|(?!.*"err_where":).*?"msg":"(?<error>http: panic|[A-Za-z][A-Za-z ''-]*))'
census:
  - title: plugins
    run: [sh, "${script.census}", plugins]
  - title: database
    when: {check_database: "(?i)(?!(no|false|off)$).*"}
    run: [sh, "${script.census}", database, "${database}"]
  - title: project
    when: {compose: .+}
    run: [sh, "${script.rota-compose}", census]
configuration:
  when: {compose: "", config: .+}
  files: ["${config}"]
  rewrites: true
  list: {run: [sh, -c, '. "$ROTA_COMMON"; echo "process=$(server_pid)"']}
  validate: {run: [sh, "${script.configuration}", validate, "${config}"]}
  status: {run: [sh, "${script.configuration}", status, "${config}", "${url}"], env: {TOKEN: "${token}"}}
doctor:
  - the parameters are valid
  - the running release and the free space are as expected
  - the database can be dumped
  - the token can read the cluster status
installed: "${root}"
while_stopped: [drain]
phases:
  stage:
    within: 30m
    do:
      - when: {package: .+}
        package: {do: stage, name: "${package}", to: "${root}.rota/staged"}
      - when: {package: ""}
        fetch: artifact
      - when: {package: "", compose: ""}
        unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
      - when: {compose: .+}
        compose: {do: stage}
  check:
    within: 12h                         # to archive many files
    estimate: 30s
    do:
      - title: the installation is not a container or a snap
        when: {compose: ""}
        run: [sh, "${script.installation}", check, Mattermost, "${root}", bin, '(^|/)mattermost$', /mattermost/bin/mattermost]
      - title: several nodes do not restore the same files
        when: {compose: .+, backup.shared: "", skip: '(?!.*/mattermost/data).*'}
        run: [sh, -c, 'echo "error: the nodes share their uploads: set the parameter skip to /mattermost/data on all of them"; exit 1']
      - when: {compose: .+}
        compose: {do: check}
      - title: the parameters are valid
        run: [sh, "${script.layout}", switches, "enterprise=${enterprise}", "cluster=${cluster}", "privileged_port=${privileged_port}", "check_database=${check_database}"]
      - title: the running release and the free space are as expected
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${root}", at_least: 1GB}
        within: 30s
      # A rollback to a release outside the catalogue has no phase stage.
      - when: {package: .+, artifact.file: ""}
        package: {do: stage, name: "${package}", to: "${root}.rota/staged"}
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release can replace this installation
        when: {compose: ""}
        run: [sh, "${script.layout}", check, "${release.version}", "${extra}", "${user}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release has the expected version and edition
        run: [sh, "${script.edition}", "${release.version}", "${enterprise}"]
        expect: ['^Version: ${release.version}(\.0)*$']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the agent can grant access to a privileged port
        when: {compose: "", privileged_port: "(?i)yes|true|on"}
        run: [sh, -c, '[ "$(id -u)" = 0 ] || { echo "error: setcap needs an agent that runs as root"; exit 1; }']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      # Releases up to 5.36 also have bin/platform.
      - title: the unit starts a program that the new release has
        when: {compose: ""}
        run: [sh, "${script.layout}", unit, "${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: systemd gives migrations an hour (TimeoutStartSec)
        when: {compose: ""}
        run: [systemctl, "--property=Type,TimeoutStartUSec", show, "${unit}"]
        reject: ['Type=notify\s(?s:.*)TimeoutStartUSec=\d+(ms|s|min)\b', 'TimeoutStartUSec=\d+(ms|s|min)\b(?s:.*)Type=notify']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the database can be dumped
        run: [sh, "${script.database}", check, "${database}", "${database_name}", "${database_password}", "${release.version}"]
      - title: no other role's object prevents the restore
        when: {hop.restore: .+}
        run: [sh, "${script.database}", restorable, "${database}", "${database_name}", "${database_password}"]
      - title: there is space to keep the current database
        when: {hop.restore: .+, check_database: "(?i)(?!(no|false|off)$).*"}
        run: [sh, "${script.database}", space, "${database}", "${database_name}", "${database_password}", "${backup.dir}"]
      - title: the database is the server's, and can be migrated and restored
        when: {check_database: "(?i)(?!(no|false|off)$).*"}
        run: [sh, "${script.preflight}", "${database}", "${database_name}", "${database_password}", "${url}", "${release.version}", "${release.previous}"]
      - title: the release accepts the settings
        when: {release.version: '(1[1-9]|[2-9]\d)(\..*)?'}
        run: [sh, "${script.settings}", start, "${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the server reaches its database and its files
        http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}
      - title: the token can read the cluster status
        http:
          get: "${url}/api/v4/cluster/status"
          headers: {Authorization: "Bearer ${token}"}
          expect: ['"config_hash"']
        when: {cluster: "(?i)yes|true|on"}
      # A proxy may consider a healthy node dead; draining another would then remove two. A node that was drained on purpose is exempt.
      - title: the proxy sends requests to the node
        wait: true
        unless: [{run: [sh, -c, '[ -z "$0" ] || "$0" drained "$1"', "${proxy}", "${node.name}"]}]
        until: [{run: ["${proxy}", serves, "${node.name}"]}]
        every: 500ms
        within: 30s
      - title: copy the release before the stop
        when: {compose: "", package: ""}
        run: [sh, "${script.install}", "${root}", "${releases}", "${release.previous}", "${release.version}", "${extra}", "${user}", "${privileged_port}", prepare]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${root}/config", "${root}/plugins", "${data}"]
      - title: archive files before the stop
        when: {compose: ""}
        archive: {paths: ["${root}/plugins", "${data}", "${state.dir}/.rota-skip"], to: "${backup.precopy}"}
      - title: archive volumes before the stop
        when: {compose: .+}
        archive: {paths: ["${state.dir}/compose/volumes/*"], to: "${backup.precopy}"}
    undo:
      - remove: {paths: ["${backup.precopy}", "${root}.rota/prepared"]}
  announce:
    within: 1m
    do:
      - title: notify the users
        http:
          post: "${announce}"
          body: '{"text": "The chat is upgraded to ${release.version} now."}'
          headers: {Content-Type: application/json}
        # A stopped server cannot deliver the message.
        unless: [{run: [sh, -c, '[ -z "$WEBHOOK" ] || ! $${1:+sh $ROTA_COMPOSE} curl -sS --max-time 10 -o /dev/null "$0"', "${url}", "${compose}"], env: {WEBHOOK: "${announce}"}}]
  backup:
    stopped: true                       # in a full stop, so that the backup misses no write
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.database}", dump, "${database}", "${database_name}", "${database_password}", "${root}.rota/dump"]
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${root}/config", "${root}/plugins", "${data}"]
      - title: archive database, configuration, plugins and files
        when: {compose: ""}
        archive: {paths: ["${root}.rota/dump", "${root}/config", "${root}/plugins", "${data}", "${state.dir}/.rota-skip"], to: "${backup.dir}/mattermost.tar.zst"}
      - when: {compose: .+}
        compose: {do: volumes}
      - title: archive database and volumes
        when: {compose: .+}
        archive: {paths: ["${root}.rota/dump", "${state.dir}/compose/volumes/*"], to: "${backup.dir}/mattermost.tar.zst"}
      - remove: {paths: ["${root}.rota/dump"]}
  drain:
    within: 5m
    do:
      - title: take the node out of the proxy
        run: ["${proxy}", drain, "${node.name}"]
        unless: [{run: [test, -z, "${proxy}"]}]
        until: [{run: ["${proxy}", drained, "${node.name}"]}]
  stop:
    within: 5m
    do:
      - when: {compose: .+}
        compose: {do: stop}
        until: [{compose: stopped}]
        every: 500ms
      # By its full path, or started by hand from its directory; not another installation on the same host.
      - when: {compose: ""}
        service: {unit: "${unit}", do: stop}
        until: [{process: {command: '^${root}/bin/(mattermost|platform)( |$)|^(\./)?bin/(mattermost|platform)( |$)', runs: false}}]
        every: 200ms
        within: 3m
  install:
    within: 15m
    do:
      - title: record the program's capability
        when: {package: .+}
        run: [sh, "${script.capability}", save, "${privileged_port}"]
      - when: {package: .+}
        package: {do: install, name: "${package}"}
      - title: restore the program's capability
        when: {package: .+}
        run: [sh, "${script.capability}", grant]
      # Keeps configuration, data, plugins and local additions.
      - title: replace the program files
        when: {compose: "", package: ""}
        run: [sh, "${script.install}", "${root}", "${releases}", "${release.previous}", "${release.version}", "${extra}", "${user}", "${privileged_port}"]
      - when: {compose: .+}
        compose: {do: install}
  start:
    within: 75m
    do:
      # The first node answers only after it has migrated the database.
      - title: start the server
        when: {compose: ""}
        run: [sh, "${script.service}", start]
        log: "${log}"
        alive: [{run: [sh, "${script.service}", alive]}]
        until:
          - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
          - {version: "${release.version}"}
        stalled: 5m
        every: 1s
        within: 70m
      - when: {compose: .+}
        compose: {do: start}
        alive: [{compose: alive}]
        until:
          - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
          - {version: "${release.version}"}
        stalled: 5m
        every: 1s
        within: 70m
  verify:
    within: 5m
    do:
      - title: the new release answers, with its database and its files
        run: [sh, "${script.service}", active]
        log: "${log}"
        until:
          - {version: "${release.version}"}
          - {http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}}
        every: 1s
        within: 2m
      - title: the login page works
        http: {get: "${page}"}
        unless: [{run: [sh, "${script.service}", headless]}]
  undrain:
    within: 5m
    do:
      - when: {compose: .+}
        compose: {do: unfence}
      - title: return the node to the proxy
        run: ["${proxy}", undrain, "${node.name}"]
        unless: [{run: [test, -z, "${proxy}"]}]
        until: [{run: ["${proxy}", serves, "${node.name}"]}]
        every: 500ms
        within: 3m
  cleanup:
    within: 15m
    do:
      # The hashes differ for as long as the versions do.
      - title: the nodes agree on their configuration
        wait: true
        when: {cluster: "(?i)yes|true|on"}
        until:
          - http:
              get: "${url}/api/v4/cluster/status"
              headers: {Authorization: "Bearer ${token}"}
              expect: ['"config_hash"(?s:.*)"config_hash"'] # a node that has lost the others sees one
              reject: ['"config_hash": ?"([^"]*)"(?s:.*)"config_hash": ?"(?!\1")']
        every: 1s
        within: 5m
      - remove: {paths: ["${releases}"], keep: 2}
      - remove: {paths: ["${root}.rota/kept"], keep: 1}
      - when: {package: .+}
        package: {do: clean, name: "${package}", keep: 2}
      - when: {compose: .+}
        compose: {do: clean}
      - remove: {paths: ["${root}.rota/staged", "${root}.rota/prepared"]}
      - title: remove the restore markers
        when: {hop.restore: .+}
        run: [sh, "${script.database}", forget, "${database}", "${database_name}", "${database_password}"]
rollback:
  # Only after a full stop, while no node runs.
  restore:
    within: 12h
    do:
      - remove: {paths: ["${root}.rota/restored"]} # left by an earlier attempt
      - title: unpack the backup
        when: {compose: ""}
        restore: {from: "${backup.dir}/mattermost.tar.zst", to: "${root}.rota/restored", against: ["${root}/plugins", "${data}"]}
      - title: unpack the backup of the volumes
        when: {compose: .+}
        restore: {from: "${backup.dir}/mattermost.tar.zst", to: "${root}.rota/restored", against: ["${state.dir}/compose/volumes/*"]}
      - title: restore configuration, plugins and files
        when: {compose: ""}
        run: [sh, "${script.files}", "${root}.rota/restored", "${root}", "${data}", "${database_password}"]
      - when: {compose: .+}
        compose: {do: restore, from: "${root}.rota/restored"}
      # The files have been moved to replaced.dir too, so no second backup is needed.
      - title: keep the current database, once for all nodes
        run: [sh, "${script.database}", keep, "${database}", "${database_name}", "${database_password}", "${hop.id}", "${node.name}"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
      - title: restore the database, once for all nodes
        run: [sh, "${script.database}", restore, "${database}", "${database_name}", "${database_password}", "${root}.rota/restored/dump", "${hop.id}", "${script.claim}"]
      - remove: {paths: ["${root}.rota/restored"]}
setup:
  list: {run: [sh, "${script.setup}", list, "${database}", "${database_name}", "${database_password}", "${data}", "${log}"]}
  prepare: {run: [sh, "${script.setup}", prepare, "${database}", "${database_name}", "${database_password}"]}
# The copy is at the installation's own paths. It runs without systemd, with the running server's environment.
rehearsal:
  left_out:
    - uploaded files
    - clustering, search indexes, LDAP, mail and push notifications
    - the systemd unit, TLS, and a package's own scripts
  needs: [{run: [sh, "${script.rehearsal}", needs, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}]
  stage:
    within: 30m
    do:
      - when: {package: .+}
        package: {do: stage, name: "${package}", to: "${rehearsal.dir}/packages/${release.version}"}
      - title: find the release in the package
        when: {package: .+}
        run: [sh, "${script.rehearsal}", link, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${release.version}"]
      - when: {package: ""}
        fetch: artifact
      - when: {package: ""}
        unpack: {from: "${artifact.file}", to: "${rehearsal.dir}/releases/${release.version}"}
  backup:
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.database}", dump, "${database}", "${database_name}", "${database_password}", "${backup.dir}/dump"]
      - title: copy the installation without uploaded files
        run: [sh, "${script.rehearsal}", backup, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${data}"]
  restore:
    within: 12h
    do:
      - title: restore the database
        run: [sh, "${script.rehearsal}", restore, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]
      # With this directory, the installation does not save the old release for a rollback.
      - title: prepare the installation
        run: [mkdir, -p, "${rehearsal.dir}/releases/${release.previous}"]
  schema: {title: list the schema, run: [sh, "${script.rehearsal}", schema, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  migrate:
    within: 15m
    do:
      - title: the release has the expected version and edition
        run: [sh, "${script.edition}", "${release.version}", "${enterprise}"]
        env: {ROTA_PACKAGE: "", ROTA_RELEASES: "${rehearsal.dir}/releases"}
        expect: ['^Version: ${release.version}(\.0)*$']
      - title: replace the program files
        run: [sh, "${script.install}", "${root}", "${rehearsal.dir}/releases", "${release.previous}", "${release.version}", "${extra}", "${user}", "no"]
        env: {ROTA_CAPABILITY: /dev/null}
  start:
    within: 75m
    do:
      - title: start the server, which migrates the database
        service:
          start: [sh, "${script.rehearsal}", serve, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${user}"]
          pid: "${rehearsal.dir}/server.pid"
          log: "${rehearsal.dir}/server.log"
        alive: [{run: [sh, "${script.rehearsal}", alive, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}]
        until: [{http: {get: "http://127.0.0.1:8065/api/v4/system/ping", expect: ['"status": ?"OK"']}}]
        every: 500ms
  verify:
    within: 5m
    do:
      - title: the new release reaches its database and its files
        http: {get: "http://127.0.0.1:8065/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}
      - title: the login page works
        http: {get: "http://127.0.0.1:8065/login"}
        unless: [{file: "${rehearsal.dir}/headless"}]
  stop:
    within: 5m
    do:
      - service: {stop: "${rehearsal.dir}/server.pid"}
  previous:
    within: 15m
    do:
      - title: keep a copy of ${release.previous}
        run: [cp, -a, "${root}/.", "${rehearsal.dir}/previous"]
        unless: [{file: "${rehearsal.dir}/previous"}]
      - title: start ${release.previous}
        service:
          start: [sh, "${script.rehearsal}", serve, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${user}", "8065", "${rehearsal.dir}/previous"]
          pid: "${rehearsal.dir}/server.pid"
          log: "${rehearsal.dir}/server.log"
        alive: [{run: [sh, "${script.rehearsal}", alive, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", server]}]
        until: [{http: {get: "http://127.0.0.1:8065/api/v4/system/ping", expect: ['"status": ?"OK"']}}]
        every: 500ms
      - title: sign up and log in with the old release
        run: [sh, "${script.rehearsal}", account, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "8065", "8065"]
  rows: {title: list the rows, run: [sh, "${script.rehearsal}", rows, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  census: {title: take the census, run: [sh, "${script.rehearsal}", census, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  errors: {title: list the logged errors, run: [sh, "${script.rehearsal}", errors, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  mixed:
    within: 15m
    do:
      - title: start ${release.version} beside it
        service:
          start: [sh, "${script.rehearsal}", serve, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${user}", "8066"]
          pid: "${rehearsal.dir}/second.pid"
          log: "${rehearsal.dir}/second.log"
        alive: [{run: [sh, "${script.rehearsal}", alive, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", second]}]
        until: [{http: {get: "http://127.0.0.1:8066/api/v4/system/ping", expect: ['"status": ?"OK"']}}]
        every: 500ms
      - title: sign up with the new release, and log in with the old one
        run: [sh, "${script.rehearsal}", account, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "8066", "8065"]
      - title: sign up with the old release, and log in with the new one
        run: [sh, "${script.rehearsal}", account, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "8065", "8066"]
# A plugin's artifact is its published bundle (tar.gz). A cluster distributes bundles itself, so the first node's turn changes all nodes
# and the other turns verify that.
modules:
  noun: plugin
  list:
    run: [sh, "${script.plugins}", list, "${url}", "${root}", "${reloads}/none", "${module.names}", "${artifact.file}"]
    env: {TOKEN: "${token}"}
    expect: ['^done$']
    each: '^plugin (?<name>\S+) loaded=(?<loaded>\S*) installed=(?<installed>\S*) offered=(?<offered>\S*)$'
  phases:
    stage:
      within: 10m
      do:
        - fetch: artifact
    check:
      within: 1m
      do:
        - title: the server accepts plugin bundles
          run: [sh, "${script.settings}", uploads]
        - title: the server lists its plugins and is healthy
          run: [sh, "${script.plugins}", list, "${url}", "${root}", "${reloads}/none", "${module.names}", "${artifact.file}"]
          env: {TOKEN: "${token}"}
          expect: ['^done$']
          until: [{http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}}]
    install:
      within: 5m
      do:
        - title: save the running plugins
          run: [sh, "${script.plugins}", keep, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", ""]
          env: {TOKEN: "${token}"}
    reload:
      within: 5m
      do:
        # The server unpacks a bundle, stops the old version and starts the new one.
        - title: upload the new bundles
          run: [sh, "${script.plugins}", load, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
          env: {TOKEN: "${token}"}
    verify:
      within: 2m
      do:
        - title: the new versions run
          run: [sh, "${script.plugins}", prove, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
          env: {TOKEN: "${token}"}
    cleanup:
      within: 1m
      do:
        - remove: {paths: ["${reloads}"], keep: 3}
  rollback:
    install:
      within: 1m
      do:
        - title: the old bundles exist
          run: [sh, "${script.plugins}", kept, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", ""]
    reload:
      within: 5m
      do:
        - title: upload the old bundles
          run: [sh, "${script.plugins}", load, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${reloads}/${rollout.id}/bundles.tar.gz"]
          env: {TOKEN: "${token}"}
    verify:
      within: 2m
      do:
        - title: the old versions run
          run: [sh, "${script.plugins}", prove, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${reloads}/${rollout.id}/bundles.tar.gz"]
          env: {TOKEN: "${token}"}
scripts:
  replace-lib: {file: lib/replace.sh}
  restore-lib: {file: lib/restore.sh}
  skip-lib: {file: lib/skip.sh}
  account: {file: mattermost/account.sh}
  common: {file: mattermost/common.sh}
  container: {file: mattermost/container.sh}
  configuration: {file: mattermost/configuration.sh}
  layout: {file: mattermost/layout.sh}
  preflight: {file: mattermost/preflight.sh}
  settings: {file: mattermost/settings.sh}
  service: {file: mattermost/service.sh}
  capability: {file: mattermost/capability.sh}
  setting-awk: {file: mattermost/setting.awk}
  data-source-awk: {file: mattermost/data-source.awk}
  installation: {file: lib/installation.sh}
  install: {file: mattermost/install.sh}
  files: {file: mattermost/files.sh}
  database: {file: mattermost/database.sh}
  inventory: {file: mattermost/inventory.sh}
  tables: {file: mattermost/tables.sh}
  claim: {file: mattermost/claim.sql}
  edition: {file: mattermost/edition.sh}
  plugins: {file: mattermost/plugins.sh}
  rehearsal: {file: mattermost/rehearsal.sh}
  data-version: {file: mattermost/data-version.sh}
  census: {file: mattermost/census.sh}
  logins-lib: {file: lib/logins.sh}
  census-lib: {file: lib/census.sh}
  database-lib: {file: lib/database.sh}
  setup-lib: {file: lib/setup.sh}
  setup: {file: mattermost/setup.sh}
  rehearsal-lib: {file: lib/rehearsal.sh}
  mirror-lib: {file: lib/mirror.sh}
