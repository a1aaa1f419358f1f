services:
  broker: {image: "docker.io/library/redis:8", restart: unless-stopped, volumes: ["queue:/data"]}
  db:
    image: docker.io/library/postgres:17
    restart: unless-stopped
    environment: {POSTGRES_DB: paperless, POSTGRES_USER: paperless, POSTGRES_PASSWORD: for-this-test}
    volumes: ["tables:/var/lib/postgresql/data"]
  webserver:
    image: ghcr.io/paperless-ngx/paperless-ngx:latest
    restart: unless-stopped
    depends_on: [db, broker, tika]
    env_file: docker-compose.env
    environment: {PAPERLESS_REDIS: "redis://broker:6379", PAPERLESS_DBHOST: db, PAPERLESS_TIKA_ENDPOINT: "http://tika:9998"}
    ports: ["8000:8000"]
    volumes:
      - index:/usr/src/paperless/data
      - documents:/usr/src/paperless/media
      - ./consume:/usr/src/paperless/consume
      - ./export:/usr/src/paperless/export
  tika: {image: "docker.io/apache/tika:latest", restart: unless-stopped}
volumes: {index: {}, documents: {}, tables: {}, queue: {}}
