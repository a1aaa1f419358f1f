# Appcircle server on one host with Docker or Podman, driven through ac-self-hosted.sh. Its reset command deletes all data: never used.
format: 1
recipe: appcircle
about: Mobile build and release platform; one host, always stopped for an upgrade.
clustered: false
version:
  scheme: dotted
  series: 2                             # 3.29.3 to 3.29.4 is an update, 3.28 to 3.29 an upgrade
  detect:
    # The script knows its version also while no service runs.
    run: [sh, -c, './ac-self-hosted.sh -n "$0" check | grep -q "All services are running" && ./ac-self-hosted.sh -n "$0" version', "${project}"]
    dir: "${root}"
    capture: '(?i)version\D*(?<version>\d+(?:\.\d+)+)'
path:
  # Any release to any later one. The archive decides which images are pulled: an older one would go back without a word, so never.
  rule: direct
  stepping_stones:
    - via: "3.29.0"
      from: "<=3.28.3"
      to: ">=3.29.3"
      why: earlier data migrations must be complete before the identity service is upgraded
  banned:
    - {to: "3.13.0", why: it was never released for self-hosted servers}
    - {to: "3.19.0", why: it was never released for self-hosted servers}
    - {to: "3.20.0", why: it was never released for self-hosted servers}
    - {to: "3.23.0", why: it was never released for self-hosted servers}
    - {to: "3.24.0", why: it was never released for self-hosted servers}
    - {to: "3.26.0", why: it was never released for self-hosted servers}
    - {to: "3.27.0", why: it was never released for self-hosted servers}
    - {to: "3.27.1", why: it was never released for self-hosted servers}
    - {to: "3.28.0", why: it was never released for self-hosted servers}
    - {to: "3.28.1", why: it was never released for self-hosted servers}
    - {to: "3.29.1", why: it was never released for self-hosted servers}
    - {to: "3.29.2", why: it was never released for self-hosted servers}
    - {to: "3.29.5", why: it was never released for self-hosted servers}
    - {to: "3.29.7", why: it was never released for self-hosted servers}
procedure: full-stop
full_stop: {strategy: stop-all}
manual:
  - {what: "edit projects/PROJECT/global.yaml where the notes of the releases on the way ask for it: the services are configured anew from it; leave external.scheme as it is, since changing it takes a reset, which deletes all data"}
  - {when: {dmz: "yes"}, what: update the DMZ server together with this one}
  - {when: {proxy: "yes"}, what: "see that no_proxy names every service, also the new ones"}
  - {when: {snapshot: "no"}, what: "take a snapshot of the machine, or of the volumes of its containers: the backup has them only where the parameter snapshot names a program that saves them"}
  - {release: "3.14.0", due: installed, what: "migrate MinIO: './ac-self-hosted.sh -n PROJECT minio-migrate mnsd snsd' asks questions, and needs free space of half of the local volumes; to leave it as it is, write 'type: mnsd' below 'minio:' in global.yaml, and call export"}
  - {release: "3.18.0", what: "add the subdomain redis to DNS and to the certificate, open TCP 6379 to runners without HTTPS, and bring all runners to 1.7.0 or newer; those that are updated before the server need ASPNETCORE_SEND_BUILD_LOG_TO_REDIS and ASPNETCORE_WORKFLOW_UPDATES_DISABLED, both \"false\", in their appsettings.json until it is done"}
  - {release: "3.29.1", what: "the identity service is migrated, which cannot be reverted: without a snapshot there is no way back"}
parameters:
  root: {default: /opt/appcircle/appcircle-server, about: "Directory of ac-self-hosted.sh and projects; the archive is unpacked into it."}
  project: {about: "Name of the project, a directory in projects."}
  user: {default: appcircle, about: "User that runs the containers and may install packages by sudo without a password."}
  releases: {default: /var/lib/rota-appcircle/releases, about: Where releases are unpacked before they are installed.}
  saved: {default: /var/lib/rota-appcircle/saved, about: "Where volumes are put before they are archived, and a backup before it is put back."}
  engine: {default: "", about: "docker or podman, where both are installed: it knows whether the vault is healthy."}
  snapshot: {default: "", about: "Program that saves the volumes of the containers: it is called with take or restore, and a directory."}
user: "${user}"
health:
  # Its exit code says nothing.
  - {run: ["${root}/ac-self-hosted.sh", -n, "${project}", check], dir: "${root}", exit: any, expect: ['All services are running successfully\. Project name is ${project}'], reject: ['Services are not started']}
  # It does not look at the vault, without which nobody gets at the secrets.
  - {run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"], expect: ['^${project}[-_]vault[-_]\d+ .*\(healthy\)']}
installed: "${root}"
phases:
  stage:
    within: 1h
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
  check:
    within: 5m
    do:
      - title: the running release is as expected, and there is room
        wait: true
        until:
          - {version: "${release.previous}"}
          - {file: "${root}/projects/${project}/global.yaml"}
          - {free: "${root}", at_least: 10GB}
        every: 1s
        within: 1m
      # The archive decides which images are pulled, whatever its name says.
      - title: the archive is of that release
        run:
          - sh
          - -c
          - |
            work=$(mktemp -d) && trap 'rm -rf "$work"' EXIT || exit 1
            cp -a "$0/." "$work/" && mkdir -p "$work/projects" && cp -a "$1/projects/$2" "$work/projects/" || exit 1
            cd "$work" && ./ac-self-hosted.sh -n "$2" version
          - "${releases}/${release.version}"
          - "${root}"
          - "${project}"
        expect: ['(?i)version\D*${release.version}(?![.\d])']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: no automatic update comes in between
        run: [crontab, -l]
        exit: any
        reject: ['^[^#]*auto-update\.sh']
      - title: the vault is healthy
        run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"]
        expect: ['^${project}[-_]vault[-_]\d+ .*\(healthy\)']
      - title: all services run
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", check]
        dir: "${root}"
        exit: any
        expect: ['All services are running successfully\. Project name is ${project}']
        reject: ['Services are not started']
      - title: there is a place for what is saved
        run: [sh, -c, 'mkdir -p "$0" 2>/dev/null && [ -w "$0" ] || { echo "error: $(id -un) cannot write to $0: make it with install -d -o $(id -un) $0"; exit 1; }', "${saved}"]
      - title: packages can be installed without a password
        run: [sudo, -n, -l, "${root}/ac-self-hosted.sh"]
  backup:
    stopped: true                       # in a full stop; nothing is written after it that going back would lose
    within: 1h
    do:
      - title: save the volumes of the containers
        run: [sh, "${script.volumes}", take, "${snapshot}", "${saved}/volumes", ""]
      - title: archive projects and volumes
        archive: {paths: ["${root}/projects", "${root}/ac-self-hosted.sh", "${saved}/volumes"], to: "${backup.dir}/appcircle.tar.gz"}
      - remove: {paths: ["${saved}/volumes"]}
  stop:
    within: 15m
    do:
      - title: say which images run
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", version]
        dir: "${root}"
        exit: any
      - title: take the services down
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", down]
        dir: "${root}"
        # Not by the script, which a try that broke off may have left in half.
        until: [{run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"], reject: ['^${project}[-_]']}]
        every: 1s
        within: 10m
  install:
    within: 2h
    do:
      # Only what the archive brings is written over; the projects stay.
      - title: put the new release over the old one
        run: [cp, -a, "${releases}/${release.version}/.", "${root}/"]
      - title: install the packages it needs
        run: [sudo, -n, "${root}/ac-self-hosted.sh", -i]
        dir: "${root}"
        within: 30m
      - title: write the settings of the services
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", export]
        dir: "${root}"
        within: 10m
      - title: pull the images
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", upgrade]
        dir: "${root}"
        within: 1h
  start:
    within: 1h
    do:
      - title: bring the services up
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", up]
        dir: "${root}"
        until:
          - {run: ["${root}/ac-self-hosted.sh", -n, "${project}", check], dir: "${root}", exit: any, expect: ['All services are running successfully\. Project name is ${project}'], reject: ['Services are not started']}
          - {run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"], expect: ['^${project}[-_]vault[-_]\d+ .*\(healthy\)']}
        every: 5s
        within: 50m
  verify:
    within: 10m
    do:
      - title: the new release runs
        wait: true
        until: [{version: "${release.version}"}]
        every: 2s
        within: 5m
      - title: say which images run now
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", version]
        dir: "${root}"
        exit: any
  cleanup:
    within: 15m
    do:
      - remove: {paths: ["${releases}"], keep: 2}
rollback:
  restore:
    within: 12h
    do:
      - remove: {paths: ["${saved}/restored"]} # of a try before, which would take its room
      - title: unpack the backup
        restore: {from: "${backup.dir}/appcircle.tar.gz", to: "${saved}/restored"}
      - title: put the volumes of the containers back
        run: [sh, "${script.volumes}", restore, "${snapshot}", "${saved}/restored/volumes", "${saved}/volumes-are-back.${hop.id}"]
      - title: put the projects back
        run: [sh, -c, '[ -n "$0" ] && rm -rf "$0/projects.rota" && cp -a "$1/projects" "$0/projects.rota" && rm -rf "$0/projects" && mv "$0/projects.rota" "$0/projects"', "${root}", "${saved}/restored"]
      - title: write the settings of the services
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", export]
        dir: "${root}"
        within: 10m
      - remove: {paths: ["${saved}/restored", "${saved}/volumes-are-back.${hop.id}"]}
scripts:
  volumes: {file: appcircle/volumes.sh}
