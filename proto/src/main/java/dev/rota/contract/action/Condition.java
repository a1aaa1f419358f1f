package dev.rota.contract.action;

import java.util.List;
import java.util.Optional;

/** A yes-or-no check without side effects. All strings are templates. */
public sealed interface Condition {
    /** The condition in words, for messages ("members lack n2"). */
    String describe();

    /** Whether it queries the product rather than the host's files and processes. */
    default boolean asksProduct() {
        return false;
    }

    /** A command exits with one of the codes in {@code exit} (any, if empty) and its output matches. */
    record CommandAnswers(Work.Run run) implements Condition {
        @Override
        public String describe() {
            return "command succeeds: " + String.join(" ", run.command());
        }

        @Override
        public boolean asksProduct() {
            return true;
        }
    }

    /** An HTTP request gets the expected response. */
    record HttpAnswers(Work.Http http) implements Condition {
        @Override
        public String describe() {
            return http.method() + " " + http.url() + " succeeds";
        }

        @Override
        public boolean asksProduct() {
            return true;
        }
    }

    /** A TCP port accepts connections, or does not. */
    record TcpPort(String address, boolean open) implements Condition {
        @Override
        public String describe() {
            return address + (open ? " is open" : " is closed");
        }

        @Override
        public boolean asksProduct() {
            return true;
        }
    }

    /** A file or directory exists, or does not. */
    record FileThere(String path, boolean exists) implements Condition {
        @Override
        public String describe() {
            return path + (exists ? " exists" : " does not exist");
        }
    }

    /** The members query of this node has, or lacks, a member. */
    record MemberListed(String member, boolean listed) implements Condition {
        @Override
        public String describe() {
            return (listed ? "members include " : "members do not include ") + member;
        }

        @Override
        public boolean asksProduct() {
            return true;
        }
    }

    /** A process is running, or is not. It is identified by a PID file or a command line pattern. */
    record ProcessRuns(Optional<String> pidFile, Optional<String> commandLine, boolean runs) implements Condition {
        @Override
        public String describe() {
            return "process " + pidFile.or(() -> commandLine).orElse("") + (runs ? " is running" : " is not running");
        }
    }

    /** A symbolic link points at a target. */
    record LinkPoints(String link, String target) implements Condition {
        @Override
        public String describe() {
            return link + " points to " + target;
        }
    }

    /** The running version, as {@code version.detect} finds it, equals this one. */
    record VersionRuns(String version) implements Condition {
        @Override
        public String describe() {
            return "version " + version + " is running";
        }

        @Override
        public boolean asksProduct() {
            return true;
        }
    }

    /** An archive of these paths fits in the backup directory, even uncompressed. Missing paths need no space. */
    record BackupFits(List<String> paths) implements Condition {
        public BackupFits {
            paths = List.copyOf(paths);
        }

        @Override
        public String describe() {
            return "there is room for a backup of " + String.join(", ", paths);
        }
    }

    /** The path's file system has at least this much free space. */
    record DiskFree(String path, long bytes) implements Condition {
        @Override
        public String describe() {
            return bytes + " bytes are free at " + path;
        }
    }
}
