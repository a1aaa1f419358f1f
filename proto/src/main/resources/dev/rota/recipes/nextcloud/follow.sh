# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# shellcheck disable=SC2154 # occ.sh sets php and root
# Updates an app server after another one has upgraded the database.
version=$(code_version) && occ config:system:set version --value="$version" || fail "cannot set the version in config.php"
occ app:update --all
if needs_upgrade; then fail "app versions differ from those in the database: copy $root/apps from the node that ran the upgrade"; fi
