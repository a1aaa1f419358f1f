# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# shellcheck source=/dev/null
. "$resources/compose/quorum.sh"
in_project

publish() { etcd_image 3.4.23 /shared/tree/usr/bin; }
set_up_node() { start_etcd 3.4.23; }
write_data() { eventually etcdctl put before loss; }
write_later() { eventually etcdctl put after loss; }
state() { stays && policies && etcdctl get --consistency s before && etcdctl member list | cut -d , -f 2- | sort; }
verify() { etcdctl get --consistency s after | grep -x loss; }
