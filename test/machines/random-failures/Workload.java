import java.io.*;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * Kafka's own clients, which write down all that they do and see: Workload.java BROKERS HISTORY_FILE
 * It prints "ready" when every client works. After a line on standard input it ends the clients, reads all topics, and
 * exits. history.ts describes the file.
 */
public class Workload {
  static final int REQUEST_TIMEOUT_MS = 1500, GIVE_UP_MS = 6000, CATCH_UP_MS = 90_000, ABORT_EVERY = 4;
  static final Duration POLL = Duration.ofMillis(100);
  static final String PADDING = " ".repeat(100);
  /** Short timeouts cause many retries, and some unknown outcomes. */
  static final Map<String, Object> TUNED = Map.of(
      "request.timeout.ms", REQUEST_TIMEOUT_MS, "delivery.timeout.ms", GIVE_UP_MS, "max.block.ms", GIVE_UP_MS,
      "socket.connection.setup.timeout.ms", REQUEST_TIMEOUT_MS, "socket.connection.setup.timeout.max.ms", GIVE_UP_MS);

  /**
   * Quorate takes no early measure that leaves one replica of `pairs`, and it spares the node that has `single`. Both
   * begin without node 3, so that one shows the early measures.
   */
  static final NewTopic TRIPLES = topic("triples", 6, 3, 2),
      PAIRS = placedTopic("pairs", Map.of(0, List.of(1, 2), 1, List.of(2, 1), 2, List.of(2, 1))),
      SINGLE = placedTopic("single", Map.of(0, List.of(1))),
      TRANSACTIONS = topic("transactions", 3, 3, 2), COPIES = topic("copies", 3, 3, 2);
  static final NewTopic[] TOPICS = {TRIPLES, PAIRS, SINGLE, TRANSACTIONS, COPIES};

  static String brokers;
  static PrintWriter history;
  static int transactionVersion;
  static final AtomicInteger messageIds = new AtomicInteger(), transactionIds = new AtomicInteger();
  /** The offsets behind the last messages that the group has read. */
  static final Map<TopicPartition, Long> groupOffsets = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    open(args);
    createTopics(TOPICS);
    var writers = List.of(new Idempotent("default", Map.of()), new Idempotent("tuned", TUNED), new Committer());
    var copier = new Copier();
    var members = List.of(new Member("member-1"), new Member("member-2"));
    var clients = new ArrayList<Client>(writers);
    clients.add(copier);
    clients.addAll(members);
    clients.forEach(Thread::start);
    for (Client client : clients) client.working.await();
    System.out.println("ready");

    new BufferedReader(new InputStreamReader(System.in)).readLine();
    finish(writers);
    var ends = readLog(TRIPLES, PAIRS, SINGLE, TRANSACTIONS);
    awaitCatchUp(() -> partitionsOf(TRANSACTIONS).stream().allMatch(one -> hasReached(copier.committed, ends, one)));
    finish(List.of(copier));
    ends.putAll(readLog(COPIES));
    awaitCatchUp(() -> ends.keySet().stream().allMatch(one -> hasReached(groupOffsets, ends, one)));
    exit(0);
  }

  static void open(String[] args) throws IOException {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      exit(1);
    });
    brokers = args[0];
    history = new PrintWriter(new BufferedWriter(new FileWriter(args[1], StandardCharsets.UTF_8)));
  }

  static synchronized void exit(int code) {
    history.close();
    Runtime.getRuntime().halt(history.checkError() ? 1 : code);
  }

  /** Writes one line of the history. `fields`: names and values in turn. */
  static synchronized void note(String kind, Object... fields) {
    var line = new StringBuilder("{\"kind\":\"" + kind + "\",\"atMs\":" + System.currentTimeMillis());
    for (int i = 0; i < fields.length; i += 2) {
      Object value = fields[i + 1];
      boolean isText = value != null && !(value instanceof Number);
      line.append(",\"" + fields[i] + "\":" + (isText ? "\"" + value + "\"" : value));
    }
    history.println(line.append('}'));
  }

  static NewTopic topic(String name, int partitions, int replicas, int minIsr) {
    return new NewTopic(name, partitions, (short) replicas).configs(Map.of("min.insync.replicas", "" + minIsr));
  }

  static NewTopic placedTopic(String name, Map<Integer, List<Integer>> replicas) {
    return new NewTopic(name, replicas).configs(Map.of("min.insync.replicas", "1"));
  }

  static int partitionCount(NewTopic topic) {
    return topic.replicasAssignments() == null ? topic.numPartitions() : topic.replicasAssignments().size();
  }

  static List<TopicPartition> partitionsOf(NewTopic... topics) {
    var partitions = new ArrayList<TopicPartition>();
    for (var topic : topics) for (int i = 0; i < partitionCount(topic); i++) partitions.add(new TopicPartition(topic.name(), i));
    return partitions;
  }

  static void createTopics(NewTopic... topics) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", brokers)); var consumer = newConsumer(Map.of())) {
      admin.createTopics(List.of(topics)).all().get();
      var level = admin.describeFeatures().featureMetadata().get().finalizedFeatures().get("transaction.version");
      transactionVersion = level == null ? 0 : level.maxVersionLevel();
      note("start", "transactionVersion", transactionVersion);
      // A broker that is still creating a partition may reject a producer's first batch, and accept the second.
      consumer.endOffsets(partitionsOf(topics), Duration.ofMillis(CATCH_UP_MS));
    }
  }

  static KafkaProducer<String, String> newProducer(String name, Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.putAll(Map.of("bootstrap.servers", brokers, "client.id", name));
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  static KafkaConsumer<String, String> newConsumer(Map<String, Object> settings) {
    var all = new HashMap<String, Object>(Map.of(
        "bootstrap.servers", brokers, "isolation.level", "read_committed", "auto.offset.reset", "earliest",
        "allow.auto.create.topics", false, "request.timeout.ms", GIVE_UP_MS,
        "socket.connection.setup.timeout.ms", REQUEST_TIMEOUT_MS, "socket.connection.setup.timeout.max.ms", GIVE_UP_MS));
    all.putAll(settings);
    return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
  }

  /** Messages with a key are only load. */
  static boolean isInHistory(ConsumerRecord<String, String> record) {
    return record.key() == null;
  }

  static int idOf(ConsumerRecord<String, String> record) {
    return Integer.parseInt(record.value().trim());
  }

  static TopicPartition partitionOf(ConsumerRecord<String, String> record) {
    return new TopicPartition(record.topic(), record.partition());
  }

  static void pause(int ms) {
    LockSupport.parkNanos(ms * 1_000_000L);
  }

  static void finish(List<? extends Client> clients) throws InterruptedException {
    for (Client client : clients) client.isFinishing = true;
    for (Client client : clients) {
      client.join(CATCH_UP_MS);
      if (client.isAlive()) throw new IllegalStateException("the client " + client.getName() + " is stuck");
    }
  }

  /** Returns false after a timeout. The checker then names the messages that a client has not reached. */
  static boolean awaitCatchUp(BooleanSupplier hasCaughtUp) {
    for (long endMs = System.currentTimeMillis() + CATCH_UP_MS; System.currentTimeMillis() < endMs; pause(10))
      if (hasCaughtUp.getAsBoolean()) return true;
    return false;
  }

  static boolean hasReached(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> ends, TopicPartition partition) {
    return offsets.getOrDefault(partition, 0L) >= ends.getOrDefault(partition, 0L);
  }

  /** Reads up to the high watermarks, so a transaction that hangs is an error. Returns the offsets behind the last messages. */
  static Map<TopicPartition, Long> readLog(NewTopic... topics) {
    var ends = new HashMap<TopicPartition, Long>();
    try (var consumer = newConsumer(Map.of("max.poll.records", 100_000));
        var uncommitted = newConsumer(Map.of("isolation.level", "read_uncommitted"))) {
      var unread = new HashMap<>(uncommitted.endOffsets(partitionsOf(topics)));
      consumer.assign(partitionsOf(topics));
      boolean isRead = awaitCatchUp(() -> {
        for (var record : consumer.poll(POLL)) {
          if (!isInHistory(record)) continue;
          note("logged", "partition", partitionOf(record), "offset", record.offset(), "id", idOf(record));
          ends.put(partitionOf(record), record.offset() + 1);
        }
        unread.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
        return unread.isEmpty();
      });
      if (!isRead) throw new IllegalStateException("cannot read committed messages up to " + unread);
    }
    return ends;
  }

  abstract static class Client extends Thread {
    final CountDownLatch working = new CountDownLatch(1);
    volatile boolean isFinishing;

    Client(String name) {
      super(name);
    }

    Future<RecordMetadata> send(Producer<String, String> producer, TopicPartition to, Integer transaction, Integer copyOf) {
      int id = messageIds.incrementAndGet();
      note("send", "client", getName(), "id", id, "partition", to, "transaction", transaction, "copyOf", copyOf);
      return producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, id + PADDING), (where, error) -> {
        if (error == null) note("ack", "id", id, "offset", where.hasOffset() ? where.offset() : null);
        else noteError(error);
      });
    }

    void noteRead(ConsumerRecord<String, String> record) {
      note("read", "client", getName(), "partition", partitionOf(record), "offset", record.offset(), "id", idOf(record));
    }

    void noteError(Exception error) {
      note("error", "client", getName(), "error", error.getClass().getSimpleName());
    }
  }

  static class Idempotent extends Client {
    final List<TopicPartition> partitions = partitionsOf(TRIPLES, PAIRS, SINGLE);
    final Producer<String, String> producer;

    Idempotent(String name, Map<String, Object> settings) {
      super(name);
      producer = newProducer(name, settings);
    }

    public void run() {
      writeToAll();
      working.countDown();
      for (int round = 0; !isFinishing; round++, pause(12)) send(producer, partitions.get(round % partitions.size()), null, null);
      // After these messages, the brokers reject earlier ones that are still on their way.
      writeToAll();
    }

    void writeToAll() {
      for (var partition : partitions) while (!tryWrite(partition)) pause(100);
    }

    boolean tryWrite(TopicPartition partition) {
      try {
        send(producer, partition, null, null).get();
        return true;
      } catch (ExecutionException | InterruptedException error) {
        error.printStackTrace();
        return false;
      }
    }
  }

  /** Runs one transaction after the other. After an error it starts again with a new producer, as after a crash. */
  abstract static class Transactional extends Client {
    int rounds;

    Transactional(String name) {
      super(name);
    }

    /** Called when all earlier transactions have an outcome. */
    void recover() {}

    /** Returns false if there is nothing to write. */
    boolean prepare() {
      return true;
    }

    abstract void write(Producer<String, String> producer, int transaction);

    void ended(boolean isCommitted) {}

    public void run() {
      var settings = new HashMap<>(TUNED);
      settings.put("transactional.id", getName());
      for (boolean isDone = false; !isDone; pause(100)) {
        var producer = newProducer(getName(), settings);
        try {
          producer.initTransactions();
          recover();
          while (!isFinishing && (!prepare() || transact(producer))) pause(100);
          isDone = isFinishing;
        } catch (KafkaException | IllegalStateException error) {
          error.printStackTrace();
          noteError(error);
        } finally {
          producer.close(Duration.ZERO);
        }
      }
    }

    /** Returns whether the producer may go on. */
    boolean transact(Producer<String, String> producer) {
      int transaction = transactionIds.incrementAndGet();
      long startMs = System.currentTimeMillis();
      boolean commits = ++rounds % ABORT_EVERY != 0;
      producer.beginTransaction();
      write(producer, transaction);
      // An abort would drop messages that are not sent yet.
      producer.flush();
      if (commits) {
        note("commit", "transaction", transaction);
        producer.commitTransaction();
        note("committed", "transaction", transaction);
        working.countDown();
      } else producer.abortTransaction();
      ended(commits);
      // Before version 2, a request that timed out can arrive late and end the next transaction (KAFKA-17754).
      return transactionVersion >= 2 || System.currentTimeMillis() - startMs < REQUEST_TIMEOUT_MS;
    }
  }

  static class Committer extends Transactional {
    Committer() {
      super("committer");
    }

    void write(Producer<String, String> producer, int transaction) {
      for (var partition : partitionsOf(TRANSACTIONS, TRANSACTIONS)) send(producer, partition, transaction, null);
    }
  }

  /** Copies each committed message exactly once: its offsets are part of its transactions. */
  static class Copier extends Transactional {
    final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();
    final List<TopicPartition> sources = partitionsOf(TRANSACTIONS);
    final Consumer<String, String> consumer = newConsumer(Map.of("group.id", "copier", "enable.auto.commit", false));
    ConsumerRecords<String, String> records;

    Copier() {
      super("copier");
      consumer.assign(sources);
    }

    void recover() {
      var stored = consumer.committed(new HashSet<>(sources), Duration.ofMillis(GIVE_UP_MS));
      for (var source : sources) {
        long offset = stored.get(source) == null ? 0 : stored.get(source).offset();
        // A coordinator that does not know of its successor responds with old offsets. If they are lost, this never ends.
        if (offset < committed.getOrDefault(source, 0L)) throw new KafkaException("the offset of " + source + " went back to " + offset);
        committed.put(source, offset);
      }
      rewind();
    }

    void rewind() {
      for (var source : sources) {
        consumer.seek(source, committed.get(source));
        note("seek", "client", getName(), "partition", source);
      }
    }

    boolean prepare() {
      records = consumer.poll(POLL);
      records.forEach(this::noteRead);
      return !records.isEmpty();
    }

    void write(Producer<String, String> producer, int transaction) {
      for (var record : records) send(producer, new TopicPartition(COPIES.name(), record.partition()), transaction, idOf(record));
      producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
    }

    void ended(boolean isCommitted) {
      if (isCommitted) records.nextOffsets().forEach((source, next) -> committed.put(source, next.offset()));
      else rewind();
    }
  }

  /** Leaves the group now and then, so that the other member goes on from the committed offsets. */
  static class Member extends Client implements ConsumerRebalanceListener {
    static final int STAY_MS = 20_000;

    Member(String name) {
      super(name);
    }

    public void run() {
      var consumer = newConsumer(Map.of("group.id", "members", "client.id", getName(), "auto.commit.interval.ms", 500,
          "session.timeout.ms", GIVE_UP_MS, "heartbeat.interval.ms", 500, "max.poll.interval.ms", 2 * GIVE_UP_MS));
      while (true) {
        try {
          consumer.subscribe(Arrays.stream(TOPICS).map(NewTopic::name).toList(), this);
          for (long endMs = System.currentTimeMillis() + STAY_MS; System.currentTimeMillis() < endMs; pause(50)) read(consumer);
          consumer.unsubscribe();
        } catch (KafkaException error) {
          error.printStackTrace();
          noteError(error);
        }
        pause(1000);
      }
    }

    void read(Consumer<String, String> consumer) {
      for (var record : consumer.poll(POLL)) {
        noteRead(record);
        groupOffsets.merge(partitionOf(record), record.offset() + 1, Math::max);
        working.countDown();
      }
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      for (var partition : partitions) note("seek", "client", getName(), "partition", partition);
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
  }
}
