# ejabberd with its data in Mnesia, driven through ejabberdctl (which changes things) and its HTTP API (which answers questions forty
# times quicker), behind haproxy, whose statistics page takes a node out and puts it back. deploy/doc/ejabberd.md has the reasons.
format: 1
recipe: ejabberd
about: XMPP server; its nodes form a Mnesia cluster, and a node that leaves it comes back empty.
version:
  scheme: dotted
  series: 2
  detect:
    http: {post: "${api}/status", body: "{}", headers: {Content-Type: application/json}}
    capture: 'ejabberd (?<version>\d\S*) is running'
path:
  # From one release to the next is documented and supported; skipping one means a full stop. Tags without notes of their own count.
  rule: consecutive-for-soft
  releases: ["15.11", "16.01", "16.02", "16.03", "16.04", "16.06", "16.08", "16.09", "16.12", "17.01", "17.03", "17.04", "17.06", "17.07",
    "17.08", "17.09", "17.11", "17.12", "18.01", "18.03", "18.04", "18.06", "18.09", "18.12", "18.12.1", "19.02", "19.05", "19.08",
    "19.09", "19.09.1", "20.01", "20.02", "20.03", "20.04", "20.07", "20.12", "21.01", "21.04", "21.07", "21.12", "22.05", "22.10",
    "23.01", "23.04", "23.10", "24.02", "24.06", "24.07", "24.10", "24.12", "25.03", "25.04", "25.07", "25.08", "25.10", "26.01",
    "26.02", "26.03", "26.04", "26.07"]
# The product's own procedure begins with reading the notes of the release, so a release nobody has read them of is no soft upgrade.
notes:
  required: true
  none: ["16.01", "16.09", "16.12", "17.01", "17.04", "17.07", "17.08", "17.12", "18.12.1", "19.09", "19.09.1", "20.02", "20.03", "20.04",
    "20.07", "20.12", "21.01"]
# Mnesia tables whose record is another one in that release: the first new node transforms the table, which a node of the release before
# cannot follow; it fails to start, or loses the table. No note says so.
hazards:
  - {release: "16.03", when: {storage: mnesia}, why: changes the record of the routing table that all nodes share in memory}
  - {release: "17.04", when: {storage: mnesia}, why: changes the record of PubSub's states in Mnesia}
  - {release: "17.06", when: {storage: mnesia}, why: changes the record of the carbon-copy table that all nodes share in memory}
  - {release: "17.11", when: {storage: mnesia}, why: changes the record of push sessions in Mnesia}
  - {release: "24.02", when: {storage: mnesia}, why: changes the record of archived messages in Mnesia}
  - {release: "26.03", when: {storage: mnesia}, why: changes the record of rosters in Mnesia}
# One node alone takes Mnesia over a schema change in seconds; all of them together wait for each other for minutes, or for ever.
full_stop: {strategy: shrink}
parameters:
  root: {default: /opt/ejabberd, about: "Directory of the releases; ${root}/current points at the one that runs."}
  ctl: {default: "${root}/current/bin/ejabberdctl", about: The node's own ejabberdctl.}
  config: {default: "${root}/conf", about: Directory of ejabberd.yml and ejabberdctl.cfg.}
  spool: {default: "${root}/database", about: Directory of the Mnesia database.}
  log: {default: "${root}/logs/ejabberd.log", about: "ejabberd's log, whose end is shown when it does not start or join."}
  erlang_node: {default: "ejabberd@${node.name}", about: The node's Erlang name.}
  api: {default: "http://127.0.0.1:5280/api", about: "Base address of mod_http_api, reachable from this host only."}
  c2s: {default: "127.0.0.1:5222", about: Where the node accepts XMPP clients.}
  balancer: {about: "Address of haproxy's statistics page, which must allow administration."}
  balancer_authorization: {default: "", about: "Authorization header for that page, such as 'Basic cm90YTpzZWNyZXQ='."}
  balancer_server: {default: "${node.name}", about: The node's name in haproxy.}
  c2s_backend: {default: c2s, about: haproxy's backend for XMPP clients.}
  http_backend: {default: http, about: haproxy's backend for HTTP.}
  reloads: {default: "${root}/reloads", about: "Where module files that a reload replaces are kept; ejabberd must be able to read it."}
  restarted: {default: "", about: "Modules that are stopped and started again on every host when a reload has loaded them, separated by spaces."}
member: "${erlang_node}"
members:
  http: {post: "${api}/list_cluster", body: "{}", headers: {Content-Type: application/json}}
  each: '"''?(?<member>[^"'']+@[^"'']+)''?"'
# Rows of the tables that hold what users own, as Mnesia itself counts them on this node: the counters of the API are cached and shared.
# Tables that change with every message or login are left out. mnesia_info_ctl is the name since 24.02.
replicas:
  run: [sh, -c, '"$0" --config-dir "$1" mnesia_info_ctl || "$0" --config-dir "$1" mnesia info', "${ctl}", "${config}"]
  each: '^(?<name>passwd|roster|roster_version|vcard|private_storage|privacy|muc_registered|muc_room|sr_group|sr_user|pubsub_node|oauth_client)\s*: with (?<value>\d+)\s+records'
health:
  - http: {post: "${api}/status", body: "{}", headers: {Content-Type: application/json}, expect: ['Status: started']}
  - tcp: "${c2s}"
installed: "${root}/current"
phases:
  stage:
    within: 15m
    estimate: 2s
    do:
      - fetch: artifact
      - unpack: {from: "${artifact.file}", to: "${root}/releases/${release.version}"}
  check:
    within: 1m
    estimate: 200ms
    do:
      - title: the running release and the members are as expected
        wait: true
        until:
          - {version: "${release.previous}"}
          - {members: {has: "${node.member}"}}
          - {free: "${root}", at_least: 200MB}
          - {free: "${spool}", at_least: 200MB}
        within: 20s
      # An artifact that was added under another release's number; the number is in it, 23.4.0 for 23.04 in some builds.
      - title: the artifact holds the release it was added as
        run:
          - sh
          - -c
          - >-
            find "$0" -path "*/ebin/ejabberd.app" -exec sed -n "s/.*{vsn, *\"\([^\"]*\)\".*/\1/p" {} + |
            awk -v is="$1" '{ own = $1; sub(/-.*/, "", own); split(own, x, "."); split(is, y, ".");
            same = x[1] + 0 == y[1] + 0 && x[2] + 0 == y[2] + 0 && x[3] + 0 == y[3] + 0;
            print "release " is " holds " (same ? "" : "not this but ") "ejabberd " own }'
          - "${root}/releases/${release.version}"
          - "${release.version}"
        expect: ['^release \S+ holds ejabberd']
        unless: [{run: [test, "${release.previous}", "=", "${release.version}"]}]
      # Without the node's cookie everything that changes it fails, while it serves; better known before the first node is touched.
      - title: ejabberdctl reaches the node, so that name and cookie are right
        run: ["${ctl}", --config-dir, "${config}", status]
      # A node somebody has taken out serves nobody, however well it is; taking out another one would be one too many.
      - title: the balancer uses this node
        wait: true
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${http_backend},${balancer_server},(?:[^,]*,){15}(?:UP|no check)', '^${c2s_backend},${balancer_server},(?:[^,]*,){15}(?:UP|no check)']
        within: 20s
  backup:
    within: 30m
    estimate: 1s
    do:
      # ejabberd writes the file itself, so it goes where ejabberd may write.
      - title: back up the database
        run: ["${ctl}", --config-dir, "${config}", --no-timeout, backup, "${spool}/rota.backup"]
        reject: [Error]
      # Mnesia restores what can be read of a file that was cut off, and says that all is well. This command reads a backup and writes
      # it again, here without changing anything, so an intact one comes out byte by byte.
      - title: read the backup back with ejabberd itself
        run: ["${ctl}", --config-dir, "${config}", --no-timeout, mnesia_change_nodename, none@none, none@none, "${spool}/rota.backup", "${spool}/rota.backup.read"]
        reject: [Error]
      - title: the backup is complete, as ejabberd reads it
        run: [cmp, "${spool}/rota.backup", "${spool}/rota.backup.read"]
      - title: archive database and configuration
        archive: {paths: ["${spool}/rota.backup", "${config}"], to: "${backup.dir}/ejabberd.tar.gz"}
      - title: remove the plain copies
        remove: {paths: ["${spool}/rota.backup", "${spool}/rota.backup.read"]}
  drain:
    within: 2m
    estimate: 1s
    do:
      - title: no new requests and sessions for this node
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=drain&b=${http_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
      - title: no new sessions for this node
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=drain&b=${c2s_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        until:
          # Fields 5 and 18 are the sessions under way and the status: the requests that were under way are answered.
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${http_backend},${balancer_server},\d*,\d*,0,(?:[^,]*,){12}(?:DRAIN|MAINT)', '^${c2s_backend},${balancer_server},(?:[^,]*,){15}(?:DRAIN|MAINT)']
        every: 10ms
        within: 30s
      - title: close the sessions, so that clients resume them elsewhere
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=shutdown&b=${c2s_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${c2s_backend},${balancer_server},\d*,\d*,0,']
        every: 10ms
        within: 30s
      # A session that was resumed on another node took its undelivered messages along; those of clients that stay away are stored by
      # ejabberd when it leaves. So this is worth some seconds, and is no reason to fail.
      - title: wait for clients to resume their sessions elsewhere
        run: [timeout, "5", sh, -c, 'until [ "$("$0" --config-dir "$1" stats onlineusersnode)" = 0 ]; do sleep 0.05; done', "${ctl}", "${config}"]
        exit: any
        # Where the last node is taken out, for a full stop, there is no elsewhere.
        unless:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${c2s_backend},BACKEND,(?:[^,]*,){15}DOWN']
      - title: out of service for requests
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=maint&b=${http_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
      - title: out of service for sessions
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=maint&b=${c2s_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${http_backend},${balancer_server},(?:[^,]*,){15}MAINT', '^${c2s_backend},${balancer_server},(?:[^,]*,){15}MAINT']
        every: 10ms
        within: 10s
  leave:
    on: peer
    within: 3m
    estimate: 500ms
    do:
      # Its exit code says nothing: 0, 1 and 3 have all been seen for success, and 0 for a node that is unknown.
      - title: leave the cluster
        run: ["${ctl}", --config-dir, "${config}", leave_cluster, "${node.member}"]
        exit: any
        unless: [{members: {lacks: "${node.member}"}}]
        until: [{members: {lacks: "${node.member}"}}]
        every: 10ms
        within: 2m
  stop:
    within: 3m
    estimate: 500ms
    do:
      # After a leave the node ends by itself. Its process id file goes away long before the process does.
      - title: stop the node
        run: ["${ctl}", --config-dir, "${config}", stop]
        exit: any
        unless:
          - {process: {command: '-mnesia dir "${spool}"', runs: false}}
          - {tcp: "${c2s}", open: false}
        until:
          - {process: {command: '-mnesia dir "${spool}"', runs: false}}
          - {tcp: "${c2s}", open: false}
        every: 20ms
        within: 2m
  install:
    within: 1m
    estimate: 100ms
    do:
      - link: {path: "${root}/current", to: "${root}/releases/${release.version}"}
  start:
    within: 5m
    estimate: 2s
    do:
      # It comes up empty. A balancer that was restarted since has forgotten that it was told not to use it.
      - title: the balancer sends no clients to a node that comes up empty
        wait: true
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${http_backend},${balancer_server},(?:[^,]*,){15}MAINT', '^${c2s_backend},${balancer_server},(?:[^,]*,){15}MAINT']
        within: 5s
      # 4: it runs already.
      - title: start the node
        run: ["${ctl}", --config-dir, "${config}", start]
        log: "${log}"
        exit: [0, 4]
        unless: [{version: "${release.version}"}]
        until: [{version: "${release.version}"}]
        alive: [{process: {command: '-mnesia dir "${spool}"', runs: true}}]
        every: 10ms
        within: 1m
  join:
    within: 15m
    estimate: 2s
    do:
      # The balancer may have been restarted, and the node, or its whole host, may have gone down since it was started.
      - title: no clients for the empty node, requests
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=maint&b=${http_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
      - title: no clients for the empty node, sessions
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=maint&b=${c2s_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
      - title: the node runs
        run: ["${ctl}", --config-dir, "${config}", start]
        log: "${log}"
        exit: [0, 4]
        unless: [{version: "${release.version}"}]
        until: [{version: "${release.version}"}]
        alive: [{process: {command: '-mnesia dir "${spool}"', runs: true}}]
        every: 10ms
        within: 1m
      # A peer whose machine runs while its Mnesia does not would have this node wipe its data and stay alone, with exit code 0.
      - title: the peer serves its cluster
        run: ["${ctl}", --config-dir, "${config}", --node, "${peer.member}", list_cluster]
        expect: ["^'?${peer.member}'?$"]
        unless: [{members: {has: "${peer.member}"}}]
      # Joining replaces what the node has by what the peer has. A node that left has nothing; accounts that were made on it since, or
      # data that were put back, would be gone without a word. mnesia_info_ctl is the name since 24.02.
      - title: the node has nothing that joining would wipe
        run: [sh, -c, 'case $2 in 1*|2[0-3].*) exec "$0" --config-dir "$1" mnesia info ;; *) exec "$0" --config-dir "$1" mnesia_info_ctl ;; esac', "${ctl}", "${config}", "${release.version}"]
        expect: ['^schema\s*: with \d+\s+records']
        reject: ['^(?:passwd|roster|vcard|private_storage|offline_msg|muc_room)\s*: with [1-9]\d*\s+records']
        unless: [{members: {has: "${peer.member}"}}]
      # Blocks before 24.06, returns at once since; the restart in between silences the API. 3 after a minute means that it goes on.
      - title: join the cluster through the peer
        run: ["${ctl}", --config-dir, "${config}", --no-timeout, join_cluster, "${peer.member}"]
        log: "${log}"
        exit: [0, 3]
        reject: [Error]
        unless: [{members: {has: "${peer.member}"}}]
        until:
          - {members: {has: "${peer.member}"}}
          - {members: {has: "${node.member}"}}
          - {tcp: "${c2s}"}
        every: 10ms
        within: 10m
      # What was asked of the empty node is remembered as absent, on every node, and stays wrong until this.
      - title: forget what the empty node answered
        http:
          post: "${api}/clear_cache"
          body: "{}"
          headers: {Content-Type: application/json}
          expect: ['^0']
  verify:
    within: 2m
    estimate: 100ms
    do:
      - title: the new release serves as a member
        wait: true
        until:
          - {version: "${release.version}"}
          - {members: {has: "${node.member}"}}
          - {link: "${root}/current", to: "${root}/releases/${release.version}"}
        every: 10ms
        within: 1m
  undrain:
    within: 1m
    estimate: 100ms
    do:
      - title: back into service for requests
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=ready&b=${http_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
      - title: back into service for sessions
        http:
          post: "${balancer}"
          body: "s=${balancer_server}&action=ready&b=${c2s_backend}"
          headers: {Content-Type: application/x-www-form-urlencoded, Authorization: "${balancer_authorization}"}
          status: [303]
        until:
          - http:
              get: "${balancer};csv"
              headers: {Authorization: "${balancer_authorization}"}
              expect: ['^${http_backend},${balancer_server},(?:[^,]*,){15}(?:UP|no check)', '^${c2s_backend},${balancer_server},(?:[^,]*,){15}(?:UP|no check)']
        every: 10ms
        within: 30s
  cleanup:
    within: 5m
    estimate: 100ms
    do:
      - title: keep the newest releases
        remove: {paths: ["${root}/releases"], keep: 3}
# Modules are loaded again without ejabberd's own "update": that unloads a module whose file is cut off, does not see a change under the same
# -vsn, kills processes at the second load, and ends with 0 whatever happened.
modules:
  noun: module
  list:
    run: [sh, "${script.modules}", list, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/none", "${module.names}", "${artifact.file}", "${restarted}"]
    expect: ['^done$']
    each: '^(?<name>\S+)\t(?<loaded>\w*)\t(?<installed>\w*)\t(?<offered>\w*)\t(?<change>\w+)\t(?<listed>\w*)\t(?<owner>[^\t]*)\t(?<detail>.*)$'
  phases:
    stage:
      within: 5m
      estimate: 100ms
      do:
        - fetch: artifact
    check:
      within: 1m
      estimate: 200ms
      do:
        - title: the modules can be loaded, and no process would be killed by it
          run: [sh, "${script.modules}", check, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}", "${restarted}"]
    install:
      within: 1m
      estimate: 200ms
      do:
        - title: put the new files in place and keep the old ones
          run: [sh, "${script.modules}", install, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}", "${restarted}"]
    reload:
      within: 1m
      estimate: 200ms
      do:
        - title: load them, all or none
          run: [sh, "${script.modules}", load, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}", "${restarted}"]
    verify:
      within: 1m
      estimate: 300ms
      do:
        - title: what runs is what the files hold
          run: [sh, "${script.modules}", prove, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "${artifact.file}", "${restarted}"]
    cleanup:
      within: 1m
      estimate: 10ms
      do:
        - remove: {paths: ["${reloads}"], keep: 8}
  rollback:
    install:
      within: 1m
      estimate: 100ms
      do:
        - title: put the old files back
          run: [sh, "${script.modules}", restore, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "", "${restarted}"]
    reload:
      within: 1m
      estimate: 200ms
      do:
        - title: load what ran before
          run: [sh, "${script.modules}", load-back, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "", "${restarted}"]
    verify:
      within: 1m
      estimate: 200ms
      do:
        - title: what ran before runs again
          run: [sh, "${script.modules}", prove-back, "${script.erlang}", "${config}", "${erlang_node}", "${spool}", "${reloads}/${rollout.id}", "${module.names}", "", "${restarted}"]
scripts:
  modules: |
    # Loads modules of the running node again: sh modules COMMAND ERLANG CONFIG NODE SPOOL KEPT NAMES ARTIFACT RESTARTED
    #   COMMAND    list, check, install, load, prove; restore, load-back, prove-back on the way back
    #   ERLANG     the script that the node evaluates
    #   KEPT       directory for the files that are replaced; what an artifact offers is unpacked beside it
    #   NAMES      the modules, separated by spaces; list: none means all
    #   ARTIFACT   archive with the new files, or nothing: those in place are loaded
    #   RESTARTED  modules that are stopped and started again after a load
    command=$1 erlang=$2 config=$3 node=$4 spool=$5 kept=$6 names=$7 artifact=$8 restarted=$9
    umask 022

    fail() {
      echo "error: $*"
      exit 1
    }

    # The artifact's beams in one directory, whatever directories it has.
    beams=
    if [ -n "$artifact" ]; then
      beams=${kept%/*}/offered-$(basename "${artifact%/*}" | cut -c 1-16)
      if [ ! -d "$beams" ]; then
        part=$beams.$$
        mkdir -p "$part/all" "$part/beams" && tar -xzf "$artifact" -C "$part/all" || fail "$artifact cannot be unpacked"
        find "$part/all" -name '*.beam' -type f -exec mv -f -t "$part/beams" {} +
        chmod -R a+rX "$part/beams"
        mv -T "$part/beams" "$beams" 2>/dev/null || [ -d "$beams" ] || fail "$beams cannot be made"
        rm -rf "$part"
      fi
    fi

    quoted() { printf '%s' "$1" | sed 's/[\\"]/\\&/g'; }

    # Has the node evaluate a command. Exit codes of erl_call say nothing: the last line of a good answer is "done". Cookie and ports are
    # found as ejabberdctl finds them; erl_call is the one beside the Erlang that runs, forty times quicker than ejabberdctl.
    ask() {
      machine=$(pgrep -o -f -- "-mnesia dir \"$spool\"") || fail "ejabberd does not run"
      call=$(dirname "$(readlink "/proc/$machine/exe")")/erl_call
      [ -x "$call" ] || fail "there is no $call: Erlang/OTP comes with it (erl_interface)"
      answer=$(
        if [ -f "$config/ejabberdctl.cfg" ]; then . "$config/ejabberdctl.cfg"; fi
        case $node in *.*) kind=-name ;; *) kind=-sname ;; esac
        {
          printf 'Command = "%s", Names = "%s", Offered = "%s", ' "$1" "$(quoted "$names")" "$(quoted "$beams")"
          printf 'Kept = "%s", Restarted = "%s",\n' "$(quoted "$kept")" "$(quoted "$restarted")"
          cat "$erlang"
        } | "$call" "$kind" "$node" -r -e -fetch_stdout -no_result_term 2>&1
      )
      [ "$(printf '%s\n' "$answer" | tail -n 1)" = done ] && return
      error=$(printf '%s\n' "$answer" | sed -n 's/^error: //p')
      fail "${error:-"$node gave no whole answer: $(printf '%s\n' "$answer" | tail -n 5)"}"
    }

    # A file is whole at any moment: the old one or the new one.
    replace() { cp "$1" "$2.rota" && chmod 644 "$2.rota" && sync "$2.rota" && mv -f "$2.rota" "$2" || fail "$2 cannot be replaced"; }

    tab=$(printf '\t')
    case $command in
      install)
        ask check
        mkdir -p "$kept" || exit 1
        printf '%s\n' "$answer" | while IFS=$tab read -r kind name file loaded; do
          [ "$kind" = file ] || continue
          # What was there before the first try is what the node goes back to.
          if [ ! -e "$kept/$name.before" ]; then
            if [ -e "$file" ]; then replace "$file" "$kept/$name.beam"; fi
            printf '%s\n%s\n' "$file" "$loaded" >"$kept/$name.part" && mv "$kept/$name.part" "$kept/$name.before" || exit 1
          fi
          if [ -e "$beams/$name.beam" ]; then replace "$beams/$name.beam" "$file"; fi
          echo "$name is in place"
        done || exit 1
        ;;
      restore)
        for name in $names; do
          [ -e "$kept/$name.before" ] || continue
          file=$(head -n 1 "$kept/$name.before")
          if [ -e "$kept/$name.beam" ]; then replace "$kept/$name.beam" "$file"; else rm -f "$file"; fi
          echo "$name is as it was"
        done
        ;;
      *)
        ask "$command"
        printf '%s\n' "$answer"
        ;;
    esac
  erlang: |
    %% Evaluated by the running node, which alone knows what it runs. Bound before: Command, Names, Offered (directory of beams, or ""),
    %% Kept (directory with what was replaced), Restarted. The answer is lines; the last one is "done" when nothing went wrong.
    Say = fun(Format, Values) -> io:format(Format ++ "~n", Values) end,
    Hex = fun(none) -> ""; (Sum) -> lists:flatten([io_lib:format("~2.16.0b", [Byte]) || <<Byte>> <= Sum]) end,
    Beam = fun(Directory, M) -> filename:join(Directory, atom_to_list(M) ++ ".beam") end,
    %% That of the code, as the running module has it; of a file that is no whole beam, that of its bytes.
    Digest = fun(File) ->
        case {beam_lib:md5(File), file:read_file(File)} of
            {{ok, {_, Sum}}, _} -> Sum;
            {_, {ok, Bytes}} -> erlang:md5(Bytes);
            _ -> none
        end
    end,
    Running = fun(M) -> case code:is_loaded(M) of false -> none; _ -> M:module_info(md5) end end,
    Main = filename:dirname(code:which(ejabberd)),
    %% Where the product takes the module from; a module that is new here belongs to ejabberd itself.
    Place = fun(M) ->
        case code:which(M) of
            File when is_list(File), File =/= [] -> File;
            non_existing ->
                case code:where_is_file(atom_to_list(M) ++ ".beam") of non_existing -> Beam(Main, M); File -> File end;
            _ -> ""
        end
    end,
    Owner = fun(File) ->
        case filename:dirname(File) of
            Main -> "";
            Ebin -> hd(string:split(filename:basename(filename:dirname(Ebin)), "-", trailing))
        end
    end,
    Users = fun(M) -> [P || P <- processes(), erlang:check_process_code(P, M) =:= true] end,
    Who = fun(P) ->
        case process_info(P, registered_name) of
            {registered_name, Name} -> atom_to_list(Name);
            _ -> pid_to_list(P)
        end
    end,
    %% Code from before the last load goes away by itself unless processes run it; another load would kill those.
    Occupied = fun(M) ->
        case erlang:check_old_code(M) andalso not code:soft_purge(M) of
            true ->
                All = Users(M),
                io_lib:format("~b processes (~ts) still run the code from before its last load, and another load would kill them",
                    [length(All), lists:join(", ", lists:map(Who, lists:sublist(All, 3)))]);
            false -> ""
        end
    end,
    %% Loadable, without loading it: a beam that is cut off would leave the product without the module.
    Broken = fun(M, File) ->
        case {code:is_sticky(M), file:read_file(File)} of
            {true, _} -> "it is part of Erlang itself, which replaces no such module while it runs";
            {_, {error, Why}} -> io_lib:format("~ts cannot be read: ~p", [File, Why]);
            {_, {ok, Bytes}} ->
                case beam_lib:info(Bytes) of
                    {error, _, _} -> io_lib:format("~ts is no whole beam file", [filename:basename(File)]);
                    _ ->
                        case code:prepare_loading([{M, File, Bytes}]) of
                            {ok, _} -> "";
                            {error, [{_, on_load_not_allowed} | _]} -> "";
                            {error, [{_, Why} | _]} -> io_lib:format("Erlang cannot load it: ~p", [Why])
                        end
                end
        end
    end,
    Forms = fun(File) ->
        case beam_lib:chunks(File, [abstract_code]) of
            {ok, {_, [{_, {_, Code}}]}} -> [erl_parse:map_anno(fun(_) -> 0 end, Form) || Form <- Code, element(1, Form) =/= eof];
            _ -> none
        end
    end,
    Field = fun Field({typed_record_field, Of, _}) -> Field(Of); Field(F) -> atom_to_list(element(3, element(3, F))) end,
    %% What processes that live through the load depend on: the shape of their state, and what others call.
    Definition = fun
        ({attribute, _, record, {Name, Fields}}) -> [{"record " ++ atom_to_list(Name), "{" ++ lists:append(lists:join(",", lists:map(Field, Fields))) ++ "}"}];
        ({attribute, _, B, Name}) when B =:= behaviour; B =:= behavior -> [{"behaviour " ++ atom_to_list(Name), "is there"}];
        ({attribute, _, callback, {{Name, Arity}, _}}) -> [{io_lib:format("callback ~s/~b", [Name, Arity]), "is there"}];
        ({attribute, _, on_load, _}) -> [{"on_load", "loads a native library"}];
        ({function, _, code_change, Arity, Code}) -> [{io_lib:format("code_change/~b", [Arity]), {converts, erlang:phash2(Code)}}];
        (_) -> []
    end,
    Definitions = fun(Code) -> lists:usort([{lists:flatten(Name), Is} || {Name, Is} <- lists:flatmap(Definition, Code)]) end,
    Text = fun({converts, _}) -> "converts a state otherwise, and a load does not call it"; (Is) -> Is end,
    Differ = fun(Old, New) ->
        [case {lists:keyfind(Name, 1, Old), lists:keyfind(Name, 1, New)} of
            {{_, Was}, false} -> io_lib:format("~ts is gone (was ~ts)", [Name, Text(Was)]);
            {false, {_, Is}} -> io_lib:format("~ts is new: ~ts", [Name, Text(Is)]);
            {{_, {converts, _}}, {_, Is}} -> io_lib:format("~ts ~ts", [Name, Text(Is)]);
            {{_, Was}, {_, Is}} -> io_lib:format("~ts was ~ts and is ~ts", [Name, Was, Is])
        end || Name <- lists:usort([N || {N, _} <- (Old -- New) ++ (New -- Old)])]
    end,
    Exports = fun(File) -> {ok, {_, [{exports, All}]}} = beam_lib:chunks(File, [exports]), All end,
    %% The file that holds the code that runs: the one in place, or one that an earlier reload has put aside.
    Source = fun(M, Sum) ->
        Candidates = [Place(M) | filelib:wildcard(filename:join([filename:dirname(Kept), "*", atom_to_list(M) ++ ".beam"]))],
        case [F || F <- Candidates, Digest(F) =:= Sum] of [File | _] -> File; [] -> none end
    end,
    Compare = fun(M, New) ->
        Gone = lists:usort(M:module_info(exports)) -- lists:usort(Exports(New)),
        Old = Source(M, Running(M)),
        case {Gone, Old =/= none andalso Forms(Old), Forms(New)} of
            {[{F, A} | _], _, _} -> {"structure", io_lib:format("~s/~b is no longer exported, and others may call it", [F, A])};
            {_, false, _} -> {"unknown", "the file of the code that runs is gone: records, behaviours and code_change were not compared"};
            {_, none, _} -> {"unknown", "the code that runs has no debug information: records, behaviours and code_change were not compared"};
            {_, _, none} -> {"unknown", "the new file has no debug information: records, behaviours and code_change were not compared"};
            {_, Was, Is} ->
                case Differ(Definitions(Was), Definitions(Is)) of
                    [] -> {"code", ""};
                    Found -> {"structure", lists:join("; ", Found)}
                end
        end
    end,
    Change = fun(M, New) ->
        Sum = Digest(New),
        case {Running(M), filelib:is_regular(New)} of
            {_, false} -> {"none", ""};
            {Sum, _} when Sum =/= none -> {"none", ""};
            {none, _} when Offered =:= "" -> {"none", "not loaded yet: ejabberd takes the file when it first needs it"};
            {Loaded, _} ->
                case {lists:flatten(Broken(M, New)), Loaded} of
                    {"", none} -> {"code", "not loaded yet"};
                    {"", _} -> Compare(M, New);
                    {Why, _} -> {"broken", Why}
                end
        end
    end,
    Listed = fun() ->
        {ok, _, Updated, _, _, _} = ejabberd_update:update_info(),
        Updated
    end,
    Chosen = [list_to_atom(Name) || Name <- string:lexemes(Names, " ")],
    In = fun(Directory) -> [list_to_atom(filename:basename(F, ".beam")) || F <- filelib:wildcard(filename:join(Directory, "*.beam"))] end,
    Sessions = fun(When) -> Say("fact: sessions.~s=~b", [When, length(ejabberd_sm:dirty_get_my_sessions_list())]) end,
    Fail = fun(Format, Values) -> Say("error: " ++ Format, Values), throw(failed) end,
    Next = fun(M) -> case filelib:is_regular(Beam(Offered, M)) of true when Offered =/= "" -> Beam(Offered, M); _ -> Place(M) end end,

    List = fun() ->
        All = case Chosen of
            [] -> lists:usort([M || {M, File} <- code:all_loaded(), is_list(File), File =/= []] ++ In(Main) ++ [M || Offered =/= "", M <- In(Offered)]);
            _ -> Chosen
        end,
        Updated = Listed(),
        [begin
            File = Place(M),
            New = case Offered of "" -> File; _ -> Beam(Offered, M) end,
            {What, Detail} = Change(M, New),
            Says = case lists:member(M, Updated) of true -> "yes"; false -> "" end,
            Offer = case Offered of "" -> none; _ -> Digest(New) end,
            Say("~s\t~s\t~s\t~s\t~s\t~s\t~s\t~ts", [M, Hex(Running(M)), Hex(Digest(File)), Hex(Offer), What, Says, Owner(File), Detail])
        end || M <- All, filelib:is_regular(Place(M)) orelse (Offered =/= "" andalso filelib:is_regular(Beam(Offered, M)))]
    end,

    %% Before files are changed: that they can be loaded, and that nobody would be killed by it.
    Check = fun() ->
        [case {lists:flatten(Broken(M, Next(M))), lists:flatten(Occupied(M))} of
            {"", ""} -> Say("file\t~s\t~ts\t~s", [M, Place(M), Hex(Running(M))]);
            {"", Why} -> Fail("~s: ~ts; restart the node instead: rota restart", [M, Why]);
            {Why, _} -> Fail("~s: ~ts", [M, Why])
        end || M <- Chosen]
    end,

    %% What ran before this reload, as install has noted it; without a note nothing was changed.
    Before = fun(M) ->
        case file:read_file(filename:join(Kept, atom_to_list(M) ++ ".before")) of
            {ok, Note} -> [_, Sum | _] = string:split(Note, "\n", all), binary_to_list(Sum);
            _ -> Hex(Running(M))
        end
    end,

    %% On the way back only what is not as it was; otherwise all whose file is another one than what runs.
    Outdated = fun(M) ->
        File = Hex(Digest(Place(M))),
        case {Command, Before(M), Hex(Running(M))} of
            {"load", _, Sum} -> Sum =/= File;
            {_, Sum, Sum} -> false;
            {_, "", _} -> true;
            {_, File, _} -> true;
            {_, Sum, _} -> Fail("~s: the code that ran before, ~s, is kept nowhere; its file had been replaced already", [M, Sum])
        end
    end,

    %% All of them at once, or none.
    Load = fun() ->
        Sessions("before"),
        {Changed, Gone} = lists:partition(fun(M) -> filelib:is_regular(Place(M)) end, lists:filter(Outdated, Chosen)),
        [case lists:flatten(Broken(M, Place(M)) ++ Occupied(M)) of "" -> ok; Why -> Fail("~s: ~ts", [M, Why]) end || M <- Changed],
        Ran = [{M, Hex(Running(M))} || M <- Changed ++ Gone],
        Begun = erlang:monotonic_time(microsecond),
        Loaded = case code:prepare_loading([{M, Place(M), element(2, file:read_file(Place(M)))} || M <- Changed]) of
            {ok, Prepared} -> code:finish_loading(Prepared);
            Refused -> Refused
        end,
        Took = (erlang:monotonic_time(microsecond) - Begun + 999) div 1000,
        Loaded =:= ok orelse Fail("not loaded: ~p", [Loaded]),
        [code:soft_purge(M) andalso code:delete(M) andalso code:soft_purge(M) || M <- Gone],
        [begin Say("fact: module.~s.before=~s", [M, Sum]), Say("fact: module.~s.load_ms=~b", [M, Took]) end || {M, Sum} <- Ran]
    end,

    %% A module that keeps what it was told at its start. The command says 0 when it has done it, and ends well in any case.
    Restart = fun(M, Host) ->
        erlang:function_exported(mod_admin_extra, restart_module, 2) orelse Fail("~s is to be restarted, which needs mod_admin_extra", [M]),
        case mod_admin_extra:restart_module(Host, atom_to_binary(M, utf8)) of
            0 -> Say("~s restarted on ~s", [M, Host]);
            2 -> Fail("~s was restarted on ~s, but processes of it still run the old code", [M, Host]);
            Other -> Fail("~s was not restarted on ~s: ~p", [M, Host, Other])
        end
    end,
    Restarts = fun() ->
        [Restart(M, Host) || M <- Chosen, lists:member(atom_to_list(M), string:lexemes(Restarted, " ")), Host <- ejabberd_option:hosts(),
            gen_mod:is_loaded(Host, M)]
    end,

    %% Never by the product's word: what runs has the digest of the file, and the file is the one that was offered.
    Prove = fun() ->
        Updated = Listed(),
        [begin
            {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
            Say("fact: module.~s.after=~s", [M, Runs]),
            Say("fact: module.~s.file=~s", [M, File]),
            Runs =:= File orelse Fail("~s runs ~s, and its file is ~s", [M, Runs, File]),
            lists:member(File, ["", Hex(Digest(Next(M)))]) orelse Fail("the file of ~s is not the one that was offered", [M]),
            lists:member(M, Updated) andalso Fail("ejabberd's update_list still has ~s", [M]),
            case lists:flatten(Occupied(M)) of "" -> ok; Why -> Say("fact: module.~s.note=~ts", [M, Why]) end
        end || M <- Chosen],
        Sessions("after")
    end,
    ProveBack = fun() ->
        [begin
            {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
            Say("fact: module.~s.after=~s", [M, Runs]),
            lists:member(Runs, [Before(M), File]) orelse Fail("~s runs ~s, and ran ~s before", [M, Runs, Before(M)]),
            %% Somebody had replaced the file before this reload: it is still waiting to be loaded.
            lists:member(Runs, [File, ""]) orelse Say("fact: module.~s.stale=yes", [M])
        end || M <- Chosen],
        Sessions("after")
    end,

    try
        case Command of
            "list" -> List();
            "check" -> Check();
            "load" -> Load(), Restarts();
            "load-back" -> Load(), Restarts();
            "prove" -> Prove();
            "prove-back" -> ProveBack()
        end,
        Say("done", [])
    catch
        throw:failed -> ok;
        Class:Reason:Stack -> Say("error: ~0p ~0p at ~0p", [Class, Reason, lists:sublist(Stack, 2)])
    end.
