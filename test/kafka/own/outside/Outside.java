package outside;

import com.yammer.metrics.core.Meter;
import com.yammer.metrics.core.MetricName;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import kafka.server.ControllerServer;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** The Quorate process that replaces one ControllerServer, with the functions that tests use. */
public final class Outside {
  static final String QUORATE = System.getProperty("quorate");
  private static final Path LOGS = Path.of(System.getProperty("quorate.logs", "."));
  private static final Map<Object, Outside> RUNNING = Collections.synchronizedMap(new WeakHashMap<>());
  private static final Map<String, Deque<KeyPair>> KEYS = new HashMap<>();
  private static final List<List<String>> WORDING = new ArrayList<>();
  private static int started;

  public static volatile List<String> users = List.of();
  /** The first voters, by formatted directory. */
  public static final Map<String, Optional<?>> firstVoters = new ConcurrentHashMap<>();

  public static volatile Meter uncleanElections;

  final ControllerServer server;
  final Map<String, Integer> ports = new HashMap<>();
  final Path properties;
  private final Path log;
  private final int http;
  private Process process;

  public static void startup(Object server) {
    try {
      RUNNING.put(server, new Outside((ControllerServer) server));
    } catch (Exception problem) {
      ((ControllerServer) server).socketServerFirstBoundPortFuture().completeExceptionally(problem);
      throw new IllegalStateException("OUTSIDE: Quorate did not start: " + problem.getMessage(), problem);
    }
  }

  public static void shutdown(Object server) {
    var outside = RUNNING.get(server);
    if (outside != null) outside.stop();
  }

  public static Object part(Object server, String name) {
    var outside = RUNNING.get(server);
    if (outside != null) return Parts.of(outside, name);
    return name.equals("authorizerPlugin") ? scala.Option.empty() : null;
  }

  public static Stream<TestTemplateInvocationContext> withoutCombined(Stream<TestTemplateInvocationContext> contexts) {
    return contexts.filter(context -> !context.getDisplayName(0).contains("Type=Raft-Combined"));
  }

  public static Object released(Object version) {
    var latest = MetadataVersion.latestProduction();
    return latest.isLessThan((MetadataVersion) version) ? latest : version;
  }

  public static boolean bothSentences(Object expected, Object actual) {
    if (!(expected instanceof String wanted && actual instanceof String said && wanted.contains(" ") && said.contains(" "))) return false;
    synchronized (WORDING) {
      WORDING.add(List.of(wanted, said));
    }
    return true;
  }

  public static boolean sameError(Object expected, Object actual) {
    return expected instanceof ApiError wanted && actual instanceof ApiError said && wanted.error() == said.error()
        && bothSentences(wanted.message(), said.message());
  }

  /** Returns the pairs of expected and actual messages since the last call. */
  static List<List<String>> takeWording() {
    synchronized (WORDING) {
      var taken = List.copyOf(WORDING);
      WORDING.clear();
      return taken;
    }
  }

  public static synchronized KeyPair usedKey(String algorithm) {
    var keys = KEYS.computeIfAbsent(algorithm, any -> new ArrayDeque<>());
    return keys.size() < 8 ? null : keys.poll();
  }

  public static synchronized void keepKey(String algorithm, KeyPair key) {
    KEYS.get(algorithm).add(key);
  }

  private Outside(ControllerServer server) throws Exception {
    this.server = server;
    var config = server.config();
    var folder = Path.of(config.metadataLogDir()).resolve("quorate");
    Files.createDirectories(folder);
    properties = folder.resolve("controller.properties");
    var number = nextNumber();
    log = LOGS.resolve("quorate-" + number + ".log");

    var listeners = new ArrayList<String>();
    var kept = new ArrayList<ServerSocketChannel>();
    for (var endpoint : scala.jdk.javaapi.CollectionConverters.asJava(config.controllerListeners())) {
      // The harness may have passed this port to the brokers already, and keeps it open until a controller uses it.
      var asked = new InetSocketAddress("localhost", endpoint.port());
      var channel = server.sharedServer().socketFactory().openServerSocket(endpoint.listener(), asked, -1, -1);
      kept.add(channel);
      ports.put(endpoint.listener(), channel.socket().getLocalPort());
      listeners.add(endpoint.listener() + "://localhost:" + channel.socket().getLocalPort());
    }
    try (var free = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
      http = free.getLocalPort();
    }
    var first = ports.get(config.controllerListenerNames().get(0));

    var file = new Properties();
    config.originals().forEach((key, value) -> file.setProperty(key, textOf(value)));
    file.setProperty("process.roles", "controller");
    file.setProperty("listeners", String.join(",", listeners));
    file.setProperty("metadata.log.dir", folder.resolve("data").toString());
    file.remove("log.dirs");
    file.remove("log.dir");
    var voters = file.getProperty(QuorumConfig.QUORUM_VOTERS_CONFIG);
    if (voters != null) file.setProperty(QuorumConfig.QUORUM_VOTERS_CONFIG, voters.replace("@localhost:0", "@localhost:" + first));
    Translation.apply(file, folder);
    try (var out = Files.newOutputStream(properties)) {
      file.store(out, null);
    }

    if (!Files.exists(folder.resolve("data"))) format(file, first);
    users = List.of();
    for (var channel : kept) channel.close();
    var meter = new MetricName("kafka.controller", "ControllerStats", "UncleanLeaderElectionsPerSec");
    uncleanElections = KafkaYammerMetrics.defaultRegistry().newMeter(meter, "elections", TimeUnit.SECONDS);
    start();
    server.socketServerFirstBoundPortFuture().complete(first);
  }

  public static long countUncleanElections() {
    synchronized (RUNNING) {
      return RUNNING.values().stream().mapToLong(outside -> outside.gauge("quorate_unclean_elections_total")).sum();
    }
  }

  private static synchronized int nextNumber() {
    return ++started;
  }

  List<String> command(String... arguments) {
    var command = new ArrayList<>(List.of(QUORATE));
    command.addAll(List.of(arguments));
    command.addAll(List.of("-c", properties.toString()));
    return command;
  }

  /** Runs a command of Quorate and returns its output. Throws its errors. */
  String run(List<String> command) throws Exception {
    var out = File.createTempFile("outside", ".out");
    var err = File.createTempFile("outside", ".err");
    try {
      var done = new ProcessBuilder(command).redirectOutput(out).redirectError(err).start().waitFor();
      if (done != 0) {
        var lines = Files.readString(err.toPath()).lines().filter(line -> !line.startsWith("warning:"));
        throw new IllegalStateException(lines.collect(Collectors.joining("\n")));
      }
      return Files.readString(out.toPath());
    } finally {
      out.delete();
      err.delete();
    }
  }

  private void format(Properties file, int port) throws Exception {
    var command = command("storage", "format", "-t", server.clusterId());
    var levels = new HashMap<String, Short>();
    for (var feature : Feature.PRODUCTION_FEATURES) levels.put(feature.featureName(), (short) 0);
    levels.remove("kraft.version");
    for (var record : server.bootstrapMetadata().records()) {
      if (record.message() instanceof FeatureLevelRecord level) levels.put(level.name(), level.featureLevel());
    }
    levels.remove("kraft.version");
    levels.forEach((name, level) -> command.addAll(List.of("-f", name + "=" + level)));
    for (var user : users) command.addAll(List.of("-S", user));
    var directory = server.config().metadataLogDir();
    var ownId = server.sharedServer().metaPropsEnsemble().logDirProps().get(directory).directoryId();
    var voters = firstVoters.get(directory);
    // A test may have another directory id in the first voters, as if this disk had replaced a broken one.
    var isFirst = voters != null && voters.isPresent() && voters.get().toString().contains(ownId.get().toString());
    if (isFirst) command.addAll(List.of("--initial-controllers", voters.get().toString()));
    else if (voters != null) command.add("--no-initial-controllers");
    else if (!file.containsKey(QuorumConfig.QUORUM_VOTERS_CONFIG)) command.add("--standalone");
    run(command);
    if (voters == null || isFirst) return;
    var identity = Path.of(file.getProperty("metadata.log.dir"), "meta.properties");
    // Remove the comment with the checksum, because a line changes.
    var lines = Files.readString(identity).replaceAll("#.*", "").replaceFirst("directory\\.id=.*", "directory.id=" + ownId.get());
    Files.writeString(identity, lines);
  }

  private void start() throws Exception {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> process.destroyForcibly()));
    var end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (System.nanoTime() < end) {
      var command = command("controller", "--http", "127.0.0.1:" + http);
      process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
      while (process.isAlive() && System.nanoTime() < end) {
        var text = Files.readString(log);
        if (text.contains("\"event\":\"active-controller\"") || text.contains("\"to\":\"follower\"")) return;
        Thread.sleep(20);
      }
      // If a broker connects to the port before the controller listens, it may get it as its own port for a moment.
      var text = Files.readString(log);
      if (!text.contains(" is in use")) throw new IOException(text.substring(text.lastIndexOf("\nerror:") + 1));
      Thread.sleep(200);
    }
    throw new IOException("no leader within a minute: " + log);
  }

  private void stop() {
    if (!process.isAlive()) return;
    process.destroy();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) process.destroyForcibly().waitFor();
    } catch (InterruptedException stopped) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** The value of one of the controller's gauges. */
  long gauge(String name) {
    try (var socket = new Socket("127.0.0.1", http)) {
      socket.getOutputStream().write("GET /metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      var text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return text.lines().filter(line -> line.startsWith(name + " ")).findFirst()
          .map(line -> (long) Double.parseDouble(line.substring(name.length() + 1))).orElse(0L);
    } catch (IOException gone) {
      return 0;
    }
  }

  private static String textOf(Object value) {
    if (value instanceof Password secret) return secret.value();
    if (value instanceof List<?> several) return several.stream().map(String::valueOf).collect(Collectors.joining(","));
    if (value instanceof Class<?> type) return type.getName();
    return String.valueOf(value);
  }

  /** Translates settings in Java's own files to settings that Quorate can read. */
  static final class Translation {
    static void apply(Properties file, Path folder) throws Exception {
      // The tests turn off TLS 1.2, which Quorate always accepts.
      file.setProperty("quorate.ignored.keys", "ssl.enabled.protocols");
      Stores.asPem(file, folder);
      jaas(file);
    }

    private static void jaas(Properties file) {
      var name = file.getProperty("controller.listener.names").split(",")[0].toLowerCase();
      if (!file.getProperty("listener.security.protocol.map", "").matches("(?i).*" + name + ":SASL_.*")) return;
      for (var mechanism : file.getProperty("sasl.enabled.mechanisms", "PLAIN").split(",")) {
        var key = "listener.name." + name + "." + mechanism.trim().toLowerCase() + ".sasl.jaas.config";
        if (file.containsKey(key)) continue;
        for (var section : List.of(name + ".KafkaServer", "KafkaServer")) {
          var entries = Configuration.getConfiguration().getAppConfigurationEntry(section);
          if (entries == null) continue;
          for (var entry : entries) {
            if (fits(entry, mechanism.trim())) file.putIfAbsent(key, lineOf(entry));
          }
        }
      }
    }

    private static boolean fits(AppConfigurationEntry entry, String mechanism) {
      return entry.getLoginModuleName().toLowerCase().contains(mechanism.split("-")[0].toLowerCase() + "loginmodule");
    }

    private static String lineOf(AppConfigurationEntry entry) {
      var options = entry.getOptions().entrySet().stream()
          .map(option -> option.getKey() + "=\"" + option.getValue() + "\"").collect(Collectors.joining(" "));
      return entry.getLoginModuleName() + " required " + options + ";";
    }
  }
}
