# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# A service with a photo library. The library and the agent's data are on the machine's disk, because a host's root is an overlay.
library=/shared/library

# project [COMMAND]: the first release runs the command when it is stopped.
project() {
    mkdir -p $library /shared/agent /var/lib/rota-agent
    mount --bind /shared/agent /var/lib/rota-agent
    cat > compose.yaml <<END
services:
  web:
    image: $registry/photos:1.0
    restart: always
    ports: ["8080:8080"]
    volumes: [$library:/data]
END
    image photos:1.0 1.0 "trap '${1:-:}' EXIT"
    docker compose --progress quiet up -d
}

# albums FIRST LAST: each has 50 MB of random bytes in 229 files: a video, photos, previews, thumbnails and metadata.
albums() {
    local album kind
    for album in $(seq "$1" "$2"); do
        for kind in 1x20000000 8x3000000 20x200000 100x18000 100x2000; do
            mkdir -p "$library/$album/$kind"
            head -c $((${kind/x/*})) /dev/urandom | split -b "${kind#*x}" - "$library/$album/$kind/"
        done
    done
}

# A precopy leaves out the files that have changed in the last 30 seconds.
settle() { while [ -n "$(find $library -path "$library/*/*" -newerct '31 seconds ago' -print -quit)" ]; do sleep 1; done; }

# contents ALBUM...
contents() { (cd $library && find "$@" -printf '%p %m %U:%G %n %Ts\n' -type f -exec cksum {} + | sort | cksum); }

# outage COMMAND...: prints the longest time without an answer while it runs, in milliseconds.
outage() {
    local command last=${EPOCHREALTIME/./} now longest=0
    "$@" > /srv/command.log 2>&1 &
    command=$!
    while kill -0 $command 2> /dev/null; do
        # A request that meets a container in mid-start can hang, and its time limit would count as outage.
        if curl -sf -m 0.25 -o /dev/null 127.0.0.1:8080/version; then
            now=${EPOCHREALTIME/./} && longest=$((now - last > longest ? now - last : longest)) && last=$now
        fi
        sleep 0.05
    done
    wait $command || { cat /srv/command.log >&2 && return 1; }
    echo $((longest / 1000))
}
