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
    run: ["${php}", -d, allow_url_fopen=1, "${script.probe}", "${url}", "10", status.php]
    capture: '"versionstring": ?"(?<version>\d+(?:\.\d+)+)"'
  data:
    run: [sh, "${script.data-version}", "${database}", "${database_name}", "${database_password}"]
    capture: '^data (?<version>[\d.]+)$'
newest: "34"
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
  - {release: "33", when: {app_servers: several}, what: "give every app server a unique serverid, 0 to 511, in its config.php; if they share that file, set the variable NC_serverid for both the web server and occ"}
# Tasks in the vendor's notes that the survey answers.
needless:
  - {step: 'PHP ?[\d., and]+ (is|are) no longer supported\.?', above: php}
  - {step: 'PostgreSQL [\d., and]+ (is|are) no longer supported\.?', above: postgresql}
  - {step: 'MariaDB [\d., and]+ (is|are) no longer supported\.?', above: mariadb}
  - {step: 'MySQL [\d., and]+ (is|are) no longer supported\.?', above: mysql}
  - {step: 'Make sure that your web server is serving files with the .*webp.*', when: {htaccess: used}}
  - {step: 'The recommended .*nginx configuration.*', when: {web_server: apache}}
  - {step: 'It has been removed from Nextcloud.s .*htaccess.*', when: {htaccess: used}}
  - {step: 'Add the new preview provider .*ImaginaryPDF.*', when: {imaginary: "no"}}
releases:
  sources:
    - github: nextcloud-releases/server
      file: "https://download.nextcloud.com/server/releases/nextcloud-{version}.tar.bz2"
      checksum: "{file}.sha256"
      signature: "{file}.asc"
  # A withdrawn release keeps its tag and its image; only the updater's list drops it.
  current: https://raw.githubusercontent.com/nextcloud-releases/updater_server/production/config/releases.json
  notes: ["https://raw.githubusercontent.com/nextcloud/documentation/stable{major}/admin_manual/release_notes/upgrade_to_{major}.rst"]
parameters:
  root: {default: /var/www/nextcloud, about: The installation; its archive contains a directory nextcloud.}
  user: {default: www-data, about: "Owner of config/config.php; occ must run as this user."}
  php: {default: php, about: The command-line PHP program.}
  url: {default: "http://127.0.0.1", about: "The address at which this node answers status.php, with the sub-directory if there is one."}
  host: {default: "", about: "The virtual host to request at url, if it is not the host in url."}
  log: {default: "${data}/nextcloud.log", about: "Nextcloud's log, which is watched for new errors, and quoted when a page fails."}
  web: {default: apache2, about: "The systemd unit that runs PHP for the web: apache2, or php8.2-fpm. Its restart clears the code cache."}
  data: {default: "${root}/data", about: "Directory of the users' files; the path of the directory config leaves them out of the backup."}
  database: {default: mysql, about: "mysql (also MariaDB), pgsql, or sqlite (one app server only)."}
  database_name: {default: nextcloud, about: "What to dump: for MySQL a name, for PostgreSQL a connection string without the password, such as 'host=127.0.0.1 user=nextcloud dbname=nextcloud', for SQLite the file."}
  database_password: {secret: false, default: "${root}/config/rota-dump.secret", about: "Option file of MySQL (a section [client] with user and password), or password file of PostgreSQL."}
  compose: {default: "", about: "The Compose service, as PROJECT/SERVICE; empty for an installation on the host."}
  config: {default: "${root}/config", about: "Under Compose: where the directory config is on the host."}
  database_service: {default: "", about: "Under Compose: the service whose client programs dump the database; empty for those of the host."}
  skip: {default: "", about: "Absolute paths that are not backed up or restored, separated by spaces; under Compose, paths in the container."}
  restore_shared: {default: "", about: "Under Compose: paths in the container whose mounts are restored although other containers can write to them."}
  keep_apps: {default: "", about: "Third-party apps that stay enabled during an upgrade, separated by spaces, such as an authentication app."}
  test_authorization: {secret: true, default: "", about: "Authorization header of an account with which the smoke test logs in, preferably 'Bearer APP-PASSWORD'."}
  test_user: {default: "", about: "That account's name, to test its password too."}
  test_password: {secret: true, default: "", about: That account's password.}
  test_file: {default: "", about: "A small file of that account, such as Readme.md, which the smoke test downloads."}
  releases: {default: "/var/lib/rota-nextcloud/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "/var/lib/rota-nextcloud/reloads", about: "Where apps and backups are unpacked and copied; not shared with other nodes, and writable for the owner."}
  dump: {default: "${reloads}/rota-dump", about: "Where the database is dumped to; app servers must not share it."}
secrets:
  - {file: "${database_password}", each: '^(?:(?:[^\\:\n]|\\.)*+:){4}(?<value>.+)$'}
  - {file: "${database_password}", each: '(?i)^[ \t]*passw(?:or)?d[ \t]*=[ \t]*(["'']?)(?<value>.+?)\1[ \t]*$'}
  - {file: "${config}/config.php", each: '(?:password|passwordsalt|secret)["''] *=> *(["''])(?<value>(?:\\.|(?!\1).)++)\1'}
user: "${user}"
compose: {images: '(^|/)nextcloud$', skip: "${skip}", restore_shared: "${restore_shared}"}
environment:
  ROTA_REFUSALS: "${state.dir}/refused-logins"
  ROTA_ROOT: "${root}"
  ROTA_CONFIG: "${config}"
  ROTA_RELEASES: "${releases}"
  ROTA_DATABASE_SERVICE: "${database_service}"
  ROTA_HOST: "${host}"
  ROTA_LOG: "${log}"
  ROTA_SKIP: "${skip}"
  ROTA_SKIP_LIB: "${script.skip-lib}"
  ROTA_SKIP_LIST: "${state.dir}/.rota-skip"
  ROTA_PROCESSES: "${script.processes}"
  ROTA_PREFIX: "${script.prefix}"
  ROTA_REPLACE_LIB: "${script.replace-lib}"
  ROTA_CENSUS_LIB: "${script.census-lib}"
  ROTA_DATABASE_LIB: "${script.database-lib}"
  ROTA_SETUP_LIB: "${script.setup-lib}"
  ROTA_REHEARSAL_LIB: "${script.rehearsal-lib}"
  ROTA_MIRROR_LIB: "${script.mirror-lib}"
  ROTA_RESTORE_LIB: "${script.restore-lib}"
health:
  # Health must hold in maintenance mode, so undrain checks the login page.
  - {run: ["${php}", -d, allow_url_fopen=1, "${script.probe}", "${url}", "10", status.php], expect: ['"installed": ?true']}
smoke:
  - title: login page
    run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", smoke, "${script.probe}", "${url}", "${state.dir}"]
  - title: storage of the test account
    when: {test_authorization: .+}
    run: [sh, "${script.account}", "${php}", "${script.probe}", "${url}", "${test_file}"]
    env:
      ROTA_AUTHORIZATION: "${test_authorization}"
      ROTA_TEST_USER: "${test_user}"
      ROTA_TEST_PASSWORD: "${test_password}"
      ROTA_LOGINS_LIB: "${script.logins-lib}"
test_account:
  test: storage of the test account
  create: {run: [sh, "${script.occ}", "${php}", "${root}", "${script.test-account}", create, "${script.probe}", "${url}"]}
  remove: {run: [sh, "${script.occ}", "${php}", "${root}", "${script.test-account}", remove]}
# The app and the class of the exception. Only PHP's own messages are quoted, because the others name users and files.
# Clients cause the exceptions of WebDAV's own classes.
error_log:
  file: "${log}"
  each: '^\{"reqId":"[^"]*","level":[34],.*?"app":"(?<error>[^"]*)"(?!.*"Exception":"(?:Sabre|OCA\\\\DAV\\\\Connector\\\\Sabre)\\\\[\w\\]*Exception\\)(?:.*?"Exception":"(?:(?<engine>(?:Type|Value|ArgumentCount|Parse)?Error)","Message":"(?<message>[^"]*)|(?<exception>[^"]*)))?'
census:
  - title: nextcloud
    run: [sh, "${script.census}", "${database}", "${database_name}", "${database_password}"]
  - title: project
    when: {compose: .+}
    run: [sh, "${script.rota-compose}", census]
configuration:
  when: {compose: ""}
  files: ["${root}/config/config.php", "${root}/config/*.config.php"]
  rewrites: true
  validate: {run: [sh, "${script.syntax}", "${php}"]}
  # PHP reads the files for each request.
  status: {run: [sh, -c, 'printenv ROTA_CHANGED | sed s/^/active=/']}
doctor:
  - the expected release runs, and there is enough disk space
  - occ runs as the owner of the configuration
  - the unit that runs PHP is known
  - the files and the database to back up are those of this installation
  - the database can be dumped
  - the owner of the installation has write access
  - Nextcloud can change its configuration
  - the web server could start again
installed: "${root}/updater"            # Nextcloud's own updater refuses to work beside unknown files
discover:
  run: [sh, "${script.discover}", "${script.config}", "${script.probe}", "${script.web}", "${script.php}", "${state.dir}", "${php}", "${root}", "${url}", "${database_password}"]
  each: '^(?<name>\w+)=(?<value>.*)$'
survey:
  run: [sh, "${script.survey}", "${php}", "${root}", "${url}", "${script.probe}", "${script.web-config}", "${script.web}", "${web}", "${data}",
        "${script.facts}", "${script.config}", "${database}", "${database_name}", "${database_password}",
        "${script.storage}", "${script.places}", "${script.inventory}",
        "${script.installation}", survey, Nextcloud, "${root}", config/config.php, "apache2|httpd|php-fpm", /usr/src/nextcloud/version.php]
  each: '^(?<name>\w+)=(?<value>.*)$'
while_stopped: refuse                   # later phases rely on what check and drain record
phases:
  stage:
    within: 30m
    do:
      - fetch: artifact
      - when: {compose: ""}
        unpack: {from: "${artifact.file}", to: "${releases}/${release.version}"}
      - when: {compose: .+}
        compose: {do: stage}
  check:
    within: 12h                         # to archive many files
    estimate: 30s
    do:
      - title: the installation is not a container or a snap
        when: {compose: ""}
        run: [sh, "${script.installation}", check, Nextcloud, "${root}", config/config.php, "apache2|httpd|php-fpm", /usr/src/nextcloud/version.php]
      - title: there is one app server
        when: {compose: .+, backup.shared: ""}
        run: [sh, -c, 'echo "error: under Compose, Nextcloud can have only one app server"; exit 1']
      - when: {compose: .+}
        compose: {do: check}
      - title: the expected release runs, and there is enough disk space
        wait: true
        until:
          - {version: "${release.previous}"}
          - {free: "${root}", at_least: 1GB}
        within: 30s
      - title: occ runs as the owner of the configuration
        when: {compose: ""}
        run:
          - sh
          - -c
          - |
            owner=$(stat -L -c %U "$0/config/config.php") && [ "$owner" = "$(id -un)" ] ||
              { echo "error: $0/config/config.php belongs to $owner, and occ would run as $(id -un): set the parameter user"; exit 1; }
          - "${root}"
      - title: the unit that runs PHP is known
        when: {compose: ""}
        run: [sh, "${script.web}", check, "${web}"]
      # They keep the old code, and write to the database in maintenance mode too.
      - title: no permanent occ worker runs (stop the workers' units until the rollout has ended)
        run: [sh, "${script.processes}", "${root}", workers]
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
        when: {compose: ""}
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
        when: {compose: ""}
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.parameters}", "${data}", "${database}", "${database_name}"]
        unless: [{run: [test, -z, "${hop.backup}${hop.restore}"]}]
      - title: the database can be dumped
        run: [sh, "${script.backups}", dumpable, "${database}", "${database_name}", "${database_password}"]
      - title: the database can be restored
        when: {hop.restore: .+}
        run: [sh, "${script.backups}", restorable, "${database}", "${database_name}", "${database_password}"]
      - title: there is space to keep the current database
        when: {hop.restore: .+}
        run: [sh, "${script.backups}", space, "${database}", "${database_name}", "${database_password}", "${backup.dir}"]
      - title: the new release supports the database server
        run: [sh, "${script.backups}", supported, "${database}", "${database_name}", "${database_password}", "${release.version}"]
        unless: [{run: ["${php}", -r, 'exit((int) ((int) $argv[1] > (int) $argv[2]));', --, "${release.version}", "${release.previous}"]}]
      - title: the enabled apps exist for the new major release
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", ahead, "${release.version}", "${script.config}", "",
              "${releases}/${release.version}/nextcloud/core/shipped.json"]
        unless: [{run: [sh, -c, '[ "$${0%%.*}" -le "$${1%%.*}" ]', "${release.version}", "${release.previous}"]}]
      - title: the database has no copy of a table
        when: {database: mysql}
        run: [sh, "${script.backups}", copies, "${database}", "${database_name}", "${database_password}"]
        unless: [{run: [sh, -c, '[ "$${0%%.*}" -le "$${1%%.*}" ]', "${release.version}", "${release.previous}"]}]
      - title: the owner of the installation has write access
        when: {compose: ""}
        run: [sh, "${script.access}", "${root}", "${reloads}"]
      - title: Nextcloud can change its configuration
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.writable}", "${script.config}"]
      - title: the web server could start again
        when: {compose: ""}
        run: [sh, "${script.web}", startable, "${web}", "${data}"]
      - title: there is space for the dump
        run: [sh, "${script.backups}", space, "${database}", "${database_name}", "${database_password}", "${dump}"]
        unless: [{run: [test, -z, "${hop.backup}"]}]
      - title: the file list of the installed release is readable
        when: {compose: ""}
        run: [sh, "${script.install}", "${root}", check, "${php}", "${state.dir}"]
      - title: .htaccess and .user.ini are readable
        when: {compose: ""}
        run: ["${php}", "${script.web-config}", survey, "${root}"]
      - title: the backup can be restored
        when: {compose: ""}
        run: [sh, "${script.backups}", check, "", "", "", "${reloads}/restored", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
        unless: [{run: [test, -z, "${hop.backup}${hop.restore}"]}]
      - title: copy the release before the stop
        when: {compose: ""}
        run: [sh, "${script.prepare}", copy, "${state.dir}", "${root}", "${releases}/${release.version}/nextcloud", "${reloads}", "${data}", "${root}/config"]
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
      - title: archive files before the stop
        when: {compose: ""}
        archive: {paths: ["${root}/apps", "${data}", "${state.dir}/.rota-skip"], to: "${backup.precopy}"}
      - title: archive volumes before the stop
        when: {compose: .+}
        archive: {paths: ["${state.dir}/compose/volumes/*"], to: "${backup.precopy}"}
    undo:
      - remove: {paths: ["${backup.precopy}"]}
      - title: delete the replaced release
        when: {compose: ""}
        run: [sh, "${script.prepare}", discard, "${state.dir}"]
  backup:
    stopped: true                       # in a full stop; a rollback then loses nothing from before the upgrade
    within: 12h
    do:
      - title: dump the database
        run: [sh, "${script.backups}", dump, "${database}", "${database_name}", "${database_password}", "${dump}"]
      # The upgrade updates them, which makes them too new for the restored database.
      - title: save apps that are in other directories
        when: {compose: ""}
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", save, "${dump}", "", ""]
      - title: save .htaccess and .user.ini
        when: {compose: ""}
        run: ["${php}", "${script.web-config}", backup, "${root}", "${dump}"]
      - title: list the paths to skip
        when: {compose: ""}
        run: [sh, -c, '. "$ROTA_SKIP_LIB" && write_skip_list "$@"', skip, "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
      - title: archive database, configuration, themes and files
        when: {compose: ""}
        archive: {paths: ["${dump}", "${root}/config", "${root}/themes", "${root}/apps", "${data}", "${state.dir}/.rota-skip"], to: "${backup.dir}/nextcloud.tar.zst"}
      - when: {compose: .+}
        compose: {do: volumes}
      - title: archive database and volumes
        when: {compose: .+}
        archive: {paths: ["${dump}", "${state.dir}/compose/volumes/*"], to: "${backup.dir}/nextcloud.tar.zst"}
      - remove: {paths: ["${dump}"]}
  drain:
    within: 5m
    do:
      - title: record whether the login page is reachable
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", note, "${script.probe}", "${url}", "${state.dir}"]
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
        until: [{run: [sh, "${script.processes}", "${root}", jobs]}]
        every: 1s
        within: 20m
      - when: {compose: .+}
        compose: {do: stop}
        until: [{compose: stopped}]
        every: 500ms
      - when: {compose: ""}
        service: {unit: "${web}", do: stop}
        until: [{run: [sh, -c, '! systemctl --quiet is-active -- "$0"', "${web}"]}]
        every: 500ms
        within: 5m
      - title: no other unit serves Nextcloud (the parameter web names the one that runs PHP)
        when: {compose: ""}
        wait: true
        until: [{run: ["${php}", -d, allow_url_fopen=1, "${script.probe}", "${url}", "10", status.php], exit: [0, 1], reject: ['"installed"']}]
        every: 500ms
        within: 30s
  install:
    within: 30m
    do:
      # An incompatible app could break the upgrade. The old code disables them, because the new code may not be able to write
      # settings before its upgrade has run.
      - title: disable third-party apps for a major upgrade
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", aside, "${rollout.id}", "${keep_apps}", "", "${reloads}/aside", "${hop.id}"]
        unless: [{run: [sh, -c, 'grep -qx "$0" "$1" || [ "$${2%%.*}" -ge "$${3%%.*}" ]', "${hop.id}", "${reloads}/aside", "${release.previous}", "${release.version}"]}]
      - title: merge local edits of .htaccess and .user.ini
        run: ["${php}", "${script.web-config}", merge, "${root}", "${state.dir}/web-config/${hop.id}", "${releases}/${release.version}/nextcloud/"]
      - title: install the new release
        when: {compose: ""}
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}", "${state.dir}"]
      - title: record the installed artifact
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${root}/updater/.rota-artifact"}
      - when: {compose: .+}
        compose: {do: install}
  migrate:
    once: true
    within: 12h
    do:
      - title: run the image's entrypoint
        when: {compose: .+}
        run: [sh, "${script.entrypoint}", "${state.dir}/entrypoint/${hop.id}"]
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
        run: ["${php}", "${script.web-config}", append, "${root}", "${state.dir}/web-config/${hop.id}", "${releases}/${release.version}/nextcloud/"]
  start:
    within: 5m
    do:
      - when: {compose: ""}
        service: {unit: "${web}", do: start}
      - when: {compose: .+}
        compose: {do: start}
        until: [{compose: running}]
        alive: [{compose: alive}]
        every: 500ms
      - title: the release answers
        wait: true
        until:
          - {run: ["${php}", -d, allow_url_fopen=1, "${script.probe}", "${url}", "10", status.php], expect: ['"installed": ?true']}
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
      - when: {compose: .+}
        compose: {do: unfence}
      - title: enable apps that an abandoned upgrade disabled
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", resume, "", "", ""]
      - title: the apps that were enabled are enabled
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", reopen, "", "", ""]
      - title: end maintenance mode and check the login page
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", open, "${script.probe}", "${url}", "${state.dir}", "${script.apps}"]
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
      - remove: {paths: ["${releases}", "${state.dir}/entrypoint"], keep: 2}
      - when: {compose: .+}
        compose: {do: clean}
      - title: delete the replaced release
        when: {compose: ""}
        run: [sh, "${script.prepare}", discard, "${state.dir}"]
      - title: remove the restore markers
        run: [sh, "${script.backups}", forget, "${database}", "${database_name}", "${database_password}", "", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
rollback:
  # Without occ: the database may be broken until it is restored.
  install:
    within: 30m
    do:
      - title: merge local edits of .htaccess and .user.ini
        when: {compose: ""}
        run: ["${php}", "${script.web-config}", merge, "${root}", "${state.dir}/web-config/${hop.id}", "${releases}/${release.version}/nextcloud"]
      - title: install the previous release
        when: {compose: ""}
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}", "${state.dir}"]
      - title: record the installed artifact
        when: {compose: ""}
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${root}/updater/.rota-artifact"}
      - when: {compose: .+}
        compose: {do: install}
  restore:
    within: 12h
    do:
      - remove: {paths: ["${reloads}/restored"]} # left by an earlier attempt
      - when: {compose: ""}
        restore: {from: "${backup.dir}/nextcloud.tar.zst", to: "${reloads}/restored", against: ["${root}/apps", "${data}"]}
      - when: {compose: .+}
        restore: {from: "${backup.dir}/nextcloud.tar.zst", to: "${reloads}/restored", against: ["${state.dir}/compose/volumes/*"]}
      # The database is dumped to replaced.dir, and the files are moved there, so no second backup is needed.
      - title: restore database, configuration, themes and files
        when: {compose: ""}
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
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
      - title: restore the database
        when: {compose: .+}
        run: [sh, "${script.backups}", restore, "${database}", "${database_name}", "${database_password}", "${reloads}/restored", "${dump}", "${hop.id}", "${node.name}"]
        env: {ROTA_REPLACED_DIR: "${replaced.dir}"}
      - title: restore the volumes, which include the code
        when: {compose: .+}
        compose: {do: restore, from: "${reloads}/restored"}
      # Before occ, which refuses a data directory that a newer release has marked.
      - title: reconcile the database with the files that are not restored
        run: [sh, "${script.storage}", reconcile, "${php}", "${root}", "${data}", "${database}", "${database_name}", "${database_password}",
              "${script.places}", "${script.reconcile}", "${reloads}/restored", "${dump}", "${hop.id}", "${node.name}", "${state.dir}/reconciled"]
      # Other app servers may still be restoring.
      - title: maintenance mode on
        run: ["${php}", "${root}/occ", maintenance:mode, --on]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance on$]}]
      - title: regenerate .htaccess
        when: {compose: ""}
        run: ["${php}", "${root}/occ", maintenance:update:htaccess, --no-interaction]
        exit: any
      - title: keep local lines at the end of .htaccess
        when: {compose: ""}
        run: ["${php}", "${script.web-config}", append, "${root}", "${state.dir}/web-config/${hop.id}"]
      - title: restore .htaccess and .user.ini
        when: {compose: ""}
        run: ["${php}", "${script.web-config}", restore, "${root}", "${state.dir}/web-config/${hop.id}", "${reloads}/restored", "${dump}"]
      # maintenance:data-fingerprint would give each app server another one, and clients would see it change with every request.
      - title: notify clients of the restore
        run: ["${php}", "${root}/occ", config:system:set, data-fingerprint, "--value=${hop.id}"]
      - remove: {paths: ["${reloads}/restored", "${dump}", "${root}/config/CAN_INSTALL"]}
setup:
  list: {run: [sh, "${script.setup}", list, "${database}", "${database_name}", "${database_password}", "${php}", "${root}", "${data}", "${web}"]}
  prepare: {run: [sh, "${script.setup}", prepare, "${database}", "${database_name}", "${database_password}", "${php}", "${root}", "${data}", "${web}"]}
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
              "${php}", "${root}", "${script.config}", "${releases}", "${reloads}"]
  restore:
    within: 12h
    do:
      - title: restore the database
        run: [sh, "${script.rehearsal}", restore, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}",
              "${php}", "${root}", "${script.config}", "${backup.dir}"]
      - title: record the background job mode
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", note, "${rehearsal.dir}/jobs"]
  schema: {title: list the schema, run: [sh, "${script.rehearsal}", schema, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
  # The stage verify names the apps that stay disabled.
  census: {title: take the census, run: [sh, "${script.rehearsal}", census, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}"]}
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
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", rehearse, "${rollout.id}", "", ""]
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
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", rehearse, "${script.probe}", "http://127.0.0.1:8080", "${state.dir}",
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
  drill:
    within: 12h
    do:
      - title: copy the release, and take the rest from the backup
        run: [sh, "${script.rehearsal}", drill, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}",
              "${php}", "${root}", "${script.config}", "${backup.dir}", "${dump}", "${data}", "${releases}", "${reloads}"]
  login:
    do:
      - title: log in with the test account
        run: [sh, "${script.account}", "${php}", "${script.probe}", "http://127.0.0.1:8080", "${test_file}"]
        env: {ROTA_AUTHORIZATION: "${test_authorization}", ROTA_LOGINS_LIB: "${script.logins-lib}", ROTA_HOST: ""}
  recount: {title: take the census, run: [sh, "${script.rehearsal}", recount, "${rehearsal.dir}", "${database}", "${database_name}", "${database_password}", "${script.census}"]}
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
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", note, "${script.probe}", "${url}", "${state.dir}"]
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
          until: [{run: ["${php}", -d, allow_url_fopen=1, "${script.probe}", "${url}", "10", status.php], expect: ['"installed": ?true']}]
          every: 200ms
          within: 1m
    verify:
      within: 5m
      do:
        - title: the newest versions are enabled
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", prove, "${reloads}/${rollout.id}", "${module.names}", ""]
        - title: check the login page
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.login}", verify, "${script.probe}", "${url}", "${state.dir}"]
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
  # PHP's own message may quote a password.
  syntax: |
    printenv ROTA_CHANGED | while read -r file; do
      [ ! -e "$file" ] || "$1" -l "$file" >/dev/null 2>&1 || { echo "error: '$1 -l $file' fails"; exit 1; }
    done
  replace-lib: {file: lib/replace.sh}
  skip-lib: {file: lib/skip.sh}
  prepare: {file: nextcloud/prepare.sh}
  install: {file: nextcloud/install.sh}
  processes: {file: nextcloud/processes.sh}
  occ: {file: nextcloud/occ.sh}
  state: {file: nextcloud/state.sh}
  follow: {file: nextcloud/follow.sh}
  parameters: {file: nextcloud/parameters.sh}
  jobs: {file: nextcloud/jobs.sh}
  apps: {file: nextcloud/apps.sh}
  backups: {file: nextcloud/backups.sh}
  login: {file: nextcloud/login.sh}
  account: {file: nextcloud/account.sh}
  test-account: {file: nextcloud/test-account.sh}
  facts: {file: nextcloud/facts.sh}
  access: {file: nextcloud/access.sh}
  writable: {file: nextcloud/writable.sh}
  probe: {file: nextcloud/probe.php}
  discover: {file: nextcloud/discover.sh}
  web: {file: nextcloud/web.sh}
  php: {file: nextcloud/php.sh}
  entrypoint: {file: nextcloud/entrypoint.sh}
  web-config: {file: nextcloud/web-config.php}
  survey: {file: nextcloud/survey.sh}
  prefix: {file: nextcloud/prefix.sh}
  storage: {file: nextcloud/storage.sh}
  places: {file: nextcloud/places.php}
  inventory: {file: nextcloud/inventory.php}
  reconcile: {file: nextcloud/reconcile.php}
  installation: {file: lib/installation.sh}
  rehearsal: {file: nextcloud/rehearsal.sh}
  config: {file: nextcloud/config.php}
  data-version: {file: nextcloud/data-version.sh}
  census: {file: nextcloud/census.sh}
  logins-lib: {file: lib/logins.sh}
  census-lib: {file: lib/census.sh}
  database-lib: {file: lib/database.sh}
  setup-lib: {file: lib/setup.sh}
  setup: {file: nextcloud/setup.sh}
  rehearsal-lib: {file: lib/rehearsal.sh}
  mirror-lib: {file: lib/mirror.sh}
  restore-lib: {file: lib/restore.sh}
