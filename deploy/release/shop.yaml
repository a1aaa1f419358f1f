format: 1
recipe: shop
version: {detect: {run: [cat, "${root}/current/version"], capture: '(?<version>[0-9.]+)'}}
path: {rule: direct}
downgrade: true
parameters:
  root: {about: The node's directory.}
members: {run: [cat, "${root}/members"], each: '(?<member>\S+)'}
member: "${node.name}"
health: [{file: "${root}/members"}]
installed: "${root}/current"
gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}
phases:
  stage: {estimate: 10s, do: [{fetch: artifact}, {unpack: {from: "${artifact.file}", to: "${root}/${release.version}"}}]}
  backup: {estimate: 10s, do: [{archive: {paths: ["${root}/members"], to: "${backup.dir}/backup.tar.zst"}}]}
  stop: {estimate: 10s, do: [{run: [echo, stopped]}]}
  install: {estimate: 10s, do: [{link: {path: "${root}/current", to: "${root}/${release.version}"}}]}
  start: {estimate: 10s, do: [{run: [sh, -c, 'if [ -e "$0/fault" ]; then echo the port is taken; exit 1; fi', "${root}"]}]}
rehearsal:
  backup: {do: [{run: [cp, "${root}/members", "${backup.dir}/members"]}]}
  restore: {do: [{run: [cat, "${backup.dir}/members"]}]}
  start: {do: [{run: [echo, started]}]}
  stop: {do: [{run: [echo, stopped]}]}
