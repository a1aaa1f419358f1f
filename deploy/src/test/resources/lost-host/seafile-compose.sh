# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# shellcheck source=/dev/null
. "$resources/compose/seafile.sh"
in_project

set_up_node() { seafile_image 13.0.12 && set_up 13.0.12; }
write_data() { echo before > /opt/seafile-data/seafile/seafile-data/block && echo key > /opt/seafile-caddy/certificate; }
state() { eventually served && stays && policies && running && served && cat .env ./*.yml /opt/seafile-caddy/certificate /opt/seafile-data/seafile/seafile-data/block && schema; }
