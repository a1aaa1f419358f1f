# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# shellcheck source=/dev/null
. "$resources/compose/quorum.sh"
in_project

publish() { rabbitmq_image 3.10.8; }
set_up_node() { start_rabbitmq 'hostname: broker'; }
write_data() { rabbitmqctl add_vhost kept && rabbitmqctl add_user ada secret && rabbitmqctl delete_user guest; }
state() { stays && policies && rabbitmqctl list_vhosts | sort && rabbitmqctl list_users; }
