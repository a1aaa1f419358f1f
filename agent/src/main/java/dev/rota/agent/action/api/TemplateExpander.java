package dev.rota.agent.action.api;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.template.Substitution;
import dev.rota.contract.template.Template;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Expands recipe templates. Expansion throws an {@code IllegalArgumentException} that names any missing value. */
public final class TemplateExpander implements Substitution {
    private final Map<String, String> values;

    public TemplateExpander(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    /** Whether the named value is defined and empty. */
    public boolean isEmpty(String name) {
        return "".equals(values.get(name));
    }

    public Map<String, String> asMap() {
        return values;
    }

    /** Whether an action runs with these values. */
    public boolean applies(ActionSpec action) {
        return action.appliesTo(values);
    }

    @Override
    public String text(String template) {
        return Template.expand(template, values);
    }

    @Override
    public String pattern(String template) {
        return Template.expandPattern(template, values);
    }

    /** Expands a query's source, but not its pattern. */
    public Work source(Query query) {
        return work(query.source());
    }

    public Work work(Work work) {
        return work.expand(this);
    }

    public Condition condition(Condition condition) {
        return expand(condition, this);
    }

    private static Condition expand(Condition condition, Substitution values) {
        if (condition instanceof Condition.CommandAnswers c) {
            return new Condition.CommandAnswers(c.run().expand(values));
        }
        if (condition instanceof Condition.HttpAnswers c) {
            return new Condition.HttpAnswers(c.http().expand(values));
        }
        if (condition instanceof Condition.TcpPort c) {
            return new Condition.TcpPort(values.text(c.address()), c.open());
        }
        if (condition instanceof Condition.FileThere c) {
            return new Condition.FileThere(values.text(c.path()), c.exists());
        }
        if (condition instanceof Condition.MemberListed c) {
            return new Condition.MemberListed(values.text(c.member()), c.listed());
        }
        if (condition instanceof Condition.ProcessRuns c) {
            return new Condition.ProcessRuns(
                    values.text(c.pidFile()), c.commandLine().map(values::pattern), c.runs());
        }
        if (condition instanceof Condition.LinkPoints c) {
            return new Condition.LinkPoints(values.text(c.link()), values.text(c.target()));
        }
        if (condition instanceof Condition.VersionRuns c) {
            return new Condition.VersionRuns(values.text(c.version()));
        }
        if (condition instanceof Condition.BackupFits c) {
            return new Condition.BackupFits(c.paths().stream().map(values::text).toList());
        }
        if (condition instanceof Condition.DiskFree c) {
            return new Condition.DiskFree(values.text(c.path()), c.bytes());
        }
        throw new IllegalStateException("no expansion for " + condition.getClass());
    }

    public List<Condition> conditions(List<Condition> conditions) {
        return conditions.stream().map(this::condition).toList();
    }

    /** Whether any action of the phase, undo actions and conditions included, refers to the named value. */
    public static boolean uses(PhaseSpec phase, String name) {
        NameCollector collector = new NameCollector();
        Stream.concat(phase.actions().stream(), phase.undo().stream()).forEach(action -> {
            collector.text(action.title());
            action.work().expand(collector);
            Stream.of(action.unless(), action.until(), action.alive())
                    .flatMap(List::stream)
                    .forEach(condition -> expand(condition, collector));
        });
        return collector.names.contains(name);
    }

    /** Whether the condition refers to the named value. */
    public static boolean uses(Condition condition, String name) {
        NameCollector collector = new NameCollector();
        expand(condition, collector);
        return collector.names.contains(name);
    }

    private static final class NameCollector implements Substitution {
        private final Set<String> names = new TreeSet<>();

        @Override
        public String text(String template) {
            names.addAll(Template.names(template));
            return template;
        }

        @Override
        public String pattern(String template) {
            return text(template);
        }
    }
}
