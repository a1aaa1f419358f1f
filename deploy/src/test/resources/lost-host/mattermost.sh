# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Mattermost's stand-in, from its archive.
# shellcheck source=/dev/null
. "$resources/mattermost/fixture.sh"
join_options=(--parameter 'database_name=host=localhost user=mmuser dbname=mattermost')

set_up_node() { set_up /shared/mattermost-11.3.2-linux-amd64.tar.gz; }
write_data() { echo before > "$root/data/upload" && sql "INSERT INTO posts (message) VALUES ('before')"; }
state() { cat "$root/data/upload" /etc/default/mattermost && stat -c %U "$root"/* && sql 'SELECT message FROM posts' && api system/ping; }
