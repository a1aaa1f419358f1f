package dev.rota.coordinator.notes.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Words that play the same part in release notes. A word may be in several classes; {@code upgrad*} is a prefix. */
public enum WordClass {
    /** A member of a cluster, in any product. */
    NODE("node nodes server servers member members instance instances machine machines host hosts replica replicas"
            + " broker brokers peer peers pod pods"),
    /** Product-specific names for members with a particular role. */
    ROLE("worker workers daemon daemons processes controller controllers coordinator coordinators master"
            + " masters slave slaves leader leaders follower followers primary primaries secondary secondaries"
            + " standby standbys manager managers scheduler schedulers gateway gateways router routers container"
            + " containers component components services executors frontends backends voters agents writers"),
    CLUSTER("cluster clusters clustered clustering ensemble quorum fleet ring"),
    ALL("all every each entire whole both complete full everywhere everything"),
    VERSION("version versions release releases"),
    OLD("old older previous earlier prior unupgraded outdated lower"),
    NEW("new newer later upgraded updated higher"),
    MIXED("mix mixed mixing mixture different differing differ heterogeneous mismatch* skew cross multi"),
    TOGETHER("together alongside coexist* simultaneous* concurrently parallel lockstep interoper*"),
    UPGRADE("upgrad* rollout rollouts"),
    /** Words that only sometimes mean an upgrade. */
    UPDATE("update updates updated updating migrat* deploy deploying deployed install installing transition*"),
    DOWNGRADE("downgrad* rollback rollbacks revert reverted reverting"),
    STOP("stop stops stopped stopping shutdown shutdowns shut shutting halt halted halting offline terminate"
            + " terminated down"),
    START("start started starting launch"),
    RESTART("restart* reboot* bounce bounced"),
    OUTAGE("downtime outage outages interruption interruptions disruption disruptions disruptive" + " unavailability"),
    COMPATIBILITY("compatib* incompatib* interoper* breaking bwc"),
    /** What nodes exchange or store. */
    FORMAT("format formats protocol protocols schema schemas serializ* serialis* encoding layout wire framing rpc rpcs"
            + " gossip handshake journal wal raft consensus replication internode representation metadata storage"
            + " communication"),
    CHANGE("change changes changed replaced rewritten reworked redesigned switched bumped converted new removed"),
    /** What nodes do with each other, or with each other's data. */
    EXCHANGE("join* rejoin* connect* communicat* talk* speak* understand* understood read reads readable decod*"
            + " deserializ* pars* process handle recogni* replicat* sync* exchang* see reach accept* form forming"
            + " interoper* coexist* share shared send* sent receiv* written write writes heartbeat* handshake*"
            + " deal cope interpret* tolerate*"),
    NEED("must need needs needed require requires required requiring necessary necessitates mandatory essential"
            + " imperative ensure sure should demands"),
    DENIAL("not never no nor neither unable unsupported impossible forbidden prohibited disallowed avoid cease"),
    FAILURE("fail fails failing failure failures break breaks broken crash crashes crashing panic panics"
            + " incompatible incompatibility incompatibilities prevent prevents refus* reject* lost lose loses loss"
            + " corrupt* drop drops dropped discard* inconsisten* undefined malfunction* misbehav* hang hangs"
            + " deadlock* diverg* unreadable unusable unavailable unsafe disagree* kicked evicted expelled stall"
            + " stalls stuck brain wrong incorrect untested errors exceptions"),
    /** Words that restrict a statement. */
    LIMIT("only unless except until least otherwise however but"),
    WARNING("warning important caution attention danger careful beware notice"),
    /** Software that talks to the product or extends it, and its interfaces. */
    OUTSIDER("client clients app apps browser browsers plugin plugins sdk sdks driver drivers extension extensions"
            + " api apis cli library libraries desktop mobile module modules consumer consumers producer producers"
            + " dashboard dashboards ui theme themes"),
    /** Software that the product runs on. */
    PLATFORM("java jdk jvm jre openjdk erlang otp elixir python php ruby perl go golang nodejs node.js glibc openssl"
            + " tls kernel linux windows macos ubuntu debian centos rhel docker kubernetes helm postgresql postgres"
            + " mysql mariadb sqlite os"),
    SETTING("configuration configurations config option options setting settings parameter parameters flag flags"
            + " property properties"),
    /** Starts a line of a changelog. */
    NEWS("fix fixed fixes resolve resolved resolves corrected add added adds improve improved improves bump bumped"
            + " introduce introduced introduces optimize optimized implement implemented feat chore");

    private static final int STEM = 3;
    private static final Map<String, Long> WORDS;
    private static final Map<String, List<Map.Entry<String, Long>>> PREFIXES;

    static {
        Map<String, Long> words = new TreeMap<>();
        Map<String, List<Map.Entry<String, Long>>> prefixes = new TreeMap<>();
        for (WordClass type : values()) {
            for (String word : type.words.split(" ", -1)) {
                if (word.endsWith("*")) {
                    prefixes.computeIfAbsent(word.substring(0, STEM), stem -> new ArrayList<>())
                            .add(Map.entry(word.substring(0, word.length() - 1), type.bit));
                } else {
                    words.merge(word, type.bit, (a, b) -> a | b);
                }
            }
        }
        WORDS = Map.copyOf(words);
        PREFIXES = Map.copyOf(prefixes);
    }

    private final String words;

    @SuppressWarnings("EnumOrdinal") // never stored
    final long bit = 1L << ordinal();

    WordClass(String words) {
        this.words = words;
    }

    /** The class as an element of a {@link Phrase}. */
    public String pattern() {
        return words.replace(' ', '|');
    }

    /** The bits of all classes of a word. */
    static long of(String word) {
        long bits = WORDS.getOrDefault(word, 0L);
        if (word.length() > STEM) {
            for (Map.Entry<String, Long> prefix : PREFIXES.getOrDefault(word.substring(0, STEM), List.of())) {
                bits |= word.startsWith(prefix.getKey()) ? prefix.getValue() : 0;
            }
        }
        return bits;
    }
}
