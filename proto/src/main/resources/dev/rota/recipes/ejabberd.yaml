# ejabberd from a distribution's package, ProcessOne's package or installer, or a tree of releases; with Mnesia or SQL storage.
# deploy/doc/products/ejabberd.md explains each phase.
format: 1
recipe: ejabberd
about: XMPP server; its nodes form a Mnesia cluster, and store their data there or in an SQL database.
version:
  scheme: dotted
  series: 2
  detect: {run: [sh, "${script.node}", cluster], capture: '^(?<version>\d[^\s@]*)$'}
# The newest release whose source was checked for hazards.
newest: "26.07"
path:
  # From one release to the next is documented and supported; skipping one means a full stop. Tags without notes of their own count.
  rule: consecutive-for-soft
  releases: ["15.11", "16.01", "16.02", "16.03", "16.04", "16.06", "16.08", "16.09", "16.12", "17.01", "17.03", "17.04", "17.06", "17.07",
    "17.08", "17.09", "17.11", "17.12", "18.01", "18.03", "18.04", "18.06", "18.09", "18.12", "18.12.1", "19.02", "19.05", "19.08",
    "19.09", "19.09.1", "20.01", "20.02", "20.03", "20.04", "20.07", "20.12", "21.01", "21.04", "21.07", "21.12", "22.05", "22.10",
    "23.01", "23.04", "23.10", "24.02", "24.06", "24.07", "24.10", "24.12", "25.03", "25.04", "25.07", "25.08", "25.10", "26.01",
    "26.02", "26.03", "26.04", "26.07", "26.09"]
# The product's own procedure begins with reading the notes of the release, so a release nobody has read them of is no soft upgrade.
notes:
  files: [upgrade.md, "from_*_to_*.md"]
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
  # These keep the record and convert its rows. With SQL, 23.10 converts a room when it next stores it.
  - {release: "23.10", why: "renames the room option allow_private_messages, so older releases allow private messages in every room"}
  - {release: "25.03", when: {storage: mnesia}, why: "changes the keys of accounts in Mnesia, so older releases refuse logins and do not start"}
  # The first new node alters the shared SQL schema, and old nodes can no longer write. That is avoided only if automatic updates are off
  # and Rota runs the statements, with those that old nodes cannot survive after the last node.
  - {release: "24.02", when: {storage: sql, auto_schema: "yes"}, why: "adds archive.origin_id without a default, so old nodes cannot archive messages"}
  - {release: "24.02", when: {storage: sql, apply_sql: "no"}, why: "adds archive.origin_id without a default, so old nodes cannot archive messages"}
  - {release: "25.03", when: {storage: sql}, why: "changes the primary key of the table users, so old nodes cannot store passwords"}
  - {release: "26.03", when: {storage: sql, auto_schema: "yes"}, why: "adds a column to rosterusers without a default, so old nodes cannot change rosters"}
  - {release: "26.03", when: {storage: sql, apply_sql: "no"}, why: "adds a column to rosterusers without a default, so old nodes cannot change rosters"}
  # In any storage.
  - {release: "25.10", when: {old_hats: "yes"}, why: "converts the hats of room members, so older releases cannot open those rooms"}
  - {release: "26.01", why: "changes the record of roster items that nodes send each other, so roster pushes between old and new nodes fail"}
  # A PEP notification carries a function, which only a node with the same compiled mod_pubsub can call. 23.10, 25.03 and 26.01 change it too.
  - {release: "19.08", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "19.09", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "20.01", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "20.04", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "20.07", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "20.12", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "21.01", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "21.04", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "21.07", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "21.12", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "22.05", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "22.10", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "23.01", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "23.04", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "24.02", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "24.06", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "24.10", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "24.12", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "25.07", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "25.08", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "25.10", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "26.07", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
  - {release: "26.09", when: {pep: "yes"}, keeps_data: true, why: "changes mod_pubsub, so old and new nodes lose PEP notifications"}
# A defect of one release, which a full stop does not avoid: 25.10 looks for stored rooms in the database of mod_muc's ram_db_type.
manual:
  - to: "25.10"
    when: {storage: sql}
    what: "Check that nothing needs ejabberdctl or the API to create or open rooms: 25.10 cannot do that with rooms in SQL, and 26.01 can."
# Rehearsed on the real releases by EjabberdReleasesIT, but without PEP notifications, which also depend on the Erlang that built a release.
evidence:
  - {tested: ["23.01", "23.04"], when: {storage: mnesia, pep: "no"}, for: [soft, rollback]}
  - {tested: ["24.02", "24.06", "24.07", "24.10", "24.12"], when: {storage: mnesia, pep: "no"}, for: [soft, rollback]}
  - {tested: ["25.03", "25.04", "25.07", "25.08"], when: {storage: mnesia, pep: "no"}, for: [soft, rollback]}
  - {tested: ["25.08", "25.10"], when: {storage: mnesia}, for: [rollback]}
  - {tested: ["26.01", "26.02"], when: {storage: mnesia, pep: "no"}, for: [soft, rollback]}
  - {tested: ["26.03", "26.04", "26.07"], when: {storage: mnesia, pep: "no"}, for: [soft, rollback]}
  - {tested: ["23.01", "23.04"], when: {storage: postgresql, pep: "no"}, for: [soft, rollback]}
  - {tested: ["24.06", "24.07", "24.10", "24.12"], when: {storage: postgresql, pep: "no"}, for: [soft, rollback]}
  - {tested: ["25.03", "25.04", "25.07", "25.08"], when: {storage: postgresql, pep: "no"}, for: [soft, rollback]}
  - {tested: ["26.01", "26.02"], when: {storage: postgresql, pep: "no"}, for: [soft, rollback]}
  - {tested: ["26.03", "26.04", "26.07"], when: {storage: postgresql, pep: "no"}, for: [soft, rollback]}
# One node alone takes Mnesia over a schema change in seconds; all of them together wait for each other for minutes, or for ever.
full_stop: {strategy: shrink}
releases:
  sources:
    - when: {layout: installer}
      github: processone/ejabberd
      file: "ejabberd-{version}-1-linux-{arch}.run"
      # ProcessOne signs on its own site. A release on GitHub has only the signatures that were added by hand.
      signature: ["{file}.asc", "https://static.process-one.net/ejabberd/downloads/{version}/{file}.asc"]
  notes: ["https://raw.githubusercontent.com/processone/docs.ejabberd.im/HEAD/content/archive/{version}/upgrade.md"]
parameters:
  # Discovered from the running node.
  layout: {default: tree, about: "How ejabberd is installed: package, installer, tree, source, compose or other."}
  package: {default: ejabberd, about: The package that contains ejabberd.}
  unit: {default: "", about: ejabberd's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that ejabberd runs as.}
  open_files: {default: "", about: Limit of open files for a node without a unit.}
  ctl: {default: "${root}/current/bin/ejabberdctl", about: The node's own ejabberdctl.}
  wrapper: {default: "no", about: "yes: ctl is a wrapper that changes to ejabberd's user itself."}
  config: {default: "${root}/conf", about: Directory of ejabberdctl.cfg.}
  config_file: {default: "${config}/ejabberd.yml", about: The main configuration file.}
  spool: {default: "${root}/database", about: Directory of the Mnesia database.}
  log: {default: "${root}/logs/ejabberd.log", about: "ejabberd's log, which is watched for new errors, and quoted when it does not start or join."}
  secrets_file: {default: "${config_file}", about: Where the agent reads that file for its secrets.}
  erlang_node: {default: "ejabberd@${node.name}", about: The node's Erlang name.}
  records: {default: "${root}", about: "Directory with the link current, which names the installed artifact."}
  reloads: {default: "${records}/reloads", about: "Where module files that a reload replaces are kept; ejabberd must be able to read it."}
  # Optional.
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE; the paths are then those in its container."}
  skip: {default: "", about: "Under Compose: paths outside the mounts that a new container may lose, separated by spaces."}
  root: {default: /opt/ejabberd, about: "Layout tree: directory of the releases; ${root}/current points to the running one."}
  api: {default: "", about: "Base address of mod_http_api, if it must answer before a node returns to service."}
  c2s: {default: "", about: "An address (host:port) that must accept connections for the node to be healthy."}
  balancer: {default: "", about: "haproxy's statistics page (a URL) or admin socket (host:port or a path)."}
  balancer_authorization: {secret: true, default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_server: {default: "${node.name}", about: The node's name in haproxy.}
  c2s_backend: {default: c2s, about: haproxy's backend for XMPP clients; empty if there is none.}
  http_backend: {default: http, about: haproxy's backend for HTTP; empty if there is none.}
  test_account: {default: "", about: "An existing account (user@host) for the smoke test, instead of the one that Rota creates."}
  test_password: {secret: true, default: "", about: That account's password.}
  apply_sql: {default: "no", about: "yes: Rota runs the SQL statements that the plan shows."}
  sql_backup: {default: "yes", about: "no: the SQL database is backed up in another way."}
  validate: {default: "yes", about: "no: skip trying the configuration and contributed modules with the staged release."}
  ignored_tables: {default: "", about: "Mnesia tables whose copies may differ, separated by spaces."}
  restarted: {default: "", about: "Modules to restart on every host after a reload, separated by spaces."}
secrets:
  - {file: "${state.dir}/private/cookies"}
  - {file: "${state.dir}/private/sql-passwords"}
  - {file: "${state.dir}/private/environment", each: '^EJABBERD_MACRO_\w*(?:PASS|SECRET|TOKEN)\w*=(?<value>.+)$'}
  - {file: "${secrets_file}", each: '^[ \t]*\w*(?:password|secret): *(["'']?)(?<value>.+?)\1(?: +#.*| *)$'}
compose: {images: '(^|/)(ejabberd|ejabberd/ecs)$', skip: "${skip}"}
environment:
  ROTA_SETUP_LIB: "${script.setup-lib}"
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
  ROTA_SMOKE_ERL: "${script.smoke-erl}"
  ROTA_WRITTEN_ERL: "${script.written-erl}"
  ROTA_CONFIGURATION_ERL: "${script.configuration-erl}"
  ROTA_LOG: "${log}"
  ROTA_PREFLIGHT_ERL: "${script.preflight-erl}"
  ROTA_INSTALLATION: "${script.installation}"
  ROTA_INSTALLER: "${script.installer}"
  ROTA_SOURCE: "${script.source}"
  ROTA_PREFLIGHT: "${script.preflight}"
  ROTA_BACKUP: "${script.backup}"
  ROTA_BACKUP_ERL: "${script.backup-erl}"
  ROTA_DATABASE: "${script.database}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_MESSAGES: "${script.messages}"
  ROTA_DATABASE_ERL: "${script.database-erl}"
  ROTA_MODULES_ERL: "${script.modules-erl}"
  ROTA_REHEARSAL_ERL: "${script.rehearsal-erl}"
  ROTA_EXPERIMENT_ERL: "${script.experiment-erl}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.node}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${erlang_node}"
members: {run: [sh, "${script.node}", cluster], each: '^(?<member>\S+@\S+)$'}
replicas: {run: [sh, "${script.node}", sizes], each: '^(?<name>[^=\s]+)=(?<value>.+)$'}
health:
  - run: [sh, "${script.node}", health]
test_drained: true
smoke:
  - title: stored data
    run: [sh, "${script.smoke}", data]
  - title: login and message
    when: {test_account: .+}
    run: [sh, "${script.smoke}", login]
    env:
      ROTA_TEST_ACCOUNT: "${test_account}"
      ROTA_TEST_PASSWORD: "${test_password}"
      ROTA_CLIENT_ERL: "${script.client-erl}"
      ROTA_PARTNER_ERL: "${script.partner-erl}"
      ROTA_LOGIN_ERL: "${script.login-erl}"
      ROTA_AUTH_CODE_ERL: "${script.auth-code-erl}"
      ROTA_LOGINS_LIB: "${script.logins-lib}"
test_account:
  test: login and message
  create: {run: [sh, "${script.account}", "${script.account-erl}", create]}
  remove: {run: [sh, "${script.account}", "${script.account-erl}", remove]}
# The message, and the exception in the lines after it. A process id of another node marks that node's error, and Mnesia repeats a cyclic transaction.
# A supervisor of 24.12 complains whenever another node starts or stops.
error_log:
  file: "${log}"
  each: '^\d{4}-\S+ \S+ \[(?:error|critical|alert|emergency)\] (?!<[1-9])(?!(?:.*\n){0,2}.*\{cyclic,)(?!.*unexpected message: \{mnesia_system_event,)\S+ (?<error>.*)(?:(?:\n(?!\d{4}-).*){0,8}?exception (?:error|exit|throw): (?<exception>.*))?'
hot_fixes:
  run: [sh, "${script.modules}", fixes, "${reloads}/none", "", ""]
  each: '^(?<name>\S+) (?<digest>\w*) (?<place>file|memory)$'
merge: {run: [sh, "${script.merge}", merge, "${script.merge-erl}"]}
setup:
  list: {run: [sh, "${script.setup}", list]}
  prepare: {run: [sh, "${script.setup}", prepare, "${script.node}"]}
census: {run: [sh, "${script.node}", census, "${script.census-erl}"]}
configuration:
  # The agent must reach the files itself, and as ejabberd's user.
  when: {compose: "", wrapper: "no"}
  startup_files: ["${config}/ejabberdctl.cfg", "${config}/vm.args", "${config}/inetrc"]
  user: "${user}"
  list: {run: [sh, "${script.configuration}", "${script.configuration-erl}", list]}
  validate: {run: [sh, "${script.configuration}", "${script.configuration-erl}", validate, "${release.version}", "${release.previous}"]}
  status: {run: [sh, "${script.configuration}", "${script.configuration-erl}", status]}
  reload:
    within: 5m
    estimate: 500ms
    do:
      - title: reload the configuration and the certificates
        run: [sh, "${script.configuration}", "${script.configuration-erl}", reload]
        log: "${log}"
doctor:
  - the running release, the members and the free space are as expected
  - the spool has free space
  - the release can start on this installation
  - the node could start again
  - the node can be backed up
  - the HTTP API answers
installed: "${records}/current"
phases:
  stage:
    within: 30m
    estimate: 10s
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
      - when: {layout: tree|installer|source|compose}
        fetch: artifact
      - when: {layout: compose}
        compose: {do: stage}
      - when: {layout: tree}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - when: {layout: source}
        unpack: {from: "${artifact.file}", to: "${records}/releases/${release.version}"}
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
        every: 500ms
        within: 20s
      - title: the spool has free space
        when: {compose: ""}
        wait: true
        until: [{free: "${spool}", at_least: 200MB}]
        within: 1s
      - when: {layout: compose}
        compose: {do: check}
      # A rollback to a release outside the catalogue has no phase stage.
      - when: {layout: package, artifact.file: ""}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release can start on this installation
        run: [sh, "${script.preflight}", "${release.version}", "${release.previous}"]
      - title: the node could start again
        when: {compose: "", wrapper: "no"}
        run: [sh, "${script.next-start}", "${release.version}", "${release.previous}"]
      - title: the node accepts clients and can leave without losing a table
        run: [sh, "${script.node}", check]
      - title: the node can be backed up
        run: [sh, "${script.backup}", check, "${backup.dir}", "${backup.shared}", "${release.version}", "${release.previous}", "${hop.restore}"]
      # Only a rollback or a restore is checked with an existing backup.
      - title: unpack the backup
        restore: {from: "${backup.dir}/ejabberd.tar.zst", to: "${backup.dir}/checked"}
        unless: [{file: "${backup.dir}/ejabberd.tar.zst", exists: false}, {file: "${backup.dir}/ejabberd.tar.gz", exists: false}]
      - title: the databases can be restored from the backup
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
    stopped: true                       # the last node of a full stop is backed up again, after its last write
    within: 2h
    estimate: 2s
    do:
      # A node that rejoins has no phase check, and this is the first that it runs.
      - title: the node can reach the cluster that it is to join
        when: {hop.rejoin: .+}
        run: [sh, "${script.node}", reaches, "${hop.rejoin}"]
      - title: dump and verify the databases, and collect the node's files
        run: [sh, "${script.backup}", collect, "${backup.dir}/content", "${backup.shared}", "${hop.backup}", "${hop.mode}"]
      - title: archive the old messages before the stop
        when: {hop.backup: "yes"}
        archive: {paths: ["${backup.dir}/content/messages"], to: "${backup.precopy}"}
        unless: [{file: "${backup.dir}/content/messages", exists: false}]
      - title: archive the backup
        archive: {paths: ["${backup.dir}/content/*"], to: "${backup.dir}/ejabberd.tar.zst"}
      - remove: {paths: ["${backup.dir}/content"]}
      - when: {hop.backup: stopped}
        remove: {paths: ["${state.dir}/private/messages", "${backup.precopy}"]}
  drain:
    within: 30m
    estimate: 2s
    do:
      - title: disconnect all clients, whose writes the restore would discard
        when: {hop.restore: .+}
        run: [sh, "${script.node}", disconnect]
      - title: every persistent table has a full copy on another node
        run: [sh, "${script.node}", secure, "${hop.restore}${hop.rejoin}"]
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
        when: {balancer: "", hop.restore: ""}
        run: [sh, "${script.node}", close]
      - title: store the temporary rooms, and wait for clients to resume their sessions on other nodes
        when: {hop.rejoin: "", hop.restore: ""}
        run: [sh, "${script.node}", move, "${script.rooms-erl}"]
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
      - when: {layout: compose}
        compose: {do: install}
      - title: replace the applications and ejabberdctl
        when: {layout: source}
        run: [sh, "${script.source}", install, "${release.version}"]
      - title: run the installer
        when: {layout: installer}
        run: [sh, "${script.installer}", install, "${release.version}", "${artifact.file}"]
      - when: {layout: tree|installer|source}
        link: {path: "${records}/current", to: "${records}/releases/${release.version}"}
  start:
    within: 30m
    estimate: 2s
    do:
      # A node that has left is only tried here. It starts in join, so it never runs without the cluster's data.
      - title: start the node
        run: [sh, "${script.node}", start, "${hop.rejoin}"]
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
        run: [sh, "${script.node}", join, "${peer.member}", "${hop.restore}", "${hop.rejoin}"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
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
        alive: [{run: [sh, "${script.node}", alive]}]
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
        when: {layout: tree|source}
        remove: {paths: ["${records}/releases"], keep: 3}
      - when: {layout: package}
        package: {do: clean, name: "${package}", keep: 3}
      - when: {layout: compose}
        compose: {do: clean}
      - remove: {paths: ["${state.dir}/staged", "${state.dir}/private/messages", "${backup.precopy}"]}
      - title: compare the replaced data with the restored backup
        when: {hop.restore: .+}
        run: [sh, "${script.merge}", describe, "${script.merge-erl}"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
rollback:
  leave:
    on: peer
    within: 30m
    do:
      - title: leave the cluster
        run: [sh, "${script.node}", rollback, "${node.member}", "${hop.restore}"]
        until: [{members: {lacks: "${node.member}"}}]
  restore:
    within: 2h
    estimate: 3s
    do:
      - restore: {from: "${backup.dir}/ejabberd.tar.zst", to: "${backup.dir}/content"}
      - title: restore the databases
        run: [sh, "${script.backup}", restore, "${backup.dir}/content"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
      - title: link the backup to the replaced data
        run: [sh, "${script.merge}", remember, "${script.merge-erl}", "${backup.dir}/content"]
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
      - when: {layout: tree|installer|source}
        fetch: artifact
      - when: {layout: tree|source}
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
        unless: [{file: "${backup.dir}/content"}]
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
  previous:
    do:
      - title: run ${release.previous} on the copy
        run: [sh, "${script.rehearsal}", previous, "${rehearsal.dir}", "${release.previous}"]
  rows: {title: list the rows, run: [sh, "${script.rehearsal}", rows, "${rehearsal.dir}"]}
  census: {title: take the census, run: [sh, "${script.rehearsal}", census, "${rehearsal.dir}"]}
  errors: {title: list the logged errors, run: [sh, "${script.rehearsal}", errors, "${rehearsal.dir}"]}
  mixed:
    do:
      - title: add a node of ${release.version}
        run: [sh, "${script.rehearsal}", mixed, "${rehearsal.dir}", "${release.version}"]
  drill:
    do:
      - title: note how the node runs
        run: [sh, "${script.rehearsal}", drill, "${rehearsal.dir}", "${backup.dir}"]
  login:
    do:
      - title: log in and chat
        run: [sh, "${script.rehearsal}", login, "${rehearsal.dir}", "${script.client-erl}", "${script.partner-erl}", "${script.login-erl}"]
        env: {ROTA_TEST_ACCOUNT: "${test_account}", ROTA_TEST_PASSWORD: "${test_password}"}
  recount: {title: take the census, run: [sh, "${script.rehearsal}", recount, "${rehearsal.dir}", "${script.census-erl}"]}
# Modules are loaded again without ejabberd's own "update": that unloads a module whose file is cut off, does not see a change under the same
# -vsn, kills processes at the second load, and ends with 0 whatever happened.
modules:
  noun: module
  list:
    run: [sh, "${script.modules}", list, "${reloads}/none", "${module.names}", "${artifact.file}"]
    each: '^(?<name>\S+)\t(?<loaded>\w*)\t(?<installed>\w*)\t(?<offered>\w*)\t(?<change>\w+)\t(?<listed>\w*)\t(?<owner>[^\t]*)\t(?<undo>\w*)\t(?<detail>.*)$'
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
  common: {file: ejabberd/common.sh}
  prelude-erl: {file: ejabberd/prelude.erl}
  discover: {file: ejabberd/discover.sh}
  node: {file: ejabberd/node.sh}
  status-erl: {file: ejabberd/status.erl}
  tables-erl: {file: ejabberd/tables.erl}
  cluster-erl: {file: ejabberd/cluster.erl}
  clients-erl: {file: ejabberd/clients.erl}
  rooms-erl: {file: ejabberd/rooms.erl}
  smoke: {file: ejabberd/smoke.sh}
  smoke-erl: {file: ejabberd/smoke.erl}
  census-erl: {file: ejabberd/census.erl}
  client-erl: {file: ejabberd/client.erl}
  partner-erl: {file: ejabberd/partner.erl}
  auth-code-erl: {file: ejabberd/auth-code.erl}
  logins-lib: {file: lib/logins.sh}
  login-erl: {file: ejabberd/login.erl}
  account: {file: ejabberd/account.sh}
  account-erl: {file: ejabberd/account.erl}
  written-erl: {file: ejabberd/written.erl}
  next-start: {file: ejabberd/next-start.sh}
  preflight: {file: ejabberd/preflight.sh}
  preflight-erl: {file: ejabberd/preflight.erl}
  configuration: {file: ejabberd/configuration.sh}
  configuration-erl: {file: ejabberd/configuration.erl}
  installation: {file: lib/installation.sh}
  installer: {file: ejabberd/installer.sh}
  source: {file: ejabberd/source.sh}
  backup: {file: ejabberd/backup.sh}
  backup-erl: {file: ejabberd/backup.erl}
  merge: {file: ejabberd/merge.sh}
  merge-erl: {file: ejabberd/merge.erl}
  database: {file: ejabberd/database.sh}
  database-lib: {file: lib/database.sh}
  messages: {file: ejabberd/messages.sh}
  database-erl: {file: ejabberd/database.erl}
  modules: {file: ejabberd/modules.sh}
  modules-erl: {file: ejabberd/modules.erl}
  rehearsal: {file: ejabberd/rehearsal.sh}
  rehearsal-erl: {file: ejabberd/rehearsal.erl}
  experiment-erl: {file: ejabberd/experiment.erl}
  rehearsal-lib: {file: lib/rehearsal.sh}
  setup: {file: ejabberd/setup.sh}
  setup-lib: {file: lib/setup.sh}
