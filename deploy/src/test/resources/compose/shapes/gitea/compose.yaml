# Nothing but a variable says that the application needs the database.
services:
  gitea:
    image: gitea/gitea:latest
    restart: always
    environment: [DB_TYPE=postgres, "DB_HOST=db:5432", DB_NAME=gitea, DB_USER=gitea, DB_PASSWD=for-this-test]
    volumes: ["repositories:/data"]
    ports: ["3002:3000"]
  db:
    image: postgres:alpine
    restart: always
    environment: [POSTGRES_USER=gitea, POSTGRES_DB=gitea, POSTGRES_PASSWORD=for-this-test]
    volumes: ["tables:/var/lib/postgresql/data"]
    expose: [5432]
volumes: {repositories: {}, tables: {}}
