import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/**
 * Kafka's own clients for the twin runs: Clients SETTING=VALUE...
 * It reads one command per line and responds with one line of JSON. clients.ts describes the commands.
 */
public class Clients {
  static final String MARKER = "marker";
  static final int PARTITIONS_PER_IDLE_TOPIC = 20;

  final Map<String, String> connection;
  final Admin admin;
  /** It soon gives up a connection that a failure has left dead. */
  final Admin observer;
  final CoordinatorLogs coordinatorLogs = new CoordinatorLogs(this);
  final Map<String, Application> applications = new ConcurrentHashMap<>();
  final Map<TopicPartition, Long> readUpTo = new HashMap<>();
  final List<NewTopic> idleTopics = new ArrayList<>();

  Clients(Map<String, String> connection) {
    this.connection = connection;
    observer = Admin.create(settings(Map.of("request.timeout.ms", 3000)));
    admin = Admin.create(settings(Map.of()));
  }

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    var clients = new Clients(pairs(args, 0));
    var commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) System.out.println(clients.execute(line.split(" ")));
    Runtime.getRuntime().halt(0);
  }

  Object execute(String[] words) throws Exception {
    switch (words[0]) {
      case "create" -> create(words[1], words[2], pairs(words, 3));
      case "configure" -> configure(new ConfigResource(ConfigResource.Type.TOPIC, words[1]), words[2], words[3]);
      case "configure-brokers" -> configure(new ConfigResource(ConfigResource.Type.BROKER, ""), words[1], words[2]);
      case "password" -> changePassword(words[1], words[2]);
      case "delete" -> delete(words[1]);
      case "coordinators" -> { return coordinatorLogs.create(); }
      case "fill" -> coordinatorLogs.fill(Integer.parseInt(words[2]), words[1], List.of(words[3].split(",")), List.of(words[4].split(",")));
      case "start" -> applications.put(words[1], new Application(this, words));
      case "consume" -> new Thread(() -> applications.get(words[1]).consume(pairs(words, 2))).start();
      case "stop" -> applications.get(words[1]).isStopping = true;
      case "progress" -> { return applications.get(words[1]).progressMs(); }
      case "take" -> { return applications.get(words[1]).take(Long.parseLong(words[2])); }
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
    all.putAll(connection);
    return all;
  }

  Producer<String, byte[]> newProducer(Map<String, ?> own) {
    return new KafkaProducer<>(settings(own), new StringSerializer(), new ByteArraySerializer());
  }

  Consumer<String, byte[]> newConsumer(Map<String, ?> more) {
    var own = new HashMap<String, Object>(Map.of("isolation.level", "read_committed", "allow.auto.create.topics", false));
    if (!more.containsKey("group.id")) own.put("fetch.max.wait.ms", 20);
    own.putAll(more);
    return new KafkaConsumer<>(settings(own), new StringDeserializer(), new ByteArrayDeserializer());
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
    idleTopics.clear();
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
      for (int number = 0; number < count; number++) results.add(producer.send(new ProducerRecord<>(topic, "" + number, value)));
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

  void configure(ConfigResource resource, String key, String value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
  }

  void changePassword(String user, String password) throws Exception {
    var kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, kind, password))).all().get();
  }

  /** A message with acks=1 may be beyond the high watermark. So this writes a marker with acks=all, and reads up to it. */
  String read(List<String> topics) throws Exception {
    var partitions = readUpTo.keySet().stream().filter(one -> topics.contains(one.topic())).toList();
    var markers = new HashMap<TopicPartition, Future<RecordMetadata>>();
    try (var producer = newProducer(Map.of())) {
      for (var one : partitions) markers.put(one, producer.send(new ProducerRecord<>(one.topic(), one.partition(), MARKER, null)));
    }
    var keys = new StringJoiner(",", "[", "]");
    try (var consumer = newConsumer(Map.of())) {
      consumer.assign(partitions);
      for (var one : partitions) consumer.seek(one, readUpTo.get(one));
      for (var one : partitions)
        while (consumer.position(one) <= markers.get(one).get().offset())
          for (var record : consumer.poll(Duration.ofMillis(50)))
            keys.add('"' + record.key() + '"');
      for (var one : partitions) readUpTo.put(one, consumer.position(one));
    }
    return keys.toString();
  }

  String balance(boolean mayElect) throws InterruptedException {
    try {
      var quorum = observer.describeMetadataQuorum().quorumInfo().get();
      var names = observer.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
      boolean isWhole = true;
      var misplaced = new HashSet<TopicPartition>();
      for (var topic : observer.describeTopics(names).allTopicNames().get().values()) {
        for (var partition : topic.partitions()) {
          if (partition.isr().size() < partition.replicas().size()) isWhole = false;
          else if (partition.leader() == null || partition.leader().id() != partition.replicas().get(0).id())
            misplaced.add(new TopicPartition(topic.name(), partition.partition()));
        }
      }
      if (mayElect && isWhole && !misplaced.isEmpty()) observer.electLeaders(ElectionType.PREFERRED, misplaced).partitions().get();
      return "{\"isInSync\":" + isWhole + ",\"isBalanced\":" + (isWhole && misplaced.isEmpty()) + ",\"activeController\":" + quorum.leaderId() + "}";
    } catch (ExecutionException error) {
      System.err.println("the cluster is not ready: " + error.getCause());
      return "{\"isInSync\":false,\"isBalanced\":false,\"activeController\":-1}";
    }
  }
}
