package dev.rota.contract;

import dev.rota.contract.internal.RecipeExtensions;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.YamlNode;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything Rota knows about one product, as loaded from its recipe file by {@link RecipeLoader}.
 *
 * @param name the product's name, {@code [a-z][a-z0-9-]{0,31}}
 * @param digest SHA-256 (hex) of the file's bytes; coordinator and agent must agree on it
 * @param source where it was read from, for messages
 * @param about one sentence about the product; may be empty
 * @param clustered whether the product's nodes form a cluster at all
 * @param scheme how its versions are written and ordered
 * @param seriesParts how many leading version components make a series
 * @param detect finds the running version
 * @param path the required intermediate versions, and which steps may be soft
 * @param procedure whether it upgrades node by node where the notes are silent
 * @param notes product-specific rules for reading its release notes
 * @param hazards releases whose changes to shared data break old nodes
 * @param manual manual steps that an upgrade needs, regardless of its notes
 * @param fullStop how a full stop is done
 * @param downgradeAllowed whether an operator may ask for an older version at all
 * @param dataShared the nodes share their data, so it is never restored while one of them serves
 * @param parameters declared parameters by name
 * @param environment variables set for every command the recipe runs; values are templates
 * @param user system user that runs the commands when the agent is root; empty: the agent's own user
 * @param member template of the node's name inside the product's cluster
 * @param members finds the members as this node's product reports them; absent for products without a cluster
 * @param replicas returns name-value pairs that must be equal on all members before one may leave; absent if not needed
 * @param master finds the product's master, group {@code member}; absent if there is none or it cannot be determined
 * @param health conditions that must all pass for the node to count as serving
 * @param installed template of the directory the current release lives in; its {@code .rota-artifact} file names the artifact
 * @param gate the health gate's default settings
 * @param phases what to do in each phase; a phase that is missing is left out of the turn
 * @param rollback the phases of a rollback; a missing one defaults to that in {@code phases}
 * @param watching monitoring in addition to the gates
 * @param modules what can be reloaded at run time, if anything
 * @param scripts script texts by name; the agent stores them as files, see {@link Values#script}
 * @param installation how the recipe adapts to the installation on a node
 * @param availability what the cluster needs while nodes are down
 * @param extensions the keys that were introduced after release 1.2.0; its type is not part of the public API
 */
public record Recipe(
        String name,
        String digest,
        String source,
        String about,
        boolean clustered,
        VersionScheme scheme,
        int seriesParts,
        Query detect,
        PathRule path,
        Procedure procedure,
        Notes notes,
        List<Hazard> hazards,
        List<Manual> manual,
        FullStop fullStop,
        boolean downgradeAllowed,
        boolean dataShared,
        Map<String, Parameter> parameters,
        Map<String, String> environment,
        String user,
        String member,
        Optional<Query> members,
        Optional<Query> replicas,
        Optional<Query> master,
        List<Condition> health,
        String installed,
        GateSettings gate,
        Map<Phase, PhaseSpec> phases,
        Map<Phase, PhaseSpec> rollback,
        Watching watching,
        Optional<Modules> modules,
        Map<String, String> scripts,
        Installation installation,
        Availability availability,
        RecipeExtensions extensions) {

    /** A recipe without the keys that were introduced after release 1.2.0. */
    public Recipe(
            String name,
            String digest,
            String source,
            String about,
            boolean clustered,
            VersionScheme scheme,
            int seriesParts,
            Query detect,
            PathRule path,
            Procedure procedure,
            Notes notes,
            List<Hazard> hazards,
            List<Manual> manual,
            FullStop fullStop,
            boolean downgradeAllowed,
            boolean dataShared,
            Map<String, Parameter> parameters,
            Map<String, String> environment,
            String user,
            String member,
            Optional<Query> members,
            Optional<Query> replicas,
            Optional<Query> master,
            List<Condition> health,
            String installed,
            GateSettings gate,
            Map<Phase, PhaseSpec> phases,
            Map<Phase, PhaseSpec> rollback,
            Watching watching,
            Optional<Modules> modules,
            Map<String, String> scripts,
            Installation installation,
            Availability availability) {
        this(
                name,
                digest,
                source,
                about,
                clustered,
                scheme,
                seriesParts,
                detect,
                path,
                procedure,
                notes,
                hazards,
                manual,
                fullStop,
                downgradeAllowed,
                dataShared,
                parameters,
                environment,
                user,
                member,
                members,
                replicas,
                master,
                health,
                installed,
                gate,
                phases,
                rollback,
                watching,
                modules,
                scripts,
                installation,
                availability,
                RecipeExtensions.NONE);
    }

    /** A recipe without the sections of {@link Installation} and {@link Availability}. */
    public Recipe(
            String name,
            String digest,
            String source,
            String about,
            boolean clustered,
            VersionScheme scheme,
            int seriesParts,
            Query detect,
            PathRule path,
            Procedure procedure,
            Notes notes,
            List<Hazard> hazards,
            List<Manual> manual,
            FullStop fullStop,
            boolean downgradeAllowed,
            boolean dataShared,
            Map<String, Parameter> parameters,
            Map<String, String> environment,
            String user,
            String member,
            Optional<Query> members,
            Optional<Query> replicas,
            Optional<Query> master,
            List<Condition> health,
            String installed,
            GateSettings gate,
            Map<Phase, PhaseSpec> phases,
            Map<Phase, PhaseSpec> rollback,
            Watching watching,
            Optional<Modules> modules,
            Map<String, String> scripts) {
        this(
                name,
                digest,
                source,
                about,
                clustered,
                scheme,
                seriesParts,
                detect,
                path,
                procedure,
                notes,
                hazards,
                manual,
                fullStop,
                downgradeAllowed,
                dataShared,
                parameters,
                environment,
                user,
                member,
                members,
                replicas,
                master,
                health,
                installed,
                gate,
                phases,
                rollback,
                watching,
                modules,
                scripts,
                Installation.NONE,
                Availability.NONE);
    }

    /**
     * How a recipe adapts to the installation on a node.
     *
     * @param discover finds values for parameters that are not configured; groups {@code name} and {@code value}
     * @param survey finds facts and warnings for a plan; groups {@code name} and {@code value}
     * @param sql runs the SQL statements of a plan
     * @param secrets where the product keeps secrets that the agent must redact
     * @param rehearsal tries an upgrade on a copy of the installation
     * @param dataVersion finds the release whose format the data has, or its leading numbers; group {@code version}
     */
    public record Installation(
            Optional<Query> discover,
            Optional<Query> survey,
            Optional<PhaseSpec> sql,
            List<SecretFile> secrets,
            Optional<Rehearsal> rehearsal,
            Publication releases,
            Optional<Query> dataVersion,
            Optional<Configuration> configuration) {
        /** Without the section {@code configuration}. */
        public Installation(
                Optional<Query> discover,
                Optional<Query> survey,
                Optional<PhaseSpec> sql,
                List<SecretFile> secrets,
                Optional<Rehearsal> rehearsal,
                Publication releases,
                Optional<Query> dataVersion) {
            this(discover, survey, sql, secrets, rehearsal, releases, dataVersion, Optional.empty());
        }

        /** Without {@code version.data}. */
        public Installation(
                Optional<Query> discover,
                Optional<Query> survey,
                Optional<PhaseSpec> sql,
                List<SecretFile> secrets,
                Optional<Rehearsal> rehearsal,
                Publication releases) {
            this(discover, survey, sql, secrets, rehearsal, releases, Optional.empty());
        }

        /** Without the section {@code releases}. */
        public Installation(
                Optional<Query> discover,
                Optional<Query> survey,
                Optional<PhaseSpec> sql,
                List<SecretFile> secrets,
                Optional<Rehearsal> rehearsal) {
            this(discover, survey, sql, secrets, rehearsal, Publication.NONE);
        }

        public static final Installation NONE =
                new Installation(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());
    }

    /** The section {@code configuration}, if the recipe has one. */
    public Optional<Configuration> configuration() {
        return installation.configuration();
    }

    /** The section {@code rehearsal}, if the recipe has one. */
    public Optional<Rehearsal> rehearsal() {
        return installation.rehearsal();
    }

    /**
     * How an upgrade is tried on an isolated copy.
     *
     * @param leftOut what is not copied or not tried, for the report
     * @param needs conditions without which the rehearsal is refused
     * @param hosts templates of host names and addresses that resolve to the sandbox itself
     */
    public record Rehearsal(
            List<String> leftOut,
            List<Condition> needs,
            List<Mount> mounts,
            List<String> hosts,
            Map<Stage, PhaseSpec> stages) {
        public enum Stage {
            STAGE(Phase.STAGE),
            BACKUP(Phase.BACKUP),
            RESTORE(Phase.RESTORE),
            SCHEMA(Phase.CHECK),
            MIGRATE(Phase.MIGRATE),
            START(Phase.START),
            VERIFY(Phase.VERIFY),
            STOP(Phase.STOP),
            /** Starts the previous release on the copy as it is, and tests it. */
            PREVIOUS(Phase.START),
            /** Lists the stored rows. */
            ROWS(Phase.CHECK),
            /** Adds a node of the new release to the previous one, and tests both. */
            MIXED(Phase.START),
            /** Lists what the installation has, as {@code NAME} or {@code NAME=COUNT}. */
            CENSUS(Phase.CHECK),
            /** Lists the errors in the product's log. */
            ERRORS(Phase.CHECK);

            private final Phase phase;

            Stage(Phase phase) {
                this.phase = phase;
            }

            /** The phase whose rules apply to its actions. */
            public Phase phase() {
                return phase;
            }

            /** The key in recipes, and the word in reports. */
            public String label() {
                return name().toLowerCase(Locale.ROOT);
            }

            /** Whether its commands print a listing. */
            public boolean lists() {
                return this == SCHEMA || this == ROWS || this == CENSUS || this == ERRORS;
            }

            /** Whether it runs in the sandbox. */
            public boolean isolated() {
                return this != STAGE && this != BACKUP;
            }
        }

        /**
         * A part of the scratch directory that appears at one of production's paths in the sandbox.
         *
         * @param when as in {@link Action}
         */
        public record Mount(String path, String from, Map<String, String> when) {
            /** Whether the mount is made with these values; a missing value counts as empty. */
            public boolean appliesTo(Map<String, String> values) {
                return matches(when, values);
            }
        }
    }

    /**
     * A file on the node that holds secrets.
     *
     * @param path a template; the file need not exist
     * @param pattern found repeatedly, in multi-line mode; the group {@code value} is a secret
     */
    public record SecretFile(String path, String pattern) {}

    /**
     * What the cluster needs while nodes are down.
     *
     * @param quorum the product works only while a majority of its members runs
     * @param voters lists the members that vote, dead ones included; group {@code member}
     * @param okToStop conditions that must pass on a node before it is taken out
     * @param rollbackWhileMixed the old release reads a node's data as long as some node has not run the new one
     * @param stoppedNodes whether a node may take its turn while its product is stopped
     * @param whileStopped those of {@link #NEED_PRODUCT} that also work on a stopped node
     * @param downgradeWithinSeries {@link Recipe#downgradeAllowed} applies between the releases of a series
     * @param mixEndsAtDrain {@code rollbackWhileMixed} needs a node of the old release that has not been drained
     * @param roles in upgrade order; empty if all nodes are alike
     * @param shard finds the group of replicas that the node belongs to; group {@code shard}
     */
    public record Availability(
            boolean quorum,
            Optional<Query> voters,
            List<Condition> okToStop,
            boolean rollbackWhileMixed,
            boolean stoppedNodes,
            Set<Phase> whileStopped,
            boolean downgradeWithinSeries,
            boolean mixEndsAtDrain,
            List<NodeRole> roles,
            Optional<Query> shard) {
        /** The phases that usually talk to the running product. */
        public static final List<Phase> NEED_PRODUCT = List.of(Phase.CHECK, Phase.BACKUP, Phase.DRAIN, Phase.LEAVE);

        /** No requirements. */
        public static final Availability NONE =
                new Availability(false, Optional.empty(), List.of(), false, true, Set.of());

        /** For a recipe whose {@code downgrade} is the same for every hop. */
        public Availability(
                boolean quorum,
                Optional<Query> voters,
                List<Condition> okToStop,
                boolean rollbackWhileMixed,
                boolean stoppedNodes,
                Set<Phase> whileStopped) {
            this(
                    quorum,
                    voters,
                    okToStop,
                    rollbackWhileMixed,
                    stoppedNodes,
                    whileStopped,
                    false,
                    false,
                    List.of(),
                    Optional.empty());
        }
    }

    /** Whether the older of two releases runs on the data of the newer one. */
    public boolean downgradeAllowed(Version one, Version other) {
        return downgradeAllowed || (availability.downgradeWithinSeries() && one.sameSeries(other, seriesParts));
    }

    /** Whether a phase can be part of the turn of a node whose product is stopped. */
    public boolean worksWhileStopped(Phase phase) {
        PhaseSpec spec = phases.get(phase);
        return !Availability.NEED_PRODUCT.contains(phase)
                || availability.whileStopped().contains(phase)
                || (phase == Phase.BACKUP && backsUpStopped())
                || (spec != null && spec.on() == On.PEER);
    }

    /** Whether a full stop takes all backups after the stop. A node that leaves its cluster must be backed up before that. */
    public boolean backsUpStopped() {
        PhaseSpec backup = phases.get(Phase.BACKUP);
        return backup != null && backup.stopped() && !phases.containsKey(Phase.LEAVE);
    }

    /** Whether a plan may include a stopped node. Joining can wipe a node, so its turn must include backup and leave. */
    public boolean acceptsStoppedNodes() {
        return availability.stoppedNodes()
                && (!phases.containsKey(Phase.JOIN)
                        || (worksWhileStopped(Phase.BACKUP) && worksWhileStopped(Phase.LEAVE)));
    }

    /** A copy for a cluster that is configured with a quorum. */
    public Recipe withQuorum() {
        return copy(
                hazards,
                parameters,
                phases,
                new Availability(
                        true,
                        availability.voters(),
                        availability.okToStop(),
                        availability.rollbackWhileMixed(),
                        availability.stoppedNodes(),
                        availability.whileStopped(),
                        availability.downgradeWithinSeries(),
                        availability.mixEndsAtDrain(),
                        availability.roles(),
                        availability.shard()));
    }

    /** Whether the recipe divides a cluster into roles or shards. */
    public boolean grouped() {
        return !availability.roles().isEmpty() || availability.shard().isPresent();
    }

    /** The role of that name. */
    public Optional<NodeRole> role(String role) {
        return availability.roles().stream().filter(r -> r.name().equals(role)).findFirst();
    }

    /** Why a node cannot have that role. An empty name is accepted. */
    public Optional<String> unknownRole(String role) {
        List<String> names = availability.roles().stream().map(NodeRole::name).toList();
        return role.isEmpty() || names.contains(role)
                ? Optional.empty()
                : Optional.of("recipe " + name
                        + (names.isEmpty()
                                ? " has no roles"
                                : " has no role '" + role + "'; its roles are " + String.join(", ", names)));
    }

    /** The recipe as it applies to the nodes of a role, with the same digest. Unchanged if it has no such role. */
    public Recipe forRole(String role) {
        return role(role).map(this::as).orElse(this);
    }

    private Recipe as(NodeRole role) {
        Availability needs = new Availability(
                role.quorum().orElse(availability.quorum()),
                role.voters().or(availability::voters),
                role.okToStop().orElse(availability.okToStop()),
                availability.rollbackWhileMixed(),
                availability.stoppedNodes(),
                availability.whileStopped(),
                availability.downgradeWithinSeries(),
                availability.mixEndsAtDrain(),
                availability.roles(),
                role.shard().or(availability::shard));
        return copy(name, hazards, parameters, phases, needs, watching, Optional.of(role));
    }

    /** The names of the cluster facts that its hazards and manual steps depend on, as given to {@code --assume}. */
    public SortedSet<String> conditions() {
        return Stream.concat(manual.stream().map(Manual::when), hazards.stream().map(Hazard::when))
                .flatMap(when -> when.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Suggests the closest of the {@link #conditions} for an unknown name. */
    public Optional<String> conditionLike(String name) {
        SortedSet<String> all = conditions();
        return all.contains(name) ? Optional.empty() : Nearest.to(name, all);
    }

    /** A copy with other phases. */
    public Recipe with(Map<Phase, PhaseSpec> others) {
        return copy(hazards, parameters, others, availability);
    }

    /** A copy with these hazards appended and the same digest. */
    Recipe withHazards(List<Hazard> more) {
        return copy(
                Stream.concat(hazards.stream(), more.stream()).distinct().toList(), parameters, phases, availability);
    }

    /** A copy with these parameters also marked secret and the same digest. */
    public Recipe withSecrets(Collection<String> names) {
        Map<String, Parameter> marked = new LinkedHashMap<>(parameters);
        marked.replaceAll((key, p) -> names.contains(key) ? new Parameter(key, p.defaultValue(), p.about(), true) : p);
        return copy(hazards, Collections.unmodifiableMap(marked), phases, availability);
    }

    /** The names of the secret parameters. */
    public List<String> secretParameters() {
        return parameters.values().stream()
                .filter(Parameter::secret)
                .map(Parameter::name)
                .toList();
    }

    private Recipe copy(
            List<Hazard> known, Map<String, Parameter> declared, Map<Phase, PhaseSpec> others, Availability needs) {
        return copy(name, known, declared, others, needs, watching, Optional.empty());
    }

    /** The same recipe for another product, with the same digest. */
    Recipe named(String product) {
        return copy(product, hazards, parameters, phases, availability, watching, Optional.empty());
    }

    private Recipe copy(
            String product,
            List<Hazard> known,
            Map<String, Parameter> declared,
            Map<Phase, PhaseSpec> others,
            Availability needs,
            Watching checks,
            Optional<NodeRole> role) {
        return new Recipe(
                product,
                digest,
                source,
                about,
                clustered,
                scheme,
                seriesParts,
                role.flatMap(NodeRole::detect).orElse(detect),
                path,
                procedure,
                notes,
                known,
                manual,
                fullStop,
                downgradeAllowed,
                dataShared,
                declared,
                environment,
                user,
                member,
                role.flatMap(NodeRole::members).or(() -> members),
                role.flatMap(NodeRole::replicas).or(() -> replicas),
                role.flatMap(NodeRole::master).or(() -> master),
                role.flatMap(NodeRole::health).orElse(health),
                installed,
                gate,
                others,
                rollback,
                checks,
                modules,
                scripts,
                installation,
                needs,
                extensions);
    }

    /** Whether a text can be the name of a recipe. */
    public static boolean isName(String text) {
        return text.matches("[a-z][a-z0-9-]{0,31}");
    }

    /**
     * Monitoring of a rollout in addition to its gates.
     *
     * @param betweenStable how long the whole cluster must stay healthy before the next node is taken out of service
     * @param smoke what must keep working on every serving node
     * @param doctor the actions of the phase {@code check} that may run at any time
     * @param census what lists the things that a node must not lose
     */
    public record Watching(
            Duration betweenStable, List<SmokeTest> smoke, List<Action> doctor, List<CensusQuery> census) {
        /** Without a census. */
        public Watching(Duration betweenStable, List<SmokeTest> smoke, List<Action> doctor) {
            this(betweenStable, smoke, doctor, List.of());
        }

        /** Without smoke tests. */
        public Watching(Duration betweenStable) {
            this(betweenStable, List.of(), List.of());
        }
    }

    /**
     * A condition that exercises the product as a user would.
     *
     * @param name identifies it in the baseline of a rollout
     * @param when as in {@link Action}
     */
    public record SmokeTest(String name, Condition condition, Map<String, String> when) {
        /** Whether it runs with these values; a missing value counts as empty. */
        public boolean appliesTo(Map<String, String> values) {
            return matches(when, values);
        }
    }

    /** Reads further smoke tests, which may use this recipe's parameters. Errors go to the list's problems. */
    public List<SmokeTest> readSmokeTests(YamlNode list) {
        return new ConditionReader(TemplateCheck.of(parameters.keySet(), Set.of()), members.isPresent())
                .smokeTests(list, watching.smoke());
    }

    /** Reads further census queries, like {@link #readSmokeTests}. */
    public List<CensusQuery> readCensus(YamlNode node) {
        return CensusQuery.read(node, TemplateCheck.of(parameters.keySet(), Set.of()), "local", watching.census());
    }

    /** A copy with these smoke tests appended and the same digest. */
    public Recipe withSmokeTests(List<SmokeTest> more) {
        return withChecks(more, List.of());
    }

    /** A copy with these smoke tests and census queries appended, and the same digest. */
    public Recipe withChecks(List<SmokeTest> tests, List<CensusQuery> queries) {
        return copy(
                name,
                hazards,
                parameters,
                phases,
                availability,
                new Watching(
                        watching.betweenStable(),
                        Stream.concat(watching.smoke().stream(), tests.stream()).toList(),
                        watching.doctor(),
                        Stream.concat(watching.census().stream(), queries.stream())
                                .toList()),
                Optional.empty());
    }

    /**
     * The definition of a phase; empty if the recipe has none.
     *
     * @param back whether the phase is part of a rollback
     */
    public Optional<PhaseSpec> phase(Phase phase, boolean back) {
        Optional<PhaseSpec> own = back ? Optional.ofNullable(rollback.get(phase)) : Optional.empty();
        return own.or(() -> Optional.ofNullable(phases.get(phase)));
    }

    /** The definition of a phase on a node that may be activating its configuration. */
    public Optional<PhaseSpec> phase(Phase phase, boolean back, Optional<Activation> activation) {
        return activation.isEmpty()
                ? phase(phase, back)
                : configuration().flatMap(c -> c.phase(this, activation.get(), phase, back));
    }

    /**
     * The parts of a product that can be reloaded at run time.
     *
     * @param noun the product's term for one: module, app or plugin
     * @param list finds the modules: group {@code name}, and if the product reports them {@code loaded}, {@code installed},
     *     {@code offered}, {@code change}, {@code detail}, {@code owner} and {@code listed}, as defined in {@code agent.proto}
     * @param gate the health gate's settings after a node has loaded modules
     * @param phases what to do on each node: stage and check on all of them first, then install, reload and verify node by node
     * @param rollback the phases of a rollback; a missing one defaults to that in {@code phases}
     */
    public record Modules(
            String noun, Query list, GateSettings gate, Map<Phase, PhaseSpec> phases, Map<Phase, PhaseSpec> rollback) {
        /** The default gate. It is short because {@code verify} proves the reload, and a fix should reach all nodes within seconds. */
        public static final GateSettings GATE =
                new GateSettings(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMillis(200));

        /** The definition of a phase; empty if the section has none. */
        public Optional<PhaseSpec> phase(Phase phase, boolean back) {
            Optional<PhaseSpec> own = back ? Optional.ofNullable(rollback.get(phase)) : Optional.empty();
            return own.or(() -> Optional.ofNullable(phases.get(phase)));
        }
    }

    /**
     * A value the operator may set in the agent's configuration; without a default it is required.
     *
     * @param secret the agent redacts its value
     */
    public record Parameter(String name, Optional<String> defaultValue, String about, boolean secret) {
        /** A parameter that is not secret. */
        public Parameter(String name, Optional<String> defaultValue, String about) {
            this(name, defaultValue, about, false);
        }
    }

    /**
     * The product's default mode, soft or full stop, for hops on which the release notes are silent.
     *
     * @param softUpdate for an update within a series
     * @param softUpgrade for an upgrade to another series, and for a downgrade
     * @param evidence the hops that are known to be soft, or to be rolled back with their data
     * @param newest the newest release, or series, that the recipe was written for
     */
    public record Procedure(
            boolean softUpdate, boolean softUpgrade, List<HopEvidence> evidence, Optional<Version> newest) {
        /** Without evidence. */
        public Procedure(boolean softUpdate, boolean softUpgrade) {
            this(softUpdate, softUpgrade, List.of(), Optional.empty());
        }

        /**
         * Whether a change of this kind is soft.
         *
         * @param stops the notes have a step that stops the server; if only updates are soft, that is taken to mean all servers
         */
        public boolean soft(Change change, boolean stops) {
            boolean soft = change == Change.UPDATE ? softUpdate : softUpgrade;
            return soft && !(stops && softUpdate != softUpgrade);
        }
    }

    /**
     * Evidence that some hops are soft or can be rolled back.
     *
     * @param tested each of these releases was tested with the next one; empty for a promise of the vendor, which covers every hop
     * @param when as in {@link Hazard}, but an unknown fact does not match
     * @param soft old and new nodes work together
     * @param rollback the old release works on the new one's data
     */
    public record HopEvidence(List<Version> tested, SortedMap<String, String> when, boolean soft, boolean rollback) {}

    /**
     * Product-specific rules for reading release notes.
     *
     * @param names what the notes call the product, in lower case
     * @param bans phrases that forbid a soft upgrade
     * @param permissions phrases that allow one
     * @param schemaChangesNeedPermission a change of the schema is a ban unless the notes say that old nodes tolerate it
     * @param required a soft upgrade needs notes for every release on the path
     * @param none releases that never had notes
     * @param sqlRunByProduct only the product itself runs the SQL statements in the notes
     * @param files globs for the files of a product's documentation that are upgrade notes; empty if all are
     */
    public record Notes(
            List<String> names,
            List<String> bans,
            List<String> permissions,
            boolean schemaChangesNeedPermission,
            boolean required,
            List<Version> none,
            boolean sqlRunByProduct,
            List<String> files) {
        public Notes {
            names = List.copyOf(names);
            bans = List.copyOf(bans);
            permissions = List.copyOf(permissions);
            none = List.copyOf(none);
            files = List.copyOf(files);
        }

        /** With every file as a note. */
        public Notes(
                List<String> names,
                List<String> bans,
                List<String> permissions,
                boolean schemaChangesNeedPermission,
                boolean required,
                List<Version> none,
                boolean sqlRunByProduct) {
            this(names, bans, permissions, schemaChangesNeedPermission, required, none, sqlRunByProduct, List.of());
        }

        /** Whether {@link #files} is empty, or one of them matches the last names of a path. */
        public boolean includes(String path) {
            return files.isEmpty() || files.stream().anyMatch(glob -> NotesReader.matches(glob, path));
        }
    }

    /**
     * A release whose change to shared data breaks nodes of the previous release.
     *
     * @param when the cluster facts under which it applies, keyed as for {@code --assume}; an unknown fact matches
     * @param keepsData it only keeps the two releases from running together, and leaves the stored data as it is
     */
    public record Hazard(Version release, SortedMap<String, String> when, String why, boolean keepsData) {}

    /**
     * A manual step. The rollout waits until an operator confirms it.
     *
     * @param release the step applies to upgrades that reach or pass this release; if absent, to every upgrade
     * @param change limits the step to {@link Change#UPDATE} or {@link Change#UPGRADE}; if absent, it applies to both
     * @param when as in {@link Hazard}
     * @param what a one-line description
     * @param to limits the step to hops that end in this range
     */
    public record Manual(
            Optional<Version> release,
            Optional<Change> change,
            SortedMap<String, String> when,
            Due due,
            String what,
            Optional<VersionRange> to) {
        /** A step for any target. */
        public Manual(
                Optional<Version> release,
                Optional<Change> change,
                SortedMap<String, String> when,
                Due due,
                String what) {
            this(release, change, when, due, what, Optional.empty());
        }
    }

    /** When a manual step is due. */
    public enum Due {
        /** Before the first node is touched. */
        START("start"),
        /** In a full stop, when no node runs; otherwise as {@link #START}. */
        STOPPED("stopped"),
        /** In a full stop, when the new release is installed and no node runs yet; otherwise as {@link #START}. */
        INSTALLED("installed"),
        /** When all nodes run the new release. */
        END("end");

        private final String label;

        Due(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** How a full stop of the whole cluster is done. */
    public enum FullStop {
        /** Stops all nodes, changes them, and starts them in reverse order. */
        STOP_ALL("stop-all"),
        /** All nodes but one leave. That one is stopped, upgraded and started; the others are then upgraded and join it. */
        SHRINK("shrink"),
        /** As {@link #STOP_ALL}, but the node that stopped last starts alone although the product has a quorum. */
        MASTER_FIRST("master-first");

        private final String label;

        FullStop(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** The node that runs a phase. */
    public enum On {
        /** The node whose turn it is. */
        SELF,
        /** A serving node other than the one whose turn it is. */
        PEER
    }

    /**
     * The definition of one phase.
     *
     * @param once it runs once per cluster instead of on each node
     * @param stopped a full stop runs this phase, the backup, only when all nodes are stopped, so nothing is written during or after it
     * @param within the deadline of the whole phase
     * @param estimate the expected duration, used until it has been measured
     * @param undo reverts the actions; empty if there is nothing to revert, or another phase does it
     */
    public record PhaseSpec(
            Phase phase,
            On on,
            boolean once,
            boolean stopped,
            Duration within,
            Optional<Duration> estimate,
            List<Action> actions,
            List<Action> undo) {
        /** Deadline of a phase that has none of its own. */
        public static final Duration DEFAULT_WITHIN = Duration.ofMinutes(10);

        /** The phase's undo actions as a phase of their own. */
        public PhaseSpec taken() {
            return new PhaseSpec(phase, on, once, stopped, within, estimate, undo, List.of());
        }

        /** The phase with other actions. */
        public PhaseSpec with(List<Action> others) {
            return new PhaseSpec(phase, on, once, stopped, within, estimate, others, undo);
        }
    }

    /**
     * One action with its guards. It is skipped if all {@code unless} conditions pass. After the work, the {@code until} conditions are
     * polled at the interval {@code every} and must all pass before {@code within} expires. The action fails early if {@code alive}, a
     * precondition for that, has failed for a while.
     *
     * @param stalled how long the product may answer {@code until} with errors while it shows no progress
     * @param when regular expressions by value name; the action is skipped unless each matches its whole value
     */
    public record Action(
            String title,
            Work work,
            List<Condition> unless,
            List<Condition> until,
            List<Condition> alive,
            Duration within,
            Duration every,
            Optional<Duration> stalled,
            Map<String, String> when) {
        /** An action for every node. */
        public Action(
                String title,
                Work work,
                List<Condition> unless,
                List<Condition> until,
                List<Condition> alive,
                Duration within,
                Duration every) {
            this(title, work, unless, until, alive, within, every, Optional.empty(), Map.of());
        }

        /** Whether the action runs with these values; a missing value counts as empty. */
        public boolean appliesTo(Map<String, String> values) {
            return matches(when, values);
        }
    }

    static boolean matches(Map<String, String> when, Map<String, String> values) {
        return when.entrySet().stream()
                .allMatch(e -> values.getOrDefault(e.getKey(), "").matches(e.getValue()));
    }

    /**
     * Queries the product and extracts the result with the named groups of a regular expression.
     *
     * @param source a {@link Work.Run} or a {@link Work.Http}
     * @param pattern matched in multi-line mode, after {@link Template#expandPattern}; with {@code each} false: found once, group
     *     {@code version}; with {@code each} true: found repeatedly, groups {@code member}, or {@code name} and {@code value}
     */
    public record Query(Work source, String pattern, boolean each) {}

    /**
     * The timing of a health gate: the initial delay ({@code wait} in the recipe), how long it must pass, how long it may fail, and the
     * polling interval.
     */
    public record GateSettings(Duration initial, Duration stable, Duration retry, Duration every) {
        /** The settings of a recipe that specifies none. */
        public static final GateSettings DEFAULT =
                new GateSettings(Duration.ZERO, Duration.ofSeconds(30), Duration.ofMinutes(10), Duration.ofSeconds(2));
    }
}
