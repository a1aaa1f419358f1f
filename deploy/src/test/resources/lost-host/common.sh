# shellcheck shell=bash disable=SC2034 # the scenarios and the test read the variables
# The defaults of a scenario of RecipeReturnIT. The coordinator and the registry are on the host "store", and n1 is lost.
resources=/opt/rota/deploy/src/test/resources
# shellcheck source=/dev/null
. $resources/compose/fixture.sh
registry=store:5000
join_options=()

# Makes a host what the guide requires: Rota's package is installed, and Docker if the product needs it.
empty_host() {
    # Docker's storage outlives the loss, so the old containers have started again and written to their mounts.
    if [ -d /etc/docker ]; then systemctl stop docker.socket docker && rm -rf /var/lib/docker/* /srv/project/* /opt/sea*; fi
    if [ -n "${packages:-}" ]; then apt-get -y purge "${packages[@]}"; fi
    install_units
}

# publish: runs on the store, before any node is set up.
publish() { :; }

# set_up_node: installs and starts the product on one node. write_data: runs on n1, once all nodes run.
write_data() { :; }

# write_later: runs on a surviving node after the loss. verify: runs on n1 after its return.
write_later() { :; }
verify() { :; }

# state: prints what must be the same on n1 before the loss and after the return.

in_project() { mkdir -p /srv/project && cd /srv/project || return; }
eventually() { for _ in {1..120}; do "$@" &> /dev/null && return; sleep 1; done; "$@"; }
