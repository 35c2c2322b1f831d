import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** Sends requests that policies check, and prints each outcome. It leaves the cluster as it was. */
public final class Requests {
  public static void main(String[] args) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0], "default.api.timeout.ms", 120_000))) {
      List<NewTopic> topics = List.of(
          topic("plain"), topic("forbidden"), topic("invalid"), topic("throws"),
          new NewTopic("assigned", Map.of(0, List.of(1), 1, List.of(1))),
          new NewTopic("forbidden-and-too-wide", 1, (short) 9),
          topic("configured").configs(Map.of("retention.ms", "5000")),
          topic("badly-configured").configs(Map.of("retention.ms", "666")));
      for (boolean isDryRun : new boolean[] {true, false}) {
        var outcomes = admin.createTopics(topics, new CreateTopicsOptions().validateOnly(isDryRun)).values();
        for (var entry : new TreeMap<>(outcomes).entrySet()) print(entry.getKey(), entry.getValue());
      }
      print("again", admin.createTopics(List.of(topic("plain"))).all());
      for (String change : List.of(
          "TOPIC plain SET retention.ms 5000", "TOPIC plain SET retention.ms 5000", "TOPIC plain SET retention.ms 666",
          "TOPIC plain SET retention.ms 777", "TOPIC plain SET retention.ms x", "TOPIC plain DELETE retention.ms -",
          "TOPIC plain APPEND cleanup.policy compact", "TOPIC plain SUBTRACT cleanup.policy delete",
          "TOPIC missing SET retention.ms 666", "BROKER 1 SET log.retention.ms 5000", "BROKER 1 SET log.retention.ms 5000",
          "BROKER 1 DELETE log.retention.ms -", "BROKER 1 DELETE log.retention.ms -", "BROKER  SET log.retention.ms 666",
          "GROUP forbidden SET consumer.session.timeout.ms 50000", "CLIENT_METRICS forbidden SET interval.ms 5000")) {
        String[] words = change.split(" ");
        var resource = new ConfigResource(ConfigResource.Type.valueOf(words[0]), words[1]);
        var operation = new AlterConfigOp(new ConfigEntry(words[3], words[4]), AlterConfigOp.OpType.valueOf(words[2]));
        print(change, admin.incrementalAlterConfigs(Map.of(resource, List.of(operation))).all());
      }
      admin.deleteTopics(List.of("plain", "assigned", "configured")).all().get();
    }
  }

  private static NewTopic topic(String name) {
    return new NewTopic(name, Optional.empty(), Optional.empty());
  }

  private static void print(String request, KafkaFuture<Void> outcome) throws InterruptedException {
    try {
      outcome.get();
      System.out.println(request + ": done");
    } catch (ExecutionException thrown) {
      String message = thrown.getCause().getMessage();
      System.out.println(request + ": " + thrown.getCause().getClass().getSimpleName() + (message.startsWith("no: ") ? " " + message : ""));
    }
  }
}
