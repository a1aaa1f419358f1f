# Nextcloud, one or several app servers behind a balancer, installed from its archive and driven through occ. There is no way to
# upgrade it node by node: maintenance mode and the installed version are settings of each app server, the database is shared.
format: 1
recipe: nextcloud
about: File sharing and collaboration; always stopped for an upgrade.
clustered: false
version:
  scheme: dotted
  series: 1                             # 18.0.5 to 18.0.11 is an update, 18 to 19 an upgrade
  detect:
    # The running version: occ also answers for a stopped server, and PHP may have cached older code.
    http: {get: "${url}/status.php"}
    capture: '"versionstring": ?"(?<version>\d+(?:\.\d+)+)"'
path:
  # The newest release of the installed major first, then that of each major in turn; a downgrade is never possible.
  rule: every-major
  minimum: "9"
procedure: full-stop
full_stop: {strategy: stop-all}
# In the order of the releases; Apache takes what it needs from the installation's .htaccess.
manual:
  - {release: "13", when: {web_server: nginx}, what: "remove the header X-Frame-Options from nginx's configuration: Nextcloud sends it itself"}
  - {release: "26", when: {web_server: nginx}, what: "compare nginx's configuration with the one in Nextcloud's manual, which has changed"}
  - {release: "28", when: {web_server: nginx}, what: "configure nginx to serve files that end in .mjs (as text/javascript), .ogg and .flac as static files"}
  - {release: "30", when: {web_server: nginx}, what: "configure nginx to serve files that end in .webp as static files"}
  - {release: "32", when: {web_server: nginx}, what: "remove the header X-XSS-Protection from nginx's configuration"}
  - {release: "33", when: {app_servers: several}, what: "give every app server a unique serverid, 0 to 1023, in its config.php; if they share that file, set the variable NC_serverid for both the web server and occ"}
parameters:
  root: {default: /var/www/nextcloud, about: The installation; its archive contains a directory nextcloud.}
  user: {default: www-data, about: "Owner of config/config.php; occ must run as this user."}
  php: {default: php, about: The command-line PHP program.}
  url: {default: "http://127.0.0.1", about: "The address at which this node answers status.php without a redirect, with the sub-directory if there is one."}
  web: {default: apache2, about: "The systemd unit that runs PHP for the web: apache2, or php8.2-fpm. Its restart clears the code cache."}
  data: {default: "${root}/data", about: "Directory of the users' files; the path of the directory config leaves them out of the backup."}
  database: {default: mysql, about: "mysql (also MariaDB), pgsql, or sqlite (one app server only)."}
  database_name: {default: nextcloud, about: "What to dump: for MySQL a name, for PostgreSQL a connection string without the password, such as 'host=127.0.0.1 user=nextcloud dbname=nextcloud', for SQLite the file."}
  database_password: {secret: false, default: "${root}/config/rota-dump.secret", about: "Option file of MySQL (a section [client] with user and password), or password file of PostgreSQL."}
  keep_apps: {default: "", about: "Third-party apps that stay enabled during an upgrade, separated by spaces, such as an authentication app."}
  releases: {default: "/var/lib/rota-nextcloud/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "/var/lib/rota-nextcloud/reloads", about: "Where apps and backups are unpacked and copied; not shared with other nodes, and writable for the owner."}
  dump: {default: "${reloads}/rota-dump", about: "Where the database is dumped to; app servers must not share it."}
secrets:
  - {file: "${database_password}", each: '^(?:(?:[^\\:\n]|\\.)*+:){4}(?<value>.+)$'}
  - {file: "${database_password}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${root}/config/config.php", each: '(?:password|passwordsalt|secret)["''] *=> *(["''])(?<value>(?:\\.|(?!\1).)++)\1'}
user: "${user}"
environment:
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
  ROTA_RESTORE_LIB: "${script.restore-lib}"
health:
  # Health must hold in maintenance mode, so undrain checks the login page.
  - {http: {get: "${url}/status.php", expect: ['"installed": ?true']}}
installed: "${root}/updater"            # Nextcloud's own updater refuses to work beside unknown files
survey:
  run: [sh, "${script.survey}", "${php}", "${root}", "${url}", "${script.login-probe}", "${script.web-config}",
        "${script.installation}", survey, Nextcloud, "${root}", config/config.php, "apache2|httpd|php-fpm", /usr/src/nextcloud/version.php]
  each: '^(?<name>\w+)=(?<value>.*)$'
while_stopped: refuse                   # later phases rely on what check and drain record
phases:
  stage:
    within: 30m
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
  check:
    within: 1h                          # to add up many files
    estimate: 30s
    do:
      - title: the installation is not a container or a snap
        run: [sh, "${script.installation}", check, Nextcloud, "${root}", config/config.php, "apache2|httpd|php-fpm", /usr/src/nextcloud/version.php]
      - title: the expected release runs, and there is enough disk space
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${root}", at_least: 1GB}
        within: 30s
      - title: there is room for the backup
        wait: true
        until: [{backup_fits: ["${root}/config", "${root}/themes", "${root}/apps", "${data}"]}]
        within: 1s
      - title: occ runs as the owner of the configuration
        run:
          - sh
          - -c
          - |
            owner=$(stat -L -c %U "$0/config/config.php") && [ "$owner" = "$(id -un)" ] ||
              { echo "error: $0/config/config.php belongs to $owner, and occ would run as $(id -un): set the parameter user"; exit 1; }
          - "${root}"
      # Maintenance mode that was on before stays on after the upgrade. It may be on before a rollback.
      - title: maintenance mode is off, and no upgrade is pending
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"]
        expect: [^maintenance off$, ^no upgrade pending$]
        unless: [{run: ["${php}", -r, 'exit((int) version_compare($argv[1], $argv[2], ">"));', --, "${release.version}", "${release.previous}"]}]
      - title: the new release accepts the installed one
        run:
          - "${php}"
          - -r
          - |
            include $argv[1];
            $from = implode('.', array_slice(explode('.', "$argv[2].0"), 0, 2));
            $accepted = $OC_VersionCanBeUpgradedFrom['nextcloud'] ?? [];
            $same = explode('.', $argv[2])[0] == $OC_Version[0];
            if ($accepted && !$same && !isset($accepted[$from])) {
              echo "this release cannot upgrade from $from, only from " . implode(', ', array_keys($accepted)), "\n";
              exit(1);
            }
          - --
          - "${releases}/${release.version}/nextcloud/version.php"
          - "${release.previous}"
        unless: [{run: ["${php}", -r, 'exit((int) version_compare($argv[1], $argv[2], ">"));', --, "${release.version}", "${release.previous}"]}]
      - title: the new release runs with this PHP
        run: [sh, -c, '[ ! -f "$1" ] || exec "$0" "$1"', "${php}", "${releases}/${release.version}/nextcloud/lib/versioncheck.php"]
      - title: the archive has the expected version
        run:
          - "${php}"
          - -r
          - |
            include $argv[1];
            $numbers = preg_replace('/[^\d.].*/', '', $argv[2]);
            if (strpos(implode('.', $OC_Version) . '.', "$numbers.") !== 0) {
              echo "the archive of $argv[2] holds Nextcloud $OC_VersionString\n";
              exit(1);
            }
          - --
          - "${releases}/${release.version}/nextcloud/version.php"
          - "${release.version}"
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: the files and the database to back up are those of this installation
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.parameters}", "${data}", "${database}", "${database_name}"]
        unless: [{run: [test, -z, "${hop.backup}"]}]
      - title: the database can be dumped
        run: [sh, "${script.backups}", dumpable, "${database}", "${database_name}", "${database_password}"]
      - title: the owner of the installation has write access
        run:
          - sh
          - -c
          - |
            mkdir -p "$0" 2>/dev/null && [ -w "$0" ] || { echo "error: $(id -un) cannot write to $0: create it with install -d -o $(id -un) $0"; exit 1; }
            for directory in "$1" "$1/apps" "$1/core"; do
              [ -w "$directory" ] || { echo "error: $(id -un), who replaces the release, cannot write to $directory"; exit 1; }
            done
          - "${reloads}"
          - "${root}"
      - title: there is space for the dump
        run: [sh, "${script.backups}", space, "${database}", "${database_name}", "${database_password}", "${dump}"]
        unless: [{run: [test, -z, "${hop.backup}"]}]
      - title: the file list of the installed release is readable
        run: [sh, "${script.install}", "${root}", check, "${php}", "${state.dir}"]
      - title: .htaccess and .user.ini are readable
        run: ["${php}", "${script.web-config}", survey, "${root}"]
      - title: the backup can be restored
        run: [sh, "${script.backups}", check, "", "", "", "${reloads}/restored", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
        unless: [{run: [test, -z, "${hop.backup}"]}]
  backup:
    stopped: true                       # in a full stop; a rollback then loses nothing from before the upgrade
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.backups}", dump, "${database}", "${database_name}", "${database_password}", "${dump}"]
      # The upgrade updates them, which makes them too new for the restored database.
      - title: save apps that are in other directories
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", save, "${dump}", "", ""]
      - title: save .htaccess and .user.ini
        run: ["${php}", "${script.web-config}", backup, "${root}", "${dump}"]
      - title: archive database, configuration, themes and files
        archive: {paths: ["${dump}", "${root}/config", "${root}/themes", "${root}/apps", "${data}"], to: "${backup.dir}/nextcloud.tar.zst"}
      - remove: {paths: ["${dump}"]}
  drain:
    within: 5m
    do:
      - title: record whether the login page is reachable
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", note, "${script.login-probe}", "${url}", "${state.dir}"]
      - title: record the background job mode
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", note, "${reloads}/jobs"]
      - title: record the enabled third-party apps
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", note, "${rollout.id}", "", ""]
      # On every app server: the setting is in its own config.php. The command ends with 0 either way.
      - title: maintenance mode on
        run: ["${php}", "${root}/occ", maintenance:mode, --on]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance on$]}]
        every: 500ms
        within: 1m
  stop:
    within: 30m
    do:
      - title: background jobs have ended
        wait: true
        until: [{process: {command: 'cron\.php', runs: false}}]
        every: 1s
        within: 20m
      - service: {unit: "${web}", do: stop}
        until: [{run: [sh, -c, '! systemctl --quiet is-active -- "$0"', "${web}"]}]
        every: 500ms
        within: 5m
  install:
    within: 30m
    do:
      # An incompatible app could break the upgrade. The old code disables them, because the new code may not be able to write
      # settings before its upgrade has run.
      - title: disable third-party apps for a major upgrade
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", aside, "${rollout.id}", "${keep_apps}", "", "${reloads}/aside", "${hop.id}"]
        unless: [{run: [sh, -c, 'grep -qx "$0" "$1" || [ "$${2%%.*}" -ge "$${3%%.*}" ]', "${hop.id}", "${reloads}/aside", "${release.previous}", "${release.version}"]}]
      - title: merge local edits of .htaccess and .user.ini
        run: ["${php}", "${script.web-config}", merge, "${root}", "${state.dir}/web-config/${hop.id}", "${releases}/${release.version}/nextcloud"]
      - title: install the new release
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}", "${state.dir}"]
      - title: record the installed artifact
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${root}/updater/.rota-artifact"}
  migrate:
    once: true
    within: 12h
    do:
      # 2: in maintenance, and nothing left to upgrade.
      - title: upgrade the database
        run: ["${php}", "${root}/occ", upgrade, --no-interaction]
        exit: [0, 2]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}]
        every: 1s
      - title: enable the compatible apps again
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", back, "${rollout.id}", "", ""]
  restore:
    within: 2h
    do:
      # The installed version is a setting of each app server; one that lacks it would start an upgrade of its own. The upgrade has brought
      # apps from the store up to date, too, but only where it ran, and the database knows their versions.
      - title: update this node to the version of the database
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.follow}"]
        unless: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}]
        every: 1s
        within: 1h
      # This fails without overwrite.cli.url or write access; the previously generated part then stays.
      - title: regenerate .htaccess
        run: ["${php}", "${root}/occ", maintenance:update:htaccess, --no-interaction]
        exit: any
      - title: keep local lines at the end of .htaccess
        run: ["${php}", "${script.web-config}", append, "${root}", "${state.dir}/web-config/${hop.id}"]
  start:
    within: 5m
    do:
      - service: {unit: "${web}", do: start}
        until:
          - {http: {get: "${url}/status.php", expect: ['"installed": ?true']}}
          - {version: "${release.version}"}
        every: 500ms
        within: 3m
  verify:
    within: 5m
    do:
      - title: the new release answers, and nothing is left to upgrade
        wait: true
        until:
          - {version: "${release.version}"}
          - {run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}
        every: 1s
        within: 2m
  undrain:
    within: 5m
    do:
      - title: enable apps that an abandoned upgrade disabled
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", resume, "", "", ""]
      - title: end maintenance mode and check the login page
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", open, "${script.login-probe}", "${url}", "${state.dir}", "${script.apps}"]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance off$, ^no upgrade pending$]}]
        every: 500ms
  cleanup:
    within: 12h
    do:
      - title: list the apps that are still disabled
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "${rollout.id}", "${cluster.name}", ""]
      # Background migrations must finish before the next major upgrade, which takes several runs.
      - title: run background jobs
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", run, "${reloads}/jobs"]
      # Can run in service; older releases do not know all three.
      - title: add missing indices
        run: ["${php}", "${root}/occ", db:add-missing-indices, --no-interaction]
        exit: any
      - title: add missing columns
        run: ["${php}", "${root}/occ", db:add-missing-columns, --no-interaction]
        exit: any
      - title: add missing primary keys
        run: ["${php}", "${root}/occ", db:add-missing-primary-keys, --no-interaction]
        exit: any
      - title: check the database schema
        run: ["${php}", "${root}/occ", db:schema:check, --no-interaction]
        exit: any
      - remove: {paths: ["${releases}"], keep: 2}
      - title: remove the restore markers
        run: [sh, "${script.backups}", forget, "${database}", "${database_name}", "${database_password}", "", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
rollback:
  # Without occ: the database may be broken until it is restored.
  install:
    within: 30m
    do:
      - title: merge local edits of .htaccess and .user.ini
        run: ["${php}", "${script.web-config}", merge, "${root}", "${state.dir}/web-config/${hop.id}", "${releases}/${release.version}/nextcloud"]
      - title: install the previous release
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}", "${state.dir}"]
      - title: record the installed artifact
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${root}/updater/.rota-artifact"}
  restore:
    within: 12h
    do:
      - remove: {paths: ["${reloads}/restored"]} # left by an earlier attempt
      - restore: {from: "${backup.dir}/nextcloud.tar.zst", to: "${reloads}/restored"}
      - title: restore database, configuration, themes and files
        run:
          - sh
          - "${script.backups}"
          - restore
          - "${database}"
          - "${database_name}"
          - "${database_password}"
          - "${reloads}/restored"
          - "${dump}"
          - "${hop.id}"
          - "${node.name}"
          - "${root}/config"
          - "${root}/themes"
          - "${root}/apps"
          - "${data}"
      # Other app servers may still be restoring.
      - title: maintenance mode on
        run: ["${php}", "${root}/occ", maintenance:mode, --on]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance on$]}]
      - title: regenerate .htaccess
        run: ["${php}", "${root}/occ", maintenance:update:htaccess, --no-interaction]
        exit: any
      - title: keep local lines at the end of .htaccess
        run: ["${php}", "${script.web-config}", append, "${root}", "${state.dir}/web-config/${hop.id}"]
      - title: restore .htaccess and .user.ini
        run: ["${php}", "${script.web-config}", restore, "${root}", "${state.dir}/web-config/${hop.id}", "${reloads}/restored", "${dump}"]
      # maintenance:data-fingerprint would give each app server another one, and clients would see it change with every request.
      - title: notify clients of the restore
        run: ["${php}", "${root}/occ", config:system:set, data-fingerprint, "--value=${hop.id}"]
      - remove: {paths: ["${reloads}/restored", "${dump}", "${root}/config/CAN_INSTALL"]}
# The copy is at the installation's own paths, so these are the commands of the phases above. PHP's built-in web server serves it.
rehearsal:
  left_out:
    - the users' files and previews, and external storage
    - "the app store: apps were tried in their installed versions"
    - the web server and its PHP settings, and mail
  needs: [{run: [sh, "${script.rehearsal}", needs, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}]
  stage:
    within: 30m
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${rehearsal.dir}/releases/${release.version}"}
  backup:
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.backups}", dump, "${database}", "${database_name}", "${database_password}", "${backup.dir}"]
      - title: copy the installation without the users' files
        run: [sh, "${script.rehearsal}", backup, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}",
              "${php}", "${root}", "${script.rehearsal-config}", "${releases}", "${reloads}"]
  restore:
    within: 12h
    do:
      - title: restore the database
        run: [sh, "${script.rehearsal}", restore, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}",
              "${php}", "${root}", "${script.rehearsal-config}", "${backup.dir}"]
      - title: record the background job mode
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", note, "${rehearsal.dir}/jobs"]
  schema: {title: list the schema, run: [sh, "${script.rehearsal}", schema, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  migrate:
    within: 12h
    do:
      - title: record the enabled third-party apps
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", note, "${rollout.id}", "", ""]
      - title: maintenance mode on
        run: ["${php}", "${root}/occ", maintenance:mode, --on]
      - title: disable third-party apps for a major upgrade
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", aside, "${rollout.id}", "${keep_apps}", "", "${rehearsal.dir}/aside", "${hop.id}"]
        unless: [{run: [sh, -c, '[ "$${0%%.*}" -ge "$${1%%.*}" ]', "${release.previous}", "${release.version}"]}]
      - title: install the new release
        run: [sh, "${script.install}", "${root}", "${rehearsal.dir}/releases/${release.version}/nextcloud", "${php}", "${state.dir}"]
      - title: upgrade the database
        run: ["${php}", "${root}/occ", upgrade, --no-interaction]
        exit: [0, 2]
      - title: enable the compatible apps again
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", back, "${rollout.id}", "", ""]
  start:
    within: 5m
    do:
      - title: start the web server
        service:
          start: ["${php}", -d, session.save_handler=files, -d, session.save_path=/tmp, -d, display_errors=0, -S, "127.0.0.1:8080", -t, "${root}"]
          pid: "${rehearsal.dir}/web.pid"
          log: "${rehearsal.dir}/web.log"
        alive: [{process: {pid: "${rehearsal.dir}/web.pid", runs: true}}]
        until: [{http: {get: "http://127.0.0.1:8080/status.php", expect: ['"installed": ?true', '"versionstring": ?"${release.version}[." ]']}}]
        every: 500ms
  verify:
    within: 10m
    do:
      - title: end maintenance mode and check the login page
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", rehearse, "${script.login-probe}", "http://127.0.0.1:8080", "${state.dir}",
              "${script.apps}", "${rehearsal.dir}/nextcloud.log"]
      - title: nothing is left to upgrade
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"]
        expect: [^maintenance off$, ^no upgrade pending$]
      - title: list the apps that are still disabled
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", untried, "${rollout.id}", "", ""]
  stop:
    within: 12h
    do:
      - service: {stop: "${rehearsal.dir}/web.pid"}
      # As in cleanup: the next major upgrade relies on these.
      - title: run background jobs
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", run, "${rehearsal.dir}/jobs"]
      - title: add missing indices, columns and primary keys
        run: [sh, -c, 'for what in indices columns primary-keys; do "$0" "$1" "db:add-missing-$what" --no-interaction; done', "${php}", "${root}/occ"]
        exit: any
# Apps come from the app store, to each app server by itself; the database they share is brought up to date by the first one.
modules:
  noun: app
  list:
    run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", list, "${reloads}/none", "${module.names}", "${artifact.file}"]
    expect: ['^done$']
    each: '^app (?<name>\S+) loaded=(?<loaded>\S*) installed=(?<installed>\S*)$'
  phases:
    check:
      within: 5m
      do:
        # Not whether its apps are older than the database knows: another app server may have had its turn.
        - title: in service, and no upgrade is pending
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}", release]
          expect: [^maintenance off$, ^no upgrade pending$]
        - title: clear the records of enabled apps
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "", "${cluster.name}", ""]
        - title: record whether the login page is reachable
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", note, "${script.login-probe}", "${url}", "${state.dir}"]
        - title: the apps exist, and there is space for their copies
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", check, "${reloads}/none", "${module.names}", "${artifact.file}"]
          until: [{free: "${root}", at_least: 200MB}]
    install:
      within: 30m
      do:
        - title: back up and update the apps
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", install, "${reloads}/${rollout.id}", "${module.names}", ""]
    reload:
      within: 5m
      do:
        # What PHP has compiled may be minutes old otherwise. Requests that are in progress are answered.
        - service: {unit: "${web}", do: reload}
          until: [{http: {get: "${url}/status.php", expect: ['"installed": ?true']}}]
          every: 200ms
          within: 1m
    verify:
      within: 5m
      do:
        - title: the newest versions are enabled
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", prove, "${reloads}/${rollout.id}", "${module.names}", ""]
        - title: check the login page
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", verify, "${script.login-probe}", "${url}", "${state.dir}"]
    cleanup:
      within: 5m
      do:
        - title: clear the records of enabled apps
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "", "${cluster.name}", ""]
        - remove: {paths: ["${reloads}"], keep: 3}
  rollback:
    # The database keeps what the new version has changed in it: Nextcloud cannot reverse app migrations.
    install:
      within: 10m
      do:
        - title: restore the previous code of the apps
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", restore, "${reloads}/${rollout.id}", "${module.names}", ""]
    verify:
      within: 5m
      do:
        - title: the restored apps are enabled
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", prove-back, "${reloads}/${rollout.id}", "${module.names}", ""]
scripts:
  install: |
    # shellcheck shell=sh
    # shellcheck disable=SC2016 # PHP code is in single quotes
    # Replaces the installed release: sh install ROOT RELEASE PHP WORK. With the RELEASE "check", only reads its lists.
    # Configuration, data, themes and added apps stay. web-config.php has merged .htaccess and .user.ini before.
    root=${1:?the parameter root is empty} release=${2:?} php=$3 work=${4:?}

    # The top-level entries and apps of the release in a directory, from its own lists. The prefix separates them from PHP's warnings.
    shipped() {
      output=$("$php" -r '
        function listed($file, $key) {
          $list = is_file($file) ? json_decode(file_get_contents($file), true)[$key] ?? null : [];
          if (!is_array($list)) { echo "$file is damaged: replace it from the release archive\n"; exit(1); }
          return $list;
        }
        $files = array_keys(listed("$argv[1]/core/signature.json", "hashes"));
        foreach (array_unique(preg_replace("~/.*~", "", $files)) as $name) { echo "\ncame: $name\n"; }
        foreach (listed("$argv[1]/core/shipped.json", "shippedApps") as $app) { echo "\ncame: apps/$app\n"; }' -- "$1") ||
        { printf 'error: cannot list the files of the release in %s: %s\n' "$1" "$output" >&2; return 1; }
      printf '%s\n' "$output" | sed -nE 's,^came: ((apps/)?\.?[A-Za-z0-9_][A-Za-z0-9_.-]*)$,\1,p'
    }

    # An interrupted attempt leaves a mix of two releases, perhaps without their lists. This file has both for a retry or a rollback.
    manifest=$work/installing
    if [ -e "$manifest" ]; then old=$(cat "$manifest"); else old=$(shipped "$root"); fi || exit 1
    [ "$release" != check ] || exit 0
    cd "$release" || exit 1
    new=$(shipped "$release") && printf '%s\n' "$old" "$new" >"$manifest.new" && sync "$manifest.new" && mv "$manifest.new" "$manifest" || exit 1

    for entry in $old; do
      case $entry in
        config | data | themes | apps | .htaccess | .user.ini) continue ;;
        # An app that is listed but not in the archive came from the app store.
        apps/*) if printf '%s\n' "$new" | grep -qxF "$entry"; then continue; fi ;;
      esac
      if [ ! -e "$entry" ] && [ -e "$root/$entry" ]; then
        rm -rf "${root:?}/${entry:?}" || exit 1
        echo "removed $entry, which this release does not ship"
      fi
    done
    for app in apps/*; do
      rm -rf "${root:?}/${app:?}" || exit 1
    done
    for entry in * .[!.]*; do
      case "$entry" in
        '*' | '.[!.]*') ;;
        .htaccess | .user.ini) [ -e "$root/$entry" ] || cp -a "$entry" "$root/" || exit 1 ;;
        # Each may be a link, and keeps its own mode.
        config | data | themes | apps)
          mkdir -p "$root/$entry" && find "$entry/" -mindepth 1 -maxdepth 1 -exec cp -a -t "$root/$entry/" {} + || exit 1
          ;;
        *) rm -rf "${root:?}/${entry:?}" && cp -a "$entry" "$root/" || exit 1 ;;
      esac
    done
    # CAN_INSTALL unlocks the web installer. Nextcloud removes it only on the server that runs occ upgrade.
    rm -f "$root/config/CAN_INSTALL" "$manifest"
  occ: |
    # shellcheck shell=sh
    # shellcheck disable=SC2016 # PHP code is in single quotes
    # Runs a script that queries Nextcloud: sh occ PHP ROOT SCRIPT ARGUMENT...
    # PHP and occ write warnings and errors where they write answers, before and behind them. So an answer counts only if the command has
    # succeeded and exactly one line has its form.
    php=$1 root=$2 script=$3
    shift 3

    fail() { echo "error: $*"; exit 1; }
    occ() { "$php" "$root/occ" "$@" --no-interaction </dev/null; }
    no_answer() { printf '%s\n' "$1" >&2; return 1; }
    # answer FORM COMMAND...
    answer() {
      form=$1
      shift
      said=$("$@") && [ "$(printf '%s\n' "$said" | grep -acxE "$form")" = 1 ] || no_answer "$said" || return
      printf '%s\n' "$said" | grep -axE "$form"
    }
    # decoded JSON CODE: the lines that this PHP code says, which has the JSON as $data.
    decoded() {
      said=$(printf '%s\n' "$1" | "$php" -r 'function say($line) { echo "\nsaid: $line\n"; }
        $data = json_decode(stream_get_contents(STDIN), true);
        if (!is_array($data)) { exit(1); } '"$2") || no_answer "$said" || return
      printf '%s\n' "$said" | sed -n 's/^said: //p'
    }
    # setting NAME FORM: of config.php; false where it has none.
    setting() { answer "$2" occ config:system:get "$1" --default-value=false; }
    numbers='[0-9]+(\.[0-9]+)+'
    installed_version() { setting version "$numbers"; }
    code_version() { answer "$numbers" "$php" -r 'require $argv[1]; echo "\n", implode(".", $OC_Version), "\n";' -- "$root/version.php"; }
    # Whether the database and the code differ, also that of an app; 19 and older never say so.
    needs_upgrade() {
      status=$(answer '\{"installed":true.*\}' occ status --output=json) || fail "occ status failed"
      printf '%s\n' "$status" | grep -q '"needsDbUpgrade":true'
    }
    # shellcheck source=/dev/null
    . "$script"
  state: |
    # shellcheck shell=sh
    # shellcheck disable=SC2015 # A && B || fail is meant to fail for either
    # Maintenance mode and pending upgrades, of which "occ status" says nothing in 19 and older: state [release]
    only=$1

    installed=$(installed_version) && code=$(code_version) && maintenance=$(setting maintenance 'true|false|1|0') ||
      fail "occ cannot report the version and the maintenance mode"
    case $maintenance in
      true | 1) echo "maintenance on" ;;
      *) echo "maintenance off" ;;
    esac
    if [ "$installed" != "$code" ] || { [ -z "$only" ] && needs_upgrade; }; then
      echo "an upgrade is pending"
    else
      echo "no upgrade pending"
    fi
  follow: |
    # shellcheck shell=sh
    # shellcheck disable=SC2015 # A && B || fail is meant to fail for either
    # shellcheck disable=SC2154 # occ.sh sets php and root
    # Updates an app server after another one has upgraded the database.
    version=$(code_version) && occ config:system:set version --value="$version" || fail "cannot set the version in config.php"
    occ app:update --all
    if needs_upgrade; then fail "app versions differ from those in the database: copy $root/apps from the node that ran the upgrade"; fi
  parameters: |
    # shellcheck shell=sh
    # shellcheck disable=SC2015 # A && B || fail is meant to fail for either
    # shellcheck disable=SC2154 # occ.sh sets php and root
    # shellcheck disable=SC3013 # every Linux shell has test -ef
    # Compares what is backed up, and would be written over by that backup, with config.php: parameters DATA DATABASE DATABASE-NAME
    data=$1 database=$2 name=$3

    files=$(setting datadirectory '/.*|false') && kind=$(setting dbtype '[a-z0-9]+') && own=$(setting dbname '[^ ]+') ||
      fail "occ cannot report where the files and the database are"
    [ "$files" != false ] || files=$root/data
    case $(readlink -m "$files")/ in
      "$(readlink -m "$data")"/*) ;;
      *) [ "$data" -ef "$root/config" ] || fail "the users' files are not in $data: set the parameter data to $files, or to $root/config to leave them out" ;;
    esac
    case $kind in false | sqlite3) kind=sqlite ;; esac
    [ "$database" = "$kind" ] || fail "config.php has no database of the kind $database: set the parameter database to $kind"
    [ "$own" != false ] || own=owncloud
    # A connection string of PostgreSQL need not have the name.
    case $kind in
      sqlite) own=$files/$own.db && [ "$name" -ef "$own" ] ;;
      mysql) [ "$name" = "$own" ] ;;
    esac || fail "$name is not the database of $root: set the parameter database_name to $own"
  jobs: |
    # shellcheck shell=sh
    # shellcheck disable=SC2154 # occ.sh sets php and root
    # Runs what is waiting for cron.php: jobs note|run FILE
    command=$1 file=$2

    if [ "$command" = note ]; then
      who=$(answer '[a-z]+' occ config:app:get core backgroundjobs_mode --default-value=unset) || fail "occ cannot report the background job mode"
      mkdir -p "$(dirname "$file")" && echo "${who#unset}" >"$file"
      exit
    fi
    for _ in 1 2 3; do "$php" -f "$root/cron.php" || echo "warning: cron.php failed, so background jobs may be pending. See nextcloud.log"; done
    # cron.php sets the mode to cron, even on a host without a cron job. The record is from before any node ran it.
    [ -e "$file" ] || exit 0
    who=$(cat "$file") || exit 1
    if [ -n "$who" ]; then
      occ config:app:set core backgroundjobs_mode --value="$who"
    else
      occ config:app:delete core backgroundjobs_mode
    fi
  apps: |
    # shellcheck shell=sh
    # shellcheck disable=SC2015 # A && B || fail is meant to fail for either
    # shellcheck disable=SC2016 # PHP code is in single quotes
    # shellcheck disable=SC2154 # occ.sh sets php and root
    # shellcheck disable=SC3013 # every Linux shell has test -ef
    # Apps of a Nextcloud: apps COMMAND KEPT NAMES ARTIFACT [DONE HOP]
    # During an upgrade KEPT is the rollout, and a setting of an app "rota" in the database records for whom each third-party app was enabled: yes is everybody.
    command=$1 kept=$2 names=$3 artifact=$4 done=$5 hop=$6

    # NAME VERSION of each app that is enabled.
    enabled() {
      json=$(answer '\{"enabled":.*\}' occ app:list --output=json "$@") &&
        decoded "$json" 'foreach ($data["enabled"] as $app => $version) { say("$app $version"); }'
    }
    # NAME ROLLOUT VERSION WHO of each app that was enabled when an upgrade began. VERSION is that of Nextcloud when Rota disabled the app, or "-".
    remembered() {
      json=$(answer '\{"apps":.*\}' occ config:list rota --output=json) &&
        decoded "$json" 'foreach ($data["apps"]["rota"] as $app => $who) { say("$app $who"); }'
    }
    # NAME VERSION of each for which the app store has a newer one.
    newer() {
      said=$(occ app:update --showonly) || no_answer "$said" || return
      # occ reports no updates when the store is unreachable, and does not try again for five minutes.
      failed=$(answer '[0-9]+' occ config:app:get settings appstore-fetcher-lastFailure --default-value=0) || return
      [ $(($(date +%s) - failed)) -gt 300 ] || no_answer "Nextcloud could not connect to the app store in the last five minutes" || return
      printf '%s\n' "$said" | sed -n 's/^\(\S*\) new version available: \(\S*\).*/\1 \2/p'
    }
    # of LINES NAME: what follows that name.
    of() { printf '%s\n' "$1" | sed -n "s/^$2 //p"; }
    # yes, no, or groups as JSON.
    who_has() { answer 'yes|no|\[(".*")?\]|\{".*"\}' occ config:app:get "$1" enabled --default-value=no; }
    is_off() {
      has=$(who_has "$1") || fail "occ cannot report whether $1 is enabled"
      [ "$has" = no ]
    }
    give() { has=$(who_has "$1") && { [ "$has" = "$2" ] || occ config:app:set "$1" enabled --value="$2"; }; }
    # Has Nextcloud look whether an app is ready, and set it up, before it is given to WHO. Groups it does not find, such as those of LDAP in
    # maintenance mode, would mean everybody; admin is always there.
    set_up() { if [ "$2" = yes ]; then occ app:enable "$1"; else occ app:enable "$1" --groups=admin; fi; }
    switch_on() { { ! is_off "$1" || set_up "$1" "$2"; } && give "$1" "$2" || fail "cannot enable $1 for $2"; }
    old_code() {
      path=$(cat "$kept/$1.path") || exit 1
      rm -rf "${path:?}.rota" && cp -a "$kept/$1" "$path.rota" && rm -rf "${path:?}" && mv "$path.rota" "$path" || fail "cannot restore $path"
    }

    [ -z "$artifact" ] || fail "apps come from the app store: leave out --from"
    case $command in
      save)
        # Directories of apps (apps_paths) beside ROOT/apps, each with its path: apps-1.tar, apps-1.path
        rm -f "$kept"/apps-*
        json=$(answer '"false"|\[(\{".*\})?\]|\{".*\}' occ config:system:get apps_paths --default-value=false --output=json) &&
          paths=$([ "$json" = '"false"' ] || decoded "$json" 'foreach ($data as $apps) { say($apps["path"]); }') || fail "occ cannot report the app directories"
        number=0
        printf '%s\n' "$paths" | while read -r path; do
          # Where the owner cannot write, the upgrade changes nothing.
          if [ ! -w "$path" ] || [ "$path" -ef "$root/apps" ]; then continue; fi
          number=$((number + 1))
          tar -C "$path" -cf "$kept/apps-$number.tar" . && readlink -e "$path" >"$kept/apps-$number.path" || exit 1
        done || fail "the apps cannot be saved"
        ;;
      note)
        apps=$(enabled --shipped=false) || fail "occ cannot list the apps"
        for app in $(printf '%s\n' "$apps" | cut -d ' ' -f 1); do
          who=$(who_has "$app") && occ config:app:set rota "$app" --value="$kept - $who" || fail "occ cannot report whether $app is enabled"
        done
        ;;
      aside)
        known=$(remembered) && from=$(installed_version) || fail "occ cannot report which apps were enabled"
        printf '%s\n' "$known" | while read -r app rollout _ who; do
          case " $names " in *" $app "*) continue ;; esac
          [ "$rollout" = "$kept" ] || continue
          # Not by app:disable, which also runs what an app does when it is removed.
          occ config:app:set rota "$app" --value="$kept $from $who" && give "$app" no || exit 1
        done || fail "cannot disable the third-party apps"
        echo "$hop" >"$done" && sync "$done"
        ;;
      resume)
        known=$(remembered) && now=$(installed_version) || fail "occ cannot report which apps were enabled"
        printf '%s\n' "$known" | while read -r app _ version who; do
          [ "$version" != "$now" ] || give "$app" "$who" || exit 1
        done
        ;;
      back)
        known=$(remembered) || fail "occ cannot report which apps were enabled"
        printf '%s\n' "$known" | while read -r app rollout _ who; do
          # What an earlier upgrade has left off, a reload offers.
          [ "$rollout" = "$kept" ] || continue
          if is_off "$app"; then
            # Without the app store it stays what it is, and may be ready all the same.
            occ app:update "$app"
            set_up "$app" "$who" || continue
          fi
          give "$app" "$who" || fail "cannot enable $app for $who"
        done
        ;;
      suspects)
        # The records last until cleanup, so every app server can name the apps when its login page fails.
        known=$(remembered) && now=$(enabled) || exit 1
        again='' others=''
        for app in $(printf '%s\n' "$now" | cut -d ' ' -f 1); do
          case $(of "$known" "$app" | cut -d ' ' -f 2) in
            '') ;;
            -) others="${others:+$others, }$app" ;;
            *) again="${again:+$again, }$app" ;;
          esac
        done
        echo "${again:+Apps enabled again: $again. }${others:+Third-party apps that stayed enabled: $others. }"
        ;;
      missing)
        known=$(remembered) || fail "occ cannot report which apps were enabled"
        printf '%s\n' "$known" | while read -r app rollout _; do
          if [ -z "$app" ]; then continue; fi
          if ! is_off "$app"; then
            occ config:app:delete rota "$app" || fail "cannot clear the record of $app"
          elif [ "$rollout" = "$kept" ]; then
            echo "$app is still disabled after the upgrade. When a compatible version exists, run 'rota reload $names --modules $app'; after fixing another cause, run 'occ app:enable $app'"
          fi
        done
        ;;
      untried)
        known=$(remembered) || fail "occ cannot report which apps were enabled"
        off=''
        for app in $(printf '%s\n' "$known" | awk -v rollout="$kept" '$2 == rollout { print $1 }'); do
          if is_off "$app"; then off="${off:+$off, }$app"; fi
        done
        [ -z "$off" ] || echo "fact: rehearsal.left_out.apps=apps that stayed disabled, because their installed version is not compatible: $off"
        ;;
      list)
        now=$(enabled) && [ -n "$now" ] || fail "occ cannot list the apps"
        next=$(newer) || fail "cannot query the app store"
        printf '%s\n' "$now" | while read -r app version; do
          newest=$(of "$next" "$app")
          echo "app $app loaded=$version installed=${newest:-$version}"
        done
        # Those an upgrade has left off are offered as soon as there is a version for this release.
        known=$(remembered) || fail "occ cannot report which apps were enabled"
        printf '%s\n' "$known" | while read -r app _; do
          if [ -n "$app" ] && ! printf '%s\n' "$now" | grep -q "^$app "; then
            echo "app $app loaded= installed=$(of "$next" "$app")"
          fi
        done
        echo "done"
        ;;
      check)
        for app in $names; do occ app:getpath "$app" || fail "$app is not installed"; done
        ;;
      install)
        mkdir -p "$kept" || exit 1
        for app in $names; do
          # Another try may have done it, and the database knows its new version.
          if [ -e "$kept/$app.done" ]; then echo "fact: module.$app.before=$(cat "$kept/$app.done")"; continue; fi
          if [ -e "$kept/$app.path" ]; then
            # An interrupted attempt may have left no code, or new code without its migrations, which would be taken for current.
            old_code "$app"
          else
            path=$(answer "/.*/$app" occ app:getpath "$app") && [ -d "$path" ] || fail "$app is not installed"
            # Only in the first try: after one that broke off it may be on or off.
            who=$(who_has "$app") && known=$(remembered) && now=$(enabled) || fail "occ cannot report whether $app is enabled"
            # One that an upgrade has left off; another app server may have switched it on just now.
            had=$(of "$known" "$app" | cut -d ' ' -f 3-)
            [ "${had:-$who}" != no ] || fail "$app is disabled: exclude it with --modules, or enable it with occ app:enable"
            if [ -n "$had" ]; then touch "$kept/$app.off" || exit 1; fi
            printf '%s\n' "${had:-$who}" >"$kept/$app.who" && of "$now" "$app" >"$kept/$app.before" || exit 1
            rm -rf "${kept:?}/${app:?}" && cp -a "$path" "$kept/$app" && echo "$path" >"$kept/$app.part" && sync -f "$kept" && mv "$kept/$app.part" "$kept/$app.path" || exit 1
          fi
          who=$(cat "$kept/$app.who") || exit 1
          # 1 for "couldn't be updated".
          occ app:update "$app" || fail "$app could not be updated"
          if [ -e "$kept/$app.off" ]; then switch_on "$app" "$who"; fi
          cp "$kept/$app.before" "$kept/$app.done" || exit 1
          echo "fact: module.$app.before=$(cat "$kept/$app.done")"
        done
        ;;
      prove)
        left=$(newer) || fail "cannot query the app store"
        now=$(enabled) || fail "occ cannot list the apps"
        for app in $names; do
          version=$(of "$now" "$app")
          [ -n "$version" ] || fail "$app is not enabled any more"
          [ -z "$(of "$left" "$app")" ] || fail "$app is still $version"
          echo "fact: module.$app.after=$version"
        done
        # It would send every visitor to the page for upgrades.
        if needs_upgrade; then fail "an app has pending migrations: run occ upgrade"; fi
        ;;
      restore)
        for app in $names; do
          [ -e "$kept/$app.path" ] || continue
          who=$(cat "$kept/$app.who") && rm -f "$kept/$app.done" && old_code "$app" || exit 1
          if [ -e "$kept/$app.off" ]; then
            # A reload after this one offers it again.
            occ config:app:set rota "$app" --value="${kept##*/} - $who" && give "$app" no || exit 1
          elif [ -e "$kept/$app.returns" ] || is_off "$app"; then
            # An interrupted attempt may leave it enabled for the wrong groups.
            touch "$kept/$app.returns" && switch_on "$app" "$who" && rm "$kept/$app.returns" || exit 1
          fi
        done
        ;;
      prove-back)
        now=$(enabled) || fail "occ cannot list the apps"
        for app in $names; do [ -e "$kept/$app.off" ] || [ -n "$(of "$now" "$app")" ] || fail "$app is not enabled"; done
        ;;
    esac
  backups: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the options of database_check are optional
    # sh backups dumpable KIND DATABASE SECRET
    # sh backups space|dump KIND DATABASE SECRET DIRECTORY
    # sh backups check|restore|forget KIND DATABASE SECRET RESTORED DUMP HOP NODE DIRECTORY...
    command=$1 database=$3 secret=$4 restored=$5 dumps=$5/$(basename "$6") hop=$7 node=$8
    case $2 in
      pgsql) type=postgresql label='the database' ;;
      sqlite) type=sqlite ;;
      *) type=mysql ;;
    esac
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=../lib/restore.sh
    . "$ROTA_RESTORE_LIB"

    fail() { printf 'error: %s\n' "$*"; exit 1; }

    restore_files() {
      restore_directories "$@"
      # Apps in other directories. Their markers stay, because their paths are not known later.
      apps=${restored:?}/apps-of-others
      for tar in "$dumps"/apps-*.tar; do
        [ -e "$tar" ] || continue
        rm -rf "${apps:?}" && mkdir "$apps" && tar -C "$apps" -xpf "$tar" || exit 1
        restore_directory "$(cat "${tar%.tar}.path")" "$apps"
      done
    }

    restore_shared() { database_restore "$dumps/database.sql" && restore_files "$@"; }

    case $command-$type in
      dumpable-*) database_check ;;
      space-*) database_require_space "$5" ;;
      dump-postgresql) database_dump "$5/database.sql" --no-owner --no-comments ;;
      dump-mysql) database_dump "$5/database.sql" ;;
      dump-sqlite) database_dump "$5/database.sql" .dump ;;
      check-*) shift 8 && for directory; do require_replaceable "$directory"; done ;;
      forget-*) shift 8 && remove_markers "$@" ;;
      restore-*)
        shift 8
        require_dump "$dumps/database.sql"
        keep_secret
        if [ "$type" = sqlite ]; then
          # The database is among the files.
          restore_files "$@" && database_restore "$dumps/database.sql"
        else
          restore_once restore_shared "$@" && restore_files "$@"
        fi
        ;;
      *) fail "unknown command $command" ;;
    esac
  login: |
    # shellcheck shell=sh
    # shellcheck disable=SC2154 # occ.sh sets php and root
    # Verifies the login page, because status.php answers even when an app breaks every other page: login COMMAND PROBE URL STATE [APPS-SCRIPT [LOG]]
    #   note      records whether the web server lets this node request the page
    #   verify    fails unless the page works, or was already blocked
    #   open      ends maintenance mode, which hides the page, and verifies it
    #   rehearse  the same for a rehearsal's copy, where no web server can block the page
    command=$1 probe=$2 url=$3 reachable=$4/login-reachable apps=${5:-} log=${6:-}

    request() {
      result=$(answer '(works|blocked|unavailable|broken) .*' "$php" -d allow_url_fopen=1 "$probe" "$url" 30) ||
        result="broken PHP cannot request the login page"
      kind=${result%% *} text=${result#* }
    }

    verify() {
      # PHP's code cache may hold the old config.php for a minute.
      deadline=$(($(date +%s) + 90))
      while request && [ "$kind" = unavailable ] && [ "$(date +%s)" -lt "$deadline" ]; do sleep 1; done
      if [ "$kind" = blocked ] && [ ! -e "$reachable" ]; then
        echo "warning: not verified: $text. Check it in a browser"
      else
        [ "$kind" = works ] && echo "$text"
      fi
    }

    # An app can crash occ too, except in maintenance mode, where apps are not loaded. The variable has that effect for one command.
    fail_in_maintenance() {
      if (export NC_maintenance=1 && occ config:system:set maintenance --value=true --type=boolean >/dev/null 2>&1); then
        mode="Maintenance mode is on again"
      else
        mode="Maintenance mode could not be enabled again"
      fi
      suspects=$(sh "$0" "$php" "$root" "$apps" suspects "" "" "" 2>/dev/null) || suspects="occ cannot list the apps. "
      fail "$1. $mode. ${suspects}See nextcloud.log and fix the cause${suspects:+ (to disable an app: occ config:app:set APP enabled --value=no)}, then retry"
    }

    # The log is deleted with the copy, so its last error is shown.
    fail_in_copy() {
      suspects=$(NC_maintenance=1 sh "$0" "$php" "$root" "$apps" suspects "" "" "" 2>/dev/null) || suspects="occ cannot list the apps. "
      logged=$(grep -as '"level":[34]' "$log" | tail -n 1 | grep -aoE '"message":"([^"\\]|\\.)*"' | head -n 1 | cut -c 11-600)
      fail "$1. $suspects${logged:+Last error in the log: $logged}"
    }

    case $command in
      note)
        request
        case $kind in
          works) touch "$reachable" ;;
          blocked) rm -f "$reachable" ;;
          *) echo "$text" ;;
        esac
        ;;
      verify) verify || fail "$text. See nextcloud.log" ;;
      open)
        occ maintenance:mode --off || fail_in_maintenance "occ cannot end maintenance mode"
        verify || fail_in_maintenance "$text"
        installed_version >/dev/null || fail_in_maintenance "occ fails when the apps are loaded"
        ;;
      rehearse)
        touch "$reachable" || exit 1
        occ maintenance:mode --off || fail_in_copy "occ cannot end maintenance mode"
        verify || fail_in_copy "$text"
        installed_version >/dev/null || fail_in_copy "occ fails when the apps are loaded"
        ;;
    esac
  login-probe: |
    <?php
    // Requests this node's login page: php login.php URL SECONDS
    // Prints one line that begins with "works", "blocked" (the web server did not pass the request on), "unavailable" or "broken".
    // Every connection goes to the host of URL: a redirect's host may be another node, or an identity provider.

    function result($kind, $text)
    {
        echo "\n$kind the login page $text\n";
        exit(0);
    }

    function authority(array $url)
    {
        return $url['host'] . (isset($url['port']) ? ":{$url['port']}" : '');
    }

    /** Requests $page from $server, both as from parse_url. Returns status, headers and body, or null without an answer. */
    function request(array $server, array $page, $seconds)
    {
        $context = stream_context_create([
            'http' => [
                'header' => ['Host: ' . authority($page), "X-Forwarded-Proto: {$page['scheme']}", 'Accept: text/html', 'Connection: close'],
                'user_agent' => 'Rota', 'protocol_version' => 1.1, 'follow_location' => 0, 'ignore_errors' => true, 'timeout' => $seconds,
            ],
            // The request holds no secret, and PHP need not trust the authorities that the agent trusts.
            'ssl' => ['peer_name' => $page['host'], 'verify_peer' => false, 'verify_peer_name' => false],
        ]);
        // The query asks single sign-on apps for the local form.
        $stream = @fopen("{$server['scheme']}://" . authority($server) . "{$page['path']}?direct=1&noredir=1", 'r', false, $context);
        if (!$stream) {
            return null;
        }
        $headers = stream_get_meta_data($stream)['wrapper_data'];
        return [(int) explode(' ', $headers[0])[1], implode("\n", $headers), stream_get_contents($stream, 4 << 20)];
    }

    function same_page(array $one, array $other)
    {
        return str_replace('/index.php', '', $one['path'] ?? '') === str_replace('/index.php', '', $other['path']);
    }

    $seconds = (float) $argv[2];
    $node = $page = parse_url(rtrim($argv[1], '/') . '/index.php/login');
    if (!isset($node['scheme'], $node['host'])) {
        result('broken', "has no valid address: the parameter url is $argv[1]");
    }
    $answer = request($node, $page, $seconds);
    for ($redirects = 0; $answer; $redirects++) {
        list($status, $headers, $body) = $answer;
        if ($status === 200) {
            // PHP can report a fatal error with status 200.
            strpos($body, 'data-requesttoken') !== false ? result('works', 'answers 200') : result('blocked', 'answers 200 without a Nextcloud page');
        }
        if ($status >= 500) {
            result(in_array($status, [502, 503, 504]) ? 'unavailable' : 'broken', "answers $status");
        }
        if ($status >= 400 || !preg_match('/^Location:\s*([^?\s]+)/mi', $headers, $location)) {
            result('blocked', "answers $status");
        }
        $target = parse_url($location[1]) ?: [];
        $from_nextcloud = preg_match('/^Set-Cookie:.*(oc_sessionPassphrase|nc_sameSiteCookie)/mi', $headers);
        $other_host = ($target['host'] ?? $page['host']) !== $page['host'];
        if (!same_page($target, $page) || ($from_nextcloud && $other_host)) {
            result($from_nextcloud ? 'works' : 'blocked', "redirects to $location[1]");
        }
        $page = $target + (isset($target['host']) ? ['scheme' => $page['scheme']] : $page);
        if ($redirects === 5 || !in_array($page['scheme'], ['http', 'https'])) {
            result('blocked', "keeps redirecting to $location[1]");
        }
        // First as a proxy that terminates TLS would ask, then on the port of the redirect.
        $answer = request($node, $page, $seconds);
        if (!$answer || ($answer[0] >= 300 && $answer[0] < 500)) {
            $answer = request(['host' => $node['host']] + $page, $page, $seconds) ?: $answer;
        }
    }
    result('unavailable', 'does not answer');
  web-config: |
    <?php
    // Keeps local edits of .htaccess and .user.ini, which every release ships. COPIES is this hop's directory for the files as they were.
    //   survey ROOT                 warns about edited files
    //   backup ROOT DIRECTORY       copies them for the backup
    //   merge ROOT COPIES RELEASE   installs the release's files with the local edits
    //   append ROOT COPIES          adds the local lines below the marker again, which Nextcloud drops when it generates that part
    //   restore ROOT COPIES RESTORED DUMP  restores them; backups of Rota's first release do not have them
    const FILES = ['.htaccess', '.user.ini'];
    const MARKER = '#### DO NOT CHANGE ANYTHING ABOVE THIS LINE ####';
    const MAX_DIFFERENCES = 16;
    const MAX_LINE_PAIRS = 1000000;

    set_error_handler(function ($level, $message) {
        echo "error: $message\n";
        exit(1);
    }, E_WARNING | E_NOTICE);

    function read($file)
    {
        return file_exists($file) ? file_get_contents($file) : null;
    }

    /** Replaces a file atomically. Keeps its mode, and a link whose target can be replaced. */
    function write($file, $text)
    {
        if (read($file) === $text) {
            return;
        }
        if (file_exists($file) && is_writable(dirname(realpath($file)))) {
            $file = realpath($file);
        }
        is_dir(dirname($file)) || mkdir(dirname($file), 0700, true);
        file_put_contents("$file.rota", $text);
        chmod("$file.rota", file_exists($file) ? fileperms($file) : 0644);
        rename("$file.rota", $file);
    }

    /** The part that a release ships, and the part from the marker on. */
    function parts($text)
    {
        $parts = explode(MARKER, (string) $text, 2);
        return [$parts[0], isset($parts[1]) ? MARKER . $parts[1] : ''];
    }

    function lines($text)
    {
        return preg_split('/(?<=\n)/', $text, -1, PREG_SPLIT_NO_EMPTY);
    }

    /** The lines below the marker that Nextcloud did not generate. */
    function additions($text)
    {
        $generated = [
            '/^' . MARKER . '/',
            '~^ErrorDocument 403 \S*(/|/error/403|/templates/403\.php)\r?$~m',
            '~^ErrorDocument 404 \S*(/|/error/404|/templates/404\.php)\r?$~m',
            '~^<IfModule mod_rewrite\.c>\s+Options -MultiViews\s+RewriteRule \^core/js/oc\.js.*?^</IfModule>~ms',
        ];
        return trim(preg_replace($generated, '', parts($text)[1], 1));
    }

    /** The SHA-512 of the file as the installed release shipped it. */
    function shipped_hash($root, $name)
    {
        return json_decode((string) read("$root/core/signature.json"), true)['hashes'][$name] ?? null;
    }

    /** Aligns two lists of lines by their longest common subsequence. Each section is [common text, text only in $a, text only in $b]. */
    function sections(array $a, array $b)
    {
        $common = array_fill(0, count($a) + 1, array_fill(0, count($b) + 1, 0));
        for ($i = count($a) - 1; $i >= 0; $i--) {
            for ($j = count($b) - 1; $j >= 0; $j--) {
                $common[$i][$j] = $a[$i] === $b[$j] ? $common[$i + 1][$j + 1] + 1 : max($common[$i + 1][$j], $common[$i][$j + 1]);
            }
        }
        $sections = [['', '', '']];
        for ($i = $j = $last = 0; isset($a[$i]) || isset($b[$j]);) {
            if (isset($a[$i], $b[$j]) && $a[$i] === $b[$j]) {
                if ($sections[$last][1] !== $sections[$last][2]) {
                    $sections[++$last] = ['', '', ''];
                }
                $sections[$last][0] .= $a[$i++];
                $j++;
            } elseif (!isset($b[$j]) || (isset($a[$i]) && $common[$i + 1][$j] >= $common[$i][$j + 1])) {
                $sections[$last][1] .= $a[$i++];
            } else {
                $sections[$last][2] .= $b[$j++];
            }
        }
        return $sections;
    }

    /**
     * A three-way merge for which only the hash of the original is known; null for a conflict. Each difference is a local edit or a change of
     * the release, so the original has one of its two sides. The choice of sides that gives the hash is the original, and its opposite the merge.
     */
    function merged($local, $new, $hash)
    {
        if ($local === $new || hash('sha512', $local) === $hash) {
            return $new;
        }
        if (hash('sha512', $new) === $hash) {
            return $local;
        }
        if (count(lines($local)) * count(lines($new)) > MAX_LINE_PAIRS) {
            return null;
        }
        $sections = sections(lines($local), lines($new));
        for ($choice = 0; count($sections) <= MAX_DIFFERENCES && $choice < 1 << count($sections); $choice++) {
            $original = $merge = '';
            foreach ($sections as $i => $section) {
                $edited = $choice >> $i & 1;
                $original .= $section[0] . $section[1 + $edited];
                $merge .= $section[0] . $section[2 - $edited];
            }
            if (hash('sha512', $original) === $hash) {
                return $merge;
            }
        }
        return null;
    }

    /** The local .user.ini, preceded by the release's settings that it does not mention. */
    function with_new_settings($local, $new)
    {
        return implode('', array_filter(lines("$new\n"), function ($line) use ($local) {
            return preg_match('/^([\w.]+)\s*=/', $line, $key) && !preg_match('/^[;\s]*' . preg_quote($key[1]) . '\s*=/m', $local);
        })) . $local;
    }

    function merge($root, $name, $copies, $release)
    {
        // On a retry, the file and the signature may be the new ones already.
        $local = read("$copies/$name") ?? read("$root/$name");
        if ($local === null) {
            return;
        }
        if (!file_exists("$copies/$name")) {
            write("$copies/$name.sha512", (string) shipped_hash($root, $name));
            write("$copies/$name", $local);
        }
        list($head, $tail) = parts($local);
        $new = parts(read("$release/$name"))[0];
        $text = merged($head, $new, read("$copies/$name.sha512"));
        if ($text === null) {
            $text = $name === '.user.ini' ? with_new_settings($head, $new) : $head;
            write("$copies/$name.new", $new);
            echo "warning: cannot merge the local edits of $root/$name with the release, so the local version stays. Compare it with $copies/$name.new\n";
        } elseif ($text !== $new) {
            echo "kept the local edits of $root/$name\n";
        }
        write("$root/$name", $text . $tail);
    }

    function append($file, $copy)
    {
        $additions = additions(read($copy));
        if ($additions !== '' && strpos(additions(read($file)), $additions) === false) {
            write($file, read($file) . "$additions\n");
            echo "kept the local lines at the end of $file\n";
        }
        $dropped = array_diff(array_filter(array_map('trim', lines(parts(read($copy))[1]))), array_map('trim', lines((string) read($file))));
        if ($dropped) {
            echo "Nextcloud regenerated $file without these lines of $copy. Add any that were your own again:\n", implode("\n", $dropped), "\n";
        }
    }

    function restore($file, $copy, $saved)
    {
        if ($saved === null) {
            return;
        }
        $current = read($file);
        if ($current !== null && (parts($current)[0] !== parts($saved)[0] || additions($current) !== additions($saved))) {
            file_exists($copy) || write($copy, $current);
            echo "warning: $file was changed after the backup and is restored. The changed version is $copy\n";
        }
        write($file, $saved);
    }

    list(, $command, $root, $directory, $source) = array_pad($argv, 5, '');
    foreach (FILES as $name) {
        $text = read("$root/$name");
        if ($command === 'merge') {
            merge($root, $name, $directory, $source);
        } elseif ($command === 'append') {
            append("$root/$name", "$directory/$name");
        } elseif ($command === 'restore') {
            restore("$root/$name", "$directory/$name", read("$source/" . basename($argv[5]) . "/$name"));
        } elseif ($command === 'backup' && $text !== null) {
            write("$directory/$name", $text);
        } elseif ($command === 'survey' && $text !== null && (hash('sha512', parts($text)[0]) !== shipped_hash($root, $name) || additions($text) !== '')) {
            echo "\nwarning=$root/$name has local edits. An upgrade keeps them and a rollback restores those of the backup; 'rota logs' reports conflicts\n";
        }
    }
  survey: |
    # shellcheck shell=sh
    # Refusals and warnings for a plan: sh survey PHP ROOT URL LOGIN-PROBE WEB-CONFIG INSTALLATION-SCRIPT ARGUMENT...
    php=$1 root=$2 url=$3 probe=$4 web_config=$5
    shift 5

    if ! unsupported=$(sh "$@") || [ -n "$unsupported" ]; then
      printf '%s\n' "$unsupported"
      [ "${unsupported%%=*}" = unsupported_installation ]
      exit
    fi
    "$php" "$web_config" survey "$root" || exit 1
    login=$("$php" -d allow_url_fopen=1 "$probe" "$url" 4) || { printf '%s\n' "$login"; exit 1; }
    printf '%s\n' "$login" | sed -n '
      s/^blocked \(.*\)/warning=\1, so Rota cannot verify it. Let the node itself request that page, or check it after the rollout/p
      s/^broken \(.*\)/warning=\1. If it still fails at the end, the rollout is held with maintenance mode on/p'
  installation: |
    # shellcheck shell=sh
    # Detects a product that runs from a snap or an application container, where the recipes must not replace its files. A host that is itself
    # a container (LXC, systemd-nspawn) is supported, and so are other containers beside an ordinary installation.
    #
    # sh installation check|survey PRODUCT DIRECTORY FILE PROCESS [IMAGE-FILE]
    #   check       fails with the reason; survey prints it as the fact unsupported_installation, which refuses a plan
    #   PRODUCT     its name, such as Nextcloud
    #   FILE        exists in DIRECTORY of an ordinary installation
    #   PROCESS     extended regular expression for a word of the server's command line
    #   IMAGE-FILE  exists only in the vendor's container image
    command=$1 product=$2 directory=$3 file=$4 process=$5 image_file=${6:-}
    system=${ROTA_SYSTEM_ROOT:-} # tests supply their own /proc and /snap
    name=$(printf %s "$product" | tr '[:upper:]' '[:lower:]')
    platform=

    # refuse KIND EVIDENCE ADVICE
    refuse() {
      reason="$product is a $1 installation ($2), which this recipe does not support. $3"
      if [ "$command" = survey ]; then
        printf 'unsupported_installation=%s\n' "$reason"
        exit 0
      fi
      printf 'error: %s\n' "$reason"
      exit 1
    }
    refuse_snap() { refuse snap "$1" "Upgrade it with snap refresh"; }
    refuse_container() { refuse "${platform}container" "$1" "Upgrade it by replacing the image"; }

    # The /proc directories of server processes in application containers other than ours. Processes may exit during the search.
    container_processes() {
      container='(docker|libpod|crio|containerd|nerdctl|kubepods[^:]*)[-/][0-9a-f]{64}'
      own=$(grep -soE "$container" "$system/proc/self/cgroup")
      grep -slE "$container" "$system"/proc/[0-9]*/cgroup | while read -r cgroup; do
        if [ "$(grep -soE "$container" "$cgroup")" != "$own" ] && grep -sqzE -- "$process" "${cgroup%/*}/cmdline"; then
          echo "${cgroup%/*}"
        fi
      done
    }

    # Whether that process has mounted the directory or its parent. mountinfo names a source by its device and its path on that device.
    mounts_directory() {
      DIRECTORY=$directory/ awk '
        function path(field) { gsub(/\\040/, " ", field); return field == "/" ? field : field "/" }
        NR == FNR && index(ENVIRON["DIRECTORY"], path($5)) == 1 && length(path($5)) >= longest {
          longest = length(path($5))
          source = parent = $3 path($4) substr(ENVIRON["DIRECTORY"], longest + 1)
          sub("[^/]+/$", "", parent)
        }
        NR != FNR && ($3 path($4) == source || $3 path($4) == parent) { found = 1 }
        END { exit !found }' "$system/proc/self/mountinfo" "$1/mountinfo" 2>/dev/null
    }

    directory=$(readlink -m -- "$directory") || { echo "error: '$3' is not a valid directory for $product"; exit 1; }
    case ${directory#"$system"}/ in
      /snap/* | /var/snap/* | /var/lib/snapd/snap/*) refuse_snap "its directory belongs to a snap" ;;
      */docker/volumes/* | */docker/overlay2/* | */containers/storage/*) refuse_container "its directory is in a container's storage" ;;
      */kubelet/pods/*) platform='Kubernetes ' && refuse_container "its directory is a volume of a pod" ;;
    esac

    if [ -n "$image_file" ] && [ -e "$system$image_file" ]; then
      [ ! -e "$system/run/secrets/kubernetes.io" ] || platform='Kubernetes '
      for sign in .dockerenv run/.containerenv run/secrets/kubernetes.io; do
        [ ! -e "$system/$sign" ] || refuse_container "the agent runs inside its image"
      done
    fi

    for server in $(container_processes); do
      if grep -sq kubepods "$server/cgroup"; then platform='Kubernetes '; else platform=; fi
      if mounts_directory "$server"; then
        refuse_container "process ${server##*/} serves its directory from a container"
      elif [ ! -e "$directory/$file" ] && grep -sqiF -- "$name" "$server/cmdline" "$server/mountinfo"; then
        refuse_container "process ${server##*/} runs in a container, and $directory has no $file"
      fi
    done

    if [ ! -e "$directory/$file" ]; then
      for snap in "$name" "$name-server"; do
        [ ! -e "$system/var/snap/$snap/current" ] || refuse_snap "the snap $snap is installed, and $directory has no $file"
      done
    fi
  rehearsal: |
    # shellcheck shell=sh
    # shellcheck disable=SC2119 # the store of rehearsal_schema is optional
    # Makes the copy for a rehearsal: sh rehearsal COMMAND SCRATCH KIND DATABASE SECRET [ARGUMENT]...
    #   needs
    #   backup PHP ROOT CONFIG-SCRIPT EXCLUDED...   copies the installation without the users' files
    #   restore PHP ROOT CONFIG-SCRIPT DUMP         in the sandbox
    #   schema
    command=$1 scratch=$2 copy=$2/database database=$4 secret=$5 php=$6 root=$7 config=$8
    case $3 in
      pgsql) type=postgresql port=5432 label='the database' ;;
      sqlite) type=sqlite port=0 ;;
      *) type=mysql port=3306 ;;
    esac
    # shellcheck source=../lib/database.sh
    . "$ROTA_DATABASE_LIB"
    # shellcheck source=../lib/rehearsal.sh
    . "$ROTA_REHEARSAL_LIB"
    # shellcheck source=../lib/mirror.sh
    . "$ROTA_MIRROR_LIB"

    fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

    read_settings() { settings=$("$php" "$config" "$root" settings) || fail "cannot read the configuration in $root/config"; }
    setting() { printf '%s\n' "$settings" | sed -n "s/^$1=//p"; }

    backup() {
      read_settings
      data=$(setting data)
      mirror "$root" "$data" "$root/data" "$@" || exit 1
      printf '%s\n' "$root/config" "$root/themes" "$root/apps" "$(setting apps)" | while IFS= read -r directory; do
        mirror "$directory" "$data" || exit 1
      done || exit 1
      mirror_empty "$data" || exit 1
      # The markers of a data directory, keys, and what the login page needs.
      for entry in "$data"/.ocdata "$data"/.ncdata "$data"/.htaccess "$data"/files_encryption "$data"/files_external; do
        mirror_entry "$entry" || exit 1
      done
      for appdata in "$data"/appdata_*; do
        for part in css js theming identityproof; do mirror "$appdata/$part" || exit 1; done
      done
      if [ "$type" = sqlite ]; then mirror_empty "$(dirname "$(readlink -m "$database")")"; fi
    }

    # An unreachable directory server would fail every step that lists users. The app stays enabled, so its migrations run.
    switch_off_ldap() {
      table=$(setting prefix)appconfig
      rows="WHERE appid = 'user_ldap' AND configkey LIKE '%ldap_configuration_active' AND configvalue = '1';"
      active=$(echo "SELECT configkey FROM $table $rows UPDATE $table SET configvalue = '0' $rows" | rehearsal_sql) ||
        fail "the backup is not that of a Nextcloud database; check the parameter database_name"
      [ -z "$active" ] || rehearsal_left_out ldap "LDAP and its users"
    }

    case $command in
      needs) rehearsal_check ;;
      backup) shift 8 && rehearsal_describe && backup "$@" ;;
      restore)
        read_settings
        rehearsal_start 127.0.0.1 "$port" && rehearsal_login "$(setting user)" "$(setting password)" && rehearsal_load "$9/database.sql" || exit 1
        switch_off_ldap
        "$php" "$config" "$root" isolate "$scratch/nextcloud.log" "$port" || fail "cannot rewrite the configuration of the copy"
        ;;
      schema) rehearsal_schema ;;
      *) fail "unknown command $command" ;;
    esac
  rehearsal-config: |
    <?php
    // Reads Nextcloud's configuration without running Nextcloud: php rehearsal.php ROOT COMMAND
    //   settings            prints what the rehearsal needs, as NAME=VALUE lines
    //   isolate LOG PORT    rewrites the copy's configuration so that it needs nothing but the private database server

    list(, $root, $command) = $argv;

    /** All configuration files, in the order in which Nextcloud merges them. */
    function files($root)
    {
        $extra = glob("$root/config/*.config.php") ?: [];
        natsort($extra);
        return array_merge(["$root/config/config.php"], $extra);
    }

    function load($file)
    {
        $CONFIG = [];
        require $file;
        return $CONFIG;
    }

    function say($name, $value)
    {
        echo "\n$name=$value\n";
    }

    /** A configuration file may refer to the installation's path. */
    class OC
    {
        public static $SERVERROOT;
    }
    OC::$SERVERROOT = $root;

    $config = [];
    foreach (files($root) as $file) {
        $config = array_merge($config, load($file));
    }

    if ($command === 'settings') {
        say('data', $config['datadirectory'] ?? "$root/data");
        say('user', $config['dbuser'] ?? '');
        say('password', $config['dbpassword'] ?? '');
        say('prefix', $config['dbtableprefix'] ?? 'oc_');
        foreach ($config['apps_paths'] ?? [] as $apps) {
            say('apps', $apps['path']);
        }
        exit(0);
    }

    foreach (['memcache.local', 'memcache.distributed', 'memcache.locking'] as $cache) {
        if (preg_match('/Redis|Memcached|KeyValue/i', $config[$cache] ?? '', $server)) {
            unset($config[$cache]);
            say('fact: rehearsal.left_out.cache', "the cache server ($server[0])");
        }
    }
    if (isset($config['objectstore']) || isset($config['objectstore_multibucket'])) {
        say('fact: rehearsal.left_out.objects', 'the object storage; the copy used an empty directory');
    }
    $dropped = ['objectstore', 'objectstore_multibucket', 'redis', 'redis.cluster', 'memcached_servers', 'dbreplica', 'dbdriveroptions', 'pgsql_ssl',
        'overwritehost', 'overwriteprotocol', 'overwritewebroot', 'tempdirectory', 'cache_path', 'logfile_audit', 'proxy'];
    $config = ['dbhost' => '127.0.0.1', 'dbport' => (int) $argv[4], 'appstoreenabled' => false, 'has_internet_connection' => false,
        'updatechecker' => false, 'log_type' => 'file', 'logfile' => $argv[3]] + array_diff_key($config, array_flip($dropped));
    foreach (array_slice(files($root), 1) as $file) {
        unlink($file) || exit(1);
    }
    // The file may be a link to production's.
    $file = "$root/config/config.php";
    exit(unlink($file) && file_put_contents($file, "<?php\n\$CONFIG = " . var_export($config, true) . ";\n") ? 0 : 1);
  database-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # Dump and restore of PostgreSQL, MySQL and SQLite, for all recipes. A restore recognises the dump's format from its content.
    #
    # The caller defines fail, and sets:
    #   type            postgresql, mysql or sqlite
    #   database        name, connection string or file
    #   secret          PostgreSQL's password file or MySQL's option file
    #   client, dumper  MySQL's programs; optional
    #   label, opt_out  how messages name the database, and advice after a failed dump; optional
    # To connect in another way, it redefines the next five functions.

    postgresql_run() { PGPASSFILE=$secret PGAPPNAME=rota "$@" --dbname="$database"; }

    mysql_run() {
      program=$1
      shift
      [ "$program" != "${dumper:-mysqldump}" ] || set -- --loose-set-gtid-purged=OFF "$@"
      "$program" --defaults-extra-file="$secret" "$@"
    }

    sqlite_run() { sqlite3 -init /dev/null -batch -bail -cmd '.timeout 10000' "$@"; }

    # Copies the database, which may be in use, to $database.rota-copy.
    sqlite_snapshot() { sqlite_run "$database" ".backup \"$(printf %s "$database" | sed 's/["\\]/\\&/g').rota-copy\""; }

    # Runs a command that touches an SQLite file.
    as_owner() { "$@"; }

    # Runs the statements on standard input, and prints the rows.
    database_sql() {
      case $type in
        postgresql) postgresql_run psql -X -w -q -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -v SHOW_CONTEXT=never ;;
        mysql) mysql_server_sql --database="$database" ;;
        sqlite) as_owner ls "$database" >/dev/null && sqlite_run "$database" ;; # sqlite3 would create a missing file
      esac
    }

    mysql_server_sql() {
      mysql_run "${client:-mysql}" --default-character-set=utf8mb4 --batch --skip-column-names --binary-mode --local-infile=0 \
        --skip-reconnect --connect-timeout=10 "$@"
    }

    # database_check [OPTION]...: fails unless the schema can be dumped. Options are for the dump program.
    database_check() {
      case $type in
        postgresql) export_to /dev/null --schema-only "$@" ;;
        mysql) export_to /dev/null --no-data "$@" ;;
        sqlite) export_to /dev/null .schema ;;
      esac
    }

    # database_require_space DIRECTORY: fails if a dump cannot be expected to fit there. The directory need not exist.
    # Tables contain unused space, so only half their size is required: this catches a full disk, and guarantees nothing.
    database_require_space() {
      case $type in
        postgresql) query="SELECT div(coalesce(sum(pg_table_size(relid)), 0), 2048) FROM pg_stat_user_tables;" ;;
        mysql) query="SELECT coalesce(sum(data_length), 0) DIV 2048 FROM information_schema.tables WHERE table_schema = database();" ;;
        sqlite) query="SELECT page_count * page_size / 2048 FROM pragma_page_count, pragma_page_size;" ;;
      esac
      needed_kb=$(echo "$query" | database_sql) || fail "cannot query the size of $(database_label)"
      until [ -d "$1" ]; do set -- "$(dirname "$1")"; done
      available_kb=$(df -Pk "$1" | awk 'NR == 2 { print $4 } END { exit NR < 2 }') || fail "cannot determine the free space in $1"
      [ "$available_kb" -ge "$needed_kb" ] ||
        fail "$1 has $available_kb KB free, but the dump of $(database_label) needs at least $needed_kb KB; free some space"
    }

    # database_dump FILE [OPTION]...: FILE appears only when it is complete. SQLite is copied, or written as SQL with the option .dump.
    database_dump() (
      target=$1
      shift
      umask 077
      mkdir -p "$(dirname "$target")" || exit 1
      trap 'rm -f "$target.partial"' EXIT
      export_to "$target.partial" "$@"
      is_complete "$target.partial" || fail "the dump of $(database_label) is incomplete"
      mv "$target.partial" "$target"
    )

    # database_restore FILE [BEFORE [AFTER]]: replaces the database's content, so tables that a newer release added are dropped.
    # BEFORE and AFTER are SQL for the same server session. The table rota_restore (see restore.sh) is kept.
    database_restore() {
      require_dump "$1"
      "${type}_restore" "$1" "${2:-}" "${3:-}"
    }

    require_dump() {
      [ -s "$1" ] || fail "the backup has no dump of $(database_label)"
      # In dumps of Rota's first release, MySQL's option file could switch off all comments, the end marker among them.
      if [ "$type" != mysql ] || head -n 3 "$1" | grep -aq '^-- M'; then
        is_complete "$1" || fail "cannot restore $(database_label): $1 is incomplete"
      fi
    }

    database_label() { printf %s "${label:-the database $database}"; }

    starts_with() { head -c "${#2}" "$1" | grep -aqxF "$2"; }

    export_to() {
      problem=$(exec 2>&1 >"$1" && shift && "${type}_export" "$@") || fail "cannot dump $(database_label): $problem${opt_out:+. $opt_out}"
    }

    is_complete() {
      case $type in
        postgresql)
          if starts_with "$1" PGDMP; then
            pg_restore --file=/dev/null "$1"
          else
            tail -n 10 "$1" | grep -aq '^-- PostgreSQL database dump complete'
          fi
          ;;
        mysql) tail -n 1 "$1" | grep -aq '^-- Dump completed' ;;
        # sqlite3 dumps what it can read, which may be nothing, and exits with 0.
        sqlite) starts_with "$1" SQLite || { grep -aq '^CREATE TABLE' "$1" && [ "$(tail -n 1 "$1")" = 'COMMIT;' ]; } ;;
      esac
    }

    # PostgreSQL

    postgresql_export() { postgresql_run pg_dump "$@" --no-password --exclude-table=rota_restore; }

    # Lists what a restore drops, as (step, kind, name, owner). Members of extensions are not in the dump and stay.
    postgresql_objects="
      SELECT step, kind, (pg_identify_object(catalog, id, 0)).identity AS name, owner FROM (
        SELECT pg_class.tableoid, oid, relnamespace, relowner, step, kind FROM pg_class JOIN (VALUES ('v', 1, 'VIEW'), ('m', 2, 'MATERIALIZED VIEW'),
          ('f', 3, 'FOREIGN TABLE'), ('r', 4, 'TABLE'), ('p', 4, 'TABLE'), ('S', 5, 'SEQUENCE'), ('c', 7, 'TYPE')) k (code, step, kind)
          ON code = relkind::text AND relname <> 'rota_restore'
        UNION ALL SELECT tableoid, oid, pronamespace, proowner, 6, 'ROUTINE' FROM pg_proc
        UNION ALL SELECT tableoid, oid, typnamespace, typowner, 7, 'TYPE' FROM pg_type WHERE typtype IN ('d', 'e', 'r')
      ) o (catalog, id, namespace, owner, step, kind)
      WHERE namespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (current_schemas(false)))
        AND NOT EXISTS (SELECT FROM pg_depend WHERE deptype = 'e' AND objid IN (id, (SELECT reltype FROM pg_class WHERE oid = id)))"

    # Prints a dump as SQL. Schemas are not dropped, so they are not created again and keep their default privileges, which may be another role's.
    postgresql_statements() {
      if starts_with "$1" PGDMP; then
        contents=$(pg_restore --list "$1") || return
        printf '%s\n' "$contents" | sed -E '/^[0-9; ]+(SCHEMA|(ACL|COMMENT) - SCHEMA|DEFAULT ACL) /d' |
          pg_restore --use-list=/dev/stdin --file=- "$1"
      else
        LC_ALL=C sed -E '/^COPY .* FROM stdin;$/,/^\\\.$/b
          /^ALTER DEFAULT PRIVILEGES FOR ROLE .*;$/d'"
          s/^CREATE SCHEMA ([^']*);\$/DO 'BEGIN IF to_regnamespace(''\\1'') IS NULL THEN & END IF; END';/" "$1"
      fi
    }

    # One transaction, committed only if the whole dump was read. To skip the restore, BEFORE prints "restored" and quits.
    postgresql_restore() {
      # A plain dump holds the whole database. An archive holds some schemas, and nothing outside them may be dropped.
      if starts_with "$1" PGDMP; then dependents=RESTRICT; else dependents=CASCADE; fi
      problem=$(
        exec 2>&1
        {
          printf '%s\n' 'BEGIN;' "$2" "SET LOCAL lock_timeout = '60s'; SET LOCAL client_min_messages = error;
            SELECT format('DROP %s IF EXISTS %s $dependents', kind, string_agg(name, ', ')) FROM ($postgresql_objects) o
            GROUP BY step, kind ORDER BY step \\gexec"
          postgresql_statements "$1" && printf '%s\n' "$3" "COMMIT; RESET ALL; SELECT 'restored';"
          # Clients from version 17 on set a parameter that older servers reject.
        } | sed '1,50{/^SET transaction_timeout = 0;$/d;}' | database_sql | grep -x restored >/dev/null
      ) || fail "cannot restore $(database_label): $problem"
    }

    # MySQL and MariaDB

    mysql_export() {
      case " $* " in *" --lock-tables "*) ;; *) set -- --single-transaction "$@" ;; esac
      mysql_run "${dumper:-mysqldump}" --quick --default-character-set=utf8mb4 --comments --no-tablespaces --hex-blob \
        --ignore-table="$database.rota_restore" "$@" -- "$database"
    }

    # Not atomic, but it can be repeated.
    mysql_restore() {
      selected='' drops=''
      # A dump made with --add-drop-database needs no database, which an interrupted restore may have dropped.
      if ! head -n 50 "$1" | grep -aq '^CREATE DATABASE '; then
        selected=--database=$database
        drops=$(echo "SELECT concat('DROP ', if(table_type = 'VIEW', 'VIEW', 'TABLE'), ' \`', replace(table_name, '\`', '\`\`'), '\`;')
          FROM information_schema.tables WHERE table_schema = database() AND table_name <> 'rota_restore';" | database_sql) ||
          fail "cannot list the tables of $(database_label)"
      fi
      problem=$(
        exec 2>&1
        { printf '%s\n' "$2" 'SET foreign_key_checks = 0;' "$drops" && cat "$1" && printf '%s\n' "$3" "SELECT 'restored';"; } |
          mysql_server_sql ${selected:+"$selected"} | grep -x restored >/dev/null
      ) || fail "the restore of $(database_label) is incomplete; remove the cause and retry: $(printf '%s\n' "$problem" | grep -a '^ERROR' || printf %s "$problem")"
    }

    # SQLite

    sqlite_export() (
      if [ $# -gt 0 ]; then
        echo "$1" | database_sql
        exit
      fi
      trap 'as_owner rm -f "$database.rota-copy"' EXIT
      as_owner rm -f "$database.rota-copy" && sqlite_snapshot >&2 && sqlite_verify_copy && as_owner cat "$database.rota-copy"
    )

    sqlite_verify_copy() {
      verdict=$(sqlite_run "$database.rota-copy" 'PRAGMA integrity_check') || return
      [ "$verdict" = ok ] || { printf '%s\n' "$verdict" >&2 && false; }
    }

    # The new file is built beside the database, so a failure leaves the database unchanged.
    sqlite_restore() {
      (
        umask 077
        trap 'as_owner rm -f "$database.rota-copy"' EXIT
        as_owner rm -f "$database.rota-copy" "$database.rota-copy-journal" || exit
        if starts_with "$1" SQLite; then
          as_owner dd of="$database.rota-copy" bs=1M conv=fsync status=none <"$1" || exit
        else
          sqlite_run "$database.rota-copy" <"$1" || exit
        fi
        [ ! -e "$database" ] || as_owner chmod --reference="$database" "$database.rota-copy" || exit
        as_owner rm -f "$database-journal" "$database-wal" "$database-shm" &&
          as_owner mv -f "$database.rota-copy" "$database" && as_owner sync "$(dirname "$database")"
      ) || fail "cannot restore $(database_label)"
    }
  rehearsal-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # A private PostgreSQL, MariaDB or MySQL server for a rehearsal, and the schema listing of those and SQLite.
    #
    # The caller defines fail, sources database.sh first, and sets its variables and:
    #   copy    a directory for this database, directly in ${rehearsal.dir}; the same in every stage
    #   owner   who runs the server if the caller is root; optional, default nobody
    #
    # Outside the sandbox, with the caller's connection to production:
    #   rehearsal_check                  for `needs`: fails with the package to install if this node has no server program
    #   rehearsal_describe               for `backup`: records production's version, encoding, locale, settings and roles in $copy
    #   rehearsal_address HOST           for `backup`: makes HOST lead to the private server in the sandbox. HOST is a name, an address, the
    #                                    path of a socket, or PostgreSQL's socket directory
    # Inside the sandbox. These never use the caller's connection:
    #   rehearsal_start HOST PORT        starts the server and creates the database. Databases with the same type and PORT share a server
    #   rehearsal_listen HOST            adds a further socket; the server already listens on every address
    #   rehearsal_login USER PASSWORD    gives a MySQL user all privileges on the database. PostgreSQL has production's roles, and trusts them
    #   rehearsal_load DUMP              database_restore, in PostgreSQL as the role that made the dump
    #   rehearsal_sql                    database_sql, as the same role
    #   rehearsal_schema [STORE]         prints the listing for `schema`. STORE defaults to the type and the name of the database
    # Anywhere:
    #   rehearsal_left_out NAME TEXT     adds a line to the report
    #
    # SQLite needs no server: the functions use $database, which must be in one of the section's mounts.

    rehearsal_left_out() { printf 'fact: rehearsal.left_out.%s=%s\n' "$1" "$2"; }

    # A socket's directory belongs to the database's user, so an empty one is mounted over it.
    rehearsal_address() (
      socket=$(socket_path "$1" 0)
      case $type:$1 in
        sqlite:* | *: | *:localhost | *:127.* | *:::1) ;;
        *:/*)
          directory=$(readlink -m "${socket%/*}")
          case $directory in /tmp | /run) ;; *) echo "fact: rehearsal.mount.socket-$(short_name "$directory")=$directory" ;; esac
          ;;
        *) echo "fact: rehearsal.host.database-$(short_name "$1")=$1" ;;
      esac
    )

    rehearsal_check() (
      [ "$type" != sqlite ] || { command -v sqlite3 >/dev/null || fail "a rehearsal needs the program sqlite3: install the package sqlite3"; exit; }
      production_version
      "${type}_find_server"
    )

    rehearsal_describe() (
      [ "$type" != sqlite ] || exit 0
      production_version
      mkdir -p "$copy" && printf '%s\n' "$server_version" >"$copy/version" || exit 1
      "${type}_describe" || fail "cannot read the settings of $(database_label)"
    )

    rehearsal_start() (
      [ "$type" != sqlite ] || exit 0
      case $2 in '' | *[!0-9]*) fail "'$2' is not the port of a database server" ;; esac
      server_version=$(cat "$copy/version") && echo "$2" >"$copy/port" || exit 1
      use_copy
      "${type}_find_server"
      if [ ! -d "$sockets" ]; then
        mkdir -m 755 "$sockets" && mkdir -m 700 "$copy/server" || exit 1
        [ "$(id -u)" != 0 ] || { chmod 711 "$copy" && chown "${owner:-nobody}" "$sockets" "$copy/server"; } || exit 1
        as_server_owner test -w "$copy/server" ||
          fail "the user ${owner:-nobody}, who runs the private database server, cannot reach $copy: let all users search the directories above the agent's"
        "${type}_launch" >"$copy/server.log" 2>&1 </dev/null ||
          fail "the private server for $(database_label) does not start: $(tail -n 8 "$copy/server.log")"
      fi
      problem=$("${type}_create" 2>&1) || fail "cannot create the copy of $(database_label): $problem"
      own_version=$(server_version_query | database_sql) || exit 1
      [ "$(server_series "$own_version")" = "$(server_series "$server_version")" ] ||
        rehearsal_left_out "${type}_version" "Production's database server, $(server_series "$server_version"): the copy ran on $(server_series "$own_version")"
      [ ! -e "$copy/locale-differs" ] || rehearsal_left_out locale "The database's locale $(described collate), which this node lacks: the copy used C"
      rehearsal_listen "$1"
    )

    rehearsal_listen() (
      use_copy
      socket=$(socket_path "$1" "${copy_port:-}")
      [ -z "$socket" ] || { mkdir -p "$(readlink -m "${socket%/*}")" && ln -sfn "$copy_socket" "$socket"; } ||
        fail "cannot put the socket of $(database_label) at $socket in the sandbox"
    )

    rehearsal_login() (
      [ "$type" = mysql ] || exit 0
      use_copy
      # The client's message could quote the password.
      for from in % localhost; do
        account="$(mysql_literal "$1")@'$from'"
        printf '%s\n' "SET sql_mode = ''; CREATE USER IF NOT EXISTS $account; ALTER USER $account IDENTIFIED BY $(mysql_literal "$2");
          GRANT ALL ON * TO $account;"
      done | database_sql 2>/dev/null || fail "cannot create the user $1 in the copy of $(database_label)"
    )

    rehearsal_load() (
      use_copy
      database_restore "$1"
      case $type in
        postgresql) echo 'SET client_min_messages = error; ANALYZE;' | database_sql ;;
        # Views and triggers run as the user who defined them.
        mysql)
          # shellcheck disable=SC2016 # the backticks are MySQL's quotes
          LC_ALL=C sed -nE 's#^(/\*!|CREATE ).*DEFINER=(`[^`]*`@`[^`]*`).*#CREATE USER IF NOT EXISTS \2; GRANT ALL ON * TO \2;#p' "$1" | database_sql
          ;;
      esac
    )

    rehearsal_sql() (use_copy && database_sql)

    rehearsal_schema() (
      use_copy
      rows=$("${type}_schema_query" | database_sql) || fail "cannot read the schema of $(database_label)"
      [ -n "$rows" ] || fail "the copy of $(database_label) has no tables"
      printf '%s\n' "$rows" | STORE=${1:-$type ${database##*/}} awk -F '[|\t]' -v OFS='\t' '{ $1 = $1 OFS ENVIRON["STORE"]; print }'
    )

    # The rest is internal.

    short_name() { printf %s "$1" | cksum | cut -d ' ' -f 1; }

    server_version_query() { if [ "$type" = mysql ]; then echo 'SELECT version();'; else echo 'SHOW server_version;'; fi; }

    production_version() { server_version=$(server_version_query | database_sql) || fail "cannot query the version of $(database_label)"; }

    server_series() {
      case $type:$1 in
        postgresql:*) echo "PostgreSQL ${1%%[!0-9]*}" ;;
        *MariaDB*) echo "MariaDB $(echo "$1" | cut -d . -f 1,2)" ;;
        *) echo "MySQL $(echo "$1" | cut -d . -f 1,2)" ;;
      esac
    }

    described() { sed -n "s/^$1=//p" "$copy/settings"; }

    # Redirects the functions of database.sh to the private server. Its socket is in the sandbox's /tmp, and so does not exist outside.
    # shellcheck disable=SC2317 # called by database.sh
    use_copy() {
      [ "$type" != sqlite ] || return 0
      copy_port=$(cat "$copy/port") || fail "the private server for $(database_label) has not been started"
      database=$(described database) copy_role=$(described role) sockets=/tmp/rota-$type-$copy_port
      for name in $(env | sed -nE 's/^((PG|MYSQL_)[A-Z_]*)=.*/\1/p'); do unset "$name"; done
      if [ "$type" = mysql ]; then
        copy_socket=$sockets/socket
        client=$(command -v "${client:-mysql}" || command -v mariadb)
        mysql_run() { program=$1 && shift && "$program" --no-defaults --socket="$copy_socket" --user=rota_rehearsal --max-allowed-packet=1G "$@"; }
      else
        copy_socket=$sockets/.s.PGSQL.$copy_port
        postgresql_run() { PGHOST=$sockets PGPORT=$copy_port PGUSER=$copy_role PGDATABASE=$database "$@"; }
      fi
    }

    as_server_owner() {
      if [ "$(id -u)" = 0 ]; then set -- setpriv --reuid "${owner:-nobody}" --regid "$(id -g "${owner:-nobody}")" --clear-groups -- "$@"; fi
      (cd / && exec "$@")
    }

    # socket_path HOST PORT: prints nothing unless HOST is a path.
    socket_path() {
      case $type:$1 in
        postgresql:/*/.s.PGSQL.* | mysql:/*) printf '%s\n' "$1" ;;
        postgresql:/*) printf '%s\n' "$1/.s.PGSQL.$2" ;;
      esac
    }

    # A self-signed certificate serves clients that require encryption, but not those that verify the server.
    make_certificate() {
      [ "$(described tls)" = on ] && command -v openssl >/dev/null &&
        as_server_owner openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=localhost -keyout "$copy/server/key" -out "$copy/server/certificate"
    }

    # PostgreSQL

    # Sets $programs. Prefers production's major version, then the newest.
    postgresql_find_server() {
      major=${server_version%%[!0-9]*}
      on_path=$(command -v initdb) && on_path=$(dirname "$(readlink -f "$on_path")")
      for programs in "/usr/lib/postgresql/$major/bin" "/usr/pgsql-$major/bin" "$on_path" $(printf '%s\n' /usr/lib/postgresql/*/bin /usr/pgsql-*/bin | sort -rV); do
        [ -x "$programs/initdb" ] || continue
        # An older server may not understand the dump.
        [ "$("$programs/initdb" --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" -lt "$major" ] || return 0
      done
      fail "a rehearsal needs the server programs of PostgreSQL $major on this node: install the package postgresql-$major (RPM: postgresql$major-server)." \
        "Its service need not run"
    }

    postgresql_describe() {
      database_sql >"$copy/settings" <<'END' &&
    SELECT unnest(ARRAY['database=' || datname, 'role=' || current_user, 'encoding=' || pg_encoding_to_char(encoding), 'collate=' || datcollate,
      'ctype=' || datctype, 'tls=' || current_setting('ssl'), 'locks=' || current_setting('max_locks_per_transaction'),
      'provider=' || (to_jsonb(d) ->> 'datlocprovider'), 'locale=' || coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale')])
    FROM pg_database d WHERE datname = current_database();
    END
        database_sql >"$copy/setup.sql" <<'END'
    SELECT format('SELECT %L WHERE to_regrole(%L) IS NULL \gexec', format('CREATE ROLE %I LOGIN %s %s %s', rolname, CASE WHEN rolsuper THEN 'SUPERUSER' END,
      CASE WHEN rolcreatedb THEN 'CREATEDB' END, CASE WHEN NOT rolinherit THEN 'NOINHERIT' END), quote_ident(rolname)) FROM pg_roles WHERE rolname !~ '^pg_';
    SELECT format('GRANT %s TO %s;', roleid::regrole, member::regrole) FROM pg_auth_members WHERE member::regrole::text !~ '^pg_';
    SELECT format('ALTER DATABASE %I OWNER TO %s;', datname, datdba::regrole) FROM pg_database WHERE datname = current_database();
    SELECT format('GRANT CREATE ON DATABASE %I TO %I;', current_database(), rolname) FROM pg_roles
      WHERE rolname !~ '^pg_' AND has_database_privilege(oid, current_database(), 'CREATE');
    SELECT format('CREATE SCHEMA IF NOT EXISTS %1$I; ALTER SCHEMA %1$I OWNER TO %2$s; REVOKE CREATE ON SCHEMA %1$I FROM PUBLIC;', nspname, nspowner::regrole)
      FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)';
    SELECT format('GRANT %s ON SCHEMA %I TO %s;', privilege_type, nspname, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
      FROM pg_namespace, aclexplode(nspacl) WHERE nspname !~ '^(pg_|information_schema$)';
    SELECT format('SELECT %L FROM pg_available_extensions WHERE name = %L \gexec',
      format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s CASCADE', extname, extnamespace::regnamespace), extname) FROM pg_extension ORDER BY oid;
    SELECT format('SELECT set_config(%L, %L, false); ALTER DATABASE %I SET %1$I FROM CURRENT;', name, setting, current_database()) FROM pg_settings
      WHERE name IN ('search_path', 'default_text_search_config', 'standard_conforming_strings');
    END
    }

    postgresql_launch() {
      as_server_owner "$programs/initdb" --pgdata="$copy/server/data" --username=rota_rehearsal --auth=trust --no-sync --encoding=UTF8 --locale=C || return
      {
        echo "listen_addresses = '*'
          port = $copy_port
          unix_socket_directories = '$sockets'
          max_locks_per_transaction = $(described locks)
          dynamic_shared_memory_type = mmap
          fsync = off
          max_wal_size = 256MB
          logging_collector = off"
        if make_certificate >&2; then printf '%s\n' 'ssl = on' "ssl_key_file = '../key'" "ssl_cert_file = '../certificate'"; fi
      } | as_server_owner tee -a "$copy/server/data/postgresql.conf" >/dev/null || return
      echo 'host all all all trust' | as_server_owner tee -a "$copy/server/data/pg_hba.conf" >/dev/null &&
        as_server_owner "$programs/pg_ctl" start --pgdata="$copy/server/data" --wait --timeout=600
    }

    postgresql_create() (
      copy_role=rota_rehearsal
      case $(described provider) in
        i) provider="LOCALE_PROVIDER icu ICU_LOCALE :'locale'" ;;
        b) provider="LOCALE_PROVIDER builtin BUILTIN_LOCALE :'locale'" ;;
        *) provider= ;;
      esac
      # The database postgres exists from the start.
      printf '%s\n' "SELECT 'DROP DATABASE postgres' WHERE :'database' = 'postgres' \\gexec" \
        "CREATE DATABASE :\"database\" TEMPLATE template0 ENCODING :'encoding' LC_COLLATE :'collate' LC_CTYPE :'ctype' $provider;" >"$copy/create.sql"
      if ! postgresql_create_in "$(described collate)" "$(described ctype)"; then
        postgresql_create_in C C && touch "$copy/locale-differs" || exit 1
      fi
      database_sql <"$copy/setup.sql" >/dev/null
    )

    postgresql_create_in() {
      postgresql_run psql -X -w -q -v ON_ERROR_STOP=1 --dbname=template1 --file="$copy/create.sql" -v "database=$database" \
        -v "encoding=$(described encoding)" -v "locale=$(described locale)" -v "collate=$1" -v "ctype=$2"
    }

    postgresql_schema_query() {
      cat <<'END'
    WITH t AS (
      SELECT c.oid, CASE WHEN pg_table_is_visible(c.oid) THEN relname::text ELSE nspname || '.' || relname END AS name
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)' AND relname <> 'rota_restore')
    SELECT 'table|' || name FROM t
    UNION ALL SELECT concat_ws('|', 'column', name, attname, format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'not-null' ELSE 'null' END,
        CASE WHEN atthasdef OR attidentity <> '' THEN 'default' ELSE 'no-default' END)
      FROM t JOIN pg_attribute ON attrelid = t.oid WHERE attnum > 0 AND NOT attisdropped
    UNION ALL SELECT concat_ws('|', 'key', name, CASE WHEN indisprimary THEN 'primary' ELSE 'unique' END,
        (SELECT string_agg(coalesce(attname::text, '(expression)'), ',' ORDER BY place) FROM unnest(indkey::int2[]) WITH ORDINALITY k (number, place)
          LEFT JOIN pg_attribute ON attrelid = t.oid AND attnum = number WHERE place <= coalesce((to_jsonb(i) ->> 'indnkeyatts')::int, indnatts)))
      FROM t JOIN pg_index i ON indrelid = t.oid WHERE indisunique;
    END
    }

    # MySQL and MariaDB

    # Sets $daemon, and $installer for MariaDB. Each rejects collations and statements of the other.
    mysql_find_server() {
      PATH=$PATH:/usr/sbin:/usr/libexec
      case $server_version in
        *MariaDB*)
          { daemon=$(command -v mariadbd || command -v mysqld) && installer=$(command -v mariadb-install-db || command -v mysql_install_db); } ||
            fail "a rehearsal needs the server programs of MariaDB on this node: install the package mariadb-server. Its service need not run"
          ;;
        *)
          installer=
          { daemon=$(command -v mysqld) && ! "$daemon" --version | grep -q MariaDB; } ||
            fail "a rehearsal needs the server program of MySQL on this node: install the package mysql-server. Its service need not run"
          ;;
      esac
    }

    mysql_literal() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }

    # The options are those that decide whether a statement is accepted.
    mysql_describe() {
      echo "SELECT concat('database=', database()); SELECT concat('charset=', @@character_set_database); SELECT concat('collate=', @@collation_database);
        SHOW SESSION STATUS LIKE 'Ssl_cipher';" | database_sql >"$copy/settings" && sed -i 's/^Ssl_cipher\t..*/tls=on/' "$copy/settings" &&
        options=$(echo "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('sql_mode', 'character_set_server', 'collation_server', 'lower_case_table_names',
          'default_storage_engine', 'explicit_defaults_for_timestamp', 'innodb_default_row_format', 'innodb_file_per_table', 'innodb_page_size',
          'innodb_strict_mode', 'innodb_read_only_compressed', 'sql_require_primary_key', 'transaction_isolation');" | database_sql) &&
        printf '%s\n' "$options" | sed 's/^/loose-/; s/\t\(.*\)/="\1"/' >"$copy/options"
    }

    mysql_launch() {
      {
        printf '%s\n' '[mysqld]' "datadir=\"$copy/server/data\"" "tmpdir=\"$copy/server\"" "socket=$copy_socket" "pid-file=$sockets/pid" "port=$copy_port" \
          skip-name-resolve skip-log-bin max-allowed-packet=1G innodb-flush-log-at-trx-commit=0 innodb-doublewrite=0 loose-innodb-log-file-size=32M \
          loose-mysqlx=OFF secure-file-priv=
        cat "$copy/options"
        if make_certificate >&2; then printf '%s\n' "ssl-key=\"$copy/server/key\"" "ssl-cert=\"$copy/server/certificate\""; fi
      } | as_server_owner tee "$copy/server/my.cnf" >/dev/null || return
      set -- --defaults-file="$copy/server/my.cnf"
      if [ -n "$installer" ]; then
        as_server_owner "$installer" "$@" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve
      else
        as_server_owner "$daemon" "$@" --initialize-insecure
      fi || return
      # An account of its own, because the product may log in as root. The installer's accounts would hide those of rehearsal_login.
      printf '%s\n' 'CREATE USER rota_rehearsal@localhost;' 'GRANT ALL ON *.* TO rota_rehearsal@localhost WITH GRANT OPTION;' \
        "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';" | as_server_owner tee "$copy/server/init.sql" >/dev/null || return
      as_server_owner setsid "$daemon" "$@" --init-file="$copy/server/init.sql" &
      until echo 'SELECT 1;' | mysql_server_sql >/dev/null 2>&1; do
        [ -e "/proc/$!/cwd" ] || return 1
        sleep 0.1
      done
    }

    mysql_create() {
      echo "CREATE DATABASE \`$database\` CHARACTER SET $(described charset) COLLATE $(described collate);" | mysql_server_sql
    }

    mysql_schema_query() {
      cat <<'END'
    SET group_concat_max_len = 65536;
    SELECT 'table', table_name FROM information_schema.tables WHERE table_schema = database() AND table_type <> 'VIEW' AND table_name <> 'rota_restore';
    SELECT 'column', table_name, column_name, replace(column_type, '|', '/'), if(is_nullable = 'YES', 'null', 'not-null'),
        if(column_default <> 'NULL' OR lower(extra) REGEXP 'auto_increment|generated', 'default', 'no-default')
      FROM information_schema.columns WHERE table_schema = database() AND table_name <> 'rota_restore'
        AND table_name NOT IN (SELECT table_name FROM information_schema.tables WHERE table_schema = database() AND table_type = 'VIEW');
    SELECT 'key', table_name, if(index_name = 'PRIMARY', 'primary', 'unique'), group_concat(coalesce(column_name, '(expression)') ORDER BY seq_in_index)
      FROM information_schema.statistics WHERE table_schema = database() AND non_unique = 0 AND table_name <> 'rota_restore' GROUP BY table_name, index_name;
    END
    }

    # SQLite. An INTEGER column that is the whole primary key is filled automatically.

    sqlite_schema_query() {
      cat <<'END'
    WITH t AS (SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite!_%' ESCAPE '!')
    SELECT 'table|' || name FROM t
    UNION ALL SELECT 'column|' || t.name || '|' || c.name || '|' || coalesce(nullif(lower(c.type), ''), 'any') || '|'
        || CASE WHEN c."notnull" THEN 'not-null' ELSE 'null' END || '|'
        || CASE WHEN upper(c.dflt_value) <> 'NULL' OR c.hidden > 1
          OR (c.pk AND lower(c.type) = 'integer' AND (SELECT max(pk) FROM pragma_table_info(t.name)) = 1) THEN 'default' ELSE 'no-default' END
      FROM t, pragma_table_xinfo(t.name) c
    UNION ALL SELECT 'key|' || t.name || '|primary|' || (SELECT group_concat(name) FROM (SELECT name FROM pragma_table_info(t.name) WHERE pk ORDER BY pk))
      FROM t WHERE EXISTS (SELECT 1 FROM pragma_table_info(t.name) WHERE pk)
    UNION ALL SELECT 'key|' || t.name || '|unique|' || (SELECT group_concat(coalesce(name, '(expression)')) FROM pragma_index_info(i.name))
      FROM t, pragma_index_list(t.name) i WHERE i."unique" AND i.origin <> 'pk';
    END
    }
  mirror-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets scratch
    # Copies parts of an installation for a rehearsal, in the stage `backup`. Each appears at its own path in the sandbox. Links in a path are
    # resolved, so a directory that an installation links to needs a call of its own. Name a directory before those inside it.
    #
    # The caller defines fail, and sets scratch to ${rehearsal.dir}.
    #   mirror PATH [EXCLUDED]...   copies a directory or a file, if it exists. Excluded directories stay empty
    #   mirror_empty DIRECTORY      an empty directory with the same owner and mode
    #   mirror_entry PATH           copies an entry of a directory that is mirrored as empty; if it is a link, also what it leads to

    mirror() (
      [ -e "$1" ] || exit 0
      source=$(readlink -e -- "$1") && shift || exit 1
      mirror_locate "$source"
      # It came with its parent, unless it was excluded there.
      if [ -f "$location" ] || [ -n "$(ls -A "$location" 2>/dev/null)" ]; then exit 0; fi
      for excluded; do shift && set -- "$@" "$(readlink -m -- "$excluded")"; done
      mirror_tree "$source" "$location" "$@" "$(readlink -m "$scratch")" || fail "cannot copy $source for the rehearsal as $(id -un)"
    )

    mirror_empty() (
      [ -d "$1" ] || exit 0
      source=$(readlink -e -- "$1") || exit 1
      mirror_locate "$source"
      mirror_directory "$source" "$location" || fail "cannot create the copy of $source"
    )

    mirror_entry() (
      if [ -L "$1" ]; then
        mirror_locate "$(readlink -e -- "${1%/*}")"
        [ -L "$location/${1##*/}" ] || cp -P -- "$1" "$location/" || exit 1
      fi
      mirror "$@"
    )

    # Sets $location to the copy of a resolved path. A path outside all earlier ones becomes a new mount.
    mirror_locate() {
      touch "$scratch/mirrors" || exit 1
      number=1
      while IFS= read -r mounted; do
        case $1/ in "$mounted"/*) location=$scratch/mirror-$number${1#"$mounted"} && return ;; esac
        number=$((number + 1))
      done <"$scratch/mirrors"
      location=$scratch/mirror-$number
      printf '%s\n' "$1" >>"$scratch/mirrors" && printf 'fact: rehearsal.mount.mirror-%s=%s\n' "$number" "$1" || exit 1
    }

    # mirror_directory SOURCE TARGET: creates it, and missing parents, like their sources.
    mirror_directory() {
      [ ! -d "$2" ] || return 0
      mirror_directory "${1%/*}" "${2%/*}" && mkdir "$2" && chmod --reference="$1" "$2" && chmod u+rwx "$2" &&
        { [ "$(id -u)" != 0 ] || chown --reference="$1" "$2"; }
    }

    # mirror_tree SOURCE TARGET EXCLUDED...
    mirror_tree() (
      from=$1 to=$2 whole=yes
      shift 2
      for excluded; do
        [ "$excluded" != "$from" ] || { [ ! -d "$from" ] || mirror_directory "$from" "$to"; exit; }
        case $excluded in "$from"/*) whole= ;; esac
      done
      if [ ! -d "$from" ] || [ -L "$from" ] || { [ -n "$whole" ] && [ ! -e "$from/lost+found" ]; }; then
        mirror_directory "${from%/*}" "${to%/*}" && cp -aT -- "$from" "$to"
        exit
      fi
      mirror_directory "$from" "$to" && ls "$from" >/dev/null || exit 1
      for entry in "$from"/* "$from"/.[!.]* "$from"/..?*; do
        if [ -e "$entry" ] || [ -L "$entry" ]; then mirror_tree "$entry" "$to/${entry##*/}" "$@" "$from/lost+found" || exit 1; fi
      done
    )
  restore-lib: |
    # shellcheck shell=sh disable=SC2154 # the caller sets the variables below
    # Restores data that nodes share. All nodes restore at the same time: the first to claim the hop in the table rota_restore uses its
    # backup, and the others wait. Needs database.sh, and:
    #   restored   the unpacked backup
    #   hop, node  the ids of the hop and of this node

    # The current password may be newer than the backup, and an interrupted restore may have removed its file. Changes $secret.
    keep_secret() {
      saved_secret=$restored/$(basename "$(dirname "$secret")")/$(basename "$secret")
      if [ ! -s "$secret" ]; then
        secret=$saved_secret
      elif [ -f "$saved_secret" ]; then
        cp -p "$secret" "$saved_secret" || exit 1
        secret=$saved_secret
      fi
    }

    # Whether all in a directory can be copied and deleted; lost+found is the file system's, and a server that runs deletes files meanwhile.
    require_access() {
      # The exit status of the search is useless while files come and go.
      find / -prune -readable >/dev/null || { echo "error: cannot check access to $1: install GNU findutils"; exit 1; }
      other=$(find "$1/" -name lost+found ! -readable -prune -o \( -type d ! \( -readable -writable -executable \) -o -type f ! -readable \) \
        -exec test -e {} \; -print -quit 2>/dev/null)
      [ -z "$other" ] || { echo "error: $(id -un), who restores backups, cannot replace $other: give it to that user (chown, chmod), or move it away"; exit 1; }
    }

    require_replaceable() {
      # An empty parameter would be the root directory.
      case $1 in
        /?*) ;;
        *) echo "error: '$1' is not a directory that can be restored"; exit 1 ;;
      esac
      case $(readlink -m "$restored")/ in
        "$(readlink -m "$1")"/*) echo "error: $restored, where a backup is unpacked, is inside $1 and would be deleted with it: choose another location"; exit 1 ;;
      esac
      require_access "$1"
    }

    # restore_directory DIRECTORY SAVED: replaces only the content, as the directory may be a link or a mount. A marker tells other nodes.
    restore_directory() {
      directory=$1 saved=$2
      if [ ! -d "$restored" ] || [ ! -x "$restored" ]; then echo "error: $(id -un) cannot read the unpacked backup $restored"; exit 1; fi
      # Not every backup has every directory.
      if [ ! -d "$saved" ] || [ "$(cat "$directory/.rota-restore" 2>/dev/null)" = "$hop" ]; then return; fi
      require_replaceable "$directory"
      # A directory that is restored read-only could not be replaced by the next attempt.
      find "$saved/" -type d -readable ! -writable -exec chmod u+w {} + 2>/dev/null
      require_access "$saved"
      find "$saved/" -mindepth 2 -name lost+found ! -readable -prune -exec rmdir {} + 2>/dev/null
      echo "== $directory"
      find "$directory/" -name lost+found ! -readable -prune -o ! -type d -exec rm -f {} + || exit 1
      # Those on which something is mounted stay.
      find "$directory/" -mindepth 1 -readable -empty -delete 2>/dev/null
      find "$saved/" -mindepth 1 -maxdepth 1 -name lost+found ! -readable -prune -o -exec cp -a -t "$directory/" {} + &&
        sync -f "$directory" && echo "$hop" >"$directory/.rota-restore" || exit 1
    }

    restore_directories() { for one; do restore_directory "$one" "$restored/$(basename "$one")"; done; }

    claim() {
      case $type in
        postgresql) ignore='' conflict='ON CONFLICT DO NOTHING' quiet='SET client_min_messages = warning;' ;;
        *) ignore=IGNORE conflict='' quiet='' ;;
      esac
      echo "$quiet CREATE TABLE IF NOT EXISTS rota_restore (hop varchar(190) PRIMARY KEY, node varchar(190), done int);
        INSERT $ignore INTO rota_restore VALUES ('$hop', '$node', 0) $conflict;" | database_sql
    }

    claim_column() { echo "SELECT $1 FROM rota_restore WHERE hop = '$hop';" | database_sql; }

    # restore_once COMMAND...: returns when the command has succeeded on one node. After a failure, a waiting node takes over.
    restore_once() {
      announced=
      while :; do
        # PostgreSQL fails when two nodes create the table at the same moment.
        { claim || claim; } && claimant=$(claim_column node) && finished=$(claim_column 'done') || exit 1
        [ "$finished" != 1 ] || return 0
        [ "$claimant" != "$node" ] || break
        [ "$claimant" = "$announced" ] || echo "$claimant is restoring the database"
        announced=$claimant
        sleep 1
      done
      if ("$@") && echo "UPDATE rota_restore SET done = 1 WHERE hop = '$hop';" | database_sql; then return; fi
      echo "DELETE FROM rota_restore WHERE hop = '$hop' AND done = 0;" | database_sql
      exit 1
    }

    # remove_markers DIRECTORY...
    remove_markers() {
      for directory; do rm -f "$directory/.rota-restore"; done
      [ "$type" = sqlite ] || echo 'DROP TABLE IF EXISTS rota_restore;' | database_sql
    }
