package dev.rota.load.api;

/**
 * One API call and its expected response.
 *
 * @param json the arguments
 * @param answer the expected body
 * @param accepted runs after the expected response
 * @param doubtful runs after a missing or different response, when the call's effect is unknown
 */
public record ApiCall(String path, String json, String answer, Runnable accepted, Runnable doubtful) {
    /** A read-only call. */
    public static ApiCall question(String path, String json, String answer) {
        return new ApiCall(path, json, answer, () -> {}, () -> {});
    }
}
