package dev.rota.agent.action;

import dev.rota.contract.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Work in full, for a person who wants to know what would be done; its values are put in. */
final class WorkText {
    private static final String PLAIN = "[A-Za-z0-9_@%+=:,./-]+";

    private WorkText() {}

    /** The work on its first line, what belongs to it on the others. */
    static List<String> lines(Work work) {
        if (work instanceof Work.Run w) {
            return run(w);
        }
        if (work instanceof Work.Http w) {
            return http(w);
        }
        if (work instanceof Work.Unpack w) {
            return List.of("unpack " + w.from(), "to " + w.to());
        }
        if (work instanceof Work.Link w) {
            return List.of("link " + w.link(), "to " + w.target());
        }
        if (work instanceof Work.Copy w) {
            return List.of("copy " + w.from(), "to " + w.to());
        }
        if (work instanceof Work.Archive w) {
            return List.of("archive " + String.join(" ", w.paths()), "to " + w.to());
        }
        if (work instanceof Work.Restore w) {
            return List.of("restore " + w.from(), "to " + w.to());
        }
        if (work instanceof Work.Remove w) {
            String paths = "remove " + String.join(" ", w.paths());
            return w.keep() == 0 ? List.of(paths) : List.of(paths, "the newest " + w.keep() + " entries stay");
        }
        if (work instanceof Work.Haproxy w) {
            return List.of(w.describe(), "through " + HaproxyStatisticsPage.redacted(w.socket()));
        }
        if (work instanceof Work.Packages w && w.to().isPresent()) {
            return List.of(w.describe(), "extract to " + w.to().get());
        }
        if (work instanceof Work.Nginx w) {
            return List.of(w.describe(), "by " + w.file() + ", then " + command(w.program()) + " -t and -s reload");
        }
        return work instanceof Work.Service w ? service(w) : List.of(work.describe());
    }

    private static List<String> run(Work.Run w) {
        List<String> lines = new ArrayList<>(List.of("run " + command(w.command())));
        lines.addAll(variables("with", w.environment()));
        w.directory().ifPresent(directory -> lines.add("in " + directory));
        w.stdin().ifPresent(text -> lines.add("reads " + quoted(text)));
        if (!w.exit().equals(List.of(0))) {
            lines.add(w.exit().isEmpty() ? "any exit code is good" : "good exit codes: " + numbers(w.exit()));
        }
        lines.addAll(answers(w.expect(), w.reject()));
        return lines;
    }

    private static List<String> http(Work.Http w) {
        List<String> lines = new ArrayList<>(List.of("http " + w.method() + " " + w.url()));
        // a header may hold a password, which belongs on no screen
        w.headers().keySet().forEach(name -> lines.add("with header " + name));
        w.body().ifPresent(body -> lines.add("sends " + quoted(body)));
        if (!w.status().isEmpty()) {
            lines.add("good answers: " + numbers(w.status()));
        }
        lines.addAll(answers(w.expect(), w.reject()));
        return lines;
    }

    private static List<String> service(Work.Service w) {
        String verb = String.valueOf(w.verb()).toLowerCase(Locale.ROOT);
        if (!w.unit().isEmpty()) {
            return List.of("run systemctl " + verb + " -- " + w.unit());
        }
        String file = "process id file " + w.pidFile().orElse("");
        return w.command().isEmpty()
                ? List.of("end the process of " + w.pidFile().orElse("") + " with TERM, near the deadline with KILL")
                : List.of("start " + command(w.command()), file);
    }

    private static List<String> answers(List<String> expect, List<String> reject) {
        List<String> lines = new ArrayList<>();
        expect.forEach(pattern -> lines.add("must say " + Expectations.readable(pattern)));
        reject.forEach(pattern -> lines.add("must not say " + Expectations.readable(pattern)));
        return lines;
    }

    private static List<String> variables(String word, Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(e -> word + " " + e.getKey() + "=" + quoted(e.getValue()))
                .toList();
    }

    private static String numbers(List<Integer> numbers) {
        return String.join(", ", numbers.stream().map(String::valueOf).toList());
    }

    private static String command(List<String> words) {
        return String.join(" ", words.stream().map(WorkText::quoted).toList());
    }

    /** As a shell would need it to be written. */
    private static String quoted(String word) {
        return word.matches(PLAIN) ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
