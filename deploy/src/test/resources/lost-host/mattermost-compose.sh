# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# shellcheck source=/dev/null
. "$resources/compose/mattermost.sh"
in_project

publish() { mattermost_image 11.3.2; }
set_up_node() { set_up 11.3.2; }
write_data() { sql "INSERT INTO posts (message) VALUES ('before')"; }
state() { eventually served && stays && policies && served && cat .env ./*.yml && stat -c %u volumes/app/*/ && sql 'SELECT message FROM posts'; }
