package dev.rota.coordinator.notes.action;

import java.util.List;

/** The features of a sentence from which {@link CueReader} decides, each with its word patterns. */
enum Signal {
    /** The note obliges the operator to do something. */
    OBLIGATION(
            Lexicon.OPERATOR + " ..9 must|should",
            Lexicon.OPERATOR + " ..9 need|needs|have|has|required|requested|asked|expected to",
            "you will|ll need",
            "it is ..1 necessary|required|mandatory|essential to",
            "action|intervention|step|steps ..1 required|needed|necessary",
            "require|requires ..3 intervention|manual|manually|administrators|admins|operators|you"),
    /** An imperative whose own verb changes nothing. */
    REMINDER("make|be sure", "remember to", "not forget"),
    /** Something is necessary, and the sentence does not say who does it. */
    NECESSITY(
            "must|should ..2 be ..2 " + Lexicon.DONE,
            "need|needs|have|has to ..1 be ..2 " + Lexicon.DONE,
            "must ..1 " + Lexicon.VERBS,
            "must be `",
            "need|needs `",
            "require|requires|need|needs ..4 migration|reindex*|rebuild|conversion|upgrading|updating",
            "require|requires ..15 privilege|privileges|permission|permissions",
            "migration|reindex*|rebuild|conversion ..3 required|needed|necessary",
            "is|are now required|mandatory"),
    /** Without an action, the product does not start or work. */
    BREAKAGE(
            "will ..1 fail|refuse to start|boot|load|run",
            "fails|refuses|refuse to start|boot",
            "will not start|boot",
            "will not|no ..1 work|function ..4 until|unless|without"),
    REQUIREMENT(
            "minimum|minimal|oldest ..5 version|requirement|supported|required",
            "requirement|requirements ..6 minimum|raised|increased",
            "raise*|increase*|bump* ..3 requirement|minimum",
            "require|requires|required|requiring|need|needs ..6 or|and newer|later|above|higher|greater",
            "or|and newer|later|above|higher|greater ..3 required|needed|necessary|mandatory",
            "require|requires|need|needs|depend|depends ..3 " + Lexicon.PLATFORMS,
            Lexicon.PLATFORMS + " ..4 required",
            "at least ..1 version|" + Lexicon.PLATFORMS),
    /** Support for something has ended. */
    UNSUPPORTED(
            "support ..8 dropped|removed|ended|discontinued",
            "drop|dropped|drops|remove|removed|removes|ended|ends|stopped ..4 support|supporting",
            "no longer ..1 support*|compatible|available|included|bundle*|shipped|ships|provided|works|work|accepted",
            "not ..1 support* ..8 anymore",
            "is|are now? unsupported"),
    REMOVED(
            "is|are|was|were|been|being ..2 removed|dropped|retired|discontinued|gone",
            "we|release|version ..2 removed|removes|dropped|drops",
            "removal of"),
    /** A removal only at the start of a sentence: "Removed the X". */
    REMOVE("removed|removes|dropped|drops|remove|drop"),
    RENAMED(
            "renamed|renames|rename",
            "now called|named",
            "called|named ..2 now",
            "is|are|was|were|been ..3 replaced|superseded by|with",
            "is|are|was|were|been|has|have ..1 moved to|from|into"),
    DEPRECATED("deprecated|deprecates|deprecate|deprecation"),
    CHANGED("configuration|config|settings|format|syntax|path|location ..3 changed"),
    REINDEX(
            "reindex*",
            "re index*",
            "rebuild*|recreate|regenerate ..4 index|indexes|indices",
            "index|indexes|indices ..6 rebuilt|recreated|regenerated|rebuild"),

    /** The action is optional. */
    OPTIONAL(
            "optional|optionally|alternatively|recommend|recommends|suggest|suggests|encourage*|consider|advisable",
            "is|are ..1 recommended|advised|suggested",
            "you ..1 can|could",
            "you may|might ..1 want|wish|like|prefer|choose",
            "if ..2 want|wish|prefer|like"),
    /** There is nothing to do. */
    NEEDLESS(
            "no|not|never ..1 need|needed|required|necessary|require|requires",
            "not have to",
            "no ..3 action|actions|intervention|step|steps|change|changes|migration ..3 required|needed|necessary",
            "no longer ..1 need*|require*|necessary|have|has",
            "new|fresh installs|installations|deployments|customers"),
    AUTOMATIC("automatic|automatically", "upgrade|migration script|scripts|tool will", "converts|migrates"),
    FUTURE(
            "will|to ..1 be ..1 removed|dropped|retired|discontinued|deprecated|required",
            "future|upcoming|next ..1 release|releases|version|versions",
            "in the future",
            "is|are targeted|planned|scheduled"),
    /** It applies only after something went wrong. */
    REMEDY("if|when ..3 encounter|see|get|hit|experience|downgrade|downgrades|downgrading", "in case of", "roll back"),
    /** It points to another part of the note. */
    POINTER("explained|described|documented|detailed|listed|shown above|below|later"),
    /** A block that announces a break among ordinary changelog entries. */
    ALERT("breaking", "action required", "backward|backwards incompatible", "upgrade note|notes"),

    BEFORE(
            "before|prior ..4 upgrad*|updat*|start|starting|restart|restarting|install*|deploy*",
            "pre upgrade",
            "in advance"),
    BEFORE_START("before|prior ..2 start|starting"),
    BETWEEN("while ..3 stopped|down|offline|upgrading", "during ..1 upgrade", "after ..1 stopping"),
    AFTER(
            "after ..3 upgrade|upgrading",
            "after|once ..5 upgraded",
            "following|once the upgrade",
            "after the update",
            "after|once ..1 updating|update|upgrade to",
            "after ..2 start|starting|restart|restarting",
            "when ..4 upgrade ..2 complete*|finished|done",
            "once|after|when all|every ..3 run|runs|running",
            "post upgrade"),
    /** The upgrade that it speaks of is not the product's. */
    PLATFORM_UPGRADE("after ..2 upgrade|upgrading ..1 " + Lexicon.PLATFORMS),

    PLATFORM(Lexicon.PLATFORMS),
    BACKEND("backend|backends|driver|drivers|engine|engines|adapter|adapters|storage", "back end|ends"),
    PROGRAM(
            "binary|binaries|executable|executables|program|programs|script|scripts|daemon|tool|utility",
            "systemd|service unit|service|file",
            "` service|unit|package",
            "service|unit|package `"),
    SETTING("configuration|configurations|config|setting|settings|option|options|parameter|parameters|variable"
            + "|variables|flag|flags|property|properties|directive|directives"),
    FEATURE("feature|features|functionality|module|modules|plugin|plugins|command|commands|component|components"
            + "|directory|file|files|authentication"),
    PROXY("nginx|apache|haproxy|caddy|traefik|proxy|balancer", "web server"),
    NETWORK("dns|subdomain|subdomains|firewall", "open|opened ..3 port|ports", "port|ports ..4 open|opened|reachable"),
    SCHEMA("sql|schema|schemas|table|tables|column|columns|index|indexes|query|queries|statements"),
    /** It concerns developers who use the product's interfaces. */
    INTERFACE("api|apis|endpoint|endpoints|hook|hooks|callback|callbacks|sdk|metric|metrics|function|functions");

    private final String patterns;

    Signal(String... patterns) {
        this.patterns = String.join("\n", patterns);
    }

    List<String> patterns() {
        return patterns.lines().toList();
    }
}
