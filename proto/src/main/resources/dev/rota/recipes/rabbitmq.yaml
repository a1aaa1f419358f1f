# RabbitMQ from a package, or a tree of generic Unix releases. deploy/doc/products/rabbitmq.md explains each phase.
format: 1
recipe: rabbitmq
about: Message broker; its quorum queues and its metadata need a majority of the nodes.
version:
  detect: {run: [sh, "${script.node}", version], capture: '^(?<version>\d\S*)$'}
newest: "4.3"
path:
  rule: direct
  minimum: "3.10"
  stepping_stones:
    - {via: "3.11", to: ">=3.12", why: RabbitMQ 3.12 can only be reached from 3.11.}
    - {via: "3.12", to: ">=3.13", why: RabbitMQ 3.13 can only be reached from 3.12.}
    - {via: "3.13", to: ">=4.0", why: RabbitMQ 4 can only be reached from 3.13.}
    - {via: "4.2", to: ">=4.3", why: RabbitMQ 4.3 can only be reached from 4.2.}
  banned:
    - {from: ">=3.11 <3.11.18", to: ">=3.12", why: RabbitMQ 3.12 needs 3.11.18 or later.}
downgrade: false
evidence:
  - {tested: ["3.12.13", "3.13.7", "4.2.5"], for: [soft]}
  - {promised: "RabbitMQ's guide to rolling upgrades", for: [soft]}
# The phase check finds only what exists at that moment, and RabbitMQ does not record the use of the others.
manual:
  - {release: "4.3", what: "if clients declare transient non-exclusive queues or use global QoS, permit transient_nonexcl_queues or global_qos under deprecated_features.permit in rabbitmq.conf on every node"}
# Quorum queues, Khepri and pause_minority need a majority. After a full stop, nodes also wait for each other, so all must start together.
quorum: majority
while_stopped: [check]
releases:
  sources:
    - {when: {layout: tree}, github: rabbitmq/rabbitmq-server, file: "rabbitmq-server-generic-unix-{version}.tar.xz", signature: "{file}.asc"}
  notes: ["https://raw.githubusercontent.com/rabbitmq/rabbitmq-server/HEAD/release-notes/{version}.md"]
parameters:
  # Discovered from the running node.
  layout: {default: tree, about: "How RabbitMQ is installed: package, tree, compose or other."}
  package: {default: rabbitmq-server, about: The package that contains RabbitMQ.}
  sbin: {default: "${root}/current/sbin", about: Directory of rabbitmqctl and the other tools.}
  erl_call: {default: "", about: "Erlang's erl_call, for fast queries; empty to use rabbitmqctl."}
  unit: {default: "", about: RabbitMQ's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that RabbitMQ runs as.}
  erlang_node: {default: "rabbit@${node.name}", about: The node's Erlang name.}
  # Optional.
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE."}
  skip: {default: "", about: "Under Compose: paths outside the mounts that a new container may lose, separated by spaces."}
  root: {default: /opt/rabbitmq, about: "Layout tree: directory of the releases; ${root}/current points to the running one."}
  command: {default: "", about: "Without a unit: a program that runs rabbitmq-server in the foreground."}
  pid: {default: "", about: "Without a unit: RabbitMQ's own pid file."}
  log: {default: "", about: "Without a unit: the file for the output of the command."}
secrets:
  - {file: "${state.dir}/saved-cookie"}
  - {file: "${state.dir}/cookie"}
  - {file: "${state.dir}/environment", each: '^RABBITMQ_\w*(?:COOKIE|PASS|PASSWORD)=(?<value>.+)$'}
  - {file: "${state.dir}/environment", each: '-setcookie +(?<value>\S+)'}
compose: {images: '(^|/)rabbitmq$', skip: "${skip}"}
environment:
  ROTA_STATE: "${state.dir}"
  ROTA_LAYOUT: "${layout}"
  ROTA_SBIN: "${sbin}"
  ROTA_ERL_CALL: "${erl_call}"
  ROTA_UNIT: "${unit}"
  ROTA_USER: "${user}"
  ROTA_NODE: "${erlang_node}"
  ROTA_ROOT: "${root}"
  ROTA_COMMAND: "${command}"
  ROTA_PID: "${pid}"
  ROTA_LOG: "${log}"
  ROTA_COMMON: "${script.common}"
  ROTA_SERVER: "${script.server}"
  ROTA_SETUP_LIB: "${script.setup-lib}"
  ROTA_PACKAGE: "${package}"
  ROTA_RELEASE_ERL: "${script.release-erl}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.node}", survey, "${script.transient-erl}"], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${erlang_node}"
members: {run: [sh, "${script.node}", members], each: '^(?<member>\S+@\S+)$'}
voters: {run: [sh, "${script.node}", voters], each: '^(?<member>\S+@\S+)$'}
health:
  - run: [sh, "${script.node}", health]
# A queue may have replicas on only some nodes, so a majority of the cluster is not enough.
ok_to_stop:
  - run: [sh, "${script.node}", quorum-safe]
  - run: [sh, "${script.node}", mirrors-safe]
smoke:
  - title: alarms, plugins and queues
    run: [sh, "${script.node}", smoke]
census: {run: [sh, "${script.node}", census, "${script.census-erl}"]}
configuration:
  when: {layout: package|tree}
  user: "${user}"
  list: {run: [sh, "${script.configuration}", list]}
  validate: {run: [sh, "${script.configuration}", validate, "${release.version}", "${script.validate-erl}"]}
  status: {run: [sh, "${script.configuration}", status]}
  reload:
    within: 1m
    estimate: 200ms
    do:
      - title: clear the cache of certificates
        run: [sh, "${script.configuration}", reload]
setup:
  list: {run: [sh, "${script.setup}", list]}
  prepare: {run: [sh, "${script.setup}", prepare]}
  start_restores: true
installed: "${root}/current"
phases:
  stage:
    within: 15m
    estimate: 5s
    do:
      - when: {layout: package}
        package: {do: stage, name: "${package}", to: "${state.dir}/staged"}
      - when: {layout: tree}
        fetch: artifact
      - when: {layout: tree, artifact.file: .+}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - title: find the programs in the release
        when: {layout: tree, artifact.file: .+}
        run: [sh, "${script.node}", flatten, "${root}/releases/${release.version}"]
      - when: {layout: compose}
        fetch: artifact
      - when: {layout: compose}
        compose: {do: stage}
  check:
    within: 10m
    estimate: 2s
    do:
      - when: {layout: compose}
        compose: {do: check}
      - title: the release has the plugins and features that are in use, and its required feature flags are enabled
        when: {layout: compose}
        run: [sh, "${script.node}", preflight, staged, "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release has the plugins and features that are in use, and its required feature flags are enabled
        when: {layout: package, artifact.file: .+}
        run: [sh, "${script.node}", preflight-package, "${state.dir}/staged", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release accepts this Erlang, has the plugins and features that are in use, and its required feature flags are enabled
        when: {layout: tree}
        run: [sh, "${script.node}", preflight, "${root}/releases/${release.version}/plugins", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
  backup:
    within: 15m
    estimate: 2s
    do:
      - title: export users, permissions, policies, exchanges and queues
        run: [sh, "${script.node}", definitions, "${backup.dir}/definitions.json"]
      - archive: {paths: ["${backup.dir}/definitions.json"], to: "${backup.dir}/rabbitmq.tar.zst"}
      - remove: {paths: ["${backup.dir}/definitions.json"]}
  drain:
    within: 15m
    estimate: 2s
    do:
      - title: close listeners and connections, and transfer the queue leaders
        run: [sh, "${script.node}", drain]
        until: [{run: [sh, "${script.node}", mode], expect: ['^maintenance$']}]
  stop:
    within: 10m
    estimate: 3s
    do:
      - title: stop the node
        run: [sh, "${script.node}", stop]
        until: [{run: [sh, "${script.node}", stopped]}]
        every: 250ms
  install:
    within: 15m
    estimate: 5s
    do:
      - when: {layout: compose}
        compose: {do: install}
      - when: {layout: package}
        package: {do: install, name: "${package}"}
      - when: {layout: tree}
        link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 30m
    estimate: 10s
    do:
      - title: on a replaced host, get the data
        run: [sh, "${script.setup}", restore, "${script.first-start}"]
        unless: [{run: [test, "!", -d, "${state.dir}/replaced-host"]}]
      - title: start the node
        run: [sh, "${script.node}", start]
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 30s
  # A restart ends maintenance mode, so this acts only on a node that was drained and not stopped.
  undrain:
    within: 2m
    estimate: 100ms
    do:
      - when: {compose: .+}
        compose: {do: unfence}
      - title: leave maintenance mode
        run: [sh, "${script.node}", revive]
        unless: [{run: [sh, "${script.node}", mode], expect: ['^regular$']}]
        until: [{run: [sh, "${script.node}", mode], expect: ['^regular$']}]
  finalize:
    within: 1h
    estimate: 5s
    do:
      - title: enable all stable feature flags
        run: [sh, "${script.node}", enable-flags]
        until: [{run: [sh, "${script.node}", flags-enabled]}]
        every: 1s
      - title: try to rebalance the queue leaders
        run: [sh, "${script.node}", try-rebalance]
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        when: {layout: tree}
        remove: {paths: ["${root}/releases"], keep: 3}
      - when: {layout: package}
        package: {do: clean, name: "${package}", keep: 3}
      - when: {layout: compose}
        compose: {do: clean}
      - remove: {paths: ["${state.dir}/staged"]}
scripts:
  server: {file: lib/server.sh}
  setup-lib: {file: lib/setup.sh}
  setup: {file: rabbitmq/setup.sh}
  first-start: {file: rabbitmq/first-start.sh}
  common: {file: rabbitmq/common.sh}
  discover: {file: rabbitmq/discover.sh}
  node: {file: rabbitmq/node.sh}
  configuration: {file: rabbitmq/configuration.sh}
  validate-erl: {file: rabbitmq/validate.erl}
  census-erl: {file: rabbitmq/census.erl}
  transient-erl: {file: rabbitmq/transient.erl}
  release-erl: {file: rabbitmq/release.erl}
