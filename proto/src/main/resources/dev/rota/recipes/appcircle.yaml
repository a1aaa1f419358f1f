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
newest: "3.31"
path:
  # Any release to any later one. The archive decides which images are pulled: an older one would silently downgrade.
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
  - {what: "edit projects/PROJECT/global.yaml as the release notes require: the services are configured from it; do not change external.scheme, which needs a reset that deletes all data"}
  - {when: {dmz: "yes"}, what: "stop the DMZ server with './ac-self-hosted-dmz.sh down': it is replaced after this one"}
  - {when: {dmz: "yes"}, due: end, what: "replace the DMZ server's directory with the new projects/PROJECT/export/dmz, then configure and start it as Appcircle's manual says: the public store is down until then"}
  - {when: {proxy: "yes"}, what: "check that no_proxy names every service, including new ones"}
  - {when: {snapshot: "no"}, what: "take a snapshot of the machine, or of the volumes of its containers: the backup has them only where the parameter snapshot names a program that saves them"}
  - {release: "3.14.0", due: installed, what: "migrate MinIO: './ac-self-hosted.sh -n PROJECT minio-migrate mnsd snsd' asks questions, and needs free space of half of the local volumes; to leave it as it is, write 'type: mnsd' below 'minio:' in global.yaml, and call export"}
  - {release: "3.18.0", what: "add the subdomain redis to DNS and to the certificate, open TCP 6379 to runners without HTTPS, and bring all runners to 1.7.0 or newer; those that are updated before the server need ASPNETCORE_SEND_BUILD_LOG_TO_REDIS and ASPNETCORE_WORKFLOW_UPDATES_DISABLED, both \"false\", in their appsettings.json until it is done"}
  - {release: "3.29.1", what: "the identity service is migrated, which cannot be reverted: without a snapshot rollback is impossible"}
parameters:
  root: {default: /opt/appcircle/appcircle-server, about: "Directory of ac-self-hosted.sh and projects; the archive is unpacked into it."}
  project: {about: "Name of the project, a directory in projects."}
  user: {default: appcircle, about: "User that runs the containers and may install packages by sudo without a password."}
  releases: {default: /var/lib/rota-appcircle/releases, about: Where releases are unpacked before they are installed.}
  saved: {default: /var/lib/rota-appcircle/saved, about: "Working directory for saved volumes and unpacked backups."}
  engine: {default: "", about: "docker or podman, if both are installed."}
  snapshot: {default: "", about: "Program that saves the volumes of the containers: it is called with take or restore, and a directory."}
  images: {default: "", about: "For a host without a registry: a directory with each release's offline images in a sub-directory named after its version."}
  page: {default: "", about: "Address of the login page; empty: the subdomain of webApp, by default my, below external.mainDomain in global.yaml."}
user: "${user}"
survey: {run: [sh, "${script.volumes}", inventory, "${snapshot}", "${root}/projects", ""], each: '^(?<name>\w+)=(?<value>.*)$'}
health:
  # Its exit code is undocumented.
  - {run: ["${root}/ac-self-hosted.sh", -n, "${project}", check], dir: "${root}", exit: any, expect: ['All services are running successfully\. Project name is ${project}'], reject: ['Services are not started']}
  # That check ignores the vault, which holds the secrets.
  - {run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"], expect: ['^${project}[-_]vault[-_]\d+ .*\(healthy\)']}
smoke:
  - title: login page
    run: [sh, "${script.page}", works, "${root}/projects/${project}/global.yaml", "${page}"]
census: {title: project, run: [sh, "${script.census}", "${project}", "${engine}"]}
doctor:
  - the running release and the free space are as expected
  - no automatic update is scheduled
  - the working directory is writable
  - packages can be installed without a password
installed: "${root}"
while_stopped: refuse
phases:
  stage:
    within: 1h
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
  check:
    within: 5m
    do:
      - title: the running release and the free space are as expected
        wait: true
        until:
          - {version: "${release.previous}"}
          - {file: "${root}/projects/${project}/global.yaml"}
          - {free: "${root}", at_least: 10GB}
        every: 1s
        within: 1m
      # The archive decides which images are pulled, whatever its name says.
      - title: the archive has the expected version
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
        expect: ['(?i)version\D*${release.version}(\.0)*(?![.\d])']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: no automatic update is scheduled
        run:
          - sh
          - -c
          - |
            command -v crontab >/dev/null || exit 0
            table=$(LC_ALL=C crontab -l 2>&1)
            code=$?
            printf '%s\n' "$table"
            case $table in "no crontab for "* | *"not allowed to use"*) ;; *) exit $code ;; esac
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
      - title: the login page is reachable
        run: [sh, "${script.page}", reachable, "${root}/projects/${project}/global.yaml", "${page}"]
      - title: podman-compose is new enough
        run: [sh, "${script.podman}", "${release.version}", "${engine}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the registry answers
        when: {images: ""}
        run: [sh, "${script.images}", registry, "${root}/projects/${project}/global.yaml", "${engine}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the offline images are present
        when: {images: .+}
        run: [sh, "${script.images}", present, "${images}/${release.version}", "${root}"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the working directory is writable
        run: [sh, -c, 'mkdir -p "$0" 2>/dev/null && [ -w "$0" ] || { echo "error: $(id -un) cannot write to $0; create it with install -d -o $(id -un) $0"; exit 1; }', "${saved}"]
      - title: packages can be installed without a password
        when: {images: ""}
        run: [sudo, -n, -l, "${root}/ac-self-hosted.sh"]
  backup:
    stopped: true                       # so that the backup misses no write
    within: 1h
    do:
      - title: save the volumes of the containers
        run: [sh, "${script.volumes}", take, "${snapshot}", "${saved}/volumes", ""]
        env: {ROTA_RESTORE: "${hop.restore}", ROTA_ENGINE: "${engine}", ROTA_PROJECT: "${project}"}
      - title: archive projects and volumes
        archive: {paths: ["${root}/projects", "${root}/ac-self-hosted.sh", "${saved}/volumes"], to: "${backup.dir}/appcircle.tar.zst"}
      - remove: {paths: ["${saved}/volumes"]}
  stop:
    within: 15m
    do:
      - title: record the running images
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", version]
        dir: "${root}"
        exit: any
      - title: stop the services
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", down]
        dir: "${root}"
        # Asks the engine, because an interrupted installation may have truncated the script.
        until: [{run: [sh, -c, 'engine=$0; [ -n "$engine" ] || engine=$(command -v docker || command -v podman); exec "$engine" ps --format "$1"', "${engine}", "{{.Names}} {{.Status}}"], reject: ['^${project}[-_]']}]
        every: 1s
        within: 10m
  install:
    within: 2h
    do:
      # The projects are kept.
      - title: copy the new release over the old one
        run: [cp, -a, "${releases}/${release.version}/.", "${root}/"]
      # The vendor's offline upgrade installs none.
      - title: install the packages it needs
        when: {images: ""}
        run: [sudo, -n, "${root}/ac-self-hosted.sh", -i]
        dir: "${root}"
        within: 30m
      - title: write the settings of the services
        run: [sh, "${script.export}", "${root}", "${project}"]
        dir: "${root}"
        within: 10m
      - title: pull the images
        when: {images: ""}
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", upgrade]
        dir: "${root}"
        within: 1h
      - when: {images: .+}
        link: {path: "${root}/container-images", to: "${images}/${release.version}"}
      - title: load the offline images
        when: {images: .+}
        run: ["${root}/ac-self-hosted.sh", -n, "${project}", load]
        dir: "${root}"
        within: 1h
  start:
    within: 1h
    do:
      - title: start the services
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
      - title: the login page works
        wait: true
        until: [{run: [sh, "${script.page}", works, "${root}/projects/${project}/global.yaml", "${page}"]}]
        every: 2s
        within: 4m
      - title: record the new images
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
      - remove: {paths: ["${saved}/restored"]} # left by an earlier attempt
      - title: unpack the backup
        restore: {from: "${backup.dir}/appcircle.tar.zst", to: "${saved}/restored"}
      - title: restore the volumes of the containers
        run: [sh, "${script.volumes}", restore, "${snapshot}", "${saved}/restored/volumes", "${saved}/volumes-are-back.${hop.id}"]
      - title: restore the projects
        run: [sh, -c, '. "$0" && [ -n "$2" ] && replace_path "$1/projects" "$2/projects"', "${script.replace-lib}", "${saved}/restored", "${root}"]
      - title: write the settings of the services
        run: [sh, "${script.export}", "${root}", "${project}"]
        dir: "${root}"
        within: 10m
      - remove: {paths: ["${saved}/restored", "${saved}/volumes-are-back.${hop.id}"]}
setup:
  list: {run: [sh, "${script.setup}", list, "${root}", "${project}", "${user}", "${engine}", "${snapshot}", "${saved}", "${images}"]}
  prepare: {run: [sh, "${script.setup}", prepare, "${root}", "${project}", "${user}", "${engine}", "${snapshot}", "${saved}", "${images}"]}
scripts:
  setup: {file: appcircle/setup.sh}
  replace-lib: {file: lib/replace.sh}
  census: {file: appcircle/census.sh}
  export: {file: appcircle/export.sh}
  podman: {file: appcircle/podman.sh}
  images: {file: appcircle/images.sh}
  page: {file: appcircle/page.sh}
  volumes: {file: appcircle/volumes.sh}
