format: 1
recipe: vault
about: A store on Raft, with a leader; it works only while a majority of its members runs.
version:
  detect: {http: {get: "${url}/version"}, capture: '(?<version>[0-9.]+)'}
path: {rule: direct}
downgrade: true
parameters:
  url: {default: "http://127.0.0.1:8080"}
  root: {default: /opt/vault}
quorum: majority
members: {http: {get: "${url}/members"}, each: '(?<member>\S+)'}
master: {http: {get: "${url}/leader"}, capture: '(?<member>\S+)'}
health:
  - {http: {get: "${url}/ready"}}
installed: "${root}/current"
gate: {wait: 0s, stable: 2s, retry: 2m, every: 1s}
phases:
  backup:
    within: 20s
    do: [{archive: {paths: ["${root}/data"], to: "${backup.dir}/d.tar.gz"}}]
  drain:
    within: 20s
    do: [{http: {post: "${url}/drain"}}]
  stop:
    within: 20s
    do: [{http: {post: "${url}/stop"}}]
  install:
    within: 20s
    do: [{link: {path: "${root}/current", to: "${root}/${release.version}"}}]
  start:
    within: 30s
    do: [{http: {post: "${url}/start"}}]
  undrain:
    within: 20s
    do: [{http: {post: "${url}/undrain"}}]
