# shellcheck shell=sh
# The systemd units that serve the site: sh web discover | survey UNIT | check UNIT | startable UNIT DATA
# Unless the unit that runs PHP is restarted, its code cache keeps the old release.
command=$1 web=${2:-}
system=${ROTA_SYSTEM_ROOT:-} # tests supply their own /run and /etc

[ -d "$system/run/systemd/system" ] || exit 0

# Whether the unit's sandbox would hide a directory, or make it read-only. An exception in the unit is trusted.
is_sandboxed() {
  settings=$(systemctl show --property InaccessiblePaths,ReadOnlyPaths,ProtectHome,ReadWritePaths,BindPaths -- "$web") || return 1
  ! printf '%s\n' "$settings" | grep -qE '^(ReadWritePaths|BindPaths)=.' || return 1
  for path in $(printf '%s\n' "$settings" | sed -nE 's/^(InaccessiblePaths|ReadOnlyPaths)=//p; s,^ProtectHome=(yes|read-only|tmpfs)$,/home /root,p'); do
    path=${path#[-+]}
    case $(readlink -m "$1")/ in "${path%/}"/*) return 0 ;; esac
  done
  return 1
}

# The unit reads its files only when it starts. These tests run without root, so a file that they may not read proves nothing.
if [ "$command" = startable ]; then
  if [ -n "$web" ] && is_sandboxed "$3"; then
    echo "error: after a restart, the settings of the unit $web would keep it from writing to $3; see 'systemctl cat $web'"
    exit 1
  fi
  PATH=$PATH:/usr/sbin
  case ${web%.service} in
    apache2) said=$(apache2ctl -t 2>&1) ;;
    httpd) said=$(httpd -t 2>&1) ;;
    php[0-9]*-fpm)
      series=${web#php} && series=${series%%-*}
      [ -r "$system/etc/php/$series/fpm/php-fpm.conf" ] && trial=$(mktemp) || exit 0
      trap 'rm -f "$trial"' EXIT
      printf '[global]\ninclude=%s\n[global]\nerror_log=/dev/null\n' "$system/etc/php/$series/fpm/php-fpm.conf" >"$trial"
      said=$("php-fpm$series" --test --force-stderr --fpm-config "$trial" 2>&1)
      ;;
    *) exit 0 ;;
  esac && exit 0
  case $said in *'Permission denied'* | *'not found'* | *'does not exist or is empty'* | *'Unable to create or open'*) exit 0 ;; esac
  echo "error: $web would not start again: $(printf '%s\n' "$said" | grep -v 'AH00558\|NOTICE' | head -n 2 | paste -sd ' ')"
  exit 1
fi
active=$(systemctl list-units --state=active --plain --no-legend '*php*fpm*.service' apache2.service httpd.service nginx.service) || exit 1
running() { printf '%s\n' "$active" | sed -nE "s/^($1)\.service .*/\1/p"; }
apache_loads() { grep -qsRE "^[[:space:]]*LoadModule[[:space:]]+($1)_module" "$system/etc/apache2/mods-enabled" "$system/etc/httpd/conf.modules.d"; }

apache=$(running 'apache2|httpd') nginx=$(running nginx) units=$(running '[^ ]*fpm[^ ]*')
if [ -n "$apache" ] && apache_loads 'php[0-9]*|fcgid'; then
  if [ -z "$nginx" ] && ! apache_loads 'proxy_fcgi|fastcgi'; then units=$apache; else units="$apache $units"; fi
fi
# shellcheck disable=SC2086 # unit names have no spaces
set -- $units

if [ "$command" = discover ]; then
  if [ $# = 1 ]; then echo "web=$1"; elif [ $# -gt 1 ]; then echo web=; fi
  exit 0
fi
if [ "$command" = survey ]; then
  case ${apache:+apache}$nginx in apache | nginx) echo "web_server=${apache:+apache}$nginx" ;; esac
fi
for unit; do [ "$unit" != "${web%.service}" ] || exit 0; done
# Another unit may be one that is not known here, or is stopped for now.
case ${web%.service} in
  '') problem="several units run PHP ($*): set the parameter web to the one that serves Nextcloud" ;;
  "$apache" | "$nginx") problem="the parameter web is $web, which does not run PHP: set it to the unit that does ($*)" ;;
  *) exit 0 ;;
esac
[ $# -gt 0 ] || [ -z "$web" ] || exit 0
if [ "$command" = survey ]; then echo "unsupported_installation=$problem"; else echo "error: $problem" && exit 1; fi
