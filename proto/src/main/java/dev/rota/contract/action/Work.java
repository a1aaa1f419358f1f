package dev.rota.contract.action;

import dev.rota.contract.template.Substitution;
import dev.rota.contract.template.Template;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What an action does; every kind is safe to repeat. All strings are templates ({@link Template}). */
public sealed interface Work {
    /** The kind and its main argument, for messages ("unpack ${artifact.file}"). */
    String describe();

    /** Returns this work with every template replaced. */
    Work expand(Substitution values);

    /** Calls the visitor's method for this kind of work. */
    <R> R accept(Visitor<R> visitor);

    /** Exhaustive dispatch: a new kind of work does not compile until every visitor handles it. */
    interface Visitor<R> {
        R visit(Run work);

        R visit(Fetch work);

        R visit(Unpack work);

        R visit(Packages work);

        R visit(Link work);

        R visit(Copy work);

        R visit(Archive work);

        R visit(Restore work);

        R visit(Remove work);

        R visit(Service work);

        R visit(Haproxy work);

        R visit(Nginx work);

        R visit(Http work);

        R visit(Wait work);
    }

    /**
     * Runs a command without a shell. Standard input is {@code stdin} or closed.
     *
     * @param exit exit codes that count as success; empty: any
     * @param expect regular expressions that must each be found in the output
     * @param reject regular expressions none of which may be found in the output
     * @param log a file the product writes to, whose end is part of the evidence when the action fails
     */
    record Run(
            List<String> command,
            Map<String, String> environment,
            Optional<String> directory,
            Optional<String> stdin,
            List<Integer> exit,
            List<String> expect,
            List<String> reject,
            Optional<String> log)
            implements Work {
        @Override
        public String describe() {
            return "run " + command.get(0);
        }

        @Override
        public Run expand(Substitution values) {
            return new Run(
                    values.texts(command),
                    values.texts(environment),
                    values.text(directory),
                    values.text(stdin),
                    exit,
                    values.patterns(expect),
                    values.patterns(reject),
                    values.text(log));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Fetches the release's artifact from the coordinator: resumable, size and SHA-256 checked, kept as {@code ${artifact.file}}. */
    record Fetch() implements Work {
        @Override
        public String describe() {
            return "fetch artifact";
        }

        @Override
        public Fetch expand(Substitution values) {
            return this;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Unpacks an archive into a directory that appears atomically. Writes the artifact's digest to {@code .rota-artifact}. */
    record Unpack(String from, String to) implements Work {
        @Override
        public String describe() {
            return "unpack " + from;
        }

        @Override
        public Unpack expand(Substitution values) {
            return new Unpack(values.text(from), values.text(to));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Stages, installs or cleans up the apt or dnf packages of {@code ${release.version}}. Runs as the agent's own user.
     *
     * @param name the package whose version is the product's version
     * @param to where {@code stage} extracts the packages that will be installed
     * @param keep how many releases {@code clean} keeps
     */
    record Packages(Operation operation, String name, Optional<String> to, int keep) implements Work {
        public enum Operation {
            STAGE,
            INSTALL,
            CLEAN
        }

        @Override
        public String describe() {
            return operation.name().toLowerCase(Locale.ROOT) + " package " + name;
        }

        @Override
        public Packages expand(Substitution values) {
            return new Packages(operation, values.text(name), values.text(to), keep);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Points a symbolic link at a target, atomically; the old target is kept as {@code <link>.previous}. */
    record Link(String link, String target) implements Work {
        @Override
        public String describe() {
            return "link " + link;
        }

        @Override
        public Link expand(Substitution values) {
            return new Link(values.text(link), values.text(target));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Copies a file or a directory tree; the target appears atomically. */
    record Copy(String from, String to) implements Work {
        @Override
        public String describe() {
            return "copy " + from;
        }

        @Override
        public Copy expand(Substitution values) {
            return new Copy(values.text(from), values.text(to));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Makes a listed, hashed archive (tar.gz) of paths and verifies it by reading it back. Sets the facts {@code backup.path},
     * {@code backup.sha256}, {@code backup.bytes}, {@code backup.files}.
     */
    record Archive(List<String> paths, String to) implements Work {
        @Override
        public String describe() {
            return "archive " + String.join(", ", paths);
        }

        @Override
        public Archive expand(Substitution values) {
            return new Archive(values.texts(paths), values.text(to));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Restores what {@link Archive} saved, after checking its digest.
     *
     * @param against the directories that the recipe will replace with the unpacked ones; only what differs from them is needed
     */
    record Restore(String from, String to, List<String> against) implements Work {
        @Override
        public String describe() {
            return "restore " + from;
        }

        @Override
        public Restore expand(Substitution values) {
            return new Restore(values.text(from), values.text(to), values.texts(against));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Removes files or directories. If {@code keep} is positive, that many of a directory's newest entries remain. */
    record Remove(List<String> paths, int keep) implements Work {
        @Override
        public String describe() {
            return "remove " + String.join(", ", paths);
        }

        @Override
        public Remove expand(Substitution values) {
            return new Remove(values.texts(paths), keep);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Starts or stops a service: a systemd unit, or a plain daemon kept by the agent with a process id file.
     *
     * @param unit the systemd unit; empty for a plain daemon
     * @param command starts the plain daemon; empty for a unit and for a stop
     * @param pidFile the plain daemon's process id file; empty for a unit
     */
    record Service(
            String unit,
            Verb verb,
            List<String> command,
            Optional<String> pidFile,
            Optional<String> log,
            Optional<String> directory)
            implements Work {
        public enum Verb {
            START,
            STOP,
            /** Makes a unit apply changes without an interruption; only for units that support reloading. */
            RELOAD
        }

        @Override
        public String describe() {
            return verb.name().toLowerCase(Locale.ROOT) + " " + (unit.isEmpty() ? pidFile.orElse("") : unit);
        }

        @Override
        public Service expand(Substitution values) {
            return new Service(
                    values.text(unit),
                    verb,
                    values.texts(command),
                    values.text(pidFile),
                    values.text(log),
                    values.text(directory));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Sets a server's state in haproxy, or toggles a backend's maintenance page, through the runtime API.
     *
     * @param socket {@code host:port} or path of a stats socket with {@code level admin}, or the URL of the statistics page
     * @param server name of the server in the backend; empty for a page action
     * @param page the map file that lists the backends showing the page; empty for a server action
     * @param authorization the Authorization header for the statistics page, or empty; a secret
     */
    record Haproxy(
            String socket,
            String backend,
            Optional<String> server,
            Optional<String> page,
            ProxyState state,
            String authorization)
            implements Work {
        /** Whether an address names the statistics page rather than a socket. */
        public static boolean isUrl(String address) {
            return address.startsWith("http://") || address.startsWith("https://");
        }

        /** Omits the credentials. */
        @Override
        public String toString() {
            return describe();
        }

        @Override
        public String describe() {
            return "haproxy: " + state.label() + " " + backend
                    + server.map(name -> "/" + name).orElse("");
        }

        @Override
        public Haproxy expand(Substitution values) {
            return new Haproxy(
                    values.text(socket),
                    values.text(backend),
                    values.text(server),
                    values.text(page),
                    state,
                    values.text(authorization));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Sets a server's state in nginx, or toggles the maintenance page, through a file that nginx includes.
     *
     * @param server the server's address as written in the file; empty for a page action
     * @param page the file to show; empty for a server action
     * @param program the command that runs nginx
     */
    record Nginx(String file, Optional<String> server, Optional<String> page, List<String> program, ProxyState state)
            implements Work {
        @Override
        public String describe() {
            return "nginx: " + state.label() + " " + server.orElse(file);
        }

        @Override
        public Nginx expand(Substitution values) {
            return new Nginx(values.text(file), values.text(server), values.text(page), values.texts(program), state);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Sends one HTTP request; {@code status} lists the codes that count as success (empty: 200 to 299). */
    record Http(
            String method,
            String url,
            Optional<String> body,
            Map<String, String> headers,
            List<Integer> status,
            List<String> expect,
            List<String> reject)
            implements Work {
        @Override
        public String describe() {
            return "http " + method + " " + url;
        }

        @Override
        public Http expand(Substitution values) {
            return new Http(
                    method,
                    values.text(url),
                    values.text(body),
                    values.texts(headers),
                    status,
                    values.patterns(expect),
                    values.patterns(reject));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Does no work; the action only waits for its {@code until} conditions. */
    record Wait() implements Work {
        @Override
        public String describe() {
            return "wait";
        }

        @Override
        public Wait expand(Substitution values) {
            return this;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }
}
