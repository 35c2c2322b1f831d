import java.time.Duration;
import java.time.Instant;
import java.util.*;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;

/** The producers of one load, and the group that reads their messages. It keeps the times of each message. */
class Application {
  /** The consumer's work on a batch. Without it, each partition's message would get a commit of its own. */
  static final int PROCESSING_MS = 20;

  static class Message {
    int number, producer, partition;
    long dueMs, doneMs, committedMs;
    boolean isAcknowledged;

    @Override public String toString() {
      return List.of(number, dueMs, doneMs, isAcknowledged, partition, committedMs).toString();
    }
  }

  final Clients clients;
  final String name, topic;
  final int partitions, batchSize, burst, intervalMs;
  final byte[] value;
  final Map<String, String> settings;
  volatile boolean isStopping;
  /** The messages that are not taken yet, by number. These fields are guarded by `this`. */
  final Map<Integer, Message> messages = new LinkedHashMap<>();
  final Set<Message> pending = new LinkedHashSet<>();
  /** For each producer and partition, when the newest committed message was due. */
  final long[] committedUpToMs;
  int next;

  /** start NAME TOPIC MODE PARTITIONS PRODUCER_IDS BYTES BATCH BURST INTERVAL_MS [SETTING=VALUE ...] */
  Application(Clients clients, String[] words) {
    this.clients = clients;
    name = words[1];
    topic = words[2];
    partitions = Integer.parseInt(words[4]);
    String[] ids = words[5].split(",");
    value = new byte[Integer.parseInt(words[6])];
    batchSize = Integer.parseInt(words[7]);
    burst = Integer.parseInt(words[8]);
    intervalMs = Integer.parseInt(words[9]);
    settings = Clients.pairs(words, 10);
    committedUpToMs = new long[ids.length * partitions];
    // Random text of four letters is hard work for gzip.
    var random = new Random(1);
    for (int at = 0; at < value.length; at++) value[at] = (byte) ('a' + random.nextInt(4));
    for (int count = 0; count < ids.length; count++) {
      int index = count;
      new Thread(switch (words[3]) {
        case "paced" -> (Runnable) () -> writePaced(index);
        case "serial" -> (Runnable) () -> writeSerially(index);
        case "transactions" -> (Runnable) () -> writeTransactions(index, ids[index]);
        default -> throw new IllegalArgumentException("unknown mode " + words[3]);
      }).start();
    }
  }

  /** A wait counts from the time at which the message was due, so a `send` that blocks hides nothing. */
  void writePaced(int index) {
    try (var producer = clients.newProducer(settings)) {
      int count = 0;
      for (long dueMs = nextTickMs(); !isStopping; dueMs += intervalMs) {
        sleepUntil(dueMs);
        for (int at = 0; at < burst; at++) send(producer, begin(index, count++ / batchSize % partitions, dueMs));
      }
    }
  }

  void writeSerially(int index) {
    try (var producer = clients.newProducer(settings)) {
      while (!isStopping) {
        send(producer, begin(index, index % partitions, System.currentTimeMillis()));
        producer.flush();
      }
    }
  }

  /** After an error, a new producer takes over the id, as after a restart of the application. */
  void writeTransactions(int index, String id) {
    var own = new HashMap<>(settings);
    own.put("transactional.id", id);
    for (Producer<String, byte[]> producer = null; !isStopping; sleepUntil(nextTickMs())) {
      long dueMs = System.currentTimeMillis();
      var batch = new ArrayList<Message>();
      while (batch.size() < partitions) batch.add(begin(index, batch.size(), dueMs));
      KafkaException failure = null;
      try {
        if (producer == null) (producer = clients.newProducer(own)).initTransactions();
        producer.beginTransaction();
        for (var message : batch) producer.send(recordOf(message));
        producer.commitTransaction();
      } catch (KafkaException error) {
        failure = error;
        producer.close(Duration.ZERO);
        producer = null;
      }
      for (var message : batch) complete(message, failure);
    }
  }

  void consume(Map<String, String> own) {
    try (var consumer = clients.newConsumer(own)) {
      consumer.subscribe(List.of(topic));
      for (var keys = new ArrayList<String>(); !isStopping; ) {
        try {
          for (var record : consumer.poll(Duration.ofSeconds(1))) keys.add(record.key());
          if (keys.isEmpty()) continue;
          sleepUntil(System.currentTimeMillis() + PROCESSING_MS);
          for (var record : consumer.poll(Duration.ZERO)) keys.add(record.key());
          consumer.commitSync();
          noteCommit(keys);
          keys.clear();
        } catch (KafkaException error) {
          log("the group failed: " + error);
        }
      }
    }
  }

  void send(Producer<String, byte[]> producer, Message message) {
    producer.send(recordOf(message), (where, error) -> complete(message, error));
  }

  ProducerRecord<String, byte[]> recordOf(Message message) {
    return new ProducerRecord<>(topic, message.partition, name + ":" + message.number, value);
  }

  /** All producers send at the same moments. Followers then need fewer fetches, which saves CPU time. */
  long nextTickMs() {
    return (System.currentTimeMillis() / intervalMs + 1) * intervalMs;
  }

  static void sleepUntil(long timeMs) {
    while (System.currentTimeMillis() < timeMs) LockSupport.parkUntil(timeMs);
  }

  void log(String text) {
    System.err.println(Instant.now() + " " + name + ": " + text);
  }

  synchronized Message begin(int producer, int partition, long dueMs) {
    var message = new Message();
    message.number = next++;
    message.producer = producer;
    message.partition = partition;
    message.dueMs = dueMs;
    messages.put(message.number, message);
    pending.add(message);
    return message;
  }

  synchronized void complete(Message message, Exception error) {
    if (error != null) log("message " + message.number + " failed: " + error);
    message.doneMs = System.currentTimeMillis();
    message.isAcknowledged = error == null;
    pending.remove(message);
    notifyAll();
  }

  synchronized void noteCommit(List<String> keys) {
    String prefix = name + ":";
    for (String key : keys) {
      var message = key.startsWith(prefix) ? messages.get(Integer.valueOf(key.substring(prefix.length()))) : null;
      if (message == null || message.committedMs != 0) continue;
      message.committedMs = System.currentTimeMillis();
      int at = message.producer * partitions + message.partition;
      committedUpToMs[at] = Math.max(committedUpToMs[at], message.dueMs);
    }
  }

  synchronized long progressMs() {
    return Math.min(oldestPendingMs(), Arrays.stream(committedUpToMs).min().getAsLong());
  }

  synchronized long oldestPendingMs() {
    return pending.isEmpty() ? Long.MAX_VALUE : pending.iterator().next().dueMs;
  }

  synchronized List<Message> take(long untilMs) throws InterruptedException {
    while (oldestPendingMs() < untilMs) wait();
    var taken = messages.values().stream().filter(one -> one.dueMs < untilMs && one.doneMs != 0).toList();
    for (var message : taken) messages.remove(message.number);
    return taken;
  }
}
