# ejabberd from a distribution's package, ProcessOne's package or installer, or a tree of releases; with Mnesia or SQL storage.
# deploy/doc/products/ejabberd.md explains each phase.
format: 1
recipe: ejabberd
about: XMPP server; its nodes form a Mnesia cluster, and store their data there or in an SQL database.
version:
  scheme: dotted
  series: 2
  detect: {run: [sh, "${script.node}", version], capture: '^(?<version>\d\S*)$'}
path:
  # From one release to the next is documented and supported; skipping one means a full stop. Tags without notes of their own count.
  rule: consecutive-for-soft
  releases: ["15.11", "16.01", "16.02", "16.03", "16.04", "16.06", "16.08", "16.09", "16.12", "17.01", "17.03", "17.04", "17.06", "17.07",
    "17.08", "17.09", "17.11", "17.12", "18.01", "18.03", "18.04", "18.06", "18.09", "18.12", "18.12.1", "19.02", "19.05", "19.08",
    "19.09", "19.09.1", "20.01", "20.02", "20.03", "20.04", "20.07", "20.12", "21.01", "21.04", "21.07", "21.12", "22.05", "22.10",
    "23.01", "23.04", "23.10", "24.02", "24.06", "24.07", "24.10", "24.12", "25.03", "25.04", "25.07", "25.08", "25.10", "26.01",
    "26.02", "26.03", "26.04", "26.07"]
# The product's own procedure begins with reading the notes of the release, so a release nobody has read them of is no soft upgrade.
notes:
  required: true
  none: ["16.01", "16.09", "16.12", "17.01", "17.04", "17.07", "17.08", "17.12", "18.12.1", "19.09", "19.09.1", "20.02", "20.03", "20.04",
    "20.07", "20.12", "21.01"]
# Mnesia tables whose record is another one in that release: the first new node transforms the table, which a node of the release before
# cannot follow; it fails to start, or loses the table. No note says so.
hazards:
  - {release: "16.03", when: {storage: mnesia}, why: changes the record of the routing table that all nodes share in memory}
  - {release: "17.04", when: {storage: mnesia}, why: changes the record of PubSub's states in Mnesia}
  - {release: "17.06", when: {storage: mnesia}, why: changes the record of the carbon-copy table that all nodes share in memory}
  - {release: "17.11", when: {storage: mnesia}, why: changes the record of push sessions in Mnesia}
  - {release: "24.02", when: {storage: mnesia}, why: changes the record of archived messages in Mnesia}
  - {release: "26.03", when: {storage: mnesia}, why: changes the record of rosters in Mnesia}
  # The first new node alters the shared SQL schema, and old nodes can no longer write. That is avoided only if automatic updates are off
  # and Rota runs the statements, with those that old nodes cannot survive after the last node.
  - {release: "24.02", when: {storage: sql, auto_schema: "yes"}, why: "adds archive.origin_id without a default, so old nodes cannot archive messages"}
  - {release: "24.02", when: {storage: sql, apply_sql: "no"}, why: "adds archive.origin_id without a default, so old nodes cannot archive messages"}
  - {release: "25.03", when: {storage: sql}, why: "changes the primary key of the table users, so old nodes cannot store passwords"}
  - {release: "26.03", when: {storage: sql, auto_schema: "yes"}, why: "adds a column to rosterusers without a default, so old nodes cannot change rosters"}
  - {release: "26.03", when: {storage: sql, apply_sql: "no"}, why: "adds a column to rosterusers without a default, so old nodes cannot change rosters"}
# One node alone takes Mnesia over a schema change in seconds; all of them together wait for each other for minutes, or for ever.
full_stop: {strategy: shrink}
parameters:
  # Discovered from the running node.
  layout: {default: tree, about: "How ejabberd is installed: package, installer, tree or other."}
  package: {default: ejabberd, about: The package that contains ejabberd.}
  unit: {default: "", about: ejabberd's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that ejabberd runs as.}
  open_files: {default: "", about: Limit of open files for a node without a unit.}
  ctl: {default: "${root}/current/bin/ejabberdctl", about: The node's own ejabberdctl.}
  wrapper: {default: "no", about: "yes: ctl is a wrapper that changes to ejabberd's user itself."}
  config: {default: "${root}/conf", about: Directory of ejabberdctl.cfg.}
  config_file: {default: "${config}/ejabberd.yml", about: The main configuration file.}
  spool: {default: "${root}/database", about: Directory of the Mnesia database.}
  log: {default: "${root}/logs/ejabberd.log", about: "ejabberd's log, whose end is shown when it does not start or join."}
  erlang_node: {default: "ejabberd@${node.name}", about: The node's Erlang name.}
  records: {default: "${root}", about: "Directory with the link current, which names the installed artifact."}
  reloads: {default: "${records}/reloads", about: "Where module files that a reload replaces are kept; ejabberd must be able to read it."}
  # Optional.
  root: {default: /opt/ejabberd, about: "Layout tree: directory of the releases; ${root}/current points to the running one."}
  api: {default: "", about: "Base address of mod_http_api, if it must answer before a node returns to service."}
  c2s: {default: "", about: "An address (host:port) that must accept connections for the node to be healthy."}
  balancer: {default: "", about: "haproxy's statistics page (a URL) or admin socket (host:port or a path)."}
  balancer_authorization: {secret: true, default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_server: {default: "${node.name}", about: The node's name in haproxy.}
  c2s_backend: {default: c2s, about: haproxy's backend for XMPP clients; empty if there is none.}
  http_backend: {default: http, about: haproxy's backend for HTTP; empty if there is none.}
  apply_sql: {default: "no", about: "yes: Rota runs the SQL statements that the plan shows."}
  sql_backup: {default: "yes", about: "no: the SQL database is backed up in another way."}
  validate: {default: "yes", about: "no: skip trying the configuration and contributed modules with the staged release."}
  ignored_tables: {default: "", about: "Mnesia tables whose copies may differ, separated by spaces."}
  restarted: {default: "", about: "Modules to restart on every host after a reload, separated by spaces."}
secrets:
  - {file: "${state.dir}/private/cookies"}
  - {file: "${state.dir}/private/sql-passwords"}
  - {file: "${state.dir}/private/environment", each: '^EJABBERD_MACRO_\w*(?:PASS|SECRET|TOKEN)\w*=(?<value>.+)$'}
  - {file: "${config_file}", each: '^[ \t]*\w*(?:password|secret): *(["'']?)(?<value>.+?)\1(?: +#.*| *)$'}
environment:
  ROTA_WORK: "${state.dir}"
  ROTA_STATE: "${state.dir}/private"
  ROTA_NODE: "${erlang_node}"
  ROTA_LAYOUT: "${layout}"
  ROTA_PACKAGE: "${package}"
  ROTA_UNIT: "${unit}"
  ROTA_USER: "${user}"
  ROTA_OPEN_FILES: "${open_files}"
  ROTA_CTL: "${ctl}"
  ROTA_WRAPPER: "${wrapper}"
  ROTA_CONFIG: "${config}"
  ROTA_CONFIG_FILE: "${config_file}"
  ROTA_SPOOL: "${spool}"
  ROTA_ROOT: "${root}"
  ROTA_C2S: "${c2s}"
  ROTA_APPLY_SQL: "${apply_sql}"
  ROTA_SQL_BACKUP: "${sql_backup}"
  ROTA_VALIDATE: "${validate}"
  ROTA_IGNORED_TABLES: "${ignored_tables}"
  ROTA_RESTARTED: "${restarted}"
  ROTA_COMMON: "${script.common}"
  ROTA_PRELUDE_ERL: "${script.prelude-erl}"
  ROTA_STATUS_ERL: "${script.status-erl}"
  ROTA_TABLES_ERL: "${script.tables-erl}"
  ROTA_CLUSTER_ERL: "${script.cluster-erl}"
  ROTA_CLIENTS_ERL: "${script.clients-erl}"
  ROTA_PREFLIGHT_ERL: "${script.preflight-erl}"
  ROTA_INSTALLATION: "${script.installation}"
  ROTA_INSTALLER: "${script.installer}"
  ROTA_BACKUP: "${script.backup}"
  ROTA_BACKUP_ERL: "${script.backup-erl}"
  ROTA_DATABASE: "${script.database}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_DATABASE_ERL: "${script.database-erl}"
  ROTA_MODULES_ERL: "${script.modules-erl}"
  ROTA_REHEARSAL_ERL: "${script.rehearsal-erl}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.node}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${erlang_node}"
members: {run: [sh, "${script.node}", members], each: '^(?<member>\S+@\S+)$'}
replicas: {run: [sh, "${script.node}", sizes], each: '^(?<name>[^=\s]+)=(?<value>.+)$'}
health:
  - run: [sh, "${script.node}", health]
installed: "${records}/current"
phases:
  stage:
    within: 30m
    estimate: 10s
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
      - when: {layout: tree|installer}
        fetch: artifact
      - when: {layout: tree}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - title: extract the installer
        when: {layout: installer, artifact.file: .+}
        run: [sh, "${script.installer}", stage, "${artifact.file}", "${state.dir}/staged"]
  check:
    within: 10m
    estimate: 3s
    do:
      - title: the running release, the members and the free space are as expected
        wait: true
        until:
          - {version: "${release.previous}"}
          - {members: {has: "${node.member}"}}
          - {free: "${records}", at_least: 200MB}
          - {free: "${spool}", at_least: 200MB}
        every: 500ms
        within: 20s
      # A rollback to a release outside the catalogue has no phase stage.
      - when: {layout: package, artifact.file: ""}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release can start on this installation
        run: [sh, "${script.preflight}", "${release.version}", "${release.previous}"]
      - title: the node accepts clients and can leave without losing a table
        run: [sh, "${script.node}", check]
      - title: the node can be backed up
        run: [sh, "${script.backup}", check, "${backup.dir}"]
      # Only a rollback or a restore is checked with an existing backup.
      - title: unpack the backup
        restore: {from: "${backup.dir}/ejabberd.tar.zst", to: "${backup.dir}/checked"}
        unless: [{file: "${backup.dir}/ejabberd.tar.zst", exists: false}, {file: "${backup.dir}/ejabberd.tar.gz", exists: false}]
      - title: the SQL databases can be restored from the backup
        run: [sh, "${script.backup}", restorable, "${backup.dir}/checked"]
        unless: [{file: "${backup.dir}/checked", exists: false}]
      - title: the HTTP API answers
        when: {api: .+}
        http: {post: "${api}/status", body: "{}", headers: {Content-Type: application/json}, expect: ['Status: started']}
      # A node that an operator has taken out is healthy but serves nobody; taking out another one would be one too many.
      - title: the balancer uses this node for requests
        when: {balancer: .+, http_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${http_backend}", server: "${balancer_server}", do: check}
        within: 30s
      - title: the balancer uses this node for sessions
        when: {balancer: .+, c2s_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${c2s_backend}", server: "${balancer_server}", do: check}
        within: 30s
  backup:
    within: 2h
    estimate: 2s
    do:
      - title: dump and verify the databases, and collect the node's files
        run: [sh, "${script.backup}", collect, "${backup.dir}/content", "${backup.shared}"]
      - title: archive the backup
        archive:
          paths: ["${backup.dir}/content/rota.backup", "${backup.dir}/content/conf", "${backup.dir}/content/node"]
          to: "${backup.dir}/ejabberd.tar.zst"
      - remove: {paths: ["${backup.dir}/content"]}
  drain:
    within: 30m
    estimate: 2s
    do:
      - title: every persistent table has a full copy on another node
        run: [sh, "${script.node}", secure]
      - title: finish the requests in progress
        when: {balancer: .+, http_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${http_backend}", server: "${balancer_server}", do: drain}
        within: 30s
      - title: take the node out of the balancer for requests
        when: {balancer: .+, http_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${http_backend}", server: "${balancer_server}", do: maintenance}
        within: 30s
      - title: take the node out of the balancer for sessions
        when: {balancer: .+, c2s_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${c2s_backend}", server: "${balancer_server}", do: maintenance}
        within: 30s
      - title: close the listeners
        when: {balancer: ""}
        run: [sh, "${script.node}", close]
      - title: wait for clients to resume their sessions on other nodes
        run: [sh, "${script.node}", move]
  leave:
    on: peer
    within: 30m
    estimate: 2s
    do:
      - title: leave the cluster
        run: [sh, "${script.node}", leave, "${node.member}"]
        until: [{members: {lacks: "${node.member}"}}]
  stop:
    within: 6m
    estimate: 1s
    do:
      - title: stop the node
        run: [sh, "${script.node}", stop]
        until: [{run: [sh, "${script.node}", stopped]}]
  install:
    within: 30m
    estimate: 5s
    do:
      - when: {layout: package}
        package: {do: install, name: "${package}"}
      - title: run the installer
        when: {layout: installer}
        run: [sh, "${script.installer}", install, "${release.version}", "${artifact.file}"]
      - when: {layout: tree|installer}
        link: {path: "${records}/current", to: "${records}/releases/${release.version}"}
  start:
    within: 30m
    estimate: 2s
    do:
      # A node that has left is only tried here. It starts in join, so it never runs without the cluster's data.
      - title: start the node
        run: [sh, "${script.node}", start]
        log: "${log}"
      - title: the installed release is the expected one
        wait: true
        until: [{run: [sh, "${script.node}", installed, "${release.version}"]}]
        every: 1s
        within: 10s
  join:
    within: 30m
    estimate: 4s
    do:
      # One action, so that all of it is repeated after a crash of the host.
      - title: copy the tables from the peer, then start the node
        run: [sh, "${script.node}", join, "${peer.member}"]
        log: "${log}"
      - title: all members have the node in db_nodes
        wait: true
        until: [{run: [sh, "${script.node}", joined, "${peer.member}"]}]
        every: 500ms
        within: 1m
  verify:
    within: 10m
    estimate: 300ms
    do:
      - title: the release serves as a member, in its unit
        run: [sh, "${script.node}", verify]
        log: "${log}"
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        within: 10s
      - title: the HTTP API answers
        when: {api: .+}
        http: {post: "${api}/status", body: "{}", headers: {Content-Type: application/json}, expect: ['Status: started']}
  undrain:
    within: 2m
    estimate: 200ms
    do:
      - title: the listeners are open
        run: [sh, "${script.node}", open]
      - title: return the node to the balancer for requests
        when: {balancer: .+, http_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${http_backend}", server: "${balancer_server}", do: ready}
        within: 30s
      - title: return the node to the balancer for sessions
        when: {balancer: .+, c2s_backend: .+}
        proxy: {haproxy: "${balancer}", authorization: "${balancer_authorization}", backend: "${c2s_backend}", server: "${balancer_server}", do: ready}
        within: 30s
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        when: {layout: tree}
        remove: {paths: ["${root}/releases"], keep: 3}
      - when: {layout: package}
        package: {do: clean, name: "${package}", keep: 3}
      - remove: {paths: ["${state.dir}/staged"]}
rollback:
  leave:
    on: peer
    within: 30m
    do:
      - title: leave the cluster
        run: [sh, "${script.node}", rollback, "${node.member}"]
        until: [{members: {lacks: "${node.member}"}}]
  restore:
    within: 2h
    estimate: 3s
    do:
      - restore: {from: "${backup.dir}/ejabberd.tar.zst", to: "${backup.dir}/content"}
      - title: restore the databases
        run: [sh, "${script.backup}", restore, "${backup.dir}/content"]
      - remove: {paths: ["${backup.dir}/content"]}
sql:
  within: 2h
  estimate: 1s
  do:
    - title: run the SQL statements of the plan
      run: [sh, "${script.database}", apply, "${sql.dir}", "${hop.id}"]
rehearsal:
  left_out:
    - Uploaded files
    - Other nodes, other XMPP servers and ACME, which the copy cannot reach
    - The release's installation scripts, unit and ejabberdctl
  needs:
    - run: [sh, "${script.rehearsal}", possible, "${rehearsal.dir}"]
  stage:
    within: 30m
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${rehearsal.dir}/releases/${release.version}"}
      - when: {layout: tree|installer}
        fetch: artifact
      - when: {layout: tree}
        unpack: {from: "${artifact.file}", to: "${rehearsal.dir}/releases/${release.version}"}
      - title: extract the installer
        when: {layout: installer}
        run: [sh, "${script.installer}", stage, "${artifact.file}", "${rehearsal.dir}/releases/${release.version}"]
  backup:
    within: 2h
    do:
      - title: dump and verify the databases, and collect the node's files
        run: [sh, "${script.rehearsal}", backup, "${rehearsal.dir}", "${backup.dir}/content"]
      - title: archive the backup
        archive:
          paths: ["${backup.dir}/content/rota.backup", "${backup.dir}/content/conf", "${backup.dir}/content/node"]
          to: "${backup.dir}/ejabberd.tar.zst"
      - remove: {paths: ["${backup.dir}/content"]}
  # The stage backup adds the directories of the logs and of SQLite, and the addresses of listeners and database servers.
  mounts:
    - {path: "${config}", from: "${rehearsal.dir}/conf"}
    - {path: "${spool}", from: "${rehearsal.dir}/spool"}
  restore:
    within: 2h
    do:
      - restore: {from: "${backup.dir}/ejabberd.tar.zst", to: "${backup.dir}/content"}
      - title: restore the files and databases, as a cluster of one node
        run: [sh, "${script.rehearsal}", restore, "${rehearsal.dir}", "${backup.dir}/content"]
      - remove: {paths: ["${backup.dir}/content", "${backup.dir}/ejabberd.tar.zst"]}
  schema: {run: [sh, "${script.rehearsal}", schema, "${rehearsal.dir}"]}
  migrate:
    within: 2h
    do:
      - title: run the SQL statements of the plan
        run: [sh, "${script.rehearsal}", migrate, "${rehearsal.dir}", "${sql.dir}", "${release.version}"]
  start:
    within: 2h
    do:
      - title: start the release, which converts its tables
        run: [sh, "${script.rehearsal}", start, "${rehearsal.dir}", "${release.version}"]
  verify:
    within: 10m
    do:
      - title: the tables, modules and listeners work, and an account can be used
        run: [sh, "${script.rehearsal}", verify, "${rehearsal.dir}", "${release.version}"]
  stop:
    within: 6m
    do:
      - title: stop the copy
        run: [sh, "${script.rehearsal}", stop, "${rehearsal.dir}"]
# Modules are loaded again without ejabberd's own "update": that unloads a module whose file is cut off, does not see a change under the same
# -vsn, kills processes at the second load, and ends with 0 whatever happened.
modules:
  noun: module
  list:
    run: [sh, "${script.modules}", list, "${reloads}/none", "${module.names}", "${artifact.file}"]
    each: '^(?<name>\S+)\t(?<loaded>\w*)\t(?<installed>\w*)\t(?<offered>\w*)\t(?<change>\w+)\t(?<listed>\w*)\t(?<owner>[^\t]*)\t(?<detail>.*)$'
  phases:
    stage:
      within: 5m
      estimate: 100ms
      do:
        - fetch: artifact
    check:
      within: 1m
      estimate: 200ms
      do:
        - title: the modules can be loaded without killing a process
          run: [sh, "${script.modules}", check, "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
    install:
      within: 1m
      estimate: 200ms
      do:
        - title: install the new files and keep the old ones
          run: [sh, "${script.modules}", install, "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
    reload:
      within: 1m
      estimate: 200ms
      do:
        - title: load the modules, all or none
          run: [sh, "${script.modules}", load, "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
    verify:
      within: 1m
      estimate: 300ms
      do:
        - title: the loaded modules match their files
          run: [sh, "${script.modules}", prove, "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}"]
    cleanup:
      within: 1m
      estimate: 10ms
      do:
        - remove: {paths: ["${reloads}"], keep: 8}
  rollback:
    install:
      within: 1m
      estimate: 100ms
      do:
        - title: restore the old files
          run: [sh, "${script.modules}", restore, "${reloads}/${rollout.id}", "${module.names}", ""]
    reload:
      within: 1m
      estimate: 200ms
      do:
        - title: load the previous modules
          run: [sh, "${script.modules}", load-back, "${reloads}/${rollout.id}", "${module.names}", ""]
    verify:
      within: 1m
      estimate: 200ms
      do:
        - title: the previous modules are loaded
          run: [sh, "${script.modules}", prove-back, "${reloads}/${rollout.id}", "${module.names}", ""]
scripts:
  common: |
    # shellcheck shell=sh
    # Functions that reach the node, for all other scripts. The ROTA_* variables are the recipe's `environment`.
    [ -d "$ROTA_STATE" ] || mkdir -m 700 "$ROTA_STATE" 2>/dev/null || [ -d "$ROTA_STATE" ]
    agent_user=$(id -un 2>/dev/null) || agent_user=$(id -u)
    newline='
    '

    fail() {
      printf 'error: %s\n' "$*" >&2
      exit 1
    }

    # yes_or_no PARAMETER VALUE: sets $choice.
    yes_or_no() {
      case $2 in
        [Yy]es | YES | [Tt]rue | TRUE | on) choice=yes ;;
        [Nn]o | NO | [Ff]alse | FALSE | off) choice=no ;;
        *) fail "the parameter $1 must be yes or no, not $2" ;;
      esac
    }
    yes_or_no apply_sql "${ROTA_APPLY_SQL:-no}" && ROTA_APPLY_SQL=$choice
    yes_or_no sql_backup "${ROTA_SQL_BACKUP:-yes}" && ROTA_SQL_BACKUP=$choice
    yes_or_no validate "${ROTA_VALIDATE:-yes}" && ROTA_VALIDATE=$choice
    case ${ROTA_LAYOUT:-tree} in
      package | installer | tree | other) ;;
      *) fail "the parameter layout must be package, installer, tree or other, not $ROTA_LAYOUT" ;;
    esac

    # Replaces a file atomically and durably with standard input.
    store() {
      cat >"$1.$$" && sync "$1.$$" && mv -f "$1.$$" "$1" && sync "${1%/*}"
    }

    # Whether two versions name one release, as 26.07, 26.7.0 and 26.07-1 do.
    same_release() {
      awk 'BEGIN { for (v = 1; v <= 2; v++) { sub(/[-~+].*/, "", ARGV[v]); split(ARGV[v], n, "."); key[v] = (n[1] + 0) "." (n[2] + 0) "." (n[3] + 0) }
        exit key[1] != key[2] }' "$1" "$2"
    }

    # Runs a command as ejabberd's user, with the variables that discovery has saved from the node. $launcher comes first, and
    # $capability is kept, if they are set.
    as_user() (
      if [ -f "${environment:=$ROTA_STATE/environment}" ]; then
        while IFS= read -r variable; do
          # Macros may hold passwords, which do not belong in arguments. The others must not affect a program that still runs as root.
          case $variable in EJABBERD_MACRO_*) export "${variable?}" ;; *) set -- "$variable" "$@" ;; esac
        done <"$environment"
      fi
      set -- env "$@"
      user=${ROTA_USER:-${undiscovered_user:-root}}
      if [ "$agent_user" = root ] && [ "$user" != root ]; then
        set -- setpriv --reuid "$user" --regid "$(id -g "$user")" --init-groups \
          ${capability:+--inh-caps "+$capability" --ambient-caps "+$capability"} -- "$@"
      fi
      ${launcher:-} "$@"
    )

    # What outlives a command (the node, epmd) must not stay in the agent's unit, or it would end with the agent.
    own_scope() {
      if [ "$agent_user" = root ] && [ -d /run/systemd/system ]; then set -- systemd-run --quiet --collect --scope -- "$@"; fi
      "$@"
    }

    unit_property() { systemctl show --property "$1" --value -- "$ROTA_UNIT"; }

    # The ejabberdctl that the unit starts; nothing if it starts another program.
    unit_ctl() { unit_property ExecStart | grep -o "/[^ ;'\"=]*/ejabberdctl" | head -n 1; }

    package_files() { dpkg-query --listfiles "$ROTA_PACKAGE" 2>/dev/null || rpm --query --list "$ROTA_PACKAGE"; }

    # ProcessOne's ejabberdctl moves with each release.
    ctl_path() {
      case $ROTA_LAYOUT:$ROTA_UNIT:$ROTA_CTL in
        package:*/ejabberd-[0-9]*/bin/ejabberdctl) package_files | grep -m 1 '/ejabberd-[0-9][^/]*/bin/ejabberdctl$' ;;
        installer:?*:*/ejabberd-[0-9]*/bin/ejabberdctl) unit_ctl ;;
        *) printf '%s\n' "$ROTA_CTL" ;;
      esac
    }

    shell_quote() { printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"; }

    # Runs ejabberdctl for this node. With $ROTA_PROGRAM set, the Erlang VM evaluates that instead of the command.
    ctl() (
      script=$(command -v "$(ctl_path)") || fail "ejabberdctl not found at $ROTA_CTL; set the parameter ctl"
      set -- --config-dir "$ROTA_CONFIG" --config "$ROTA_CONFIG_FILE" --node "$ROTA_NODE" --spool "$ROTA_SPOOL" "$@"
      if [ "${ROTA_WRAPPER:-no}" = no ]; then
        as_user "$script" "$@"
      elif [ -z "${ROTA_PROGRAM:-}" ]; then
        ${launcher:-} "$script" "$@"
      else
        # A wrapper changes the user itself, and may drop the environment, as sudo does.
        settings=$(mktemp) || exit 1
        trap 'rm -f "$settings"' EXIT
        own=$(shell_quote "$ROTA_CONFIG/ejabberdctl.cfg")
        printf '[ ! -f %s ] || . %s\nexport ERL_AFLAGS=%s ROTA_PROGRAM=%s ROTA_TARGET=%s\n' "$own" "$own" \
          "$(shell_quote "$ERL_AFLAGS")" "$(shell_quote "$ROTA_PROGRAM")" "$(shell_quote "$ROTA_TARGET")" >"$settings" &&
          chmod 644 "$settings" && ${launcher:-} "$script" --ctl-config "$settings" "$@"
      fi
    )

    vm_user() { uid=$(awk '/^Uid:/ { print $2 }' "/proc/$1/status") && { id -un "$uid" || echo "$uid"; }; } 2>/dev/null

    # Any user can start a process that looks like ejabberd, and the agent runs the programs that such a process names.
    trusted() {
      owner=$(vm_user "$1") || return 1
      if [ -n "$ROTA_USER" ]; then
        [ "$owner" = "$ROTA_USER" ] || [ "$owner" = "$agent_user" ]
      else
        { echo "ejabberd$newline$agent_user"; stat -L -c %U "${ROTA_SPOOL:-${ROTA_ROOT:-/opt/ejabberd}/database}" 2>/dev/null; } | grep -qxF "$owner"
      fi
    }

    # The process ids of all ejabberd VMs, except those in containers.
    all_vms() {
      grep -lsxzF -e -mnesia /proc/[0-9]*/cmdline | while IFS=/ read -r _ _ pid _; do
        if grep -qs '^beam' "/proc/$pid/comm" && grep -qsxzF ejabberd "/proc/$pid/cmdline" &&
          ! grep -qs '^NSpid:.*[0-9][[:space:]][0-9]' "/proc/$pid/status" && trusted "$pid"; then echo "$pid"; fi
      done
    }

    # vm_argument PID FLAG: the word after a flag, which is a regular expression.
    vm_argument() { tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline" | sed -nE "/^($2)\$/{n;s/^\"(.*)\"\$/\\1/;p;q}"; }

    # The process id of this node's VM; fails if it does not run.
    vm_pid() {
      for pid in $(all_vms); do
        case $(vm_argument "$pid" '-s?name') in "$ROTA_NODE" | "${ROTA_NODE%@*}") echo "$pid" && return ;; esac
      done
      return 1
    }

    # program FILE [Name=value]...: the Erlang expressions of a file, with the names bound to strings.
    program() {
      body=$1
      shift
      cat "$ROTA_PRELUDE_ERL"
      for binding; do
        case ${binding#*=} in
          *[!A-Za-z0-9_./@:,+\ -]*) printf '%s = RotaString("%s"),\n' "${binding%%=*}" "$(printf '%s' "${binding#*=}" | base64 -w 0)" ;;
          *) printf '%s = "%s",\n' "${binding%%=*}" "${binding#*=}" ;;
        esac
      done
      echo 'RotaRun(fun() ->'
      sed '$s/\.$/ end)./' "$body"
    }

    # Prints what a program has said, and fails unless it ran to its end. Exit codes of Erlang's tools prove nothing.
    answer() {
      case $newline$1 in
        *"${newline}rota:done"*) printf '%s\n' "$1" | sed -n 's/^rota:say //p' ;;
        *"${newline}rota:error "*) fail "${1#*rota:error }" ;;
        *) fail "$ROTA_NODE did not answer: $(printf '%s\n' "$1" | grep -v '^rota:' | tail -n 3)" ;;
      esac
    }

    # shellcheck disable=SC2089 # erl reads the quotes
    bootstrap='{ok, T, _} = erl_scan:string(os:getenv("ROTA_PROGRAM")), {ok, E} = erl_parse:parse_exprs(T),
      case os:getenv("ROTA_TARGET", "") of
        "" -> erl_eval:exprs(E, []);
        N -> case net_kernel:connect_node(list_to_atom(N)) of
          true -> rpc:call(list_to_atom(N), erl_eval, exprs, [E, []]);
          _ -> io:format("the connection was refused; check the node name and the cookie~n") end
      end, halt()'

    # through_ctl COMMAND TARGET PROGRAM: ejabberdctl knows every setting of the distribution. Its unnamed helper VMs are left alone.
    through_ctl() (
      export ROTA_TARGET="$2" ROTA_PROGRAM="$3"
      export ERL_AFLAGS="-eval 'case {init:get_argument(name), init:get_argument(sname)} of {error, error} -> ok; _ -> $bootstrap end'"
      ctl "$1" </dev/null 2>&1
    )

    # Runs its arguments with the first line of standard input as the cookie, which thus stays off their command line.
    # shellcheck disable=SC2016 # expanded by the inner shell
    with_cookie='IFS= read -r cookie && home=$(mktemp -d) || exit 1
      trap "rm -rf \"\$home\"" EXIT
      trap "exit 143" INT TERM
      printf %s "$cookie" >"$home/.erlang.cookie" && HOME=$home "$@"'

    # evaluate FILE [Name=value]...: on the running node. erl_call is much faster, but knows neither TLS nor IPv6.
    evaluate() (
      pid=$(vm_pid) || fail "ejabberd is not running as $ROTA_NODE"
      [ -n "$ROTA_USER" ] || undiscovered_user=$(vm_user "$pid")
      text=$(program "$@")
      call=$(vm_argument "$pid" -bindir)/erl_call
      case $ROTA_NODE in *.*) set -- -name "$ROTA_NODE" ;; *) set -- -sname "$ROTA_NODE" ;; esac
      port=$(vm_argument "$pid" -erl_epmd_port)
      [ -z "$port" ] || set -- -address "${ROTA_NODE#*@}:$port"
      set -- "$call" "$@"
      cookie=$(vm_argument "$pid" -setcookie)
      [ -z "$cookie" ] || set -- sh -c "$with_cookie" sh "$@"
      output=$(printf '%s\n' "$cookie${cookie:+$newline}$text" | as_user "$@" -R -e -fetch_stdout -no_result_term 2>&1) || true
      case $output in *rota:begin*) ;; *) output=$(through_ctl status "$ROTA_NODE" "$text") || true ;; esac
      answer "$output"
    )

    # The same in a VM with the stopped node's name, settings and database. It does not start ejabberd, so no client can reach it.
    evaluate_offline() (
      ! vm_pid >/dev/null || fail "$ROTA_NODE is still running"
      launcher=own_scope
      answer "$(through_ctl foreground "" "$(program "$@" "Spool=$ROTA_SPOOL")")"
    )

    # The same in a VM that has the installed code and the node's settings, but neither its name nor its database.
    evaluate_installed() (
      launcher=own_scope
      answer "$(through_ctl status "" "$(program "$@")")"
    )

    status() { evaluate "$ROTA_STATUS_ERL" "Command=$1" "C2s=$ROTA_C2S"; }

    # field NAME TEXT: the value of the first line NAME=VALUE.
    field() { printf '%s\n' "$2" | sed -n "/^$1=/{s///p;q}"; }

    # release_directory PREFIX VERSION: the directory PREFIX + VERSION, however the version is spelled in its name.
    release_directory() (
      for directory in "$1$2" "$1"[0-9]*; do
        if [ -d "$directory" ] && same_release "${directory#"$1"}" "$2"; then printf '%s\n' "$directory" && return; fi
      done
      fail "release $2 is not at $1$2"
    )

    # release_application DIRECTORY VERSION: the ejabberd.app of an unpacked release, which must be that version.
    release_application() (
      app_file=$(find "$1/" -path '*/ebin/ejabberd.app' | head -n 1)
      [ -n "$app_file" ] || fail "release $2 contains no ejabberd"
      contained=$(sed -n 's/.*{vsn, *"\([^"]*\)".*/\1/p' "$app_file")
      same_release "$contained" "$2" || fail "release $2 contains ejabberd $contained"
      printf '%s\n' "$app_file"
    )

    # release_erlang DIRECTORY BINDIR PROGRAM [ARGUMENT]...: evaluates a program with the code of an unpacked release, if DIRECTORY is not empty.
    # The Erlang is the release's, or else the installed one in BINDIR.
    release_erlang() (
      tree=$1 installed=${2%/erts-*} text=$3 erlexec='' libraries=''
      if [ -n "$tree" ]; then
        erlexec=$(find "$tree/" -path '*/erts-*/bin/erlexec' | head -n 1)
        libraries=$(find "$tree/" -path '*/ebin/*.app' | sed 's|/[^/]*/ebin/[^/]*$||' | sort -u | tr '\n' :)
      fi
      : "${erlexec:=$2/erlexec}"
      shift 3
      erlang=${erlexec%/erts-*}
      # Packages that do not change are not staged. A release with an Erlang of its own must not see the installed release's code.
      case $erlang in *"$installed") libraries=$libraries$installed/lib ;; esac
      boot=$(find "$erlang/bin/" "$erlang/releases/" -name start_clean.boot 2>/dev/null | head -n 1)
      case $erlexec in */erts-13.*) set -- -enable-feature maybe_expr "$@" ;; esac
      cd "$ROTA_SPOOL" && as_user "ROOTDIR=$erlang" "BINDIR=${erlexec%/*}" EMU=beam PROGNAME=erl "ERL_LIBS=${libraries%:}" ERL_CRASH_DUMP_BYTES=0 \
        "ROTA_PROGRAM=$text" "$erlexec" ${boot:+-boot "${boot%.boot}"} -boot_var RELEASE_LIB "$erlang/lib" -noinput "$@" -eval "$bootstrap"
    )
  prelude-erl: |
    %% Comes before every Erlang script. The markers separate the answer from log output, and prove that it is complete.
    io:format("~nrota:begin~n"),
    catch io:setopts([{encoding, file:native_name_encoding()}]),
    Say = fun(Format, Values) ->
        io:format("~ts", [[["rota:say ", Line, "\n"] || Line <- string:split(io_lib:format(Format, Values), "\n", all)]])
    end,
    Fail = fun(Format, Values) -> throw({rota, io_lib:format(Format, Values)}) end,
    RotaString = fun(Encoded) -> unicode:characters_to_list(base64:decode(Encoded), file:native_name_encoding()) end,
    %% Whether a condition comes true within so many milliseconds.
    Eventually = fun(Milliseconds, Condition) ->
        Deadline = erlang:monotonic_time(millisecond) + Milliseconds,
        (fun Poll() -> Condition() orelse (erlang:monotonic_time(millisecond) < Deadline andalso begin timer:sleep(25), Poll() end) end)()
    end,
    Serves = fun(Node) ->
        case rpc:call(Node, application, which_applications, [], 5000) of
            Applications when is_list(Applications) -> lists:keymember(ejabberd, 1, Applications);
            _ -> false
        end
    end,
    RotaRun = fun(Script) ->
        try Script(), io:format("rota:done~n")
        catch
            throw:{rota, Message} -> io:format("rota:error ~ts~n", [Message]);
            Class:Reason -> io:format("rota:error ~0p ~0P~n", [Class, Reason, 20])
        end
    end,
  discover: |
    # shellcheck shell=sh
    # Finds the running node and prints the recipe's parameters for it. Only configured parameters are set here; the others are empty.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    root=${ROTA_ROOT:-/opt/ejabberd}

    find_vm() {
      found=$(if [ -n "$ROTA_NODE" ]; then vm_pid; else all_vms; fi) || true
      [ -n "$found" ] || fail "no running ejabberd found${ROTA_NODE:+ with the name $ROTA_NODE}; start it, or set the parameter user if it does not run as ${ROTA_USER:-ejabberd}"
      for pid in $found; do
        if [ "$pid" = "$found" ] || [ "$(vm_argument "$pid" dir)" = "${ROTA_SPOOL:-$root/database}" ]; then echo "$pid" && return; fi
      done
      fail "several ejabberd nodes run on this host; set the parameter erlang_node"
    }

    # The unit that the VM runs in, or ejabberd.service if that would start this node.
    find_unit() {
      [ -d /run/systemd/system ] || return 0
      ROTA_UNIT=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$vm/cgroup" | head -n 1)
      case $ROTA_UNIT in
        "" | *rota*) ;;
        *) if [ -n "$(unit_ctl)" ] || [ -z "${ROTA_UNIT##*ejabberd*}" ]; then echo "$ROTA_UNIT" && return; fi ;;
      esac
      ROTA_UNIT=ejabberd.service
      if [ "$(all_vms)" = "$vm" ] && [ "$(readlink -f "$(unit_ctl)")" = "$(readlink -f "$ROTA_CTL")" ]; then echo "$ROTA_UNIT"; fi
    }

    owning_package() {
      if owner=$(dpkg-query --search "$1") || owner=$(rpm --query --file --queryformat '%{NAME}' "$1"); then echo "${owner%%:*}"; fi
    } 2>/dev/null

    vm=$(find_vm)
    ROTA_USER=$(vm_user "$vm")
    # Only a program that the operator has configured may run as the agent.
    if [ -n "$ROTA_CTL" ] && ! grep -qs '^INSTALLUSER=' "$ROTA_CTL"; then : "${ROTA_WRAPPER:=yes}"; fi
    variables=$(tr '\0' '\n' 2>/dev/null <"/proc/$vm/environ") || variables=HOME=$(vm_argument "$vm" -home)
    environment=$(mktemp "$ROTA_STATE/environment.XXXXXX")
    trap 'rm -f "$environment"' EXIT
    printf '%s\n' "$variables" | grep -E '^(HOME|LD_LIBRARY_PATH|ERL_EPMD_PORT|CONTRIB_MODULES_[A-Z_]*|EJABBERD_MACRO_[A-Za-z0-9_]*)=' >"$environment" || true

    # The agent redacts what this file holds.
    cookies=$(vm_argument "$vm" -setcookie && as_user cat "$(field HOME "$variables")/.erlang.cookie" 2>/dev/null) || true
    [ "$cookies" = "$(cat "$ROTA_STATE/cookies" 2>/dev/null)" ] || (umask 077 && printf '%s\n' "$cookies" | store "$ROTA_STATE/cookies")

    : "${ROTA_NODE:=$(vm_argument "$vm" '-s?name')}"
    case $ROTA_NODE in *@*) ;; *) ROTA_NODE=$ROTA_NODE@$(uname -n | cut -d . -f 1) ;; esac
    ROTA_SPOOL=$(vm_argument "$vm" dir)
    # ejabberdctl keeps inetrc in its configuration directory, wherever ejabberd.yml is.
    inetrc=$(field ERL_INETRC "$variables")
    : "${ROTA_CONFIG:=${inetrc%/*}}" "${ROTA_CONFIG:=$root/conf}" "${ROTA_CONFIG_FILE:=$ROTA_CONFIG/ejabberd.yml}"
    for candidate in "$(field SCRIPT_DIR "$variables")" "$root/current/bin" "$(vm_argument "$vm" -root)/bin" /usr/local/sbin /usr/sbin /usr/bin; do
      if [ -x "$candidate/ejabberdctl" ]; then : "${ROTA_CTL:=$candidate/ejabberdctl}"; fi
    done

    node=$(status installation)
    code=$(readlink -m "$(field code "$node")")
    package=
    case $code in
      "$(readlink -m "$root/releases")"/* | "$(readlink -m "$root/current")"/*) layout=tree ;;
      *)
        [ -d "$code" ] || fail "the running release was removed from $code; restart ejabberd"
        package=$(owning_package "$code/ebin/ejabberd.app")
        case $package:$code in
          :/opt/ejabberd-[0-9]*/lib/*) layout=installer ;;
          :*) layout=other ;;
          *) layout=package ;;
        esac
        ;;
    esac

    if [ "$layout" != tree ]; then
      printf '%s\n' "ctl=$ROTA_CTL" "records=$ROTA_WORK"
    fi
    if [ "$layout" = installer ]; then
      sh "$ROTA_INSTALLER" adopt "${code%%/lib/*}"
    fi
    cmp -s "$environment" "$ROTA_STATE/environment" || store "$ROTA_STATE/environment" <"$environment"
    printf '%s\n' "$node" | grep -E '^(erlang_node|spool|config_file|log)='
    printf '%s\n' "wrapper=${ROTA_WRAPPER:-no}" "layout=$layout" "package=$package" "unit=$(find_unit)" "user=$ROTA_USER" "config=$ROTA_CONFIG" \
      "open_files=$(awk '/^Max open files/ { print $4 }' "/proc/$vm/limits")"
  node: |
    # shellcheck shell=sh
    # Observes, drains, stops and starts the node: sh node COMMAND [ARGUMENT]. Every command can be repeated after a crash.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    fence=/etc/systemd/system/${ROTA_UNIT%.service}.service.d/rota-maintenance.conf

    runs() { vm_pid >/dev/null; }
    serves() { status version >/dev/null 2>&1; }
    tables() { evaluate "$ROTA_TABLES_ERL" "Command=$1" "Member=${2:-$ROTA_NODE}" "Ignored=$ROTA_IGNORED_TABLES"; }
    clients() { evaluate "$ROTA_CLIENTS_ERL" "Command=$1"; }
    joined() { evaluate "$ROTA_CLUSTER_ERL" Command=joined "Member=$1" Spool=; }

    # A failure is only a warning, because a rollback must be able to drain a broken node. A peer checks the tables again in leave.
    can_drain() {
      cause=$(status version 2>&1) && return
      echo "warning: cannot check the tables or move the clients of this node: ${cause#error: }"
      return 1
    }

    # Keeps a reboot, a restart policy or a package from starting a node whose database is no longer the cluster's.
    add_fence() {
      [ -n "$ROTA_UNIT" ] || return 0
      if [ ! -f "$fence" ]; then
        (umask 022 && mkdir -p "${fence%/*}" && store "$fence") <<EOF
    # Rota has taken this node out of service, and removes this file when it starts the node. See: rota why, rota doctor
    # Remove it yourself, and run systemctl daemon-reload, only if the node has not left its cluster.
    [Unit]
    AssertPathExists=!$fence
    EOF
      fi
      unit_property DropInPaths | grep -qF "$fence" || systemctl daemon-reload
    }

    remove_fence() {
      [ -n "$ROTA_UNIT" ] && [ -f "$fence" ] || return 0
      rm "$fence"
      sync "${fence%/*}"
      rmdir --ignore-fail-on-non-empty "${fence%/*}"
      systemctl daemon-reload
    }

    # Prints what is wrong with the unit of a running node.
    unit_problem() {
      [ -n "$ROTA_UNIT" ] || return 0
      state="$(unit_property ActiveState) ($(unit_property SubState))"
      if ! grep -qF "/$(unit_property Id)" "/proc/$(vm_pid)/cgroup"; then
        echo "ejabberd runs outside its unit $ROTA_UNIT"
      elif [ "$state" != "active (running)" ] && [ "$state" != "active (exited)" ]; then
        echo "the unit $ROTA_UNIT is $state, not active (running); systemd will kill a node that was not restarted after join_cluster"
      fi
    }

    stop() {
      add_fence
      # systemctl would only wait for its time-out on a unit that is stuck in "deactivating".
      if runs; then ctl stop >/dev/null 2>&1 || { pid=$(vm_pid) && kill "$pid"; } || true; fi
      if [ -n "$ROTA_UNIT" ]; then systemctl stop --no-block -- "$ROTA_UNIT"; fi
      # A VM that waits for tables ignores requests to stop. Mnesia recovers from its log.
      deadline=$(($(date +%s) + 120))
      while pid=$(vm_pid); do
        [ "$(date +%s)" -lt "$deadline" ] || kill -KILL "$pid"
        sleep 0.1
      done
      if [ -n "$ROTA_UNIT" ]; then systemctl stop -- "$ROTA_UNIT"; fi
    }

    start() {
      if [ -n "$ROTA_UNIT" ]; then
        remove_fence
        systemctl reset-failed -- "$ROTA_UNIT" 2>/dev/null || true
        if ! systemctl start -- "$ROTA_UNIT"; then
          journalctl --unit "$ROTA_UNIT" --lines 15 --output cat --no-pager || true
          stop
          fail "the unit $ROTA_UNIT failed to start"
        fi
      elif ! runs; then
        # shellcheck disable=SC3045 # every Linux shell has it
        [ -z "$ROTA_OPEN_FILES" ] || ulimit -S -n "$ROTA_OPEN_FILES" 2>/dev/null || ulimit -n "$ROTA_OPEN_FILES" || true
        (launcher=own_scope && ctl start)
      fi
      # ejabberdctl returns before the VM has read its configuration.
      absent=0
      until serves; do
        runs || absent=$((absent + 1))
        [ "$absent" -lt 15 ] || fail "ejabberd exited during startup"
        sleep 0.2
      done
      problem=$(unit_problem)
      [ -z "$problem" ] || fail "$problem"
    }

    start_member() {
      if runs && ! { serves && [ -z "$(unit_problem)" ]; }; then stop; fi
      standing=member
      runs || standing=$(evaluate_offline "$ROTA_CLUSTER_ERL" Command=standing Member=)
      if [ "$standing" = member ]; then
        start
      else
        [ "$ROTA_VALIDATE" = no ] || evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate Calls=
        echo "this node has left the cluster: ejabberd starts in the phase join, once the tables are copied"
      fi
    }

    case $1 in
      version | members) status "$1" ;;
      health) status health && sh "$ROTA_DATABASE" health ;;
      sizes) tables sizes ;;
      check) status listening && status stream && tables check ;;
      survey)
        unsupported=$(runs || sh "$ROTA_INSTALLATION" survey ejabberd "$ROTA_SPOOL" . '^-mnesia$')
        if [ -n "$unsupported" ]; then echo "$unsupported" && exit; fi
        status warnings
        unit_problem | sed 's/^/warning=/'
        sh "$ROTA_DATABASE" facts
        ;;
      secure)
        if can_drain; then tables drain; fi
        add_fence
        ;;
      close | move) if can_drain; then clients "$1"; fi ;;
      leave | rollback)
        tables "$1" "$2"
        evaluate "$ROTA_CLUSTER_ERL" Command=leave "Member=$2" Spool=
        ;;
      stop) stop ;;
      stopped)
        ! runs || fail "$ROTA_NODE is running"
        [ -z "$ROTA_UNIT" ] || [ -f "$fence" ] || fail "nothing keeps $ROTA_UNIT from starting"
        ;;
      start) start_member ;;
      installed)
        if runs; then found=$(status version); else found=$(evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=version Calls=); fi
        same_release "$found" "$2" || fail "expected version $2, found $found"
        ;;
      join)
        if ! joined "$2" 2>/dev/null || [ -n "$(unit_problem)" ]; then
          stop
          evaluate_offline "$ROTA_CLUSTER_ERL" Command=join "Member=$2"
          sync -f "$ROTA_SPOOL"
          as_user rm -f "$ROTA_SPOOL/rota.left"
        fi
        start
        joined "$2"
        ;;
      joined) joined "$2" ;;
      verify)
        # The host was rebooted after drain, and the turn was rolled back before anything else.
        if [ -f "$fence" ] && ! runs; then start_member; fi
        joined "$ROTA_NODE"
        clients open
        status stream
        problem=$(unit_problem)
        [ -f "$fence" ] || [ -z "$problem" ] || fail "$problem"
        ;;
      open)
        clients open
        status listening
        remove_fence
        ;;
      *) fail "unknown command $1" ;;
    esac
  status-erl: |
    %% Questions to the running node. Bound: Command, C2s (host:port that must accept connections, or "").
    Serves(node()) orelse Fail("the Erlang VM ~s runs, but ejabberd is not started in it", [node()]),
    Drained = persistent_term:get(rota_drained, false),
    Listening = fun() ->
        Open = [Endpoint || {Endpoint, Pid, _, _} <- supervisor:which_children(ejabberd_listener), is_pid(Pid)],
        [Fail("the listener ~s on port ~0p is closed", [Module, element(1, Endpoint)])
            || {Endpoint, Module, _} <- ejabberd_option:listen(), not lists:member(Endpoint, Open)],
        C2s =:= "" orelse begin
            [Name, Port] = string:split(C2s, ":", trailing),
            Host = case inet:parse_address(string:trim(Name, both, "[]")) of {ok, Address} -> Address; _ -> Name end,
            case gen_tcp:connect(Host, list_to_integer(Port), [], 2000) of
                {ok, Socket} -> gen_tcp:close(Socket);
                {error, Why} -> Fail("~ts does not accept connections: ~ts", [C2s, inet:format_error(Why)])
            end
        end
    end,
    %% Opens an XMPP stream as a client does before it logs in.
    OpenStream = fun(Port, Bound) ->
        Addresses = case Bound of {0, 0, 0, 0} -> [{127, 0, 0, 1}]; {0, 0, 0, 0, 0, 0, 0, 0} -> [{127, 0, 0, 1}, {0, 0, 0, 0, 0, 0, 0, 1}]; _ -> [Bound] end,
        lists:any(fun(Ip) ->
            case gen_tcp:connect(Ip, Port, [binary, {active, false}], 5000) of
                {ok, Client} ->
                    gen_tcp:send(Client, ["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='",
                        hd(ejabberd_option:hosts()), "'>"]),
                    Offered = (fun Read(Received) ->
                        binary:match(Received, <<"<stream:features">>) =/= nomatch orelse
                            case gen_tcp:recv(Client, 0, 10000) of {ok, More} -> Read(iolist_to_binary([Received, More])); _ -> false end
                    end)(<<>>),
                    gen_tcp:close(Client),
                    Offered;
                {error, _} -> false
            end
        end, Addresses) orelse Fail("a client cannot open an XMPP stream on port ~b; see ejabberd's log", [Port])
    end,
    %% Only persistent rooms are stored.
    TemporaryRooms = fun() ->
        [[Room, "@", Service] || Host <- ejabberd_option:hosts(), gen_mod:is_loaded(Host, mod_muc),
            Service <- gen_mod:get_module_opt_hosts(Host, mod_muc), {Room, _, Pid} <- mod_muc:get_online_rooms(Service),
            node(Pid) =:= node(), mod_muc:restore_room(Host, Service, Room) =:= error]
    end,
    case Command of
        "version" -> Say("~ts", [element(2, application:get_key(ejabberd, vsn))]);
        "members" -> [Say("~s", [Node]) || Node <- mnesia:system_info(running_db_nodes)];
        "health" -> Drained orelse Listening();
        "listening" -> Listening();
        "stream" ->
            [OpenStream(Port, Ip) || {{Port, Ip, tcp}, ejabberd_c2s, Options} <- ejabberd_option:listen(), is_integer(Port),
                not maps:get(tls, Options, false), not maps:get(use_proxy_protocol, Options, false)];
        "installation" ->
            Say("erlang_node=~s~nspool=~ts~nconfig_file=~ts~nlog=~ts~ncode=~ts", [node(), mnesia:system_info(directory),
                filename:absname(ejabberd_config:path()), ejabberd_logger:get_log_path(), filename:dirname(filename:dirname(code:which(ejabberd)))]);
        "warnings" ->
            [Say("warning=~s is in the Mnesia schema but does not run; no other node can leave or join until it is started or removed", [Node])
                || Node <- mnesia:system_info(db_nodes) -- mnesia:system_info(running_db_nodes)],
            [Say("warning=~b temporary chat room(s) will be lost when this node stops, such as ~ts; make them persistent to keep them",
                [length(Rooms), lists:join(", ", lists:sublist(Rooms, 3))]) || [_ | _] = Rooms <- [TemporaryRooms()]]
    end.
  tables-erl: |
    %% Compares the copies of Mnesia's persistent tables while they are written to.
    %% Bound: Command, Member (the node that is to leave), Ignored (table names).
    Leaving = list_to_atom(Member),
    Running = mnesia:system_info(running_db_nodes),
    Remaining = Running -- [Leaving],
    OnDisk = fun(Table) -> mnesia:table_info(Table, disc_copies) ++ mnesia:table_info(Table, disc_only_copies) end,
    Holders = fun(Table) -> [Node || Node <- OnDisk(Table), lists:member(Node, mnesia:table_info(Table, active_replicas))] end,
    %% caps_features is a cache that each node fills again.
    {Local, Shared} = lists:partition(fun(Table) -> mnesia:table_info(Table, local_content) end,
        [Table || Table <- lists:sort(mnesia:system_info(tables)) -- [schema, caps_features], OnDisk(Table) =/= []]),
    Compared = fun(Table) -> not lists:member(atom_to_list(Table), string:lexemes(Ignored, " ,")) end,
    Call = fun(Node, Module, Function, Arguments) ->
        case rpc:call(Node, Module, Function, Arguments) of
            {badrpc, Why} -> Fail("cannot read the tables of ~s: ~0P", [Node, Why, 12]);
            Result -> Result
        end
    end,
    Size = fun(Node, Table) -> Call(Node, mnesia, table_info, [Table, size]) end,

    %% The tables whose row counts stay apart. Under traffic, the ranges that the counts pass through overlap.
    Uneven = fun Sample(Seen, Rounds) ->
        Counts = [{Table, [{Node, [Size(Node, Table) | Sizes]} || {Node, Sizes} <- Copies]} || {Table, Copies} <- Seen],
        case [Apart || {_, [_ | _] = Copies} = Apart <- Counts,
                lists:max([lists:min(Sizes) || {_, Sizes} <- Copies]) > lists:min([lists:max(Sizes) || {_, Sizes} <- Copies])] of
            Left when Left =:= []; Rounds =:= 0 -> [Table || {Table, _} <- Left];
            Left -> timer:sleep(50), Sample(Left, Rounds - 1)
        end
    end,

    %% A hash for each key, computed where the copy is. It is sent as source: a fun does not run on another Erlang release.
    {ok, Tokens, _} = erl_scan:string("Store = case mnesia:table_info(T, storage_type) of disc_only_copies -> dets; _ -> ets end,
        #{} = Store:foldl(fun(R, M) -> K = element(2, R), M#{K => maps:get(K, M, 0) + erlang:phash2(R, 4294967296)} end, #{}, T)."),
    {ok, Hashing} = erl_parse:parse_exprs(Tokens),
    Hashes = fun(Node, Table) -> element(2, Call(Node, erl_eval, exprs, [Hashing, [{'T', Table}]])) end,
    %% Two nodes write a user's last activity without a lock when a session moves, so only its key is compared.
    Rows = fun
        (Node, last_activity, Key) -> [Key || _ <- Call(Node, mnesia, dirty_read, [last_activity, Key])];
        (Node, Table, Key) -> Call(Node, mnesia, dirty_read, [Table, Key])
    end,
    Lacking = fun(Node, Table, Key) -> Rows(Leaving, Table, Key) -- Rows(Node, Table, Key) end,
    %% A row in transit arrives or changes. One that is still missing after three seconds would be lost.
    Lasting = fun Recheck(Node, Table, Missing, Rounds) ->
        case [{Key, Still} || {Key, Was} <- Missing, [_ | _] = Still <- [Was -- (Was -- Lacking(Node, Table, Key))]] of
            Left when Left =:= []; Rounds =:= 0 -> lists:sum([length(Still) || {_, Still} <- Left]);
            Left -> timer:sleep(200), Recheck(Node, Table, Left, Rounds - 1)
        end
    end,
    Compare = fun(Table) ->
        Own = maps:to_list(Hashes(Leaving, Table)),
        [begin
            Other = Hashes(Node, Table),
            Lost = Lasting(Node, Table, [{Key, Lacking(Node, Table, Key)} || {Key, Hash} <- Own, maps:get(Key, Other, none) =/= Hash], 15),
            Lost =:= 0 orelse Fail("table ~s: ~b row(s) of ~s are missing or different on ~s, and would be lost", [Table, Lost, Leaving, Node])
        end || Own =/= [], Node <- Holders(Table) -- [Leaving]]
    end,
    Copy = fun(Table) ->
        lists:member(Leaving, Running) orelse Fail("the only copy of table ~s is on ~s, which does not run", [Table, Leaving]),
        Target = hd(Remaining),
        Change = case lists:member(Target, mnesia:table_info(Table, ram_copies)) of true -> change_table_copy_type; false -> add_table_copy end,
        case mnesia:Change(Table, Target, Call(Leaving, mnesia, table_info, [Table, storage_type])) of
            {atomic, ok} -> Say("copied table ~s to ~s: its only copy was on ~s", [Table, Target, Leaving]);
            {aborted, Why} -> Fail("cannot copy table ~s to ~s: ~0p", [Table, Target, Why])
        end,
        ok = Call(Target, mnesia, wait_for_tables, [[Table], infinity])
    end,
    RefuseLocal = fun() ->
        [Fail("table ~s has local content, which is lost when ~s leaves; export it, then add it to the parameter ignored_tables", [Table, Leaving])
            || Remaining =/= [], Table <- Local, Compared(Table), lists:member(Leaving, Holders(Table)), Size(Leaving, Table) > 0]
    end,
    Stopped = fun() -> mnesia:system_info(db_nodes) -- [Leaving | mnesia:system_info(running_db_nodes)] end,
    Secure = fun() ->
        RefuseLocal(),
        Own = [Table || Remaining =/= [], Table <- Shared, lists:member(Leaving, OnDisk(Table))],
        [Copy(Table) || Table <- Own, Holders(Table) -- [Leaving] =:= []],
        [Compare(Table) || lists:member(Leaving, Running), Table <- Own, Compared(Table)]
    end,
    case Command of
        "sizes" ->
            Apart = Uneven([{Table, [{Node, []} || Node <- Holders(Table)]} || Table <- Shared, Compared(Table)], 20),
            [case lists:member(Table, Apart) of
                true -> Say("~s=~b rows", [Table, mnesia:table_info(Table, size)]);
                false -> Say("~s=as many rows as the others", [Table])
            end || Table <- Shared];
        "check" -> RefuseLocal();
        "drain" ->
            %% Mnesia changes its schema only while all nodes run, so this node could not join again.
            Remaining =:= [] orelse Eventually(10000, fun() -> Stopped() =:= [] end) orelse
                Fail("~s is in the Mnesia schema but does not run; start it, or remove it with ejabberdctl leave_cluster", [hd(Stopped())]),
            Secure();
        "leave" -> Secure();
        %% A release that failed to start may have created tables of its own. All older ones were secured in the turn's drain.
        "rollback" -> Serves(Leaving) andalso Secure()
    end.
  cluster-erl: |
    %% Changes and proves membership by Mnesia's db_nodes. Bound: Command, Member (the other node), Spool (offline only).
    Other = list_to_atom(Member),
    Info = fun(Node, Item) -> case rpc:call(Node, mnesia, system_info, [Item], 10000) of Value when is_list(Value) -> Value; _ -> [] end end,
    Lists = fun(Node, Item, Listed) -> lists:member(Listed, Info(Node, Item)) end,
    %% This file marks a database that is no longer, or not yet, the cluster's.
    Marker = fun(Node) -> filename:join(Info(Node, directory), "rota.left") end,
    Mark = fun(Node) -> ok = rpc:call(Node, file, write_file, [Marker(Node), "", [sync]]) end,
    Remove = fun(Survivor, Node) ->
        %% Without a closed connection, Erlang takes up to 75 seconds to notice a dead host.
        Eventually(90000, fun() -> not Lists(Survivor, running_db_nodes, Node) end) orelse Fail("Mnesia still runs on ~s", [Node]),
        Result = Lists(Survivor, db_nodes, Node) andalso rpc:call(Survivor, mnesia, del_table_copy, [schema, Node]),
        [_ | _] = Survivors = Info(Survivor, running_db_nodes),
        [Eventually(5000, fun() -> Lists(Each, db_nodes, Each) andalso not Lists(Each, db_nodes, Node) end) orelse
            Fail("~s still has ~s in db_nodes: ~0p", [Each, Node, Result]) || Each <- Survivors]
    end,
    SameSpool = fun() ->
        {{ok, Used}, {ok, Expected}} = {file:read_file_info(mnesia:system_info(directory)), file:read_file_info(Spool)},
        Used =:= Expected orelse Fail("ejabberdctl now uses the spool ~ts instead of ~ts", [mnesia:system_info(directory), Spool])
    end,
    RefuseOwnData = fun() ->
        ok = mnesia:start(),
        ok = mnesia:wait_for_tables(mnesia:system_info(local_tables), infinity),
        [Fail("this node has a database of its own, with rows in ~s that joining would erase; export them, stop the node and remove its Mnesia files", [Table])
            || Table <- mnesia:system_info(local_tables) -- [schema, caps_features, pubsub_index],
            mnesia:table_info(Table, storage_type) =/= ram_copies, mnesia:table_info(Table, size) > 0],
        stopped = mnesia:stop()
    end,
    Change = fun(Function, Table, Type) ->
        %% Another node that joins at the same time is stopped for a moment.
        Eventually(60000, fun() -> Info(Other, db_nodes) -- Info(Other, running_db_nodes) =:= [] end),
        case mnesia:Function(Table, node(), Type) of
            {atomic, ok} -> ok;
            {aborted, Why} -> Fail("cannot copy table ~s: ~0p", [Table, Why])
        end
    end,
    Join = fun() ->
        Mark(node()),
        Remove(Other, node()),
        ok = mnesia:delete_schema([node()]),
        ok = mnesia:start(),
        {ok, [_ | _]} = mnesia:change_config(extra_db_nodes, [Other]),
        Change(change_table_copy_type, schema, disc_copies),
        Tables = mnesia:system_info(tables) -- [schema],
        [Change(add_table_copy, Table, hd([Type || Type <- [disc_only_copies, disc_copies, ram_copies], mnesia:table_info(Table, Type) =/= []]))
            || Table <- Tables],
        ok = mnesia:wait_for_tables(Tables, infinity),
        stopped = mnesia:stop(),
        Say("copied ~b tables from the cluster of ~s", [length(Tables), Other])
    end,
    case Command of
        %% On a peer. leave_cluster is not used: since 26.04 it ends the node without storing undelivered messages, and may leave it in db_nodes.
        "leave" ->
            Serves(node()) orelse Fail("ejabberd is not started on ~s", [node()]),
            Lists(node(), running_db_nodes, Other) andalso begin catch Mark(Other), rpc:cast(Other, init, stop, []) end,
            Remove(node(), Other);
        %% Offline: whether the node may start on its own database.
        "standing" ->
            SameSpool(),
            Peers = [Node || Node <- mnesia:system_info(db_nodes) -- [node()], net_kernel:hidden_connect_node(Node), Lists(Node, running_db_nodes, Node)],
            Belongs = mnesia:system_info(use_dir) andalso case Peers of
                [] -> not filelib:is_file(Marker(node()));
                _ -> lists:all(fun(Node) -> Lists(Node, db_nodes, node()) end, Peers)
            end,
            Say("~s", [case Belongs of true -> member; false -> left end]);
        %% Offline: the Mnesia steps of join_cluster. A copy that was interrupted is repeated from the start.
        "join" ->
            SameSpool(),
            Other =/= node() andalso Serves(Other) andalso Lists(Other, running_db_nodes, Other) orelse Fail("the peer ~s does not serve", [Other]),
            global:sync(),
            Known = mnesia:system_info(db_nodes),
            mnesia:system_info(use_dir) andalso Known =:= [node()] andalso RefuseOwnData(),
            lists:member(Other, Known) andalso Lists(Other, db_nodes, node()) andalso not filelib:is_file(Marker(node())) orelse Join();
        "joined" ->
            Serves(node()) orelse Fail("ejabberd is not started on ~s", [node()]),
            [Lists(Node, Item, Listed) orelse Fail("~s does not have ~s in ~s", [Node, Listed, Item])
                || Item <- [db_nodes, running_db_nodes], {Node, Listed} <- [{node(), Other} | [{Each, node()} || Each <- Info(Other, running_db_nodes)]]],
            mnesia:table_info(schema, storage_type) =:= disc_copies orelse Fail("the schema of ~s is not on disk", [node()]),
            mnesia:wait_for_tables(mnesia:system_info(local_tables), 5000) =:= ok orelse Fail("~s has not loaded all tables", [node()]),
            file:delete(Marker(node()))
    end.
  clients-erl: |
    %% Moves clients off the running node, and admits them again. Bound: Command.
    Listeners = [Endpoint || {Endpoint, _, _, _} <- supervisor:which_children(ejabberd_listener)],
    Sessions = fun() -> [element(2, element(2, Session)) || Session <- ejabberd_sm:dirty_get_my_sessions_list()] end,
    case Command of
        "close" ->
            persistent_term:put(rota_drained, true),
            [ok = supervisor:terminate_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners];
        %% A closed socket keeps the session, with its unacknowledged messages, for the client to resume on another node (XEP-0198).
        %% Sessions that are not resumed in time are no failure: ejabberd stores their messages when it stops.
        "move" ->
            [ejabberd_c2s:close(Pid, closed) || Pid <- Sessions()],
            mnesia:system_info(running_db_nodes) =:= [node()] orelse Eventually(5000, fun() -> Sessions() =:= [] end);
        "open" ->
            [supervisor:restart_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners],
            persistent_term:erase(rota_drained)
    end.
  preflight: |
    # shellcheck shell=sh
    # Refuses what would fail after the node is stopped: sh preflight VERSION PREVIOUS. Both are equal when nothing is installed.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    version=$1

    same_file() { [ "$(readlink -m "$1")" = "$(readlink -m "$2")" ]; }

    # Where the ejabberdctl in use finds ejabberd's code.
    ctl_code() { evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=code Calls=; }

    check_parameters() {
      for parameter in "spool=$ROTA_SPOOL" "config_file=$ROTA_CONFIG_FILE"; do
        used=$(field "${parameter%%=*}" "$node")
        same_file "$used" "${parameter#*=}" || fail "the parameter ${parameter%%=*} is ${parameter#*=}, but the node uses $used; correct or remove it"
      done
      [ -f "$ROTA_CONFIG/ejabberdctl.cfg" ] || same_file "$ROTA_CONFIG" "${ROTA_CONFIG_FILE%/*}" ||
        fail "the parameter config is $ROTA_CONFIG, but the node uses $ROTA_CONFIG_FILE; correct or remove it"
      [ "$ROTA_USER" = "$(vm_user "$vm")" ] || fail "ejabberd does not run as the user $ROTA_USER"
      output=$(ctl status 2>&1) || fail "ejabberdctl cannot reach $ROTA_NODE; check the cookie: $(printf '%s\n' "$output" | head -n 2)"
      found=$(ctl_code)
      same_file "$found" "$code/ebin/ejabberd.beam" || fail "$(ctl_path) would start $found, but the node runs from $code"
      if [ -n "$ROTA_UNIT" ]; then
        [ "$(unit_property LoadState)" = loaded ] || fail "the unit $ROTA_UNIT is $(unit_property LoadState), so it could not be started"
        [ "$agent_user" = root ] || fail "ejabberd runs in the unit $ROTA_UNIT, which only a root agent can manage"
      fi
    }

    # Whether a program is below root/current, links there, or is a wrapper that calls it.
    follows_current() {
      case $1 in "$ROTA_ROOT"/current/*) return ;; esac
      if [ -L "$1" ]; then follows_current "$(cd "${1%/*}" && realpath --no-symlinks "$(readlink "$1")")"; else grep -qsF "$ROTA_ROOT/current" "$1"; fi
    }

    check_install_takes_effect() {
      starter=$(ctl_path)
      if [ -n "$ROTA_UNIT" ]; then
        starter=$(unit_ctl)
        : "${starter:=$(unit_property ExecStart | sed -n 's/^{ path=\([^ ]*\).*/\1/p')}"
      fi
      case $ROTA_LAYOUT in
        tree)
          { [ -L "$ROTA_ROOT/current" ] && follows_current "$starter" && follows_current "$ROTA_CTL"; } ||
            fail "install switches the link $ROTA_ROOT/current, but ejabberd is started by $starter, which does not follow it"
          if [ -z "${ROTA_CTL##"$ROTA_ROOT"/current/*}" ]; then
            found=$(ROTA_CTL=$staged/${ROTA_CTL#"$ROTA_ROOT"/current/} && ctl_code)
            case $found in "$ROTA_ROOT"/current/*) ;; *)
              same_file "$found" "${application%.app}.beam" || fail "the ejabberdctl of release $version would start $found instead of its own code" ;;
            esac
          fi
          ;;
        package)
          package_files | grep -qxF "$code/ebin/ejabberd.app" || fail "the node runs from $code, which is not part of the package $ROTA_PACKAGE"
          [ "$(echo "$code" | cut -d / -f 2)" = "$(echo "${application#"$staged"}" | cut -d / -f 2)" ] ||
            fail "release $version is packaged for another layout than $code, and would start without this node's configuration and data"
          if [ -n "$ROTA_UNIT" ] && [ -z "${starter##*/ejabberd-[0-9]*}" ]; then
            refuse_pinned "$starter"
            fragment=$(unit_property FragmentPath)
            package_files | grep -qF "${fragment#/usr}" || fail "$fragment starts $starter, which the upgrade removes; use the package's own unit"
          fi
          ;;
        installer)
          { [ "$ROTA_UNIT" = ejabberd.service ] && [ "$(unit_property FragmentPath)" = /etc/systemd/system/ejabberd.service ] &&
            [ "$starter" = "${code%%/lib/*}/bin/ejabberdctl" ]; } ||
            fail "the installer changes /etc/systemd/system/ejabberd.service, but that unit does not start this node"
          refuse_pinned "$starter"
          ;;
      esac
    }

    refuse_pinned() {
      drop_ins=$(unit_property DropInPaths)
      for file in $drop_ins; do
        ! grep -qF "$1" "$file" || fail "$file names $1, so the unit would not start release $version"
      done
    }

    # Loads the configuration with the staged code, and with the staged Erlang if the release brings one.
    validate() {
      calls=$(evaluate "$ROTA_PREFLIGHT_ERL" Command=calls Calls=)
      as_user test -r "$application" || fail "the user $ROTA_USER cannot read $application"
      EJABBERD_LOG_PATH=$(field log "$node")
      export EJABBERD_LOG_PATH EJABBERD_CONFIG_PATH="$ROTA_CONFIG_FILE"
      answer "$(release_erlang "$staged" "$(vm_argument "$vm" -bindir)" "$(program "$ROTA_PREFLIGHT_ERL" Command=validate "Calls=$calls")" 2>&1)"
    }

    node=$(status installation)
    vm=$(vm_pid)
    code=$(readlink -m "$(field code "$node")")
    check_parameters
    if same_release "$version" "$2"; then
      [ "$ROTA_VALIDATE" = no ] || evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate Calls=
      exit
    fi

    case $ROTA_LAYOUT in
      tree) staged=$(release_directory "$ROTA_ROOT/releases/" "$version") ;;
      package) staged=$ROTA_WORK/staged ;;
      installer) staged=$(release_directory "$ROTA_WORK/staged/ejabberd-" "$version" 2>/dev/null || release_directory /opt/ejabberd- "$version") ;;
      *) fail "ejabberd runs from $code, which belongs to no package, installer or $ROTA_ROOT/releases; Rota can restart and reload it, but not install a release" ;;
    esac
    application=$(release_application "$staged" "$version")
    check_install_takes_effect
    [ "$ROTA_VALIDATE" = no ] || validate
  preflight-erl: |
    %% Tries a release without starting it. Bound: Command, Calls (what the command "calls" has printed on the running node).
    Exported = fun({Module, Function, Arity}) ->
        code:ensure_loaded(Module),
        erlang:function_exported(Module, Function, Arity)
    end,
    Contributed = fun() ->
        [filename:join(ext_mod:modules_dir(), File) || Pattern <- ["*/ebin/*.beam", "*/deps/*/ebin/*.beam"],
            File <- filelib:wildcard(Pattern, ext_mod:modules_dir())]
    end,
    Name = fun(File) -> list_to_atom(filename:basename(File, ".beam")) end,
    Callable = fun(Version) ->
        case [io_lib:format("~s calls ~s:~s/~b", [Caller | tuple_to_list(Call)])
                || Calls =/= "", {Call, Caller} <- binary_to_term(base64:decode(Calls)), not Exported(Call)] of
            [] -> ok;
            Removed -> Fail("contributed module ~ts, which ejabberd ~ts does not have; update or uninstall the module",
                [lists:join(", ", lists:sublist(Removed, 3)), Version])
        end
    end,
    case Command of
        "version" -> application:load(ejabberd), Say("~ts", [element(2, application:get_key(ejabberd, vsn))]);
        "code" -> Say("~ts", [code:which(ejabberd)]);
        %% Calls that work today, of contributed modules in use. One that is undefined already is guarded, or never reached.
        "calls" ->
            Own = [Name(File) || File <- Contributed()],
            Used = [filename:dirname(File) || File <- Contributed(), code:is_loaded(Name(File)) =/= false],
            Imports = maps:from_list([{Call, Name(File)} || File <- Contributed(), lists:member(filename:dirname(File), Used),
                {ok, {_, [{imports, All}]}} <- [beam_lib:chunks(File, [imports])],
                {Module, _, _} = Call <- All, not lists:member(Module, Own), Exported(Call)]),
            Say("~s", [base64:encode(term_to_binary(maps:to_list(Imports), [compressed]))]);
        "callable" -> Callable(element(2, application:get_key(ejabberd, vsn)));
        "validate" ->
            application:load(ejabberd),
            {ok, Version} = application:get_key(ejabberd, vsn),
            code:add_pathsz(lists:usort([filename:dirname(File) || File <- Contributed()])),
            Callable(Version),
            [{ok, _} = application:ensure_all_started(Application) || Application <- [yconf, xmpp]],
            logger:remove_handler(default),
            case ejabberd_config:load() of
                ok -> Say("ejabberd ~ts accepts ~ts", [Version, ejabberd_config:path()]);
                Error -> Fail("ejabberd ~ts rejects ~ts: ~ts", [Version, ejabberd_config:path(), string:slice(ejabberd_config:format_error(Error), 0, 180)])
            end
    end.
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
  installer: |
    # shellcheck shell=sh
    # ProcessOne's .run installer, which puts each release into /opt/ejabberd-VERSION: sh installer COMMAND ARGUMENT...
    # A directory in $ROTA_WORK/releases stands for each installed release, so that the agent knows its artifact and can roll back to it.
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    umask 022
    unit=/etc/systemd/system/ejabberd.service
    saved=$ROTA_STATE/unit

    record() { release_directory "$ROTA_WORK/releases/" "$1" 2>/dev/null || { mkdir -p "$ROTA_WORK/releases/$1" && echo "$ROTA_WORK/releases/$1"; }; }

    case $1 in
      adopt) # DIRECTORY of the running release
        running=$(record "${2#/opt/ejabberd-}")
        [ "$(readlink "$ROTA_WORK/current")" = "$running" ] || ln -sfn "$running" "$ROTA_WORK/current"
        for known in "$ROTA_WORK"/releases/*; do
          release_directory /opt/ejabberd- "${known##*/}" >/dev/null 2>&1 || rm -r "$known"
        done
        ;;
      stage) # INSTALLER DIRECTORY
        head -c 1000 "$2" | grep -aqi makeself || fail "this node was installed with ProcessOne's installer, but ${2##*/} is not a .run installer"
        rm -rf "$3"
        # The installer would create it for root alone.
        mkdir -p "$3"
        sh "$2" --quiet --nox11 --noexec --target "$3"
        chmod -R a+rX,ug-s "$3"
        ;;
      install) # VERSION INSTALLER; no installer is needed for a release that is still installed
        # The installer overwrites the unit; local changes to it must survive.
        [ -f "$saved" ] || store "$saved" <"$unit"
        if [ -f "$3" ]; then sh "$3" --quiet --nox11; fi
        target=$(release_directory /opt/ejabberd- "$2")
        sync -f "$target"
        sed "s|/opt/ejabberd-[0-9][^/]*/|$target/|g" "$saved" | store "$unit"
        rm "$saved"
        systemctl daemon-reload
        [ "$(unit_ctl)" = "$target/bin/ejabberdctl" ] || fail "$ROTA_UNIT starts $(unit_ctl), not release $2"
        record "$2" >/dev/null
        ;;
      *) fail "unknown command $1" ;;
    esac
  backup: |
    # shellcheck shell=sh
    # Collects what a backup archives, and restores its data: sh backup COMMAND DIRECTORY [SHARED]
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    directory=$2
    # ejabberd's unit may not be able to write anywhere else.
    dump=${ROTA_DUMP_DIRECTORY:-$ROTA_SPOOL}/rota.backup
    trap 'as_user rm -f "$dump" "$dump.read"' EXIT
    trap 'exit 143' INT TERM

    free_kb() { df -Pk "$1" | awk 'NR == 2 { print $4 }'; }

    # Copies a file or a tree below another directory, following links; a link that leads nowhere holds no data.
    copy() {
      {
        # The parents keep their owners and modes too, so that the tree can be copied over a root directory.
        parent=$1
        while [ "$parent" != . ]; do parent=${parent%/*} && printf '%s\0' "$parent"; done
        LC_ALL=C find -L "$1" ! -type l ! -type s ! -type p -print0 2>"$directory/errors" ||
          # A loop of links hides no data.
          { [ -s "$directory/errors" ] && ! grep -v -e 'File system loop' -e 'Too many levels' "$directory/errors" >&2; } ||
          fail "cannot list all files of $PWD/$1 for the backup"
      } >"$directory/list"
      LC_ALL=C sort --zero-terminated --output "$directory/list" "$directory/list"
      tar --create --file "$directory/files.tar" --dereference --hard-dereference --no-recursion --null --files-from "$directory/list"
      tar --extract --file "$directory/files.tar" --preserve-permissions --directory "$2"
    }

    case $1 in
      check)
        sizes=$(find "$ROTA_SPOOL/" -maxdepth 1 \( -name '*.DAT' -o -name '*.DC[DL]' \) -printf '%k\n')
        size=$(echo "$sizes" | awk '{ sum += $1 } END { print sum + 0 }')
        for place in "$ROTA_SPOOL" "$directory"; do
          [ "$(free_kb "$place")" -gt $((2 * size)) ] || fail "the backup needs $((size / 512)) MB free at $place"
        done
        sh "$ROTA_DATABASE" check
        ;;
      restorable)
        trap 'chmod -R u+w "$directory" && rm -r "$directory"' EXIT
        sh "$ROTA_DATABASE" restorable "$directory/node/sql"
        ;;
      collect)
        rm -rf "$directory"
        mkdir -p "$directory/conf" "$directory/node/files"
        as_user rm -f "$dump"
        { output=$(ctl --no-timeout backup "$dump" 2>&1) && [ -s "$dump" ]; } || fail "ejabberdctl backup failed: $(printf '%s\n' "$output" | head -n 3)"
        # Mnesia restores a truncated file without complaint. Only an intact one comes out unchanged when it is rewritten.
        evaluate "$ROTA_BACKUP_ERL" Command=read "File=$dump"
        cmp "$dump" "$dump.read" || fail "the backup $dump is incomplete"
        as_user rm "$dump.read"
        as_user cat "$dump" >"$directory/rota.backup"
        cd "$ROTA_CONFIG"
        copy . "$directory/conf"
        files=$(evaluate "$ROTA_BACKUP_ERL" Command=files File=)
        units=
        [ -z "$ROTA_UNIT" ] || units=$(unit_property FragmentPath,DropInPaths)
        cd /
        {
          printf '%s\n' "$files"
          readlink -e "$ROTA_CONFIG/ejabberdctl.cfg" || true
          printf '%s\n' "$units" | tr ' ' '\n' | sed '/\/rota-maintenance.conf$/d'
        } | while IFS= read -r file; do
          if [ -r "$file" ]; then
            copy ".$(realpath "$(dirname "$file")")/$(basename "$file")" "$directory/node/files"
          elif [ -n "$file" ]; then
            echo "not in the backup, because the agent cannot read it: $file"
          fi
        done
        status installation >"$directory/node/installation"
        sh "$ROTA_DATABASE" dump "$directory/node/sql" "$3"
        ;;
      restore)
        sh "$ROTA_DATABASE" restorable "$directory/node/sql"
        as_user tee "$dump" <"$directory/rota.backup" >/dev/null
        evaluate_offline "$ROTA_BACKUP_ERL" Command=restore "File=$dump"
        as_user rm -f "$ROTA_SPOOL/rota.left"
        sync -f "$ROTA_SPOOL"
        sh "$ROTA_DATABASE" restore "$directory/node/sql"
        ;;
      *) fail "unknown command $1" ;;
    esac
  backup-erl: |
    %% Reads back and restores Mnesia backups, and lists the node's other files. Bound: Command, File.
    Rewrite = fun(Convert) ->
        case mnesia:traverse_backup(File, File ++ ".read", fun(Item, Count) -> {[Convert(Item)], Count + 1} end, 0) of
            {ok, _} -> File ++ ".read";
            {error, Why} -> Fail("cannot read the backup ~ts: ~0P", [File, Why, 12])
        end
    end,
    Types = [disc_only_copies, disc_copies, ram_copies],
    %% A backup names all members. The restored node must start alone, with a copy of every table, so that the others can join it.
    Alone = fun
        ({schema, db_nodes, _}) -> {schema, db_nodes, [node()]};
        ({schema, Table, Options}) when Table =/= version, Table =/= cookie ->
            Used = hd([Type || Type <- Types, proplists:get_value(Type, Options, []) =/= []]),
            {schema, Table, [case lists:member(Key, Types) of true -> {Key, [node() || Key =:= Used]}; false -> {Key, Value} end || {Key, Value} <- Options]};
        (Row) -> Row
    end,
    Includes = fun Read(Path) ->
        Named = case fast_yaml:decode_from_file(Path) of
            {ok, [Options]} when is_list(Options) -> lists:flatten([Value || {<<"include_config_file">>, Value} <- Options]);
            _ -> []
        end,
        [Path | lists:append([Read(case Entry of {Included, _} -> Included; _ -> Entry end) || Entry <- Named])]
    end,
    %% A node without a UTF-8 locale takes each character of a file name for one byte.
    Native = fun(Name) -> unicode:characters_to_list(Name, file:native_name_encoding()) end,
    case Command of
        "read" -> Rewrite(fun(Item) -> Item end);
        "files" ->
            {ok, [[Home] | _]} = init:get_argument(home),
            Certificates = [Match || [_ | _] = Patterns <- [ejabberd_option:certfiles()], Pattern <- Patterns,
                Match <- filelib:wildcard(Native(Pattern))],
            [Say("~ts", [Native(filename:absname(Path))]) || Path <- [filename:join(Home, ".erlang.cookie"), filename:join(Home, ".config/erlang/.erlang.cookie"),
                ext_mod:modules_dir(), ext_mod:config_dir(), filename:join(mnesia:system_info(directory), "acme")]
                ++ Includes(ejabberd_config:path()) ++ Certificates ++ [ejabberd_option:c2s_dhfile(), ejabberd_option:s2s_dhfile()],
                Path =/= undefined, filelib:is_file(Path)];
        %% Offline. Unlike ejabberdctl restore, a fallback replaces the whole database, schema included.
        "restore" ->
            Converted = Rewrite(Alone),
            ok = mnesia:install_fallback(Converted, [{scope, local}]),
            ok = mnesia:start(),
            ok = mnesia:wait_for_tables(mnesia:system_info(tables), infinity),
            mnesia:system_info(db_nodes) =:= [node()] orelse Fail("the restored database has other members", []),
            Say("restored ~b tables", [length(mnesia:system_info(tables)) - 1]),
            stopped = mnesia:stop()
    end.
  database: |
    #!/bin/sh
    # SQL storage of an ejabberd node: sh database COMMAND
    #   facts                    what the planner needs to know, as NAME=VALUE lines
    #   health                   queries every database through the node
    #   check                    saves the node's connection settings and tries the client programs
    #   dump DIR SHARED          dumps SQLite files, and database servers if SHARED is "yes"
    #   restorable DIR [SHARED]  fails unless restore has all it needs
    #   restore DIR [SHARED]     replaces the databases with their dumps; no node may run
    #   apply DIR KEY            runs DIR/0001.sql, ... once per database and KEY
    #   can-rehearse             fails unless every database can be copied to this node
    #   describe                 records the settings of the database servers for a rehearsal
    #   load DIR                 in a rehearsal's sandbox: loads the dumps into private servers
    #   migrate DIR KEY          there: as apply
    #   schema                   there: lists the schemas
    # The commands of a rehearsal also need ROTA_REHEARSAL_LIB and ROTA_SCRATCH.
    # Environment: ROTA_COMMON, ROTA_DATABASE_LIB, ROTA_DATABASE_ERL, ROTA_STATE, ROTA_USER, ROTA_APPLY_SQL, ROTA_SQL_BACKUP.
    #
    # Each database type implements TYPE_connect, _run, _check, _dump, _restorable and _execute. Clients run as ejabberd's user,
    # which socket authentication, TLS keys and SQLite files require, and get the password through the environment.
    set -eu
    # shellcheck source=/dev/null
    . "$ROTA_COMMON"
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=/dev/null
    [ -z "${ROTA_SCRATCH:-}" ] || . "$ROTA_REHEARSAL_LIB"

    : "${ROTA_APPLY_SQL:=no}" "${ROTA_SQL_BACKUP:=yes}"
    connections=$ROTA_STATE/sql-connections
    # Queries queue behind a statement that waits for a lock, so it waits briefly and tries again.
    lock_seconds=2
    lock_attempts=15
    opt_out='To back up and restore the database yourself, set the parameter sql_backup to "no"'

    ask_node() {
      evaluate "$ROTA_DATABASE_ERL" "Command=$1" "Id=${2:-}" "Apply=$ROTA_APPLY_SQL" "Backup=$ROTA_SQL_BACKUP"
    }

    require_program() {
      command -v "$1" >/dev/null || fail "$label needs the program $1: install the package $2. $opt_out"
    }

    # Finds the program on the agent's PATH, which as_user replaces with the node's.
    run_client() {
      executable=$(command -v "$1")
      shift
      as_user "$executable" "$@"
    }

    # query SQL: sets $rows, or fails with the client's message.
    query() {
      rows=$(printf '%s\n' "$1" | database_sql 2>"$errors") || fail "cannot query $label: $(cat "$errors")"
    }

    hex() { od -An -v -tx1 "$1" | tr -d ' \n'; }
    digest() { sha256sum | cut -c 1-64; }

    # PostgreSQL. Dump and restore cover the schemas on the user's search path.

    postgresql_connect() {
      require_program psql "postgresql-client (RPM: postgresql)"
      unset PGSERVICE PGHOSTADDR PGOPTIONS PGSSLROOTCERT
      export PGHOST="${server#unix:}" PGPORT="$port" PGDATABASE="$database" PGUSER="$login" PGPASSWORD="$password"
      export PGCONNECT_TIMEOUT=10 PGAPPNAME=rota PGSSLMODE=disable PGSSLCERT="$certificate" PGSSLKEY="$certificate"
      case $server in unix:*/.s.PGSQL.*) PGHOST=${PGHOST%/*} PGPORT=${server##*.} ;; esac
      case $tls in
        on) PGSSLMODE=require ;;
        verify) export PGSSLMODE=verify-full PGSSLROOTCERT="$authority" ;;
      esac
      query "SELECT current_setting('server_version_num')::int / 10000"
      major=$rows
      PATH=/usr/lib/postgresql/$major/bin:/usr/pgsql-$major/bin:$PATH
    }

    postgresql_run() { run_client "$@"; }

    # postgresql_archive FUNCTION [FILE]
    postgresql_archive() {
      query "SELECT string_agg(quote_ident(s), '|') FROM unnest(current_schemas(false)) s"
      "$@" --format=custom --lock-wait-timeout=30s --schema="$rows"
    }

    postgresql_check() {
      package="postgresql-client-$major (RPM: postgresql$major)"
      require_program pg_dump "$package"
      require_program pg_restore "$package"
      [ "$(pg_dump --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" -ge "$major" ] ||
        fail "pg_dump is older than the server of $label: install the package $package"
      postgresql_archive database_check
    }

    postgresql_dump() { postgresql_archive database_dump "$dump"; }

    postgresql_restorable() {
      pg_restore --list "$dump" >/dev/null || fail "pg_restore cannot read $dump: install the package postgresql-client-$major"
      postgresql_may_restore
    }

    postgresql_may_restore() {
      query "SELECT 'does not own ' || name FROM ($postgresql_objects) o WHERE NOT pg_has_role(owner, 'USAGE')
        UNION ALL SELECT 'may not create tables' WHERE NOT has_schema_privilege(current_schema(), 'CREATE') LIMIT 1"
      [ -z "$rows" ] || fail "cannot restore $label: the user $login $rows. $opt_out"
    }

    # The statement travels as a hex literal, so psql never parses it.
    postgresql_execute() {
      literal="convert_from(decode('$(hex "$statement")', 'hex'), 'UTF8')"
      if matches '^((CREATE|DROP) (UNIQUE )?INDEX CONCURRENTLY|VACUUM)'; then # not possible in a transaction
        printf '%s\n' "$mark_started; SELECT $literal \\gexec" "$mark_done;" | database_sql && return
        # A name conflict comes before any change. Other failures leave an invalid index, which must not count as built.
        if failed_with ' 42(P07|704): '; then echo "$unmark AND NOT EXISTS (SELECT FROM pg_index WHERE NOT indisvalid);" | database_sql; fi
        return 1
      else
        echo "BEGIN; SET LOCAL lock_timeout = '${lock_seconds}s'; $mark_started;
          DO \$\$ BEGIN EXECUTE $literal; END \$\$; $mark_done; COMMIT;" | database_sql
      fi
    }

    # MySQL and MariaDB

    mysql_connect() {
      client=mysql dumper=mysqldump package="mariadb-client or mysql-client (RPM: mariadb or mysql)"
      if command -v mariadb >/dev/null; then client=mariadb dumper=mariadb-dump; fi
      require_program "$client" "$package"
      case $("$client" --version) in *MariaDB*) vendor=mariadb ;; *) vendor=oracle ;; esac
      export MYSQL_PWD="$password"
    }

    mysql_run() {
      program=$1
      shift
      case $server in
        unix:*) set -- --protocol=socket --socket="${server#unix:}" "$@" ;;
        *) set -- --protocol=tcp --host="$server" --port="$port" "$@" ;;
      esac
      case $vendor-$tls in
        mariadb-off) set -- --skip-ssl "$@" ;;
        mariadb-on) set -- --ssl --skip-ssl-verify-server-cert "$@" ;;
        mariadb-verify) set -- --ssl-verify-server-cert --ssl-ca="$authority" "$@" ;;
        oracle-on) set -- --ssl-mode=REQUIRED "$@" ;;
        oracle-verify) set -- --ssl-mode=VERIFY_IDENTITY --ssl-ca="$authority" "$@" ;;
      esac
      if [ "$tls" != off ] && [ -n "$certificate" ]; then set -- --ssl-cert="$certificate" --ssl-key="$certificate" "$@"; fi
      run_client "$program" --no-defaults --user="$login" --max-allowed-packet=1G "$@"
    }

    # mysql_whole FUNCTION [ARGUMENT]...
    mysql_whole() {
      if [ "$vendor" = oracle ]; then set -- "$@" --set-gtid-purged=OFF --loose-column-statistics=0; fi
      "$@" --routines --events --add-drop-database --databases
    }

    mysql_check() {
      require_program "$dumper" "$package"
      mysql_whole database_check
    }

    mysql_dump() {
      # Only InnoDB has snapshots.
      query "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND engine <> 'InnoDB'"
      mysql_whole database_dump "$dump" ${rows:+--lock-tables}
    }

    # A restore is not atomic, so missing privileges must show before it starts.
    mysql_restorable() {
      # An interrupted restore may have dropped the database.
      grep -a -m 1 '^CREATE DATABASE .*IF NOT EXISTS' "$dump" | mysql_server_sql 2>"$errors" || fail "cannot query $label: $(cat "$errors")"
      query "CREATE TABLE IF NOT EXISTS rota_probe (id int PRIMARY KEY); ALTER TABLE rota_probe DISABLE KEYS;
        LOCK TABLES rota_probe WRITE; UNLOCK TABLES; DROP TABLE rota_probe"
      # shellcheck disable=SC2016 # the backticks are MySQL's quotes
      query "$(sed -nE 's#^(/\*!|CREATE ).*(DEFINER=`[^`]*`@`[^`]*`).*#CREATE OR REPLACE \2 VIEW rota_probe_view AS SELECT 1;#p' "$dump")
        DROP VIEW IF EXISTS rota_probe_view"
    }

    # Schema changes commit by themselves, so the "started" mark is removed only if the server itself rejected the statement (line 2).
    mysql_execute() {
      printf '%s\n' "SET autocommit = 1, lock_wait_timeout = $lock_seconds, innodb_lock_wait_timeout = $lock_seconds; $mark_started;" \
        "SET @text = CONVERT(x'$(hex "$statement")' USING utf8mb4); PREPARE change_ FROM @text; EXECUTE change_;" \
        "$mark_done;" | database_sql && return
      if grep -E '^ERROR [134][0-9]{3} .* at line 2:' "$errors" | grep -Eqv '\((08...|70100)\)'; then echo "$unmark;" | database_sql; fi
      return 1
    }

    # SQLite

    sqlite_connect() { require_program sqlite3 "sqlite3 (RPM: sqlite)"; }

    sqlite_run() { run_client sqlite3 -init /dev/null -batch -bail -cmd ".timeout ${lock_seconds}000" "$@"; }

    as_owner() { as_user "$@"; }

    sqlite_check() {
      as_user test -w "${database%/*}" || fail "ejabberd's user cannot write to the directory of $label"
    }

    sqlite_dump() { database_dump "$dump"; }

    sqlite_snapshot() {
      if [ "$node_runs" = yes ]; then
        ask_node copy-sqlite "$id"
      else
        query "VACUUM INTO '$(printf %s "$database" | sed "s/'/''/g").rota-copy';"
      fi
    }

    sqlite_restorable() {
      as_user mkdir -p "${database%/*}"
      sqlite_check
    }

    # sqlite3 looks for a dot command only at the start of an argument.
    sqlite_execute() {
      sqlite_run -safe "$database" "BEGIN IMMEDIATE; $mark_started; $(cat "$statement")
        ; $mark_done; COMMIT;"
    }

    # Statements from release notes

    # matches REGEX: tests the outline of the statement, which is one line without comments, strings and text in parentheses.
    matches() {
      sed -zE "s#'[^']*'|--[^\n]*|/\*([^*]|\*+[^*/])*\*+/# #g; :a; s/\([^()]*\)/ /; ta; s/[[:space:]]+/ /g; s/^ //; s/[ ;]*\$//" "$statement" |
        grep -Eiq "$1"
    }

    validate_statement() {
      # BEGIN, SET and PRAGMA would silently do nothing, because each statement has its own connection.
      matches '^(ALTER|ANALYZE|COMMENT|CREATE|DELETE|DROP|INSERT|REINDEX|RENAME|REPLACE|TRUNCATE|UPDATE|VACUUM|WITH)( |$)' ||
        fail "${statement##*/} is not an SQL statement that changes schema or data; nothing was applied: $(head -c 200 "$statement")"
      # Some versions of sqlite3 allow these even with -safe.
      if grep -q '^sqlite-' "$connections" && grep -Eiqw 'readfile|writefile|edit|load_extension|fsdir|zipfile' "$statement"; then
        fail "${statement##*/} uses a file function of the sqlite3 program; nothing was applied"
      fi
    }

    failed_with() { grep -Eq "$1" "$errors"; }

    # Whether the statement only adds one object that exists, or only drops one that does not. Codes: PostgreSQL, MySQL, SQLite.
    already_in_effect() {
      if matches '[,;]| SELECT '; then
        return 1
      elif matches '^CREATE (TABLE|(UNIQUE |FULLTEXT )?INDEX) '; then
        failed_with ' 42P07: |^ERROR 10(50|61) |^Error: .*(table|index) .* already exists'
      elif matches '^ALTER TABLE [^ ]+ ADD '; then
        failed_with ' 42701: |^ERROR 106[01] |^Error: .*duplicate column name'
      elif matches '^DROP (TABLE|INDEX) '; then
        failed_with ' 42(P01|704): |^ERROR 10[59]1 |^Error: .*no such (table|index)'
      else
        matches '^ALTER TABLE [^ ]+ DROP (COLUMN|INDEX) ' && failed_with ' 42703: |^ERROR 1091 |^Error: in prepare, no such column'
      fi
    }

    # Whether the statement is recorded as done. Fails if it was started and its outcome is unknown.
    is_applied() {
      query "SELECT state FROM rota_applied WHERE id = '$mark';"
      [ "$rows" != started ] || fail "$title was started on $label, but its outcome is unknown. Wait until it no longer runs and inspect" \
        "the database. If it took effect, run \"$mark_done\", otherwise \"$unmark\". Then retry."
      [ "$rows" = "done" ]
    }

    apply_statement() {
      title="${statement##*/} ($(tr -s '[:space:]' ' ' <"$statement" | cut -c 1-100))"
      # A batch may hold the same statement twice, for example to drop a temporary table.
      checksum=$(digest <"$statement")
      echo "$checksum" >>"$scratch/$id.seen"
      mark=$(printf '%s' "$key $checksum $(grep -c "$checksum" "$scratch/$id.seen")" | digest | cut -c 1-32)
      mark_started="INSERT INTO rota_applied VALUES ('$mark', 'started')"
      mark_skipped="INSERT INTO rota_applied VALUES ('$mark', 'done')"
      mark_done="UPDATE rota_applied SET state = 'done' WHERE id = '$mark'"
      unmark="DELETE FROM rota_applied WHERE id = '$mark'"
      attempt=1
      until is_applied; do
        if "${type}_execute" >/dev/null 2>"$errors"; then
          is_applied || fail "$title is not a complete statement"
          echo "$label: applied $title"
          return
        fi
        reason=$(sed '/^LOCATION: /d; /^-----/,/^-----/d; /^$/d' "$errors")
        if failed_with ' (55P03|40P01): |^ERROR 12(05|13) |^Error: .*database is locked'; then
          [ "$attempt" -lt "$lock_attempts" ] || fail "$title cannot get its lock on $label: end the transaction that holds it and retry"
          echo "$label: waiting for a lock for $title"
          attempt=$((attempt + 1))
          sleep 1
        elif already_in_effect && ! is_applied; then
          query "$mark_skipped;"
          echo "$label: skipped $title without comparing definitions: $reason"
          return
        else
          printf '%s\n' "$reason" >&2
          is_applied || fail "$title failed on $label: $reason. Remove the cause and retry, or make the change yourself, run" \
            "\"$mark_skipped\" and retry."
        fi
      done
      echo "$label: already applied $title"
    }

    # Commands, each for one database

    is_supported() { [ "$type" = postgresql ] || [ "$type" = mysql ] || [ "$type" = sqlite ]; }

    belongs_in_backup() { [ "$ROTA_SQL_BACKUP" != no ] && { [ "$type" = sqlite ] || [ "$shared" = yes ]; }; }

    check_database() {
      is_supported || return 0
      [ "$ROTA_SQL_BACKUP" != no ] || [ "$ROTA_APPLY_SQL" = yes ] || return 0
      "${type}_connect"
      query "SELECT 1;"
      if [ "$ROTA_SQL_BACKUP" != no ]; then "${type}_check"; fi
      if [ "$type-$ROTA_APPLY_SQL" = sqlite-yes ]; then
        sqlite_run -safe :memory: "SELECT 1" >/dev/null || fail "apply_sql needs the package sqlite3 in version 3.37 or newer"
      fi
    }

    dump_database() {
      is_supported && belongs_in_backup || return 0
      "${type}_connect"
      "${type}_dump"
      digest <"$dump" >"$dump.sha256"
      cp "$connections" "$directory/connections"
      sync "$dump" "$dump.sha256" "$directory/connections" "$directory"
      echo "dumped $label: $(wc -c <"$dump") bytes"
    }

    check_restorable() {
      belongs_in_backup || return 0
      [ -f "$dump" ] || fail "the backup has no dump of $label. $opt_out"
      [ "$(digest <"$dump")" = "$(cat "$dump.sha256")" ] || fail "the dump of $label is damaged: $dump does not match its checksum"
      "${type}_connect"
      "${type}_restorable"
    }

    restore_database() {
      [ "$ROTA_SQL_BACKUP" != no ] || echo "warning: $label is not restored, because sql_backup is off"
      belongs_in_backup || return 0
      "${type}_connect"
      if [ "$type" = mysql ]; then database_restore "$dump" 'SET lock_wait_timeout = 60;'; else database_restore "$dump"; fi
      echo "restored $label"
    }

    # The record of applied statements is in the database itself: all nodes see it, and a restore rewinds it.
    apply_statements() {
      is_supported || fail "Rota cannot apply SQL to $label"
      "${type}_connect"
      query "CREATE TABLE IF NOT EXISTS rota_applied (id varchar(32) PRIMARY KEY, state varchar(8) NOT NULL);"
      for statement in "$directory"/[0-9]*.sql; do apply_statement; done
    }

    # A rehearsal

    check_rehearsable() {
      is_supported || fail "Rota cannot copy $label"
      [ "$ROTA_SQL_BACKUP" != no ] || fail "a rehearsal needs a dump of $label, but the parameter sql_backup is \"no\""
      opt_out='A rehearsal needs a copy of the database'
      check_database
      [ "$type" != postgresql ] || postgresql_may_restore
      rehearsal_check
    }

    describe_database() {
      "${type}_connect"
      (umask 022 && mkdir -p "$copy")
      rehearsal_describe
      rehearsal_address "${server#unix:}"
    }

    load_copy() {
      [ "$(digest <"$dump")" = "$(cat "$dump.sha256")" ] || fail "the dump of $label is damaged: $dump does not match its checksum"
      [ "$type" != sqlite ] || sqlite_restorable
      # shellcheck disable=SC2034 # read by rehearsal_start
      owner=$ROTA_USER
      rehearsal_start "${server#unix:}" "$port"
      rehearsal_load "$dump"
      rehearsal_login "$login" "$password"
    }

    migrate_copy() {
      # The private server has a self-signed certificate.
      [ "$tls" != verify ] || tls=on
      apply_statements
    }

    # Databases on different servers may have the same name.
    list_schema() {
      store="$type ${database##*/}"
      [ "$(grep -c . "$connections")" -eq 1 ] || store="$store at ${server:-${database%/*}}${port:+:$port}"
      listing=$(rehearsal_schema "$store")
      printf '%s\n' "$listing" | awk -F '\t' '$3 != "rota_applied"'
    }

    # Connection settings: one line per database, its id followed by base64 fields.

    setting() { printf '%s\n' "$connection" | cut -d : -f "$1" | base64 -d; }

    for_each_database() {
      while read -r connection; do
        [ -n "$connection" ] || continue
        id=${connection%%:*} type=${connection%%-*}
        database=$(setting 2) server=$(setting 3) port=$(setting 4) login=$(setting 5)
        tls=$(setting 7) authority=$(setting 8) certificate=$(setting 9)
        password=$(setting 6 && echo .) # the dot protects a final newline
        password=${password%.}
        label="the $type database $database${server:+ at $server}"
        dump=$directory/$id.dump copy=${ROTA_SCRATCH:-}/sql/$id
        ("$1") </dev/null
      done <"$connections"
    }

    # Saves the settings if the node answers. Its answer holds passwords and is never shown.
    refresh_connections() {
      umask 077
      scratch=$(mktemp -d "$ROTA_STATE/sql.XXXXXX")
      trap 'rm -rf "$scratch"' EXIT
      trap 'exit 143' INT TERM
      errors=$scratch/errors node_runs=no
      if (ask_node connections) >"$scratch/answer" 2>/dev/null; then
        ! grep -Eqv '^([a-z]+-[0-9a-f]{16}(:[A-Za-z0-9+/=]*){8})?$' "$scratch/answer" || fail "cannot parse the node's SQL settings"
        sync "$scratch/answer"
        # The agent redacts what this file holds.
        while read -r connection; do setting 6 && echo; done <"$scratch/answer" >"$scratch/passwords"
        mv "$scratch/passwords" "$ROTA_STATE/sql-passwords"
        mv "$scratch/answer" "$connections"
        node_runs=yes
      fi
    }

    # A node that runs without answering may use other databases than the saved ones, and may write to them.
    refuse_silent_node() {
      [ "$node_runs" = yes ] || ! vm_pid >/dev/null || fail "ejabberd runs but does not report its SQL settings: repair or stop it, and retry"
    }

    require_connections() {
      refresh_connections
      refuse_silent_node
      [ -f "$connections" ] || fail "the SQL settings are unknown, because ejabberd does not answer: start it and retry"
    }

    # A rebuilt host has only the settings in the backup.
    prepare_restore() {
      refresh_connections
      [ -f "$connections" ] || connections=$directory/connections
      [ -f "$connections" ] || exit 0
      for_each_database check_restorable
    }

    directory=${2:+$(realpath -m "$2")}
    shared=${3-yes}
    cd / # ejabberd's user may not be able to enter the agent's directory
    case ${1:-}/$# in
      facts/1 | health/1) ask_node "$1" ;;
      check/1)
        require_connections
        for_each_database check_database
        ;;
      dump/3)
        require_connections
        for_each_database dump_database
        ;;
      restorable/[23]) prepare_restore ;;
      restore/[23])
        prepare_restore
        refuse_silent_node
        if [ "$node_runs" = yes ] && [ -f "$directory/connections" ]; then fail "stop ejabberd before restoring its SQL database"; fi
        for_each_database restore_database
        ;;
      apply/3 | migrate/3)
        key=$3
        require_connections
        grep -q . "$connections" || exit 0
        [ "$ROTA_APPLY_SQL" = yes ] || fail "this agent does not apply SQL: set the parameter apply_sql to \"yes\" in its configuration"
        [ "$(cut -d - -f 1 "$connections" | sort -u | wc -l)" -eq 1 ] || fail "cannot apply the same SQL to databases of different types"
        [ -f "$directory/0001.sql" ] || fail "there are no statements in $directory"
        for statement in "$directory"/[0-9]*.sql; do validate_statement; done
        if [ "$1" = apply ]; then for_each_database apply_statements; else for_each_database migrate_copy; fi
        ;;
      can-rehearse/1)
        require_connections
        for_each_database check_rehearsable
        ;;
      describe/1)
        require_connections
        for_each_database describe_database
        ;;
      load/2) for_each_database load_copy ;;
      schema/1) for_each_database list_schema ;;
      *) fail "usage: database facts | health | check | dump DIR SHARED | restorable DIR [SHARED] | restore DIR [SHARED] | apply DIR KEY" \
        "| can-rehearse | describe | load DIR | migrate DIR KEY | schema" ;;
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
  database-erl: |
    %% The part of database.sh that the running node evaluates. Bound: Say, Fail, Command, Apply and Backup ("yes" or "no"), and Id (the
    %% database for copy-sqlite).
    Option = fun(Key, Host) -> ejabberd_config:get_option({Key, Host}) end,
    Type = fun(Host) -> case Option(sql_type, Host) of pgsql -> postgresql; Other -> Other end end,
    %% Read from the configuration, which is complete even while modules are starting. An SQL pool also counts: contributed modules
    %% and session tables use one without a db_type.
    Backends = fun(Host) ->
        [Method || Method <- Option(auth_method, Host), lists:member(Method, [mnesia, sql, ldap])]
            ++ [Backend || {_, #{db_type := Backend}, _} <- Option(modules, Host)]
            ++ [Option(oauth_db_type, global) || Host =:= ejabberd_config:get_myname()]
            ++ [sql || ejabberd_sql_sup:is_started(Host)]
    end,
    Hosts = ejabberd_option:hosts(),
    SqlHosts = [Host || Host <- Hosts, lists:member(sql, Backends(Host))],

    %% Runs a query on all hosts in parallel. ejabberd itself would wait a minute for a database that is down.
    QueryAll = fun(Targets, Sql, Millis) ->
        Deadline = erlang:monotonic_time(millisecond) + Millis,
        Queries = [{Host, spawn_monitor(fun() -> exit(catch ejabberd_sql:sql_query(Host, [Sql])) end)} || Host <- Targets],
        [receive {'DOWN', Monitor, _, _, Result} -> {Host, Result}
         after max(0, Deadline - erlang:monotonic_time(millisecond)) ->
             demonitor(Monitor, [flush]),
             exit(Pid, kill),
             {Host, timeout}
         end || {Host, {Pid, Monitor}} <- Queries]
    end,

    Text = fun(Key, Host, Default) -> case Option(Key, Host) of undefined -> Default; Value -> Value end end,
    %% Database name, server, port and user. The sql_server of ODBC is left out because it may hold a password.
    Address = fun(Host) ->
        case Type(Host) of
            sqlite -> [filename:absname(list_to_binary(ejabberd_sql:sqlite_file(Host))), "", "", ""];
            Server when Server =:= postgresql; Server =:= mysql ->
                [binary:replace(Text(sql_database, Host, <<"ejabberd">>), <<"@HOST@">>, Host, [global]),
                 Option(sql_server, Host), integer_to_list(Option(sql_port, Host)), Option(sql_username, Host)];
            _ -> [Host, "", "", ""]
        end
    end,
    Credentials = fun(Host) ->
        Authority = Text(sql_ssl_cafile, Host, ""),
        Tls = case {Option(sql_ssl, Host), Option(sql_ssl_verify, Host) andalso Authority =/= ""} of
            {false, _} -> "off";
            {true, false} -> "on";
            {true, true} -> "verify"
        end,
        [Option(sql_password, Host), Tls, Authority, Text(sql_ssl_certfile, Host, "")]
    end,
    %% Names the dump file, so it must not change between releases of Rota.
    Identify = fun(Host) ->
        <<Hash:64, _/binary>> = crypto:hash(sha256, lists:join(0, Address(Host))),
        lists:flatten(io_lib:format("~s-~16.16.0b", [Type(Host), Hash]))
    end,
    Databases = lists:ukeysort(1, [{Identify(Host), Host} || Host <- SqlHosts]),

    case Command of
        "facts" ->
            YesNo = fun(true) -> yes; (false) -> no end,
            Types = lists:usort(lists:map(Type, SqlHosts)),
            Unsupported = Types -- [postgresql, mysql, sqlite],
            Storage = lists:usort(Types ++ [Backend || Host <- Hosts, Backend <- Backends(Host), Backend =/= sql]),
            NotOwned = [Host || {Host, {selected, _, [_ | _]}} <- QueryAll(
                [H || {_, H} <- Databases, Type(H) =:= postgresql],
                <<"SELECT 1 FROM pg_tables WHERE schemaname = ANY (current_schemas(false)) AND NOT pg_has_role(tableowner, 'USAGE')">>,
                1500)],
            SeparateFiles = lists:member(sqlite, Types) andalso length(mnesia:system_info(db_nodes)) > 1,
            Obstacles = ["the database type is not supported" || Unsupported =/= []]
                ++ ["the virtual hosts use different database types" || length(Types) > 1]
                ++ ["each node has its own SQLite file" || SeparateFiles]
                ++ ["the database user does not own all tables" || NotOwned =/= []],
            Applies = Apply =:= "yes" andalso Obstacles =:= [],
            Say("storage=~s", [lists:join(",", lists:map(fun erlang:atom_to_list/1, Storage))]),
            Say("schema=~s", [case ejabberd_sql:use_new_schema() of true -> new; false -> default end]),
            %% As written in the file: the next release may have another default.
            Say("auto_schema=~s", [YesNo(not (lists:keymember(update_sql_schema, 1, Option(yaml_config, global))
                andalso Option(update_sql_schema, global) =:= false))]),
            Say("apply_sql=~s", [YesNo(Applies)]),
            [Say("warning=apply_sql is ignored: ~s", [Obstacle]) || Apply =:= "yes", Obstacle <- Obstacles],
            [Say("warning=Rota cannot back up or restore the ~s database; back it up before the rollout", [T]) || T <- Unsupported],
            [Say("warning=each node has its own SQLite file; all are backed up, but a rollback restores only one node's", []) || SeparateFiles],
            [Say("warning=sql_backup is off: Rota neither backs up nor restores the SQL database", []) || Backup =:= "no", Types =/= []],
            [Say("warning=the PostgreSQL user of ~ts does not own all tables, so a rollback cannot restore the dump", [Host])
             || Backup =/= "no", Host <- NotOwned];
        "health" ->
            [case Answer of
                 {selected, _, [_]} -> ok;
                 timeout -> Fail("the ~s database of ~ts does not answer", [Type(Host), Host]);
                 _ -> Fail("the ~s database of ~ts does not answer: ~0P", [Type(Host), Host, Answer, 20])
             end || {Host, Answer} <- QueryAll(SqlHosts, <<"SELECT 1">>, 2500)];
        "connections" ->
            [Say("~s~s", [Key, [[":", base64:encode(iolist_to_binary(Field))] || Field <- Address(Host) ++ Credentials(Host)]])
             || {Key, Host} <- Databases];
        %% On ejabberd's own connection, so that its writes queue up. The read lock of another process would make them fail.
        "copy-sqlite" ->
            {_, Owner} = lists:keyfind(Id, 1, Databases),
            Copy = iolist_to_binary(["VACUUM INTO '", binary:replace(hd(Address(Owner)), <<"'">>, <<"''">>, [global]), ".rota-copy'"]),
            case ejabberd_sql:sql_bloc(Owner, fun() -> sqlite3:sql_exec_timeout(ejabberd_sql:sqlite_db(Owner), Copy, infinity) end) of
                {atomic, ok} -> ok;
                Failure -> Fail("cannot copy the SQLite database of ~ts: ~0P", [Owner, Failure, 20])
            end
    end.
  modules: |
    # shellcheck shell=sh
    # Reloads modules of the running node: sh modules COMMAND KEPT NAMES ARTIFACT
    #   COMMAND   list, check, install, load, prove; restore, load-back, prove-back in a rollback
    #   KEPT      directory for the files that are replaced; an artifact is unpacked beside it
    #   NAMES     the modules, separated by spaces; for list, none means all
    #   ARTIFACT  archive with the new files; without one, the installed files are loaded
    set -eu
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    command=$1 kept=$2 names=$3 artifact=$4
    umask 022

    # The artifact's beams in one directory, whatever directories it has.
    beams=
    if [ -n "$artifact" ]; then
      beams=${kept%/*}/offered-$(basename "${artifact%/*}" | cut -c 1-16)
      if [ ! -d "$beams" ]; then
        part=$beams.$$
        mkdir -p "$part/all" "$part/beams"
        tar -xzf "$artifact" -C "$part/all" || fail "$artifact cannot be unpacked"
        find "$part/all" -name '*.beam' -type f -exec mv -f -t "$part/beams" {} +
        chmod -R a+rX "$part/beams"
        mv -T "$part/beams" "$beams" 2>/dev/null || [ -d "$beams" ] || fail "cannot create $beams"
        rm -rf "$part"
      fi
    fi

    ask() {
      answer=$(evaluate "$ROTA_MODULES_ERL" "Command=$1" "Names=$names" "Offered=$beams" "Kept=$kept" "Restarted=$ROTA_RESTARTED")
    }

    # A file is whole at any moment: the old one or the new one.
    replace() { { install -m 644 -T "$1" "$2.rota" && sync "$2.rota" && mv -f "$2.rota" "$2"; } || fail "$2 cannot be replaced"; }

    tab=$(printf '\t')
    case $command in
      install)
        ask check
        mkdir -p "$kept" || exit 1
        printf '%s\n' "$answer" | while IFS=$tab read -r kind name file loaded; do
          [ "$kind" = file ] || continue
          [ "${file##*/}" = "$name.beam" ] || fail "$file is not the file of the module $name"
          # What was there before the first try is what the node goes back to.
          if [ ! -e "$kept/$name.before" ]; then
            if [ -e "$file" ]; then as_user cat "$file" >"$kept/$name.beam"; sync "$kept/$name.beam"; fi
            printf '%s\n%s\n' "$file" "$loaded" >"$kept/$name.part" && mv "$kept/$name.part" "$kept/$name.before" || exit 1
          fi
          if [ -e "$beams/$name.beam" ]; then replace "$beams/$name.beam" "$file"; fi
          echo "$name is in place"
        done || exit 1
        ;;
      restore)
        for name in $names; do
          [ -e "$kept/$name.before" ] || continue
          file=$(head -n 1 "$kept/$name.before")
          if [ -e "$kept/$name.beam" ]; then replace "$kept/$name.beam" "$file"; else rm -f "$file"; fi
          echo "$name is restored"
        done
        ;;
      *)
        ask "$command"
        printf '%s\n' "$answer"
        ;;
    esac
  modules-erl: |
    %% Evaluated by the running node, which alone knows what it runs. Bound before: Command, Names, Offered (directory of beams, or ""),
    %% Kept (directory with what was replaced), Restarted.
    Offered =:= "" orelse filelib:is_dir(Offered) orelse Fail("ejabberd cannot read ~ts; set the parameter reloads", [Offered]),
    Hex = fun(none) -> ""; (Sum) -> lists:flatten([io_lib:format("~2.16.0b", [Byte]) || <<Byte>> <= Sum]) end,
    Beam = fun(Directory, M) -> filename:join(Directory, atom_to_list(M) ++ ".beam") end,
    %% That of the code, as the running module has it; of a file that is no whole beam, that of its bytes.
    Digest = fun(File) ->
        case {beam_lib:md5(File), file:read_file(File)} of
            {{ok, {_, Sum}}, _} -> Sum;
            {_, {ok, Bytes}} -> erlang:md5(Bytes);
            _ -> none
        end
    end,
    Running = fun(M) -> case code:is_loaded(M) of false -> none; _ -> M:module_info(md5) end end,
    Main = filename:dirname(code:which(ejabberd)),
    %% Where the product takes the module from; a module that is new here belongs to ejabberd itself.
    Place = fun(M) ->
        case code:which(M) of
            File when is_list(File), File =/= [] -> File;
            non_existing ->
                case code:where_is_file(atom_to_list(M) ++ ".beam") of non_existing -> Beam(Main, M); File -> File end;
            _ -> ""
        end
    end,
    Owner = fun(File) ->
        case filename:dirname(File) of
            Main -> "";
            Ebin -> hd(string:split(filename:basename(filename:dirname(Ebin)), "-", trailing))
        end
    end,
    Users = fun(M) -> [P || P <- processes(), erlang:check_process_code(P, M) =:= true] end,
    Who = fun(P) ->
        case process_info(P, registered_name) of
            {registered_name, Name} -> atom_to_list(Name);
            _ -> pid_to_list(P)
        end
    end,
    %% Code from before the last load goes away by itself unless processes run it; another load would kill those.
    Occupied = fun(M) ->
        case erlang:check_old_code(M) andalso not code:soft_purge(M) of
            true ->
                All = Users(M),
                io_lib:format("~b processes (~ts) still run the code from before its last load, and another load would kill them",
                    [length(All), lists:join(", ", lists:map(Who, lists:sublist(All, 3)))]);
            false -> ""
        end
    end,
    %% Loadable, without loading it: a beam that is cut off would leave the product without the module.
    Broken = fun(M, File) ->
        case {code:is_sticky(M), file:read_file(File)} of
            {true, _} -> "it is part of Erlang itself and cannot be replaced at run time";
            {_, {error, Why}} -> io_lib:format("~ts cannot be read: ~p", [File, Why]);
            {_, {ok, Bytes}} ->
                case beam_lib:info(Bytes) of
                    {error, _, _} -> io_lib:format("~ts is not a complete beam file", [filename:basename(File)]);
                    _ ->
                        case code:prepare_loading([{M, File, Bytes}]) of
                            {ok, _} -> "";
                            {error, [{_, on_load_not_allowed} | _]} -> "";
                            {error, [{_, Why} | _]} -> io_lib:format("Erlang cannot load it: ~p", [Why])
                        end
                end
        end
    end,
    Forms = fun(File) ->
        case beam_lib:chunks(File, [abstract_code]) of
            {ok, {_, [{_, {_, Code}}]}} -> [erl_parse:map_anno(fun(_) -> 0 end, Form) || Form <- Code, element(1, Form) =/= eof];
            _ -> none
        end
    end,
    Field = fun Field({typed_record_field, Of, _}) -> Field(Of); Field(F) -> atom_to_list(element(3, element(3, F))) end,
    %% What processes that live through the load depend on: the shape of their state, and what others call.
    Definition = fun
        ({attribute, _, record, {Name, Fields}}) -> [{"record " ++ atom_to_list(Name), "{" ++ lists:append(lists:join(",", lists:map(Field, Fields))) ++ "}"}];
        ({attribute, _, B, Name}) when B =:= behaviour; B =:= behavior -> [{"behaviour " ++ atom_to_list(Name), "is there"}];
        ({attribute, _, callback, {{Name, Arity}, _}}) -> [{io_lib:format("callback ~s/~b", [Name, Arity]), "is there"}];
        ({attribute, _, on_load, _}) -> [{"on_load", "loads a native library"}];
        ({function, _, code_change, Arity, Code}) -> [{io_lib:format("code_change/~b", [Arity]), {converts, erlang:phash2(Code)}}];
        (_) -> []
    end,
    Definitions = fun(Code) -> lists:usort([{lists:flatten(Name), Is} || {Name, Is} <- lists:flatmap(Definition, Code)]) end,
    Text = fun({converts, _}) -> "converts the state differently, and a reload does not call it"; (Is) -> Is end,
    Differ = fun(Old, New) ->
        [case {lists:keyfind(Name, 1, Old), lists:keyfind(Name, 1, New)} of
            {{_, Was}, false} -> io_lib:format("~ts is gone (was ~ts)", [Name, Text(Was)]);
            {false, {_, Is}} -> io_lib:format("~ts is new: ~ts", [Name, Text(Is)]);
            {{_, {converts, _}}, {_, Is}} -> io_lib:format("~ts ~ts", [Name, Text(Is)]);
            {{_, Was}, {_, Is}} -> io_lib:format("~ts was ~ts and is ~ts", [Name, Was, Is])
        end || Name <- lists:usort([N || {N, _} <- (Old -- New) ++ (New -- Old)])]
    end,
    Exports = fun(File) -> {ok, {_, [{exports, All}]}} = beam_lib:chunks(File, [exports]), All end,
    %% The file that holds the code that runs: the one in place, or one that an earlier reload has put aside.
    Source = fun(M, Sum) ->
        Candidates = [Place(M) | filelib:wildcard(filename:join([filename:dirname(Kept), "*", atom_to_list(M) ++ ".beam"]))],
        case [F || F <- Candidates, Digest(F) =:= Sum] of [File | _] -> File; [] -> none end
    end,
    Compare = fun(M, New) ->
        Gone = lists:usort(M:module_info(exports)) -- lists:usort(Exports(New)),
        Old = Source(M, Running(M)),
        case {Gone, Old =/= none andalso Forms(Old), Forms(New)} of
            {[{F, A} | _], _, _} -> {"structure", io_lib:format("~s/~b is no longer exported, and others may call it", [F, A])};
            {_, false, _} -> {"unknown", "the file of the running code is missing: records, behaviours and code_change were not compared"};
            {_, none, _} -> {"unknown", "the running code has no debug information: records, behaviours and code_change were not compared"};
            {_, _, none} -> {"unknown", "the new file has no debug information: records, behaviours and code_change were not compared"};
            {_, Was, Is} ->
                case Differ(Definitions(Was), Definitions(Is)) of
                    [] -> {"code", ""};
                    Found -> {"structure", lists:join("; ", Found)}
                end
        end
    end,
    Change = fun(M, New) ->
        Sum = Digest(New),
        case {Running(M), filelib:is_regular(New)} of
            {_, false} -> {"none", ""};
            {Sum, _} when Sum =/= none -> {"none", ""};
            {none, _} when Offered =:= "" -> {"none", "not loaded yet: ejabberd loads the file when it first needs it"};
            {Loaded, _} ->
                case {lists:flatten(Broken(M, New)), Loaded} of
                    {"", none} -> {"code", "not loaded yet"};
                    {"", _} -> Compare(M, New);
                    {Why, _} -> {"broken", Why}
                end
        end
    end,
    Listed = fun() ->
        {ok, _, Updated, _, _, _} = ejabberd_update:update_info(),
        Updated
    end,
    Chosen = [list_to_atom(Name) || Name <- string:lexemes(Names, " ")],
    In = fun(Directory) -> [list_to_atom(filename:basename(F, ".beam")) || F <- filelib:wildcard(filename:join(Directory, "*.beam"))] end,
    Sessions = fun(When) -> Say("fact: sessions.~s=~b", [When, length(ejabberd_sm:dirty_get_my_sessions_list())]) end,
    Next = fun(M) -> case filelib:is_regular(Beam(Offered, M)) of true when Offered =/= "" -> Beam(Offered, M); _ -> Place(M) end end,

    List = fun() ->
        All = case Chosen of
            [] -> lists:usort([M || {M, File} <- code:all_loaded(), is_list(File), File =/= []] ++ In(Main) ++ [M || Offered =/= "", M <- In(Offered)]);
            _ -> Chosen
        end,
        Updated = Listed(),
        [begin
            File = Place(M),
            New = case Offered of "" -> File; _ -> Beam(Offered, M) end,
            {What, Detail} = Change(M, New),
            Says = case lists:member(M, Updated) of true -> "yes"; false -> "" end,
            Offer = case Offered of "" -> none; _ -> Digest(New) end,
            Say("~s\t~s\t~s\t~s\t~s\t~s\t~s\t~ts", [M, Hex(Running(M)), Hex(Digest(File)), Hex(Offer), What, Says, Owner(File), Detail])
        end || M <- All, filelib:is_regular(Place(M)) orelse (Offered =/= "" andalso filelib:is_regular(Beam(Offered, M)))]
    end,

    %% Before files are changed: that they can be loaded, and that nobody would be killed by it.
    Check = fun() ->
        [case {lists:flatten(Broken(M, Next(M))), lists:flatten(Occupied(M))} of
            {"", ""} -> Say("file\t~s\t~ts\t~s", [M, Place(M), Hex(Running(M))]);
            {"", Why} -> Fail("~s: ~ts; restart the node instead: rota restart", [M, Why]);
            {Why, _} -> Fail("~s: ~ts", [M, Why])
        end || M <- Chosen]
    end,

    %% What ran before this reload, as install has noted it; without a note nothing was changed.
    Before = fun(M) ->
        case file:read_file(filename:join(Kept, atom_to_list(M) ++ ".before")) of
            {ok, Note} -> [_, Sum | _] = string:split(Note, "\n", all), binary_to_list(Sum);
            _ -> Hex(Running(M))
        end
    end,

    %% A rollback loads only the modules that the reload changed; a reload loads all whose file differs from the running code.
    Outdated = fun(M) ->
        File = Hex(Digest(Place(M))),
        case {Command, Before(M), Hex(Running(M))} of
            {"load", _, Sum} -> Sum =/= File;
            {_, Sum, Sum} -> false;
            {_, "", _} -> true;
            {_, File, _} -> true;
            {_, Sum, _} -> Fail("~s: there is no copy of the previous code, ~s; its file had already been replaced", [M, Sum])
        end
    end,

    %% All of them at once, or none.
    Load = fun() ->
        Sessions("before"),
        {Changed, Gone} = lists:partition(fun(M) -> filelib:is_regular(Place(M)) end, lists:filter(Outdated, Chosen)),
        [case lists:flatten(Broken(M, Place(M)) ++ Occupied(M)) of "" -> ok; Why -> Fail("~s: ~ts", [M, Why]) end || M <- Changed],
        Ran = [{M, Hex(Running(M))} || M <- Changed ++ Gone],
        Begun = erlang:monotonic_time(microsecond),
        Loaded = case code:prepare_loading([{M, Place(M), element(2, file:read_file(Place(M)))} || M <- Changed]) of
            {ok, Prepared} -> code:finish_loading(Prepared);
            Refused -> Refused
        end,
        Took = (erlang:monotonic_time(microsecond) - Begun + 999) div 1000,
        Loaded =:= ok orelse Fail("not loaded: ~p", [Loaded]),
        [code:soft_purge(M) andalso code:delete(M) andalso code:soft_purge(M) || M <- Gone],
        [begin Say("fact: module.~s.before=~s", [M, Sum]), Say("fact: module.~s.load_ms=~b", [M, Took]) end || {M, Sum} <- Ran]
    end,

    %% A module that keeps what it was told at its start. The command says 0 when it has done it, and ends well in any case.
    Restart = fun(M, Host) ->
        erlang:function_exported(mod_admin_extra, restart_module, 2) orelse Fail("restarting ~s needs mod_admin_extra", [M]),
        case mod_admin_extra:restart_module(Host, atom_to_binary(M, utf8)) of
            0 -> Say("~s restarted on ~s", [M, Host]);
            2 -> Fail("~s was restarted on ~s, but processes of it still run the old code", [M, Host]);
            Other -> Fail("~s was not restarted on ~s: ~p", [M, Host, Other])
        end
    end,
    Restarts = fun() ->
        [Restart(M, Host) || M <- Chosen, lists:member(atom_to_list(M), string:lexemes(Restarted, " ")), Host <- ejabberd_option:hosts(),
            gen_mod:is_loaded(Host, M)]
    end,

    %% Never by the product's word: what runs has the digest of the file, and the file is the one that was offered.
    Prove = fun() ->
        Updated = Listed(),
        [begin
            {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
            Say("fact: module.~s.after=~s", [M, Runs]),
            Say("fact: module.~s.file=~s", [M, File]),
            Runs =:= File orelse Fail("~s runs ~s, and its file is ~s", [M, Runs, File]),
            lists:member(File, ["", Hex(Digest(Next(M)))]) orelse Fail("the file of ~s is not the one that was offered", [M]),
            lists:member(M, Updated) andalso Fail("ejabberd's update_list still has ~s", [M]),
            case lists:flatten(Occupied(M)) of "" -> ok; Why -> Say("fact: module.~s.note=~ts", [M, Why]) end
        end || M <- Chosen],
        Sessions("after")
    end,
    ProveBack = fun() ->
        [begin
            {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
            Say("fact: module.~s.after=~s", [M, Runs]),
            lists:member(Runs, [Before(M), File]) orelse Fail("~s runs ~s, and ran ~s before", [M, Runs, Before(M)]),
            %% Somebody had replaced the file before this reload: it is still waiting to be loaded.
            lists:member(Runs, [File, ""]) orelse Say("fact: module.~s.stale=yes", [M])
        end || M <- Chosen],
        Sessions("after")
    end,

    case Command of
        "list" -> List();
        "check" -> Check();
        "load" -> Load(), Restarts();
        "load-back" -> Load(), Restarts();
        "prove" -> Prove();
        "prove-back" -> ProveBack()
    end.
  rehearsal: |
    # shellcheck shell=sh
    # Rehearses an upgrade on a copy of the node: sh rehearsal COMMAND SCRATCH [ARGUMENT]...
    #   Outside the sandbox   possible | backup DIRECTORY
    #   Inside the sandbox    restore DIRECTORY | schema | migrate SQL VERSION | start VERSION | verify VERSION | stop
    # Each release is unpacked in SCRATCH/releases/VERSION. Inside, the configuration, spool, log and SQLite directories are scratch ones.
    # The copy has the node's name, which may resolve to another host. It therefore takes its requests from files, not over the network.
    set -eu
    command=$1 scratch=$2
    shift 2
    # shellcheck source-path=SCRIPTDIR source=common.sh
    . "$ROTA_COMMON"
    umask 022
    cd /
    control=$scratch/control
    console=$scratch/console.log
    # Settings that need a service or a certificate that the sandbox lacks.
    uses_redis='^([^#]*_(db|db_type)["'\'']?: *["'\'']?)redis\b'
    verifies_sql='^([^#]*sql_ssl_verify["'\'']?: *["'\'']?)(true|yes|on)\b'

    described() { sed -n "s/^$1=//p" "$ROTA_STATE/rehearsal-node"; }
    ask_node() { evaluate "$ROTA_REHEARSAL_ERL" "Command=$1" Argument=; }
    in_configuration() { grep -RlsE --include='*.yml' --include='*.yaml' "$1" "$ROTA_CONFIG/"; }
    give_to_user() { [ "$agent_user" != root ] || chown -hR "${ROTA_USER:-root}:" "$@"; }
    sql() { ROTA_SCRATCH=$scratch sh "$ROTA_DATABASE" "$@"; }

    # Production

    possible() {
      [ "$ROTA_LAYOUT" != other ] || fail "ejabberd belongs to no package, installer or $ROTA_ROOT/releases, so Rota cannot stage a release"
      services=$(ask_node describe)
      if [ -n "$(field redis "$services")" ] && ! in_configuration "$uses_redis" >/dev/null; then
        fail "the copy cannot reach Redis, and can use Mnesia instead only if a .yml file in $ROTA_CONFIG names redis without a macro"
      fi
      if [ -n "$(field sql_verify "$services")" ] && ! in_configuration "$verifies_sql" >/dev/null; then
        fail "the private database server has no valid certificate, so sql_ssl_verify must be set in a .yml file in $ROTA_CONFIG, without a macro"
      fi
      sql can-rehearse
    }

    # Unless its unit forbids it, the node writes its dump into the scratch area, which is limited in size and always removed.
    backup() {
      mkdir -m 700 "$scratch/dump"
      give_to_user "$scratch/dump"
      evaluate "$ROTA_REHEARSAL_ERL" Command=touch "Argument=$scratch/dump/probe"
      if [ -e "$scratch/dump/probe" ]; then export ROTA_DUMP_DIRECTORY="$scratch/dump"; else sh "$ROTA_BACKUP" check "$scratch"; fi
      sh "$ROTA_BACKUP" collect "$1" yes
      sql describe
      describe
    }

    # Records how the node runs, and saves the files that its configuration names in the directories that the sandbox replaces.
    describe() {
      vm=$(vm_pid)
      calls=$(evaluate "$ROTA_PREFLIGHT_ERL" Command=calls Calls=)
      { printf '%s\n' "bindir=$(vm_argument "$vm" -bindir)" "calls=$calls" && ask_node describe; } >"$ROTA_STATE/rehearsal-node"
      sed -n '/^fact: /p' "$ROTA_STATE/rehearsal-node"
      {
        cat "$ROTA_STATE/environment"
        tr '\0' '\n' 2>/dev/null <"/proc/$vm/environ" | grep -E '^(ERL_INETRC|ERL_MAX_PORTS|LANG|LC_ALL|LC_CTYPE)=' || true
      } >"$ROTA_STATE/rehearsal-environment"
      tr '\0' '\n' <"/proc/$vm/cmdline" | awk '/^[-+]/ { kept = /^-(mnesia|ejabberd|config|pa|pz)$/ } kept' >"$ROTA_STATE/rehearsal-arguments"
      described named | sed 's/^/./' | as_user tar --create --dereference --no-recursion --verbatim-files-from --files-from - >"$ROTA_STATE/rehearsal-files.tar"
    }

    # The copy

    # run_copy RELEASE PROGRAM [ARGUMENT]...: a VM with the node's name, settings and database. Without RELEASE, on the installed Erlang.
    run_copy() (
      release=$1 text=$2
      shift 2
      while IFS= read -r argument; do set -- "$@" "$argument"; done <"$ROTA_STATE/rehearsal-arguments"
      case $ROTA_NODE in *.*) set -- -name "$ROTA_NODE" "$@" ;; *) set -- -sname "$ROTA_NODE" "$@" ;; esac
      unset NOTIFY_SOCKET
      EJABBERD_LOG_PATH=$(described log)
      export EJABBERD_CONFIG_PATH="$ROTA_CONFIG_FILE" EJABBERD_LOG_PATH
      release_erlang "$release" "$(described bindir)" "$text" +sbwt none +sbwtdcpu none +sbwtdio none -dist_listen false -setcookie rehearsal "$@"
    )

    offline() { answer "$(run_copy '' "$(program "$@")" 2>&1)"; }

    runs() { [ -d "$control" ] && [ ! -e "$scratch/exited" ]; }

    # shellcheck disable=SC2016 # expanded by the inner shell
    send() { program "$@" | as_user sh -c 'cat >"$1.part" && mv "$1.part" "$1"' sh "$control/request"; }

    # ask_copy FILE [Name=value]...: as evaluate.
    ask_copy() {
      send "$@"
      until [ -e "$control/answer" ]; do
        runs || explain_exit
        sleep 0.1
      done
      output=$(cat "$control/answer")
      rm "$control/answer"
      answer "$output"
    }

    explain_exit() {
      tail -n 40 "$console" | cut -c 1-300 >&2
      # The critical messages, without the options of a module that has failed.
      cause=$(awk '/^[0-9]+-[0-9]+-[0-9]+ / { critical = /\[critical\]/; options = 0; sub(/.*\[critical\] (<[0-9.]*>[^ ]* )?/, "") }
        /^\*\* / { options = /^\*\* Options/ } critical && !options' "$console" | head -n 6)
      fail "ejabberd exited on the copy: $(printf %s "${cause:-$(tail -n 3 "$console")}" | tr -s '[:space:]' ' ' | cut -c 1-600)"
    }

    # replace_setting PATTERN VALUE: in the copy of the configuration.
    replace_setting() { in_configuration "$1" | while IFS= read -r file; do sed -Ei "s/$1/\\1$2/" "$file"; done; }

    restore_files() {
      tar --extract --file "$ROTA_STATE/rehearsal-files.tar" --directory /
      described replaced | while IFS= read -r directory; do
        saved=$1/node/files$(realpath "$directory")
        [ ! -d "$saved" ] || cp -a "$saved/." "$directory/"
      done
      cp -a "$1/conf/." "$ROTA_CONFIG/"
      [ -z "$(described redis)" ] || replace_setting "$uses_redis" mnesia
      [ -z "$(described sql_verify)" ] || replace_setting "$verifies_sql" false
      mv "$1/rota.backup" "$ROTA_SPOOL/"
      give_to_user "$ROTA_CONFIG/"
      described replaced | while IFS= read -r directory; do give_to_user "$directory/"; done
    }

    restore() {
      restore_files "$1"
      offline "$ROTA_BACKUP_ERL" Command=restore "File=$ROTA_SPOOL/rota.backup"
      rm "$ROTA_SPOOL/rota.backup" "$ROTA_SPOOL/rota.backup.read"
      sql load "$1/node/sql"
    }

    schema() {
      if runs; then ask_copy "$ROTA_REHEARSAL_ERL" Command=schema Argument=; else offline "$ROTA_REHEARSAL_ERL" Command=schema Argument=; fi
      sql schema
    }

    # Prints the variables for a release. Packages may bring shared libraries; those of the C library only work with its loader.
    release_environment() {
      mkdir -p "$1.libraries"
      find "$1/" -maxdepth 4 -regextype posix-extended -regex '.*/lib(64|/[^/]*-linux-[^/]*)?/lib[^/]*\.so\.[0-9.]*' \
        ! -regex '.*/lib(c|m|mvec|dl|rt|pthread|resolv|util|anl|nsl|nss_[a-z]*)\.so[^/]*' -exec ln -sf -t "$1.libraries" {} +
      installed=$(sed -n 's/^LD_LIBRARY_PATH=//p' "$ROTA_STATE/rehearsal-environment")
      sed '/^LD_LIBRARY_PATH=/d' "$ROTA_STATE/rehearsal-environment"
      echo "LD_LIBRARY_PATH=$1.libraries${installed:+:$installed}"
    }

    start() {
      release=$scratch/releases/$1
      application=$(release_application "$release" "$1")
      rm -rf "$control" "$scratch/exited"
      mkdir -m 700 "$control"
      give_to_user "$control"
      release_environment "$release" >"$ROTA_STATE/release-environment"
      # init runs -s and -eval in order, so the first answer comes when ejabberd has started.
      (
        environment=$ROTA_STATE/release-environment capability=net_bind_service
        run_copy "$release" "$(program "$ROTA_REHEARSAL_ERL" Command=serve "Argument=$control")" -s ejabberd || true
        : >"$scratch/exited"
      ) >"$console" 2>&1 </dev/null &
      node=$(ask_copy "$ROTA_STATUS_ERL" Command=installation C2s=)
      [ "$(readlink -f "$(field code "$node")")" = "$(readlink -f "${application%/ebin/*}")" ] ||
        fail "the copy runs from $(field code "$node") instead of release $1"
    }

    verify() {
      version=$(ask_copy "$ROTA_STATUS_ERL" Command=version C2s=)
      same_release "$version" "$1" || fail "expected version $1, found $version"
      ask_copy "$ROTA_REHEARSAL_ERL" Command=started Argument=
      [ "$ROTA_VALIDATE" = no ] || ask_copy "$ROTA_PREFLIGHT_ERL" Command=callable "Calls=$(described calls)"
      ask_copy "$ROTA_STATUS_ERL" Command=listening C2s=
      ask_copy "$ROTA_STATUS_ERL" Command=stream C2s=
      ask_copy "$ROTA_DATABASE_ERL" Command=health Id= Apply=no Backup=yes
      ask_copy "$ROTA_REHEARSAL_ERL" Command=round-trip Argument=
      # ejabberd only logs these errors, and goes on without storing anything.
      problem=$(grep -aE -m 1 'Failed to update SQL schema|column .* does not exist|Unknown column|no such column|has no column named' "$console") || return 0
      grep -aF -B 3 -m 1 -- "$problem" "$console" | cut -c 1-300 >&2
      fail "the SQL schema does not fit ejabberd $1: $(printf %s "$problem" | tr -s '[:space:]' ' ' | cut -c 1-600)"
    }

    stop() {
      send "$ROTA_REHEARSAL_ERL" Command=stop Argument=
      while runs; do sleep 0.1; done
    }

    migrate() {
      export ROTA_APPLY_SQL=yes
      [ ! -f "$1/0001.sql" ] || sql migrate "$1" "rehearsal $2"
    }

    case $command in
      possible | backup | restore | schema | migrate | start | verify | stop) "$command" "$@" ;;
      *) fail "unknown command $command" ;;
    esac
  rehearsal-erl: |
    %% The part of rehearsal.sh that the node or its copy evaluates. Bound: Command, Argument.
    Option = fun(Key, Host) -> ejabberd_config:get_option({Key, Host}) end,
    Hosts = fun() -> ejabberd_option:hosts() end,
    Modules = fun() -> [{Host, Module, Options} || Host <- Hosts(), {Module, Options, _} <- Option(modules, Host)] end,
    Native = fun(Name) -> unicode:characters_to_list(Name, file:native_name_encoding()) end,
    Absolute = fun(Name) -> filename:absname(Native(Name)) end,
    Below = fun(Directory, Path) -> lists:prefix(filename:split(Directory), filename:split(Path)) end,
    Strings = fun
        Walk({Key, _}) when Key =:= sql_database; Key =:= accesslog -> [];
        Walk({_, Value}) -> Walk(Value);
        Walk(Values) when is_list(Values) -> lists:flatmap(Walk, Values);
        Walk(Value) when is_atom(Value) -> Walk(atom_to_binary(Value, utf8));
        Walk(Value) -> [Value || is_binary(Value), Value =/= <<>>]
    end,

    %% The directories that ejabberd writes to, and the files in them that the configuration names.
    Files = fun() ->
        Spool = mnesia:system_info(directory),
        Log = Absolute(ejabberd_logger:get_log_path()),
        Written = lists:usort([filename:dirname(Absolute(File)) || File <- [Log]
            ++ [ejabberd_sql:sqlite_file(Host) || Host <- Hosts(), ejabberd_sql_sup:is_started(Host), Option(sql_type, Host) =:= sqlite]
            ++ [Access || {_, _, #{accesslog := Access}} <- Modules(), is_binary(Access)]]),
        Others = [Directory || Directory <- Written, not Below(Spool, Directory)],
        Say("log=~ts", [Log]),
        [Say("fact: rehearsal.mount.written-~b=~ts", [Number, Directory]) || {Number, Directory} <- lists:zip(lists:seq(1, length(Others)), Others)],
        [Say("replaced=~ts", [Directory]) || Directory <- [Spool | Others]],
        [Say("named=~ts", [Path]) || Path <- lists:usort(Written ++ [Absolute(Value) || Value <- Strings(Option(yaml_config, global)), is_list(Native(Value))]),
            lists:any(fun(Directory) -> Below(Directory, Path) end, [Spool | Others]), filelib:is_file(Path)]
    end,

    Services = fun() ->
        Methods = lists:usort([Method || Host <- Hosts(), Method <- Option(auth_method, Host)]),
        Ldap = lists:member(ldap, Methods) orelse
            lists:any(fun({_, Module, Options}) -> Module =:= mod_shared_roster_ldap orelse maps:get(db_type, Options, none) =:= ldap end, Modules()),
        Verifies = [Host || Host <- Hosts(), ejabberd_sql_sup:is_started(Host), Option(sql_ssl, Host), Option(sql_ssl_verify, Host)],
        [Say("redis=yes~nfact: rehearsal.left_out.redis=Redis: the copy kept its sessions and routes in Mnesia", []) || whereis(ejabberd_redis_sup) =/= undefined],
        [Say("sql_verify=yes~nfact: rehearsal.left_out.sql_verify=The database server's certificate: the copy did not verify it", []) || Verifies =/= []],
        [Say("fact: rehearsal.left_out.ldap=LDAP, which the copy cannot reach", []) || Ldap],
        Bound = [inet:ntoa(Ip) || {{Port, Ip, _}, _, _} <- ejabberd_option:listen(), is_integer(Port), lists:sum(tuple_to_list(Ip)) > 1, element(1, Ip) =/= 127],
        [Say("fact: rehearsal.host.listeners=~s", [lists:join(" ", lists:usort(Bound))]) || Bound =/= []]
    end,

    %% Answers the requests of ask_copy until the VM stops.
    Serve = fun Loop() ->
        [Request, Part, Answer] = [filename:join(Argument, Name) || Name <- ["request", "answer.part", "answer"]],
        case file:read_file(Request) of
            {ok, Text} ->
                ok = file:delete(Request),
                {ok, Tokens, _} = erl_scan:string(unicode:characters_to_list(Text)),
                {ok, Expressions} = erl_parse:parse_exprs(Tokens),
                {ok, Output} = file:open(Part, [write]),
                {_, Monitor} = spawn_monitor(fun() -> group_leader(Output, self()), erl_eval:exprs(Expressions, []) end),
                receive {'DOWN', Monitor, _, _, _} -> ok end,
                ok = file:close(Output),
                ok = file:rename(Part, Answer);
            {error, enoent} -> timer:sleep(50)
        end,
        Loop()
    end,

    %% Tables in memory count too: all nodes share their records.
    Schema = fun() ->
        Offline = mnesia:system_info(is_running) =:= no,
        ok = mnesia:start(),
        mnesia:system_info(use_dir) orelse Fail("the copy has no Mnesia database in ~ts", [mnesia:system_info(directory)]),
        [Say("table\tmnesia\t~s~nrecord\tmnesia\t~s\t~s", [Table, Table, lists:join(",",
            [io_lib:format("~w", [Name]) || Name <- [mnesia:table_info(Table, record_name) | mnesia:table_info(Table, attributes)]])])
            || Table <- lists:sort(mnesia:system_info(tables)) -- [schema]],
        Offline andalso mnesia:stop()
    end,

    %% Uses a new account as a client would, so that the roster, the archive and the offline store are written to.
    RoundTrip = fun(Host) ->
        User = <<"rota-rehearsal-", (integer_to_binary(erlang:system_time(millisecond)))/binary>>,
        Password = base64:encode(crypto:strong_rand_bytes(18)),
        Route = fun(Name, Type, Content) ->
            ejabberd_router:route(xmpp:decode(fxml_stream:parse_element(iolist_to_binary(["<", Name, " xmlns='jabber:client' id='rota' type='", Type,
                "' from='", User, "@", Host, "/rota' to='", User, "@", Host, "'>", Content, "</", Name, ">"]))))
        end,
        case ejabberd_auth:try_register(User, Host, Password) of
            ok -> ok;
            Error -> Fail("cannot register an account on ~ts: ~0p", [Host, Error])
        end,
        ejabberd_admin:clear_cache(),
        ejabberd_auth:check_password(User, <<>>, Host, Password) orelse Fail("the password of a new account on ~ts is refused", [Host]),
        Route("iq", "set", "<query xmlns='jabber:iq:roster'><item jid='contact@rehearsal.invalid'/></query>"),
        Route("iq", "set", "<prefs xmlns='urn:xmpp:mam:2' default='always'><always/><never/></prefs>"),
        Route("message", "chat", "<body>rehearsal</body>"),
        ejabberd_auth:remove_user(User, Host),
        Say("registered an account on ~ts, checked its password and sent it a message", [Host])
    end,

    case Command of
        "describe" -> Services(), Files();
        "touch" -> file:write_file(Argument, "");
        "serve" -> Serve();
        "schema" -> Schema();
        "started" ->
            case mnesia:wait_for_tables(mnesia:system_info(tables), 60000) of
                ok -> ok;
                Missing -> Fail("not all Mnesia tables are loaded: ~0p", [Missing])
            end,
            [Fail("the module ~s is not started on ~ts", [Module, Host]) || {Host, Module, _} <- Modules(), not gen_mod:is_loaded(Host, Module)],
            Say("~b tables are loaded and ~b modules are started", [length(mnesia:system_info(tables)) - 1, length(Modules())]);
        "round-trip" ->
            ejabberd_logger:set(warning),
            %% Other methods depend on a service outside the sandbox, or have no accounts.
            {Own, Other} = lists:partition(fun(Host) -> lists:member(Option(auth_method, Host) -- [anonymous], [[mnesia], [sql]]) end, Hosts()),
            lists:foreach(RoundTrip, Own),
            [Say("fact: rehearsal.left_out.accounts=Logins on ~ts, whose accounts are not only in Mnesia or only in SQL", [lists:join(", ", lists:sublist(Other, 5))])
                || Other =/= []],
            logger_std_h:filesync(default);
        "stop" -> init:stop()
    end.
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
