import java.time.Duration;
import java.util.*;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** The logs of the coordinators of groups and transactions. A new coordinator must read its whole log. */
record CoordinatorLogs(Clients clients) {
  static final String OFFSETS = "__consumer_offsets", TRANSACTIONS = "__transaction_state";
  /** What a record takes in a batch, beside its key and value. */
  static final int RECORD_OVERHEAD = 9;

  /** Kafka creates each topic at its first use. Returns the preferred leaders. */
  String create() throws Exception {
    var offsets = clients.admin.listConsumerGroupOffsets("first").all();
    clients.admin.fenceProducers(List.of("first")).all().get();
    offsets.get();
    return "{\"groups\":" + leadersOf(OFFSETS) + ",\"transactions\":" + leadersOf(TRANSACTIONS) + "}";
  }

  List<Integer> leadersOf(String topic) throws Exception {
    var partitions = clients.admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
    return partitions.stream().map(one -> one.replicas().get(0).id()).toList();
  }

  /** Real traffic would take hours. So each coordinator writes one record, which is then repeated. */
  void fill(int bytes, String topic, List<String> groups, List<String> transactionalIds) throws Exception {
    clients.admin.fenceProducers(transactionalIds).all().get();
    commit(groups, topic);
    repeatLastRecords(TRANSACTIONS, transactionalIds.size(), bytes);
    repeatLastRecords(OFFSETS, groups.size(), bytes);
    // At its next write, a group coordinator notices the foreign records, and loads its log again.
    commit(groups, topic);
  }

  void commit(List<String> groups, String topic) throws Exception {
    var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
    for (String group : groups) clients.admin.alterConsumerGroupOffsets(group, offsets).all().get();
  }

  void repeatLastRecords(String topic, int partitions, int bytes) throws Exception {
    // Only this client id may write to an internal topic.
    var own = Map.of("client.id", "__admin_client", "enable.idempotence", false, "linger.ms", 100, "batch.size", 1 << 18);
    var failure = new AtomicReference<Exception>();
    try (var producer = new KafkaProducer<>(clients.settings(own), new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int partition = 0; partition < partitions; partition++) {
        var last = lastRecordOf(new TopicPartition(topic, partition));
        var copy = new ProducerRecord<>(topic, partition, last.key(), last.value());
        for (int size = 0; size < bytes; size += last.key().length + last.value().length + RECORD_OVERHEAD)
          producer.send(copy, (where, error) -> failure.compareAndSet(null, error));
      }
    }
    if (failure.get() != null) throw failure.get();
  }

  ConsumerRecord<byte[], byte[]> lastRecordOf(TopicPartition partition) {
    var settings = clients.settings(Map.of("fetch.max.wait.ms", 10));
    try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, consumer.endOffsets(List.of(partition)).get(partition) - 1);
      return consumer.poll(Duration.ofMinutes(1)).iterator().next();
    }
  }
}
