# Archives a directory, restores a backup or unpacks a release with `rota-agent try`; see ../reference/backups.md.
format: 1
recipe: files
about: Archives and unpacks files by hand.
clustered: false
version:
  detect: {run: [echo, "1.0"], capture: '(?<version>[0-9.]+)'}
path: {rule: direct}
parameters:
  archive: {about: The absolute path of the archive.}
  directory: {about: "The absolute path of the directory to archive, or to unpack into."}
health: [{run: ["true"]}]
installed: "${directory}"
phases:
  stage: {within: 12h, do: [{unpack: {from: "${archive}", to: "${directory}"}}]}
  backup: {within: 12h, do: [{archive: {paths: ["${directory}"], to: "${archive}"}}]}
  stop: {do: [{run: ["true"]}]}
  install: {do: [{run: ["true"]}]}
  restore: {within: 12h, do: [{restore: {from: "${archive}", to: "${directory}"}}]}
  start: {do: [{run: ["true"]}]}
