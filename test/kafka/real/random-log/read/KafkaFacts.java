import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.*;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.metadata.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.image.*;
import org.apache.kafka.metadata.*;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Replays snapshots and logs with Kafka's own classes, and prints the facts of the metadata at given offsets.
 * Arguments: a JSON file with the readings (see readings.ts), and the file to write. It gets one line for each end
 * of each reading, with the facts that differ from the line before: [id, value], or [id, null] for one that is gone.
 */
public class KafkaFacts {
  static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  public static void main(String[] args) throws Exception {
    Map<List<Object>, Object> printed = Map.of();
    Map<String, TreeMap<Long, ApiMessage>> logs = new HashMap<>();
    try (Writer out = Files.newBufferedWriter(Path.of(args[1]))) {
      for (JsonNode reading : JSON.readTree(new File(args[0]))) {
        String directory = reading.get("directory").asText();
        if (!logs.containsKey(directory)) logs.put(directory, logIn(directory));
        long position = reading.get("start").asLong();
        MetadataImage image = MetadataImage.EMPTY;
        // A snapshot at offset 0 only has what the first leader will write.
        if (position > 0)
          image = replay(image, recordsIn(Path.of(directory, reading.get("snapshot").asText())).values());
        List<ApiMessage> transaction = null;
        for (JsonNode end : reading.get("ends")) {
          // One record at a time, because the result of a larger delta depends on where it begins and ends.
          for (ApiMessage record : logs.get(directory).subMap(position, end.asLong()).values()) {
            if (record instanceof BeginTransactionRecord) transaction = new ArrayList<>();
            else if (record instanceof EndTransactionRecord || record instanceof AbortTransactionRecord) {
              if (record instanceof EndTransactionRecord) image = replay(image, transaction);
              transaction = null;
            } else if (transaction != null) transaction.add(record);
            else image = replay(image, List.of(record));
          }
          position = end.asLong();
          Map<List<Object>, Object> facts = factsOf(image);
          out.write(JSON.writeValueAsString(changes(printed, facts)) + "\n");
          printed = facts;
        }
      }
    }
  }

  static MetadataImage replay(MetadataImage image, Collection<ApiMessage> records) {
    MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
    for (ApiMessage record : records) delta.replay(record);
    return delta.apply(MetadataProvenance.EMPTY);
  }

  static TreeMap<Long, ApiMessage> logIn(String directory) throws Exception {
    TreeMap<Long, ApiMessage> log = new TreeMap<>();
    try (var segments = Files.newDirectoryStream(Path.of(directory, "__cluster_metadata-0"), "*.log")) {
      for (Path segment : segments) log.putAll(recordsIn(segment));
    }
    return log;
  }

  /** By offset, without control records. It uses reflection, because 4.4 has moved these classes. */
  static TreeMap<Long, ApiMessage> recordsIn(Path file) throws Exception {
    String moved = "org.apache.kafka.common.record.internal.MemoryRecords";
    boolean isMoved = KafkaFacts.class.getClassLoader().getResource(moved.replace('.', '/') + ".class") != null;
    Method read = Class.forName(isMoved ? moved : moved.replace(".internal", ""))
        .getMethod("readableRecords", ByteBuffer.class);
    TreeMap<Long, ApiMessage> records = new TreeMap<>();
    for (Object batch : (Iterable<?>) call(read.invoke(null, ByteBuffer.wrap(Files.readAllBytes(file))), "batches")) {
      call(batch, "ensureValid");
      if ((Boolean) call(batch, "isControlBatch")) continue;
      for (Object record : (Iterable<?>) batch) {
        ByteBuffer value = (ByteBuffer) call(record, "value");
        var message = MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(value), value.remaining()).message();
        records.put((Long) call(record, "offset"), message);
      }
    }
    return records;
  }

  static Map<List<Object>, Object> factsOf(MetadataImage image) throws Exception {
    Map<List<Object>, Object> facts = new HashMap<>();
    if (unwrap(image.features().metadataVersion()) instanceof MetadataVersion version
        && !image.features().equals(FeaturesImage.EMPTY))
      facts.put(List.of("feature", "metadata.version"), version.featureLevel());
    image.features().finalizedVersions().forEach((name, level) -> facts.put(List.of("feature", name), level));
    for (BrokerRegistration broker : image.cluster().brokers().values())
      facts.put(List.of("broker", broker.id()), brokerOf(broker));
    for (TopicImage topic : image.topics().topicsById().values()) {
      facts.put(List.of("topic", topic.name()), topic.id().toString());
      topic.partitions().forEach((index, partition) ->
          facts.put(List.of("partition", topic.name(), index), partitionOf(partition)));
    }
    image.configs().resourceData().forEach((resource, configs) -> configs.data().forEach((name, value) ->
        facts.put(List.of("config", resource.type().name(), resource.name(), name), value)));
    image.clientQuotas().entities().forEach((entity, quotas) -> quotas.toDescribeValues().forEach(quota ->
        facts.put(List.of("quota", new TreeMap<>(entity.entries()), quota.key()),
            Long.toHexString(Double.doubleToLongBits(quota.value())))));
    if (!image.producerIds().isEmpty()) facts.put(List.of("next producer id"), image.producerIds().nextProducerId());
    image.acls().acls().forEach((id, acl) -> facts.put(List.of("acl", id.toString()), List.of(acl.resourceType(),
        acl.resourceName(), acl.patternType(), acl.principal(), acl.host(), acl.operation(), acl.permissionType())));
    HexFormat hex = HexFormat.of();
    image.scram().mechanisms().forEach((mechanism, users) -> users.forEach((name, user) ->
        facts.put(List.of("user", name, mechanism.mechanismName()), List.of(user.iterations(),
            hex.formatHex(user.salt()), hex.formatHex(user.storedKey()), hex.formatHex(user.serverKey())))));
    image.delegationTokens().tokens().forEach((id, data) -> {
      var token = data.tokenInformation();
      facts.put(List.of("token", id), object("owner", token.ownerAsString(),
          "requester", token.tokenRequesterAsString(),
          "renewers", List.copyOf(token.renewersAsString()), "issue", "" + token.issueTimestamp(),
          "expiry", "" + token.expiryTimestamp(), "max", "" + token.maxTimestamp()));
    });
    return facts;
  }

  static Object brokerOf(BrokerRegistration broker) throws Exception {
    List<Object> listeners = new ArrayList<>();
    new TreeMap<String, Endpoint>(broker.listeners()).forEach((name, endpoint) ->
        listeners.add(List.of(name, endpoint.host(), endpoint.port(), endpoint.securityProtocol())));
    List<Object> features = new ArrayList<>();
    new TreeMap<>(broker.supportedFeatures()).forEach((name, range) ->
        features.add(List.of(name, range.min(), range.max())));
    boolean hasCordons = Arrays.stream(BrokerRegistration.class.getMethods())
        .anyMatch(m -> m.getName().equals("cordonedDirectories"));
    List<?> cordoned = hasCordons ? (List<?>) call(broker, "cordonedDirectories") : null;
    return object("epoch", broker.epoch(), "incarnationId", broker.incarnationId().toString(), "listeners", listeners,
        "features", features, "rack", broker.rack().orElse(null), "fenced", broker.fenced(),
        "inControlledShutdown", broker.inControlledShutdown(), "directories", sortedTexts(broker.directories()),
        "cordoned", sortedTexts(cordoned == null ? List.of() : cordoned));
  }

  static Object partitionOf(PartitionRegistration partition) {
    return object("replicas", Replicas.toList(partition.replicas), "isr", Replicas.toList(partition.isr),
        "elr", Replicas.toList(partition.elr), "lastKnownElr", Replicas.toList(partition.lastKnownElr),
        "adding", Replicas.toList(partition.addingReplicas), "removing", Replicas.toList(partition.removingReplicas),
        "directories", Arrays.stream(partition.directories).map(Object::toString).toList(),
        "leader", partition.leader, "recovery", partition.leaderRecoveryState,
        "leaderEpoch", partition.leaderEpoch, "partitionEpoch", partition.partitionEpoch);
  }

  static List<Object> changes(Map<List<Object>, Object> before, Map<List<Object>, Object> after) {
    List<Object> changes = new ArrayList<>();
    for (var id : before.keySet()) if (!after.containsKey(id)) changes.add(Arrays.asList(id, null));
    after.forEach((id, value) -> {
      if (!value.equals(before.get(id))) changes.add(List.of(id, value));
    });
    return changes;
  }

  static Map<Object, Object> object(Object... namesAndValues) {
    Map<Object, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) object.put(namesAndValues[i], namesAndValues[i + 1]);
    return object;
  }

  static List<String> sortedTexts(List<?> items) {
    return items.stream().map(Object::toString).sorted().toList();
  }

  /** 4.4 returns an Optional where 3.9 returns the value. */
  static Object unwrap(Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  static Object call(Object target, String name) throws Exception {
    Method method = target.getClass().getMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }
}
