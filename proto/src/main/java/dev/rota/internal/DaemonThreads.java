package dev.rota.internal;

import java.util.concurrent.ThreadFactory;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** A thread that has not been started. */
    public static Thread thread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    public static void start(String name, Runnable work) {
        thread(name, work).start();
    }

    public static ThreadFactory factory(String name) {
        return work -> thread(name, work);
    }
}
