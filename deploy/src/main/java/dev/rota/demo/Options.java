package dev.rota.demo;

import dev.rota.contract.text.Labelled;
import dev.rota.demo.ejabberd.PackagedSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/**
 * The options of {@code deploy/demo.sh}.
 *
 * @param product one of {@link Products#NAMES}
 * @param mode soft or full-stop; empty to let the planner decide
 * @param coordinators 1 or 3
 * @param to the target version; empty for the product's next release
 * @param stable how long a node must stay healthy before the next turn
 * @param failure the phase and node at which to inject a fault
 * @param heal repair the fault and let the rollout finish
 * @param onFailure the plan's failure policy: hold, rollback-node or rollback-all
 * @param report the report file
 * @param keep leave everything running at the end
 * @param packaged the installation from packages on systemd hosts; empty for directories on this machine
 * @param rollback roll the upgrade back after it has succeeded
 * @param verbose print every command with its full output
 * @param setupOnly start everything, change nothing and leave it running; implies {@code keep}
 */
record Options(
        String product,
        Operation operation,
        Optional<String> mode,
        int nodes,
        int coordinators,
        Optional<String> to,
        String stable,
        Optional<Failure> failure,
        boolean heal,
        String onFailure,
        Optional<Path> report,
        boolean keep,
        Optional<PackagedSetup> packaged,
        boolean rollback,
        boolean verbose,
        boolean setupOnly) {
    private static final int NODES = 3;
    private static final List<String> ROLLOUT_OPTIONS = List.of(
            "--operation", "--mode", "--to", "--stable", "--fail", "--heal", "--on-failure", "--report", "--rollback");

    enum Operation implements Labelled {
        UPGRADE,
        /** Loads changed modules into the running product. */
        RELOAD,
        /** Restarts the nodes one at a time. */
        RESTART,
        /** Updates the operating system packages and reboots the nodes. */
        PATCH
    }

    /** A phase that is made to fail on a node, counted from 1. */
    record Failure(String phase, int node) {}

    /** The options as given. {@code usage.txt} describes them. */
    private static final class Arguments {
        @Option(names = "--product")
        private String product = "sample";

        @Option(names = "--operation")
        private Optional<String> operation = Optional.empty();

        @Option(names = "--mode")
        private Optional<String> mode = Optional.empty();

        @Option(names = "--nodes")
        private Optional<Integer> nodes = Optional.empty();

        @Option(names = "--coordinators")
        private int coordinators = 1;

        @Option(names = "--to")
        private Optional<String> to = Optional.empty();

        @Option(names = "--stable")
        private String stable = "0s";

        @Option(names = "--fail")
        private Optional<String> failure = Optional.empty();

        @Option(names = "--heal")
        private boolean heal;

        @Option(names = "--on-failure")
        private String onFailure = "hold";

        @Option(names = "--report")
        private Optional<Path> report = Optional.empty();

        @Option(names = "--keep")
        private boolean keep;

        @Option(names = "--install")
        private String install = "archive";

        @Option(names = "--from")
        private Optional<String> from = Optional.empty();

        @Option(names = "--storage")
        private Optional<String> storage = Optional.empty();

        @Option(names = "--balancer")
        private Optional<String> balancer = Optional.empty();

        @Option(names = "--rollback")
        private boolean rollback;

        @Option(names = "--verbose")
        private boolean verbose;

        @Option(names = "--setup-only")
        private boolean setupOnly;

        private void checkValues() throws UsageException {
            oneOf("--product", Optional.of(product), Products.NAMES);
            oneOf("--operation", operation, List.of("upgrade", "reload", "restart", "patch"));
            oneOf("--mode", mode, List.of("soft", "full-stop"));
            oneOf("--coordinators", Optional.of(coordinators), List.of(1, 3));
            oneOf("--on-failure", Optional.of(onFailure), List.of("hold", "rollback-node", "rollback-all"));
            oneOf("--install", Optional.of(install), List.of("archive", "package", "compose"));
            oneOf("--from", from, PackagedSetup.VERSIONS);
            oneOf("--storage", storage, List.of("mnesia", "postgresql"));
            oneOf("--balancer", balancer, List.of("haproxy", "none"));
            matches("--nodes", nodes, "[1-9]", "a number from 1 to 9");
            matches("--stable", Optional.of(stable), "[0-9]{1,9}(ms|s|m|h)", "a whole number with ms, s, m or h");
            matches("--fail", failure, "[^@]*@n?[1-9]", "PHASE@NODE, such as start@2");
        }

        private Optional<PackagedSetup> setup() throws UsageException {
            if (!install.equals("archive")) {
                return Optional.of(new PackagedSetup(
                        from.orElse(PackagedSetup.VERSIONS.get(0)),
                        storage.orElse("mnesia").equals("postgresql"),
                        balancer.orElse("haproxy").equals("haproxy"),
                        install.equals("compose")));
            }
            if (from.isPresent() || storage.isPresent() || balancer.isPresent() || rollback) {
                throw new UsageException("--from, --storage, --balancer and --rollback need --install package");
            }
            return Optional.empty();
        }

        private Options options() throws UsageException {
            return new Options(
                    product,
                    operation
                            .map(word -> Operation.valueOf(word.toUpperCase(Locale.ROOT)))
                            .orElse(product.equals("rabbitmq") && to.isEmpty() ? Operation.RESTART : Operation.UPGRADE),
                    mode,
                    nodes.orElse(Products.alone(product) ? 1 : NODES),
                    coordinators,
                    to,
                    stable,
                    failure.map(text -> text.split("@n?", -1))
                            .map(parts -> new Failure(parts[0], Integer.parseInt(parts[1]))),
                    heal,
                    onFailure,
                    report,
                    keep || setupOnly,
                    setup(),
                    rollback,
                    verbose,
                    setupOnly);
        }
    }

    static Options parse(List<String> arguments) throws UsageException {
        if (arguments.contains("--stop")) {
            throw new UsageException("--stop takes the directory of a kept run and no other option");
        }
        Arguments draft = Harness.parse(new Arguments(), arguments);
        draft.checkValues();
        Optional<String> unused = arguments.stream()
                .map(word -> word.replaceFirst("=.*", ""))
                .filter(ROLLOUT_OPTIONS::contains)
                .findFirst();
        if (draft.setupOnly && unused.isPresent()) {
            throw new UsageException("--setup-only starts no rollout and cannot be combined with " + unused.get());
        }
        Options options = draft.options();
        if (options.heal && options.failure.isEmpty()) {
            throw new UsageException("--heal needs --fail");
        }
        if (options.failure.isPresent() && options.failure.get().node() > options.nodes) {
            throw new UsageException("--fail names node "
                    + options.failure.get().node() + ", but the cluster has only " + options.nodes);
        }
        if (options.packaged.isPresent()) {
            options.checkPackaged(options.packaged.get());
        }
        options.checkAgainstOperation();
        options.checkAgainstProduct();
        return options;
    }

    private void checkPackaged(PackagedSetup setup) throws UsageException {
        String install = "--install " + (setup.compose() ? "compose" : "package");
        if (!product.equals("ejabberd")) {
            throw new UsageException(install + " needs --product ejabberd");
        }
        if (setup.compose() && (setup.postgresql() || !setup.upgradable() || operation == Operation.RELOAD)) {
            throw new UsageException(install + " does not support --storage, --from or --operation reload");
        }
        if (operation == Operation.PATCH || failure.isPresent()) {
            throw new UsageException(install + " does not support --operation patch or --fail");
        }
        if (operation == Operation.UPGRADE && !setupOnly && !setup.upgradable()) {
            throw new UsageException(
                    "--from " + setup.version() + " has no newer release: use --operation restart or reload");
        }
        if (rollback && operation != Operation.UPGRADE) {
            throw new UsageException("--rollback needs --operation upgrade");
        }
    }

    private void checkAgainstOperation() throws UsageException {
        if (operation == Operation.RELOAD && !Products.reloads(product)) {
            throw new UsageException("--operation reload is not available for " + product);
        }
        if (operation == Operation.PATCH && !Products.patches(product)) {
            throw new UsageException("--operation patch is not available for " + product);
        }
        if (operation != Operation.UPGRADE
                && (mode.isPresent() || to.isPresent() || (failure.isPresent() && !damages()))) {
            throw new UsageException(
                    "--mode, --to and --fail need --operation upgrade, except --fail reload@N for a reload"
                            + " of ejabberd");
        }
    }

    /** Whether new files of modules are damaged before they are loaded. */
    boolean damages() {
        return operation == Operation.RELOAD
                && product.equals("ejabberd")
                && !heal
                && failure.filter(f -> f.phase().equals("reload")).isPresent();
    }

    /** Rejects options that the product does not support, before a cluster is started. */
    private void checkAgainstProduct() throws UsageException {
        if (failure.isPresent() && Products.phases(product).isEmpty()) {
            throw new UsageException("--fail is not available for " + product);
        }
        if (nodes > 1 && Products.alone(product)) {
            throw new UsageException("--nodes: " + product + " runs on one host");
        }
        if (to.isPresent()) {
            among("--to", to.get(), Products.targets(product), "can be upgraded to");
        }
        if (failure.isPresent() && !damages()) {
            among("--fail", failure.get().phase(), Products.phases(product), "can be made to fail in");
        }
    }

    private void among(String option, String value, List<String> legal, String can) throws UsageException {
        if (!legal.contains(value)) {
            throw new UsageException("%s: the %s cluster %s %s, not %s"
                    .formatted(option, product, can, String.join(", ", legal), "'" + value + "'"));
        }
    }

    private static void matches(String option, Optional<?> value, String pattern, String expected)
            throws UsageException {
        if (value.isPresent() && !value.get().toString().matches(pattern)) {
            throw new UsageException(option + " must be " + expected + ", not '" + value.get() + "'");
        }
    }

    private static <T> void oneOf(String option, Optional<T> value, List<T> allowed) throws UsageException {
        if (value.isPresent() && !allowed.contains(value.get())) {
            throw new UsageException(option + " must be one of "
                    + allowed.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ", not '" + value.get()
                    + "'");
        }
    }
}
