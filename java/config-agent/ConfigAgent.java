package quorate;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Objects;
import java.util.Properties;
import javassist.ClassPool;
import javassist.CtClass;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * Lets the broker of a combined node describe the file of the whole node. Quorate gives the broker a file of its own,
 * with process.roles=broker for example. The operator would see a difference, and restart the pod for ever.
 *
 * It changes only the response to DescribeConfigs, and only for keys in which the two files differ. The synonyms of
 * such a key still have the broker's own value.
 */
public final class ConfigAgent {
  private static final String DESCRIBER = "kafka.server.ConfigHelper";
  private static Properties ofNode, ofBroker;

  /** The broker's file is the last argument of the program. Javassist is among Kafka's libraries. */
  public static void premain(String nodeFile, Instrumentation instrumentation) throws Exception {
    String command = System.getProperty("sun.java.command");
    ofNode = read(nodeFile);
    ofBroker = read(command.substring(command.lastIndexOf(' ') + 1));
    // Java ignores what a transformer throws, so the class is changed here.
    CtClass describer = new ClassPool(true).get(DESCRIBER);
    describer.getDeclaredMethod("createBrokerConfigEntry").insertAfter("quorate.ConfigAgent.describeAsNode($_);");
    byte[] changed = describer.toBytecode();
    String path = DESCRIBER.replace('.', '/');
    instrumentation.addTransformer(new ClassFileTransformer() {
      @Override
      public byte[] transform(ClassLoader loader, String name, Class<?> before, ProtectionDomain domain, byte[] bytes) {
        return path.equals(name) ? changed : null;
      }
    });
  }

  /** Lets Java verify the changed class. */
  public static void main(String[] args) throws ClassNotFoundException {
    Class.forName(DESCRIBER);
  }

  public static void describeAsNode(DescribeConfigsResourceResult config) {
    byte inFile = ConfigSource.STATIC_BROKER_CONFIG.id(), byDefault = ConfigSource.DEFAULT_CONFIG.id();
    boolean isDynamic = config.configSource() != inFile && config.configSource() != byDefault;
    String value = ofNode.getProperty(config.name());
    if (isDynamic || config.isSensitive() || Objects.equals(value, ofBroker.getProperty(config.name()))) return;
    if (value == null) config.setConfigSource(byDefault);
    else config.setConfigSource(inFile).setValue(value);
  }

  private static Properties read(String file) throws IOException {
    try (var input = new FileInputStream(file)) {
      var properties = new Properties();
      properties.load(input);
      return properties;
    }
  }
}
