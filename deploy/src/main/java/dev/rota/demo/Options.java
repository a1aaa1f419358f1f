package dev.rota.demo;

import dev.rota.demo.ejabberd.PackagedSetup;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What {@code deploy/demo.sh} was asked for.
 *
 * @param product one of {@link Products#NAMES}
 * @param operation what is done to the cluster
 * @param mode soft or full-stop; empty: what the decision says
 * @param nodes how many nodes
 * @param coordinators how many coordinators, 1 or 3
 * @param to target version; empty: the product's next release
 * @param stable how long a node must stay healthy before the next is touched
 * @param failure the phase that is made to fail, and on which node
 * @param heal take the cause away again and let the rollout finish
 * @param onFailure what the plan is to do about it: hold, rollback-node or rollback-all
 * @param report where the figures are written
 * @param keep stop nothing at the end
 * @param packaged the installation from packages on systemd hosts; empty: directories on this machine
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
    private static final int NODES_MAX = 9;
    private static final List<String> ROLLOUT_OPTIONS = List.of(
            "--operation", "--mode", "--to", "--stable", "--fail", "--heal", "--on-failure", "--report", "--rollback");

    /** What is done to the cluster. */
    enum Operation {
        /** It gets another release. */
        UPGRADE("upgrade"),
        /** Changed modules are loaded while it runs. */
        RELOAD("reload"),
        /** Its nodes are restarted in turn. */
        RESTART("restart"),
        /** The packages of its nodes' operating systems are updated, and the nodes rebooted. */
        PATCH("patch");

        private final String label;

        Operation(String label) {
            this.label = label;
        }

        /** The word on the command line and in the report. */
        String label() {
            return label;
        }
    }

    /** A phase that is made to fail on a node, counted from 1. */
    record Failure(String phase, int node) {}

    /** Thrown for arguments nobody understands; the message says which. */
    static final class Misuse extends Exception {
        private static final long serialVersionUID = 1L;

        Misuse(String message) {
            super(message);
        }
    }

    /** What was understood so far. */
    private static final class Draft {
        private String product = "sample";
        private Optional<Operation> operation = Optional.empty();
        private Optional<String> mode = Optional.empty();
        private Optional<Integer> nodes = Optional.empty();
        private int coordinators = 1;
        private Optional<String> to = Optional.empty();
        private String stable = "0s";
        private Optional<Failure> failure = Optional.empty();
        private boolean heal;
        private String onFailure = "hold";
        private Optional<Path> report = Optional.empty();
        private boolean keep;
        private boolean packaged;
        private Optional<String> from = Optional.empty();
        private Optional<String> storage = Optional.empty();
        private Optional<String> balancer = Optional.empty();
        private boolean rollback;
        private boolean verbose;
        private boolean setupOnly;

        private void take(String option, Iterator<String> words) throws Misuse {
            switch (option) {
                case "--product" -> product = oneOf(option, words, Products.NAMES);
                case "--operation" -> {
                    String word = oneOf(option, words, "upgrade", "reload", "restart", "patch");
                    operation = Optional.of(Operation.valueOf(word.toUpperCase(Locale.ROOT)));
                }
                case "--mode" -> mode = Optional.of(oneOf(option, words, "soft", "full-stop"));
                case "--nodes" -> nodes = Optional.of(number(option, words));
                case "--coordinators" -> coordinators = Integer.parseInt(oneOf(option, words, "1", "3"));
                case "--to" -> to = Optional.of(value(option, words));
                case "--stable" -> stable = time(option, words);
                case "--fail" -> failure = Optional.of(Options.failure(words));
                case "--heal" -> heal = true;
                case "--on-failure" -> onFailure = oneOf(option, words, "hold", "rollback-node", "rollback-all");
                case "--report" -> report = Optional.of(Path.of(value(option, words)));
                case "--keep" -> keep = true;
                case "--verbose" -> verbose = true;
                case "--setup-only" -> setupOnly = true;
                case "--install" ->
                    packaged = oneOf(option, words, "archive", "package").equals("package");
                case "--from" -> from = Optional.of(oneOf(option, words, PackagedSetup.VERSIONS));
                case "--storage" -> storage = Optional.of(oneOf(option, words, "mnesia", "postgresql"));
                case "--balancer" -> balancer = Optional.of(oneOf(option, words, "haproxy", "none"));
                case "--rollback" -> rollback = true;
                case "--stop" -> throw new Misuse("--stop takes the directory of a kept run and no other option");
                default -> throw new Misuse("unknown option " + option);
            }
        }

        private Optional<PackagedSetup> setup() throws Misuse {
            if (packaged) {
                return Optional.of(new PackagedSetup(
                        from.orElse(PackagedSetup.VERSIONS.get(0)),
                        storage.orElse("mnesia").equals("postgresql"),
                        balancer.orElse("haproxy").equals("haproxy")));
            }
            if (from.isPresent() || storage.isPresent() || balancer.isPresent() || rollback) {
                throw new Misuse("--from, --storage, --balancer and --rollback need --install package");
            }
            return Optional.empty();
        }

        private Options options() throws Misuse {
            return new Options(
                    product,
                    operation.orElse(
                            product.equals("rabbitmq") && to.isEmpty() ? Operation.RESTART : Operation.UPGRADE),
                    mode,
                    nodes.orElse(Products.alone(product) ? 1 : NODES),
                    coordinators,
                    to,
                    stable,
                    failure,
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

    static Options parse(List<String> arguments) throws Misuse {
        Draft draft = new Draft();
        Iterator<String> words = arguments.iterator();
        while (words.hasNext()) {
            draft.take(words.next(), words);
        }
        Optional<String> unused =
                arguments.stream().filter(ROLLOUT_OPTIONS::contains).findFirst();
        if (draft.setupOnly && unused.isPresent()) {
            throw new Misuse("--setup-only starts no rollout and cannot be combined with " + unused.get());
        }
        Options options = draft.options();
        if (options.heal && options.failure.isEmpty()) {
            throw new Misuse("--heal needs --fail");
        }
        if (options.failure.isPresent() && options.failure.get().node() > options.nodes) {
            throw new Misuse("--fail names node " + options.failure.get().node() + ", but the cluster has only "
                    + options.nodes);
        }
        if (options.packaged.isPresent()) {
            options.checkPackaged(options.packaged.get());
        }
        options.checkAgainstOperation();
        options.checkAgainstProduct();
        return options;
    }

    private void checkPackaged(PackagedSetup setup) throws Misuse {
        if (!product.equals("ejabberd")) {
            throw new Misuse("--install package needs --product ejabberd");
        }
        if (operation == Operation.PATCH || failure.isPresent()) {
            throw new Misuse("--install package does not support --operation patch or --fail");
        }
        if (operation == Operation.UPGRADE && !setupOnly && !setup.upgradable()) {
            throw new Misuse("--from " + setup.version() + " has no newer release: use --operation restart or reload");
        }
        if (rollback && operation != Operation.UPGRADE) {
            throw new Misuse("--rollback needs --operation upgrade");
        }
    }

    private void checkAgainstOperation() throws Misuse {
        if (operation == Operation.RELOAD && !Products.reloads(product)) {
            throw new Misuse("--operation reload is not available for " + product);
        }
        if (operation == Operation.PATCH && !Products.patches(product)) {
            throw new Misuse("--operation patch is not available for " + product);
        }
        if (operation != Operation.UPGRADE
                && (mode.isPresent() || to.isPresent() || (failure.isPresent() && !damages()))) {
            throw new Misuse("--mode, --to and --fail need --operation upgrade, except --fail reload@N for a reload"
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

    /** What the product has no such thing of is refused here and not by a cluster that was started for nothing. */
    private void checkAgainstProduct() throws Misuse {
        if (failure.isPresent() && Products.phases(product).isEmpty()) {
            throw new Misuse("--fail is not available for " + product);
        }
        if (nodes > 1 && Products.alone(product)) {
            throw new Misuse("--nodes: " + product + " runs on one host");
        }
        if (to.isPresent()) {
            among("--to", to.get(), Products.targets(product), "can be upgraded to");
        }
        if (failure.isPresent() && !damages()) {
            among("--fail", failure.get().phase(), Products.phases(product), "can be made to fail in");
        }
    }

    private void among(String option, String value, List<String> legal, String can) throws Misuse {
        if (!legal.contains(value)) {
            throw new Misuse("%s: the %s cluster %s %s, not %s"
                    .formatted(option, product, can, String.join(", ", legal), "'" + value + "'"));
        }
    }

    private static Failure failure(Iterator<String> words) throws Misuse {
        String text = value("--fail", words);
        String[] parts = text.split("@", -1);
        if (parts.length != 2 || !parts[1].matches("n?[1-9]")) {
            throw new Misuse("--fail must be PHASE@NODE, such as start@2, not '" + text + "'");
        }
        return new Failure(parts[0], Integer.parseInt(parts[1].replace("n", "")));
    }

    private static int number(String option, Iterator<String> words) throws Misuse {
        String text = value(option, words);
        if (!text.matches("[1-" + NODES_MAX + "]")) {
            throw new Misuse(option + " must be a number from 1 to " + NODES_MAX + ", not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static String time(String option, Iterator<String> words) throws Misuse {
        String text = value(option, words);
        if (!text.matches("[0-9]{1,9}(ms|s|m|h)")) {
            throw new Misuse(option + " must be a whole number with ms, s, m or h, not '" + text + "'");
        }
        return text;
    }

    private static String oneOf(String option, Iterator<String> words, String... allowed) throws Misuse {
        return oneOf(option, words, List.of(allowed));
    }

    private static String oneOf(String option, Iterator<String> words, List<String> allowed) throws Misuse {
        String text = value(option, words);
        if (!allowed.contains(text)) {
            throw new Misuse(option + " must be one of " + String.join(", ", allowed) + ", not '" + text + "'");
        }
        return text;
    }

    private static String value(String option, Iterator<String> words) throws Misuse {
        if (!words.hasNext()) {
            throw new Misuse(option + " needs a value");
        }
        return words.next();
    }
}
