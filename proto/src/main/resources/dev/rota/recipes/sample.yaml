# A small, complete recipe. deploy/doc/reference/recipes.md explains each key.
format: 1
recipe: sample
about: The replicated key-value store that comes with Rota, for demonstrations and tests.
version:
  detect: {http: {get: "${url}/version"}, capture: '"version":"(?<version>[0-9.]+)"'}
path:
  rule: consecutive-for-soft            # neighbours in this list speak a common protocol, others do not
  releases: ["1.0", "1.1", "1.2", "2.0"]
full_stop: {strategy: stop-all}
parameters:
  root:     {default: /opt/sample, about: "The node's directory: releases, current, node.properties, data."}
  address:  {default: "127.0.0.1:7800", about: Host and port the node listens on.}
  url:      {default: "http://${address}", about: The same address as a URL.}
  balancer: {default: "http://127.0.0.1:7799", about: Admin address of the load balancer in front of the cluster.}
  ctl:      {default: "${root}/current/bin/samplectl", about: "The product's command line."}
  pid:      {default: "${root}/run/sample.pid", about: "The node's PID file."}
members:   {http: {get: "${url}/members"}, each: '^(?<member>\S+)$'}
replicas:  {http: {get: "${url}/replicas"}, each: '^(?<name>\S+) (?<value>\d+)$'}
health:
  - http: {get: "${url}/ready"}
test_drained: true
smoke:
  - title: read a key
    http: {get: "${url}/kv/rota-smoke", status: [200, 404]}
census:                                 # bash needs no curl, and starts faster than samplectl
  title: store
  run: [bash, -c, 'exec <>"/dev/tcp/$${0%:*}/$${0##*:}" && printf "GET /census HTTP/1.0\r\n\r\n" >&0 && sed "1,/^.$/d"', "${address}"]
  expect: [^keys=]
doctor: [room for another release, the node passes its self-check]
installed: "${root}/current"
while_stopped: [backup, drain]
phases:
  stage:
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  check:
    within: 30s
    do:
      - title: room for another release
        wait: true
        until: [{free: "${root}", at_least: 50MB}]
        within: 1s
      - title: the node passes its self-check
        run: ["${ctl}", "${root}", check]
  backup:
    within: 1m
    do:
      - title: write all entries to a file
        run: ["${ctl}", "${root}", backup, "${backup.dir}/entries.dump", "${hop.id}/${node.name}/backup"]
        unless: [{file: "${backup.dir}/entries.dump"}]
      - title: the file can be read
        run: ["${ctl}", "${root}", check-backup, "${backup.dir}/entries.dump"]
      - archive: {paths: ["${backup.dir}/entries.dump", "${root}/node.properties"], to: "${backup.dir}/backup.tar.zst"}
  drain:
    within: 30s
    do:
      - title: take the node out of the balancer
        http: {post: "${balancer}/drain?${node.member}"}
        unless: [{http: {get: "${balancer}/backends", expect: ['^${node.member} drained 0$']}}]
        until:  [{http: {get: "${balancer}/backends", expect: ['^${node.member} drained 0$']}}]
  leave:
    on: peer
    within: 1m
    do:
      - title: leave the cluster, which erases the node's data
        run: ["${ctl}", "${root}", leave, "${node.member}", "${hop.id}/${node.name}/leave"]
        unless: [{members: {lacks: "${node.member}"}}]
        until:  [{members: {lacks: "${node.member}"}}]
  stop:
    within: 30s
    do:
      - service: {stop: "${pid}"}
        unless: [{process: {pid: "${pid}", runs: false}}, {tcp: "${address}", open: false}]
        until:  [{process: {pid: "${pid}", runs: false}}, {tcp: "${address}", open: false}]
  install:
    within: 30s
    do:
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 30s
    do:
      - title: stop any process left by an earlier attempt
        service: {stop: "${pid}"}
        unless: [{version: "${release.version}"}]
      - service: {start: ["${root}/current/bin/sampled", "${root}"], pid: "${pid}", log: "${root}/log/sample.log", dir: "${root}"}
        unless: [{process: {pid: "${pid}", runs: true}}, {version: "${release.version}"}]
        until:  [{process: {pid: "${pid}", runs: true}}, {version: "${release.version}"}]
        alive:  [{process: {pid: "${pid}", runs: true}}]
        within: 20s
  join:
    within: 1m
    do:
      - title: join the cluster and copy everything from the peer
        run: ["${ctl}", "${root}", join, "${peer.member}", "${hop.id}/${node.name}/join"]
        unless: [{members: {has: "${peer.member}"}}]
        until:  [{members: {has: "${peer.member}"}}, {http: {get: "${url}/ready"}}]
  verify:
    within: 30s
    do:
      - title: the new release answers
        wait: true
        until: [{version: "${release.version}"}]
  undrain:
    within: 30s
    do:
      - title: return the node to the balancer
        http: {post: "${balancer}/undrain?${node.member}"}
        unless: [{http: {get: "${balancer}/backends", expect: ['^${node.member} up ']}}]
        until:  [{http: {get: "${balancer}/backends", expect: ['^${node.member} up ']}}]
  cleanup:
    within: 1m
    do:
      - remove: {paths: ["${root}/releases"], keep: 3}
rollback:
  restore:
    within: 1m
    estimate: 1s
    do:
      - title: unpack the backup
        restore: {from: "${backup.dir}/backup.tar.zst", to: "${root}/restored"}
      - title: replace all entries with those of the backup
        run: ["${ctl}", "${root}", restore, "${root}/restored/entries.dump", "${hop.id}/${node.name}/restore"]
      - title: remove the unpacked backup
        remove: {paths: ["${root}/restored"]}
setup:
  list: {run: [printf, '%s\n', "release=${root}", "file=${root}/node.properties", "data=${root}/data", "directory=${root}/run", "directory=${root}/log"]}
  prepare: {run: [touch, "${root}/data/store.log"]}
modules:
  list:
    http: {post: "${url}/admin/modules/list", body: "names=${module.names}\nartifact=${artifact.file}"}
    each: '^module (?<name>\S+) loaded=(?<loaded>\w*) installed=(?<installed>\w*) offered=(?<offered>\w*) change=(?<change>\w+) ?(?<detail>.*)$'
  phases:
    stage:
      within: 1m
      do:
        - fetch: artifact
    check:
      within: 30s
      do:
        - title: the modules can be loaded
          http: {post: "${url}/admin/modules/check", body: "names=${module.names}\nartifact=${artifact.file}"}
    install:
      within: 30s
      do:
        - title: install the new files and keep the old ones
          http: {post: "${url}/admin/modules/install", body: "names=${module.names}\nartifact=${artifact.file}\nkept=${root}/reloads/${rollout.id}"}
    reload:
      within: 30s
      do:
        - title: load the modules, all or none
          http: {post: "${url}/admin/modules/load", body: "names=${module.names}"}
    verify:
      within: 30s
      do:
        - title: the loaded modules match their files
          http: {post: "${url}/admin/modules/prove", body: "names=${module.names}\nartifact=${artifact.file}"}
    cleanup:
      within: 30s
      do:
        - remove: {paths: ["${root}/reloads"], keep: 3}
  rollback:
    install:
      within: 30s
      do:
        - title: restore the old files
          http: {post: "${url}/admin/modules/restore", body: "names=${module.names}\nkept=${root}/reloads/${rollout.id}"}
    reload:
      within: 30s
      do:
        - title: load the previous modules
          http: {post: "${url}/admin/modules/load-back", body: "names=${module.names}\nkept=${root}/reloads/${rollout.id}"}
    verify:
      within: 30s
      do:
        - title: the loaded modules match their files
          http: {post: "${url}/admin/modules/prove", body: "names=${module.names}"}
rehearsal:                              # deploy/doc/reference/recipe-rehearsal.md
  left_out: [the other members of the cluster]
  stage:
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${rehearsal.dir}/root/releases/${release.version}"}
  backup:
    do:
      - title: write all entries to a file
        run: ["${ctl}", "${root}", backup, "${backup.dir}/entries.dump", "${hop.id}/${node.name}/rehearsal"]
      - title: copy the configuration and the installed release
        run: [sh, -c, 'mkdir "$1/log" "$1/run" && cp -RH current "$1/installed" && cp node.properties "$1" && { [ ! -d fault ] || cp -R fault "$1"; }', sh, "${rehearsal.dir}/root"]
        dir: "${root}"
  drill:
    do:
      - title: copy the installed release, and take the rest from the backup
        run: [sh, -c, 'mkdir -p "$1/log" "$1/run" "$1/releases" && cp -RH current "$1/installed" && mv "$2/saved/node.properties" "$1" && mv "$2/saved/entries.dump" "$2"',
              sh, "${rehearsal.dir}/root", "${backup.dir}"]
        dir: "${root}"
  mounts: [{path: "${root}", from: "${rehearsal.dir}/root"}]
  restore:
    do:
      - run: [ln, -s, installed, "${root}/current"]
      - run: [ln, -s, ../installed, "${root}/releases/${release.previous}"]
      - title: name a second node
        run: [sh, -c, 'printf "\nnode.second=780 781\n" >> "$0"', "${root}/node.properties"]
      - title: load the entries
        run: ["${ctl}", "${root}", restore, "${backup.dir}/entries.dump"]
  schema: {run: ["${ctl}", "${root}", schema]}
  migrate:
    do:
      - run: [ln, -sfn, "releases/${release.version}", "${root}/current"]
      - title: rewrite the log, as the release does when it starts
        run: ["${ctl}", "${root}", migrate]
  start:
    do:
      - service: {start: ["${root}/current/bin/sampled", "${root}"], pid: /tmp/sample.pid, log: "${root}/log/sample.log", dir: "${root}"}
        until:  [{version: "${release.version}"}]
        alive:  [{process: {pid: /tmp/sample.pid, runs: true}}]
        within: 5m
  verify:
    do:
      - title: the copy serves
        wait: true
        until: [{http: {get: "${url}/ready"}}]
        within: 2m
  stop:
    do:
      - service: {stop: /tmp/sample.pid}
  previous:
    do:
      - run: [ln, -sfn, "releases/${release.previous}", "${root}/current"]
      - title: start ${release.previous}
        service: {start: ["${root}/current/bin/sampled", "${root}"], pid: /tmp/sample.pid, log: "${root}/log/sample.log", dir: "${root}"}
        until:  [{version: "${release.previous}"}, {http: {get: "${url}/ready"}}]
        alive:  [{process: {pid: /tmp/sample.pid, runs: true}}]
        within: 5m
      - {title: write a key, http: {post: "${url}/kv/rota-rehearsal", body: kept}}
      - {title: read it, http: {get: "${url}/kv/rota-rehearsal", expect: [^kept$]}}
  rows: {title: list the entries, run: ["${ctl}", "${root}", rows]}
  mixed:
    do:
      - title: set up the second node
        run: [sh, -c, 'mkdir /tmp/second && ln -s "$0" /tmp/second/current && sed "s/^name *=.*/name=second/" node.properties > /tmp/second/node.properties', "${root}/releases/${release.version}"]
        dir: "${root}"
      - title: start ${release.version} on it
        service: {start: [/tmp/second/current/bin/sampled, /tmp/second], pid: /tmp/second.pid, log: /tmp/second.log, dir: /tmp/second}
        until:  [{http: {get: "http://127.0.0.1:780/ready"}}]
        alive:  [{process: {pid: /tmp/second.pid, runs: true}}]
        within: 5m
      - title: join the old node
        run: [sh, -c, '"$0" /tmp/second join "$(sed -n "s/^name *= *//p" "$1")"', "${ctl}", "${root}/node.properties"]
        until: [{http: {get: "http://127.0.0.1:780/ready"}}, {http: {get: "${url}/ready"}}]
        within: 2m
      - {title: write through the old node, http: {post: "${url}/kv/rota-old", body: old}}
      - {title: write through the new node, http: {post: "http://127.0.0.1:780/kv/rota-new", body: new}}
      - {title: read through the old node, http: {get: "${url}/kv/rota-new", expect: [^new$]}}
      - {title: read through the new node, http: {get: "http://127.0.0.1:780/kv/rota-old", expect: [^old$]}}
