package dev.rota.crash;

/** A fault injected into a component while a step is running. */
enum Deed {
    AGENT("agent", "kill -9 of the agent that runs the step, then start"),
    LEADER("leader", "kill -9 of the leading coordinator, then start"),
    FOLLOWER("follower", "kill -9 of a follower coordinator, then start"),
    ALL("all", "kill -9 of all coordinators, then start"),
    PRODUCT("product", "kill -9 of the product's process on the node whose turn it is, then start"),
    STOPPED("stopped", "SIGSTOP of the leader for longer than it takes to elect another, then SIGCONT"),
    CUT(
            "cut",
            "the leader is cut off from the other coordinators for the same time; agents and operators still reach it");

    private final String label;
    private final String about;

    Deed(String label, String about) {
        this.label = label;
        this.about = about;
    }

    String label() {
        return label;
    }

    String about() {
        return about;
    }
}
