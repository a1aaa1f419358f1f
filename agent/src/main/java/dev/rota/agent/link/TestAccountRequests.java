package dev.rota.agent.link;

import dev.rota.agent.action.account.AccountNames;
import dev.rota.agent.action.account.StoredAccount;
import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.ChangeTestAccount;
import dev.rota.wire.agent.v1.TestAccountResult;
import java.io.IOException;
import java.time.Duration;

/** Answers the coordinator's requests about test accounts, one at a time. */
public final class TestAccountRequests {
    private static final Duration DISCOVERY_WAIT = Duration.ofSeconds(4);
    private static final int MAX_ERROR = 2_000;

    private final ContextFactory contexts;
    private final AccountNames names;

    public TestAccountRequests(ContextFactory contexts, AccountNames names) {
        this.contexts = contexts;
        this.names = names;
    }

    /** Also for a request of the local command line. */
    public synchronized TestAccountResult answer(ChangeTestAccount request) throws InterruptedException {
        TestAccountResult.Builder result = TestAccountResult.newBuilder().setRequestId(request.getRequestId());
        var unused = contexts.discover(false, DISCOVERY_WAIT);
        TestAccount account = new TestAccount(contexts::observation);
        try {
            String node = request.getRemove();
            if (!node.isEmpty()) {
                account.remove(names.of(node), node.equals(contexts.node())).ifPresent(result::setAccount);
            } else if (TestAccount.isWanted(
                            contexts.recipe(), contexts.parameters().configured())
                    && !TestAccount.isExempt(contexts.observation())) {
                account.create(names.of(contexts.node()));
                StoredAccount.read(contexts.places()).map(StoredAccount::name).ifPresent(result::setAccount);
            } else if (contexts.recipe().monitoring().testAccount().isEmpty()) {
                result.setError("the recipe " + contexts.recipe().name() + " on this node has no test account");
            }
        } catch (ActionFailure | IOException | IllegalArgumentException e) {
            result.setError(Text.shorten(KnownSecrets.redactor().text(String.valueOf(e.getMessage())), MAX_ERROR));
        }
        return result.build();
    }
}
