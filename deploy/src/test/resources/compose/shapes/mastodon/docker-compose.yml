# Two images with one owner and tag, and a migration that the operator runs.
x-ready: &ready {start_period: 1m, start_interval: 1s}
services:
  db:
    image: postgres:14-alpine
    restart: always
    networks: [inside]
    environment: [POSTGRES_HOST_AUTH_METHOD=trust]
    healthcheck: {<<: *ready, test: [CMD, pg_isready, -U, postgres]}
    volumes: ["./postgres14:/var/lib/postgresql/data"]
  redis:
    image: redis:7-alpine
    restart: always
    networks: [inside]
    healthcheck: {<<: *ready, test: [CMD, redis-cli, ping]}
    volumes: ["./redis:/data"]
  web:
    # build: .
    image: ghcr.io/mastodon/mastodon:v4.3.17
    command: bundle exec puma
    restart: always
    env_file: .env.production
    networks: [inside, outside]
    depends_on: [db, redis]
    healthcheck: {<<: *ready, test: [CMD-SHELL, "curl -s localhost:3000/health | grep -q OK"]}
    ports: ["127.0.0.1:3000:3000"]
    volumes: ["./public/system:/mastodon/public/system"]
  streaming:
    image: ghcr.io/mastodon/mastodon-streaming:v4.3.17
    command: node ./streaming/index.js
    restart: always
    env_file: .env.production
    networks: [inside, outside]
    depends_on: [db, redis]
    ports: ["127.0.0.1:4000:4000"]
  sidekiq:
    image: ghcr.io/mastodon/mastodon:v4.3.17
    command: bundle exec sidekiq
    restart: always
    env_file: .env.production
    networks: [inside, outside]
    depends_on: [db, redis]
    volumes: ["./public/system:/mastodon/public/system"]
networks: {inside: {internal: true}, outside: {}}
