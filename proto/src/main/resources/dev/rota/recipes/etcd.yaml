# etcd from a package, a tree of releases, or binaries copied from a release tarball. deploy/doc/products/etcd.md explains each phase.
format: 1
recipe: etcd
about: Key-value store on Raft; a majority of its members must run.
version:
  detect: {run: [sh, "${script.member}", version], capture: '^[0-9a-f]+ (?<version>\d\S*) \d+ (true|false)$'}
  data: {run: [sh, "${script.member}", data-version], capture: '^data (?<version>[\d.]+)$'}
newest: "3.7"
path:
  rule: direct
  minimum: "3.3"
  stepping_stones:
    - {via: "3.4", to: ">=3.5", why: etcd is upgraded one minor version at a time.}
    - {via: "3.5", to: ">=3.6", why: etcd is upgraded one minor version at a time.}
    - {via: "3.6", to: ">=3.7", why: etcd is upgraded one minor version at a time.}
    - {via: "3.7", to: ">=3.8", why: etcd is upgraded one minor version at a time.}
  banned:
    - {from: ">=3.5 <3.5.32", to: ">=3.6", why: etcd 3.6 needs 3.5.32 or later on every member.}
    - {from: ">=3.6 <3.6.11", to: ">=3.7", why: etcd 3.7 needs 3.6.11 or later on every member.}
hazards:
  - {release: "3.5", when: {authentication: "yes"}, why: "changes the log entries of authentication, so etcd does not support a rolling upgrade with it"}
manual:
  - {when: {alarm: "yes"}, what: "clear etcd's alarms, or accept that the upgrade is verified without a single write ('etcdctl alarm list')"}
# The cluster keeps the old data format until its last member runs the new minor version. After that, the old one refuses the data.
downgrade: while-mixed
evidence:
  - {tested: ["3.3.15", "3.4.23"], for: [soft]}
  - {promised: "etcd's upgrade guides", for: [soft, rollback]}
quorum: majority
while_stopped: [check]
releases:
  sources:
    - {github: etcd-io/etcd, file: "etcd-v{version}-linux-{arch}.tar.gz", checksum: SHA256SUMS}
  notes: ["https://raw.githubusercontent.com/etcd-io/website/HEAD/content/en/docs/v{major}.{minor}/upgrades/upgrade_{major}_{minor}.md"]
parameters:
  # Discovered from the running member.
  layout: {default: tree, about: "How etcd is installed: package, tree, binary or compose."}
  package: {default: etcd-server, about: The package that contains etcd.}
  bin: {default: "${root}/current", about: Directory of etcd and etcdctl.}
  unit: {default: "", about: etcd's systemd unit; empty if it has none.}
  user: {default: "", about: The system user that etcd runs as.}
  member: {default: "${node.name}", about: The member's name in the cluster.}
  url: {default: "http://localhost:2379", about: The member's own client URL.}
  cacert: {default: "", about: File of the authority that signed the members' certificates.}
  cert: {default: "", about: File of the client certificate.}
  key: {default: "", about: File of the client certificate's key.}
  # Optional.
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE."}
  skip: {default: "", about: "Under Compose: paths outside the mounts that a new container may lose, separated by spaces."}
  credentials: {secret: false, default: "", about: "File with the line USER:PASSWORD, if etcd's authentication is enabled."}
  test_key: {default: "", about: "A prefix below which the smoke test may write one key for each node."}
  root: {default: /opt/etcd, about: "Layouts tree and binary: directory of the releases; ${root}/current points to the running one."}
  command: {default: "", about: "Without a unit: a program that runs etcd in the foreground."}
  pid: {default: "", about: "Without a unit: the file with etcd's process id."}
  log: {default: "", about: "Without a unit: the file for the output of the command."}
secrets:
  - {file: "${credentials}", each: ':(?<value>.+)$'}
compose: {images: '(^|/)etcd$', skip: "${skip}"}
environment:
  ROTA_STATE: "${state.dir}"
  ROTA_LAYOUT: "${layout}"
  ROTA_BIN: "${bin}"
  ROTA_UNIT: "${unit}"
  ROTA_USER: "${user}"
  ROTA_MEMBER: "${member}"
  ROTA_URL: "${url}"
  ROTA_CACERT: "${cacert}"
  ROTA_CERT: "${cert}"
  ROTA_KEY: "${key}"
  ROTA_CREDENTIALS: "${credentials}"
  ROTA_ROOT: "${root}"
  ROTA_COMMAND: "${command}"
  ROTA_PID: "${pid}"
  ROTA_LOG: "${log}"
  ROTA_COMMON: "${script.common}"
  ROTA_SERVER: "${script.server}"
  ROTA_SETUP_LIB: "${script.setup-lib}"
  ROTA_PACKAGE: "${package}"
  ROTA_INVOCATION: "${script.invocation}"
discover: {run: [sh, "${script.discover}"], each: '^(?<name>\w+)=(?<value>.*)$'}
survey: {run: [sh, "${script.member}", survey], each: '^(?<name>\w+)=(?<value>.*)$'}
member: "${member}"
members: {run: [sh, "${script.member}", members], each: '^[0-9a-f]+ (true|false) (?<member>.+)$'}
voters: {run: [sh, "${script.member}", voters], each: '^[0-9a-f]+ \S+ (?<member>.+)$'}
master: {run: [sh, "${script.member}", members], capture: '^[0-9a-f]+ true (?<member>.+)$'}
# A linearizable read, which a member answers only when it has a leader and has caught up.
health:
  - run: [sh, "${script.member}", health]
gate: {stable: 10s, retry: 5m}
smoke:
  - title: alarms
    run: [sh, "${script.member}", alarms]
  - title: write and read
    when: {test_key: .+}
    run: [sh, "${script.member}", round-trip, "${test_key}/${node.name}"]
census: {title: etcd, run: [sh, "${script.census}"]}
configuration:
  when: {layout: package|tree|binary}
  user: "${user}"
  list: {run: [sh, "${script.configuration}", list]}
  validate: {run: [sh, "${script.configuration}", validate, "${release.version}"]}
  status: {run: [sh, "${script.configuration}", status]}
  # etcd reads its certificates at each handshake, and everything else only when it starts.
  reload:
    within: 1m
    estimate: 100ms
    do:
      - title: let systemd read a restored unit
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
      - when: {layout: tree|binary}
        fetch: artifact
      - when: {layout: tree|binary, artifact.file: .+}
        unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
      - title: find the programs in the release
        when: {layout: tree|binary, artifact.file: .+}
        run: [sh, "${script.member}", flatten, "${root}/releases/${release.version}"]
      - when: {layout: compose}
        fetch: artifact
      - when: {layout: compose}
        compose: {do: stage}
  check:
    within: 10m
    estimate: 300ms
    do:
      - when: {layout: compose}
        compose: {do: check}
      - title: the peer certificates let the member rejoin
        when: {layout: package|tree|binary}
        run: [sh, "${script.configuration}", rejoins]
      - title: the release runs, and has the options and the API that the member uses
        when: {layout: compose}
        run: [sh, "${script.member}", preflight, staged, "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release runs, and has the options and the API that the member uses
        when: {layout: package, artifact.file: .+}
        run: [sh, "${script.member}", preflight, "${state.dir}/staged/usr/bin", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the release runs, and has the options and the API that the member uses
        when: {layout: tree|binary}
        run: [sh, "${script.member}", preflight, "${root}/releases/${release.version}", "${release.version}", "${release.previous}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
  backup:
    within: 1h
    estimate: 1s
    do:
      - title: save a snapshot and verify its checksum
        run: [sh, "${script.member}", snapshot, "${backup.dir}/snapshot.db"]
      - archive: {paths: ["${backup.dir}/snapshot.db"], to: "${backup.dir}/etcd.tar.zst"}
      - remove: {paths: ["${backup.dir}/snapshot.db"]}
  drain:
    within: 1m
    estimate: 200ms
    do:
      - title: the cluster version admits the release
        run: [sh, "${script.member}", admits, "${release.version}", "${release.previous}"]
      - title: transfer the leadership to another member
        run: [sh, "${script.member}", transfer-leadership, "${state.dir}/term"]
        until: [{run: [sh, "${script.member}", transferred, "${state.dir}/term"]}]
  stop:
    within: 5m
    estimate: 1s
    do:
      - title: stop the member
        run: [sh, "${script.member}", stop]
        until: [{run: [sh, "${script.member}", stopped]}]
  install:
    within: 15m
    estimate: 1s
    do:
      - when: {layout: compose}
        compose: {do: install}
      - when: {layout: package}
        package: {do: install, name: "${package}"}
      - when: {layout: binary}
        copy: {from: "${root}/releases/${release.version}/etcd", to: "${bin}/etcd"}
      - when: {layout: binary}
        copy: {from: "${root}/releases/${release.version}/etcdctl", to: "${bin}/etcdctl"}
      - when: {layout: binary}
        copy: {from: "${root}/releases/${release.version}/etcdutl", to: "${bin}/etcdutl"}
        unless: [{run: [test, "!", -e, "${root}/releases/${release.version}/etcdutl"]}]
      - when: {layout: tree|binary}
        link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 10m
    estimate: 2s
    do:
      - title: on a replaced host, get the data
        run: [sh, "${script.setup}", restore]
        unless: [{run: [test, "!", -d, "${state.dir}/replaced-host"]}]
      - title: start the member
        run: [sh, "${script.member}", start]
      - title: the expected release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 500ms
        within: 30s
  # The leadership is not returned, which would interrupt the clients once more.
  undrain:
    within: 1m
    estimate: 100ms
    do:
      - when: {compose: .+}
        compose: {do: unfence}
      - title: the member serves reads
        wait: true
        unless: [{run: [sh, "${script.member}", stopped]}]
        until: [{run: [sh, "${script.member}", health]}]
        every: 500ms
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        when: {layout: tree|binary}
        remove: {paths: ["${root}/releases"], keep: 3}
      - when: {layout: package}
        package: {do: clean, name: "${package}", keep: 3}
      - when: {layout: compose}
        compose: {do: clean}
      - remove: {paths: ["${state.dir}/staged"]}
      - title: no learner keeps the cluster version back
        run: [sh, "${script.member}", raised, "${release.version}", "${release.previous}"]
scripts:
  server: {file: lib/server.sh}
  setup-lib: {file: lib/setup.sh}
  setup: {file: etcd/setup.sh}
  invocation: {file: etcd/invocation.sh}
  common: {file: etcd/common.sh}
  discover: {file: etcd/discover.sh}
  configuration: {file: etcd/configuration.sh}
  census: {file: etcd/census.sh}
  member: {file: etcd/member.sh}
