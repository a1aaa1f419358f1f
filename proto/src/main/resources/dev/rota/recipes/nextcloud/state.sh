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
