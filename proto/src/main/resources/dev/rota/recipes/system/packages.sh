# shellcheck shell=sh disable=SC2016,SC2046,SC2086 # awk and dpkg expand their own variables; lists are split, with globbing off
# Updates the packages of a host: sh packages COMMAND STATE ARGUMENT...
#   list STATE KEEP REBOOT_REQUIRED CRON      the available updates; fails unless every repository answered
#   suspend|resume STATE CRON                 automatic updates
#   fetch|install|prove STATE PLAN            PLAN is a list of PACKAGE=VERSION; PACKAGE=removed permits a removal
#   judge STATE WHEN BOOT REBOOT_REQUIRED ROLLOUT KERNELS
#   reboot STATE COMMAND
#   rebooted STATE BOOT
# A package is called NAME, or NAME:ARCH for a foreign architecture. A zero epoch is omitted.
# Queries write to files and are never part of a pipe, which would hide their exit code.
command=$1 state=$2 kernels=${KERNEL_DIRECTORY:-/boot}
LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
export LC_ALL DEBIAN_FRONTEND NEEDRESTART_MODE
umask 022
set -ef

fail() { printf 'error: %s\n' "$*"; exit 1; }

# attempt COMMAND...: saves its output in $out and $err, and its exit code in $code.
attempt() {
  code=0
  "$@" </dev/null >"$out" 2>"$err" || code=$?
  return $code
}

# Why the last attempt failed, on one line. dnf prints passwords in addresses and after "Problem repository".
cause() {
  if [ -s "$err" ]; then cat "$err"; else tail -n 5 "$out"; fi |
    sed -e 's,://[^/ ]*@,://,g' -e '/Problem repository:/{s/Problem repository:.*//;q;}' | tr -s '\n ' ' ' | head -c 2000
  printf '(exit code %s)' "$code"
}

# query PURPOSE COMMAND...
query() {
  purpose=$1
  shift
  attempt "$@" || fail "cannot $purpose: $(cause)"
}

parse() {
  program=$1
  shift
  awk -v native="$native" '
    function id(name, arch) { return arch == native || arch ~ /^(all|noarch|)$/ ? name : name ":" arch }
    function dotted(text) { match(text, /\.[^.]*$/); return id(substr(text, 1, RSTART - 1), substr(text, RSTART + 1)) }
    function evr(text) { sub(/^0:/, "", text); return text }
    '"$program" "$@"
}

# Each package manager implements:
#   _inventory           writes the installed PACKAGE=VERSION to $work/installed
#   _versions PACKAGE    sets $versions to its installed versions, lowest first
#   _updates             writes $work/updates (PACKAGE VERSION ORIGIN [DETAIL]), $work/blocked (PACKAGE VERSION ORIGIN REASON)
#                        and $work/security (PACKAGE)
#   _simulate PLAN       writes what would change to $work/changes (PACKAGE VERSION ORIGIN); returns 1 if that is unknown
#   _fetch, _install PLAN
#   _reboot              sets $needed to yes or no; returns 1 if that is unknown

# apt

# By default apt also upgrades the packages that are built from the same source, although they may be kept.
only_named=-oAPT::Get::Upgrade-By-Source-Package=false

# Waits for another package manager's lock, and keeps edited configuration files.
apt_get() {
  apt-get -q -y $only_named -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@" </dev/null
}

apt_inventory() {
  query "read the host's architecture" dpkg --print-architecture
  native=$(cat "$out")
  query "read the package database" dpkg-query -W -f '${Package} ${Architecture} ${Version} ${db:Status-Want} ${db:Status-Status}\n'
  parse '$5 == "installed" { print id($1, $2) "=" evr($3) }' "$out" >"$work/installed"
  parse '$4 == "install" && $5 ~ /^(half-|unpacked)/ { print id($1, $2), evr($3), "dpkg its installation is not finished" }' "$out" >"$work/unfinished"
  parse '$4 == "hold" { print id($1, $2) }' "$out" >"$work/held"
}

apt_versions() { versions=$(awk -F = -v name="$1" '$1 == name { print $2 }' "$work/installed"); }

apt_refresh() {
  # DPkg::Lock::Timeout does not cover the lock of the lists. The wait and the update must fit into the 45 seconds of a listing.
  waited=0
  # By default apt only warns about an unreachable mirror or a bad signature, and before 2.1.16 it always does.
  while ! attempt timeout $((waited > 5 ? 35 - waited : 30)) apt-get -q -o APT::Update::Error-Mode=any -o Acquire::Retries::Delay=false update &&
    grep -q '^E: Could not get lock' "$err"; do
    [ $waited -lt 20 ] || fail "another process has locked the package lists for 20 seconds: $(cause); plan again when it has finished"
    waited=$((waited + 1))
    sleep 1
  done
  if [ $code != 0 ] || grep -qE '^W: (Failed to fetch|Some index files|An error occurred during the signature)' "$out" "$err"; then
    [ $code != 124 ] || fail "apt-get update did not finish within 30 seconds; run it on the node to find the slow mirror"
    sed -i -E '/^[WN]: /{/Failed to fetch|signature|GPG/!d;}' "$err"
    fail "cannot update the package lists: $(cause); repair or disable that repository"
  fi
  sed -n 's/^W: /problem: &/p' "$err"
}

apt_changes() {
  attempt apt-get -s $only_named -o Debug::NoLocking=true "$@" || return 1
  sed -nE -e 's/, /,/g' -e 's/^Inst ([^ ]+) (\[[^]]*\] )?\(([^ ]+) ([^[)]*).*/\1 \3 \4/p' "$out" |
    parse '{ origin = $3; for (i = 4; i <= NF; i++) origin = origin "_" $i; print $1, $2, origin }' >"$work/changes"
}

apt_simulate() { apt_changes --no-remove install $1; }

apt_updates() {
  apt_refresh
  apt_changes --with-new-pkgs upgrade || fail "cannot list the updates: $(cause)"
  # apt regards a package whose installation was interrupted as up to date.
  awk '!seen[$1]++' "$work/changes" "$work/unfinished" >"$work/updates"
  awk '$3 ~ /[Ss]ecurity/ { print $1 }' "$work/changes" >"$work/security"
  names=$(awk '/^[^ ]/ { listed = /kept back:|due to phasing:/; next } listed' "$out" && cut -d ' ' -f 1 "$work/changes" "$work/held")
  [ -n "$names" ] || return 0
  query "read the package lists" apt-cache policy $names
  # A security fix may have been superseded by an ordinary update. Versions are listed newest first, the installed one with ***.
  awk '/^[^ ]/ { name = substr($1, 1, length($1) - 1) } $1 == "Installed:" { newer = $2 != "(none)" } $1 == "***" { newer = 0 }
    newer && $NF == "Packages" && ($2 ~ /security\/?$/ || $3 ~ /security/) { print name }' "$out" >>"$work/security"
  awk 'FILENAME == ARGV[1] { held[$1]; next } /^[^ ]/ { name = substr($1, 1, length($1) - 1) } $1 == "Installed:" { now = $2 "" }
    $1 == "Candidate:" && $2 != now && $2 != "(none)" { print name, $2, "held", (name in held ? "held at this version" : "kept back by apt") }' \
    "$work/held" "$out" >"$work/blocked"
}

# After an interruption, apt refuses to lock until dpkg has been repaired. That runs maintainer scripts, so it is left to apt_install.
apt_fetch() {
  apt_get --download-only --no-remove install $1 2>"$work/refusal" && return
  grep -q 'dpkg was interrupted' "$work/refusal" || { cat "$work/refusal" >&2 && return 100; }
  apt_get -o Debug::NoLocking=true --download-only --no-remove install $1
} >&3

apt_install() {
  # dpkg does not wait for the lock, which an automatic update may hold after a boot.
  waited=0
  until attempt dpkg --force-confdef --force-confold --configure -a; do
    { grep -qwE 'lock|locked' "$err" && [ $waited -lt 600 ]; } || fail "cannot finish an earlier installation: $(cause)"
    waited=$((waited + 1))
    sleep 1
  done
  refuse_unplanned
  # apt marks the packages that it is asked for as manually installed.
  query "read the package marks" apt-mark showmanual
  automatic=$(printf '%s\n' $1 | awk -F = 'FILENAME == ARGV[1] { manual[$1]; next } !($1 in manual) { print $1 }' "$out" -)
  apt_get --no-remove install $1
  [ -z "$automatic" ] || apt-mark auto $automatic
}

# A new kernel creates reboot-required only if unattended-upgrades is installed. A container does not run any of its own kernels.
apt_reboot() {
  attempt uname -r || return 1
  running=$(cat "$out") needed=no
  [ -e "$kernels/vmlinuz-$running" ] || return 0
  attempt find "$kernels/" -maxdepth 1 -name "vmlinuz-*[0-9]-${running##*[0-9]-}" -printf '%f\n' || return 1
  [ ! -s "$out" ] || [ "$(sort -V "$out" | tail -n 1)" = "vmlinuz-$running" ] || needed=yes
}

# dnf

run_dnf() { dnf --setopt=color=never $dnf_options "$@"; }

is_dnf5() { readlink -f "$(command -v dnf)" | grep -q 'dnf5$'; }

# upgrade ARGUMENT...: a plan also names new dependencies, which dnf 5 would refuse. It accepts most options only after the command.
upgrade() { if is_dnf5; then run_dnf upgrade --skip-unavailable "$@"; else run_dnf upgrade "$@"; fi; }

# rpm reports a database that it cannot open like a package that is not installed, apart from a message.
rpm_query() { { attempt rpm "$@" || grep -q 'is not installed$' "$out"; } && ! grep -q '^error:' "$err"; }
rpm_version='%|EPOCH?{%{EPOCH}:}|%{VERSION}-%{RELEASE}'

dnf_inventory() {
  native=$(uname -m)
  rpm_query -qa --qf "%{NAME} %{ARCH} $rpm_version\n" || fail "cannot read the package database: $(cause)"
  parse 'NF == 3 { print id($1, $2) "=" evr($3) }' "$out" >"$work/installed"
}

# Install-only packages, such as kernels, have several.
dnf_versions() {
  rpm_query -q --qf "$rpm_version %{ARCH}\n" "${1%:*}" || fail "cannot read the package database: $(cause)"
  versions=$(parse 'NF <= 2 && id(name, $2) == package { print evr($1) }' "name=${1%:*}" "package=$1" "$out" | sort -V)
}

dnf_specs() { printf '%s\n' $1 | sed -E 's/^([^:=]+):([^=]+)=(.*)/\1-\3.\2/; s/=/-/'; }

# Reads the transaction table word by word, because dnf wraps long rows. A row is: name, arch, version, repository, size.
# dnf 4 follows "replacing" with NAME.ARCH and a version, dnf 5 with a row. The oldest version of an install-only package makes room for the new one, which does not count as a removal.
dnf_changes() {
  attempt upgrade --assumeno "$@" || grep -q '^Transaction Summary' "$out" || return 1
  parse '/^[^ ]/ { section = /module profiles|Groups/ ? "" : /^(Installing|Upgrading|Downgrading).*:$/ ? "in" : /^Removing.*:$/ ? "out" : ""; n = 0; next }
    section == "" { next }
    $1 == "replacing" { removed[NF > 3 ? id($2, $3) : dotted($2)]; next }
    { for (i = 1; i <= NF; i++) row[++n] = $i }
    n >= 5 { n = 0; name = id(row[1], row[2]); if (section == "out") removed[name]; else { added[name]; print name, evr(row[3]), row[4] } }
    END { for (name in removed) if (!(name in added)) print name, "removed", "dnf" }' "$out" >"$work/changes"
}

dnf_simulate() { dnf_changes --best $(dnf_specs "$1"); }

# Writes PACKAGE VERSION REPOSITORY for each update. An obsoleted package has the name of its successor as the version.
dnf_candidates() {
  attempt run_dnf -q -y --refresh check-update || [ $code = 100 ] || fail "cannot list the updates: $(cause); repair or disable that repository"
  if is_dnf5; then
    cp "$out" "$work/listed"
    listed=$code
    # Its check-update can omit obsoleted packages.
    attempt run_dnf -q -y list --obsoletes || grep -q '^No matching packages' "$err" || fail "cannot list the obsoleted packages: $(cause)"
    cat "$out" >>"$work/listed" && mv "$work/listed" "$out"
    code=$listed
  fi
  parse '/^Obsoleting/ { obsoletes = 1 } /^[^ ]/ { n = 0 } NF > 3 { next }
    { if (!n) indented = /^ /; for (i = 1; i <= NF; i++) row[++n] = $i }
    n == 3 && row[1] ~ /\./ && row[1] !~ /\.src$/ && row[2] ~ /-/ {
      if (!obsoletes) print dotted(row[1]), evr(row[2]), row[3]
      else if (indented) print dotted(row[1]), successor, "obsoleted"
      else successor = dotted(row[1])
    }
    n >= 3 { n = 0 }' "$out" >"$work/candidates"
  [ $code = 0 ] || [ -s "$work/candidates" ] || grep -q '\.src ' "$out" || fail "cannot read dnf's list of updates: $(cause)"
}

dnf_updates() {
  dnf_options='--setopt=skip_if_unavailable=False --setopt=*.skip_if_unavailable=False'
  dnf_candidates
  [ -s "$work/candidates" ] || return 0
  # Matched by name: the advisory may be for a version between the installed and the newest one.
  query "list the security advisories" run_dnf -q -y updateinfo list --updates --security
  # dnf 5 has the date and the time after the package.
  parse '{ name = arch = $NF ~ /^[0-9:]+$/ && NF > 2 ? $(NF - 2) : $NF; sub(/.*\./, "", arch); if (sub(/-[^-]+-[^-]+$/, "", name)) print id(name, arch) }' "$out" >"$work/security"
  sed 's/$/ blocked by its dependencies/' "$work/candidates" >"$work/blocked"
  names=$(while read -r name _; do kept "$name" || echo "${name%:*}"; done <"$work/candidates")
  [ -n "$names" ] || return 0
  # check-update ignores dependencies: it omits new packages, and includes updates that cannot be installed.
  if dnf_changes --nobest $names; then
    cp "$work/changes" "$work/updates"
  else
    echo "problem: cannot resolve the dependencies of the updates: $(cause)"
    sed '/ obsoleted$/d' "$work/candidates" >"$work/updates"
  fi
  # The successor of a vulnerable package is its fix.
  names=$(awk 'FILENAME == ARGV[1] { fix[$1]; next } $3 == "obsoleted" && $1 in fix { print $2 }' "$work/security" "$work/candidates")
  echo "$names" >>"$work/security"
}

# This also checks the signatures, as the repository's configuration requires. dnf 5 does that only in a transaction.
dnf_fetch() {
  if is_dnf5; then only='--setopt=tsflags=test --setopt=keepcache=True'; else only=--downloadonly; fi
  upgrade -q -y --best $only $(dnf_specs "$1")
}

dnf_install() {
  # The packages have been fetched, and the product is stopped: do not depend on the mirror again.
  dnf_options='--setopt=*.metadata_expire=never'
  refuse_unplanned
  upgrade -y --best $(dnf_specs "$1") </dev/null
}

# needs-restarting exits with 1 both for "yes" and for an error. It is a plugin; without it, only a new kernel counts.
dnf_reboot() {
  needed=no
  attempt dnf -q --disablerepo='*' needs-restarting -r || true
  case $(cat "$out" "$err") in
    *"Reboot is required"* | *"Reboot should be"*) needed=yes ;;
    *"No such command"* | *"Unknown argument"*)
      rpm_query -q --last kernel-core || return 1
      newest=$(sed -n '1s/^kernel-core-\([^ ]*\) .*/\1/p' "$out")
      [ -z "$newest" ] || [ "$newest" = "$(uname -r)" ] || needed=yes
      ;;
    *) [ $code = 0 ] ;;
  esac
}

# Listing

kept() {
  for pattern in $keep; do
    for spelling in "$1" "${1%:*}"; do
      # shellcheck disable=SC2254 # a glob
      case $spelling in $pattern) return 0 ;; esac
    done
  done
  return 1
}

# show PACKAGE VERSION ORIGIN CHANGE DETAIL
show() {
  change=$4 detail=$5
  if kept "$1"; then change=none detail="kept at this version by the agent's configuration"; fi
  [ "$change" != none ] || [ "$2" = removed ] || detail="$detail; $2 is available"
  "${manager}_versions" "$1"
  echo "package $1 loaded=${versions##*[[:space:]]} installed=$2 change=$change owner=$3 detail=$detail"
}

# A plan with only the security updates must also contain what they depend on.
add_security_dependencies() {
  fixes='' others=no
  while read -r name new _; do
    if [ "$new" != removed ] && ! kept "$name" && grep -qxF "$name" "$work/security"; then fixes="$fixes $name=$new"; else others=yes; fi
  done <"$work/updates"
  [ -n "$fixes" ] && [ $others = yes ] || return 0
  if "${manager}_simulate" "$fixes"; then
    cut -d ' ' -f 1 "$work/changes" >>"$work/security"
  else
    echo "problem: cannot resolve the dependencies of the security updates: $(cause)"
  fi
}

list_updates() {
  touch "$work/updates" "$work/blocked" "$work/security"
  "${manager}_inventory"
  "${manager}_updates"
  add_security_dependencies
  awk 'FILENAME == ARGV[1] { fix[$1]; next } seen[$1]++ { next }
    FILENAME == ARGV[3] { $3 = $3 " none"; print; next }
    $1 in fix { print $1, $2, $3, "code security"; next }
    { $3 = $3 " code"; print }' "$work/security" "$work/updates" "$work/blocked" >"$work/rows"
  while read -r name new origin change detail; do show "$name" "$new" "$origin" "$change" "$detail"; done <"$work/rows"
}

# check_reboot REBOOT_REQUIRED
check_reboot() { if [ -e "$1" ]; then needed=yes; else "${manager}_reboot"; fi; }

# Installing

# Sets $missing to the entries of $plan that are not installed. The inventory spares a query for each of the others.
find_missing() {
  "${manager}_inventory"
  printf '%s\n' $plan | awk 'FILENAME == ARGV[1] { installed[$1]; next } NF && !($1 in installed) && !/=removed$/' "$work/installed" - >"$work/missing"
  missing=''
  while IFS='=' read -r name new; do
    "${manager}_versions" "$name"
    echo "$versions" | grep -qxF "${new#0:}" || missing="$missing $name=$new"
  done <"$work/missing"
}

prove() {
  find_missing
  [ -z "$missing" ] || fail "not installed:$missing"
}

refuse_unplanned() {
  "${manager}_simulate" "$missing" || fail "the packages cannot be installed as planned: $(cause); make a new plan"
  while read -r name new _; do
    case " $plan " in *" $name=$new "* | *" $name=0:$new "*) continue ;; esac
    [ "$new" = removed ] || new="installed, too (version $new)"
    fail "$name would be $new, which is not in the plan; if it is kept, also keep the updates that affect it; then make a new plan"
  done <"$work/changes"
}

# dnf skips a version that its repositories no longer have.
refuse_unavailable() {
  for package in $missing; do
    awk -v name="${package%%=*}" '$1 == name { found = 1 } END { exit !found }' "$work/changes" ||
      fail "dnf cannot install $package: $(cause); make a new plan"
  done
}

# Automatic updates

units="apt-daily.timer apt-daily-upgrade.timer apt-daily.service apt-daily-upgrade.service unattended-upgrades.service
  dnf5-automatic.timer dnf-automatic.timer dnf-automatic-install.timer dnf-automatic-download.timer packagekit-offline-update.service"
updater='unattended-upgrade|apt-get.*(upgrade|install)|apt +(full-)?upgrade|apt\.systemd\.daily|(dnf|yum)(5?.automatic|.*(upgrade|update))'

# mentions PATTERN FILE
mentions() {
  [ -f "$2" ] || return 1
  attempt grep -qE "$1" "$2" || [ $code = 1 ] || fail "cannot look for automatic updates: $(cause)"
  return $code
}

# Recorded before the change, so that a crash cannot leave anything suspended for good.
record() { grep -qxF "$1" "$state/suspended" || echo "$1" >>"$state/suspended"; }

suspend_updates() {
  mkdir -p "$state"
  touch "$state/suspended"
  for unit in $units; do
    if attempt systemctl is-active --quiet "$unit"; then
      record "unit $unit"
      systemctl stop "$unit" || fail "cannot stop $unit"
      echo "suspended $unit"
    elif [ $code = 1 ] && [ -s "$err" ] && [ -d /run/systemd/system ]; then
      fail "cannot read the state of $unit: $(cause)"
    fi
  done
  set +f
  for job in "$1"/cron.d/* "$1"/cron.hourly/* "$1"/cron.daily/* "$1"/cron.weekly/* "$1"/cron.monthly/*; do
    if [ "$job" = "${job%.rota-suspended~}" ] && mentions "$updater" "$job"; then
      record "job $job"
      mv "$job" "$job.rota-suspended~" || fail "cannot suspend $job"
      echo "suspended $job"
    fi
  done
}

resume_updates() {
  [ -e "$state/suspended" ] || return 0
  failed=''
  while read -r kind what; do
    if [ "$kind" = unit ]; then
      systemctl start "$what" || { failed="$failed $what"; continue; }
    elif [ -e "$what.rota-suspended~" ]; then
      mv "$what.rota-suspended~" "$what" || { failed="$failed $what"; continue; }
    fi
    echo "resumed $what"
  done <"$state/suspended"
  [ -z "$failed" ] || fail "cannot resume$failed"
  rm -f "$state/suspended"
}

# Rebooting

# read_boot FILE: sets $boot.
read_boot() { { boot=$(cat "$1") && [ -n "$boot" ]; } || fail "cannot read the boot id from $1"; }

# decide_reboot WHEN BOOT REBOOT_REQUIRED ROLLOUT: once per rollout, because the reboot changes the answer.
decide_reboot() {
  mkdir -p "$state"
  [ "$(cat "$state/judged" 2>/dev/null)" != "$4" ] || return 0
  needed=no boot=none
  case $1 in
    always) needed=yes ;;
    when-needed) check_reboot "$3" || fail "cannot check whether a reboot is needed: $(cause); repair that, or create $3 to reboot, then retry" ;;
  esac
  [ $needed = no ] || read_boot "$2"
  echo "$boot" >"$state/boot.part"
  sync "$state/boot.part"
  mv "$state/boot.part" "$state/boot"
  echo "$4" >"$state/judged"
  sync "$state"
  echo "fact: patch.rebooted=$needed"
}

prepare() {
  if [ -n "$PACKAGE_MANAGER" ]; then manager=$PACKAGE_MANAGER
  elif command -v apt-get >/dev/null; then manager=apt
  elif command -v dnf >/dev/null; then manager=dnf
  else fail "there is neither apt-get nor dnf on this host"
  fi
  [ "$manager" = apt ] || [ "$manager" = dnf ] || fail "the parameter manager must be apt or dnf, not $manager"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 143' TERM
  out=$work/out err=$work/err dnf_options=''
}

case $command in resume | reboot | rebooted) ;; *) prepare ;; esac
case $command in
  list)
    keep=$3
    list_updates
    for table in "$5/crontab" /var/spool/cron/crontabs/root /var/spool/cron/root; do
      if mentions '^[^#]*(unattended-upgrade|(apt|apt-get|dnf5?|yum) .*(upgrade|update))' "$table"; then
        echo "package cron loaded= installed= change=unknown owner= detail=$table updates packages by itself"
      fi
    done
    if ! check_reboot "$4"; then
      echo "problem: cannot check whether a reboot is needed: $(cause)"
    elif [ $needed = yes ]; then
      echo "package reboot loaded= installed=pending change=code owner= detail=earlier updates need a reboot"
    fi
    echo "done"
    ;;
  suspend) suspend_updates "$3" ;;
  resume) resume_updates ;;
  fetch)
    plan=$3
    find_missing
    [ -n "$missing" ] || { echo "nothing to fetch"; exit 0; }
    refuse_unplanned
    # apt's output is shown at once, because it names the holder of a lock that it waits for.
    if [ "$manager" = apt ]; then exec 3>&1; else refuse_unavailable; fi
    query "fetch the packages" "${manager}_fetch" "$missing"
    cat "$out"
    ;;
  install)
    plan=$3
    find_missing
    [ -n "$missing" ] || { echo "all packages are installed"; exit 0; }
    "${manager}_install" "$missing"
    prove
    ;;
  prove)
    plan=$3
    prove
    ;;
  judge)
    kernels=${7:-$kernels}
    decide_reboot "$3" "$4" "$5" "$6"
    ;;
  reboot)
    echo "rebooting: $3"
    # An exit code above 128 means a signal, which every process gets when the host shuts down.
    sh -c "$3" || [ $? -gt 128 ] || fail "the reboot command '$3' failed; repair it or reboot the host yourself, then retry"
    ;;
  rebooted)
    read_boot "$state/boot"
    before=$boot
    [ "$before" = none ] || { read_boot "$3" && [ "$boot" != "$before" ]; }
    ;;
  *) fail "unknown command $command" ;;
esac
