# Two images with one variable, a cache with an anonymous volume, and images that are pinned by digest.
name: immich
services:
  immich-server:
    image: ghcr.io/immich-app/immich-server:${IMMICH_VERSION:-release}
    container_name: immich_server
    restart: always
    env_file: [.env]
    depends_on: [redis, database]
    ports: ["2283:2283"]
    volumes: ["${UPLOAD_LOCATION}:/data", "/etc/localtime:/etc/localtime:ro"]
    healthcheck: {disable: false}
  immich-machine-learning:
    image: ghcr.io/immich-app/immich-machine-learning:${IMMICH_VERSION:-release}
    container_name: immich_machine_learning
    restart: always
    env_file: [.env]
    volumes: ["models:/cache"]
  redis:
    image: docker.io/valkey/valkey:8-bookworm@VALKEY_DIGEST
    container_name: immich_redis
    restart: always
    healthcheck: {test: redis-cli ping || exit 1, start_period: 1m, start_interval: 1s}
  database:
    image: ghcr.io/immich-app/postgres:14-vectorchord0.4.3@POSTGRES_DIGEST
    container_name: immich_postgres
    restart: always
    environment: {POSTGRES_USER: "${DB_USERNAME}", POSTGRES_DB: "${DB_DATABASE_NAME}", POSTGRES_PASSWORD: "${DB_PASSWORD}"}
    volumes: ["${DB_DATA_LOCATION}:/var/lib/postgresql/data"]
volumes: {models: {}}
