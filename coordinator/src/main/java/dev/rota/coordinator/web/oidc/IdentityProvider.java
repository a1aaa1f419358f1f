package dev.rota.coordinator.web.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.oauth2.sdk.ParseException;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.config.ProviderSettings;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.console.Person;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a sign-in at the configured provider into an operator. Thread-safe. */
public final class IdentityProvider {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityProvider.class);

    /** A provider that hangs must not occupy the threads that serve the other sessions. */
    private final Semaphore calls = new Semaphore(4);

    private final ProxySettings proxies;
    private volatile Optional<ProviderSettings> settings;

    public IdentityProvider(Optional<ProviderSettings> settings, ProxySettings proxies) {
        this.proxies = proxies;
        this.settings = settings;
    }

    /** Applies to later sign-ins, and makes {@link AccountRenewals} ask about everyone who has signed in. */
    public void configure(Optional<ProviderSettings> reloaded) {
        settings = reloaded;
    }

    Optional<ProviderSettings> settings() {
        return settings;
    }

    public boolean configured() {
        return settings.isPresent();
    }

    /** The address at which the person signs in. */
    public URI begin(SignInAttempt attempt) throws Refusal {
        return call(client -> client.authorization(attempt));
    }

    /** Verifies the provider's answer, whose parameters are empty if absent. */
    public Person finish(SignInAttempt attempt, UnaryOperator<String> parameters) throws Refusal {
        if (!attempt.hasState(parameters.apply("state"))) {
            throw denied("this sign-in has expired, or began in another browser");
        }
        String code = parameters.apply("code");
        if (code.isBlank()) {
            throw denied("the identity provider did not sign you in"
                    + (parameters.apply("error").matches("[a-z_]{1,40}") ? ": " + parameters.apply("error") : ""));
        }
        String issuer = parameters.apply("iss");
        return call(client -> {
            if (!issuer.isEmpty() && !issuer.equals(client.settings().issuer().toString())) {
                throw new BadJOSEException("the answer comes from another issuer");
            }
            Person person = person(client.settings(), client.signIn(attempt, code));
            if (person.refreshToken().isEmpty()) {
                LOG.warn(
                        "the identity provider issued no refresh token, so the rights of {} end after {} minutes; allow refresh tokens and the scope offline_access",
                        person.name(),
                        Account.VALIDITY.toMinutes());
            }
            return person;
        });
    }

    /** Asks the provider about a user again. Empty if it no longer vouches for them; a refusal if it has not said. */
    Optional<Person> renew(Account account, Consumer<String> rotated) throws Refusal {
        if (settings.filter(current -> current.issuer().toString().equals(account.issuer()))
                .isEmpty()) {
            return Optional.empty();
        }
        return call(client -> {
            if (!client.settings().issuer().toString().equals(account.issuer())) {
                throw new BadJOSEException("the issuer has just changed");
            }
            try {
                return Optional.of(
                        person(client.settings(), client.renew(account.subject(), account.refreshToken(), rotated)));
            } catch (ProviderClient.GrantRefusedException e) {
                LOG.info("the rights of {} have ended: {}", account.name(), printable(e.getMessage()));
                return Optional.empty();
            }
        });
    }

    private static Person person(ProviderSettings settings, ProviderClient.Answer answer) throws BadJOSEException {
        Map<String, Object> claims = answer.claims();
        if (!(claims.get(settings.nameClaim()) instanceof String name
                && ProviderNames.claimable(ProviderNames.PREFIX + name))) {
            throw new BadJOSEException(
                    "the claim " + settings.nameClaim() + " is missing, or is no user name or email address");
        }
        // People can often enter any address themselves.
        if (settings.nameClaim().equals("email")
                && !String.valueOf(claims.get("email_verified")).equals("true")) {
            throw new BadJOSEException("the provider has not verified the email address");
        }
        Object claimed = claims.getOrDefault(settings.groupsClaim(), List.of());
        Collection<?> groups = claimed instanceof Collection<?> list ? list : List.of(String.valueOf(claimed));
        List<RoleGrant> grants = settings.groups().entrySet().stream()
                .filter(group -> groups.contains(group.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (grants.isEmpty()) {
            LOG.info("no group of {} has a role; the claim {} has {}", name, settings.groupsClaim(), printable(groups));
        }
        return new Person(
                settings.issuer().toString(),
                String.valueOf(claims.get("sub")),
                ProviderNames.PREFIX + name,
                RoleGrant.highest(grants),
                answer.refreshToken());
    }

    private interface Call<T> {
        T with(ProviderClient client) throws IOException, ParseException, BadJOSEException, JOSEException;
    }

    private <T> T call(Call<T> call) throws Refusal {
        ProviderSettings current =
                settings.orElseThrow(() -> new Refusal(Refusal.Kind.NOT_FOUND, "no identity provider is configured"));
        if (!calls.tryAcquire()) {
            throw new Refusal(Refusal.Kind.UNAVAILABLE, "too many sign-ins are waiting for the identity provider");
        }
        try {
            return call.with(new ProviderClient(current, proxies));
        } catch (BadJOSEException | JOSEException e) {
            Refusal refusal = denied("the identity provider's answer was not accepted: " + printable(e.getMessage()));
            refusal.initCause(e);
            throw refusal;
        } catch (IOException | ParseException e) {
            LOG.warn("the identity provider {} cannot be used: {}", current.issuer(), printable(e));
            Refusal refusal = new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "the identity provider cannot be used; the coordinator's log has the cause");
            refusal.initCause(e);
            throw refusal;
        } finally {
            calls.release();
        }
    }

    private static String printable(@Nullable Object text) {
        return Text.shorten(String.valueOf(text).replaceAll("\\p{Cntrl}", " "), 500);
    }

    private static Refusal denied(String why) {
        return new Refusal(Refusal.Kind.DENIED, why);
    }
}
