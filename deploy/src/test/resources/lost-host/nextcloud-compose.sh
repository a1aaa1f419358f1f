# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# shellcheck source=/dev/null
. "$resources/compose/nextcloud-apache.sh"
in_project

publish() { nextcloud_image 25.0.13; }
set_up_node() { set_up 25.0.13; }
state() { stays && policies && running && owners && cat compose.yaml hooks/* && curl -fsS localhost:8080/kv/note; }
