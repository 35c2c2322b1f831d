import java.io.FileWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Both kinds of policy. It writes each request into a file, and a word in the request chooses what it does. */
public final class Rules implements CreateTopicPolicy, AlterConfigPolicy {
  private String file;

  public void configure(Map<String, ?> configs) {
    file = (String) configs.get("rules.file");
    if (file == null) throw new ConfigException("rules.file is missing");
  }

  public void validate(CreateTopicPolicy.RequestMetadata topic) {
    check("%s %s %s %s %s".formatted(topic.topic(), topic.numPartitions(), topic.replicationFactor(), topic.replicasAssignments(), new TreeMap<>(topic.configs())));
  }

  public void validate(AlterConfigPolicy.RequestMetadata change) {
    check(change.resource() + " " + new TreeMap<>(change.configs()));
  }

  public void close() {}

  private void check(String request) {
    System.out.println("{\"id\":2,\"result\":null}");
    try (var out = new FileWriter(file, true)) {
      out.write(request + "\n");
    } catch (IOException thrown) {
      throw new UncheckedIOException(thrown);
    }
    if (request.contains("forbidden") || request.contains("666")) throw new PolicyViolationException("no: " + request);
    if (request.contains("invalid")) throw new InvalidTopicException("no: " + request);
    if (request.contains("777")) throw new ConfigException("no: " + request);
    if (request.contains("throws")) throw new IllegalStateException("a bug");
    if (request.contains("dies")) Runtime.getRuntime().halt(7);
    if (request.contains("slow")) LockSupport.parkNanos(40_000_000_000L);
  }
}
