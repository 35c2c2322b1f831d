import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** A config provider whose value is its parameter `prefix` and the reversed key. Two paths fail. */
public class Reversing implements ConfigProvider {
  private Object prefix;

  public void configure(Map<String, ?> configs) {
    prefix = configs.get("prefix");
    System.out.println("a provider may print");
  }

  public ConfigData get(String path) {
    throw new UnsupportedOperationException();
  }

  public ConfigData get(String path, Set<String> keys) {
    if (path.equals("sealed")) throw new IllegalStateException("the vault is sealed");
    if (path.equals("empty")) return new ConfigData(Map.of());
    return new ConfigData(
        keys.stream().collect(Collectors.toMap(key -> key, key -> "" + prefix + new StringBuilder(key).reverse())));
  }

  public void close() {}
}
