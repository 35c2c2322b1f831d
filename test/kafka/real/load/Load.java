import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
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
 * A load whose messages a test can verify, with Kafka's own clients:
 * Load.java BROKERS TOPIC [PRODUCER_SETTING=VALUE ...]
 * It reads one command per line and responds with one line of JSON. load-process.ts describes the commands.
 * The system property load.clientFile names a file with settings for all clients, and load.group the group.
 */
public class Load {
  static final int PARTITIONS = 12, SETTLE_MS = 500, CATCH_UP_MS = 60_000, DELAYED_MS = 1000, NEW_CLIENT_PAUSE_MS = 2000;

  final String topic;
  final Admin admin;
  final Map<String, Object> clientSettings = new HashMap<>(), producerSettings = new HashMap<>();
  /** Messages are numbered. These fields are guarded by `this`. */
  final BitSet completed = new BitSet(), acknowledged = new BitSet(), consumed = new BitSet(), delayed = new BitSet();
  /** When each message without a result was sent, oldest first. */
  final Map<Integer, Long> waitingSinceMs = new LinkedHashMap<>();
  int sent, failed, newClients, failedNewClients;
  long longestAckMs, resumedAtMs, longestReadMs, promptSinceMs = System.currentTimeMillis();
  volatile boolean stopping;
  /** The time between two messages to a partition. */
  int roundMs = 20;
  final Transactions transactions = new Transactions();
  final Topics topics = new Topics();

  Load(String[] args) throws IOException {
    topic = args[1];
    clientSettings.put("bootstrap.servers", args[0]);
    String clientFile = System.getProperty("load.clientFile");
    if (clientFile != null) readClientSettings(clientFile);
    admin = Admin.create(clientSettings);
    producerSettings.putAll(clientSettings);
    for (String setting : Arrays.copyOfRange(args, 2, args.length)) {
      String[] pair = setting.split("=", 2);
      producerSettings.put(pair[0], pair[1]);
    }
  }

  void readClientSettings(String file) throws IOException {
    var properties = new Properties();
    try (var reader = new FileReader(file)) {
      properties.load(reader);
    }
    properties.forEach((key, value) -> clientSettings.put((String) key, value));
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
        if (command.length > 1) roundMs = Integer.parseInt(command[1]);
        awaitLeaders();
        new Thread(this::produce).start();
        new Thread(this::consume).start();
        return "{}";
      case "startNewClients":
        new Thread(this::openNewClients).start();
        return "{}";
      case "audit":
        return audit();
      case "startTransactions":
        transactions.start();
        return "{}";
      case "startMore":
        transactions.start();
        topics.start();
        return "{}";
      case "verifyMore":
        stopping = true;
        return String.format("{\"group\":%s,\"transactions\":%s,\"topics\":%s}", verifyGroup(), transactions.verify(), topics.verify());
      case "balance":
        return balance();
      case "settle":
        return settle();
      case "progress":
        return progress();
      case "count":
        return count(Integer.parseInt(command[1]), Integer.parseInt(command[2]));
      case "verify":
        return verify();
      default:
        throw new IllegalArgumentException("unknown command " + command[0]);
    }
  }

  /**
   * A broker that is still creating a partition rejects a producer's first batch, and may then accept the second. The
   * first is out of sequence from then on, and fails when the delivery timeout ends.
   */
  void awaitLeaders() {
    List<TopicPartition> partitions = new ArrayList<>();
    for (int partition = 0; partition < PARTITIONS; partition++) partitions.add(new TopicPartition(topic, partition));
    try (var consumer = newConsumer(Map.of("allow.auto.create.topics", false))) {
      consumer.endOffsets(partitions, Duration.ofMinutes(2));
    }
  }

  void produce() {
    var producer = new KafkaProducer<>(producerSettings, new IntegerSerializer(), new IntegerSerializer());
    while (!stopping) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        int number = nextNumber();
        producer.send(new ProducerRecord<>(topic, partition, null, number), (where, error) -> complete(number, error));
      }
      java.util.concurrent.locks.LockSupport.parkNanos(roundMs * 1_000_000L);
    }
  }

  /** Old connections outlive a wrong address or an expired certificate. Only a new client notices those. */
  void openNewClients() {
    while (!stopping) {
      var numbers = new BitSet();
      try (var producer = new KafkaProducer<>(producerSettings, new IntegerSerializer(), new IntegerSerializer())) {
        var hasFailed = new java.util.concurrent.atomic.AtomicBoolean();
        for (int partition = 0; partition < PARTITIONS && !hasFailed.get(); partition++) {
          int number = nextNumber();
          numbers.set(number);
          producer.send(new ProducerRecord<>(topic, partition, null, number), (where, error) -> {
            if (error != null) hasFailed.set(true);
            complete(number, error);
          });
        }
      }
      synchronized (this) {
        newClients++;
        numbers.andNot(acknowledged);
        if (!numbers.isEmpty()) failedNewClients++;
        notifyAll();
      }
      java.util.concurrent.locks.LockSupport.parkNanos(NEW_CLIENT_PAUSE_MS * 1_000_000L);
    }
  }

  String audit() throws InterruptedException {
    BitSet missing;
    synchronized (this) {
      for (int end = sent, clients = newClients; completed.nextClearBit(0) < end || newClients == clients; ) wait();
      missing = (BitSet) acknowledged.clone();
    }
    int count = missing.cardinality();
    missing.andNot(readAll(topic, Map.of()).numbers);
    synchronized (this) {
      return String.format(Locale.ROOT, "{\"acknowledged\":%d,\"lost\":%d,\"failed\":%d,\"newClients\":%d,\"failedNewClients\":%d}",
          count, missing.cardinality(), failed, newClients, failedNewClients);
    }
  }

  synchronized int nextNumber() {
    waitingSinceMs.put(sent, System.currentTimeMillis());
    return sent++;
  }

  synchronized void complete(int number, Exception error) {
    long nowMs = System.currentTimeMillis(), sentAtMs = waitingSinceMs.remove(number);
    completed.set(number);
    if (nowMs - sentAtMs > DELAYED_MS) delayed.set(number);
    if (nowMs - sentAtMs > DELAYED_MS || error != null) promptSinceMs = nowMs;
    if (error == null) acknowledged.set(number);
    else if (failed++ == 0) System.err.println("message " + number + " is the first that failed: " + error);
    if (nowMs - sentAtMs > longestAckMs) {
      longestAckMs = nowMs - sentAtMs;
      resumedAtMs = nowMs;
    }
    notifyAll();
  }

  KafkaConsumer<Integer, Integer> newConsumer(Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.putAll(clientSettings);
    all.put("auto.offset.reset", "earliest");
    return new KafkaConsumer<>(all, new IntegerDeserializer(), new IntegerDeserializer());
  }

  void consume() {
    var consumer = newConsumer(Map.of("group.id", System.getProperty("load.group", topic)));
    consumer.subscribe(List.of(topic));
    while (true) {
      for (var record : consumer.poll(Duration.ofMillis(100))) {
        synchronized (this) {
          consumed.set(record.value());
          notifyAll();
          longestReadMs = Math.max(longestReadMs, System.currentTimeMillis() - record.timestamp());
        }
      }
    }
  }

  synchronized String settle() throws InterruptedException {
    for (int end = sent + Math.max(1, SETTLE_MS / roundMs) * PARTITIONS; completed.nextClearBit(0) < end; ) wait();
    String response = String.format(Locale.ROOT,
        "{\"longestAckMs\":%d,\"resumedAtMs\":%d,\"longestReadMs\":%d}", longestAckMs, resumedAtMs, longestReadMs);
    longestAckMs = longestReadMs = 0;
    return response;
  }

  synchronized String progress() {
    long nowMs = System.currentTimeMillis(), oldestMs = waitingSinceMs.values().stream().findFirst().orElse(nowMs);
    boolean isStuck = nowMs - oldestMs > DELAYED_MS;
    return "{\"sent\":" + sent + ",\"isStuck\":" + isStuck + ",\"promptForMs\":" + (isStuck ? 0 : nowMs - promptSinceMs) + "}";
  }

  synchronized String count(int from, int to) throws InterruptedException {
    while (completed.nextClearBit(from) < to) wait();
    int failures = to - from - acknowledged.get(from, to).cardinality();
    return String.format(Locale.ROOT, "{\"delayed\":%d,\"failed\":%d,\"unread\":%d}",
        delayed.get(from, to).cardinality(), failures, awaitGroup(from, to));
  }

  /** Waits for the group to read the acknowledged messages of this range. Returns how many it does not get in time. */
  synchronized int awaitGroup(int from, int to) throws InterruptedException {
    var missing = acknowledged.get(from, to);
    for (long endMs = System.currentTimeMillis() + CATCH_UP_MS; !missing.isEmpty() && System.currentTimeMillis() < endMs; wait(100))
      missing.andNot(consumed.get(from, to));
    return missing.cardinality();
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
    missing.andNot(readAll(topic, Map.of()).numbers);
    stopping = true;
    synchronized (this) {
      return "{\"acknowledged\":" + count + ",\"lost\":" + missing.cardinality() + ",\"failed\":" + failed + "}";
    }
  }

  record Content(BitSet numbers, int duplicates) {}

  /** Reads a topic from its beginning to its present end. */
  Content readAll(String name, Map<String, Object> settings) {
    var numbers = new BitSet();
    int count = 0;
    try (var consumer = newConsumer(settings)) {
      consumer.assign(consumer.partitionsFor(name).stream().map(one -> new TopicPartition(name, one.partition())).toList());
      var ends = consumer.endOffsets(consumer.assignment());
      while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          numbers.set(record.value());
          count++;
        }
      }
    }
    return new Content(numbers, count - numbers.cardinality());
  }

  /** Counts the acknowledged messages that the group does not get in time, and those that the topic has twice. */
  String verifyGroup() throws InterruptedException {
    int duplicates = readAll(topic, Map.of()).duplicates;
    synchronized (this) {
      return String.format("{\"missing\":%d,\"duplicates\":%d}", awaitGroup(0, sent), duplicates);
    }
  }

  /** Writes to three partitions in each transaction, and aborts every fifth one. */
  class Transactions extends Thread {
    static final int WIDTH = 3, PAUSE_ROUNDS = 10;
    final BitSet committed = new BitSet(), aborted = new BitSet();
    int failures;

    String name() {
      return topic + "-transactions";
    }

    public void run() {
      var settings = new HashMap<>(producerSettings);
      settings.put("transactional.id", name());
      var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer());
      producer.initTransactions();
      for (int round = 0; !stopping; round++) {
        try {
          write(producer, round);
        } catch (KafkaException error) {
          error.printStackTrace();
          failures++;
          producer.abortTransaction();
        }
        java.util.concurrent.locks.LockSupport.parkNanos(PAUSE_ROUNDS * roundMs * 1_000_000L);
      }
    }

    void write(Producer<Integer, Integer> producer, int round) {
      producer.beginTransaction();
      for (int partition = 0; partition < WIDTH; partition++)
        producer.send(new ProducerRecord<>(name(), partition, null, round * WIDTH + partition));
      producer.flush();
      boolean commits = round % 5 != 0;
      if (commits) producer.commitTransaction();
      else producer.abortTransaction();
      (commits ? committed : aborted).set(round * WIDTH, (round + 1) * WIDTH);
    }

    String verify() throws InterruptedException {
      join();
      Content read;
      BitSet lost = (BitSet) committed.clone();
      // A commit is acknowledged before its markers are written.
      long endMs = System.currentTimeMillis() + CATCH_UP_MS;
      do {
        read = readAll(name(), Map.of("isolation.level", "read_committed"));
        lost.andNot(read.numbers);
      } while (!lost.isEmpty() && System.currentTimeMillis() < endMs);
      aborted.and(read.numbers);
      return String.format("{\"committed\":%d,\"lost\":%d,\"failed\":%d,\"duplicates\":%d,\"abortedButRead\":%d}",
          committed.cardinality(), lost.cardinality(), failures, read.duplicates, aborted.cardinality());
    }
  }

  /** Creates one topic after the other. */
  class Topics extends Thread {
    static final int PAUSE_MS = 2000;
    final Set<String> created = new HashSet<>();
    int failures;
    long longestMs;

    public void run() {
      for (int round = 0; !stopping; round++) {
        long startMs = System.currentTimeMillis();
        create(topic + "-" + round);
        longestMs = Math.max(longestMs, System.currentTimeMillis() - startMs);
        java.util.concurrent.locks.LockSupport.parkNanos(PAUSE_MS * 1_000_000L);
      }
    }

    void create(String name) {
      try {
        // Kafka places no replica on a broker that is stopping, so three replicas would fail at times.
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 2))).all().get();
      } catch (ExecutionException | InterruptedException error) {
        // The client repeats a request whose response was lost.
        if (!(error.getCause() instanceof org.apache.kafka.common.errors.TopicExistsException)) {
          error.printStackTrace();
          failures++;
          return;
        }
      }
      created.add(name);
    }

    String verify() throws Exception {
      join();
      var lost = new HashSet<>(created);
      lost.removeAll(admin.listTopics().names().get());
      return String.format("{\"created\":%d,\"lost\":%d,\"failed\":%d,\"longestMs\":%d}", created.size(), lost.size(), failures, longestMs);
    }
  }
}
