package dev.rota.sample;

import java.io.IOException;

/** Runs tasks that must not block the thread that received a message. */
final class Background {
    private Background() {}

    interface Task {
        void run() throws IOException, InterruptedException, Refused;
    }

    static void run(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | Refused e) {
                        System.err.println("background task failed: " + e.getMessage());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "background");
        thread.setDaemon(true);
        thread.start();
    }
}
