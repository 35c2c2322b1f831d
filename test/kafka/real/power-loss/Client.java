import java.io.*;
import java.net.Socket;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * Client.java BROKERS TOPIC PARTITIONS
 * It reads one command per line and responds with one line of JSON. power-loss.test.ts describes the commands.
 */
public class Client {
  static final int POLL_MS = 100, SEND_PAUSE_MS = 20, MESSAGES_PER_PARTITION = 50;
  static final Duration TIMEOUT = Duration.ofMinutes(4);
  /** ApiVersions in version 0, with its length and without a client id. */
  static final byte[] API_VERSIONS = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

  final String brokers, topic;
  final Map<String, Object> settings;
  final List<TopicPartition> partitions = new ArrayList<>();
  final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  volatile boolean isWriting;
  Thread writer;
  int sent;

  Client(String[] args) {
    brokers = args[0];
    topic = args[1];
    for (int index = 0; index < Integer.parseInt(args[2]); index++) partitions.add(new TopicPartition(topic, index));
    // Longer backoffs would hide when the partitions get their leaders.
    settings = Map.of("bootstrap.servers", brokers, "retry.backoff.max.ms", POLL_MS, "reconnect.backoff.max.ms", POLL_MS,
        "allow.auto.create.topics", false);
  }

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    var client = new Client(args);
    var commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) System.out.println(client.execute(line));
    Runtime.getRuntime().halt(0);
  }

  Object execute(String command) throws Exception {
    switch (command) {
      case "awaitBrokers" -> {
        for (String broker : brokers.split(",")) while (!responds(broker.split(":"))) Thread.sleep(POLL_MS);
      }
      case "create" -> create();
      case "awaitLeaders" -> awaitLeaders();
      case "write" -> write();
      case "stop" -> {
        isWriting = false;
        writer.join();
        return acknowledged;
      }
      case "read" -> {
        return read();
      }
      default -> throw new IllegalArgumentException("unknown command " + command);
    }
    return null;
  }

  static boolean responds(String[] address) {
    try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
      socket.getOutputStream().write(API_VERSIONS);
      return socket.getInputStream().read() >= 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  void create() throws Exception {
    try (var admin = Admin.create(settings)) {
      var created = new NewTopic(topic, partitions.size(), (short) 3).configs(Map.of("min.insync.replicas", "2"));
      admin.createTopics(List.of(created)).all().get();
    }
  }

  /** Only a leader that serves reports the first offset. */
  void awaitLeaders() {
    try (var consumer = newConsumer()) {
      consumer.beginningOffsets(partitions, TIMEOUT);
    }
  }

  void write() throws InterruptedException {
    var missing = partitions.stream().map(partition -> new CountDownLatch(MESSAGES_PER_PARTITION)).toList();
    isWriting = true;
    writer = new Thread(() -> produce(missing));
    writer.start();
    for (var latch : missing) latch.await();
  }

  void produce(List<CountDownLatch> missing) {
    // A leader that has rejected a new producer's first batch may accept the second. The first would then be stuck.
    var oneAtATime = new HashMap<>(settings);
    oneAtATime.put("max.in.flight.requests.per.connection", 1);
    var producer = new KafkaProducer<>(oneAtATime, new StringSerializer(), new StringSerializer());
    for (; isWriting; LockSupport.parkNanos(SEND_PAUSE_MS * 1_000_000L)) {
      for (var partition : partitions) {
        int number = sent++;
        producer.send(new ProducerRecord<>(topic, partition.partition(), null, "message " + number + ";"), (where, error) -> {
          if (error != null) return;
          acknowledged.add(number);
          missing.get(where.partition()).countDown();
        });
      }
    }
    producer.close(Duration.ZERO);
  }

  List<String> read() {
    var numbers = new ArrayList<String>();
    try (var consumer = newConsumer()) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions, TIMEOUT);
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition)))
        for (var record : consumer.poll(Duration.ofMillis(POLL_MS))) numbers.add(record.value().replaceAll("\\D", ""));
    }
    return numbers;
  }

  KafkaConsumer<String, String> newConsumer() {
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }
}
