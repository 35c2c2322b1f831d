package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Replaces placeholders with Kafka's own code, which also creates, configures and closes the providers. */
public final class ConfigProviders implements Service {
  public ConfigProviders(JsonNode options) {}

  /** Takes properties that name their providers, and returns them with the placeholders replaced. */
  @Override
  public Object call(String method, JsonNode properties) {
    return new AbstractConfig(new ConfigDef(), Service.texts(properties), false).originalsStrings();
  }
}
