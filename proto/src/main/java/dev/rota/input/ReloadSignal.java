package dev.rota.input;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Turns SIGHUP, which would end the JVM, into a request to reload. SIGUSR1 does the same, because a JVM that was started with SIGHUP
 * ignored, as by nohup, never receives that. Thread-safe.
 */
public final class ReloadSignal {
    private final Semaphore requests = new Semaphore(0);
    private String warning = "";

    private ReloadSignal() {}

    /** Handles the signals from now on. Requests are kept until {@link #await} is called. */
    public static ReloadSignal install() {
        ReloadSignal signal = new ReloadSignal();
        try {
            boolean unusedIgnored = signal.handle("USR1");
            if (signal.handle("HUP")) {
                signal.warning = "SIGHUP was ignored when this process started (nohup does that);"
                        + " send SIGUSR1 to reload the configuration";
            }
        } catch (ReflectiveOperationException e) {
            signal.warning = "this Java cannot handle SIGHUP, so the configuration cannot be reloaded: "
                    + Objects.requireNonNullElse(e.getCause(), e);
        }
        return signal;
    }

    /** Returns whether the signal was ignored. Uses reflection because javac's warning about sun.misc cannot be suppressed. */
    private boolean handle(String name) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        MethodHandle release = MethodHandles.publicLookup()
                .findVirtual(Semaphore.class, "release", MethodType.methodType(void.class))
                .bindTo(requests);
        Object previous = signal.getMethod("handle", signal, handler)
                .invoke(
                        null,
                        signal.getConstructor(String.class).newInstance(name),
                        MethodHandleProxies.asInterfaceInstance(
                                handler, MethodHandles.dropArguments(release, 0, signal)));
        return handler.getField("SIG_IGN").get(null).equals(previous);
    }

    /** Why SIGHUP will not reload, for the log. */
    public Optional<String> warning() {
        return Optional.of(warning).filter(text -> !text.isEmpty());
    }

    /** Waits for a request. Signals that arrived since the last call count as one. */
    public void await() throws InterruptedException {
        requests.acquire();
        requests.drainPermits();
    }
}
