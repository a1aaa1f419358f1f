package dev.rota.coordinator.sim.operator;

import java.util.BitSet;

/** One copy of the product's data. Versions are the major numbers of the releases. */
final class Store {

    /** The value of {@link #unfinished} after a restore that broke off. Only another restore repairs that. */
    static final int HALF_RESTORED = -1;

    /** The acknowledged writes that it holds. */
    final BitSet writes = new BitSet();

    int version;
    /** The oldest release that can run on it; raised by a finalize. */
    int floor;
    /** The version that a migration broke off on the way to, {@link #HALF_RESTORED}, or 0. */
    int unfinished;
    /** It was erased: any release can start on it. */
    boolean empty;
    /** The rollout whose agent reported the last migration as done. Empty if the operator had reason to doubt that. */
    String migratedIn = "";

    /** It was replaced or migrated without Rota, and the operator has not said so yet. */
    boolean changedOutside;

    Store(int version) {
        this.version = version;
    }

    Store copy() {
        Store copy = new Store(version);
        copy.replaceWith(this);
        return copy;
    }

    void replaceWith(Store other) {
        writes.clear();
        writes.or(other.writes);
        version = other.version;
        floor = other.floor;
        unfinished = other.unfinished;
        empty = other.empty;
        migratedIn = other.migratedIn;
    }

    /** An operator returns it to the format of a release, and keeps the writes. */
    void revertTo(int release) {
        version = release;
        unfinished = 0;
        migratedIn = "";
    }

    void erase() {
        replaceWith(new Store(version));
        empty = true;
    }

    boolean has(int format, boolean finalized) {
        return unfinished == 0 && version == format && finalized == (floor >= format);
    }

    boolean usable() {
        return !empty && unfinished != HALF_RESTORED;
    }

    @Override
    public String toString() {
        return empty
                ? "no data"
                : "data " + version + (unfinished == 0 ? "" : " half changed")
                        + (floor > 0 ? " finalized " + floor : "");
    }
}
