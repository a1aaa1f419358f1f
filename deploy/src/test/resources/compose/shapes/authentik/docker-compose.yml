---
# The version is a variable's default, and the database reads .env too.
x-ready: &ready {start_period: 20s, start_interval: 1s, interval: 30s}
services:
  postgresql:
    image: docker.io/library/postgres:16-alpine
    restart: unless-stopped
    env_file: [.env]
    environment: {POSTGRES_USER: "${PG_USER:-authentik}", POSTGRES_DB: "${PG_DB:-authentik}", POSTGRES_PASSWORD: "${PG_PASS:?}"}
    healthcheck: {<<: *ready, test: [CMD-SHELL, "pg_isready -U $${POSTGRES_USER}"]}
    volumes: ["tables:/var/lib/postgresql/data"]
  redis:
    image: docker.io/library/redis:alpine
    restart: unless-stopped
    healthcheck: {<<: *ready, test: [CMD, redis-cli, ping]}
    volumes: ["queue:/data"]
  server:
    image: ${AUTHENTIK_IMAGE:-ghcr.io/goauthentik/server}:${AUTHENTIK_TAG:-2025.6.1}
    command: server
    restart: unless-stopped
    env_file: [.env]
    environment: {AUTHENTIK_REDIS__HOST: redis, AUTHENTIK_POSTGRESQL__HOST: postgresql}
    depends_on: {postgresql: {condition: service_healthy}, redis: {condition: service_healthy}}
    ports: ["${COMPOSE_PORT_HTTP:-9000}:9000"]
    volumes: ["./media:/media", "./templates:/templates"]
  worker:
    image: ${AUTHENTIK_IMAGE:-ghcr.io/goauthentik/server}:${AUTHENTIK_TAG:-2025.6.1}
    command: worker
    restart: unless-stopped
    env_file: [.env]
    environment: {AUTHENTIK_REDIS__HOST: redis, AUTHENTIK_POSTGRESQL__HOST: postgresql}
    depends_on: {postgresql: {condition: service_healthy}, redis: {condition: service_healthy}}
    volumes: ["/var/run/docker.sock:/var/run/docker.sock", "./media:/media", "./certs:/certs", "./templates:/templates"]
volumes: {tables: {driver: local}, queue: {driver: local}}
