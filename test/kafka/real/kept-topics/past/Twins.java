import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

/**
 * Does the same to a topic and to its twin. A line has a command and one word for each topic. That word has the topic's
 * name and its steps, with semicolons between them. The parts of a step have slashes between them.
 */
public class Twins {
  static final int KEYS = 5;
  static final long STEP_MS = 60_000;
  static final Map<String, Twins> all = new ConcurrentHashMap<>();
  static String brokers;
  static Admin admin;

  final String name;
  final List<String> both;
  int partitions, written;
  boolean isDeleted;
  /** The two topics had other offsets even before the deletion. */
  boolean areApart;
  Producer<String, String> plain, transactional;

  interface Check {
    boolean holds() throws Exception;
  }

  Twins(String name) {
    this.name = name;
    both = List.of(name, name + "-twin");
  }

  public static void main(String[] args) throws Exception {
    brokers = args[0];
    var pool = Executors.newFixedThreadPool(16);
    var lines = new BufferedReader(new InputStreamReader(System.in));
    try {
      for (String line; (line = lines.readLine()) != null; ) {
        String[] words = line.split(" ");
        // A client that has outlived a broker's restart can wait for ever for a leader in its cache.
        admin = Admin.create(Map.of("bootstrap.servers", brokers));
        var results = new ArrayList<Future<String>>();
        for (String word : Arrays.copyOfRange(words, 1, words.length))
          results.add(pool.submit(() -> words[0].equals("read") ? read(word.split(";")) : take(word.split(";"))));
        var texts = new ArrayList<String>();
        for (var result : results) texts.add(result.get());
        admin.close();
        System.out.println(texts);
      }
    } catch (Exception failure) {
      failure.printStackTrace();
    }
    System.exit(0);
  }

  /** Returns whether the twins have come apart. */
  static String take(String[] steps) throws Exception {
    Twins twins = all.computeIfAbsent(steps[0], Twins::new);
    for (String step : Arrays.copyOfRange(steps, 1, steps.length))
      try {
        twins.take(step.split("/")[0], Arrays.asList(step.split("/")));
      } catch (Exception failure) {
        throw new IllegalStateException(twins.name + ": " + step, failure);
      }
    return String.valueOf(twins.areApart);
  }

  void take(String kind, List<String> parts) throws Exception {
    int number = parts.size() > 1 ? Integer.parseInt(parts.get(1)) : 0;
    switch (kind) {
      case "create" -> create(number, Short.parseShort(parts.get(2)), parts.subList(3, parts.size()));
      case "write" -> write(plain(), number, 0);
      case "write-expired" -> write(plain(), number, Duration.ofDays(30).toMillis());
      case "begin" -> {
        transactional().beginTransaction();
        write(transactional, number, 0);
      }
      case "commit", "abort" -> end(kind.equals("commit"));
      case "delete-records" -> deleteRecords(number);
      case "group" -> admin.alterConsumerGroupOffsets(name + "-" + parts.get(2), commitsAt(number)).all().get();
      case "group-in-transaction" ->
          transactional.sendOffsetsToTransaction(commitsAt(number), new ConsumerGroupMetadata(name + "-" + parts.get(2)));
      case "share-group" -> moveShareGroup(number);
      case "await-tiering" -> await(() -> {
        write(plain(), 1, 0); // Only a write rolls a segment.
        return offsets(both, OffsetSpec.earliestLocal()).values().stream().allMatch(start -> start > 0);
      });
      case "add-partitions" -> addPartitions(number);
      case "reassign" -> reassign(number % partitions, parts.subList(2, parts.size()));
      case "shift" -> shift(number % partitions);
      case "await-reassignment" ->
          await(() -> admin.listPartitionReassignments(new HashSet<>(partitionsOf(both))).reassignments().get().isEmpty());
      case "move-directory" -> moveDirectory(number);
      case "await-retention" -> await(() -> offsets(both, OffsetSpec.earliest()).values().stream().allMatch(start -> start > 0));
      case "delete" -> delete();
      case "close" -> close();
      default -> throw new IllegalArgumentException(kind);
    }
  }

  void create(int count, short replicas, List<String> configs) throws Exception {
    var values = configs.stream().map(each -> each.split("=")).collect(Collectors.toMap(each -> each[0], each -> each[1]));
    admin.createTopics(both.stream().map(topic -> new NewTopic(topic, count, replicas).configs(values)).toList()).all().get();
    partitions = count;
    awaitLeaders();
  }

  void addPartitions(int more) throws Exception {
    close(); // A producer would learn of them only after minutes.
    partitions += more;
    admin.createPartitions(both.stream().collect(Collectors.toMap(topic -> topic, topic -> NewPartitions.increaseTo(partitions)))).all().get();
    awaitLeaders();
  }

  /** Otherwise a producer could make a broker create the topic. */
  void awaitLeaders() throws Exception {
    await(() -> offsets(both, OffsetSpec.latest()).size() == 2 * partitions);
  }

  /** Each message is a batch of its own. */
  void write(Producer<String, String> producer, int count, long ageMs) throws Exception {
    for (int index = 0; index < count; index++) {
      var sent = new ArrayList<Future<RecordMetadata>>();
      long timestamp = System.currentTimeMillis() - ageMs;
      written++;
      for (var each : partitionsOf(both))
        sent.add(producer.send(new ProducerRecord<>(each.topic(), each.partition(), timestamp, "k" + written % KEYS, "v" + written)));
      producer.flush();
      for (var each : sent) each.get();
    }
  }

  /** Waits for the markers, so that they have the same offsets in both topics. */
  void end(boolean commits) throws Exception {
    if (commits) transactional.commitTransaction();
    else transactional.abortTransaction();
    await(() -> {
      var specs = partitionsOf(living()).stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
      var stable = admin.listOffsets(specs, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).all().get();
      return offsets(living(), OffsetSpec.latest()).entrySet().stream().allMatch(end -> stable.get(end.getKey()).offset() == end.getValue());
    });
  }

  List<String> living() {
    return isDeleted ? both.subList(1, 2) : both;
  }

  void deleteRecords(int percent) throws Exception {
    var before = new HashMap<TopicPartition, RecordsToDelete>();
    offsetsAt(percent).forEach((each, offset) -> before.put(each, RecordsToDelete.beforeOffset(offset)));
    await(() -> admin.deleteRecords(before).all().get() == null);
  }

  Map<TopicPartition, OffsetAndMetadata> commitsAt(int percent) throws Exception {
    var commits = new HashMap<TopicPartition, OffsetAndMetadata>();
    offsetsAt(percent).forEach((each, offset) -> commits.put(each, new OffsetAndMetadata(offset, "at-" + offset)));
    return commits;
  }

  /** For both topics: the offset at this share of the way from the start of the twin's log to its end. */
  Map<TopicPartition, Long> offsetsAt(int percent) throws Exception {
    var found = new HashMap<TopicPartition, Long>();
    long deadline = System.nanoTime() + STEP_MS / 4 * 1_000_000;
    await(() -> {
      Map<TopicPartition, Long> starts = offsets(both, OffsetSpec.earliest()), ends = offsets(both, OffsetSpec.latest());
      for (var each : partitionsOf(both)) {
        var twin = new TopicPartition(both.get(1), each.partition());
        if (!ends.get(each).equals(ends.get(twin)) && !areApart) {
          if (System.nanoTime() < deadline) return false;
          // When a leader changes, a coordinator can write a marker twice to one of the two topics.
          areApart = true;
        }
        long end = Math.min(ends.get(each), ends.get(twin)), start = Math.min(starts.get(twin), end);
        found.put(each, start + (end - start) * percent / 100);
      }
      return true;
    });
    return found;
  }

  /** Kafka 3.9 has no share groups, and this file must compile with its classes too. */
  static Object call(Object target, String name, Object... values) throws Exception {
    for (var method : (target instanceof Admin ? Admin.class : target.getClass()).getMethods())
      if (method.getName().equals(name) && method.getParameterCount() == values.length) return method.invoke(target, values);
    throw new NoSuchMethodException(name);
  }

  void moveShareGroup(int percent) throws Exception {
    var offsets = offsetsAt(percent);
    await(() -> ((Future<?>) call(call(admin, "alterShareGroupOffsets", name + "-workers", offsets), "all")).get() == null);
  }

  /** Where the group goes on in this partition; -1: it has no position. */
  static long sharePosition(String group, TopicPartition partition) throws Exception {
    Object spec = Class.forName("org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec").getConstructor().newInstance();
    long[] position = {-1};
    await(() -> {
      Object result = call(admin, "listShareGroupOffsets", Map.of(group, call(spec, "topicPartitions", List.of(partition))));
      Object info = ((Map<?, ?>) ((Future<?>) call(result, "partitionsToOffsetInfo", group)).get()).get(partition);
      if (info != null) position[0] = (Long) call(info, "startOffset");
      return true;
    });
    return position[0];
  }

  void reassign(int partition, List<String> brokerIds) throws Exception {
    var replicas = Optional.of(new NewPartitionReassignment(brokerIds.stream().map(Integer::valueOf).toList()));
    admin.alterPartitionReassignments(both.stream().collect(Collectors.toMap(topic -> new TopicPartition(topic, partition), topic -> replicas))).all().get();
  }

  /** Moves each replica to the next of the three brokers. So the move does not change the number of replicas. */
  void shift(int partition) throws Exception {
    var replicas = admin.describeTopics(both).allTopicNames().get().get(name).partitions().get(partition).replicas();
    reassign(partition, replicas.stream().map(node -> String.valueOf(node.id() % 3 + 1)).toList());
  }

  /** Moves all replicas on this broker to its other directory, if it has one. */
  void moveDirectory(int brokerId) throws Exception {
    var dirs = admin.describeLogDirs(List.of(brokerId)).allDescriptions().get().get(brokerId);
    var moves = new HashMap<TopicPartitionReplica, String>();
    dirs.forEach((from, dir) -> dirs.keySet().stream().filter(to -> !to.equals(from)).forEach(to -> {
      for (var each : partitionsOf(both))
        if (dir.replicaInfos().containsKey(each)) moves.put(new TopicPartitionReplica(each.topic(), each.partition(), brokerId), to);
    }));
    if (moves.isEmpty()) return;
    admin.alterReplicaLogDirs(moves).all().get();
    await(() -> admin.describeReplicaLogDirs(moves.keySet()).all().get().values().stream().allMatch(each -> each.getFutureReplicaLogDir() == null));
  }

  /** A broker that is killed forgets the last minute's DeleteRecords. It may lead only one of the two topics. */
  void alignStarts() throws Exception {
    var starts = offsets(both, OffsetSpec.earliest());
    for (var each : partitionsOf(both)) {
      long latest = both.stream().mapToLong(topic -> starts.get(new TopicPartition(topic, each.partition()))).max().orElseThrow();
      if (starts.get(each) == latest) continue;
      System.err.println(each + " starts at " + starts.get(each) + " before the deletion, and its twin at " + latest);
      await(() -> admin.deleteRecords(Map.of(each, RecordsToDelete.beforeOffset(latest))).all().get() == null);
    }
  }

  void delete() throws Exception {
    offsetsAt(0); // The twins end alike.
    if (!areApart) alignStarts();
    if (plain != null) plain.close();
    plain = null;
    admin.deleteTopics(List.of(name)).all().get();
    isDeleted = true;
  }

  void close() {
    for (var producer : Arrays.asList(plain, transactional)) if (producer != null) producer.close();
    plain = transactional = null;
  }

  Producer<String, String> plain() {
    if (plain == null) plain = new KafkaProducer<>(Map.of("bootstrap.servers", brokers), new StringSerializer(), new StringSerializer());
    return plain;
  }

  Producer<String, String> transactional() {
    if (transactional != null) return transactional;
    Map<String, Object> configs = Map.of("bootstrap.servers", brokers, "transactional.id", name, "transaction.timeout.ms", 900_000);
    transactional = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    transactional.initTransactions();
    return transactional;
  }

  List<TopicPartition> partitionsOf(List<String> topics) {
    return topics.stream().flatMap(topic -> IntStream.range(0, partitions).mapToObj(index -> new TopicPartition(topic, index))).toList();
  }

  Map<TopicPartition, Long> offsets(List<String> topics, OffsetSpec spec) throws Exception {
    var found = admin.listOffsets(partitionsOf(topics).stream().collect(Collectors.toMap(each -> each, each -> spec))).all().get();
    return found.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }

  static void await(Check check) throws Exception {
    for (long end = System.nanoTime() + STEP_MS * 1_000_000; ; Thread.sleep(100)) {
      try {
        if (check.holds()) return;
      } catch (ExecutionException failure) {
        if (!(failure.getCause() instanceof RetriableException) || System.nanoTime() > end) throw failure;
      }
      if (System.nanoTime() > end) throw new IllegalStateException("the step did not end");
    }
  }

  /** Takes the topic, the share group or nothing, and the groups. Returns what applications see of it, as the type Reading in compare.ts. */
  static String read(String[] words) throws Exception {
    String topic = words[0];
    Map<String, Object> configs = Map.of("bootstrap.servers", brokers, "isolation.level", "read_committed",
        "allow.auto.create.topics", false, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50);
    var logs = new ArrayList<String>();
    try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      var commits = new TreeMap<String, Map<TopicPartition, OffsetAndMetadata>>();
      for (String group : Arrays.copyOfRange(words, 2, words.length))
        commits.put(group, admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
      for (var described : admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions()) {
        var partition = new TopicPartition(topic, described.partition());
        consumer.assign(List.of(partition));
        long start = consumer.beginningOffsets(List.of(partition)).get(partition);
        long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all().get().get(partition).offset();
        var messages = new ArrayList<String>();
        await(() -> {
          for (var each : consumer.poll(Duration.ofMillis(100)))
            messages.add("{\"offset\":%d,\"key\":\"%s\",\"value\":\"%s\"}".formatted(each.offset(), each.key(), each.value()));
          return consumer.position(partition) >= end;
        });
        var groups = commits.entrySet().stream().filter(each -> each.getValue().get(partition) != null)
            .map(each -> "\"%s\":%d".formatted(each.getKey(), each.getValue().get(partition).offset()));
        long shared = words[1].isEmpty() ? -1 : sharePosition(words[1], partition);
        logs.add("{\"start\":%d,\"end\":%d,\"shareGroup\":%d,\"replicas\":%d,\"messages\":%s,\"groups\":{%s}}"
            .formatted(start, end, shared, described.replicas().size(), messages, groups.collect(Collectors.joining(","))));
      }
    }
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var own = admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
        .filter(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
        .map(each -> "\"%s\":\"%s\"".formatted(each.name(), each.value()));
    return "{\"configs\":{%s},\"partitions\":%s}".formatted(own.collect(Collectors.joining(",")), logs);
  }
}
