# Redis or Valkey with Sentinel, from Debian's packages. deploy/doc/products/redis.md explains each phase.
format: 1
recipe: redis
about: Redis or Valkey with one primary, and a server and a Sentinel on every host.
version:
  detect: {run: [sh, "${script.node}", version], capture: '^(?<version>\d\S*)$'}
path: {rule: direct, minimum: "7.0"}
# An older series can neither read the dump of a newer one nor replicate from it, so it needs a primary of its own series.
downgrade: {update: true, upgrade: until-last-drain}
evidence:
  - {tested: ["7.0.15", "8.0.2"], for: [soft]}
quorum: majority
# The replicas copy whatever the primary has loaded.
full_stop: {strategy: master-first}
parameters:
  # Discovered from the running server.
  flavour: {default: redis, about: "redis or valkey: the name in the packages, the units and /etc."}
  package: {default: redis-server, about: The package of the server.}
  member: {default: "${node.name}", about: The IP address by which Sentinel knows this server.}
  dump: {default: "", about: The server's dump file.}
  aof: {default: "", about: The directory of its append-only files.}
  # Optional.
  credentials: {secret: false, default: "", about: "File with the line USER:PASSWORD of an account that every server has."}
secrets:
  - {file: "${credentials}", each: ':(?<value>.+)$'}
  - {file: "/etc/${flavour}/${flavour}.conf", each: '^\s*(?:requirepass|masterauth|primaryauth)\s+["'']?(?<value>.+?)["'']?\s*$'}
  - {file: "/etc/${flavour}/sentinel.conf", each: '^\s*(?:requirepass|sentinel (?:auth-pass \S+|sentinel-pass))\s+["'']?(?<value>.+?)["'']?\s*$'}
environment:
  ROTA_FLAVOUR: "${flavour}"
  ROTA_MEMBER: "${member}"
  ROTA_CREDENTIALS: "${credentials}"
  ROTA_COMMON: "${script.common}"
  ROTA_SERVER: "${script.server}"
discover: {run: [sh, "${script.node}", discover], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.survey}"], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${member}"
members: {run: [sh, "${script.node}", members], each: '^(?<member>\S+)$'}
master: {run: [sh, "${script.node}", primary], capture: '^(?<member>\S+)$'}
health:
  - run: [sh, "${script.node}", health]
gate: {stable: 10s}
ok_to_stop:
  - run: [sh, "${script.node}", can-stop]
smoke:
  - title: read a key
    run: [sh, "${script.node}", smoke]
census: {title: redis, run: [sh, "${script.census}"]}
installed: "${state.dir}/current"
phases:
  stage:
    within: 15m
    estimate: 5s
    do:
      - package: {do: stage, name: "${package}"}
  drain:
    within: 10m
    estimate: 1s
    do:
      - title: hand the primary role over, if the server has it
        when: {hop.mode: soft} # in a full stop, the primary must stay the node that stops last
        run: [sh, "${script.node}", hand-over, "${release.version}"]
        until: [{run: [sh, "${script.node}", handed-over]}]
  stop:
    within: 15m
    estimate: 1s
    do:
      - title: stop the server and its Sentinel
        run: [sh, "${script.node}", stop, "${release.version}"]
        until: [{run: [sh, "${script.node}", stopped]}]
  install:
    within: 15m
    estimate: 5s
    do:
      - package: {do: install, name: "${package}"}
  start:
    within: 30m
    estimate: 2s
    do:
      - title: start the Sentinel and the server
        run: [sh, "${script.node}", start]
        log: "/var/log/${flavour}/${flavour}-server.log"
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        within: 30s
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - package: {do: clean, name: "${package}", keep: 3}
rollback:
  install:
    within: 15m
    estimate: 5s
    do:
      - title: set the files of a newer series aside
        run: [sh, "${script.node}", set-aside, "${release.version}", "${release.previous}", "${dump}", "${aof}"]
        env: {ROTA_REPLACE_LIB: "${script.replace-lib}", ROTA_REPLACED_DIR: "${replaced.dir}"}
      - package: {do: install, name: "${package}"}
scripts:
  replace-lib: {file: lib/replace.sh}
  server: {file: lib/server.sh}
  common: {file: redis/common.sh}
  survey: {file: redis/survey.sh}
  census: {file: redis/census.sh}
  node: {file: redis/node.sh}
