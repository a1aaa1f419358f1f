package dev.rota.contract.loader;

import java.io.IOException;
import java.nio.file.Path;

/** A test fixture: the Redis recipe on the primary 192.0.2.1 of three hosts. Every program is a mock, and records its call in {@code calls}. */
final class RedisMocks {
    private RedisMocks() {}

    /** {@code answers} are branches of a shell's {@code case} on "HOST:PORT WORDS" or "trial WORDS", which precede the usual ones. */
    static RecipeRun primary(Path top, String answers) throws IOException {
        RecipeRun redis = new RecipeRun("redis", top).with("node.name", "192.0.2.1");
        String common = Recipes.resource("redis/common.sh").replace("=/etc/$product/", "=" + top + "/");
        redis.with("script.common", redis.text("common", common).toString());
        redis.text("redis.conf", "bind 192.0.2.1\n");
        redis.text("sentinel.conf", """
                bind 192.0.2.1
                sentinel monitor shop 192.0.2.1 6379 2
                sentinel known-replica shop 192.0.2.2 6379
                sentinel known-sentinel shop 192.0.2.2 26379 b
                sentinel known-sentinel shop 192.0.2.3 26379 c
                """);
        redis.program("id", "echo 1000");
        redis.program("unshare", "echo Ready to accept connections; exec sleep 10");
        redis.program("systemctl", """
                echo "systemctl $*" >>'%s/calls'
                case $* in *StartTimestamp*) echo tomorrow ;; esac""".formatted(top));
        redis.program("redis-cli", """
                cd '%s'
                say() { printf '%%s\\n' "$@"; }
                case $3 in -s) at=trial; shift 4 ;; -h) at=$4:$6; shift 6 ;; esac
                echo "$at $*" >>calls
                case "$at $*" in
                %s
                  *' acl dryrun '*) say OK ;;
                  *' acl list') say 'user default on' ;;
                  *' config get appendonly') say appendonly no ;;
                  *' config get dbfilename') say dbfilename dump.rdb ;;
                  *' config get appenddirname') say appenddirname appendonlydir ;;
                  *' config get appendfilename') say appendfilename appendonly.aof ;;
                  *' config get save') say save '3600 1' ;;
                  *' config get '*) say maxmemory 0 ;;
                  *' info sentinel') say sentinel_tilt:0 ;;
                  192.0.2.1:*' info '*) say redis_version:8.0.2 run_id:a role:master master_repl_offset:9 ;;
                  *' info '*) say redis_version:8.0.2 run_id:b master_link_status:up master_host:192.0.2.1 master_repl_offset:9 ;;
                  *' sentinel replicas shop') say ip 192.0.2.2 flags slave slave-priority 100 ;;
                  *' sentinel master shop') say flags master quorum 2 ;;
                  *' get-master-addr-by-name shop') say 192.0.2.1 6379 ;;
                esac""".formatted(top, answers));
        return redis;
    }
}
