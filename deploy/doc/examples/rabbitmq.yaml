# RabbitMQ from Debian's packages, with the plugin rabbitmq_management. The guide "Write a recipe" explains every line.
format: 1
recipe: rabbitmq
about: Message broker; its nodes form a cluster, and each quorum queue lives on several of them.
version:
  detect:
    http: {get: "${api}/overview?columns=rabbitmq_version", headers: {Authorization: "${authorization}"}}
    capture: '"rabbitmq_version":"(?<version>\d+(\.\d+)+)"'
path:
  rule: direct
  stepping_stones:
    - {via: "3.9", to: ">=3.10"}
    - {via: "3.10", to: ">=3.11"}
    - {via: "3.11", to: ">=3.12"}
    - {via: "3.12", to: ">=3.13"}
    - {via: "3.13", to: ">=4.0"}
parameters:
  api: {default: "http://127.0.0.1:15672/api", about: The node's own management API.}
  authorization: {secret: true, about: "Authorization header for it, such as 'Basic cm90YTpzZWNyZXQ='; its user needs the tag monitoring."}
  amqp: {default: "127.0.0.1:5672", about: Where the node accepts clients.}
  erlang_node: {default: "rabbit@${node.name}", about: "The node's name in the cluster, as 'rabbitmqctl status' has it."}
  unit: {default: rabbitmq-server, about: The systemd unit.}
  data: {default: /var/lib/rabbitmq, about: Directory of RabbitMQ's data.}
  pid: {default: "${data}/mnesia/${erlang_node}.pid", about: File with the process id of the node.}
  root: {default: /var/lib/rota-rabbitmq, about: Where the packages of releases are kept.}
member: "${erlang_node}"
members:
  http: {get: "${api}/nodes?columns=name,running", headers: {Authorization: "${authorization}"}}
  each: '"name":"(?<member>[^"]+)","running":true'
quorum: majority
voters:
  http: {get: "${api}/nodes?columns=name", headers: {Authorization: "${authorization}"}}
  each: '"name":"(?<member>[^"]+)"'
health:
  - {tcp: "${amqp}"}
  - {http: {get: "${api}/health/checks/local-alarms", headers: {Authorization: "${authorization}"}}}
  - {http: {get: "${api}/health/checks/virtual-hosts", headers: {Authorization: "${authorization}"}}}
gate: {stable: 10s}
installed: "${root}/current"
phases:
  stage:
    within: 15m
    do:
      - fetch: artifact                     # a tar.gz of Debian packages
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  check:
    within: 1m
    do:
      - title: the node is a member, and has room
        wait: true
        until: [{members: {has: "${node.member}"}}, {free: "${data}", at_least: 200MB}]
        within: 20s
      - title: commands reach the node, too
        run: [rabbitmq-diagnostics, --quiet, check_running]
  backup:
    within: 5m
    do:
      - title: write users, permissions, exchanges and queues to a file
        run: [rabbitmqctl, --quiet, export_definitions, "${data}/rota-definitions.json"]
      - archive: {paths: ["${data}/rota-definitions.json"], to: "${backup.dir}/definitions.tar.gz"}
      - remove: {paths: ["${data}/rota-definitions.json"]}
  drain:
    within: 15m
    do:
      - title: every quorum queue keeps its majority without this node
        run: [rabbitmq-upgrade, --quiet, --timeout, "600", await_online_quorum_plus_one]
        unless: [{tcp: "${amqp}", open: false}]
      - title: close listeners and connections, and hand the queues over
        run: [rabbitmq-upgrade, --quiet, drain]
        unless: [{tcp: "${amqp}", open: false}]
        until: [{tcp: "${amqp}", open: false}]
  stop:
    within: 5m
    do:
      - service: {unit: "${unit}", do: stop}
        until: [{process: {pid: "${pid}", runs: false}}]
  install:
    within: 15m
    do:
      - title: install the packages
        run: [sh, -c, 'dpkg --force-confold --configure -a && exec apt-get install --yes --allow-downgrades -o Dpkg::Options::=--force-confold "$1"/*.deb', sh, "${root}/releases/${release.version}"]
        env: {DEBIAN_FRONTEND: noninteractive}
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 10m
    do:
      - service: {unit: "${unit}", do: start}
        until: [{version: "${release.version}"}, {members: {has: "${node.member}"}}]
        every: 250ms
  undrain:
    within: 2m
    do:
      - title: accept clients
        run: [rabbitmq-upgrade, --quiet, revive]
        unless: [{tcp: "${amqp}"}]
        until: [{tcp: "${amqp}"}]
  finalize:
    within: 5m
    do:
      - title: enable what all nodes can do now
        run: [rabbitmqctl, --quiet, enable_feature_flag, all]
  cleanup:
    within: 5m
    do:
      - remove: {paths: ["${root}/releases"], keep: 3}
