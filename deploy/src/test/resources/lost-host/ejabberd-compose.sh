# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Debian's ejabberd in a container, with the cookie in its volume.
in_project

ejabberdctl() { docker compose exec -T ejabberd ejabberdctl "$@"; }

publish() {
    local tree=/var/tmp/image part
    skeleton $tree
    for part in lib log; do cp -a /shared/tree/var/$part/ejabberd $tree/var/$part/; done
    rm -f $tree/var/lib/ejabberd/.erlang.cookie
    push ejabberd:23.01 $tree -c 'ENV PATH=/usr/sbin:/usr/bin LANG=C.UTF-8' -c 'USER ejabberd' -c 'VOLUME /var/lib/ejabberd' \
        -c 'ENTRYPOINT ["ejabberdctl"]' -c 'CMD ["foreground"]'
}

set_up_node() {
    cp -RL /shared/tree/etc/ejabberd conf
    printf '%s\n' "ERLANG_NODE=ejabberd@$HOSTNAME" ERL_DIST_PORT=5210 'ERL_OPTIONS="+sbwt none +sbwtdcpu none +sbwtdio none"' > conf/ejabberdctl.cfg
    chmod -R a+rX conf
    cat > compose.yaml <<END
services:
  ejabberd:
    image: $registry/ejabberd:23.01
    restart: unless-stopped
    hostname: $HOSTNAME
    extra_hosts: [$(awk -v own="$HOSTNAME" '/^10\./ && $2 != own { printf "%s=%s, ", $2, $1 }' /etc/hosts)]
    ports: ["5210:5210", "5222:5222"]
    volumes: [$programs"./conf:/etc/ejabberd:ro", "data:/var/lib/ejabberd"]
volumes: {data: {}}
END
    docker compose --progress quiet run --rm -T --entrypoint install ejabberd -m 400 /dev/stdin /var/lib/ejabberd/.erlang.cookie <<< cookie-of-the-test
    docker compose --progress quiet up -d
    ejabberdctl started
    [ "$HOSTNAME" = n1 ] || ejabberdctl --no-timeout join_cluster ejabberd@n1
}

write_data() { ejabberdctl register ada localhost secret; }
write_later() { ejabberdctl register bob localhost secret; }
state() { stays && policies && ejabberdctl check_password ada localhost secret && ejabberdctl list_cluster | sort; }
verify() { [ "$nodes" = n1 ] || ejabberdctl check_password bob localhost secret; }
