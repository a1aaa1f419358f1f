# shellcheck shell=bash
# A project whose images are on the host "store". It has a floating tag, a named volume, a bind mount and files that its Compose file names.
registry=store:5000

start_wiki() {
    mkdir -p /srv/wiki/{data,conf} && cd /srv/wiki || return
    image wiki:latest 1.0
    image postgres:15 15
    echo PORT=8080 > .env
    echo TITLE=ours > web.env
    echo theme=dark > conf/wiki.ini
    cat > compose.yaml <<END
services:
  web:
    image: $registry/wiki:latest
    restart: always
    ports: ["\${PORT}:8080"]
    env_file: web.env
    volumes: [./data:/data, "./conf:/conf:ro"]
    depends_on: [db]
  db: {image: "$registry/postgres:15", restart: always, volumes: ["rows:/data"]}
volumes: {rows: {}}
END
    docker compose --progress quiet up -d
    echo page > data/Müller.txt
    ln data/Müller.txt data/linked
    chown -R 33:34 data
    docker compose exec -T db busybox ash -c 'echo row > /data/table'
}

# Everything that a restore must bring back.
wiki_state() {
    cd /srv/wiki || return
    curl -fsS --retry 10 --retry-all-errors --retry-delay 1 localhost:8080/version 2> /dev/null
    find data -printf '%p %m %U:%G\n' -type f -exec cat {} \; | sort
    test data/linked -ef data/Müller.txt
    docker compose exec -T web busybox ash -c 'busybox env | busybox grep TITLE; busybox cat /conf/wiki.ini'
    docker compose exec -T db busybox cat /data/table
}

wiki_started() { docker compose --project-directory /srv/wiki ps --quiet | xargs docker inspect -f '{{.State.StartedAt}}'; }

# A second project on the host, whose proxy keeps a certificate.
start_blog() {
    mkdir -p /srv/blog/{data,tls} && cd /srv/blog || return
    image blog:1.0 1.0
    image caddy:2 2
    cat > compose.yaml <<END
services:
  blog: {image: "$registry/blog:1.0", restart: always, ports: ["8081:8080"], volumes: [./data:/data]}
  caddy: {image: "$registry/caddy:2", restart: always, ports: ["80:8080"], volumes: [./tls:/data]}
END
    docker compose --progress quiet up -d
    echo post > data/post
    echo key > tls/certificate
}
