package dev.rota.coordinator.journal.raft;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.journal.storage.JournalFiles;
import dev.rota.coordinator.journal.storage.MemberIdentity;
import dev.rota.coordinator.journal.storage.Roster;
import dev.rota.coordinator.journal.storage.Tombstone;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the Raft membership and whether this member may vote.
 *
 * <p>New members bootstrap a cluster once all configured members are present and agree. A member is then identified by
 * its data directory's incarnation: one that returns empty can neither vote nor bootstrap another cluster. The latest
 * roster in the log applies, committed or not (Ongaro, dissertation, section 4.1). Requires the {@code SafeRaft} lock.
 */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final String WITHOUT_MAJORITY = ". That needs a leader: if a majority has lost its data, stop all"
            + " coordinators and run 'rota-coordinator recover' on one that still has it";

    private final String path;
    private final JournalFiles files;
    private final List<String> configured;
    private final SortedMap<String, Rpc.Introduction> introduced = new TreeMap<>();
    /** Rosters in the log that are not known to be committed, by record index. */
    private final NavigableMap<Long, Roster> pending = new TreeMap<>();

    private MemberIdentity identity;
    /** The committed roster. */
    private volatile Roster roster;

    private boolean superseded;

    private String said = "";

    /** Creates the membership. {@code path} prefixes messages; {@code configured} names all members in order. */
    public Membership(String path, JournalFiles files, MemberIdentity identity, List<String> configured) {
        this.path = path;
        this.files = files;
        this.identity = identity;
        this.configured = configured.stream().sorted().toList();
        this.roster = identity.roster();
    }

    /** Bootstraps a single-member cluster, unless a roster is already known. */
    public void beginAlone() throws IOException, JournalException {
        if (!roster.known()) {
            begin(new Roster(identity.incarnation(), new TreeMap<>(Map.of(identity.name(), identity.incarnation()))));
        }
    }

    /**
     * Warns if the configured members differ from the cluster's voters.
     *
     * @throws JournalException if this member is configured as the only one but the cluster has others
     */
    public void compareConfigured(boolean alone) throws JournalException {
        if (alone) {
            requireAlone();
        } else if (voters().equals(List.of(identity.name())) && configured.size() > 1) {
            LOG.warn(
                    "journal {}: this is the only voter of the configured coordinators {}; start the others with an empty"
                            + " journal and add them with rota coordinators add",
                    path,
                    String.join(", ", configured));
        } else if (newest().known() && !configured.equals(voters())) {
            LOG.warn(
                    "journal {}: the configuration lists the coordinators {}, but the members are {}; correct coordinators:"
                            + " in the configuration, or use rota coordinators add or remove. If a majority is lost for"
                            + " good, stop this coordinator and run 'rota-coordinator recover'",
                    path,
                    String.join(", ", configured),
                    String.join(", ", voters()));
        }
    }

    private void requireAlone() throws JournalException {
        if (!roster.voters().keySet().equals(Set.of(identity.name()))) {
            throw new JournalException("journal " + path + ": belongs to the coordinators "
                    + String.join(", ", roster.voters().keySet()) + ", but the configuration lists only "
                    + identity.name()
                    + "; list them under coordinators:. While a majority runs, 'rota coordinators remove' removes one."
                    + " If a majority is lost for good, run 'rota-coordinator recover --config FILE' on this host");
        }
    }

    private void begin(Roster with) throws IOException {
        identity = identity.begun(with);
        identity.store(files);
        roster = with;
    }

    public Rpc.Introduction introduction() {
        return new Rpc.Introduction(0, identity.incarnation(), configured, roster, newest());
    }

    /** Whether this member has met a later generation of its cluster, and must stop. */
    public boolean superseded() {
        return superseded;
    }

    /** The committed roster. Needs no lock. */
    public Roster roster() {
        return roster;
    }

    /** The latest roster in this member's log, committed or not. */
    public Roster newest() {
        return pending.isEmpty() ? roster : pending.lastEntry().getValue();
    }

    /** The names of the voters, or of the configured members until a roster is known. */
    public List<String> voters() {
        return newest().known() ? List.copyOf(newest().voters().keySet()) : configured;
    }

    public boolean votes() {
        return newest().has(identity.name(), identity.incarnation());
    }

    /** Whether the committed roster excludes this member and no change is pending. */
    public boolean removed() {
        return pending.isEmpty() && roster.known() && !votes();
    }

    /** The latest rosters of this member and of its connected peers. An election must cover all of them. */
    public List<Roster> rosters() {
        return Stream.concat(
                        Stream.of(newest()),
                        introduced.values().stream()
                                .map(Rpc.Introduction::newest)
                                .filter(theirs -> theirs.cluster().equals(roster.cluster())))
                .filter(Roster::known)
                .toList();
    }

    /** Forgets the introductions of unreachable members, which introduce themselves again on reconnecting. */
    public void connected(Set<String> names) {
        introduced.keySet().retainAll(names);
    }

    /** Whether the connected member with this name has the incarnation that the latest roster lists. */
    public boolean confirms(String name) {
        Rpc.Introduction who = introduced.get(name);
        return who != null && newest().has(name, who.incarnation());
    }

    /** The incarnation of a member that has introduced itself. */
    public Optional<String> incarnation(String name) {
        return Optional.ofNullable(introduced.get(name)).map(Rpc.Introduction::incarnation);
    }

    public void appended(long index, Roster list) {
        pending.put(index, list);
    }

    /** Drops the rosters from a truncated index on, and returns whether there were any. */
    public boolean cut(long index) {
        NavigableMap<Long, Roster> gone = pending.tailMap(index, true);
        boolean any = !gone.isEmpty();
        gone.clear();
        return any;
    }

    /** Adopts the roster of a snapshot that replaces the whole log. */
    public void restored(Roster list) {
        pending.clear();
        roster = list;
    }

    /** Adopts the roster committed at this index. */
    public void committed(long index, Roster changed) {
        pending.headMap(index, true).clear();
        if (!changed.equals(roster)) {
            LOG.info(
                    "journal {}: the voting coordinators are {}",
                    path,
                    String.join(", ", changed.voters().keySet()));
        }
        roster = changed;
    }

    /**
     * Handles a peer's introduction.
     *
     * @throws JournalException if this member cannot be part of the peer's cluster
     */
    public void introduced(String name, Rpc.Introduction who) throws IOException, JournalException {
        if (who.roster().supersedes(roster)) {
            superseded = true;
            throw Tombstone.write(files, path, name);
        }
        if (roster.supersedes(who.roster())) {
            introduced.remove(name);
            once("coordinator " + name + " has a journal from before the restore or recovery and is ignored; stop it,"
                    + " move its journal directory away, start it and run rota coordinators add " + name);
            return;
        }
        introduced.put(name, who);
        if (roster.known()) {
            compare(name, who);
            return;
        }
        for (Map.Entry<String, Rpc.Introduction> e : introduced.entrySet()) {
            Roster theirs = e.getValue().roster();
            boolean outdated =
                    introduced.values().stream().anyMatch(i -> i.roster().supersedes(theirs));
            if (theirs.known() && !outdated) {
                join(e.getKey(), theirs);
                return;
            }
        }
        beginTogether();
    }

    private void compare(String name, Rpc.Introduction who) throws JournalException {
        Roster theirs = who.roster();
        if (theirs.known() && !theirs.cluster().equals(roster.cluster())) {
            throw new JournalException("journal " + path + ": coordinator " + name
                    + " has a journal of another cluster; one of the two uses the wrong data directory or address");
        }
        boolean replaced = roster.voters().containsKey(name) && !roster.has(name, who.incarnation());
        if (replaced) {
            once("coordinator " + name
                    + " has reconnected with a different data directory and does not vote; remove it with rota"
                    + " coordinators remove " + name + ", then add it again" + WITHOUT_MAJORITY);
        }
    }

    private void join(String other, Roster theirs) throws IOException, JournalException {
        String name = identity.name();
        if (theirs.has(name, identity.incarnation())) {
            begin(theirs);
        } else if (theirs.voters().containsKey(name)) {
            throw new JournalException("journal " + path + ": is empty, but the cluster of " + other
                    + " knows a coordinator " + name
                    + " with a different data directory, and its acknowledged records are missing;"
                    + " return to that directory, or replace the coordinator: rota coordinators remove " + name
                    + ", start this one, rota coordinators add " + name + WITHOUT_MAJORITY);
        } else {
            once("this coordinator is not a member yet; unless it has joined with a token, run rota coordinators add "
                    + name);
        }
    }

    private void beginTogether() throws IOException {
        SortedMap<String, String> all = new TreeMap<>();
        all.put(identity.name(), identity.incarnation());
        for (String name : configured) {
            Rpc.Introduction who = introduced.get(name);
            if (who != null) {
                if (!who.configured().equals(configured)) {
                    once("coordinator " + name + " is configured with the coordinators " + who.configured()
                            + ", this one with " + configured + "; make both the same");
                    return;
                }
                all.put(name, who.incarnation());
            }
        }
        if (all.size() < configured.size()) {
            once("the first start needs all coordinators; "
                    + configured.stream().filter(n -> !all.containsKey(n)).toList() + " did not answer yet");
            return;
        }
        begin(new Roster(digest(String.join(",", all.values())), all));
        LOG.info("journal {}: the coordinators {} form a new cluster", path, String.join(", ", configured));
    }

    private void once(String sentence) {
        if (!sentence.equals(said)) {
            said = sentence;
            LOG.warn("journal {}: {}", path, sentence);
        }
    }

    private static String digest(String text) {
        return Digest.sha256(text).substring(0, 32);
    }
}
