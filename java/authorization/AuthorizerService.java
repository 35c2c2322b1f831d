package quorate;

import static quorate.AccessJson.each;
import static quorate.AccessJson.map;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.server.authorizer.*;
import org.apache.kafka.server.network.KafkaAuthorizerServerInfo;

/** Runs `authorizer.class.name`. */
public final class AuthorizerService implements Service {
  private static final int WARM_UP_SECONDS = 10;

  private final Map<String, Principals> listeners;
  private final Authorizer authorizer;
  /** null: the authorizer keeps its rules elsewhere. */
  private final MetadataAcls acls;
  /** null: the authorizer is not Reconfigurable. */
  private final DynamicConfigs dynamicConfigs;
  /** By listener. */
  private final Map<String, CompletableFuture<Void>> starts = new HashMap<>();

  public AuthorizerService(JsonNode options) throws Exception {
    listeners = Principals.byListener(options);
    Map<String, String> configs = Service.texts(options.get("configs"));
    authorizer = Service.configured(options.get("className").asText(), Authorizer.class, configs);
    try {
      provideMetrics();
      authorizer.start(serverInfo(options)).forEach((endpoint, start) -> {
        for (JsonNode listener : options.get("listeners"))
          if (endpointOf(listener).equals(endpoint)) starts.put(listener.get("name").asText(), start.toCompletableFuture());
      });
      acls = authorizer instanceof ClusterMetadataAuthorizer ? connectAcls(options.path("acls")) : null;
      // An authorizer that waits for the ACLs gets them only after the node has joined the quorum.
      for (CompletableFuture<Void> start : starts.values()) if (acls == null || start.isDone()) start.get();
      dynamicConfigs = authorizer instanceof Reconfigurable ? new DynamicConfigs((Reconfigurable) authorizer, configs) : null;
      reconfigure(options.path("dynamicConfigs"));
      warmUp(options.get("warmUp"));
    } catch (Exception | Error failure) {
      // The start is tried again, and must not leave threads behind each time.
      Utils.closeQuietly(authorizer, "the authorizer");
      throw failure;
    }
  }

  @Override
  public Object call(String method, JsonNode args) throws Exception {
    switch (method) {
      case "authorize":
        return authorize(args);
      case "usesMetadata":
        return acls != null;
      case "updateAcls":
        acls.update(args);
        return null;
      case "reconfigure":
        reconfigure(args);
        return null;
      case "nextMutation":
        return acls.nextMutation();
      case "endMutation":
        acls.endMutation(args);
        return null;
      default:
        try {
          return map("results", runAclCommand(method, args.get("command"), contextOf(args)));
        } catch (Throwable refusal) {
          // Many authorizers have no ACLs, and say so by throwing.
          return AccessJson.writeError(refusal);
        }
    }
  }

  @Override
  public boolean isOrdered(String method) {
    return method.equals("updateAcls") || method.equals("reconfigure");
  }

  @Override
  public void close() throws IOException {
    authorizer.close();
  }

  private void reconfigure(JsonNode configs) {
    if (dynamicConfigs != null) dynamicConfigs.update(Service.texts(configs));
  }

  /** Whether each action is allowed; null: the authorizer is not ready. */
  private List<Boolean> authorize(JsonNode args) throws Exception {
    CompletableFuture<Void> start = starts.get(args.get("listener").asText());
    if (start != null && !start.isDone()) return null;
    if (start != null) start.get();
    if (acls != null) acls.requireVersion(args.path("aclVersion").asLong());
    List<Action> actions = each(args.get("actions"), AuthorizerService::actionOf);
    try {
      List<AuthorizationResult> results = authorizer.authorize(contextOf(args), actions);
      if (results.size() != actions.size())
        throw new IllegalStateException(results.size() + " results for " + actions.size() + " actions");
      return each(results, result -> result == AuthorizationResult.ALLOWED);
    } catch (AuthorizerNotReadyException notYet) {
      return null;
    }
  }

  private Object runAclCommand(String kind, JsonNode command, RequestContext context) {
    if (kind.equals("DescribeAcls"))
      return each(authorizer.acls(AccessJson.readFilter(command.get("filter"))), AccessJson::writeAcl);
    if (kind.equals("CreateAcls"))
      return each(
          authorizer.createAcls(context, each(command.get("acls"), AccessJson::readAcl)),
          result -> result.toCompletableFuture().join().exception().map(AccessJson::writeError).orElse(null));
    return each(authorizer.deleteAcls(context, each(command.get("filters"), AccessJson::readFilter)), stage -> {
      AclDeleteResult result = stage.toCompletableFuture().join();
      if (result.exception().isPresent()) throw result.exception().get();
      return each(result.aclBindingDeleteResults(), deleted -> {
        if (deleted.exception().isPresent()) throw deleted.exception().get();
        return AccessJson.writeAcl(deleted.aclBinding());
      });
    });
  }

  /** Authorizers cast the context to this class of Kafka's. */
  private RequestContext contextOf(JsonNode args) throws IOException {
    Principals listener = listeners.get(args.get("listener").asText());
    JsonNode client = args.get("principal");
    String[] typeAndName = client.get("name").asText().split(":", 2);
    KafkaPrincipal principal = client.hasNonNull("bytes")
        ? listener.deserialize(client.get("bytes").binaryValue())
        : new KafkaPrincipal(typeAndName[0], typeAndName[1]);
    if (client.path("isByToken").asBoolean()) principal.tokenAuthenticated(true);
    ApiKeys api = ApiKeys.forId(args.get("apiKey").asInt());
    short version = (short) args.path("apiVersion").asInt(api.latestVersion());
    String clientId = args.path("clientId").asText("");
    JsonNode software = args.path("software");
    return new RequestContext(
        new RequestHeader(api, version, clientId, args.path("correlationId").asInt()),
        args.get("peer").asText(),
        InetAddress.getByName(args.get("host").asText()),
        principal,
        new ListenerName(listener.listener),
        listener.protocol,
        new ClientInformation(software.path("name").asText(), software.path("version").asText()),
        false);
  }

  private static Action actionOf(JsonNode action) {
    ResourceType type = ResourceType.valueOf(action.get("resourceType").asText());
    return new Action(
        AclOperation.valueOf(action.get("operation").asText()),
        new ResourcePattern(type, action.get("resourceName").asText(), PatternType.LITERAL),
        1,
        action.get("logIfAllowed").asBoolean(),
        action.get("logIfDenied").asBoolean());
  }

  private MetadataAcls connectAcls(JsonNode snapshot) {
    MetadataAcls connected = new MetadataAcls((ClusterMetadataAuthorizer) authorizer);
    ((ClusterMetadataAuthorizer) authorizer).setAclMutator(connected);
    if (snapshot.isObject()) connected.update(snapshot);
    return connected;
  }

  private AuthorizerServerInfo serverInfo(JsonNode options) {
    List<Endpoint> endpoints = each(options.get("listeners"), this::endpointOf);
    return new KafkaAuthorizerServerInfo(
        new ClusterResource(options.get("clusterId").asText()),
        options.get("nodeId").asInt(),
        endpoints,
        endpoints.get(0),
        each(options.get("earlyStartListeners"), (JsonNode name) -> name.asText()));
  }

  private Endpoint endpointOf(JsonNode listener) {
    String name = listener.get("name").asText();
    return new Endpoint(name, listeners.get(name).protocol, listener.get("host").asText(), listener.get("port").asInt());
  }

  /** Since Kafka 4.1, a Monitorable authorizer, such as the standard one, fails without its metrics. */
  private void provideMetrics() throws ReflectiveOperationException {
    Class<?> plugin;
    try {
      plugin = Class.forName("org.apache.kafka.common.internals.Plugin");
    } catch (ClassNotFoundException olderKafka) {
      return;
    }
    plugin.getMethod("wrapInstance", Object.class, Metrics.class, String.class)
        .invoke(null, authorizer, new Metrics(), "authorizer.class.name");
  }

  /** The first verdict loads many classes, and can take seconds. It also shows whether one of them is missing. */
  private void warmUp(JsonNode request) throws InterruptedException {
    FutureTask<?> verdict = new FutureTask<>(() -> authorize(request));
    new Thread(verdict, "warm-up").start();
    try {
      verdict.get(WARM_UP_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      if (failure.getCause() instanceof Error) throw (Error) failure.getCause();
      System.err.println("The authorizer was not warmed up: " + failure);
    }
  }
}
