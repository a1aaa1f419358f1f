# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# One node of the sample product, behind a balancer that only remembers its state.
join_options=(--recipe sample)

empty_host() {
    install_units
    cat > /srv/balancer.php <<'END'
<?php
if ($_SERVER['REQUEST_METHOD'] === 'POST') { file_put_contents('/run/balancer', str_starts_with($_SERVER['REQUEST_URI'], '/drain') ? 'drained' : 'up'); }
echo 'n1 ', @file_get_contents('/run/balancer') ?: 'up', " 0\n";
END
    systemd-run php -S 127.0.0.1:7799 /srv/balancer.php
}

set_up_node() {
    mkdir -p /opt/sample/{data,log,run,releases/1.0}
    tar -C /opt/sample/releases/1.0 -xf /shared/sample-1.0.tar.gz
    ln -s /opt/sample/releases/1.0 /opt/sample/current
    printf '%s\n' 'name = n1' 'node.n1 = 7800 7801' > /opt/sample/node.properties
    # shellcheck disable=SC2016 # expanded by the inner shell
    setsid sh -c 'echo $$ > /opt/sample/run/sample.pid && exec /opt/sample/current/bin/sampled /opt/sample' &> /opt/sample/log/sample.log < /dev/null &
}

write_data() { eventually curl -fsS -X PUT -d before localhost:7800/kv/note; }
state() { curl -fsS localhost:7800/kv/note; }
