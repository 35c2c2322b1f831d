import java.lang.management.ManagementFactory;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.*;
import javax.management.remote.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.metrics.*;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** What an operator's tools do in the tests of the monitoring. */
public class Monitor {
  public static void main(String[] args) throws Exception {
    if (args[0].equals("read")) read(args[1]);
    else try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[1]))) {
      var partition = new TopicPartition(args[2], 0);
      var replicas = Arrays.stream(args).skip(3).map(Integer::valueOf).toList();
      if (args[0].equals("create")) admin.createTopics(List.of(new NewTopic(args[2], Map.of(0, replicas)))).all().get();
      else {
        // A replica that is being added is not in sync.
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas)))).all().get();
        admin.electLeaders(ElectionType.UNCLEAN, Set.of(partition)).all().get();
      }
    }
  }

  /** Prints a line for each attribute: its name, its declared and its real type, and its value. */
  static void read(String address) throws Exception {
    try (var connector = JMXConnectorFactory.connect(new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + address + "/jmxrmi"))) {
      var server = connector.getMBeanServerConnection();
      for (String pattern : List.of("kafka.controller:*", "kafka.server:type=raft-metrics", "*:name=CurrentControllerId,*", "test:*")) {
        for (ObjectName name : server.queryNames(new ObjectName(pattern), null)) {
          MBeanInfo info = server.getMBeanInfo(name);
          for (MBeanAttributeInfo attribute : info.getAttributes()) {
            Object value = server.getAttribute(name, attribute.getName());
            String type = info.getClassName() + " " + attribute.getType() + " " + value.getClass().getName();
            System.out.println(name + " " + attribute.getName() + "\t" + type + "\t" + value);
          }
        }
      }
    }
  }

  public interface ReporterMBean {
    String getState();

    long getControllerMetrics();
  }

  /** Shows what a class in metric.reporters finds. */
  public static class Reporter implements MetricsReporter, ReporterMBean {
    private final Map<String, KafkaMetric> metrics = new ConcurrentHashMap<>();

    public String getState() {
      return metrics.get("current-state").metricValue().toString();
    }

    public long getControllerMetrics() {
      var names = KafkaYammerMetrics.defaultRegistry().allMetrics().keySet();
      return names.stream().filter(name -> name.getGroup().equals("kafka.controller")).count();
    }

    public void init(List<KafkaMetric> all) {
      all.forEach(this::metricChange);
      try {
        var name = new ObjectName("test:type=Reporter");
        var server = ManagementFactory.getPlatformMBeanServer();
        if (!server.isRegistered(name)) server.registerMBean(this, name);
      } catch (JMException thrown) {
        throw new IllegalStateException(thrown);
      }
    }

    public void metricChange(KafkaMetric metric) {
      metrics.put(metric.metricName().name(), metric);
    }

    public void metricRemoval(KafkaMetric metric) {
      metrics.remove(metric.metricName().name());
    }

    public void configure(Map<String, ?> configs) {}

    public void close() {}
  }
}
