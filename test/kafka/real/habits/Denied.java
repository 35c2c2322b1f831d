import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;

/** Sends requests without the right to them, and prints the errors. Takes a broker's open and its SASL address. */
public class Denied {
  public static void main(String[] args) throws Exception {
    AclBinding acl = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "sec", PatternType.PREFIXED),
        new AccessControlEntry("User:alice", "*", AclOperation.ALL, AclPermissionType.DENY));
    try (Admin root = Admin.create(Map.of("bootstrap.servers", args[0]))) {
      root.createAcls(List.of(acl)).all().get();
      if (!root.listTopics().names().get().contains("t")) root.createTopics(List.of(topic("t"))).all().get();
    }
    String login = "org.apache.kafka.common.security.plain.PlainLoginModule required username=alice password=a;";
    try (Admin alice = Admin.create(Map.of(
        "bootstrap.servers", args[1], "security.protocol", "SASL_PLAINTEXT",
        "sasl.mechanism", "PLAIN", "sasl.jaas.config", login))) {
      for (int i = 0; i < 3; i++) print(alice.createPartitions(Map.of("t", NewPartitions.increaseTo(2))).all());
      print(alice.createTopics(List.of(topic("new"), topic("secret"))).all());
      print(alice.deleteTopics(List.of("t")).all());
      AlterConfigOp change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
      ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, "t");
      print(alice.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
      print(alice.createAcls(List.of(acl)).all());
      print(alice.deleteAcls(List.of(acl.toFilter())).all());
      print(alice.electLeaders(ElectionType.PREFERRED, null).all());
      print(alice.alterPartitionReassignments(Map.of(new TopicPartition("t", 0), Optional.empty())).all());
      print(alice.listPartitionReassignments().reassignments());
      print(alice.describeMetadataQuorum().quorumInfo());
      print(alice.unregisterBroker(9).all());
      var quota = List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0));
      var user = new ClientQuotaEntity(Map.of("user", "bob"));
      print(alice.alterClientQuotas(List.of(new ClientQuotaAlteration(user, quota))).all());
      var deletion = new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_256);
      print(alice.alterUserScramCredentials(List.of(deletion)).all());
      // The broker denies this one, and logs it to the same file.
      print(alice.describeAcls(AclBindingFilter.ANY).values());
    }
  }

  static NewTopic topic(String name) {
    return new NewTopic(name, 1, (short) 1);
  }

  static void print(KafkaFuture<?> result) throws InterruptedException {
    try {
      System.out.println("allowed: " + result.get());
    } catch (ExecutionException e) {
      System.out.println(e.getCause().getClass().getSimpleName());
    }
  }
}
