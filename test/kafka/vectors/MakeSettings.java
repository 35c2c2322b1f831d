import java.util.*;
import java.util.stream.*;
import kafka.server.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.apache.kafka.server.config.QuotaConfig;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Prints what Kafka's own classes make of settings: one line for each type with the values that it reads from TEXTS, one line for
 * all settings that accept the same values in TEXTS, and then lines for random sets of settings of a topic, of brokers or of a
 * group.
 */
public class MakeSettings {
  static final List<String> TEXTS = List.of("", " ", "0", "1", "-1", "-2", "-3", "2", "3", "5", "9", "10", "12", "14", "17", "22", "23",
      "100", "1000", "5000", "15000", "45000", "60000", "524288", "1048575", "1048576", "2147483639", "2147483647", "2147483648",
      "9223372036854775807", "9223372036854775808", "-9223372036854775808", " 7 ", "+7", "007", "7.0", "0.5", "1.5", "1e3", "1e-3", "-0.5",
      ".5", "5.", "0x10", "true", "false", "TRUE", " true ", "yes", "delete", "compact", "compact,delete", "delete, compact",
      "delete,delete", "delete,", "Delete", "producer", "gzip", "GZIP", "none", "uncompressed", " zstd ", "CreateTime", "LogAppendTime",
      "createtime", "0:1", "0:1,1:2", "0:1, 1:2", "0:1,0:1", "*", "0:1,*", "-1:0", "a:b", "a", "a,b", "a, b", "a,,b", "a,a", "latest",
      "LATEST", " latest ", "earliest", "by_duration:PT1H", "by_duration:P1D", "by_duration:P1DT2H3M4.5S", "by_duration:PT0S",
      "by_duration:-PT1H", "by_duration:PT-1H", "by_duration:pt1h", "by_duration:P1M", "by_duration:P", "by_duration:PT", "by_duration:x",
      "by_duration:", "by_duration: PT1H", "BY_DURATION:PT1H", "read_committed", "READ_COMMITTED", "__x", "x_", "sticky", "client_id=x", "client_id=x.*",
      "client_id=[", "client_id=(", "client_id=*", "client_id=", "client_id", "client_id=a=b", "client_id=a,client_id=b", "client_id=a,client_id=a",
      "client_id=a,client_source_port=1", " client_id = x ", "user=x", "client_id=(?<n>a)\\k<n>", "client_id=a++", "client_id=\\p{Alpha}",
      "client_id=a{2,1}", "required", "a:5", "a:x", "127.0.0.1:5,h:6",
      // Whole numbers.
      "+0", "-0", "+-7", "+", "- 7", "7 7", "7L", "1_000", "1,000", "0000000000000000000000007", "32767", "32768", "-32769", "-2147483649",
      "\u0667", "\uff11\uff12", "\ud835\udfd5", "\u22121", "+0002000000", "\uff12000000", "\1" + "2000000", "\u0660",
      // What counts as a space.
      "\t7\r\n", "\1" + "7\37", "\u00a07", "7\u2003", "\ufeff7", "\u00a0", "\1", "\1true", "true\u00a0", "\u00a0gzip", "gzip\1", "\u00a0latest",
      "\1latest", "\1__x", "\u00a0__x", "True", "fal\u017fe",
      // Fractions.
      "+0.5", "+.5", "-0.0", "0.5d", "0.5F", "0.5dd", "5e-1f", "1E+0", "1e", ".", "1e-400", "-1e-400", "1e400", "1.00000000000000000001", "NaN", "-NaN",
      "nan", "NaNd", "Infinity", "-Infinity", "0x1p-1", "0X.8P0d", "0x1.8p1", "0x0.8", "0xp1", "0,5", "\u0660.\u0665", "\1" + "0.5", "0.5\u00a0",
      // Lists.
      ",", " , ", ",delete", "delete,,compact", "delete\t,\ncompact", "delete,\u00a0compact", "delete,\1compact", "\1delete", "a,", ",a", "a,\1", "a,\u00a0",
      ",0:1", "0:1,", "0:1,,1:2", "0:1 , 1:2", "0:1,\1" + "1:2", "0:1,\u00a01:2", "0 : 1", "+0:1", "00:01", "0:99999999999", "\u0660:\u0661", "0:", "0:1:2",
      "*,", ",*", " * ", "*,*", "**", "a:5,", ",a:5", "a:5,,h:6", "a: 5", "a:+5", ":5", "a:-5", "a:\u0665", "a:2147483648", "a:000000000005", "[::1]:5",
      "client_id=x,", ",client_id=x", "client_id\t=x", "client_id\u00a0=x");
  static final Random RANDOM = new Random(1);
  /** Settings by their type and the values that they accept. */
  static final Map<String, String> ALIKE = new LinkedHashMap<>();
  static final Map<String, Integer> SEEN = new HashMap<>();
  /** The reason for the last rejection. */
  static String why = "";

  public static void main(String[] args) {
    int count = args.length == 0 ? 600 : Integer.parseInt(args[0]);
    ControllerConfigurationValidator plain = validator(Map.of());
    line("texts", escaped(String.join("|", TEXTS)));
    for (String type : List.of("LONG", "DOUBLE", "BOOLEAN", "LIST"))
      line("parsed", type, TEXTS.stream().map(text -> escaped(parsed(ConfigDef.Type.valueOf(type), text))).collect(Collectors.joining("|")));
    for (String name : new TreeSet<>(LogConfig.nonInternalConfigNames())) single(name, "TOPIC", text -> plain.validate(resource("TOPIC"), Map.of(name, text), Map.of()));
    for (String name : new TreeSet<>(GroupConfig.configNames()))
      // The valid assignors depend on the files of the brokers.
      if (!name.equals("streams.assignor.name")) single(name, "GROUP", text -> plain.validate(resource("GROUP"), Map.of(name, text), Map.of()));
    for (String name : new TreeSet<>(ClientMetricsConfigs.configNames())) single(name, "CLIENT_METRICS", text -> plain.validate(resource("CLIENT_METRICS"), Map.of(name, text), Map.of()));
    for (String name : new TreeSet<>(DynamicBrokerConfig.ALL_DYNAMIC_CONFIGS)) single(name, "BROKER", text -> validateBrokers(GENEROUS, Map.of(name, text)));
    ALIKE.forEach((key, names) -> line(key.substring(0, key.indexOf('\t')), names, key.substring(key.indexOf('\t') + 1)));
    for (int i = 0; i < count; i++) topic();
    for (int i = 0; i < count / 3; i++) {
      Map<String, String> now = new TreeMap<>();
      BROKERS.forEach((name, values) -> now.put(name, values.get(RANDOM.nextInt(values.size()))));
      together("BROKER", "", "", "", text(now), outcome(() -> validateBrokers(Map.of(), now)));
    }
  }

  /** The value that Kafka reads from a text, with a semicolon after each item of a list. Empty: it reads none. */
  static String parsed(ConfigDef.Type type, String text) {
    if (!outcome(() -> ConfigDef.parseType("x", text, type)).equals("ok")) return "";
    Object value = ConfigDef.parseType("x", text, type);
    return value instanceof List<?> items ? items.stream().map(item -> item + ";").collect(Collectors.joining()) : value.toString();
  }

  interface Check { void run(String text); }

  static void single(String name, String type, Check check) {
    List<String> accepted = TEXTS.stream().filter(text -> outcome(() -> check.run(text)).equals("ok")).toList();
    String texts = accepted.size() == TEXTS.size() ? "all" : accepted.stream().map(text -> "|" + escaped(text)).collect(Collectors.joining());
    ALIKE.merge(type + "\t" + texts, name, (names, more) -> names + "," + more);
  }

  /** Settings that Kafka compares with each other, with values that are valid by themselves. */
  static final Map<String, List<String>> TOPICS = new TreeMap<>(Map.ofEntries(
      Map.entry("remote.storage.enable", List.of("true", "true", "true", "false", "TRUE")), Map.entry("remote.log.copy.disable", List.of("true", "false")),
      Map.entry("remote.log.delete.on.disable", List.of("true", "false")), Map.entry("cleanup.policy", List.of("delete", "compact", "delete,compact", "")),
      Map.entry("retention.ms", List.of("-1", "0", "100", "1000", "604800000")), Map.entry("retention.bytes", List.of("-2", "-1", "0", "100", "1000")),
      Map.entry("local.retention.ms", List.of("-2", "-1", "0", "100", " 1000 ", "604800001")), Map.entry("local.retention.bytes", List.of("-2", "-1", "0", "100", "1000")),
      Map.entry("remote.copy.lag.ms", List.of("-1", "0", "50", "500", "604800001")), Map.entry("remote.copy.lag.bytes", List.of("-1", "0", "50", "500")),
      Map.entry("min.compaction.lag.ms", List.of("0", "10", "1000")), Map.entry("max.compaction.lag.ms", List.of("1", "+100", "9223372036854775807"))));

  /** Such settings for the defaults of brokers. */
  static final Map<String, List<String>> BROKERS = new TreeMap<>(Map.ofEntries(
      Map.entry("log.retention.ms", List.of("-1", "100", "1000", "604800000")), Map.entry("log.retention.bytes", List.of("-1", "0", "100", "1000")),
      Map.entry("log.local.retention.ms", List.of("-2", "-2", "-1", "100", "1000")), Map.entry("log.local.retention.bytes", List.of("-2", "-2", "-1", "100", "1000")),
      Map.entry("log.remote.copy.lag.ms", List.of("-1", "0", "0", "50", "500")), Map.entry("log.remote.copy.lag.bytes", List.of("-1", "0", "0", "50", "500")),
      Map.entry("log.cleaner.min.compaction.lag.ms", List.of("0", "10", "1000")), Map.entry("log.cleaner.max.compaction.lag.ms", List.of("1", "100", "1000")),
      Map.entry("log.cleanup.policy", List.of("delete", "compact")), Map.entry("log.cleaner.threads", List.of("1", "2")),
      Map.entry("log.cleaner.dedupe.buffer.size", List.of("1048577", "2097152", "2097154", "134217728", "134217728"))));

  static void topic() {
    Map<String, String> own = new TreeMap<>();
    if (RANDOM.nextInt(8) > 0) own.put("remote.log.storage.system.enable", "true");
    Map<String, String> defaults = RANDOM.nextInt(3) > 0 ? new TreeMap<>() : pick(BROKERS, 3);
    if (!outcome(() -> validateBrokers(Map.of(), defaults)).equals("ok")) defaults.clear();
    own.putAll(defaults);
    ControllerConfigurationValidator validator = validator(own);
    Map<String, String> before = RANDOM.nextBoolean() ? new TreeMap<>() : pick(TOPICS, 3);
    if (!outcome(() -> validator.validate(resource("TOPIC"), before, Map.of())).equals("ok")) before.clear();
    Map<String, String> now = new TreeMap<>(before);
    now.putAll(pick(TOPICS, 5));
    if (RANDOM.nextInt(3) > 0) now.put("remote.storage.enable", "true");
    now.keySet().removeIf(name -> RANDOM.nextInt(6) == 0);
    String outcome = outcome(() -> validator.validate(resource("TOPIC"), now, before));
    together("TOPIC", own.size() > defaults.size() ? "tiers" : "", text(defaults), text(before), text(now), outcome);
  }

  static Map<String, String> pick(Map<String, List<String>> from, int most) {
    List<String> names = new ArrayList<>(from.keySet());
    Collections.shuffle(names, RANDOM);
    Map<String, String> picked = new TreeMap<>();
    for (String name : names.subList(0, 1 + RANDOM.nextInt(most))) picked.put(name, from.get(name).get(RANDOM.nextInt(from.get(name).size())));
    return picked;
  }

  static ConfigResource resource(String type) { return new ConfigResource(ConfigResource.Type.valueOf(type), "x"); }

  static ControllerConfigurationValidator validator(Map<String, String> more) { return new ControllerConfigurationValidator(config("controller", more)); }

  static KafkaConfig config(String role, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(Map.of("process.roles", role, "node.id", "1", "controller.listener.names", "CONTROLLER",
        "listeners", role.equals("controller") ? "CONTROLLER://127.0.0.1:9093" : "PLAINTEXT://127.0.0.1:9092",
        "controller.quorum.bootstrap.servers", "127.0.0.1:9093", "log.dirs", "/tmp/x"));
    all.putAll(more);
    return new KafkaConfig(all, false);
  }

  /** The controller does not know the files of the brokers, so it rejects only what no broker could accept. */
  static final Map<String, String> GENEROUS = Map.of("log.retention.ms", "-1", "log.cleaner.dedupe.buffer.size", "" + Long.MAX_VALUE,
      "group.consumer.max.assignment.interval.ms", "" + Integer.MAX_VALUE, "group.share.max.assignment.interval.ms", "" + Integer.MAX_VALUE,
      "group.streams.max.assignment.interval.ms", "" + Integer.MAX_VALUE, "max.connections.per.ip.overrides", "h:1");

  static void validateBrokers(Map<String, String> own, Map<String, String> now) {
    KafkaConfig config = config("broker", own);
    config.dynamicConfig().initialize(scala.Option.empty());
    config.dynamicConfig().addBrokerReconfigurable(new DynamicLogConfig(null, null));
    Properties properties = new Properties();
    properties.putAll(now);
    config.dynamicConfig().validate(properties, false);
  }

  static String outcome(Runnable check) {
    try {
      check.run();
      return "ok";
    } catch (RuntimeException refused) {
      why = String.valueOf(refused.getMessage());
      return "refused";
    }
  }

  static String text(Map<String, String> settings) {
    return settings.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining(";"));
  }

  /** Prints a few sets for each reason to reject one. Most sets are accepted, and only some of them are printed. */
  static void together(String... parts) {
    String kind = parts[0] + (parts[5].equals("ok") ? "" : why.replaceAll("\\S*\\d\\S*", "N"));
    if (SEEN.merge(kind, 1, Integer::sum) <= (parts[5].equals("ok") ? 30 : 8)) line(parts);
  }

  /** Writes each character that is not printable ASCII as % and four hexadecimal digits. */
  static String escaped(String text) {
    return text.chars().mapToObj(each -> each < 32 || each > 126 ? String.format("%%%04x", each) : "" + (char) each).collect(Collectors.joining());
  }

  static void line(String... parts) { System.out.println(String.join("\t", parts)); }
}
