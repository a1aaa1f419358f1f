package dev.rota.agent.action.account;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * What an agent remembers of its test account, in a file that only the agent can read.
 *
 * @param parameters the recipe's parameters that turn the login test on
 */
public record StoredAccount(String name, String password, Map<String, String> parameters) {
    private static final String NAME = "account.name";
    private static final String PASSWORD = "account.password";

    /** Empty if the node has no test account. */
    public static Optional<StoredAccount> read(DataLayout places) throws IOException {
        Properties stored = new Properties();
        stored.load(new StringReader(DurableFiles.readText(places.testAccount()).orElse("")));
        Map<String, String> values = new TreeMap<>();
        stored.forEach((key, value) -> values.put(key.toString(), value.toString()));
        String name = values.remove(NAME);
        String password = values.remove(PASSWORD);
        return name == null || password == null
                ? Optional.empty()
                : Optional.of(new StoredAccount(name, password, values));
    }

    void write(DataLayout places) throws IOException {
        Properties stored = new Properties();
        stored.putAll(parameters);
        stored.put(NAME, name);
        stored.put(PASSWORD, password);
        StringWriter text = new StringWriter();
        stored.store(text, "The test account of this node");
        DurableFiles.write(places.testAccount(), text.toString());
    }

    @Override
    public String toString() {
        return name;
    }
}
