package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.metrics.KafkaMetricsReporter;
import kafka.utils.VerifiableProperties;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** Shows the metrics of a controller without a broker, and runs its reporters. */
public final class MetricsService implements Service {
  private static final String CONTEXT = "metrics.context.";

  private final Metrics registry = new Metrics();
  private final ControllerMetrics metrics = new ControllerMetrics(registry);
  private final List<String> problems = new ArrayList<>();
  private final Map<String, String> configs;
  private final String clusterId;

  /** Without a cluster id it only loads the reporters, because those of a running node may hold ports. */
  public MetricsService(JsonNode options) throws ReflectiveOperationException {
    configs = Service.texts(options.get("configs"));
    clusterId = options.get("clusterId").textValue();
    KafkaYammerMetrics.INSTANCE.configure(configs);
    if (clusterId != null) start(JmxReporter.class, false);
    for (JsonNode reporter : options.get("reporters")) {
      String name = reporter.get("className").asText();
      try {
        Class<?> type = Class.forName(name, false, getClass().getClassLoader());
        if (clusterId != null) start(type, reporter.get("isYammer").asBoolean());
      } catch (Exception | LinkageError thrown) {
        problems.add("the metrics reporter " + name + " does not start (" + thrown + ")");
      }
    }
  }

  private void start(Class<?> type, boolean isYammer) throws ReflectiveOperationException {
    if (isYammer) {
      Properties properties = new Properties();
      properties.putAll(configs);
      ((KafkaMetricsReporter) type.getConstructor().newInstance()).init(new VerifiableProperties(properties));
      return;
    }
    Map<String, String> labels = new HashMap<>();
    labels.put("kafka.cluster.id", clusterId);
    labels.put("kafka.node.id", configs.get("node.id"));
    configs.forEach((key, value) -> {
      if (key.startsWith(CONTEXT)) labels.put(key.substring(CONTEXT.length()), value);
    });
    MetricsReporter reporter = Service.configured(type.getName(), MetricsReporter.class, new HashMap<>(configs));
    reporter.contextChange(new KafkaMetricsContext("kafka.server", labels));
    registry.addReporter(reporter);
    if (reporter instanceof ClusterResourceListener) {
      ((ClusterResourceListener) reporter).onUpdate(new ClusterResource(clusterId));
    }
  }

  /** Each method returns the problems that no earlier call has returned. */
  @Override
  public Object call(String method, JsonNode args) {
    if (method.equals("update")) metrics.update(args);
    List<String> taken = new ArrayList<>(problems);
    problems.clear();
    return taken;
  }

  @Override
  public boolean isOrdered(String method) {
    return true;
  }

  @Override
  public void close() {
    metrics.expire();
    registry.close();
  }
}
