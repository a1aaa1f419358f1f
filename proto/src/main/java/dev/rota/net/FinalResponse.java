package dev.rota.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the response that follows an interim one, such as 103 Early Hints. Java 17 returns it unparsed, as the interim one's body. */
final class FinalResponse {
    private static final Pattern HEAD = Pattern.compile("(?ms)^HTTP/1\\.\\d ([2-5]\\d\\d)(.*?)\\r?\\n\\r?\\n");
    private static final Pattern FIELD = Pattern.compile("\\n([^:\\s]+):([^\\r\\n]*)");
    private static final Pattern CHUNK = Pattern.compile("(?:\\r?\\n)?(\\p{XDigit}{1,15}+)[^\\n]*\\n");

    private FinalResponse() {}

    /** {@code bytes} is all that followed the interim response, or its beginning if {@code truncated}. */
    static HttpCall.Response parse(byte[] bytes, boolean truncated) throws IOException {
        String text = new String(bytes, ISO_8859_1);
        Matcher head = HEAD.matcher(text);
        if (!head.find()) {
            throw new IOException("no final response followed an interim one");
        }
        int status = Integer.parseInt(head.group(1));
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        FIELD.matcher(head.group(2))
                .results()
                .forEach(f -> headers.put(f.group(1), f.group(2).strip()));
        String body = text.substring(head.end());
        if (headers.containsKey("Transfer-Encoding") && status != 204) {
            body = joinChunks(body, truncated);
        }
        return HttpCall.response(status, headers, body.getBytes(ISO_8859_1), truncated);
    }

    private static String joinChunks(String chunks, boolean truncated) throws IOException {
        StringBuilder body = new StringBuilder();
        Matcher chunk = CHUNK.matcher(chunks);
        while (chunk.lookingAt()) {
            long size = Long.parseLong(chunk.group(1), 16);
            if (size == 0) {
                return body.toString();
            }
            int end = (int) Math.min(chunk.end() + size, chunks.length());
            body.append(chunks, chunk.end(), end);
            chunk.region(end, chunks.length());
        }
        if (!truncated) {
            throw new IOException("the response ended before its last chunk");
        }
        return body.toString();
    }
}
