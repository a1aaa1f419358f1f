package dev.rota.coordinator.web;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Frame;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A request of a signed-in operator. */
final class Visit {
    private final Exchange exchange;
    private final Identity.Operator operator;
    private final ConsoleServices services;

    Visit(Exchange exchange, Identity.Operator operator, ConsoleServices services) {
        this.exchange = exchange;
        this.operator = operator;
        this.services = services;
    }

    Identity.Operator operator() {
        return operator;
    }

    boolean isAdmin() {
        return operator.role().includes(Role.ADMIN);
    }

    String text(String name) {
        return exchange.text(name);
    }

    String field(String name) {
        return exchange.field(name);
    }

    /** A whole number that is not negative; 0 if absent. */
    int number(String name) throws Refusal {
        String text = field(name);
        if (!text.matches("\\d{0,9}")) {
            throw Requests.usage(name + " must be a whole number, found '" + text + "'");
        }
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    /** A segment of the path, counted from 0. */
    String segment(int index) {
        return exchange.path().split("/", -1)[index + 1];
    }

    <Q, A> A read(BiFunction<Identity, Q, CompletableFuture<A>> method, Q request) throws Refusal {
        return Exchange.await(method.apply(operator, request));
    }

    <A> A read(Function<Identity, CompletableFuture<A>> method) throws Refusal {
        return Exchange.await(method.apply(operator));
    }

    /** Calls a method that changes something. The service checks the role. */
    <Q extends Message, A> A change(String name, BiFunction<Identity, Q, CompletableFuture<A>> method, Q request)
            throws Refusal {
        return exchange.audited(Optional.of(operator), name, request, () -> read(method, request));
    }

    static String requestId() {
        return UUID.randomUUID().toString();
    }

    /** Refuses a form that does not come from a page of this session. */
    void requireCsrfToken() throws Refusal {
        if (!MessageDigest.isEqual(
                field("csrf").getBytes(StandardCharsets.UTF_8), csrfToken().getBytes(StandardCharsets.UTF_8))) {
            throw exchange.denied(
                    Optional.of(operator),
                    "SubmitForm",
                    "the form does not belong to this session; load the page again");
        }
    }

    /** Refuses a form whose subject was created at another time than the one that its page showed. */
    void requireSeen(String subject, Optional<Timestamp> created) throws Refusal {
        if (created.isPresent() && !hasSeen(created.get())) {
            throw new Refusal(
                    Refusal.Kind.REFUSED, subject + " has changed since this page was shown, so nothing was done");
        }
    }

    boolean hasSeen(Timestamp created) {
        return Action.seen(created).equals(field("seen"));
    }

    private String csrfToken() {
        return Digest.sha256("csrf " + exchange.cookie());
    }

    Reply page(String template, Map<String, Object> values) {
        CoordinatorMembers members = services.members();
        Map<String, String> others = members.consoles();
        others.remove(members.own());
        Map<String, Object> all = new HashMap<>(values);
        all.put(
                "frame",
                new Frame(
                        operator.name(),
                        operator.grant().label(),
                        operator.role().includes(Role.OPERATOR),
                        operator.grant().limited(),
                        csrfToken(),
                        members.own(),
                        others,
                        exchange.method().equals("POST") ? "/" : exchange.target(),
                        services.clock().now()));
        return Reply.page(Templates.render(template, all));
    }
}
