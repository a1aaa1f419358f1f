# A job migrates, the database follows the application's version, and another publisher's editor uses that database.
services:
  web:
    image: example/shop:${VERSION}
    restart: always
    depends_on: {migrate: {condition: service_completed_successfully}}
    ports: ["8090:8090"]
    volumes: ["./files:/files"]
  migrate:
    image: example/shop:${VERSION}
    command: db:migrate
    depends_on: {db: {condition: service_healthy}}
    volumes: ["./files:/files"]
  sidecar:
    image: busybox:1
    restart: always
    network_mode: service:web
  db:
    image: example/shop-store:${VERSION}
    restart: always
    healthcheck: {test: [CMD, pg_isready, -h, db], start_period: 1m, start_interval: 1s}
    volumes: ["tables:/var/lib/postgresql/data"]
  editor:
    image: other/editor:1.0.0
    restart: always
    environment: {DATABASE_URL: "postgres://postgres:for-this-test@db/postgres"}
    volumes: ["./drafts:/drafts"]
volumes: {tables: {}}
