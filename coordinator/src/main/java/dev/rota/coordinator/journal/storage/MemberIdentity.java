package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The name, incarnation and initial roster of a journal directory's owner. A changed name or a lost directory makes a
 * different member.
 *
 * <p>Format: eight bytes {@code ROTAMBR} and the format's version; CRC-32C of all that follows (4); then length (4) and bytes of the
 * name, the incarnation and the {@link Roster}.
 *
 * @param name of the member, as configured
 * @param incarnation created with the directory
 * @param roster the initial voters; later changes are stored in the journal itself
 */
public record MemberIdentity(String name, String incarnation, Roster roster) {
    private static final byte[] MAGIC = "ROTAMBR\u0001".getBytes(StandardCharsets.ISO_8859_1);
    /** Its file in the journal's directory. */
    public static final String FILE = "member";

    private static final String NEW = "member.new";

    /**
     * Loads the directory's identity, or creates one.
     *
     * @param incarnation used only for a new identity
     * @throws JournalException when the directory is another member's
     */
    public static MemberIdentity open(JournalFiles files, String name, String incarnation, String path)
            throws IOException, JournalException {
        files.delete(NEW);
        if (!files.names().contains(FILE)) {
            MemberIdentity made = new MemberIdentity(name, incarnation, Roster.NONE);
            made.store(files);
            return made;
        }
        try (LogFile file = files.open(FILE)) {
            byte[] bytes = new byte[Math.toIntExact(file.size())];
            file.read(bytes, 0);
            MemberIdentity found = parse(bytes, file.name());
            if (!found.name.equals(name)) {
                throw new JournalException("journal " + path + ": belongs to coordinator " + found.name
                        + ", this one is called " + name + "; give this one its own data directory, or its old name");
            }
            return found;
        }
    }

    public MemberIdentity begun(Roster with) {
        return new MemberIdentity(name, incarnation, with);
    }

    /** Durably replaces the stored identity. */
    public void store(JournalFiles files) throws IOException {
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        byte[] incarnationBytes = incarnation.getBytes(StandardCharsets.UTF_8);
        byte[] rosterBytes = roster.toBytes();
        ByteBuffer out = ByteBuffer.allocate(
                MAGIC.length + 4 + 12 + nameBytes.length + incarnationBytes.length + rosterBytes.length);
        out.put(MAGIC).putInt(0);
        out.putInt(nameBytes.length).put(nameBytes);
        out.putInt(incarnationBytes.length).put(incarnationBytes);
        out.putInt(rosterBytes.length).put(rosterBytes);
        out.putInt(MAGIC.length, Snapshot.checksum(out.array()));
        files.replace(FILE, NEW, out.array());
    }

    private static MemberIdentity parse(byte[] bytes, String from) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean whole =
                bytes.length > MAGIC.length + 4 && in.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC));
        if (!whole || in.getInt(MAGIC.length) != Snapshot.checksum(bytes)) {
            throw new DamagedJournalException(from + ": cannot read which coordinator owns this journal");
        }
        in.position(MAGIC.length + 4);
        return new MemberIdentity(
                new String(Snapshot.part(in), StandardCharsets.UTF_8),
                new String(Snapshot.part(in), StandardCharsets.UTF_8),
                Roster.parse(ByteBuffer.wrap(Snapshot.part(in))));
    }
}
