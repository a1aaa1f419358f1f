package dev.rota.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Map;
import java.util.TreeMap;

/** Extended attributes as the pax records of GNU tar's {@code --xattrs}. Names and values have one character for each byte. */
public final class PaxAttributes {
    private static final String PREFIX = "SCHILY.xattr.";

    private PaxAttributes() {}

    /** One {@code LENGTH KEY=VALUE} line for each attribute. The length counts its own digits. */
    public static byte[] records(Map<String, String> attributes) {
        StringBuilder records = new StringBuilder();
        attributes.forEach((name, value) -> {
            String rest = " " + PREFIX + name.replace("%", "%25").replace("=", "%3D") + "=" + value + "\n";
            int length = rest.length() + digits(rest.length() + digits(rest.length()));
            records.append(length).append(rest);
        });
        return records.toString().getBytes(ISO_8859_1);
    }

    private static int digits(int number) {
        return Integer.toString(number).length();
    }

    /** The attributes among the values of a pax header. */
    static Map<String, String> in(Map<String, String> pax) {
        Map<String, String> attributes = new TreeMap<>();
        pax.forEach((key, value) -> {
            if (key.startsWith(PREFIX)) {
                attributes.put(
                        key.substring(PREFIX.length()).replace("%3D", "=").replace("%25", "%"), value);
            }
        });
        return attributes;
    }
}
