format: 1
recipe: files
version: {detect: {run: [echo, "1.0"], capture: '(?<version>[0-9.]+)'}}
path: {rule: direct}
parameters:
  root: {about: Where everything is.}
members: {run: [echo, n1], each: '^(?<member>\S+)$'}
health: [{run: ["true"]}]
installed: "${root}/current"
phases:
  stage: {do: [{fetch: artifact}]}
  backup: {do: [{archive: {paths: ["${root}/product/data"], to: "${backup.dir}/backup.tar.zst"}}]}
  check: {do: [{run: [sh, -c, 'echo check >> "$0/runs"; echo the disk is full; exit 3', "${root}"]}]}
  stop: {do: [{run: [sh, -c, 'echo stop >> "$0/runs"', "${root}"]}]}
  start:
    do:
      - run: [sh, -c, 'echo start >> "$0/runs"', "${root}"]
      - {wait: true, until: [{file: "${root}/ready"}]}
      - run: [sh, -c, 'echo ready >> "$0/runs"', "${root}"]
