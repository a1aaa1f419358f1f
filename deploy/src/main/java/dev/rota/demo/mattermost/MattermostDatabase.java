package dev.rota.demo.mattermost;

import dev.rota.demo.standin.Postgres;
import java.io.IOException;
import java.util.stream.Collectors;

/** The database that all nodes share. Its owner is not a superuser. */
final class MattermostDatabase {
    static final String NAME = "mattermost";
    static final String USER = "mmuser";
    static final String PASSWORD = "mostest";

    private final Postgres postgres;

    MattermostDatabase(Postgres postgres) {
        this.postgres = postgres;
    }

    /** The connection URL, with or without the password. */
    static String url(Postgres postgres, boolean password) {
        return "postgres://%s@127.0.0.1:%d/%s"
                .formatted(password ? USER + ":" + PASSWORD : USER, postgres.port(), NAME);
    }

    /** Starts the server and creates the database. */
    void make() throws IOException, InterruptedException {
        postgres.start();
        postgres.sql("postgres", "CREATE USER %s PASSWORD '%s'".formatted(USER, PASSWORD));
        postgres.sql("postgres", "CREATE DATABASE %s OWNER %s".formatted(NAME, USER));
    }

    /**
     * Dumps the database as text. Omits the servers' discovery rows, announcements (posted before a backup), and the comments added by
     * pg_dump or by a restore.
     */
    String content() throws IOException, InterruptedException {
        return postgres.client(
                        "pg_dump",
                        "--exclude-table-data=clusterdiscovery",
                        "--exclude-table-data=posts*",
                        postgres.connection(NAME))
                .orThrow("pg_dump")
                .lines()
                .filter(line ->
                        !line.isBlank() && !line.matches("--.*|COMMENT ON TABLE public.systems.*|\\\\(un)?restrict .*"))
                .collect(Collectors.joining("\n"));
    }

    /** Runs a statement; rows with columns separated by tabs. */
    String sql(String statement) throws IOException, InterruptedException {
        return postgres.sql(NAME, statement);
    }
}
