# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Debian's package, with a quorum queue.
packages=(rabbitmq-server)

set_up_node() {
    apt-get -y install "${packages[@]}"
    systemctl stop rabbitmq-server
    printf cookie-of-the-test > /var/lib/rabbitmq/.erlang.cookie
    echo 'channel_max = 77' > /etc/rabbitmq/rabbitmq.conf
    systemctl start rabbitmq-server
    [ "$HOSTNAME" = n1 ] || { rabbitmqctl stop_app && rabbitmqctl join_cluster rabbit@n1 && rabbitmqctl start_app; }
}

write_data() {
    rabbitmqctl add_user ada secret
    rabbitmqctl delete_user guest
    rabbitmqctl eval 'rabbit_amqqueue:declare(rabbit_misc:r(<<"/">>, queue, <<"orders">>), true, false, [{<<"x-queue-type">>, longstr, <<"quorum">>}], none, <<"ada">>).'
}

write_later() { rabbitmqctl add_vhost after; }

state() {
    rabbitmqctl -q list_users
    rabbitmqctl -q list_queues name members | grep -oE 'orders|rabbit@n.' | sort
    rabbitmqctl eval 'application:get_env(rabbit, channel_max).'
    systemctl is-enabled rabbitmq-server
}

verify() { [ "$nodes" = n1 ] || rabbitmqctl list_vhosts | grep -x after; }
