package dev.rota.crash;

/** One experiment: a fault injected while a phase runs on one node. */
record Cell(String phase, Deed deed) {
    @Override
    public String toString() {
        return phase + "/" + deed.label();
    }
}
