package quorate;

import static quorate.AccessJson.each;
import static quorate.AccessJson.map;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.authorizer.*;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;

/** Connects an authorizer with the ACLs in the metadata. The controller polls for the changes that it wants. */
final class MetadataAcls implements AclMutator {
  private final ClusterMetadataAuthorizer authorizer;
  private final BlockingQueue<Object> mutations = new LinkedBlockingQueue<>();
  private final Map<String, CompletableFuture<JsonNode>> results = new ConcurrentHashMap<>();
  /** The number of the last update; 0: there was none, or it has failed. */
  private volatile long version;
  private boolean isLoaded;

  MetadataAcls(ClusterMetadataAuthorizer authorizer) {
    this.authorizer = authorizer;
  }

  /** An authorizer that has missed an update must not decide. */
  void requireVersion(long wanted) {
    if (version < wanted) throw new IllegalStateException("it does not have the current ACLs");
  }

  void update(JsonNode update) {
    long next = update.get("version").asLong();
    if (!update.has("snapshot")) requireVersion(next - 1);
    try {
      if (update.has("snapshot")) load(update.get("snapshot"));
      for (JsonNode change : update.path("changes")) {
        if (change.has("principal")) authorizer.addAcl(idOf(change), aclOf(change));
        else authorizer.removeAcl(idOf(change));
      }
      version = next;
    } finally {
      if (version != next) version = 0;
    }
  }

  private void load(JsonNode snapshot) {
    Map<Uuid, StandardAcl> acls = new HashMap<>();
    for (JsonNode acl : snapshot) acls.put(idOf(acl), aclOf(acl));
    authorizer.loadSnapshot(acls);
    if (!isLoaded) authorizer.completeInitialLoad();
    isLoaded = true;
  }

  Object nextMutation() throws InterruptedException {
    return mutations.poll(1, TimeUnit.SECONDS);
  }

  void endMutation(JsonNode outcome) {
    CompletableFuture<JsonNode> result = results.remove(outcome.get("id").asText());
    // An earlier run of the JVM has asked for it.
    if (result == null) return;
    if (outcome.has("errorCode")) result.completeExceptionally(AccessJson.readError(outcome));
    else result.complete(outcome.get("results"));
  }

  @Override
  public CompletableFuture<List<AclCreateResult>> createAcls(ControllerRequestContext context, List<AclBinding> acls) {
    return submit(context, map("kind", "CreateAcls", "acls", each(acls, AccessJson::writeAcl)))
        .thenApply(all -> each(all, (JsonNode error) ->
            error.isNull() ? AclCreateResult.SUCCESS : new AclCreateResult(AccessJson.readError(error))));
  }

  @Override
  public CompletableFuture<List<AclDeleteResult>> deleteAcls(
      ControllerRequestContext context, List<AclBindingFilter> filters) {
    return submit(context, map("kind", "DeleteAcls", "filters", each(filters, AccessJson::writeFilter)))
        .thenApply(all -> each(all, (JsonNode acls) ->
            new AclDeleteResult(each(acls, (JsonNode acl) -> new AclBindingDeleteResult(AccessJson.readAcl(acl))))));
  }

  private CompletableFuture<JsonNode> submit(ControllerRequestContext context, Map<String, Object> command) {
    String id = UUID.randomUUID().toString();
    CompletableFuture<JsonNode> result = new CompletableFuture<>();
    results.put(id, result);
    command.put("validateOnly", false);
    String principal = context == null || context.principal() == null ? null : Principals.nameOf(context.principal());
    mutations.add(map("id", id, "command", command, "principal", principal));
    return result;
  }

  private static Uuid idOf(JsonNode acl) {
    return Uuid.fromString(acl.get("id").asText());
  }

  private static StandardAcl aclOf(JsonNode acl) {
    return StandardAcl.fromAclBinding(AccessJson.readAcl(acl));
  }
}
