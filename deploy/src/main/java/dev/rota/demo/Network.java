package dev.rota.demo;

import java.io.IOException;
import java.util.List;

/** The network in which the coordinators run. */
public interface Network {
    /** All coordinators on this machine's loopback address. */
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

    /** The prefix that runs a command in a coordinator's network. */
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
