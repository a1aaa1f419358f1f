package dev.rota.coordinator.web.oidc;

import dev.rota.coordinator.config.ProviderSettings;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.service.console.AccountChanges;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the identity provider again about everyone who has a session or a script, on the leader. Confined to the event loop. */
public final class AccountRenewals {
    private static final Logger LOG = LoggerFactory.getLogger(AccountRenewals.class);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    private final IdentityProvider provider;
    private final StateReader state;
    private final Proposer proposer;
    private final CoordinatorMembers members;
    private final Clock clock;
    private final Executor executor;

    /** The latest attempt for each account. */
    private final Map<String, Attempt> attempts = new HashMap<>();

    /** One at a time, so that sign-ins are not kept from the provider. */
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);

    private record Attempt(Optional<ProviderSettings> settings, Instant at) {}

    public AccountRenewals(
            IdentityProvider provider,
            StateReader state,
            Proposer proposer,
            CoordinatorMembers members,
            Clock clock,
            Executor executor) {
        this.provider = provider;
        this.state = state;
        this.proposer = proposer;
        this.members = members;
        this.clock = clock;
        this.executor = executor;
    }

    /** Begins the renewal that is due, if the last one has ended. */
    public void poll() {
        if (!members.leads() || !running.isDone()) {
            return;
        }
        state.get().registry().access().accounts().values().stream()
                .filter(account -> !account.refreshToken().isEmpty() && isDue(account))
                .min(Comparator.comparing(this::lastAttempt))
                .ifPresent(this::begin);
    }

    private Instant lastAttempt(Account account) {
        return Optional.ofNullable(attempts.get(account.name()))
                .map(Attempt::at)
                .orElse(Instant.MIN);
    }

    /** The groups may have changed with a reload, a restart or the leader. */
    private boolean isDue(Account account) {
        Attempt last = attempts.get(account.name());
        if (last == null || !last.settings().equals(provider.settings())) {
            return true;
        }
        return !clock.now().isBefore(account.confirmedAt().plus(Account.RENEWAL))
                && !clock.now().isBefore(last.at().plus(AFTER_FAILURE));
    }

    private void begin(Account account) {
        attempts.put(account.name(), new Attempt(provider.settings(), clock.now()));
        CompletableFuture<UnaryOperator<Registry>> answer = isInUse(state.get(), account.name())
                ? CompletableFuture.supplyAsync(() -> ask(account), executor)
                : CompletableFuture.completedFuture(registry -> AccountChanges.ended(registry, account));
        running = answer.thenCompose(change -> proposer.submit(() -> store(account, change)))
                .whenComplete((stored, failure) -> {
                    if (failure != null) {
                        LOG.warn("the renewal of {} was not stored: {}", account.name(), Futures.reason(failure));
                    }
                });
    }

    private boolean isInUse(CoordinatorState now, String name) {
        return now.registry().console().of(Principal.operator(name)).anyMatch(session -> !session.expired(clock.now()))
                || now.runs().standing().values().stream()
                        .anyMatch(script -> script.by().equals(name))
                || now.runs().unfinished().stream().anyMatch(run -> run.by().equals(name));
    }

    private UnaryOperator<Registry> ask(Account account) {
        AtomicReference<Account> rotated = new AtomicReference<>(account);
        try {
            var person = provider.renew(account, token -> rotated.set(account.withToken(token)));
            return registry -> person.map(current -> AccountChanges.confirmed(
                            registry, current, clock.now().truncatedTo(ChronoUnit.MILLIS)))
                    .orElseGet(() -> AccountChanges.ended(registry, account));
        } catch (Refusal unanswered) {
            LOG.warn("the rights of {} were not renewed: {}", account.name(), unanswered.getMessage());
            Account kept = Objects.requireNonNull(rotated.get());
            return registry -> registry.withAccess(registry.access().with(kept));
        }
    }

    /** A sign-in since the question has the newer answer. */
    private boolean store(Account asked, UnaryOperator<Registry> change) throws Refusal {
        Registry before = state.get().registry();
        Registry after =
                before.access().account(asked.name()).equals(Optional.of(asked)) ? change.apply(before) : before;
        if (!after.equals(before)) {
            var unused = proposer.propose(new Entry.RegistryChanged("", "", after));
        }
        return true;
    }
}
