package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.Histogram;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/**
 * Keeps the controller's metrics in Kafka's two registries, where JMX and all reporters find them. A metric of the
 * broker with the same name is replaced. src/server/metrics/mbean-feed.ts describes an update.
 */
final class ControllerMetrics {
  /** Limits the work after a long time without an update. */
  private static final long MAX_SAMPLES = 1_000_000;

  private final MetricsRegistry yammer = KafkaYammerMetrics.defaultRegistry();
  private final Metrics metrics;
  private final boolean hasOnlyDoubles = raftHasOnlyDoubles();
  private final Map<String, Value> gauges = new HashMap<>();
  private Map<String, Object> whenExpired = new HashMap<>();
  private long expiryNanos;
  /** null: the values have expired, or there are none yet. */
  private Thread expiry;

  ControllerMetrics(Metrics metrics) {
    this.metrics = metrics;
  }

  synchronized void update(JsonNode update) {
    Map<String, Object> values = new HashMap<>();
    whenExpired = new HashMap<>();
    for (JsonNode reading : update.get("readings")) {
      String name = reading.get(0).asText(), type = reading.get(1).asText();
      JsonNode value = reading.get(2);
      if (type.equals("Meter")) yammer.newMeter(yammerName(name), "elections", TimeUnit.SECONDS).mark(value.asLong());
      else if (type.equals("Histogram")) addSamples(yammer.newHistogram(yammerName(name), true), value);
      else values.put(name, parse(name, type, value.asText()));
      if (reading.has(3)) whenExpired.put(name, parse(name, type, reading.get(3).asText()));
    }
    expiryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(update.get("expiryMs").asLong());
    if (expiry == null) {
      expiry = new Thread(this::awaitExpiry, "quorate-metrics-expiry");
      expiry.setDaemon(true);
      expiry.start();
    }
    show(values);
  }

  synchronized void expire() {
    show(whenExpired);
  }

  /** An update moves the deadline, but does not wake this thread. */
  private synchronized void awaitExpiry() {
    try {
      for (long left; (left = expiryNanos - System.nanoTime()) > 0; ) TimeUnit.NANOSECONDS.timedWait(this, left);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    expiry = null;
    expire();
  }

  private void show(Map<String, Object> values) {
    for (String name : gauges.keySet()) if (!values.containsKey(name)) remove(name);
    gauges.keySet().retainAll(values.keySet());
    values.forEach((name, value) -> {
      boolean isNew = !gauges.containsKey(name);
      Value gauge = gauges.computeIfAbsent(name, key -> new Value());
      gauge.value = value;
      if (isNew) add(name, gauge);
    });
  }

  private void add(String name, Value gauge) {
    if (isAttribute(name)) {
      org.apache.kafka.common.metrics.Gauge<Object> typed = (config, now) -> gauge.value;
      Measurable measured = (config, now) -> (Double) gauge.value;
      MetricValueProvider<?> provider = gauge.value instanceof Double ? measured : typed;
      remove(name);
      metrics.addMetric(attributeName(name), null, provider);
    } else {
      // The broker may add its own at any moment, and the first one stays.
      while (yammer.newGauge(yammerName(name), gauge) != gauge) remove(name);
    }
  }

  private void remove(String name) {
    if (isAttribute(name)) metrics.removeMetric(attributeName(name));
    else yammer.removeMetric(yammerName(name));
  }

  private Object parse(String name, String type, String text) {
    if (type.equals("String")) return text;
    Double number = Double.valueOf(text);
    if (type.equals("Double") || (hasOnlyDoubles && isAttribute(name))) return number;
    if (type.equals("Long")) return number.longValue();
    return number.intValue();
  }

  private static void addSamples(Histogram histogram, JsonNode pairs) {
    for (JsonNode pair : pairs) {
      for (long n = Math.min(pair.get(1).asLong(), MAX_SAMPLES); n > 0; n--) histogram.update(pair.get(0).asLong());
    }
  }

  private static boolean isAttribute(String name) {
    return name.contains("-metrics ");
  }

  private org.apache.kafka.common.MetricName attributeName(String name) {
    String[] parts = name.split(" ");
    return metrics.metricName(parts[2], parts[1]);
  }

  private static MetricName yammerName(String name) {
    String[] parts = name.split(" ");
    LinkedHashMap<String, String> tags = new LinkedHashMap<>();
    if (parts.length > 3) tags.put("broker", parts[3]);
    return KafkaYammerMetrics.getMetricName(parts[0], parts[1], parts[2], tags);
  }

  /** Older releases show ids, epochs and offsets as Double. */
  private static boolean raftHasOnlyDoubles() {
    // It holds no resources. Closing it would put "Metrics reporters closed" into the broker's log.
    Metrics sample = new Metrics();
    try {
      Class<?> raft = Class.forName("org.apache.kafka.raft.internals.KafkaRaftMetrics");
      raft.getConstructor(Metrics.class, String.class).newInstance(sample, "raft");
      return sample.metrics().values().stream().allMatch(metric -> metric.metricValue() instanceof Double);
    } catch (ReflectiveOperationException olderRelease) {
      return true;
    }
  }

  private static final class Value extends Gauge<Object> {
    volatile Object value;

    @Override
    public Object value() {
      return value;
    }
  }
}
