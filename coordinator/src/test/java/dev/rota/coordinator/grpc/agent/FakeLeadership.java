package dev.rota.coordinator.grpc.agent;

import dev.rota.coordinator.port.Leadership;
import java.util.List;

/** Leads until the test says otherwise. */
public final class FakeLeadership implements Leadership {
    private volatile String leader = "c1";
    private volatile String address = "";

    /** From now on another one leads; empty: nobody. */
    void lose(String name, String at) {
        leader = name;
        address = at;
    }

    @Override
    public String own() {
        return "c1";
    }

    @Override
    public List<String> addresses() {
        return List.of();
    }

    @Override
    public boolean leads() {
        return leader.equals("c1");
    }

    @Override
    public String leaderName() {
        return leader;
    }

    @Override
    public String leaderAddress() {
        return address;
    }
}
