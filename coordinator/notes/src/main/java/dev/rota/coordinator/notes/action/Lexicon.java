package dev.rota.coordinator.notes.action;

import java.util.Set;

/** Word classes, as alternatives of a word pattern. */
final class Lexicon {
    static final String OPERATOR = "you|admin|admins|administrator|administrators|operator|operators|customers"
            + "|installations|deployments|sites|servers";
    /** Verbs that change an installation. Reading, checking and looking up are not among them. */
    static final String VERBS = "add|edit|change|update|upgrade|remove|delete|set|unset|rename|replace|modify|adapt"
            + "|adjust|amend|move|copy|configure|reconfigure|enable|disable|install|reinstall|uninstall|run|rerun"
            + "|execute|apply|migrate|convert|switch|create|recreate|generate|regenerate|rebuild|reindex|clear|flush"
            + "|purge|grant|open|allow|rotate|renew|reset|import|export|deploy|redeploy|ensure|specify|define|point"
            + "|recompile|rewrite";

    static final String DONE = "added|edited|changed|updated|upgraded|removed|deleted|set|unset|renamed|replaced"
            + "|modified|adapted|adjusted|moved|copied|configured|reconfigured|enabled|disabled|installed|reinstalled"
            + "|run|executed|applied|migrated|converted|switched|created|recreated|generated|regenerated|rebuilt"
            + "|reindexed|cleared|granted|opened|rotated|renewed|reset|imported|deployed|specified|defined|done"
            + "|recompiled|rewritten|used";
    /** What products run on or store their data in. */
    static final String PLATFORMS = "postgres*|mysql|mariadb|sqlite*|mssql|oracle|mongodb|redis|memcached|riak|mnesia"
            + "|elasticsearch|opensearch|zookeeper|erlang|otp|php*|python*|java|jdk|jre|ruby|perl|node.js|nodejs"
            + "|openssl|glibc|kernel|kubernetes|docker|debian|ubuntu|centos|rhel|windows";

    private Lexicon() {}

    static Set<String> set(String alternatives) {
        return Set.of(alternatives.split("\\|", -1));
    }
}
