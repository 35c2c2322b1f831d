package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Configurable;

/** Adapts one kind of plug-in. A public constructor takes the options as a JsonNode, and starts the plug-in. */
public interface Service {
  /**
   * Returns maps, lists, texts, numbers, or bytes, which are sent in base64. An exception counts as a failure of the
   * plug-in, which health reports. So an ordinary refusal is a result.
   */
  Object call(String method, JsonNode args) throws Exception;

  /** Whether the call must end before later ones begin. */
  default boolean isOrdered(String method) {
    return false;
  }

  default void close() throws Exception {}

  /** Converts an object whose values are texts or null. */
  static Map<String, String> texts(JsonNode object) {
    Map<String, String> texts = new HashMap<>();
    object.fieldNames().forEachRemaining(name -> texts.put(name, object.get(name).textValue()));
    return texts;
  }

  /** Creates a plug-in as Kafka does. */
  static <T> T configured(String className, Class<T> type, Map<String, ?> configs) throws ReflectiveOperationException {
    T plugin = type.cast(Class.forName(className).getDeclaredConstructor().newInstance());
    if (plugin instanceof Configurable) ((Configurable) plugin).configure(configs);
    return plugin;
  }
}
