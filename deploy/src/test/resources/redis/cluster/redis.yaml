# A sharded Redis Cluster.
format: 1
recipe: redis
about: Shards of one primary and its replicas.
version:
  detect: {run: ["${cli}", -h, "${ip}", -p, "${port}", info, server], capture: '^redis_version:(?<version>[0-9.]+)'}
path: {rule: direct}
downgrade: true
parameters:
  root: {about: "Directory of the releases and of data/redis.conf."}
  ip: {about: Address of this node.}
  port: {about: Port of every node.}
  cli: {default: "${root}/current/bin/redis-cli", about: The client.}
environment: {CLI: "${cli}", IP: "${ip}", PORT: "${port}"}
member: "${ip}"
members: {run: ["${cli}", -h, "${ip}", -p, "${port}", cluster, nodes], each: '^\w+ (?<member>[0-9.]+):\S+ (myself,)?(master|slave) .* connected'}
master: {run: [sh, "${script.ctl}", primary], capture: '^(?<member>[0-9.]+)$'}
shard: {run: ["${cli}", -h, "${ip}", -p, "${port}", cluster, myshardid], capture: '^(?<shard>[0-9a-f]{8})'}
ok_to_stop:
  - {run: [sh, "${script.ctl}", spare]}
health:
  - {run: ["${cli}", -h, "${ip}", -p, "${port}", cluster, info], expect: ['^cluster_state:ok']}
  - {run: ["${cli}", -h, "${ip}", -p, "${port}", info, replication], expect: ['^(role:master|master_link_status:up)']}
installed: "${root}/current"
gate: {stable: 2s, retry: 30s, every: 1s}
scripts:
  ctl: |
    at() { h=$1; shift; timeout 3 "$CLI" -h "$h" -p "$PORT" "$@" | tr -d '\r'; }
    replica() { at "$IP" info replication | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*state=online.*/\1/p' | head -1 | grep .; }
    case $1 in
    primary) at "$IP" info replication | sed -n "s/^master_host://p; s/^role:master/$IP/p" ;;
    spare) at "$IP" role | head -1 | grep slave || replica || { echo "its shard has no replica online"; exit 1; } ;;
    handover) at "$(replica)" cluster failover | grep OK ;;
    esac
phases:
  stage:
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  drain:
    within: 1m
    do:
      - run: [sh, "${script.ctl}", handover]
        unless: [{run: ["${cli}", -h, "${ip}", -p, "${port}", role], expect: ['\Aslave']}]
        until: [{run: ["${cli}", -h, "${ip}", -p, "${port}", role], expect: ['\Aslave']}]
  stop:
    do:
      - service: {stop: "${root}/data/redis.pid"}
        until: [{tcp: "${ip}:${port}", open: false}]
  install:
    do:
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 1m
    do:
      - service: {start: ["${root}/current/bin/redis-server", "${root}/data/redis.conf"], pid: "${root}/data/redis.pid", log: "${root}/log"}
        until: [{version: "${release.version}"}]
        alive: [{process: {pid: "${root}/data/redis.pid", runs: true}}]
