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
path:
  # Two versions may run side by side while they are at most one minor version apart; 11.4.1 and 11.4.2, or 11.3.2 and 11.4.2.
  rule: consecutive-for-soft
  by: series
  releases: ["4.10", "5.0", "5.1", "5.2", "5.3", "5.4", "5.5", "5.6", "5.7", "5.8", "5.9", "5.10", "5.11", "5.12", "5.13", "5.14", "5.15",
    "5.16", "5.17", "5.18", "5.19", "5.20", "5.21", "5.22", "5.23", "5.24", "5.25", "5.26", "5.27", "5.28", "5.29", "5.30", "5.31", "5.32",
    "5.33", "5.34", "5.35", "5.36", "5.37", "5.38", "5.39", "6.0", "6.1", "6.2", "6.3", "6.4", "6.5", "6.6", "6.7", "7.0", "7.1", "7.2",
    "7.3", "7.4", "7.5", "7.6", "7.7", "7.8", "7.9", "7.10", "8.0", "8.1", "9.0", "9.1", "9.2", "9.3", "9.4", "9.5", "9.6", "9.7", "9.8",
    "9.9", "9.10", "9.11", "10.0", "10.1", "10.2", "10.3", "10.4", "10.5", "10.6", "10.7", "10.8", "10.9", "10.10", "10.11", "10.12",
    "11.0", "11.1", "11.2", "11.3", "11.4", "11.5", "11.6", "11.7", "11.8", "11.9", "11.10"]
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
parameters:
  # Discovered.
  package: {default: "", about: The package that contains Mattermost; empty for an archive installation.}
  log: {default: "${root}/logs/mattermost.log", about: "The server's log, whose end is shown when start or verify fails."}
  # Optional.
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
  token: {secret: true, default: "", about: "Access token of a system administrator, to query the cluster's state."}
  releases: {default: "${root}.rota/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "${root}.rota/reloads", about: Where a reload saves the plugins that it replaces.}
secrets:
  - {file: "${database_password}", each: '^(?:(?:[^\\:\n]|\\.)*+:){4}(?<value>.+)$'}
  - {file: "${database_password}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${root}/config/config.json", each: '"DataSource": *"(?:\w+://)?[^:"]*:(?<value>[^"]+)@'}
  - {file: "${root}/config/config.json", each: '"\w*(?:Password|Secret|SecretAccessKey|EncryptKey)": *"(?<value>(?:[^"\\]|\\.)++)"'}
member: "${node.name}"
members: none
environment:
  ROTA_ROOT: "${root}"
  ROTA_UNIT: "${unit}"
  ROTA_PACKAGE: "${package}"
  ROTA_RELEASES: "${releases}"
  ROTA_COMMON: "${script.common}"
  ROTA_CAPABILITY: "${script.capability}"
  ROTA_SETTING_AWK: "${script.setting-awk}"
  ROTA_DATA_SOURCE_AWK: "${script.data-source-awk}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
discover: {run: [sh, "${script.layout}", discover], each: '^(?<name>\w+)=(?<value>.*)$'}
survey:
  run: [sh, "${script.installation}", survey, Mattermost, "${root}", bin, '(^|/)mattermost$', /mattermost/bin/mattermost]
  each: '^(?<name>\w+)=(?<value>.*)$'
health:
  - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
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
      - when: {package: ""}
        unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
  check:
    within: 1h                          # to add up many files
    estimate: 30s
    do:
      - title: the installation is not a container or a snap
        run: [sh, "${script.installation}", check, Mattermost, "${root}", bin, '(^|/)mattermost$', /mattermost/bin/mattermost]
      - title: the parameters are valid
        run: [sh, "${script.layout}", switches, "enterprise=${enterprise}", "cluster=${cluster}", "privileged_port=${privileged_port}", "check_database=${check_database}"]
      - title: the running release and the free space are as expected
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${root}", at_least: 1GB}
        within: 30s
      - title: there is room for the backup
        wait: true
        until: [{backup_fits: ["${root}/config", "${root}/plugins", "${data}"]}]
        within: 1s
      # A rollback to a release outside the catalogue has no phase stage.
      - when: {package: .+, artifact.file: ""}
        package: {do: stage, name: "${package}", to: "${root}.rota/staged"}
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release can replace this installation
        run: [sh, "${script.layout}", check, "${release.version}", "${extra}", "${user}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release has the expected version and edition
        run: [sh, "${script.edition}", "${release.version}", "${enterprise}"]
        expect: ['^Version: ${release.version}(\.0)*$']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the agent can grant access to a privileged port
        when: {privileged_port: "(?i)yes|true|on"}
        run: [sh, -c, '[ "$(id -u)" = 0 ] || { echo "error: setcap needs an agent that runs as root"; exit 1; }']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      # Releases up to 5.36 also have bin/platform.
      - title: the unit starts a program that the new release has
        run: [sh, "${script.layout}", unit, "${release.version}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: systemd gives migrations an hour (TimeoutStartSec)
        run: [systemctl, "--property=Type,TimeoutStartUSec", show, "${unit}"]
        reject: ['Type=notify\s(?s:.*)TimeoutStartUSec=\d+(ms|s|min)\b', 'TimeoutStartUSec=\d+(ms|s|min)\b(?s:.*)Type=notify']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the database can be dumped
        run: [sh, "${script.database}", check, "${database}", "${database_name}", "${database_password}", "${release.version}"]
      - title: the database is the server's, and can be migrated and restored
        when: {check_database: "(?i)(?!(no|false|off)$).*"}
        run: [sh, "${script.preflight}", "${database}", "${database_name}", "${database_password}", "${url}", "${release.version}", "${release.previous}"]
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
  announce:
    within: 1m
    do:
      - title: notify the users
        http:
          post: "${announce}"
          body: '{"text": "The chat is upgraded to ${release.version} now."}'
          headers: {Content-Type: application/json}
        # A stopped server cannot deliver the message.
        unless: [{run: [sh, -c, '[ -z "$WEBHOOK" ] || ! curl -sS --max-time 10 -o /dev/null "$0"', "${url}"], env: {WEBHOOK: "${announce}"}}]
  backup:
    stopped: true                       # in a full stop, so that the backup misses no write
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.database}", dump, "${database}", "${database_name}", "${database_password}", "${root}.rota/dump"]
      - title: archive database, configuration, plugins and files
        archive: {paths: ["${root}.rota/dump", "${root}/config", "${root}/plugins", "${data}"], to: "${backup.dir}/mattermost.tar.zst"}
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
      # By its full path, or started by hand from its directory; not another installation on the same host.
      - service: {unit: "${unit}", do: stop}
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
        when: {package: ""}
        run: [sh, "${script.install}", "${root}", "${releases}", "${release.previous}", "${release.version}", "${extra}", "${user}", "${privileged_port}"]
  start:
    within: 75m
    do:
      # The first node answers only after it has migrated the database.
      - title: start the server
        run: [sh, "${script.service}", start]
        log: "${log}"
        alive: [{run: [sh, "${script.service}", alive]}]
        until:
          - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
          - {version: "${release.version}"}
        every: 1s
        within: 70m
  verify:
    within: 5m
    do:
      - title: the new release answers, with its database and its files
        run: [systemctl, is-active, --, "${unit}"]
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
      - remove: {paths: ["${root}.rota/staged"]}
rollback:
  # Only after a full stop, while no node runs.
  restore:
    within: 12h
    do:
      - remove: {paths: ["${root}.rota/restored"]} # left by an earlier attempt
      - title: unpack the backup
        restore: {from: "${backup.dir}/mattermost.tar.zst", to: "${root}.rota/restored"}
      - title: restore configuration, plugins and files
        run: [sh, "${script.files}", "${root}.rota/restored", "${root}", "${data}", "${database_password}"]
      - title: restore the database, once for all nodes
        run: [sh, "${script.database}", restore, "${database}", "${database_name}", "${database_password}", "${root}.rota/restored/dump", "${hop.id}", "${script.claim}"]
      - remove: {paths: ["${root}.rota/restored"]}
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
  common: |
    # shellcheck shell=sh
    # Finds the server's process, settings and files. Sourced by the other scripts.

    # Discovery sees only configured parameters.
    root=${ROTA_ROOT:-/opt/mattermost} unit=${ROTA_UNIT:-mattermost}

    fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

    # field NAME LINES: the last value of NAME=VALUE.
    field() { printf '%s\n' "$2" | sed -n "s/^$1=//p" | tail -n 1; }

    # is_on PARAMETER VALUE
    is_on() {
      case $(printf %s "$2" | tr '[:upper:]' '[:lower:]') in
        yes | true | on) ;;
        no | false | off | '') return 1 ;;
        *) fail "the parameter $1 is '$2'; set it to yes or no" ;;
      esac
    }

    # at_least VERSION MINIMUM: a version may lack its trailing zeros.
    at_least() { printf '%s\n' "$2" "$1.0.0" | sort -C -V; }

    unit_property() {
      properties=$(systemctl "--property=$1" show -- "$unit") || fail "cannot query the unit $unit"
      printf '%s\n' "$properties" | sed -n "s/^$1=//p"
    }

    # Before 5.0 the program was called platform.
    server_program() { if [ -e "$root/bin/mattermost" ]; then echo "$root/bin/mattermost"; else echo "$root/bin/platform"; fi; }

    # release_directory VERSION: where the release that is to be installed is unpacked.
    release_directory() {
      if [ -n "$ROTA_PACKAGE" ]; then
        program=$(find "$root.rota/staged/" -type f -path '*/bin/mattermost' -print -quit)
        set -- "$1" "${program%/bin/mattermost}"
      elif [ -d "$ROTA_RELEASES/$1" ]; then
        set -- "$1" "$ROTA_RELEASES/$1/mattermost"
      else
        set -- "$1" "$root.rota/kept/$1/mattermost"
      fi
      [ -d "$2" ] || fail "release $1 is not staged, or has no directory mattermost"
      echo "$2"
    }

    runs_server() {
      for candidate in "/proc/$1/exe" "$(tr '\0' '\n' <"/proc/$1/cmdline" | head -n 1)"; do
        [ "$(readlink -m -- "$candidate")" != "$(readlink -m "$(server_program)")" ] || return 0
      done
      return 1
    } 2>/dev/null

    # The unit's main process, unless that is a wrapper around the server. Empty if nothing runs.
    server_pid() {
      main=$(unit_property MainPID) || exit 1
      [ "$main" != 0 ] || return 0
      for pid in $main $(grep -lszE '(^|/)(mattermost|platform)$' /proc/[0-9]*/cmdline | cut -d / -f 3); do
        if runs_server "$pid" && cmp -s "/proc/$pid/cgroup" "/proc/${main:-$pid}/cgroup"; then echo "$pid" && return; fi
      done
      echo "$main"
    }

    unit_environment() {
      assignments=$(unit_property Environment) && files=$(unit_property EnvironmentFiles) || exit 1
      printf %s "$assignments" | xargs printf '%s\n' || exit 1
      printf '%s\n' "$files" | while read -r file; do
        file=${file% (ignore_errors=*}
        [ ! -e "$file" ] || sed -E "s/^[[:space:]]+//; s/^([^=]*=)[\"'](.*)[\"'][[:space:]]*\$/\\1\\2/" "$file" || exit 1
      done
    }

    # Sets pid, environment, and store: the configuration file, or the data source of the database that holds the configuration.
    inspect_server() {
      pid=$(server_pid) || exit 1
      environment=$(tr '\0' '\n' 2>/dev/null <"/proc/${pid:-0}/environ") || environment=$(unit_environment) ||
        fail "cannot read the environment of the unit $unit; run the agent as root"
      arguments=$(tr '\0' '\n' 2>/dev/null <"/proc/${pid:-0}/cmdline") || arguments=
      store=$(printf '%s\n' "$arguments" | sed -nE '/^(-c|--config)$/{n;p;d;}; s/^(--config=|-c=?)//p' | tail -n 1)
      : "${store:=$(field MM_CONFIG "$environment")}" "${store:=config.json}"
      case $store in /* | *://*) return ;; esac
      for directory in "/proc/${pid:-0}/cwd/config" "$root/config" "/proc/${pid:-0}/cwd" "$root"; do
        if [ -f "$directory/$store" ]; then store=$(readlink -f "$directory/$store") && return; fi
      done
      store=$root/config/$store
    }

    # setting SECTION NAME: the environment overrides the configuration. Empty if neither has it.
    setting() {
      value=$(field "$(echo "MM_$1_$2" | tr '[:lower:]' '[:upper:]')" "$environment")
      if [ -n "$value" ]; then printf '%s\n' "$value" && return; fi
      case $store in
        *://*) json=$(echo 'SELECT Value FROM Configurations WHERE Active;' | server_sql "${store%%://*}" "$store") ;;
        *) json=$(as_server cat -- "$store") ;;
      esac || fail "cannot read the server's configuration"
      printf '%s\n' "$json" | LC_ALL=C awk -v wanted="$1.$2" -f "$ROTA_SETTING_AWK"
    }

    # The server's user chooses the paths and addresses in its settings, so they are not opened as root. Peer authentication needs this too.
    as_server() {
      if [ "$(id -u)" = 0 ]; then
        if [ -n "$pid" ]; then account=$(awk '$1 == "Uid:" { print $3 }' "/proc/$pid/status"); else account=$(unit_property User); fi || return
        set -- setpriv --reuid "$(id -u "${account:-0}")" --regid "$(id -g "${account:-0}")" --init-groups -- "$@"
      fi
      "$@"
    }

    # server_sql DRIVER DATA-SOURCE: runs standard input with the server's own connection. No password appears in a command line.
    server_sql() (
      variables=$(printf '%s\n' "$2" | LC_ALL=C awk -v driver="$1" -f "$ROTA_DATA_SOURCE_AWK") || fail "cannot parse the server's data source"
      for name in $(env | sed -nE 's/^((PG|MYSQL_)[A-Z_]*)=.*/\1/p'); do unset "$name"; done
      while IFS= read -r variable; do [ -z "$variable" ] || export "${variable?}"; done <<EOF
    PGHOST=localhost
    $(printf '%s\n' "$environment" | grep -E '^(PG[A-Z]+|HOME)=')
    $variables
    EOF
      cd "$root" || exit 1
      if [ "$1" = mysql ]; then
        as_server mysql --no-defaults --batch --raw --skip-column-names --local-infile=0 --connect-timeout=10 ${MYSQL_TLS:+--loose-ssl} \
          "--protocol=$MYSQL_PROTOCOL" "--user=$MYSQL_USER" "--database=$MYSQL_DATABASE"
      else
        export PGAPPNAME=rota PGCONNECT_TIMEOUT=10
        as_server psql -X -w -q -A -t -v ON_ERROR_STOP=1
      fi
    )
  layout: |
    # shellcheck shell=sh
    # How Mattermost is installed: sh layout discover | switches NAME=VALUE... | check VERSION EXTRA USER | unit VERSION
    # shellcheck source=common.sh
    . "$ROTA_COMMON"

    # Empty for an archive installation. That includes a package over which an earlier revision of this recipe unpacked an archive.
    owning_package() {
      [ ! -e "$root/.rota-artifact" ] || return 0
      for program in "${root%/}/bin/mattermost" "$(readlink -m "$root/bin/mattermost")"; do
        if command -v dpkg-query >/dev/null; then
          answer=$(dpkg-query --search "$program" 2>&1)
          case $? in
            0) printf '%s\n' "$answer" | sed -n '$s/[:,].*//p' && return ;;
            1) ;;
            *) fail "cannot query dpkg: $answer" ;;
          esac
        elif command -v rpm >/dev/null && [ -e "$program" ]; then
          answer=$(LC_ALL=C rpm --query --file --queryformat '%{NAME}\n' "$program" 2>&1) && printf '%s\n' "$answer" | tail -n 1 && return
          case $answer in *error:*) fail "cannot query rpm: $answer" ;; esac
        fi
      done
    }

    log_directory() {
      inspect_server
      # Discovery is frequent and must not wait for a database.
      case $store in *://*) store=/dev/null ;; esac
      directory=$(setting LogSettings FileLocation) && cd "$root" && readlink -m -- "${directory:-logs}"
    }

    # On upgrade, Mattermost's .deb deletes everything in the installation except a few directories. A link to a directory is deleted too.
    refuse_local_files() {
      packaged=$(dpkg-query --listfiles "$ROTA_PACKAGE") || fail "cannot list the files of the package $ROTA_PACKAGE"
      lost=
      cd "$root" || exit 1
      for entry in * .[!.]* client/*; do
        if [ -L "$entry" ] && [ -d "$entry" ]; then
          lost="$lost $entry"
        elif [ -e "$entry" ]; then
          case $entry in config | data | logs | plugins | client/plugins | mmomni | .cache) continue ;; esac
          printf '%s\n' "$packaged" | grep -qxF "/opt/mattermost/$entry" || lost="$lost $entry"
        fi
      done
      [ -z "$lost" ] || fail "the package would delete from $root:$lost. Move them into config or data, or out of $root; replace links with mounts"
    }

    case $1 in
      discover)
        package=$(owning_package) || exit 1
        echo "package=$package"
        # The log is only evidence, so its default will do.
        if directory=$(log_directory); then echo "log=$directory/mattermost.log"; fi
        ;;
      switches)
        shift
        for parameter; do is_on "${parameter%%=*}" "${parameter#*=}" || continue; done
        ;;
      check)
        [ -e "$(server_program)" ] || fail "$root has no bin/mattermost; correct the parameter root"
        package=$(owning_package) || exit 1
        [ "$package" = "$ROTA_PACKAGE" ] ||
          fail "$root belongs to ${package:+the package }${package:-no package}, but the parameter package is '$ROTA_PACKAGE'; remove the parameter"
        [ -n "$package" ] || exit 0
        [ -z "$3" ] || fail "the package $package would replace $3, which the parameter extra protects; save those changes and remove the parameter"
        staged=$(release_directory "$2") || exit 1
        target=${staged#"$root.rota/staged"}
        [ "$(readlink -m "$target")" = "$(readlink -m "$root")" ] || fail "release $2 installs into $target, but the server's files are in $root"
        if [ "$target" = /opt/mattermost ] && command -v dpkg-query >/dev/null; then
          [ "$4" = mattermost ] || fail "the package gives $root to the user mattermost, not to $4; run the server as mattermost"
          refuse_local_files
        fi
        ;;
      unit)
        command=$(unit_property ExecStart) && staged=$(release_directory "$2") || exit 1
        case $command in
          */bin/platform*) [ -e "$staged/bin/platform" ] || fail "$unit starts bin/platform, which $2 no longer has; change it to bin/mattermost" ;;
        esac
        ;;
      *) fail "unknown command $1" ;;
    esac
  preflight: |
    # shellcheck shell=sh
    # Compares Rota's database connection with the server's, and checks what a start and a restore need. Changes nothing.
    #   sh preflight postgres|mysql NAME PASSWORD-FILE URL VERSION PREVIOUS
    # shellcheck source=common.sh
    . "$ROTA_COMMON"
    database=$2 secret=$3 url=$4 version=$5 previous=$6 label='the database'
    if [ "$1" = mysql ]; then type=mysql table=Systems; else type=postgresql table=systems; fi
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"

    own_sql() { server_sql "$driver" "$source"; }

    # The first row is for messages. All rows together distinguish a database from its copies and replicas, whatever address leads to it.
    postgresql_identity() {
      echo "SELECT current_database() || ' (port ' || current_setting('port') || ')';
        SELECT extract(epoch FROM pg_postmaster_start_time()), to_regclass('systems')::oid;"
    }

    mysql_identity() {
      echo "SELECT concat(database(), ' (', @@hostname, ':', @@port, ')');
        SHOW GLOBAL VARIABLES WHERE Variable_name IN ('server_uuid', 'server_id', 'datadir');"
    }

    first_line() { printf '%s\n' "$1" | head -n 1; }

    check_identity() {
      [ "$driver" = "${type%ql}" ] || [ "$driver" = "$type" ] || fail "the server uses $driver, but Rota would dump $type; set the parameter database to $driver"
      dumped=$("${type}_identity" | database_sql) || fail "cannot query the database; correct the parameters database_name and database_password"
      used=$("${type}_identity" | own_sql) || fail "cannot connect with the server's data source; correct it, or set the parameter check_database to no"
      [ "$dumped" = "$used" ] ||
        fail "Rota would back up $(first_line "$dumped"), but the server uses another database or schema: $(first_line "$used"); correct the parameter database_name"
      stored=$(echo "SELECT Value FROM $table WHERE Name = 'DiagnosticId';" | database_sql) || fail "$(first_line "$dumped") is not a Mattermost database"
      # The configuration may have been edited since the server started.
      command -v curl >/dev/null || return 0
      answer=$(curl -sSf --insecure --max-time 30 "$url/api/v4/config/client?format=old") || fail "cannot query $url"
      running=$(printf '%s\n' "$answer" | sed -n 's/.*"DiagnosticId": *"\([^"]*\)".*/\1/p')
      [ "${running:-$stored}" = "$stored" ] ||
        fail "the server at $url runs on another database than its configuration names; correct the configuration or the parameter url"
    }

    # require_version PRODUCT FOUND RELEASE=MINIMUM...
    require_version() {
      product=$1 found=$2
      shift 2
      for rule; do
        if at_least "$version" "${rule%=*}" && ! at_least "$found" "${rule#*=}"; then
          fail "Mattermost $version needs $product ${rule#*=} or newer, but the database runs $found; upgrade the database first"
        fi
      done
    }

    check_version() {
      if [ "$type" = mysql ]; then query='SELECT version();'; else query='SHOW server_version;'; fi
      found=$(echo "$query" | database_sql) || fail "cannot query the version of the database"
      case $type in
        mysql) require_version MySQL "${found%%[!0-9.]*}" 9.5=8.0 6.0=5.7.12 ;;
        *) require_version PostgreSQL "${found%%[!0-9.]*}" 11.0=14 10.6=13 8.0=11 5.32=10 ;;
      esac
    }

    # postgresql_obstacle CONNECTION start|restore: prints the first reason why it would fail.
    postgresql_obstacle() {
      "$1" <<EOF
    SELECT problem FROM (
      SELECT 1, 'the database is read-only; connect to the primary' WHERE current_setting('transaction_read_only')::boolean
      UNION ALL SELECT 2, format('%1\$I lacks CREATE on the schema %2\$s; run GRANT CREATE ON SCHEMA %2\$s TO %1\$I', current_user, relnamespace::regnamespace)
        FROM pg_class WHERE oid = 'systems'::regclass AND NOT has_schema_privilege(relnamespace, 'CREATE')
      UNION ALL SELECT 3, format('%1\$I does not own %2\$s; run ALTER %3\$s %2\$s OWNER TO %1\$I', current_user, name, kind)
        FROM ($postgresql_objects) o WHERE NOT pg_has_role(owner, 'USAGE') AND ('$2' = 'restore' OR (kind = 'TABLE' AND '$version' <> '$previous'))
      UNION ALL SELECT 4, format('the table %I.%I is outside the search path; move it to another database', schemaname, tablename)
        FROM pg_tables WHERE '$2' = 'restore' AND schemaname <> ALL (current_schemas(false)) AND schemaname !~ '^(pg_|information_schema)'
          AND NOT EXISTS (SELECT FROM pg_depend JOIN pg_class ON objid = pg_class.oid WHERE deptype = 'e' AND relname = tablename)
    ) p (rank, problem) ORDER BY rank, problem LIMIT 1;
    EOF
    }

    # MySQL checks privileges before it looks for the table. Unlike parsing SHOW GRANTS, this covers roles and wildcards.
    mysql_obstacle() {
      if [ "$2" = restore ]; then last='LOCK TABLES rota_absent WRITE'; else last='CREATE INDEX i ON rota_absent (c)'; fi
      for statement in 'CREATE TABLE rota_probe LIKE rota_absent' 'ALTER TABLE rota_absent ADD c int' 'DROP TABLE rota_absent' \
        'INSERT INTO rota_absent VALUES (1)' "$last"; do
        answer=$(echo "$statement;" | "$1" 2>&1)
        case $answer in
          *'ERROR 1146'* | *'ERROR 1051'*) ;;
          *) echo "${statement%% rota_*} is refused (${answer##*ERROR }); grant all privileges on the database" && return ;;
        esac
      done
    }

    # require_privileges CONNECTION start|restore CONSEQUENCE
    require_privileges() {
      obstacle=$("${type}_obstacle" "$1" "$2") || fail "cannot query the privileges on the database"
      [ -z "$obstacle" ] || fail "$3: $obstacle"
    }

    inspect_server
    driver=$(setting SqlSettings DriverName) && source=$(setting SqlSettings DataSource) || exit 1
    : "${driver:=$type}"
    check_identity
    require_privileges own_sql start "the server could not migrate its database"
    # A restart installs and restores nothing.
    [ "$version" != "$previous" ] || exit 0
    check_version
    require_privileges database_sql restore "Rota could not restore the database"
    database_require_space "$root.rota/dump"
  service: |
    # shellcheck shell=sh
    # Starts and observes the unit: sh service start|alive|headless
    # shellcheck source=common.sh
    . "$ROTA_COMMON"

    # An error before the server has opened its log file is only in the journal. The server prints its usage after the error.
    # The journal comes last, because the agent reports the last error line.
    fail_with_journal() {
      printf 'error: %s\n' "$1" >&2
      journalctl --lines 60 --output cat --no-pager "_SYSTEMD_UNIT=${unit%.service}.service" |
        sed '/^Usage:/,/^Use "/d; /^$/d' | tail -n 10 | cut -c 1-600 >&2
      exit 1
    }

    case $1 in
      start)
        # A crash loop may have used up the unit's start limit. This fails for a unit that is not loaded, which has none.
        systemctl reset-failed -- "$unit" 2>/dev/null
        systemctl start -- "$unit" || fail_with_journal "the unit $unit failed to start"
        ;;
      alive)
        restarts=$(unit_property NRestarts) || exit 1
        { systemctl --quiet is-active -- "$unit" && [ "${restarts:-0}" = 0 ]; } || fail_with_journal "the server exited during startup"
        ;;
      headless)
        inspect_server
        [ "$(setting ServiceSettings WebserverMode)" = disabled ]
        ;;
      *) fail "unknown command $1" ;;
    esac
  capability: |
    # shellcheck shell=sh
    # Carries the right to listen on a low port over to the new program: sh capability save PRIVILEGED-PORT | sh capability grant
    # shellcheck source=common.sh
    . "$ROTA_COMMON"
    # Outlives an installation that is interrupted after the old program is gone.
    marker=$root.rota/low-port

    cd "$root" || exit 1
    program=$(server_program)
    program=${program#"$root/"}
    if [ "$1" = grant ]; then
      [ ! -e "$marker" ] || { setcap cap_net_bind_service=+ep "$program" && rm "$marker"; }
    elif is_on privileged_port "$2" || { [ "$(id -u)" = 0 ] && getcap bin/mattermost bin/platform 2>/dev/null | grep -q cap_net_bind_service; }; then
      mkdir -p "$root.rota" && touch "$marker"
    fi
  setting-awk: |
    # Prints one string of a JSON configuration: awk -v wanted=SECTION.NAME. Like the server, it ignores the case of names.
    function unescape(text,    result, at, code, i) {
      while ((at = index(text, "\\")) > 0) {
        result = result substr(text, 1, at - 1)
        text = substr(text, at + 1)
        if (text ~ /^u/) {
          code = 0
          for (i = 2; i <= 5; i++) code = code * 16 + index("123456789abcdef", tolower(substr(text, i, 1)))
          result = result utf8(code)
          text = substr(text, 6)
        } else {
          result = result (text ~ /^t/ ? "\t" : substr(text, 1, 1))
          text = substr(text, 2)
        }
      }
      return result text
    }

    function utf8(code) {
      if (code < 128) return sprintf("%c", code)
      if (code < 2048) return sprintf("%c%c", 192 + int(code / 64), 128 + code % 64)
      return sprintf("%c%c%c", 224 + int(code / 4096), 128 + int(code / 64) % 64, 128 + code % 64)
    }

    # Records alternate between punctuation and the content of a string.
    BEGIN { RS = "\"" }
    !quoted {
      is_value = /:[ \t\r\n]*$/
      depth += gsub(/[[{]/, "") - gsub(/[]}]/, "")
      quoted = 1
      string = ""
      next
    }
    match($0, /\\+$/) && RLENGTH % 2 { string = string $0 "\""; next }
    {
      quoted = 0
      if (!is_value) name[depth] = string $0
      else if (depth == 2 && tolower(name[1] "." name[2]) == tolower(wanted)) found = unescape(string $0)
    }
    END { print found }
  data-source-awk: |
    # Translates a data source of Go's drivers into environment variables for psql or mysql: awk -v driver=postgres|mysql.
    # Options that only the drivers know are dropped, because the clients reject them.

    # Removes a prefix from the input and returns it without its first `left` and last `right` characters.
    function take(pattern, left, right,    part) {
      if (!match($0, "^" pattern)) return ""
      part = substr($0, 1 + left, RLENGTH - left - right)
      $0 = substr($0, RLENGTH + 1)
      return part
    }

    function digit(character) { return index("123456789abcdef", tolower(character)) }

    function decode(text,    result) {
      while (match(text, /%[0-9a-fA-F][0-9a-fA-F]/)) {
        result = result substr(text, 1, RSTART - 1) sprintf("%c", 16 * digit(substr(text, RSTART + 1, 1)) + digit(substr(text, RSTART + 2, 1)))
        text = substr(text, RSTART + 3)
      }
      return result text
    }

    function host() { return /^\[/ ? take("[^]]*]", 1, 1) : take("[^:/?)]*") }

    function option(name, value) {
      if (value == "") return
      if (name == "dbname") name = "database"
      if (name == "search_path") {
        gsub(/ /, "", value)
        print "PGOPTIONS=-csearch_path=" value
      } else if (name ~ /^(host|port|database|user|password|passfile|options|target_session_attrs|ssl(mode|cert|key|rootcert))$/) {
        gsub(/_/, "", name)
        print "PG" toupper(name) "=" value
      }
    }

    function postgres_url(    name) {
      if ($0 ~ "^[^/?]*@") {
        option("user", decode($0 ~ "^[^/?]*:[^/?]*@" ? take("[^:]*:", 0, 1) : take("[^/?]*@", 0, 1)))
        option("password", decode(take("[^/?]*@", 0, 1)))
      }
      option("host", decode(host()))
      option("port", take(":[0-9]*", 1))
      option("dbname", decode(take("/[^?]*", 1)))
      gsub(/\+/, " ")
      while (take("[?&]") != "") {
        name = take("[^=&]*")
        option(name, decode(take("=[^&]*", 1)))
      }
    }

    function postgres_keywords(    name, value, end) {
      while ((name = take(" *[A-Za-z_.]+ *= *")) != "") {
        gsub(/[ =]/, "", name)
        end = take("'") == "" ? " " : "'"
        value = ""
        while (length($0) && take(end) == "") value = value (/^\\./ ? take("..", 1) : take("."))
        option(name, value)
      }
    }

    # USER:PASSWORD@tcp(HOST:PORT)/DATABASE?OPTIONS, where the password is not encoded.
    function mysql() {
      take("mysql://")
      print "MYSQL_USER=" (/^[^(]*:.*@/ ? take("[^:]*:", 0, 1) : take(".*@", 0, 1))
      print "MYSQL_PWD=" take(".*@", 0, 1)
      if (take("unix[(]") != "") {
        print "MYSQL_PROTOCOL=socket\nMYSQL_UNIX_PORT=" take("[^)]*")
      } else {
        take("tcp[46]?[(]?")
        print "MYSQL_PROTOCOL=tcp\nMYSQL_HOST=" ($0 ~ "^[:/)]" ? "127.0.0.1" : host())
        print "MYSQL_TCP_PORT=" (/^:/ ? take(":[0-9]*", 1) : 3306)
      }
      take("[)]")
      print "MYSQL_DATABASE=" take("/[^?]*", 1)
      if (/[?&]tls=/ && !/[?&]tls=false/) print "MYSQL_TLS=yes"
      take("[?].*")
    }

    !NF { exit 1 }
    {
      if (driver == "mysql") mysql()
      else if (take("postgres(ql)?://") != "") postgres_url()
      else postgres_keywords()
      exit (NF > 0)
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
  install: |
    # shellcheck shell=sh
    # Replaces the program files of an archive installation: sh install ROOT RELEASES OLD NEW EXTRA USER PRIVILEGED-PORT
    root=${1:?the parameter root is empty} releases=$2 old=$3 new=$4 stays=" config data logs plugins client $5 " user=$6 port=$7
    kept=$root.rota/kept

    fail() { echo "error: $*"; exit 1; }
    # Everything that belongs to the release.
    each() {
      for entry in * .[!.]* client/* client/.[!.]*; do
        case "$stays" in *" $entry "*) continue ;; esac
        # An entry that neither release has is a local addition.
        case "$entry" in
          client/* | .rota-artifact) ;;
          *) [ -e "$releases/$old/mattermost/$entry" ] || [ -e "$from/mattermost/$entry" ] || continue ;;
        esac
        if [ "$entry" != client/plugins ] && { [ -e "$entry" ] || [ -L "$entry" ]; }; then "$@" "$entry" || exit 1; fi
      done
    }
    # Only a complete copy gets its final name. Hard links need no space, but work only within one file system.
    keep() {
      [ ! -e "$kept/$old/mattermost/$1" ] || return 0
      mkdir -p "$kept/$old/mattermost/client" && rm -rf "${kept:?}/part" || return 1
      cp -al "./$1" "$kept/part" 2>/dev/null || { rm -rf "${kept:?}/part" && cp -a "./$1" "$kept/part"; } || return 1
      mv "$kept/part" "$kept/$old/mattermost/$1"
    }

    cd "$root" || exit 1
    sh "$ROTA_CAPABILITY" save "$port" || exit 1
    from=$releases/$new
    [ -d "$from/mattermost" ] || from=$kept/$new
    [ -d "$from/mattermost" ] || fail "there is no $new in $releases"
    # A manually installed release exists nowhere else, and a rollback needs it.
    if [ ! -d "$releases/$old" ] && [ ! -e "$kept/$old/complete" ]; then
      each keep
      touch "$kept/$old/complete" || exit 1
    fi
    # If saving it was interrupted, it is still installed.
    if [ "$from" != "$kept/$new" ] || [ -e "$from/complete" ]; then each rm -rf; fi
    own() { [ "$(id -u)" != 0 ] || chown "$@"; }
    mkdir -p client && own "$user:" client || exit 1
    for file in "$from"/mattermost/* "$from"/mattermost/.[!.]* "$from"/mattermost/client/*; do
      entry=${file#"$from/mattermost/"}
      # Existing entries keep their owner: uploads may be numerous, or on a file server that forbids chown.
      if [ -e "$file" ] && [ ! -e "$entry" ]; then cp -a "$file" "$entry" && own -R "$user:" "$entry" || exit 1; fi
    done
    sh "$ROTA_CAPABILITY" grant || exit 1
    if [ -e "$from/.rota-artifact" ]; then cp "$from/.rota-artifact" . || exit 1; fi
  files: |
    # shellcheck shell=sh
    # Restores configuration, plugins and uploads: sh files BACKUP ROOT DATA SECRET
    backup=$1 root=${2:?the parameter root is empty} data=$3 secret=$4

    # The current password may be newer than the backup.
    kept=$backup/$(basename "$(dirname "$secret")")
    if [ -s "$secret" ] && [ -d "$kept" ]; then cp -p "$secret" "$kept/" || exit 1; fi
    for part in config plugins; do
      mkdir -p "$root/$part" && find "$root/$part/" -mindepth 1 -delete && cp -a "$backup/$part/." "$root/$part/" || exit 1
    done
    # Uploaded files never change, so newer ones can stay: the restored database does not refer to them.
    name=$(basename "$data")
    case $name in
      config | plugins) ;;
      *) mkdir -p "$data" && cp -a "$backup/$name/." "$data/" && sync -f "$data" ;;
    esac && sync -f "$root"
  database: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the options of database_check are optional
    # The database that all nodes share:
    #   sh database check postgres|mysql NAME PASSWORD-FILE RELEASE
    #   sh database dump|restore postgres|mysql NAME PASSWORD-FILE DIRECTORY [HOP CLAIM-SQL]
    command=$1 database=$3 secret=$4 label='the database'
    if [ "$2" = mysql ]; then type=mysql; else type=postgresql; fi
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"

    fail() { printf 'error: %s\n' "$*"; exit 1; }

    case $command-$type in
      check-mysql)
        case $5. in
          [0-9].* | 10.*) database_check ;;
          *) fail "Mattermost $5 does not run with MySQL: move the database to PostgreSQL first" ;;
        esac
        ;;
      check-postgresql) database_check ;;
      dump-mysql) database_dump "$5/database.sql" --add-drop-database --databases ;;
      # Only an extension's owner may restore the comments on it.
      dump-postgresql) database_dump "$5/database.sql" --no-comments ;;
      # The nodes restore their own dumps one after the other, and the last one stays.
      restore-mysql) database_restore "$5/database.sql" "SELECT GET_LOCK('rota', 36000);" ;;
      restore-postgresql)
        claim=$(printf '%s\n' "\\set mark 'restored by $6'" && cat "$7") || exit 1
        database_restore "$5/database.sql" "$claim" "RESET search_path; COMMENT ON TABLE systems IS :'mark';"
        ;;
      *) fail "unknown command $command" ;;
    esac
  claim: |
    -- Starts a restore: waits for other nodes, and quits if one of them has left :mark. Fails while a server is connected.
    SELECT pg_advisory_xact_lock(hashtext('rota'));
    SELECT coalesce(obj_description(to_regclass('systems'), 'pg_class') = :'mark', false) AS done \gset
    \if :done
      \echo restored
      \q
    \endif
    DO $$
    BEGIN
      FOR try IN 1..50 LOOP
        IF NOT EXISTS (SELECT FROM pg_stat_activity
            WHERE datname = current_database() AND application_name <> 'rota'
              AND (usename = current_user OR usesysid = (SELECT relowner FROM pg_class WHERE oid = to_regclass('systems')))) THEN
          RETURN;
        END IF;
        PERFORM pg_sleep(0.1), pg_stat_clear_snapshot();
      END LOOP;
      RAISE 'a server still uses the database; stop it and retry';
    END $$;
  edition: |
    # shellcheck shell=sh
    # Prints the staged release's version, and fails if it is the wrong edition: sh edition VERSION ENTERPRISE
    # shellcheck source=common.sh
    . "$ROTA_COMMON"
    staged=$(release_directory "$1") && cd "$staged" || exit 1

    enterprise=$2
    if is_on enterprise "$enterprise"; then expected=Enterprise; else expected=Team; fi
    require_edition() {
      [ -z "$enterprise" ] || [ "$1" = "$expected" ] || fail "the release is the $1 edition, not $expected; replace it, or change the parameter enterprise"
    }

    if ! at_least "$1" 6.5; then
      if [ -e ENTERPRISE-EDITION-LICENSE.txt ]; then require_edition Enterprise; else require_edition Team; fi
      echo "Version: $1"
      echo "The version was not checked: before 6.5, running the program might migrate the database."
      exit 0
    fi
    answer=$(bin/mattermost version 2>&1) || fail "the program of release $1 does not run: $answer"
    # The same rule as in version.detect.
    version=$(printf '%s\n' "$answer" | sed -n 's/^Version: v\{0,1\}//p')
    build=$(printf '%s\n' "$answer" | sed -nE 's/^Build Number: ([0-9]+\.[0-9]+\.[0-9]+(-rc[0-9]+)?)$/\1/p')
    [ "${build%.*}" != "${version%.*}" ] || version=$build
    echo "Version: $version"
    printf '%s\n' "$answer" | sed '/^Version: /d'
    case $answer in *'Build Enterprise Ready: true'*) require_edition Enterprise ;; *) require_edition Team ;; esac
  plugins: |
    # shellcheck shell=sh
    # Plugins of a Mattermost: TOKEN=... sh plugins COMMAND URL ROOT KEPT NAMES ARTIFACT
    command=$1 url=$2 root=$3 kept=$4 names=$5 artifact=$6
    work=$(mktemp -d) || exit 1
    trap 'rm -rf "${work:?}"' EXIT

    fail() { echo "error: $*"; exit 1; }
    # Keeps the token out of the process list.
    api() { printf 'header = "Authorization: Bearer %s"\n' "$TOKEN" | curl -sSf -K - "$@"; }
    # ID VERSION of each plugin that runs (state 2), on whichever node.
    running() {
      answer=$(api "$url/api/v4/plugins/statuses") || return 1
      # A redirect or a proxy's page is not an empty list.
      case $answer in \[* | null) ;; *) return 1 ;; esac
      printf '%s' "$answer" | tr -d '\n' | sed 's/{"plugin_id"/\n&/g' |
        sed -n 's/^{"plugin_id": *"\([^"]*\)".*"state": *2,.*"version": *"\([^"]*\)".*/\1 \2/p' | sort -u
    }
    # ID VERSION FILE of each bundle: the archive is one itself, or holds some.
    bundles() {
      [ -n "$artifact" ] || return 0
      tar -xzf "$artifact" -C "$work" || fail "$artifact cannot be unpacked"
      found=$(find "$work" -name '*.tar.gz')
      for bundle in ${found:-"$artifact"}; do
        tar -xzOf "$bundle" --wildcards '*plugin.json' | tr -d '\n' |
          sed -n 's/^[^{]*{[^{]*"id": *"\([^"]*\)".*/\1/p' >"$work/id"
        version=$(tar -xzOf "$bundle" --wildcards '*plugin.json' | sed -n 's/^ *"version": *"\([^"]*\)".*/\1/p' | head -n 1)
        { [ -s "$work/id" ] && [ -n "$version" ]; } || fail "cannot read the id and version from plugin.json in ${bundle##*/}"
        echo "$(cat "$work/id") $version $bundle"
      done
    }

    now=$(running) || fail "$url does not list its plugins"
    new=$(bundles) || fail "${new##*error: }"
    of() { printf '%s\n' "$1" | sed -n "s/^$2 //p" | head -n 1; }
    case $command in
      list)
        for id in $(printf '%s\n%s\n' "$now" "$new" | cut -d ' ' -f 1 | sort -u); do
          offered=$(of "$new" "$id")
          echo "plugin $id loaded=$(of "$now" "$id") installed=$(of "$now" "$id") offered=${offered%% *}"
        done
        echo "done"
        ;;
      keep)
        [ -e "$kept/bundles.tar.gz" ] && exit 0
        mkdir -p "$kept" "$work/old" || exit 1
        for id in $names; do
          if [ -d "$root/plugins/$id" ]; then tar -czf "$work/old/$id.tar.gz" -C "$root/plugins" "$id" || exit 1; fi
        done
        tar -czf "$kept/part" -C "$work/old" . && mv "$kept/part" "$kept/bundles.tar.gz"
        ;;
      kept) [ -e "$kept/bundles.tar.gz" ] || fail "$kept has no bundles" ;;
      load)
        for id in $names; do
          bundle=$(of "$new" "$id")
          [ -n "$bundle" ] || fail "there is no bundle of $id: pass it with --from"
          [ "$(of "$now" "$id")" = "${bundle%% *}" ] && continue
          echo "fact: module.$id.before=$(of "$now" "$id")"
          api -F force=true -F "plugin=@${bundle#* }" "$url/api/v4/plugins" >"$work/answer" || fail "the server rejected the plugin $id; see its log"
          api -X POST "$url/api/v4/plugins/$id/enable" >"$work/answer" || fail "the server rejected the plugin $id; see its log"
        done
        ;;
      prove)
        for id in $names; do
          bundle=$(of "$new" "$id")
          [ "$(of "$now" "$id")" = "${bundle%% *}" ] || fail "$id runs as '$(of "$now" "$id")', not as ${bundle%% *}"
          echo "fact: module.$id.after=$(of "$now" "$id")"
        done
        ;;
    esac
  rehearsal: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the store of rehearsal_schema is optional
    # Makes and runs the copy for a rehearsal: sh rehearsal COMMAND SCRATCH postgres|mysql NAME PASSWORD-FILE [ARGUMENT]...
    #   needs
    #   link VERSION       gives a staged package the layout of an unpacked archive
    #   backup DATA        copies the installation without uploaded files, and records the server's environment
    #   restore            in the sandbox, like the rest
    #   schema
    #   serve USER         runs the server in the foreground
    #   alive              fails with the server's last output if it has exited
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
      printf 'MM_SERVICESETTINGS_%s\n' LISTENADDRESS=127.0.0.1:8065 SITEURL=http://127.0.0.1:8065 CONNECTIONSECURITY= USELETSENCRYPT=false \
        FORWARD80TO443=false ENABLELOCALMODE=false
      printf 'MM_%s=false\n' CLUSTERSETTINGS_ENABLE ELASTICSEARCHSETTINGS_ENABLEINDEXING ELASTICSEARCHSETTINGS_ENABLESEARCHING \
        ELASTICSEARCHSETTINGS_ENABLEAUTOCOMPLETE BLEVESETTINGS_ENABLEINDEXING BLEVESETTINGS_ENABLESEARCHING BLEVESETTINGS_ENABLEAUTOCOMPLETE \
        LDAPSETTINGS_ENABLESYNC EMAILSETTINGS_SENDEMAILNOTIFICATIONS EMAILSETTINGS_SENDPUSHNOTIFICATIONS FILESETTINGS_DEDICATEDEXPORTSTORE \
        LOGSETTINGS_ENABLEFILE NOTIFICATIONLOGSETTINGS_ENABLEFILE EXPERIMENTALAUDITSETTINGS_FILEENABLED
      printf 'MM_%s\n' FILESETTINGS_DRIVERNAME=local CACHESETTINGS_CACHETYPE=lru LOGSETTINGS_ENABLECONSOLE=true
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
      serve)
        if [ "$(id -u)" = 0 ]; then set -- setpriv --reuid "$1" --regid "$(id -g "$1")" --init-groups --; else set --; fi
        # shellcheck disable=SC2016 # expanded by the inner shell, which already runs as the server's user
        cd "$root" && exec "$@" sh -c 'while IFS= read -r variable; do export "$variable"; done; exec "$0" </dev/null' "$(server_program)" <"$saved"
        ;;
      alive)
        [ ! -e "/proc/$(cat "$scratch/server.pid")/cwd" ] || exit 0
        # The server prints its usage after the error.
        fail "the server exited during startup: $(sed '/^Usage:/,/^Use "/d; /^$/d' "$scratch/server.log" | tail -n 2 | cut -c 1-600 | tr '\n' ' ')"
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
