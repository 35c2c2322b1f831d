import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/**
 * Kafka's own clients for the twin runs: Clients.java BROKERS
 * It reads one command per line and responds with one line of JSON. clients.ts describes the commands.
 */
public class Clients {
  static final int MARKER = -1;
  static final int PARTITIONS_PER_IDLE_TOPIC = 20;

  final String brokers;
  final Admin admin;
  final Map<String, Writer> writers = new HashMap<>();
  final Map<TopicPartition, Long> readUpTo = new HashMap<>();
  final List<NewTopic> idleTopics = new ArrayList<>();

  Clients(String brokers) {
    this.brokers = brokers;
    admin = Admin.create(settings(Map.of()));
  }

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    var clients = new Clients(args[0]);
    var commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) System.out.println(clients.execute(line.split(" ")));
    Runtime.getRuntime().halt(0);
  }

  Object execute(String[] words) throws Exception {
    switch (words[0]) {
      case "create" -> create(words[1], words[2], pairs(words, 3));
      case "configure" -> configure(words[1], words[2], words[3]);
      case "delete" -> delete(words[1]);
      case "start" -> writers.put(words[1], new Writer(words));
      case "stop" -> writers.get(words[1]).isStopping = true;
      case "take" -> { return writers.get(words[1]).take(); }
      case "read" -> { return read(Arrays.asList(words).subList(1, words.length)); }
      case "store" -> store(words[1], Integer.parseInt(words[2]), new byte[Integer.parseInt(words[3])]);
      case "count" -> { return count(words[1]); }
      case "grow" -> grow(Integer.parseInt(words[1]));
      case "shrink" -> admin.deleteTopics(idleTopics.stream().map(NewTopic::name).toList()).all().get();
      case "balance" -> { return balance(words[1].equals("elect")); }
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "{}";
  }

  static Map<String, String> pairs(String[] words, int from) {
    var pairs = new HashMap<String, String>();
    for (int at = from; at < words.length; at++) pairs.put(words[at].split("=", 2)[0], words[at].split("=", 2)[1]);
    return pairs;
  }

  Map<String, Object> settings(Map<String, ?> own) {
    var all = new HashMap<String, Object>(own);
    all.put("bootstrap.servers", brokers);
    return all;
  }

  Producer<Integer, byte[]> newProducer(Map<String, ?> own) {
    return new KafkaProducer<>(settings(own), new IntegerSerializer(), new ByteArraySerializer());
  }

  Consumer<Integer, byte[]> newConsumer(Map<String, ?> more) {
    var own = new HashMap<String, Object>(more);
    own.putAll(Map.of("isolation.level", "read_committed", "allow.auto.create.topics", false, "fetch.max.wait.ms", 50));
    return new KafkaConsumer<>(settings(own), new IntegerDeserializer(), new ByteArrayDeserializer());
  }

  void create(String topic, String assignment, Map<String, String> configs) throws Exception {
    var replicas = new HashMap<Integer, List<Integer>>();
    for (String ids : assignment.split(",")) replicas.put(replicas.size(), Arrays.stream(ids.split(":")).map(Integer::valueOf).toList());
    admin.createTopics(List.of(new NewTopic(topic, replicas).configs(configs))).all().get();
    // A leader that is still creating its partition would reject a producer's first batch.
    try (var consumer = newConsumer(Map.of())) {
      var partitions = replicas.keySet().stream().map(partition -> new TopicPartition(topic, partition)).toList();
      readUpTo.putAll(consumer.endOffsets(partitions, Duration.ofMinutes(2)));
    }
  }

  /** The next topic with this name may have fewer partitions. */
  void delete(String topic) throws Exception {
    admin.deleteTopics(List.of(topic)).all().get();
    readUpTo.keySet().removeIf(one -> one.topic().equals(topic));
  }

  void grow(int count) throws Exception {
    var partitions = new ArrayList<TopicPartition>();
    while (partitions.size() < count) {
      var topic = new NewTopic("idle-" + idleTopics.size(), Math.min(PARTITIONS_PER_IDLE_TOPIC, count - partitions.size()), (short) 3);
      idleTopics.add(topic);
      for (int at = 0; at < topic.numPartitions(); at++) partitions.add(new TopicPartition(topic.name(), at));
    }
    admin.createTopics(idleTopics).all().get();
    try (var consumer = newConsumer(Map.of("retry.backoff.ms", 1000))) {
      consumer.endOffsets(partitions, Duration.ofMinutes(4));
    }
  }

  void store(String topic, int count, byte[] value) throws Exception {
    var results = new ArrayList<Future<RecordMetadata>>();
    try (var producer = newProducer(Map.of())) {
      for (int number = 0; number < count; number++) results.add(producer.send(new ProducerRecord<>(topic, number, value)));
    }
    for (var result : results) result.get();
  }

  int count(String topic) {
    int count = 0;
    try (var consumer = newConsumer(Map.of("auto.offset.reset", "earliest"))) {
      consumer.assign(readUpTo.keySet().stream().filter(one -> one.topic().equals(topic)).toList());
      for (var end : consumer.endOffsets(consumer.assignment()).entrySet())
        while (consumer.position(end.getKey()) < end.getValue()) count += consumer.poll(Duration.ofMillis(50)).count();
    }
    return count;
  }

  void configure(String topic, String key, String value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change))).all().get();
  }

  /** A message with acks=1 may be beyond the high watermark. So this writes a marker with acks=all, and reads up to it. */
  String read(List<String> topics) throws Exception {
    var partitions = readUpTo.keySet().stream().filter(one -> topics.contains(one.topic())).toList();
    var markers = new HashMap<TopicPartition, Future<RecordMetadata>>();
    // The marker must be idempotent, or no topic would have only such producers.
    try (var producer = newProducer(Map.of())) {
      for (var one : partitions) markers.put(one, producer.send(new ProducerRecord<>(one.topic(), one.partition(), MARKER, null)));
    }
    var numbers = new HashMap<String, List<Integer>>();
    for (String topic : topics) numbers.put(topic, new ArrayList<>());
    try (var consumer = newConsumer(Map.of())) {
      consumer.assign(partitions);
      for (var one : partitions) consumer.seek(one, readUpTo.get(one));
      for (var one : partitions)
        while (consumer.position(one) <= markers.get(one).get().offset())
          for (var record : consumer.poll(Duration.ofMillis(50)))
            if (record.key() != MARKER) numbers.get(record.topic()).add(record.key());
      for (var one : partitions) readUpTo.put(one, consumer.position(one));
    }
    return topics.stream().map(numbers::get).toList().toString();
  }

  String balance(boolean mayElect) throws InterruptedException {
    try {
      var quorum = admin.describeMetadataQuorum().quorumInfo().get();
      var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
      boolean isWhole = true;
      var misplaced = new HashSet<TopicPartition>();
      for (var topic : admin.describeTopics(names).allTopicNames().get().values()) {
        for (var partition : topic.partitions()) {
          if (partition.isr().size() < partition.replicas().size()) isWhole = false;
          else if (partition.leader() == null || partition.leader().id() != partition.replicas().get(0).id())
            misplaced.add(new TopicPartition(topic.name(), partition.partition()));
        }
      }
      if (mayElect && isWhole && !misplaced.isEmpty()) admin.electLeaders(ElectionType.PREFERRED, misplaced).partitions().get();
      return "{\"isBalanced\":" + (isWhole && misplaced.isEmpty()) + ",\"activeController\":" + quorum.leaderId() + "}";
    } catch (ExecutionException error) {
      System.err.println("the cluster is not ready: " + error.getCause());
      return "{\"isBalanced\":false,\"activeController\":-1}";
    }
  }

  /** The producers of one topic. They number their messages, and keep the result of each. */
  class Writer {
    final String topic;
    final int partitions, intervalMs;
    final byte[] value;
    final Map<String, String> own;
    volatile boolean isStopping;
    /** When each message without a result was due. These fields are guarded by `this`. */
    final TreeMap<Integer, Long> pending = new TreeMap<>();
    final List<String> results = new ArrayList<>();
    int next;

    /** start TOPIC MODE PARTITIONS PRODUCERS BYTES INTERVAL_MS [SETTING=VALUE ...] */
    Writer(String[] words) {
      topic = words[1];
      partitions = Integer.parseInt(words[3]);
      value = new byte[Integer.parseInt(words[5])];
      intervalMs = Integer.parseInt(words[6]);
      own = pairs(words, 7);
      // Random text of four letters is hard work for gzip.
      var random = new Random(1);
      for (int at = 0; at < value.length; at++) value[at] = (byte) ('a' + random.nextInt(4));
      for (int count = 0; count < Integer.parseInt(words[4]); count++) {
        int index = count;
        new Thread(switch (words[2]) {
          case "paced" -> this::writePaced;
          case "serial" -> (Runnable) () -> writeSerially(index % partitions);
          case "transactions" -> (Runnable) () -> writeTransactions(topic + "-" + index);
          default -> throw new IllegalArgumentException("unknown mode " + words[2]);
        }).start();
      }
    }

    /** A wait counts from the time at which the message was due, so a `send` that blocks hides nothing. */
    void writePaced() {
      try (var producer = newProducer(own)) {
        for (long dueMs = System.currentTimeMillis(); !isStopping; dueMs += intervalMs) {
          sleepUntil(dueMs);
          for (int partition = 0; partition < partitions; partition++) send(producer, partition, dueMs);
        }
      }
    }

    void writeSerially(int partition) {
      try (var producer = newProducer(own)) {
        while (!isStopping) {
          send(producer, partition, System.currentTimeMillis());
          producer.flush();
        }
      }
    }

    void send(Producer<Integer, byte[]> producer, int partition, long dueMs) {
      int number = begin(dueMs);
      producer.send(new ProducerRecord<>(topic, partition, number, value), (where, error) -> complete(number, error));
    }

    /** After an error, a new producer takes over the id, as after a restart of the application. */
    void writeTransactions(String id) {
      var settings = new HashMap<>(own);
      settings.put("transactional.id", id);
      for (Producer<Integer, byte[]> producer = null; !isStopping; ) {
        long startMs = System.currentTimeMillis();
        var numbers = new ArrayList<Integer>();
        while (numbers.size() < partitions) numbers.add(begin(startMs));
        KafkaException failure = null;
        try {
          if (producer == null) (producer = newProducer(settings)).initTransactions();
          producer.beginTransaction();
          for (int at = 0; at < partitions; at++) producer.send(new ProducerRecord<>(topic, at, numbers.get(at), value));
          producer.commitTransaction();
        } catch (KafkaException error) {
          failure = error;
          producer.close(Duration.ZERO);
          producer = null;
        }
        for (int number : numbers) complete(number, failure);
        sleepUntil(startMs + intervalMs);
      }
    }

    void sleepUntil(long timeMs) {
      while (System.currentTimeMillis() < timeMs) LockSupport.parkUntil(timeMs);
    }

    synchronized int begin(long dueMs) {
      pending.put(next, dueMs);
      return next++;
    }

    synchronized void complete(int number, Exception error) {
      if (error != null) System.err.println(topic + ": message " + number + " failed: " + error);
      results.add(List.of(number, pending.remove(number), System.currentTimeMillis(), error == null).toString());
      notifyAll();
    }

    synchronized String take() throws InterruptedException {
      for (int end = next; !pending.headMap(end).isEmpty(); ) wait();
      String taken = results.toString();
      results.clear();
      return taken;
    }
  }
}
