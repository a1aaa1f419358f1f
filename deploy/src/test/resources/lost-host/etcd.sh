# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Debian's package, configured by its variables.
packages=(etcd-server etcd-client)
export ETCDCTL_API=3

set_up_node() {
    local own=http://10.77.0.1${HOSTNAME#n} node cluster=
    apt-get -y install "${packages[@]}"
    systemctl stop etcd
    rm -rf /var/lib/etcd/default
    for node in $nodes; do cluster+=${cluster:+,}$node=http://10.77.0.1${node#n}:2380; done
    printf 'ETCD_%s\n' "NAME=$HOSTNAME" "ADVERTISE_CLIENT_URLS=$own:2379" LISTEN_CLIENT_URLS=http://0.0.0.0:2379 \
        {LISTEN,INITIAL_ADVERTISE}"_PEER_URLS=$own:2380" "INITIAL_CLUSTER=$cluster" >> /etc/default/etcd
    systemctl start --no-block etcd
}

write_data() { eventually etcdctl put before loss; }
write_later() { eventually etcdctl put after loss; }
state() { etcdctl get --consistency s before && etcdctl member list | cut -d , -f 2- | sort && systemctl is-enabled etcd; }
verify() { [ "$nodes" = n1 ] || etcdctl get --consistency s after | grep -x loss; }
