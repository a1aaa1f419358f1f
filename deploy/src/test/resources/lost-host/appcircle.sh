# shellcheck shell=bash disable=SC2154,SC2034 # common.sh comes first, and the test reads the variables
# Appcircle's stand-in. Its container engine and sudo are there on every host.
root=/opt/appcircle/appcircle-server
volumes=/opt/appcircle/containers/volumes/builds
standin=/opt/rota/deploy/standin
join_options=(--recipe appcircle --parameter project=builds --parameter page=http://127.0.0.1:8090/ --parameter snapshot=/opt/appcircle/snapshot)

as_appcircle() { (cd $root && runuser -u appcircle -- "$@"); }

empty_host() {
    install_units
    printf '#!/bin/sh\nexec %s/appcircle/docker %s "$@"\n' $standin $volumes | install /dev/stdin /usr/local/bin/docker
    install $standin/sudo /usr/local/bin/
    install -d -m 777 /opt/appcircle/containers/{,images,volumes,volumes/builds}
}

set_up_node() {
    useradd --create-home appcircle
    install -d -o appcircle $root /var/lib/rota-appcircle/saved
    sed s/@VERSION@/3.30.0/ $standin/appcircle/ac-self-hosted.sh | install -o appcircle /dev/stdin $root/ac-self-hosted.sh
    as_appcircle install -D -t helper-tools $standin/appcircle/services.php
    as_appcircle mkdir -p projects/builds
    echo 'port: 8090' | as_appcircle tee projects/builds/global.yaml
    install /dev/stdin /opt/appcircle/snapshot <<END
#!/bin/sh
if [ "\$1" = take ]; then cp $volumes/data* "\$2/"; else cp "\$2"/data* $volumes/; fi
END
    for command in export upgrade up; do as_appcircle ./ac-self-hosted.sh -n builds $command; done
}

write_data() { eventually curl -fsS -X PUT -d before localhost:8090/kv/note; }
state() { curl -fsS localhost:8090/kv/note && as_appcircle ./ac-self-hosted.sh -n builds version; }
