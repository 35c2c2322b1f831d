import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;

/**
 * The Java clients of the mode `transactions`: TransactionLoad BROKERS HISTORY_FILE
 * clients.ts describes the commands, and writers.ts the writers.
 */
public class TransactionLoad extends Workload {
  static final NewTopic BUSY = topic("busy", 3, 3, 2), MIXED = topic("mixed", 3, 3, 2), IDLE = topic("idle", 3, 3, 2);
  static final NewTopic[] ALL = {BUSY, MIXED, IDLE};
  /** The offsets of all groups are for this partition. */
  static final TopicPartition SOURCE = new TopicPartition(BUSY.name(), 0);
  static final String OFFSETS_TOPIC = "__consumer_offsets";
  static final int TIMEOUT_MS = 3000, MARKER_WAIT_MS = 10_000, PLAIN_BYTES = 5000, PLAIN_INTERVAL_MS = 80;
  /** With the default timeouts, a client that waits for a lost machine would sit out the next failures too. */
  static final Map<String, Object> PROMPT = Map.of("request.timeout.ms", TIMEOUT_MS,
      "socket.connection.setup.timeout.ms", TIMEOUT_MS, "socket.connection.setup.timeout.max.ms", TIMEOUT_MS);

  static final List<Writer> writers = new ArrayList<>();
  static final AtomicInteger plainMessages = new AtomicInteger();
  static final List<Client> others = new ArrayList<>();
  static Admin admin;

  public static void main(String[] args) throws Exception {
    open(args);
    admin = Admin.create(with("bootstrap.servers", brokers));
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) System.out.println(execute(line.split(" ")));
    exit(0);
  }

  /** Returns JSON. */
  static String execute(String[] words) throws Exception {
    switch (words[0]) {
      case "create" -> {
        createTopics(ALL);
        others.addAll(List.of(new Plain(), new Reader()));
        others.forEach(Thread::start);
      }
      case "write" -> {
        var writer = new Writer(words[1], List.of(words[2].split(",")), Integer.parseInt(words[3]), Integer.parseInt(words[4]));
        writers.add(writer);
        writer.start();
      }
      case "await" -> {
        for (var writer : writers) writer.working.await();
      }
      case "state" -> {
        return state();
      }
      case "elect" -> {
        return elect();
      }
      case "finish" -> finish(writers);
      case "inspect" -> {
        finish(others);
        abortHanging();
        readLog(ALL);
        readOffsets();
        if (history.checkError()) throw new IOException("cannot write the history");
        return "" + plainMessages;
      }
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "{}";
  }

  static Map<String, Object> with(String key, Object value) {
    var settings = new HashMap<>(PROMPT);
    settings.put(key, value);
    return settings;
  }

  static String state() throws InterruptedException {
    try {
      var names = new ArrayList<>(List.of(OFFSETS_TOPIC, "__transaction_state"));
      for (var topic : ALL) names.add(topic.name());
      var topics = admin.describeTopics(names, new DescribeTopicsOptions().timeoutMs(TIMEOUT_MS)).allTopicNames().get();
      var partitions = topics.values().stream().flatMap(topic -> topic.partitions().stream()).toList();
      if (partitions.stream().anyMatch(one -> one.isr().size() < one.replicas().size())) return stateOf("replicas are out of sync", false, -1);
      // A lost machine stays in sync until its session ends, so each broker must also respond.
      var brokerIds = partitions.stream().flatMap(one -> one.replicas().stream()).map(Node::id).distinct().toList();
      admin.describeLogDirs(brokerIds, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS)).allDescriptions().get();
      int active = admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS)).quorumInfo().get().leaderId();
      return stateOf(null, partitions.stream().allMatch(one -> one.replicas().get(0).equals(one.leader())), active);
    } catch (ExecutionException error) {
      return stateOf("a request failed with " + error.getCause().getClass().getSimpleName(), false, -1);
    }
  }

  static String stateOf(String problem, boolean isBalanced, int active) {
    return String.format("{\"problem\":%s,\"isBalanced\":%b,\"activeController\":%d}", problem == null ? null : '"' + problem + '"', isBalanced, active);
  }

  static String elect() throws InterruptedException {
    try {
      var results = admin.electLeaders(ElectionType.PREFERRED, null, new ElectLeadersOptions().timeoutMs(TIMEOUT_MS)).partitions().get();
      return results.values().stream().flatMap(Optional::stream).findFirst().map(TransactionLoad::jsonOf).orElse("null");
    } catch (ExecutionException error) {
      return jsonOf(error.getCause());
    }
  }

  static String jsonOf(Throwable error) {
    return '"' + error.getClass().getSimpleName() + '"';
  }

  /** Does what an operator would do with kafka-transactions.sh. Otherwise nobody could read the later messages. */
  static void abortHanging() throws Exception {
    var open = openTransactions();
    for (long endMs = System.currentTimeMillis() + MARKER_WAIT_MS; !open.isEmpty() && System.currentTimeMillis() < endMs; pause(500))
      open = openTransactions();
    var ids = new HashMap<Long, String>();
    for (var listed : admin.listTransactions().all().get()) ids.put(listed.producerId(), listed.transactionalId());
    for (var entry : open) {
      var producer = entry.getValue();
      note("hanging", "partition", entry.getKey(), "transactionalId", ids.get(producer.producerId()), "writtenMs", producer.lastTimestamp());
      // A broker rejects the marker of a coordinator that is older than the last one.
      int coordinatorEpoch = Math.max(0, producer.coordinatorEpoch().orElse(0));
      admin.abortTransaction(new AbortTransactionSpec(entry.getKey(), producer.producerId(), (short) producer.producerEpoch(), coordinatorEpoch)).all().get();
    }
  }

  static List<Map.Entry<TopicPartition, ProducerState>> openTransactions() throws Exception {
    var partitions = new ArrayList<>(partitionsOf(ALL));
    for (var one : admin.describeTopics(List.of(OFFSETS_TOPIC)).allTopicNames().get().get(OFFSETS_TOPIC).partitions())
      partitions.add(new TopicPartition(OFFSETS_TOPIC, one.partition()));
    var open = new ArrayList<Map.Entry<TopicPartition, ProducerState>>();
    admin.describeProducers(partitions).all().get().forEach((partition, state) -> {
      for (var producer : state.activeProducers())
        if (producer.currentTransactionStartOffset().isPresent()) open.add(Map.entry(partition, producer));
    });
    return open;
  }

  static void readOffsets() throws Exception {
    var groups = new HashMap<String, ListConsumerGroupOffsetsSpec>();
    for (var group : admin.listGroups().all().get()) groups.put(group.groupId(), new ListConsumerGroupOffsetsSpec());
    admin.listConsumerGroupOffsets(groups).all().get().forEach((group, offsets) -> {
      if (offsets.get(SOURCE) != null) note("stored", "group", group, "offset", offsets.get(SOURCE).offset());
    });
  }

  /** Its messages may get lost, so the history leaves them out. */
  static class Plain extends Client {
    Plain() {
      super("plain");
    }

    public void run() {
      var producer = newProducer(getName(), with("acks", "1"));
      String value = "p".repeat(PLAIN_BYTES);
      for (; !isFinishing; pause(PLAIN_INTERVAL_MS))
        for (var to : partitionsOf(MIXED))
          producer.send(new ProducerRecord<>(to.topic(), to.partition(), getName(), value), (where, error) -> {
            if (error == null) plainMessages.incrementAndGet();
            else noteError(error);
          });
      producer.close();
    }
  }

  /** Reads during the failures, and so also sees what is there only for a while. */
  static class Reader extends Client {
    Reader() {
      super("reader");
    }

    public void run() {
      try (var consumer = newConsumer(Map.of())) {
        consumer.assign(partitionsOf(ALL));
        for (; !isFinishing; pause(200)) for (var record : consumer.poll(POLL)) if (isInHistory(record)) noteRead(record);
      }
    }
  }

  static class Writer extends Client {
    final List<TopicPartition> partitions;
    final int tickMs, restMs;
    int rounds;
    /** The transactions whose markers may still be on their way. */
    final List<Integer> incomplete = new ArrayList<>();

    Writer(String name, List<String> topics, int tickMs, int restMs) {
      super(name);
      this.partitions = partitionsOf(ALL).stream().filter(one -> topics.contains(one.topic())).toList();
      this.tickMs = tickMs;
      this.restMs = restMs;
    }

    public void run() {
      while (!isFinishing) {
        String id = restMs == 0 ? getName() : getName() + "-" + rounds;
        tryWithProducer(id, producer -> {
          while (transact(producer, id) && restMs == 0 && !isFinishing) continue;
        });
        long restEndMs = System.currentTimeMillis() + restMs;
        // The start of a producer aborts the open transaction of its id, and waits for the markers.
        while (!tryWithProducer(id, producer -> noteCompleted())) pause(100);
        sleepUntil(restEndMs);
      }
    }

    boolean tryWithProducer(String id, java.util.function.Consumer<Producer<String, String>> work) {
      var producer = newProducer(getName(), with("transactional.id", id));
      try {
        producer.initTransactions();
        work.accept(producer);
        return true;
      } catch (KafkaException | IllegalStateException error) {
        error.printStackTrace();
        noteError(error);
        return false;
      } finally {
        producer.close(Duration.ZERO);
      }
    }

    /** Returns whether the producer may go on. */
    @SuppressWarnings("removal") // The group has no member that could supply its metadata.
    boolean transact(Producer<String, String> producer, String id) {
      int transaction = transactionIds.incrementAndGet();
      String group = "group-" + transaction;
      boolean commits = rounds++ % 2 == 0;
      long startMs = System.currentTimeMillis();
      note("begin", "client", getName(), "transaction", transaction, "transactionalId", id, "group", group);
      try {
        producer.beginTransaction();
        for (var partition : partitions) send(producer, partition, transaction, null);
        producer.flush();
        producer.sendOffsetsToTransaction(Map.of(SOURCE, new OffsetAndMetadata(transaction)), new ConsumerGroupMetadata(group));
        noteCompleted();
      } finally {
        incomplete.add(transaction);
      }
      working.countDown();
      long writtenMs = System.currentTimeMillis();
      sleepUntil((writtenMs / tickMs + 1) * tickMs);
      long endMs = System.currentTimeMillis();
      note(commits ? "commit" : "abort", "transaction", transaction);
      if (commits) {
        producer.commitTransaction();
        note("committed", "transaction", transaction);
      } else producer.abortTransaction();
      // Before version 2, a request that timed out can arrive late and end the next transaction (KAFKA-17754).
      return transactionVersion >= 2 || Math.max(writtenMs - startMs, System.currentTimeMillis() - endMs) < TIMEOUT_MS;
    }

    void noteCompleted() {
      for (int transaction : incomplete) note("completed", "transaction", transaction);
      incomplete.clear();
    }

    void sleepUntil(long wallMs) {
      for (long leftMs; !isFinishing && (leftMs = wallMs - System.currentTimeMillis()) > 0; ) pause((int) Math.min(leftMs, 500));
    }
  }
}
