package dev.rota.agent.action.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailureLineTest {
    @Test
    void prefersTheLastLineThatLooksLikeAnError() {
        assertThat(FailureLine.of("ERROR first\nFATAL port 80 is taken\nshutting down\n"))
                .contains("FATAL port 80 is taken");
    }

    @Test
    void fallsBackToTheLastLine() {
        assertThat(FailureLine.of("0 errors\r\n  bye \r\n\n")).contains("bye");
        assertThat(FailureLine.of(" \n\n")).isEmpty();
    }

    @Test
    void skipsStackFrames() {
        assertThat(FailureLine.of("""
                        java.lang.IllegalStateException: startup
                        Caused by: java.net.BindException: port 80
                            at shop.Log.error(Log.java:1)
                            ... 3 more
                        bye
                        """)).contains("Caused by: java.net.BindException: port 80");
    }

    @Test
    void dropsColorsAndTheErrorLabel() {
        assertThat(FailureLine.of("\033[31merror:\033[0m no\tquorum\nbye")).contains("no quorum");
    }

    @Test
    void dropsTheWrappersPositionButNotThatOfAProductsScript() {
        assertThat(FailureLine.of("rota-job: 12: exec: /opt/shopd: Exec format error"))
                .contains("Exec format error");
        assertThat(FailureLine.of("rota-job: line 12: /opt/shopd: cannot execute binary file: Exec format error"))
                .contains("Exec format error");
        assertThat(FailureLine.of("rota-job: 12: exec: /opt/shopd: not found")).contains("/opt/shopd: not found");
        assertThat(FailureLine.of("start.sh: 3: /opt/java: Exec format error"))
                .contains("start.sh: 3: /opt/java: Exec format error");
    }

    @Test
    void keepsBothEndsOfALongLine() {
        assertThat(FailureLine.of("cannot dump " + "x".repeat(5000) + "; retry").orElseThrow())
                .hasSizeLessThanOrEqualTo(FailureLine.MAX_LENGTH)
                .startsWith("cannot dump ")
                .endsWith("; retry");
    }
}
