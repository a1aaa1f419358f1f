package dev.rota.demo;

import java.io.IOException;
import java.util.List;

/** Where the coordinators are reached. */
public interface Network {
    /** All on the loopback address of this machine. */
    Network LOOPBACK = new Network() {
        @Override
        public String host(String coordinator) {
            return "127.0.0.1";
        }

        @Override
        public List<String> enter(String coordinator) {
            return List.of();
        }
    };

    /** The address a coordinator listens on. */
    String host(String coordinator);

    /** The words before a command that make it run where that address is. */
    List<String> enter(String coordinator);

    /** The prefix that runs a command where it can reach the coordinators. */
    default List<String> enterAsOperator() {
        return List.of();
    }

    /** Where this JVM reaches a coordinator that listens on that {@code host:port}. */
    default String fromThisJvm(String address) throws IOException {
        return address;
    }
}
