package quorate;

import java.util.*;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Reconfigures a plug-in when one of the configs that it names has changed, as Kafka's controllers do. */
final class DynamicConfigs {
  private final Reconfigurable plugin;
  private final Map<String, String> ofFile;
  /** What the plug-in has last accepted. */
  private Map<String, String> current;

  DynamicConfigs(Reconfigurable plugin, Map<String, String> ofFile) {
    this.plugin = plugin;
    this.ofFile = ofFile;
    current = ofFile;
  }

  /** Takes all dynamic configs of the node. A plug-in that rejects them goes on deciding with its present ones. */
  void update(Map<String, String> dynamic) {
    try {
      Map<String, String> next = withFile(dynamic);
      if (plugin.reconfigurableConfigs().stream().allMatch(key -> Objects.equals(current.get(key), next.get(key)))) return;
      Map<String, Object> values = parse(next);
      plugin.validateReconfiguration(values);
      plugin.reconfigure(values);
      current = next;
    } catch (RuntimeException rejection) {
      System.err.println(plugin.getClass().getName() + " has rejected the dynamic configs, and keeps its present ones: "
          + rejection + ". Correct them with quorate configs alter");
    }
  }

  private Map<String, String> withFile(Map<String, String> dynamic) {
    Map<String, String> all = new HashMap<>(ofFile);
    all.putAll(dynamic);
    // The file's placeholders are already replaced. This class runs the config providers for the others.
    boolean hasPlaceholder = dynamic.values().stream().anyMatch(value -> value.contains("${"));
    return hasPlaceholder ? new AbstractConfig(new ConfigDef(), all, false).originalsStrings() : all;
  }

  /** Kafka's own keys get their types and defaults. Classes stay names, since this JVM may lack those of the broker. */
  private static Map<String, Object> parse(Map<String, String> texts) {
    Map<String, Object> values = new HashMap<>(texts);
    KafkaConfig.configDef().configKeys().forEach((name, key) -> {
      String text = texts.get(name);
      if (text == null && key.hasDefault()) values.put(name, key.defaultValue);
      if (text != null && key.type != ConfigDef.Type.CLASS) values.put(name, ConfigDef.parseType(name, text, key.type));
    });
    return values;
  }
}
