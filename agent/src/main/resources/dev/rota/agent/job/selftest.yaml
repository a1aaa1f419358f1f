# What the agent tries on its own host before it serves: every way of working on files, and a command, in a directory of its own.
format: 1
recipe: selftest
about: The agent's self-test of its host.
clustered: false
version: {detect: {run: ["true"], capture: '(?<version>.+)'}}
path: {rule: direct}
parameters:
  root: {about: The test's working directory.}
installed: "${root}/link"
health:
  - {file: "${root}"}
phases:
  backup:
    within: 1m
    do:
      - archive: {paths: ["${root}/plain"], to: "${root}/plain.tar.gz"}
      - remove: {paths: ["${root}/plain"]}
  stage:
    within: 1m
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/unpacked"}
      - copy: {from: "${root}/unpacked/plain/0/0", to: "${root}/copied"}
      - link: {path: "${root}/link", to: "${root}/unpacked"}
      - run: [sh, -c, "echo done"]
        expect: [done]
        until:
          - {file: "${root}/copied"}
          - {link: "${root}/link", to: "${root}/unpacked"}
          - {free: "${root}", at_least: 1MB}
          - {process: {command: "${root}/nothing-runs-here", runs: false}}
      - remove: {paths: ["${root}/unpacked"]}
