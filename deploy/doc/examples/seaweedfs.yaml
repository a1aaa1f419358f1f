# SeaweedFS from its release archives. Each role runs as the unit weed-ROLE, which starts ${root}/current/weed.
# The filers' haproxy needs these lines, which make a request wait for up to a minute while all filers are drained:
#   retries 60
#   option redispatch 1
#   server waiting 127.0.0.1:9 backup
format: 1
recipe: seaweedfs
about: Masters, volume servers and filers of SeaweedFS.
version:
  detect: {http: {get: "http://${ip}:9333/ui/index.html"}, capture: 'GB (?<version>\d+\.\d+)'}
path: {rule: direct}
downgrade: true
parameters:
  root: {default: "/opt/weed/${role}", about: Directory of this node's releases.}
  ip: {about: The address that the server listens on.}
  haproxy: {default: "", about: "Admin socket of the filers' haproxy, as host:port."}
  sample: {default: "", about: Path of a stored file that the smoke test reads.}
roles:
  - name: master
    quorum: majority
    voters: {run: [sh, "${script.masters}", "${ip}", all], each: '^(?<member>\S+)$'}
    members: {run: [sh, "${script.masters}", "${ip}", running], each: '^(?<member>\S+)$'}
    master: {http: {get: "http://${ip}:9333/cluster/status"}, capture: '"Leader":"(?<member>[0-9.]+):'}
    health: [{http: {get: "http://${ip}:9333/cluster/status", expect: ['"Leader":"\d']}}]
  - name: volume
    max_unavailable: 1 # each volume has two copies
    detect: {http: {get: "http://${ip}:8080/status"}, capture: 'GB (?<version>\d+\.\d+)'}
    health: [{http: {get: "http://${ip}:8080/healthz"}}]
  - name: filer
    detect: {http: {get: "http://${ip}:8888/"}, capture: 'GB (?<version>\d+\.\d+)'}
    health: [{http: {get: "http://${ip}:8888/healthz"}}]
member: "${ip}"
smoke:
  - {title: a stored file, when: {role: filer, sample: .+}, http: {get: "http://${ip}:8888${sample}"}}
installed: "${root}/current"
gate: {stable: 10s}
phases:
  check:
    do:
      # With the default Raft, two masters that were upgraded to 4.18 elect no leader while the third is down.
      - when: {role: master}
        title: the master runs with -raftHashicorp
        run: [sh, -c, "systemctl cat weed-master | grep -q raftHashicorp"]
  stage:
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  drain:
    do:
      - when: {role: filer, haproxy: .+}
        proxy: {haproxy: "${haproxy}", backend: filers, server: "${ip}", do: drain}
  stop:
    do:
      - when: {role: master, haproxy: .+}
        run: [bash, "${script.handover}", "${ip}", "${haproxy}"]
      - service: {unit: "weed-${role}", do: stop}
        until: [{run: [systemctl, is-active, "weed-${role}"], exit: [3]}]
  install:
    do:
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    do:
      - service: {unit: "weed-${role}", do: start}
        until: [{version: "${release.version}"}]
  undrain:
    do:
      - when: {role: filer, haproxy: .+}
        proxy: {haproxy: "${haproxy}", backend: filers, server: "${ip}", do: ready}
scripts:
  masters: |
    status() { curl -fsS -m 2 "http://$1:9333/cluster/status"; }
    own=$(status "$1") || exit 1
    for master in "$1" $(echo "$own" | grep -o '[0-9.]*:9333' | cut -d: -f1); do
      if [ "$2" = all ] || status "$master" > /dev/null 2>&1; then echo "$master"; fi
    done
  handover: |
    # A new leader refuses writes for 15 s, and filers of 4.09 do not retry. Requests wait in haproxy meanwhile.
    set -e
    status=$(curl -fsS -m 2 "http://$1:9333/cluster/status") || exit 0
    [[ $status == *'"IsLeader":true'* ]] || exit 0
    peer=$(grep -o '[0-9.]*:9333' <<< "$status" | grep -vxF "$1:9333" | head -n 1)
    socket=/dev/tcp/${2/://}
    haproxy() { { echo "$1" >&3; cat <&3; } 3<> "$socket"; }
    servers=$(haproxy 'show stat filers 4 -1')
    grep -q '^filers,waiting,' <<< "$servers" || { echo "haproxy has no server filers/waiting"; exit 1; }
    filers() { for name in $(awk -F, '$18 == "UP" { print $2 }' <<< "$servers"); do haproxy "set server filers/$name state $1"; done; }
    trap 'filers ready' EXIT
    filers drain
    sleep 2
    systemctl stop weed-master
    until curl -fsSL -m 2 "http://$peer/dir/assign" | grep -q '"fid"'; do
      [ $SECONDS -lt 50 ]
      sleep 1
    done
