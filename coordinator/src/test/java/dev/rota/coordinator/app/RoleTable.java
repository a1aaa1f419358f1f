package dev.rota.coordinator.app;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Who may make each RPC. A new RPC needs a row here. */
final class RoleTable {
    /**
     * Who is admitted with an empty request: viewer, operator, admin, agent, coordinator, no certificate. Enroll is open to all, and then checks its token.
     *
     * <p>Then the scope: a role that is limited to clusters may make the call for its {@code own} clusters, or never because it needs {@code all}, or always because {@code any} answer is filtered. Last,
     * whether an admitted call is in the audit log.
     */
    static final String ROWS = """
    AccessControl/CreateToken        - - x - - -  all  audited
    AccessControl/DeleteToken        - - x - - -  all  audited
    AccessControl/ListIdentities     x x x - - -  all
    AccessControl/ListTokens         - - x - - -  all
    AccessControl/RevokeIdentity     - - x - - -  all  audited
    AgentLink/Connect                - - - x - -  -
    AgentLink/FetchArtifact          - - - x x -  -
    AgentLink/Identify               - - - x - -  -
    NodeReturn/BringBack             - - - x - -  -    audited
    Audit/ListAuditEvents            x x x - - -  own
    AuthoritySharing/GetAuthorityKey - - - - x -  -
    Enrollment/Enroll                x x x x x x  any  audited
    Enrollment/GetAuthority          x x x x x x  any
    NodeInventory/AddNode            - - x - - -  all  audited
    NodeInventory/ChangeTestAccounts - - x - - -  own  audited
    NodeInventory/RemoveNode         - - x - - -  all  audited
    NodeInventory/ReplaceNode        - - x - - -  all  audited
    Operator/AcceptNodes             - x x - - -  own  audited
    NotesReviews/GetReview           x x x - - -  own
    NotesReviews/RecordReview        - x x - - -  own  audited
    Operator/AddCoordinator          - - x - - -  all  audited
    Operator/AddFreeze               - x x - - -  own  audited
    Operator/AddRelease              - x x - - -  own  audited
    Operator/AddWindow               - x x - - -  own  audited
    Operator/AdoptRecipe             - - x - - -  own  audited
    Operator/ApplyPlan               - x x - - -  own  audited
    Operator/ControlRollout          - x x - - -  own  audited
    Operator/ControlRun              - x x - - -  own  audited
    Operator/ControlStandingScript   - x x - - -  own  audited
    Operator/CreatePlan              - x x - - -  own  audited
    Operator/Diagnose                x x x - - -  own
    Operator/AcceptData              - x x - - -  own  audited
    Operator/DiscardReplacedData     - x x - - -  own  audited
    Operator/MergeReplacedData       - x x - - -  own  audited
    Operator/Explain                 x x x - - -  own
    Operator/FinalizeRollout         - x x - - -  own  audited
    Operator/GetCalendar             x x x - - -  any
    Operator/GetPlan                 x x x - - -  own
    Operator/GetRecovery             x x x - - -  own
    Operator/GetRelease              x x x - - -  own
    Operator/GetRollout              x x x - - -  own
    Operator/GetRun                  x x x - - -  own
    Operator/GetStatus               x x x - - -  any
    Operator/HoldAll                 - x x - - -  all  audited
    Operator/ImportCalendar          - x x - - -  all  audited
    Operator/ImportNotes             - x x - - -  own  audited
    Operator/ListBackups             x x x - - -  own
    Operator/ListCoordinators        x x x - - -  any
    Operator/ListModules             x x x - - -  own
    Operator/ListNodes               x x x - - -  own
    Operator/ListNotifications       x x x - - -  all
    Operator/ListReleases            x x x - - -  own
    Operator/ListRollouts            x x x - - -  own
    Operator/ListRuns                x x x - - -  any
    Operator/PreviewWindows          x x x - - -  own
    Operator/ReadLogs                x x x - - -  own
    Operator/ReleaseAll              - x x - - -  all  audited
    Operator/RemoveCoordinator       - - x - - -  all  audited
    Operator/RemoveFreeze            - x x - - -  own  audited
    Operator/RemoveRelease           - x x - - -  own  audited
    Operator/RemoveWindow            - x x - - -  own  audited
    Operator/Repair                  - x x - - -  own  audited
    Operator/RunScript               - x x - - -  own  audited
    Operator/StepDown                - - x - - -  all  audited
    Operator/TestNotification        - x x - - -  all  audited
    Operator/UploadModules           - x x - - -  own  audited
    Operator/WatchRollout            x x x - - -  own
    Operator/WatchRun                x x x - - -  own
    Operator/WithdrawRelease         - x x - - -  own  audited
    Peer/Describe                    - - - - x -  -
    Peer/Hold                        - - - - x -  -
    Peer/ShareNotices                - - - - x -  -
    PeerRecords/FetchStepLogs        - - - - x -  -
    PeerRecords/ForwardAuditEvents   - - - - x -  -
    PlanApprovals/ApprovePlan        - x x - - -  own  audited
    PlanApprovals/RejectPlan         - x x - - -  own  audited
    Remedies/FollowRemedy            x x x - - -  own
    Remedies/TakeRemedy              - x x - - -  own  audited
    Rehearsals/CancelRehearsal       - x x - - -  own  audited
    Rehearsals/GetRehearsal          x x x - - -  own
    Rehearsals/OverrideRehearsal     - - x - - -  own  audited
    Rehearsals/StartRehearsal        - x x - - -  own  audited
    ReleaseSources/CheckReleases     - x x - - -  own  audited
    ReleaseSources/FetchRelease      - x x - - -  own  audited
    Renewal/RenewCertificate         x x x x - -  any  audited
    WebConsole/CreateConsoleLink     x x x - - -  any  audited
    WebConsole/GetHtmlReport         x x x - - -  own
    """;

    private RoleTable() {}

    static String scope(MethodDescriptor<?, ?> method) {
        return ROWS.lines()
                .map(row -> row.split(" +", -1))
                .filter(cells -> cells[0].equals(name(method)))
                .map(cells -> cells[7])
                .findFirst()
                .orElse("unstated");
    }

    static List<MethodDescriptor<?, ?>> methods() throws ReflectiveOperationException {
        List<MethodDescriptor<?, ?>> methods = new ArrayList<>();
        ClassFileImporter generated = new ClassFileImporter().withImportOption(file -> file.contains("Grpc.class"));
        for (JavaClass service : generated.importPackages("dev.rota.wire")) {
            Object descriptor =
                    service.reflect().getMethod("getServiceDescriptor").invoke(null);
            methods.addAll(((ServiceDescriptor) descriptor).getMethods());
        }
        methods.sort(Comparator.comparing(RoleTable::name));
        return methods;
    }

    static String name(MethodDescriptor<?, ?> method) {
        String full = method.getFullMethodName();
        return full.substring(full.lastIndexOf('.') + 1);
    }

    /** How a call has ended, with the text of all responses. */
    record Outcome(Status status, Metadata trailers, String text) {
        boolean denied() {
            return status.getCode() == Status.Code.PERMISSION_DENIED || status.getCode() == Status.Code.UNAUTHENTICATED;
        }
    }

    /** The fields of a request that is about the cluster chat, in the text format. */
    static Map<String, String> aboutChat(String plan) {
        String scope = "scope {clusters: 'chat'}";
        return Map.ofEntries(
                Map.entry("cluster", "'chat'"),
                Map.entry("rota.operator.v1.ReplacedDataRequest.node", "'n1'"),
                Map.entry("subject", "'chat'"),
                Map.entry("rollout", "'chat-1'"),
                Map.entry("plan_id", "'" + plan + "'"),
                Map.entry("product", "'shop'"),
                Map.entry("run", "'chat-job-1'"),
                Map.entry("name", "'chat-only'"),
                Map.entry("window", "{" + scope + "}"),
                Map.entry("freeze", "{" + scope + "}"),
                Map.entry("script", "{name: 'new' steps {operation {cluster: 'chat' restart: true}}}"));
    }

    /** Makes a call whose request, or the header of its upload, has those of these fields that it knows. */
    @SuppressWarnings("unchecked")
    static <Q, A> Outcome call(Channel channel, MethodDescriptor<Q, A> method, Map<String, String> fields) {
        Message empty = (Message) method.parseRequest(InputStream.nullInputStream());
        Message.Builder request = empty.toBuilder();
        FieldDescriptor header = empty.getDescriptorForType().findFieldByName("header");
        if (!fields.isEmpty() && header != null) {
            request.setField(header, filled(request.newBuilderForField(header), fields));
        } else if (!fields.isEmpty()) {
            filled(request, fields);
        }
        CompletableFuture<Outcome> end = new CompletableFuture<>();
        List<String> responses = new ArrayList<>();
        ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(Installation.PATIENCE));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(A response) {
                        responses.add(response.toString());
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(new Outcome(status, trailers, responses + " " + status.getDescription()));
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage((Q) request.build());
        call.halfClose();
        return end.join();
    }

    private static Message filled(Message.Builder message, Map<String, String> fields) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String value = field.getName().equals("request_id")
                    ? "'" + UUID.randomUUID() + "'"
                    : fields.getOrDefault(field.getFullName(), fields.get(field.getName()));
            try {
                TextFormat.merge(value == null ? "" : field.getName() + ": " + value, message);
            } catch (TextFormat.ParseException e) {
                throw new AssertionError(field.getFullName(), e);
            }
        }
        return message.build();
    }
}
