package dev.rota.cli.app;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.rota.cli.client.NettyClientFactory;
import dev.rota.internal.DaemonThreads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** Initializes what a call to a coordinator needs on a second thread, while the main thread parses the command line. */
final class Preloader implements Runnable {
    /** Commands that need no Netty, or use it without {@link NettyClientFactory} and so would not wait for this thread. */
    private static final Set<String> OTHER_COMMANDS = Set.of("help", "completion", "recipes", "join");

    /** The JDK parses its public CAs in the middle of the first handshake, although it trusts only the identity's CA. */
    private static final String PUBLIC_AUTHORITIES = "sun.security.util.AnchorCertificates";

    private final CountDownLatch libraries;

    private Preloader(boolean remote) {
        libraries = new CountDownLatch(remote ? 1 : 0);
    }

    /** Starts loading if the command line begins with a command that needs it. */
    static Preloader start(String... arguments) {
        boolean remote = arguments.length > 0
                && !arguments[0].startsWith("-")
                && !arguments[0].startsWith("@")
                && !OTHER_COMMANDS.contains(arguments[0])
                && !List.of(arguments).contains("--help");
        Preloader preloader = new Preloader(remote);
        if (remote) {
            DaemonThreads.start("rota-preload", preloader);
        }
        return preloader;
    }

    /**
     * Must be called before Netty is used, because its static initializers are cyclic and two threads could deadlock in them, and
     * before the exit, which could otherwise leave a half-unpacked native library in the temporary directory.
     */
    void awaitLibraries() {
        Uninterruptibles.awaitUninterruptibly(libraries);
    }

    @Override
    public void run() {
        try {
            NettyClientFactory.loadLibraries();
        } finally {
            libraries.countDown();
        }
        try {
            Class.forName(PUBLIC_AUTHORITIES);
        } catch (ClassNotFoundException e) {
            // This JDK has nothing to preload.
        }
    }
}
