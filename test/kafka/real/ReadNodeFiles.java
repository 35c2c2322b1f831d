import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import kafka.docker.KafkaDockerWrapper$;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Prints one line of JSON for each file: what KafkaConfig reads in it, or why it rejects it. A file NAME.json has the
 * variables of Apache's image.
 */
public class ReadNodeFiles {
  static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  public static void main(String[] files) throws Exception {
    for (String file : files) {
      Map<String, Object> result;
      try {
        Properties properties = file.endsWith(".json") ? ofImage(file) : Utils.loadProps(file);
        result = Map.of("values", valuesOf(KafkaConfig.fromProps(properties, false)));
      } catch (RuntimeException rejected) {
        result = Map.of("error", rejected.toString());
      }
      System.out.println(JSON.writeValueAsString(result));
    }
  }

  @SuppressWarnings("unchecked")
  static Properties ofImage(String file) throws IOException {
    Map<String, String> variables = JSON.readValue(new File(file), Map.class);
    var environment = scala.collection.immutable.Map$.MODULE$.from(CollectionConverters.asScala(variables));
    String text = KafkaDockerWrapper$.MODULE$.getServerConfigsFromEnv(environment).mkString("\n");
    Properties properties = new Properties();
    properties.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    return properties;
  }

  static Map<String, String> valuesOf(KafkaConfig config) {
    Map<String, String> values = new TreeMap<>();
    // Keys for single listeners and for plug-ins are only among the originals.
    config.originals().forEach((key, value) -> values.put(key, value.toString()));
    config.values().forEach((key, value) -> values.put(key, value instanceof Password secret ? secret.value() : String.valueOf(value)));
    // These keys differ in the broker's file. What counts is their meaning for the broker.
    List<String> ofController = items(config.controllerListenerNames());
    values.put("listeners", items(config.dataPlaneListeners()).toString());
    values.put("advertised.listeners", items(config.effectiveAdvertisedBrokerListeners()).toString());
    values.put("early.start.listeners", items(config.earlyStartListeners()).stream()
        .filter(name -> ofController.stream().noneMatch(other -> name.equals("ListenerName(" + other + ")"))).sorted().toList().toString());
    values.put("log.dirs", absolute(items(config.logDirs())));
    values.put("metadata.log.dir", absolute(List.of(config.metadataLogDir())));
    values.computeIfPresent("cordoned.log.dirs", (key, value) -> absolute(items(config.values().get(key))));
    List<String> servers = config.getList("controller.quorum.bootstrap.servers");
    List<String> voters = config.getList("controller.quorum.voters").stream().map(voter -> voter.replaceFirst(".*@", "")).toList();
    values.put("controller.quorum.bootstrap.servers", (servers.isEmpty() ? voters : servers).toString());
    values.keySet().removeAll(List.of("process.roles", "controller.quorum.voters", "controller.quorum.auto.join.enable"));
    return values;
  }

  static String absolute(List<String> dirs) {
    return String.join(",", dirs.stream().map(dir -> dir.equals("*") ? dir : new File(dir).toPath().toAbsolutePath().normalize().toString()).toList());
  }

  /** Releases differ in whether they return collections of Java or of Scala. */
  static List<String> items(Object collection) {
    Iterable<?> all = collection instanceof scala.collection.Iterable<?> ofScala ? CollectionConverters.asJava(ofScala) : (Iterable<?>) collection;
    List<String> texts = new ArrayList<>();
    all.forEach(item -> texts.add(item.toString()));
    return texts;
  }
}
