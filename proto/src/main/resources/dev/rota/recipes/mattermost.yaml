# Mattermost, Team or Enterprise edition, one node or a high-availability cluster, installed from its archive and run by systemd.
format: 1
recipe: mattermost
about: Team chat; the nodes of a cluster share a database, whose schema the server itself brings up to date when it starts.
version:
  scheme: dotted
  series: 2                             # 11.4.1 to 11.4.2 is a dot release, 11.4 to 11.5 an upgrade
  detect:
    # What runs; the program on the disk may be another one already.
    http: {get: "${url}/api/v4/config/client?format=old"}
    capture: '"Version": ?"(?<version>\d[^"]*)"'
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
    - {via: "4.10", why: no extended support release may be jumped over}
    - {via: "5.9", why: no extended support release may be jumped over}
    - {via: "5.19", why: no extended support release may be jumped over}
    - {via: "5.25", why: no extended support release may be jumped over}
    - {via: "5.31", why: no extended support release may be jumped over}
    - {via: "5.37", why: no extended support release may be jumped over}
    - {via: "5.37.10", from: "5", to: ">=7", why: 7.x is reached from 5.x by way of 5.37.10}
    - {via: "6.3", why: no extended support release may be jumped over}
    - {via: "7.1", why: no extended support release may be jumped over}
    - {via: "7.8", why: no extended support release may be jumped over}
    - {via: "8.1", why: no extended support release may be jumped over}
    - {via: "9.5", why: no extended support release may be jumped over}
    - {via: "9.11", why: no extended support release may be jumped over}
    - {via: "10.5", why: no extended support release may be jumped over}
    - {via: "10.11", why: no extended support release may be jumped over}
    - {via: "11.7", why: no extended support release may be jumped over}
  banned:
    - from: ">=10.11.17 <10.12"
      to: ">=10.12 <=11.7.2"
      why: the numbers of their database migrations collide
      instead: "11.7.3"
hazards:
  - {release: "5.36", when: {gossip: "off"}, why: "has all nodes talk by gossip, which older ones do not where it is off"}
  - {release: "6.0", why: must not run beside 5.x}
manual:
  - {release: "3.8", when: {proxy: nginx}, what: "change nginx's location for websockets as the notes of 3.8 show"}
  - {release: "5.33", when: {proxy: nginx}, what: "add proxy_http_version 1.1 to nginx's locations of Mattermost"}
# Two releases next to each other may run side by side, unless the schema changes and the notes do not say that old nodes can live with
# it. Releases without important notes say so, so a release nobody has notes of is not one of them.
# Mattermost's own way is to upgrade all nodes but one while that one serves, then the last: --max-unavailable with one less than there
# are nodes. One after the other, the default, has the same two releases on the same data, and more nodes in service.
procedure: soft
# The server carries the statements out by itself; those that undo a migration stand beside them.
notes: {schema_changes_need_permission: true, required: true, sql_run_by_product: true}
full_stop: {strategy: stop-all}
shared_data: true
parameters:
  root: {default: /opt/mattermost, about: The installation; its archive holds a directory mattermost.}
  user: {default: mattermost, about: Owner of the installation.}
  unit: {default: mattermost, about: "The systemd unit; its TimeoutStartSec bounds how long migrations may take."}
  url: {default: "http://127.0.0.1:8065", about: "The node's own address."}
  enterprise: {default: "true", about: "true for the Enterprise archive, false for the Team archive."}
  extra: {default: "", about: "Entries of the release that were changed here and stay as they are, separated by spaces."}
  privileged_port: {default: "no", about: "yes when the server itself listens on a port below 1024; what the installed one may (setcap), the new one may too."}
  data: {default: "${root}/data", about: "Directory of uploaded files; the path of the directory config leaves them out of the backup."}
  database: {default: postgres, about: "postgres, or mysql before 11.0."}
  database_name: {default: mattermost, about: "What to dump: for PostgreSQL a connection string without the password, such as 'host=127.0.0.1 user=mmuser dbname=mattermost', for MySQL a name."}
  database_password: {default: "${root}/config/rota-dump.secret", about: "Password file of PostgreSQL, or option file of MySQL (a section [client] with user and password)."}
  proxy: {default: "", about: "Program that is called with drain, drained, undrain or serves and the node's name; drained ends with 0 when it was taken out and no request is under way there, serves when the node gets new ones."}
  announce: {default: "", about: "Incoming webhook that is told before the service stops; empty: nobody is."}
  cluster: {default: "no", about: "yes when high availability is switched on, with two nodes or more."}
  token: {default: "", about: "Access token of a system administrator, to ask for the cluster's state."}
  releases: {default: "${root}.rota/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "${root}.rota/reloads", about: Where the bundles of plugins are kept that a reload replaces.}
member: "${node.name}"
members: none
environment:
  ROTA_DATABASE_LIB: "${script.database-lib}"
health:
  - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
installed: "${root}"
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
          - {free: "${root}", at_least: 1GB}
        within: 30s
      - title: there is room for the backup
        wait: true
        until: [{backup_fits: ["${root}/config", "${root}/plugins", "${data}"]}]
        within: 1s
      - title: the archive is of that release and of the right edition
        run: [sh, "${script.edition}", "${releases}/${release.version}/mattermost", "${release.version}"]
        expect: ['^Version: v?${release.version}$', '^Build Enterprise Ready: ${enterprise}']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the new program can be allowed to use its low port
        run: [sh, -c, '[ "$0" != yes ] || [ "$(id -u)" = 0 ] || { echo "error: setcap needs an agent that runs as root"; exit 1; }', "${privileged_port}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      # Until 5.36 it was also there as platform.
      - title: the unit starts a program that the new release has
        run:
          - sh
          - -c
          - |
            case $(systemctl --property=ExecStart show "$0") in
              */bin/platform*) [ -e "$1/bin/platform" ] || { echo "error: $0 starts bin/platform, which $2 has no longer: let it start bin/mattermost"; exit 1; } ;;
            esac
          - "${unit}"
          - "${releases}/${release.version}/mattermost"
          - "${release.version}"
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: systemd gives migrations an hour (TimeoutStartSec)
        run: [systemctl, "--property=Type,TimeoutStartUSec", show, "${unit}"]
        reject: ['Type=notify\s(?s:.*)TimeoutStartUSec=\d+(ms|s|min)\b', 'TimeoutStartUSec=\d+(ms|s|min)\b(?s:.*)Type=notify']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the database can be dumped, which may be needed when no node runs
        run: [sh, "${script.database}", check, "${database}", "${database_name}", "${database_password}", "${release.version}"]
      - title: the database and its files are reachable as they should be
        http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}
      - title: the token may ask for the state of the cluster
        http:
          get: "${url}/api/v4/cluster/status"
          headers: {Authorization: "Bearer ${token}"}
          expect: ['"config_hash"']
        unless: [{run: [test, "${cluster}", "!=", "yes"]}]
      # It may take requests that failed for a dead node, and the next one in turn would be missing as well. One that was taken out by order is
      # none of those.
      - title: the proxy sends requests to the node
        wait: true
        unless: [{run: [sh, -c, '[ -z "$0" ] || "$0" drained "$1"', "${proxy}", "${node.name}"]}]
        until: [{run: ["${proxy}", serves, "${node.name}"]}]
        every: 500ms
        within: 30s
  announce:
    within: 1m
    do:
      - title: tell the users
        http:
          post: "${announce}"
          body: '{"text": "The chat is upgraded to ${release.version} now."}'
          headers: {Content-Type: application/json}
        # Nobody hears a chat that is down.
        unless: [{run: [sh, -c, '[ -z "$WEBHOOK" ] || ! curl -sS --max-time 10 -o /dev/null "$0"', "${url}"], env: {WEBHOOK: "${announce}"}}]
  backup:
    stopped: true                       # in a full stop; nothing is written after it that going back would lose
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.database}", dump, "${database}", "${database_name}", "${database_password}", "${root}.rota/dump"]
      - title: archive database, configuration, plugins and files
        archive: {paths: ["${root}.rota/dump", "${root}/config", "${root}/plugins", "${data}"], to: "${backup.dir}/mattermost.tar.gz"}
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
      # The configuration, the data, the plugins and what else was added stay; nothing of them is written over.
      - title: put the new release in the place of the old one
        run: [sh, "${script.install}", "${root}", "${releases}", "${release.previous}", "${release.version}", "${extra}", "${user}", "${privileged_port}"]
  start:
    within: 75m
    do:
      # The first node brings the schema up to date, which can take long; it answers when that is done.
      - service: {unit: "${unit}", do: start}
        until:
          - {http: {get: "${url}/api/v4/system/ping", expect: ['"status": ?"OK"']}}
          - {version: "${release.version}"}
        every: 1s
        within: 70m
  verify:
    within: 5m
    do:
      - title: the new release answers, with its database and its files
        wait: true
        until:
          - {version: "${release.version}"}
          - {http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}}
        every: 1s
        within: 2m
  undrain:
    within: 5m
    do:
      - title: put the node back into the proxy
        run: ["${proxy}", undrain, "${node.name}"]
        unless: [{run: [test, -z, "${proxy}"]}]
        until: [{run: ["${proxy}", serves, "${node.name}"]}]
        every: 500ms
        within: 3m
  cleanup:
    within: 15m
    do:
      # While versions differ, so do the hashes: only now must they agree. A ping says nothing about it.
      - title: the nodes agree on their configuration
        wait: true
        unless: [{run: [test, "${cluster}", "!=", "yes"]}]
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
rollback:
  # Only after a full stop, while no node runs.
  restore:
    within: 12h
    do:
      - remove: {paths: ["${root}.rota/restored"]} # of a try before, which would take its room
      - title: unpack the backup
        restore: {from: "${backup.dir}/mattermost.tar.gz", to: "${root}.rota/restored"}
      - title: put configuration, plugins and files back
        run: [sh, "${script.files}", "${root}.rota/restored", "${root}", "${data}", "${database_password}"]
      - title: put the database back, once for all nodes
        run: [sh, "${script.database}", restore, "${database}", "${database_name}", "${database_password}", "${root}.rota/restored/dump", "${hop.id}", "${script.claim}"]
      - remove: {paths: ["${root}.rota/restored"]}
# Plugins are offered as the bundles (tar.gz) that their makers publish. A cluster hands a bundle on to all its nodes by itself, so there the
# first node's turn changes all of them, and the turns of the others prove it.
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
        - title: the server lists its plugins, and is well
          run: [sh, "${script.plugins}", list, "${url}", "${root}", "${reloads}/none", "${module.names}", "${artifact.file}"]
          env: {TOKEN: "${token}"}
          expect: ['^done$']
          until: [{http: {get: "${url}/api/v4/system/ping?get_server_status=true", expect: ['"status": ?"OK"']}}]
    install:
      within: 5m
      do:
        - title: keep the bundles of the plugins that run
          run: [sh, "${script.plugins}", keep, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", ""]
          env: {TOKEN: "${token}"}
    reload:
      within: 5m
      do:
        # The server unpacks a bundle, stops the old version and starts the new one.
        - title: hand the new bundles to the server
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
        - title: the old bundles are there
          run: [sh, "${script.plugins}", kept, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", ""]
    reload:
      within: 5m
      do:
        - title: hand the old bundles to the server
          run: [sh, "${script.plugins}", load, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${reloads}/${rollout.id}/bundles.tar.gz"]
          env: {TOKEN: "${token}"}
    verify:
      within: 2m
      do:
        - title: the old versions run
          run: [sh, "${script.plugins}", prove, "${url}", "${root}", "${reloads}/${rollout.id}", "${module.names}", "${reloads}/${rollout.id}/bundles.tar.gz"]
          env: {TOKEN: "${token}"}
scripts:
  install: {file: mattermost/install.sh}
  files: {file: mattermost/files.sh}
  database: {file: mattermost/database.sh}
  claim: {file: mattermost/claim.sql}
  edition: {file: mattermost/edition.sh}
  plugins: {file: mattermost/plugins.sh}
  database-lib: {file: lib/database.sh}
