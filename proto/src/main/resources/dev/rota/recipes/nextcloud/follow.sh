# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# shellcheck disable=SC2154 # occ.sh sets php and root
# Brings an app server to where another one has brought the database.
version=$(code_version) && occ config:system:set version --value="$version" || fail "the version cannot be taken over"
occ app:update --all
if needs_upgrade; then fail "not every app is as the database knows it: copy $root/apps from the node that ran the upgrade"; fi
