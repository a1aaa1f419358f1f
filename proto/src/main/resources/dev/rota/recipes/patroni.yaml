# Minor releases of PostgreSQL under Patroni, as Debian's packages install them. deploy/doc/products/patroni.md explains each phase.
format: 1
recipe: patroni
about: PostgreSQL with one leader and streaming replicas, managed by Patroni.
# The version is PostgreSQL's. Patroni's own package is updated by 'rota patch'.
version:
  series: 1
  detect: {run: [/usr/bin/python3, -I, "${script.member}", version], capture: '^(?<version>\d+\.\d+)$'}
path:
  rule: direct
  minimum: "13"
  # A hop that is not listed fails in stage, because each major release has a package of its own.
  banned:
    - {from: "<14", to: ">=14", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<15", to: ">=15", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<16", to: ">=16", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<17", to: ">=17", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<18", to: ">=18", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<19", to: ">=19", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
    - {from: "<20", to: ">=20", why: "a major release of PostgreSQL needs pg_upgrade or logical replication, which Rota does not run"}
# The minor releases of one major release have the same data format.
downgrade: true
evidence:
  - {tested: ["15.18", "15.20"], for: [soft, rollback]}
parameters:
  # Discovered from the running member.
  unit: {default: patroni.service, about: Patroni's systemd unit.}
  config: {default: /etc/patroni/config.yml, about: Patroni's configuration file.}
  member: {default: "${node.name}", about: The member's name in the cluster.}
  data: {default: "", about: PostgreSQL's data directory.}
  user: {default: postgres, about: The user that runs Patroni.}
  check_configuration: {default: "yes", about: "no: neither track nor validate the configuration files."}
  # 'rota patch' keeps the packages that are named after this default.
  package: {default: postgresql, about: "The package that contains the server, such as postgresql-15."}
  # Optional.
  max_lag: {default: "1048576", about: The bytes of WAL that a replica may still have to replay and count as caught up.}
secrets:
  - {file: "${config}", each: '^ *\w*password: *["'']?(?<value>[^\s"'']+)'}
environment: {ROTA_UNIT: "${unit}", ROTA_CONFIG: "${config}", ROTA_MEMBER: "${member}", ROTA_DATA: "${data}", ROTA_MAX_LAG: "${max_lag}",
              ROTA_USER: "${user}", ROTA_STATE: "${state.dir}"}
discover: {run: [/usr/bin/python3, -I, "${script.member}", discover], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [/usr/bin/python3, -I, "${script.member}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${member}"
members: {run: [/usr/bin/python3, -I, "${script.member}", members], each: '^\w+ (?<member>.+)$'}
master: {run: [/usr/bin/python3, -I, "${script.member}", members], capture: '^leader (?<member>.+)$'}
health:
  - run: [/usr/bin/python3, -I, "${script.member}", health]
ok_to_stop:
  - run: [/usr/bin/python3, -I, "${script.member}", ok-to-stop]
gate: {stable: 10s, retry: 5m}
smoke:
  - title: read the databases
    run: [/usr/bin/python3, -I, "${script.member}", smoke]
census: {title: postgresql, run: [/usr/bin/python3, -I, "${script.census}", "${script.member}"]}
configuration:
  when: {data: .+, check_configuration: "(?i)yes|true|on"}
  user: "${user}"
  list: {run: [/usr/bin/python3, -I, "${script.configuration}", "${script.member}", files]}
  validate: {run: [/usr/bin/python3, -I, "${script.configuration}", "${script.member}", validate]}
  status: {run: [/usr/bin/python3, -I, "${script.configuration}", "${script.member}", status]}
  reload:
    within: 5m
    estimate: 5s
    do:
      - title: reload Patroni, which reloads PostgreSQL
        run: [/usr/bin/python3, -I, "${script.configuration}", "${script.member}", reload]
  restart_master:
    within: 20m
    estimate: 15s
    do:
      - title: restart PostgreSQL without a switchover
        run: [/usr/bin/python3, -I, "${script.configuration}", "${script.member}", restart-leader]
installed: /usr/lib/postgresql
phases:
  stage:
    within: 15m
    estimate: 5s
    do:
      - package: {do: stage, name: "${package}"}
  stop:
    within: 15m
    estimate: 3s
    do:
      # Not in drain, which a full stop runs first on all nodes: the leader must stay the node that is stopped last and started first.
      - title: switch over, if this member leads and a replica runs
        run: [/usr/bin/python3, -I, "${script.member}", switchover]
      - title: stop Patroni, which stops PostgreSQL
        service: {unit: "${unit}", do: stop}
        until: [{run: [/usr/bin/python3, -I, "${script.member}", stopped]}]
        every: 500ms
  install:
    within: 15m
    estimate: 10s
    do:
      - package: {do: install, name: "${package}"}
  start:
    within: 30m
    estimate: 5s
    do:
      - title: start Patroni, which starts PostgreSQL
        service: {unit: "${unit}", do: start}
        until: [{version: "${release.version}"}]
        alive: [{run: [/usr/bin/python3, -I, "${script.member}", starting]}]
        every: 500ms
  verify:
    within: 30m
    estimate: 2s
    do:
      - title: the replica has caught up
        wait: true
        until: [{run: [/usr/bin/python3, -I, "${script.member}", caught-up]}]
        every: 500ms
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - package: {do: clean, name: "${package}", keep: 3}
scripts:
  census: {file: patroni/census.py}
  configuration: {file: patroni/configuration.py}
  member: {file: patroni/member.py}
