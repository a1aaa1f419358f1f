package dev.rota.coordinator.notes.phrase;

/** Groups of words that the phrases of several rules share. */
final class Vocabulary {
    static final String ROLLING =
            "rolling|soft|live|hot|online|gradual|staggered|seamless|staged|phased|canary|incremental";
    static final String UPGRADE = "upgrad*|updat*|restart*|migrat*|deploy*|rollout*";
    static final String NODES = WordClass.NODE.pattern() + "|" + WordClass.ROLE.pattern();
    static final String CLUSTER = "cluster|clusters|ensemble|fleet|ring";
    static final String GROUP = NODES + "|" + CLUSTER;
    static final String DEMANDS =
            "requir*|need*|necessitat*|involves|entail*|demands|takes|calls|means|implies|forces|mandates|incurs";
    static final String DEMANDED = "required|necessary|needed|mandatory|unavoidable";
    static final String SERVICE =
            "service|services|cluster|system|application|platform|site|installation|deployment|environment";
    static final String ALL = "all|every|each|entire|whole|both|complete|full";
    static final String STOP = "stop|stopped|stopping|shutdown|shutting|shut|halt|halted|halting|offline";
    static final String OLD = "old|older|previous|earlier|prior|existing|new|newer|upgraded|updated|unupgraded";
    static final String VERSIONS = "version|versions|release|releases";
    static final String OUTAGE = "downtime|outage|outages|interruption|disruption|unavailability";
    static final String CAN =
            "support*|possible|work|works|available|recommended|allowed|permitted|feasible|safe|advised|applicable|guaranteed|viable|practicable|workable|achievable|advisable";

    private Vocabulary() {}
}
