# Redis with Sentinel: every host runs one redis-server and one Sentinel, from the same release. A failover has nothing to undo,
# so there is no undrain.
format: 1
recipe: redis
about: One primary, its replicas, and a Sentinel on each host.
version:
  detect: {run: ["${cli}", -h, "${ip}", -p, "${port}", info, server], capture: '^redis_version:(?<version>[0-9.]+)'}
path: {rule: direct}
downgrade: true
parameters:
  root: {default: /opt/redis, about: Directory of the releases.}
  data: {default: "${root}/data", about: Directory with redis.conf and sentinel.conf.}
  ip: {about: The address that Sentinel knows this host by.}
  port: {default: "6379", about: Port of Redis.}
  sentinel: {default: "26379", about: Port of Sentinel.}
  group: {default: mymaster, about: Name of the primary in Sentinel.}
  cli: {default: "${root}/current/bin/redis-cli", about: The client.}
environment: {CLI: "${cli}", IP: "${ip}", PORT: "${port}", SENTINEL: "${sentinel}", GROUP: "${group}"}
member: "${ip}"
members: {run: [sh, "${script.ctl}", members], each: '^(?<member>\S+)$'}
master: {run: [sh, "${script.ctl}", primary], capture: '^(?<member>\S+)$'}
quorum: majority
ok_to_stop:
  - {run: [sh, "${script.ctl}", spare]}
health:
  - {run: ["${cli}", -h, "${ip}", -p, "${port}", info, replication], expect: ['^(role:master|master_link_status:up)']}
  - {run: ["${cli}", -h, "${ip}", -p, "${sentinel}", sentinel, ckquorum, "${group}"], expect: ['^OK']}
installed: "${root}/current"
# A Sentinel reads each server's role every 10 s. If a second failover comes sooner, it may turn the new primary back into a replica.
gate: {stable: 11s, retry: 40s, every: 1s}
scripts:
  ctl: |
    at() { h=$1; shift; timeout 3 "$CLI" -h "$h" -p "$PORT" "$@" | tr -d '\r'; }
    sen() { timeout 3 "$CLI" -h "$IP" -p "$SENTINEL" sentinel "$@"; }
    primary() { sen get-master-addr-by-name "$GROUP" | head -1 | grep .; }
    case $1 in
    primary) primary ;;
    members) p=$(primary) || exit 1; echo "$p"; at "$p" info replication | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*state=online.*/\1/p' ;;
    spare) # another replica is online and at most 1 s behind
      p=$(primary) || exit 1
      at "$p" info replication | grep -v "ip=$IP," | grep -E 'state=online,.*lag=[01](,|$)' || { echo "no other replica is in sync"; exit 1; } ;;
    handover) # hold writes, so that the failover loses none
      at "$IP" client pause 8000 write; sleep 0.3
      sen failover "$GROUP" | grep OK || { at "$IP" client unpause; exit 1; }
      while [ "$(primary)" = "$IP" ]; do sleep 0.1; done
      at "$IP" replicaof "$(primary)" "$PORT"; at "$IP" config rewrite; at "$IP" client kill type normal; at "$IP" client unpause ;;
    esac
phases:
  stage:
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  drain:
    within: 1m
    do:
      - title: hand the primary role over
        run: [sh, "${script.ctl}", handover]
        unless: [{run: ["${cli}", -h, "${ip}", -p, "${port}", role], expect: ['\Aslave']}]
        until: [{run: ["${cli}", -h, "${ip}", -p, "${port}", role], expect: ['\Aslave']}]
  stop:
    within: 2m
    do:
      - service: {stop: "${data}/redis.pid"}
        until: [{tcp: "${ip}:${port}", open: false}]
      - service: {stop: "${data}/sentinel.pid"}
        until: [{tcp: "${ip}:${sentinel}", open: false}]
  install:
    do:
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 1m
    do:
      - service: {start: ["${root}/current/bin/redis-server", "${data}/sentinel.conf", --sentinel], pid: "${data}/sentinel.pid", log: "${data}/sentinel.log"}
        until: [{tcp: "${ip}:${sentinel}"}]
        alive: [{process: {pid: "${data}/sentinel.pid", runs: true}}]
      - service: {start: ["${root}/current/bin/redis-server", "${data}/redis.conf"], pid: "${data}/redis.pid", log: "${data}/redis.log"}
        until: [{version: "${release.version}"}]
        alive: [{process: {pid: "${data}/redis.pid", runs: true}}]
  cleanup:
    do:
      - remove: {paths: ["${root}/releases"], keep: 3}
