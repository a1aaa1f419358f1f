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
    # What runs: occ answers for a server that is stopped too, and PHP may still have the code of before.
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
  - {release: "13", when: {web_server: nginx}, what: "take the header X-Frame-Options out of nginx's configuration: Nextcloud sends it itself"}
  - {release: "26", when: {web_server: nginx}, what: "compare nginx's configuration with the one in Nextcloud's manual, which has changed"}
  - {release: "28", when: {web_server: nginx}, what: "have nginx serve files that end in .mjs (as text/javascript), .ogg and .flac as static files"}
  - {release: "30", when: {web_server: nginx}, what: "have nginx serve files that end in .webp as static files"}
  - {release: "32", when: {web_server: nginx}, what: "take the header X-XSS-Protection out of nginx's configuration"}
  - {release: "33", when: {app_servers: several}, what: "give every app server a serverid of its own, 0 to 1023, in its config.php; where they share that file, by the variable NC_serverid of both the web server and occ"}
parameters:
  root: {default: /var/www/nextcloud, about: The installation; its archive holds a directory nextcloud.}
  user: {default: www-data, about: "Owner of config/config.php, as whom occ must run."}
  php: {default: php, about: The PHP of the command line.}
  url: {default: "http://127.0.0.1", about: "The node's own address."}
  web: {default: apache2, about: "The systemd unit that runs PHP for the web: apache2, or php8.2-fpm. Its restart clears the code cache."}
  data: {default: "${root}/data", about: "Directory of the users' files; the path of the directory config leaves them out of the backup."}
  database: {default: mysql, about: "mysql (also MariaDB), pgsql, or sqlite (one app server only)."}
  database_name: {default: nextcloud, about: "What to dump: for MySQL a name, for PostgreSQL a connection string without the password, such as 'host=127.0.0.1 user=nextcloud dbname=nextcloud', for SQLite the file."}
  database_password: {default: "${root}/config/rota-dump.secret", about: "Option file of MySQL (a section [client] with user and password), or password file of PostgreSQL."}
  keep_apps: {default: "", about: "Third-party apps that stay on during an upgrade, separated by spaces, such as one by which users sign in."}
  releases: {default: "/var/lib/rota-nextcloud/releases", about: Where releases are unpacked before they are installed.}
  reloads: {default: "/var/lib/rota-nextcloud/reloads", about: "Where apps and backups are unpacked and copied; not shared with other nodes, and writable for the owner."}
  dump: {default: "${reloads}/rota-dump", about: "Where the database is dumped to; every app server does so, thus it must not be shared."}
user: "${user}"
health:
  # Not whether it is in maintenance: a node is proven before that is switched off.
  - {http: {get: "${url}/status.php", expect: ['"installed": ?true']}}
installed: "${root}/updater"            # Nextcloud's own updater refuses to work beside unknown files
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
      - title: the running release is as expected, and there is room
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
      # Maintenance mode that was on before stays on after the upgrade. On the way back, to an older release, it may be on.
      - title: it is in service, and no other upgrade is pending
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"]
        expect: [^maintenance off$, ^no upgrade pending$]
        unless: [{run: ["${php}", -r, 'exit((int) version_compare($argv[1], $argv[2], ">"));', --, "${release.version}", "${release.previous}"]}]
      - title: the new release accepts the installed one
        run:
          - "${php}"
          - -r
          - |
            include $argv[1];
            $from = implode('.', array_slice(explode('.', $argv[2]), 0, 2));
            $accepted = $OC_VersionCanBeUpgradedFrom['nextcloud'] ?? [];
            $same = explode('.', $argv[2])[0] == $OC_Version[0];
            if ($accepted && !$same && !isset($accepted[$from])) {
              echo "$from is not among " . implode(', ', array_keys($accepted)), "\n";
              exit(1);
            }
          - --
          - "${releases}/${release.version}/nextcloud/version.php"
          - "${release.previous}"
        unless: [{run: ["${php}", -r, 'exit((int) version_compare($argv[1], $argv[2], ">"));', --, "${release.version}", "${release.previous}"]}]
      - title: the new release runs with this PHP
        run: [sh, -c, '[ ! -f "$1" ] || exec "$0" "$1"', "${php}", "${releases}/${release.version}/nextcloud/lib/versioncheck.php"]
      - title: the archive holds the release it was added as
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
      - title: the database can be dumped, which is needed when no node runs
        run:
          - sh
          - -c
          - |
            case "$0" in
              sqlite) sqlite3 "$1" .schema ;;
              pgsql) PGPASSFILE="$2" pg_dump --no-password --schema-only --dbname="$1" ;;
              *) mysqldump --defaults-extra-file="$2" --loose-set-gtid-purged=OFF --single-transaction --no-data "$1" ;;
            esac >/dev/null
          - "${database}"
          - "${database_name}"
          - "${database_password}"
      - title: the owner of the installation may write where it is needed
        run:
          - sh
          - -c
          - |
            mkdir -p "$0" 2>/dev/null && [ -w "$0" ] || { echo "error: $(id -un) cannot write to $0: make it with install -d -o $(id -un) $0"; exit 1; }
            for directory in "$1" "$1/apps" "$1/core"; do
              [ -w "$directory" ] || { echo "error: $(id -un), who replaces the release, cannot write to $directory"; exit 1; }
            done
          - "${reloads}"
          - "${root}"
      - title: the backup could be put back
        run: [sh, "${script.backups}", check, "", "", "", "${reloads}/restored", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
        unless: [{run: [test, -z, "${hop.backup}"]}]
  backup:
    stopped: true                       # in a full stop; nothing is written after it that going back would lose
    within: 12h
    do:
      - title: dump the database
        run:
          - sh
          - -c
          - |
            umask 077
            mkdir -p "$0" || exit 1
            case "$1" in
              sqlite)
                # It dumps what it can read, which may be nothing, and ends with 0.
                sqlite3 "$2" .dump >"$0/database.part" && grep -q '^CREATE TABLE' "$0/database.part" && [ "$(tail -n 1 "$0/database.part")" = 'COMMIT;' ] ||
                  { echo "error: the dump of $2 is not whole: see sqlite3 $2 'pragma integrity_check'"; exit 1; }
                ;;
              pgsql) PGPASSFILE="$3" pg_dump --no-password --no-owner --no-comments --exclude-table=rota_restore --dbname="$2" >"$0/database.part" ;;
              *) mysqldump --defaults-extra-file="$3" --loose-set-gtid-purged=OFF --single-transaction --quick --default-character-set=utf8mb4 --ignore-table="$2.rota_restore" "$2" >"$0/database.part" ;;
            esac || exit 1
            mv "$0/database.part" "$0/database.sql"
          - "${dump}"
          - "${database}"
          - "${database_name}"
          - "${database_password}"
      # The upgrade brings them up to date, and for the database of the backup they would be too new.
      - title: save apps that are in other directories
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", save, "${dump}", "", ""]
      - title: archive database, configuration, themes and files
        archive: {paths: ["${dump}", "${root}/config", "${root}/themes", "${root}/apps", "${data}"], to: "${backup.dir}/nextcloud.tar.gz"}
      - remove: {paths: ["${dump}"]}
  drain:
    within: 5m
    do:
      - title: note who runs background jobs
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.jobs}", note, "${reloads}/jobs"]
      - title: note who has which third-party app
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
      # As the manual says: one that is not ready could break the upgrade. By the old code, while it is whole: the new one may not be able to write
      # settings before its upgrade has run.
      - title: switch third-party apps off for a new major
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", aside, "${rollout.id}", "${keep_apps}", "", "${reloads}/aside", "${hop.id}"]
        unless: [{run: [sh, -c, 'grep -qx "$0" "$1" || [ "$${2%%.*}" -ge "$${3%%.*}" ]', "${hop.id}", "${reloads}/aside", "${release.previous}", "${release.version}"]}]
      - title: put the new release in the place of the old one
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}"]
      - title: say which artifact the installation came from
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
      - title: switch on again what is ready for this release
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", back, "${rollout.id}", "", ""]
  restore:
    within: 2h
    do:
      # The installed version is a setting of each app server; one that lacks it would start an upgrade of its own. The upgrade has brought
      # apps from the store up to date, too, but only where it ran, and the database knows their versions.
      - title: this node takes over the version the database was brought to
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.follow}"]
        unless: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^no upgrade pending$]}]
        every: 1s
        within: 1h
      # The archive's .htaccess has only half of what the installation's had. Where it cannot be written, the web server does not read it.
      - title: links without index.php work as before
        run: ["${php}", "${root}/occ", maintenance:update:htaccess, --no-interaction]
        exit: any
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
      - title: switch on again what was off for an upgrade that did not take place
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", resume, "", "", ""]
      - title: maintenance mode off
        run: ["${php}", "${root}/occ", maintenance:mode, --off]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance off$, ^no upgrade pending$]}]
        every: 500ms
        within: 1m
  cleanup:
    within: 12h
    do:
      - title: name the apps that are still off
        run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "${rollout.id}", "${cluster.name}", ""]
      # The next major wants what this one has left to them done, which takes more than one run.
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
      - title: compare the database with what it should be
        run: ["${php}", "${root}/occ", db:schema:check, --no-interaction]
        exit: any
      - remove: {paths: ["${releases}"], keep: 2}
      - title: forget who has put the database back
        run: [sh, "${script.backups}", forget, "${database}", "${database_name}", "${database_password}", "", "", "", "", "${root}/config", "${root}/themes", "${root}/apps", "${data}"]
rollback:
  # Without occ: the database may be broken until the backup is back.
  install:
    within: 30m
    do:
      - title: put the release of before back
        run: [sh, "${script.install}", "${root}", "${releases}/${release.version}/nextcloud", "${php}"]
      - title: say which artifact the installation came from
        copy: {from: "${releases}/${release.version}/.rota-artifact", to: "${root}/updater/.rota-artifact"}
  restore:
    within: 12h
    do:
      - remove: {paths: ["${reloads}/restored"]} # of a try before, which would take its room
      - restore: {from: "${backup.dir}/nextcloud.tar.gz", to: "${reloads}/restored"}
      - title: put database, configuration, themes and files back, what is shared only once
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
      # The settings are from before it was switched on, and other app servers may not be back yet.
      - title: maintenance mode on
        run: ["${php}", "${root}/occ", maintenance:mode, --on]
        until: [{run: [sh, "${script.occ}", "${php}", "${root}", "${script.state}"], expect: [^maintenance on$]}]
      - title: links without index.php work as before
        run: ["${php}", "${root}/occ", maintenance:update:htaccess, --no-interaction]
        exit: any
      # maintenance:data-fingerprint would give each app server another one, and clients would see it change with every request.
      - title: tell clients that the files are older
        run: ["${php}", "${root}/occ", config:system:set, data-fingerprint, "--value=${hop.id}"]
      - remove: {paths: ["${reloads}/restored", "${dump}"]}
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
        - title: forget that apps were off which are on again
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "", "${cluster.name}", ""]
        - title: the apps are there, and room for their copies
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", check, "${reloads}/none", "${module.names}", "${artifact.file}"]
          until: [{free: "${root}", at_least: 200MB}]
    install:
      within: 30m
      do:
        - title: keep the apps as they are, and update them
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", install, "${reloads}/${rollout.id}", "${module.names}", ""]
    reload:
      within: 5m
      do:
        # What PHP has compiled may be minutes old otherwise. Requests that are under way are answered.
        - service: {unit: "${web}", do: reload}
          until: [{http: {get: "${url}/status.php", expect: ['"installed": ?true']}}]
          every: 200ms
          within: 1m
    verify:
      within: 5m
      do:
        - title: the newest versions are enabled
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", prove, "${reloads}/${rollout.id}", "${module.names}", ""]
    cleanup:
      within: 5m
      do:
        - title: forget that the apps were off
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", missing, "", "${cluster.name}", ""]
        - remove: {paths: ["${reloads}"], keep: 3}
  rollback:
    # The database keeps what the new version has changed in it: Nextcloud knows no way back for that.
    install:
      within: 10m
      do:
        - title: put the old code of the apps back
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", restore, "${reloads}/${rollout.id}", "${module.names}", ""]
    verify:
      within: 5m
      do:
        - title: the server answers with them
          run: [sh, "${script.occ}", "${php}", "${root}", "${script.apps}", prove-back, "${reloads}/${rollout.id}", "${module.names}", ""]
scripts:
  install: |
    # sh install ROOT RELEASE PHP: configuration, data, themes and apps that were added stay. What the release brings replaces what is there.
    root=$1 release=$2 php=$3

    cd "$release" || exit 1
    # What came with the old release and not with the new one; the list of its files is signed. PHP may complain in between, and no word of
    # that is a name.
    old=$([ ! -f "$root/core/signature.json" ] || "$php" -r '
      $files = json_decode(file_get_contents($argv[1]), true)["hashes"];
      foreach (array_unique(preg_replace("~/.*~", "", array_keys($files))) as $name) { echo "\ncame: $name\n"; }' -- "$root/core/signature.json" |
      sed -n 's/^came: \([A-Za-z0-9_.-]*\)$/\1/p')
    for entry in $old; do
      case $entry in
        config|data|themes|apps) ;;
        *) [ -e "$entry" ] || rm -rf "$root/$entry" || exit 1 ;;
      esac
    done
    for app in apps/*; do
      rm -rf "$root/$app" || exit 1
    done
    for entry in * .[!.]*; do
      case "$entry" in
        '*'|'.[!.]*') ;;
        # Each may be a link to another place.
        config|data|themes|apps) mkdir -p "$root/$entry" && cp -a "$entry/." "$root/$entry/" || exit 1 ;;
        *) rm -rf "$root/$entry" && cp -a "$entry" "$root/" || exit 1 ;;
      esac
    done
  occ: |
    # Runs a script that has questions for Nextcloud: sh occ PHP ROOT SCRIPT ARGUMENT...
    # PHP and occ write warnings and errors where they write answers, before and behind them. So an answer counts only if the command has ended
    # well and exactly one line has its form.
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
      status=$(answer '\{"installed":true.*\}' occ status --output=json) || fail "occ does not tell its status"
      printf '%s\n' "$status" | grep -q '"needsDbUpgrade":true'
    }
    . "$script"
  state: |
    # Maintenance mode and pending upgrades, of which "occ status" says nothing in 19 and older: state [release]
    only=$1

    installed=$(installed_version) && code=$(code_version) && maintenance=$(setting maintenance 'true|false|1|0') ||
      fail "occ does not tell the version and the maintenance mode"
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
    # Brings an app server to where another one has brought the database.
    version=$(code_version) && occ config:system:set version --value="$version" || fail "the version cannot be taken over"
    occ app:update --all
    if needs_upgrade; then fail "not every app is as the database knows it: copy $root/apps from the node that ran the upgrade"; fi
  parameters: |
    # Compares what is backed up, and would be written over by that backup, with config.php: parameters DATA DATABASE DATABASE-NAME
    data=$1 database=$2 name=$3

    files=$(setting datadirectory '/.*|false') && kind=$(setting dbtype '[a-z0-9]+') && own=$(setting dbname '[^ ]+') ||
      fail "occ does not tell where the files and the database are"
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
    # Runs what is waiting for cron.php: jobs note|run FILE
    command=$1 file=$2

    if [ "$command" = note ]; then
      who=$(answer '[a-z]+' occ config:app:get core backgroundjobs_mode --default-value=unset) || fail "occ does not tell who runs background jobs"
      mkdir -p "$(dirname "$file")" && echo "${who#unset}" >"$file"
      exit
    fi
    for run in 1 2 3; do "$php" -f "$root/cron.php"; done
    # Running it says that cron does so from now on, and where that is not so, nobody would. The note is from before any node has run it.
    [ -e "$file" ] || exit 0
    who=$(cat "$file")
    if [ -n "$who" ]; then
      occ config:app:set core backgroundjobs_mode --value="$who"
    else
      occ config:app:delete core backgroundjobs_mode
    fi
  apps: |
    # Apps of a Nextcloud: apps COMMAND KEPT NAMES ARTIFACT [DONE HOP]
    # During an upgrade KEPT is the rollout, and a setting of an app "rota" in the database has who had each third-party app: yes is everybody.
    command=$1 kept=$2 names=$3 artifact=$4 done=$5 hop=$6

    # NAME VERSION of each app that is enabled.
    enabled() {
      json=$(answer '\{"enabled":.*\}' occ app:list --output=json "$@") &&
        decoded "$json" 'foreach ($data["enabled"] as $app => $version) { say("$app $version"); }'
    }
    # NAME ROLLOUT VERSION WHO of each that was on when an upgrade began, until it is on again; VERSION is that of Nextcloud when it was switched off.
    remembered() {
      json=$(answer '\{"apps":.*\}' occ config:list rota --output=json) &&
        decoded "$json" 'foreach ($data["apps"]["rota"] as $app => $who) { say("$app $who"); }'
    }
    # NAME VERSION of each for which the app store has a newer one.
    newer() {
      said=$(occ app:update --showonly) || no_answer "$said" || return
      printf '%s\n' "$said" | sed -n 's/^\(\S*\) new version available: \(\S*\).*/\1 \2/p'
    }
    # of LINES NAME: what follows that name.
    of() { printf '%s\n' "$1" | sed -n "s/^$2 //p"; }
    # yes, no, or groups as JSON.
    who_has() { answer 'yes|no|\[(".*")?\]|\{".*"\}' occ config:app:get "$1" enabled --default-value=no; }
    is_off() {
      has=$(who_has "$1") || fail "occ does not tell who has $1"
      [ "$has" = no ]
    }
    give() { has=$(who_has "$1") && { [ "$has" = "$2" ] || occ config:app:set "$1" enabled --value="$2"; }; }
    # Has Nextcloud look whether an app is ready, and set it up, before it is given to WHO. Groups it does not find, such as those of LDAP in
    # maintenance mode, would mean everybody; admin is always there.
    set_up() { if [ "$2" = yes ]; then occ app:enable "$1"; else occ app:enable "$1" --groups=admin; fi; }
    switch_on() { { ! is_off "$1" || set_up "$1" "$2"; } && give "$1" "$2" || fail "$1 cannot be switched on for $2"; }
    old_code() {
      path=$(cat "$kept/$1.path") || exit 1
      rm -rf "$path.rota" && cp -a "$kept/$1" "$path.rota" && rm -rf "$path" && mv "$path.rota" "$path" || fail "$path cannot be put back"
    }

    [ -z "$artifact" ] || fail "apps come from the app store: leave out --from"
    case $command in
      save)
        # Directories of apps (apps_paths) beside ROOT/apps, each with its path: apps-1.tar, apps-1.path
        rm -f "$kept"/apps-*
        json=$(answer '"false"|\[(\{".*\})?\]|\{".*\}' occ config:system:get apps_paths --default-value=false --output=json) &&
          paths=$([ "$json" = '"false"' ] || decoded "$json" 'foreach ($data as $apps) { say($apps["path"]); }') || fail "occ does not tell where the apps are"
        number=0
        printf '%s\n' "$paths" | while read -r path; do
          # Where the owner cannot write, the upgrade changes nothing.
          if [ ! -w "$path" ] || [ "$path" -ef "$root/apps" ]; then continue; fi
          number=$((number + 1))
          tar -C "$path" -cf "$kept/apps-$number.tar" . && readlink -e "$path" >"$kept/apps-$number.path" || exit 1
        done || fail "the apps cannot be saved"
        ;;
      note)
        apps=$(enabled --shipped=false) || fail "occ does not list the apps"
        for app in $(printf '%s\n' "$apps" | cut -d ' ' -f 1); do
          who=$(who_has "$app") && occ config:app:set rota "$app" --value="$kept - $who" || fail "occ does not tell who has $app"
        done
        ;;
      aside)
        known=$(remembered) && from=$(installed_version) || fail "occ does not tell which apps were on"
        printf '%s\n' "$known" | while read -r app rollout _ who; do
          case " $names " in *" $app "*) continue ;; esac
          [ "$rollout" = "$kept" ] || continue
          # Not by app:disable, which also runs what an app does when it is removed.
          occ config:app:set rota "$app" --value="$kept $from $who" && give "$app" no || exit 1
        done || fail "not every app can be switched off"
        echo "$hop" >"$done" && sync "$done"
        ;;
      resume)
        known=$(remembered) && now=$(installed_version) || fail "occ does not tell which apps were on"
        printf '%s\n' "$known" | while read -r app _ version who; do
          [ "$version" != "$now" ] || give "$app" "$who" || exit 1
        done
        ;;
      back)
        known=$(remembered) || fail "occ does not tell which apps were on"
        printf '%s\n' "$known" | while read -r app rollout _ who; do
          # What an earlier upgrade has left off, a reload offers.
          [ "$rollout" = "$kept" ] || continue
          if is_off "$app"; then
            # Without the app store it stays what it is, and may be ready all the same.
            occ app:update "$app"
            set_up "$app" "$who" || continue
          fi
          give "$app" "$who" && occ config:app:delete rota "$app" || fail "$app cannot be given back to $who"
        done
        ;;
      missing)
        known=$(remembered) || fail "occ does not tell which apps were on"
        printf '%s\n' "$known" | while read -r app rollout _; do
          if [ -z "$app" ]; then continue; fi
          if ! is_off "$app"; then
            occ config:app:delete rota "$app"
          elif [ "$rollout" = "$kept" ]; then
            echo "$app was switched off for the upgrade. To have it back when there is a version for this release: rota reload $names --modules $app; if it needed something else: occ app:enable $app"
          fi
        done
        ;;
      list)
        now=$(enabled) && [ -n "$now" ] || fail "occ does not list the apps"
        next=$(newer) || fail "the app store cannot be asked"
        printf '%s\n' "$now" | while read -r app version; do
          newest=$(of "$next" "$app")
          echo "app $app loaded=$version installed=${newest:-$version}"
        done
        # Those an upgrade has left off are offered as soon as there is a version for this release.
        known=$(remembered) || fail "occ does not tell which apps were on"
        printf '%s\n' "$known" | while read -r app _; do
          if [ -n "$app" ] && ! printf '%s\n' "$now" | grep -q "^$app "; then
            echo "app $app loaded= installed=$(of "$next" "$app")"
          fi
        done
        echo done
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
            # A try that broke off may have left no code, or new code without its migrations, which would be taken for current.
            old_code "$app"
          else
            path=$(answer "/.*/$app" occ app:getpath "$app") && [ -d "$path" ] || fail "$app is not installed"
            # Only in the first try: after one that broke off it may be on or off.
            who=$(who_has "$app") && known=$(remembered) && now=$(enabled) || fail "occ does not tell who has $app"
            # One that an upgrade has left off; another app server may have switched it on just now.
            had=$(of "$known" "$app" | cut -d ' ' -f 3-)
            [ "${had:-$who}" != no ] || fail "somebody has switched $app off: leave it out with --modules, or switch it on with occ app:enable"
            if [ -n "$had" ]; then touch "$kept/$app.off" || exit 1; fi
            printf '%s\n' "${had:-$who}" >"$kept/$app.who" && of "$now" "$app" >"$kept/$app.before" || exit 1
            rm -rf "$kept/$app" && cp -a "$path" "$kept/$app" && echo "$path" >"$kept/$app.part" && sync -f "$kept" && mv "$kept/$app.part" "$kept/$app.path" || exit 1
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
        left=$(newer) || fail "the app store cannot be asked"
        now=$(enabled) || fail "occ does not list the apps"
        for app in $names; do
          version=$(of "$now" "$app")
          [ -n "$version" ] || fail "$app is not enabled any more"
          [ -z "$(of "$left" "$app")" ] || fail "$app is still $version"
          echo "fact: module.$app.after=$version"
        done
        # It would send every visitor to the page for upgrades.
        if needs_upgrade; then fail "the database lacks what an app needs: occ upgrade"; fi
        ;;
      restore)
        for app in $names; do
          [ -e "$kept/$app.path" ] || continue
          who=$(cat "$kept/$app.who") && rm -f "$kept/$app.done" && old_code "$app" || exit 1
          if [ -e "$kept/$app.off" ]; then
            # A reload after this one offers it again.
            occ config:app:set rota "$app" --value="${kept##*/} - $who" && give "$app" no || exit 1
          elif [ -e "$kept/$app.returns" ] || is_off "$app"; then
            # A try that breaks off may leave it on, but not for those who had it.
            touch "$kept/$app.returns" && switch_on "$app" "$who" && rm "$kept/$app.returns" || exit 1
          fi
        done
        ;;
      prove-back)
        now=$(enabled) || fail "the server does not answer"
        for app in $names; do [ -e "$kept/$app.off" ] || [ -n "$(of "$now" "$app")" ] || fail "$app is not enabled"; done
        ;;
    esac
  backups: |
    # sh backups check|restore|forget KIND DATABASE SECRET RESTORED DUMP HOP NODE DIRECTORY...: all app servers put their backups back at the same time, and
    # share the database, perhaps directories too. The first one begins, the others wait for it; who that is stands in the table rota_restore.
    # So it is the dump of any of them, and dumps are as far apart as the nodes' backups were.
    command=$1 kind=$2 database=$3 secret=$4 restored=$5 dump=$5/$(basename "$6")/database.sql hop=$7 node=$8
    shift 8
    # The password that is right now may be newer than the backup; a try that was killed may have taken it away.
    saved_secret=$restored/$(basename "$(dirname "$secret")")/$(basename "$secret")
    if [ ! -s "$secret" ]; then
      secret=$saved_secret
    elif [ "$command" = restore ] && [ -f "$saved_secret" ]; then
      cp -p "$secret" "$saved_secret" && secret=$saved_secret || exit 1
    fi
    sql() {
      case $kind in
        sqlite) sqlite3 "$database" ;;
        pgsql) PGPASSFILE="$secret" psql --no-password --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 --dbname="$database" ;;
        *) mysql --defaults-extra-file="$secret" --batch --skip-column-names --default-character-set=utf8mb4 "$database" ;;
      esac
    }
    of_hop() { echo "select $1 from rota_restore where hop = '$hop';" | sql; }
    # Whether all in a directory can be copied and deleted; lost+found is the file system's, and a server that runs deletes files meanwhile.
    in_reach() {
      other=$(find "$1/" -name lost+found ! -readable -prune -o \( -type d ! \( -readable -writable -executable \) -o -type f ! -readable \) \
        -exec test -e {} \; -print -quit 2>/dev/null)
      [ -z "$other" ] || { echo "error: $(id -un), who puts backups back, cannot replace $other: give it to that user (chown, chmod), or move it away"; exit 1; }
    }
    replaceable() {
      # An empty parameter would be the root directory.
      case $1 in
        /?*) ;;
        *) echo "error: '$1' is no directory that can be put back"; exit 1 ;;
      esac
      case $(readlink -m "$restored")/ in
        "$(readlink -m "$1")"/*) echo "error: $restored, where a backup is unpacked, is inside $1 and would be deleted with it: give it another place"; exit 1 ;;
      esac
      in_reach "$1"
    }
    # What a directory is stays: it may be a link, or a file system of its own. One with this mark was put back, perhaps by another node.
    put_back() {
      directory=$1 saved=$2
      # Older backups may lack it.
      if [ ! -d "$saved" ] || [ "$(cat "$directory/.rota-restore" 2>/dev/null)" = "$hop" ]; then return; fi
      replaceable "$directory" && in_reach "$saved"
      find "$saved/" -mindepth 2 -name lost+found ! -readable -prune -exec rmdir {} + 2>/dev/null
      echo "== $directory"
      find "$directory/" -name lost+found ! -readable -prune -o ! -type d -exec rm -f {} + || exit 1
      # Those on which something is mounted stay.
      find "$directory/" -mindepth 1 -readable -empty -delete 2>/dev/null
      find "$saved/" -mindepth 1 -maxdepth 1 -name lost+found ! -readable -prune -o -exec cp -a -t "$directory/" {} + &&
        sync -f "$directory" && echo "$hop" >"$directory/.rota-restore" || exit 1
    }
    directories() {
      for one in "$@"; do put_back "$one" "$restored/$(basename "$one")"; done
      # Apps in other directories; their marks stay, since nobody knows where they are afterwards.
      for tar in "$(dirname "$dump")"/apps-*.tar; do
        if [ ! -e "$tar" ]; then continue; fi
        rm -rf "$restored/apps-of-others" && mkdir "$restored/apps-of-others" && tar -C "$restored/apps-of-others" -xpf "$tar" || exit 1
        put_back "$(cat "${tar%.tar}.path")" "$restored/apps-of-others"
      done
    }
    # Tables the newer release has added would be in the way of the next upgrade.
    drops() {
      case $kind in
        pgsql)
          echo "select 'drop table if exists \"' || tablename || '\" cascade;' from pg_tables where schemaname = current_schema() and tablename != 'rota_restore'
            union all select 'drop sequence if exists \"' || sequencename || '\" cascade;' from pg_sequences where schemaname = current_schema();" | sql
          ;;
        *)
          echo "set foreign_key_checks = 0;"
          echo "select concat('drop ', if(table_type = 'VIEW', 'view', 'table'), ' \`', table_name, '\`;') from information_schema.tables
            where table_schema = database() and table_name != 'rota_restore';" | sql
          ;;
      esac
    }

    if [ "$command" = check ]; then
      for directory in "$@"; do replaceable "$directory"; done
      exit
    fi
    if [ "$command" = forget ]; then
      for directory in "$@"; do rm -f "$directory/.rota-restore"; done
      [ "$kind" = sqlite ] || echo "drop table if exists rota_restore;" | sql
      exit
    fi
    [ -s "$dump" ] || { echo "the backup has no database"; exit 1; }
    if [ "$kind" = sqlite ]; then
      directories "$@"
      rm -f "$database" && sql <"$dump"
      exit
    fi
    case $kind in
      pgsql) ignore= conflict="on conflict do nothing" quiet="set client_min_messages = warning;" ;;
      *) ignore=ignore conflict= quiet= ;;
    esac
    claim() {
      echo "$quiet create table if not exists rota_restore (hop varchar(190) primary key, node varchar(190), done int);
        insert $ignore into rota_restore values ('$hop', '$node', 0) $conflict;" | sql
    }
    while :; do
      # PostgreSQL fails when two make the table at the same moment.
      { claim || claim; } && first_node=$(of_hop node) && finished=$(of_hop done) || exit 1
      if [ "$first_node" = "$node" ] || [ "$finished" = 1 ]; then break; fi
      [ "$first_node" = "$named" ] || echo "$first_node puts the database back"
      named=$first_node
      sleep 1
    done
    if [ "$finished" != 1 ]; then
      # After a failure one of those that wait has a try.
      give_up() { echo "delete from rota_restore where hop = '$hop' and done = 0;" | sql; }
      trap give_up EXIT
      statements=$(drops) && printf '%s\n' "$statements" | sql && sql <"$dump" || exit 1
      directories "$@"
      echo "update rota_restore set done = 1 where hop = '$hop';" | sql || exit 1
    fi
    directories "$@"
