# Any service of a Docker Compose project on one host. Its data is its volumes, and those of its dependencies and of the project's databases.
format: 1
recipe: compose
about: Any service under Docker Compose; stopped, backed up and replaced by a new image.
clustered: false
version:
  detect: {run: [sh, "${script.rota-compose}", version, "${installed_version}"], capture: '^version=(?<version>.+)$'}
path: {rule: direct}
procedure: full-stop
# An image brings its own interpreter. A sentence that also names a server or an extension still needs an answer.
needless:
  - step: '(?is)(?!.*(postgres|mysql|mariadb|mongo|redis|elastic|docker|compose|kernel|plug-?in|module|extension|custom))(?=.*\b(python|node\.?js|php|ruby|java|jdk|golang|rust|perl|glibc)\b)(?=.*(support|requir|minimum|at least)).*'
    when: {runtime: image}
parameters:
  compose: {about: "The service, as PROJECT/SERVICE."}
  with: {default: auto, about: "Other services that hold its data, separated by spaces; they are stopped and backed up with it. auto: the project's databases and those in its depends_on. Or none."}
  skip: {default: "", about: "Paths in the containers that are not backed up or restored, separated by spaces."}
  restore_shared: {default: "", about: "Paths in the containers whose mounts are restored although other containers can write to them."}
  migrate: {default: "", about: "A command that migrates the data; it runs in a container of each new release, before that starts."}
  url: {default: "", about: "An address that answers with a status of 200 to 299 when the service works."}
  installed_version: {default: "", about: "The version of the first image, if neither its tag nor its label is one."}
compose: {with: "${with}", skip: "${skip}", restore_shared: "${restore_shared}", migrate: "${migrate}"}
environment: {ROTA_COMPOSE_URL: "${url}", ROTA_COMPOSE_CLOSES: "yes"}
health:
  - {compose: running}
smoke:
  - title: url
    when: {url: .+}
    http: {get: "${url}"}
census: {title: project, run: [sh, "${script.rota-compose}", census]}
installed: "${state.dir}"
phases:
  stage:
    within: 1h
    estimate: 30s
    do:
      - fetch: artifact
      - compose: {do: stage}
  check:
    within: 12h
    estimate: 5s
    do:
      - compose: {do: check}
        within: 1h
      - title: archive files before the stop
        archive: {paths: ["${state.dir}/compose/volumes/*"], to: "${backup.precopy}"}
    undo:
      - remove: {paths: ["${backup.precopy}"]}
  backup:
    stopped: true
    within: 12h
    estimate: 2s
    do:
      - compose: {do: volumes}
      - archive: {paths: ["${state.dir}/compose/volumes/*"], to: "${backup.dir}/volumes.tar.zst"}
  stop:
    within: 30m
    estimate: 5s
    do:
      - compose: {do: stop}
        until: [{compose: stopped}]
        every: 100ms
  install:
    within: 1h
    estimate: 1s
    do:
      - compose: {do: install}
  start:
    within: 1h
    estimate: 30s
    do:
      - compose: {do: start}
        until: [{compose: running}]
        alive: [{compose: alive}]
        stalled: 2m
        every: 100ms
        within: 15m
  # A new release is closed to clients up to here, so its failure can be rolled back without a loss.
  verify:
    within: 15m
    estimate: 500ms
    do:
      - compose: {do: open}
      - title: the address answers
        when: {url: .+}
        wait: true
        until: [{http: {get: "${url}"}}]
        alive: [{compose: alive}]
        stalled: 2m
        every: 500ms
        within: 10m
  undrain:
    estimate: 500ms
    do:
      - compose: {do: unfence}
  cleanup:
    estimate: 1s
    do:
      - compose: {do: clean}
rollback:
  restore:
    within: 12h
    estimate: 5s
    do:
      - remove: {paths: ["${backup.dir}/restored"]}
      - restore: {from: "${backup.dir}/volumes.tar.zst", to: "${backup.dir}/restored", against: ["${state.dir}/compose/volumes/*"]}
      # This is `compose: {do: restore}`. Naming replaced.dir says that the mounts are all the data, so no second backup is needed.
      - run: [sh, "${script.rota-compose}", restore, "${backup.dir}/restored"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
      - remove: {paths: ["${backup.dir}/restored"]}
