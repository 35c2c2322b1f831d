import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * The load of the outage benchmark with Kafka's own clients: Load.java BROKERS TOPIC [PRODUCER_SETTING=VALUE ...]
 * It reads one command per line and responds with one line of JSON. load-process.ts describes the commands.
 */
public class Load {
  static final int PARTITIONS = 12, ROUND_MS = 20, SETTLE_MESSAGES = 25 * PARTITIONS;

  final String brokers, topic;
  final Admin admin;
  final Map<String, Object> producerSettings = new HashMap<>();
  /** Messages are numbered. These fields are guarded by `this`. */
  final BitSet completed = new BitSet(), acknowledged = new BitSet();
  int sent, failed;
  long longestAckMs, resumedAtMs, longestReadMs;
  volatile boolean stopping;

  Load(String[] args) {
    brokers = args[0];
    topic = args[1];
    admin = Admin.create(Map.of("bootstrap.servers", brokers));
    producerSettings.put("bootstrap.servers", brokers);
    for (String setting : Arrays.copyOfRange(args, 2, args.length)) {
      String[] pair = setting.split("=", 2);
      producerSettings.put(pair[0], pair[1]);
    }
  }

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Load load = new Load(args);
    var commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) System.out.println(load.execute(line.split(" ")));
    Runtime.getRuntime().halt(0);
  }

  String execute(String[] command) throws Exception {
    switch (command[0]) {
      case "create":
        var created = new NewTopic(command[1], Integer.parseInt(command[2]), (short) 3);
        admin.createTopics(List.of(created.configs(Map.of("min.insync.replicas", "2")))).all().get();
        return "{}";
      case "start":
        new Thread(this::produce).start();
        new Thread(this::consume).start();
        return "{}";
      case "balance":
        return balance();
      case "settle":
        return settle();
      case "verify":
        return verify();
      default:
        throw new IllegalArgumentException("unknown command " + command[0]);
    }
  }

  void produce() {
    var producer = new KafkaProducer<>(producerSettings, new IntegerSerializer(), new IntegerSerializer());
    while (!stopping) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        int number = nextNumber();
        long sentAtMs = System.currentTimeMillis();
        producer.send(new ProducerRecord<>(topic, partition, null, number), (where, error) -> complete(number, sentAtMs, error));
      }
      java.util.concurrent.locks.LockSupport.parkNanos(ROUND_MS * 1_000_000L);
    }
  }

  synchronized int nextNumber() {
    return sent++;
  }

  synchronized void complete(int number, long sentAtMs, Exception error) {
    long nowMs = System.currentTimeMillis();
    completed.set(number);
    if (error == null) acknowledged.set(number);
    else failed++;
    if (nowMs - sentAtMs > longestAckMs) {
      longestAckMs = nowMs - sentAtMs;
      resumedAtMs = nowMs;
    }
    notifyAll();
  }

  KafkaConsumer<Integer, Integer> newConsumer(Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.put("bootstrap.servers", brokers);
    all.put("auto.offset.reset", "earliest");
    return new KafkaConsumer<>(all, new IntegerDeserializer(), new IntegerDeserializer());
  }

  void consume() {
    var consumer = newConsumer(Map.of("group.id", topic));
    consumer.subscribe(List.of(topic));
    while (!stopping) {
      for (var record : consumer.poll(Duration.ofMillis(100))) {
        synchronized (this) {
          longestReadMs = Math.max(longestReadMs, System.currentTimeMillis() - record.timestamp());
        }
      }
    }
  }

  synchronized String settle() throws InterruptedException {
    for (int end = sent + SETTLE_MESSAGES; completed.nextClearBit(0) < end; ) wait();
    String response = String.format(Locale.ROOT,
        "{\"longestAckMs\":%d,\"resumedAtMs\":%d,\"longestReadMs\":%d}", longestAckMs, resumedAtMs, longestReadMs);
    longestAckMs = longestReadMs = 0;
    return response;
  }

  String balance() throws InterruptedException {
    try {
      var quorum = admin.describeMetadataQuorum().quorumInfo().get();
      boolean balanced = quorum.voters().stream().allMatch(voter -> voter.logEndOffset() >= quorum.highWatermark());
      var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
      Set<TopicPartition> misplaced = new HashSet<>();
      for (var described : admin.describeTopics(names).allTopicNames().get().values()) {
        for (var partition : described.partitions()) {
          if (partition.isr().size() < partition.replicas().size()) balanced = false;
          else if (partition.leader() == null || partition.leader().id() != partition.replicas().get(0).id())
            misplaced.add(new TopicPartition(described.name(), partition.partition()));
        }
      }
      if (balanced && !misplaced.isEmpty()) admin.electLeaders(ElectionType.PREFERRED, misplaced).partitions().get();
      return "{\"isBalanced\":" + (balanced && misplaced.isEmpty()) + ",\"activeController\":" + quorum.leaderId() + "}";
    } catch (ExecutionException error) {
      System.err.println("the cluster is not ready: " + error.getCause());
      return "{\"isBalanced\":false}";
    }
  }

  String verify() {
    BitSet missing;
    synchronized (this) {
      missing = (BitSet) acknowledged.clone();
    }
    int count = missing.cardinality();
    try (var consumer = newConsumer(Map.of())) {
      consumer.assign(consumer.partitionsFor(topic).stream().map(one -> new TopicPartition(topic, one.partition())).toList());
      var ends = consumer.endOffsets(consumer.assignment());
      while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue()))
        for (var record : consumer.poll(Duration.ofMillis(100))) missing.clear(record.value());
    }
    stopping = true;
    synchronized (this) {
      return "{\"acknowledged\":" + count + ",\"lost\":" + missing.cardinality() + ",\"failed\":" + failed + "}";
    }
  }
}
