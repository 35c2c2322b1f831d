package quorate;

import static java.util.Collections.emptyMap;
import static java.util.Collections.emptySet;
import static java.util.Collections.singleton;
import static java.util.Collections.singletonMap;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileReader;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.nio.file.attribute.BasicFileAttributes;
import org.apache.kafka.common.metrics.Metrics;

/**
 * Shows the controller's metrics in the JVM of the node's broker. The node sends each update as a line. The agent
 * changes no class, and does all work in its own thread, so that no failure keeps the broker from starting.
 */
public final class MetricsAgent {
  private static final int NODE = 4;
  private static final int POLL_MS = 100;
  private static final int MAX_POLLS = 3000;

  public static void premain(String argument, Instrumentation instrumentation) {
    Thread thread = new Thread(() -> {
      try {
        Feed.follow(instrumentation);
      } catch (Throwable thrown) {
        warn("the controller's metrics are missing", thrown);
      }
    }, "quorate-metrics");
    thread.setDaemon(true);
    thread.start();
  }

  private static void warn(String what, Object why) {
    System.err.println("[quorate-metrics] WARN In JMX, " + what + " (" + why + "). Read /metrics?compat=strimzi.");
  }

  /** A class of its own, because the agent must load without Kafka's libraries. */
  private static final class Feed {
    static void follow(Instrumentation instrumentation) throws Exception {
      // Other JVMs of a start script have the agent too. They end before it loads a class of Kafka.
      Metrics ofBroker = awaitBrokerMetrics();
      ControllerMetrics metrics = new ControllerMetrics(ofBroker);
      ObjectMapper json = new ObjectMapper();
      BufferedReader lines = new BufferedReader(new FileReader(channel(instrumentation)));
      for (String line; (line = lines.readLine()) != null; ) {
        try {
          metrics.update(json.readTree(line));
        } catch (RuntimeException ofReporter) {
          warn("an update has failed", ofReporter);
        }
      }
      metrics.expire();
    }

    /** Only Kafka's own objects know that registry. The raft thread starts after its metrics were added. */
    private static Metrics awaitBrokerMetrics() throws InterruptedException {
      try {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
          Thread.sleep(POLL_MS);
          Thread[] threads = new Thread[2 * Thread.activeCount()];
          for (int at = Thread.enumerate(threads) - 1; at >= 0; at--) {
            if (!threads[at].getClass().getName().endsWith(".KafkaRaftClientDriver")) continue;
            return (Metrics) read(read(read(threads[at], "client"), "kafkaRaftMetrics"), "metrics");
          }
        }
        throw new IllegalStateException("no raft thread was found");
      } catch (ReflectiveOperationException | RuntimeException thrown) {
        warn("the raft metrics stay those of the broker", thrown);
        return new Metrics();
      }
    }

    private static FileDescriptor channel(Instrumentation instrumentation) throws Exception {
      // If a script has closed the channel, its number belongs to a file of the JVM.
      if (!Files.readAttributes(Paths.get("/dev/fd/" + NODE), BasicFileAttributes.class).isOther()) {
        throw new IOException("the start script does not pass on file descriptor " + NODE);
      }
      // Java 8 has no modules.
      for (Method method : Instrumentation.class.getMethods()) {
        if (!method.getName().equals("redefineModule")) continue;
        Method module = Class.class.getMethod("getModule");
        Object base = module.invoke(Object.class), opens = singletonMap("java.io", singleton(module.invoke(Feed.class)));
        method.invoke(instrumentation, base, emptySet(), emptyMap(), opens, emptySet(), emptyMap());
      }
      FileDescriptor descriptor = new FileDescriptor();
      field(descriptor, "fd").setInt(descriptor, NODE);
      return descriptor;
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
      return field(owner, name).get(owner);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field;
    }
  }
}
