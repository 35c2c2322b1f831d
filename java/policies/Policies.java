package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Asks one policy. The argument is a PolicyRequest. The result is null, or the number and message of an error. */
public final class Policies implements Service {
  private final AutoCloseable policy;

  public Policies(JsonNode options) throws ReflectiveOperationException {
    boolean isForTopics = options.get("kind").asText().equals("topic");
    Class<? extends AutoCloseable> type = isForTopics ? CreateTopicPolicy.class : AlterConfigPolicy.class;
    policy = Service.configured(options.get("className").asText(), type, Service.texts(options.get("configs")));
  }

  /** Kafka asks from one thread. */
  @Override
  public boolean isOrdered(String method) {
    return true;
  }

  @Override
  public Object call(String kind, JsonNode request) {
    try {
      if (kind.equals("topic")) ((CreateTopicPolicy) policy).validate(topicOf(request));
      else ((AlterConfigPolicy) policy).validate(configsOf(request));
      return null;
    } catch (RuntimeException thrown) {
      boolean isBadConfig = thrown instanceof ConfigException && kind.equals("configs");
      Errors error = isBadConfig ? Errors.INVALID_CONFIG : Errors.forException(thrown);
      if (error == Errors.UNKNOWN_SERVER_ERROR) throw thrown;
      return Arrays.<Object>asList(error.code(), thrown.getMessage() == null ? error.message() : thrown.getMessage());
    }
  }

  @Override
  public void close() throws Exception {
    policy.close();
  }

  private static CreateTopicPolicy.RequestMetadata topicOf(JsonNode request) {
    String name = request.get("name").asText();
    if (request.get("assignments").isNull()) {
      short factor = request.get("replicationFactor").shortValue();
      return new CreateTopicPolicy.RequestMetadata(name, request.get("partitions").asInt(), factor, null, valuesOf(request));
    }
    Map<Integer, List<Integer>> assignments = new HashMap<>();
    for (JsonNode assignment : request.get("assignments")) {
      List<Integer> replicas = new ArrayList<>();
      for (JsonNode replica : assignment.get("replicas")) replicas.add(replica.asInt());
      assignments.put(assignment.get("partition").asInt(), replicas);
    }
    return new CreateTopicPolicy.RequestMetadata(name, null, null, assignments, valuesOf(request));
  }

  private static AlterConfigPolicy.RequestMetadata configsOf(JsonNode request) {
    ConfigResource.Type type = ConfigResource.Type.valueOf(request.get("resourceType").asText());
    return new AlterConfigPolicy.RequestMetadata(new ConfigResource(type, request.get("resourceName").asText()), valuesOf(request));
  }

  private static Map<String, String> valuesOf(JsonNode request) {
    Map<String, String> values = new HashMap<>();
    for (JsonNode config : request.get("configs")) values.put(config.get("name").asText(), config.get("value").textValue());
    return values;
  }
}
