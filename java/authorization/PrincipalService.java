package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Runs `principal.builder.class` for connections and for forwarded requests. */
public final class PrincipalService implements Service {
  private final Map<String, Principals> listeners;

  public PrincipalService(JsonNode options) {
    listeners = Principals.byListener(options);
  }

  @Override
  public Object call(String method, JsonNode args) throws Exception {
    Principals principals = listeners.get(args.get("listener").asText());
    return method.equals("build") ? build(principals, args) : deserialize(principals, args.get("bytes").binaryValue());
  }

  /** null: the builder rejects the client. */
  private static Object build(Principals principals, JsonNode client) throws Exception {
    SaslServer login = client.hasNonNull("user")
        ? Principals.completedLogin(client.get("mechanism").asText(), client.get("user").asText())
        : null;
    try {
      return principals.build(login, client.get("host").asText(), client.get("tls"));
    } catch (AuthenticationException rejection) {
      return null;
    }
  }

  private static Object deserialize(Principals principals, byte[] bytes) {
    try {
      KafkaPrincipal principal = principals.deserialize(bytes);
      return AccessJson.map("name", Principals.nameOf(principal), "isByToken", principal.tokenAuthenticated());
    } catch (RuntimeException unreadable) {
      // The message could quote a token.
      return AccessJson.map("problem", unreadable.getClass().getName());
    }
  }
}
