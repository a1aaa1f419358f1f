# shellcheck shell=sh
# Packages of a host: sh packages COMMAND STATE ...
command=$1 state=$2
LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
export LC_ALL DEBIAN_FRONTEND NEEDRESTART_MODE
umask 022

fail() { echo "error: $*"; exit 1; }
if [ -n "$PACKAGE_MANAGER" ]; then manager=$PACKAGE_MANAGER
elif command -v apt-get >/dev/null; then manager=apt
elif command -v dnf >/dev/null; then manager=dnf
else fail "there is neither apt-get nor dnf on this host"
fi
# Somebody else may be at work: wait for him. Settings files that were changed here stay as they are.
apt() {
  apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@" </dev/null
}
version() {
  if [ "$manager" = apt ]; then
    dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | sed -n 's/^installed //p' | tail -n 1
  else
    rpm -q --qf '%|EPOCH?{%{EPOCH}:}|%{VERSION}-%{RELEASE}\n' "$1" 2>/dev/null | grep -v 'not installed' | tail -n 1
  fi
}
kept() {
  set -f
  for pattern in $keep; do
    # shellcheck disable=SC2254 # a glob
    case $1 in $pattern) set +f; return 0 ;; esac
  done
  set +f
  return 1
}
# NAME NEW CHANGE ORIGIN DETAIL...
show() {
  name=$1 new=$2 change=$3 origin=$4
  shift 4
  if kept "$name"; then
    change=none
    set -- "kept at this version by the agent's configuration; $new is there"
  fi
  echo "package $name loaded=$(version "$name") installed=$new change=$change owner=$origin detail=$*"
}
list_apt() {
  # A mirror that is slow must not keep the answer: what is known already counts then.
  timeout 15 apt-get -q -o DPkg::Lock::Timeout=10 update </dev/null >"$work" 2>&1 || echo "problem: the lists of packages could not be brought up to date"
  sed -n 's/^\([EW]: .*\)/problem: \1/p' "$work"
  planned=$(apt-get -s -o Debug::NoLocking=true --with-new-pkgs upgrade </dev/null) || fail "apt-get cannot say what it would upgrade: $planned"
  printf '%s\n' "$planned" | sed -n -e 's/, /,/g' -e 's/^Inst \([^ ]*\) \(\[[^]]*\] \)\{0,1\}(\([^ ]*\) \([^ )]*\).*/\1 \3 \4/p' |
    while read -r name new origin; do
      case $origin in
        *[Ss]ecurity*) show "$name" "$new" code "$origin" security ;;
        *) show "$name" "$new" code "$origin" ;;
      esac
    done
  # To apt a package whose installation broke off is up to date.
  dpkg-query -W -f '${db:Status-Want} ${db:Status-Status} ${Package} ${Version}\n' | sed -nE 's/^install (half-installed|unpacked|half-configured) //p' | sort -u |
    while read -r name new; do
      case $planned in *"Inst $name "*) ;; *) show "$name" "$new" code dpkg "its installation is not finished" ;; esac
    done
  apt-mark showhold | while read -r name; do
    new=$(apt-cache policy "$name" | sed -n 's/^ *Candidate: //p')
    if [ -n "$new" ] && [ "$new" != "$(version "$name")" ]; then show "$name" "$new" none held "held at this version; $new is there"; fi
  done
}
list_dnf() {
  answer=$(dnf -q -y --refresh check-update </dev/null 2>&1)
  code=$?
  [ $code = 0 ] || [ $code = 100 ] || fail "dnf cannot say what it would upgrade: $answer"
  security=$(dnf -q -y updateinfo list --updates --security </dev/null 2>/dev/null)
  printf '%s\n' "$answer" | sed '/^Obsoleting/,$d' | awk 'NF == 3 && $1 ~ /\./ {sub(/\.[^.]*$/, "", $1); print}' |
    while read -r name new origin; do
      case "$security" in
        *" $name-${new#*:}."*) show "$name" "$new" code "$origin" security ;;
        *) show "$name" "$new" code "$origin" ;;
      esac
    done
}
# The names of the packages in $packages, and those that are to have a version they do not have.
missing() {
  for package in $packages; do
    [ "$(version "${package%%=*}")" = "${package#*=}" ] || printf '%s ' "$package"
  done
}
# What apt calls NAME=VERSION is NAME-VERSION to dnf.
dnf_names() { for package in $1; do printf '%s-%s ' "${package%%=*}" "${package#*=}"; done; }
# What answers is a plugin of dnf, which may be missing: then a kernel that does not run yet is a reason.
dnf_reboot() {
  answer=$(dnf -q needs-restarting -r </dev/null 2>&1)
  case $answer in
    *"Reboot is required"* | *"Reboot should be"*) return 0 ;;
    *"No such command"* | *"Unknown argument"*)
      newest=$(rpm -q --last kernel-core 2>/dev/null | sed -n '1s/^kernel-core-\([^ ]*\) .*/\1/p')
      [ -n "$newest" ] && [ "$newest" != "$(uname -r)" ]
      ;;
    *) return 1 ;;
  esac
}
# Only with unattended-upgrades a new kernel says that it waits for the next boot. In a container the kernel is somebody else's.
apt_reboot() {
  running=$(uname -r)
  # shellcheck disable=SC2012 # kernel names are plain
  newest=$(ls "$kernels"/vmlinuz-*[0-9]-"${running##*[0-9]-}" 2>/dev/null | sort -V | tail -n 1)
  [ -e "$kernels/vmlinuz-$running" ] && [ -n "$newest" ] && [ "$newest" != "$kernels/vmlinuz-$running" ]
}
# Units and jobs that install updates when nobody looks.
units="apt-daily.timer apt-daily-upgrade.timer apt-daily.service apt-daily-upgrade.service unattended-upgrades.service dnf-automatic.timer dnf-automatic-install.timer dnf-automatic-download.timer packagekit-offline-update.service"
updaters() {
  grep -lsE 'unattended-upgrade|apt-get.*(upgrade|install)|apt +(full-)?upgrade|apt\.systemd\.daily|(dnf|yum)(-automatic|.*(upgrade|update))' \
    "$1"/cron.d/* "$1"/cron.hourly/* "$1"/cron.daily/* "$1"/cron.weekly/* "$1"/cron.monthly/* | grep -v '\.rota-suspended~$'
}

case $command in
  list)
    keep=$3
    work=$(mktemp) || exit 1
    trap 'rm -f "$work"' EXIT
    "list_$manager"
    for table in "$5/crontab" /var/spool/cron/crontabs/root /var/spool/cron/root; do
      if grep -qsE '^[^#]*(unattended-upgrade|(apt|apt-get|dnf|yum) .*(upgrade|update))' "$table"; then
        echo "package cron loaded= installed= change=unknown owner= detail=$table updates packages by itself"
      fi
    done
    if [ -e "$4" ]; then echo "package reboot loaded= installed=pending change=code owner= detail=packages that were updated before wait for the next boot"; fi
    echo "done"
    ;;
  suspend)
    mkdir -p "$state" && touch "$state/suspended" || exit 1
    for unit in $units; do
      if systemctl is-active --quiet "$unit" 2>/dev/null; then
        # Written down first: what is not known to be suspended is never resumed.
        grep -qxF "unit $unit" "$state/suspended" || echo "unit $unit" >>"$state/suspended" || exit 1
        systemctl stop "$unit" || fail "$unit cannot be stopped"
        echo "suspended $unit"
      fi
    done
    updaters "$3" | while read -r job; do
      grep -qxF "job $job" "$state/suspended" || echo "job $job" >>"$state/suspended" || exit 1
      mv "$job" "$job.rota-suspended~" && echo "suspended $job" || exit 1
    done || fail "a job of cron cannot be suspended"
    ;;
  resume)
    [ -e "$state/suspended" ] || exit 0
    while read -r kind what; do
      if [ "$kind" = unit ]; then
        systemctl start "$what" || { echo "error: $what cannot be started again"; touch "$state/left"; }
      elif [ -e "$what.rota-suspended~" ]; then
        mv "$what.rota-suspended~" "$what" || fail "$what cannot be put back"
      fi
      echo "resumed $what"
    done <"$state/suspended" || exit 1
    if [ -e "$state/left" ]; then rm -f "$state/left"; exit 1; fi
    rm -f "$state/suspended"
    ;;
  fetch)
    packages=$3
    packages=$(missing)
    [ -n "$packages" ] || { echo "nothing to fetch"; exit 0; }
    if [ "$manager" = apt ]; then
      # shellcheck disable=SC2086 # a list of packages
      apt --download-only --no-remove install $packages || fail "the packages cannot be fetched as they were planned: make a new plan"
      # Nothing beyond what was approved.
      # shellcheck disable=SC2086 # a list of packages
      apt-get -s -o Debug::NoLocking=true --no-remove install $packages </dev/null | sed -n 's/^Inst \([^ ]*\).*/\1/p' | while read -r name; do
        case " $packages" in *" $name="*) ;; *) fail "$name would be installed, too, which the plan does not have" ;; esac
      done || exit 1
    else
      # shellcheck disable=SC2046 # a list of packages
      dnf -q -y --downloadonly upgrade $(dnf_names "$packages") </dev/null || fail "the packages cannot be fetched as they were planned: make a new plan"
    fi
    ;;
  install)
    packages=$3
    packages=$(missing)
    [ -n "$packages" ] || { echo "all packages are installed"; exit 0; }
    if [ "$manager" = apt ]; then
      # It does not wait for somebody else who is at work, such as an automatic update after a boot.
      waited=0
      until said=$(dpkg --force-confdef --force-confold --configure -a </dev/null 2>&1); do
        case $said in *lock*) [ $waited -lt 600 ] ;; *) false ;; esac || fail "an earlier installation cannot be finished: $said"
        waited=$((waited + 1))
        sleep 1
      done
      # Who is named counts as wanted by a person: what came as a dependency stays one.
      auto=$(for package in $packages; do
        name=${package%%=*}
        if [ -z "$(version "$name")" ] || [ -n "$(apt-mark showauto "$name")" ]; then echo "$name"; fi
      done)
      # shellcheck disable=SC2086 # a list of packages
      apt --no-remove install $packages || exit 1
      # shellcheck disable=SC2086 # a list of packages
      if [ -n "$auto" ]; then apt-mark auto $auto; fi
    else
      # shellcheck disable=SC2046 # a list of packages
      dnf -y upgrade $(dnf_names "$packages") </dev/null || exit 1
    fi
    ;;
  prove)
    packages=$3
    packages=$(missing)
    [ -z "$packages" ] || fail "not installed: $packages"
    ;;
  judge)
    # One decision for each rollout: asked again after the boot, it would be another.
    mkdir -p "$state" || exit 1
    [ "$(cat "$state/judged" 2>/dev/null)" != "$6" ] || exit 0
    kernels=$7
    needed=no
    case $3 in
      always) needed=yes ;;
      when-needed)
        if [ -e "$5" ] || "${manager}_reboot"; then needed=yes; fi
        ;;
    esac
    if [ $needed = yes ]; then cat "$4" >"$state/boot.part"; else echo none >"$state/boot.part"; fi
    sync "$state/boot.part" && mv "$state/boot.part" "$state/boot" && echo "$6" >"$state/judged" && sync "$state" || exit 1
    echo "fact: patch.rebooted=$needed"
    ;;
  reboot)
    echo "starting the host anew: $3"
    # Above 128: ended by a signal, as everything is when the host goes down.
    sh -c "$3" || [ $? -gt 128 ] || fail "the host is not started anew, since '$3' has failed: mend that or reboot by hand, then retry"
    ;;
  rebooted) [ "$(cat "$state/boot")" = none ] || [ "$(cat "$state/boot")" != "$(cat "$3")" ] ;;
  *) fail "unknown command $command" ;;
esac
