package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.kerberos.KerberosClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;

/** Makes a client's messages. A call is {id, host, challenge}, and the first one of a login has no challenge. */
public final class ClientLogin extends LoginService<SaslClient> {
  private static final int TICKET_TIMEOUT_SECONDS = 4;

  /** By host, the last request for a ticket that has timed out. */
  private final Map<String, Future<?>> overdue = new ConcurrentHashMap<>();

  public ClientLogin(JsonNode options) throws Exception {
    super(options);
  }

  @Override
  Class<?> handlerClass() {
    Class<?> configured = (Class<?>) configs.get("sasl.client.callback.handler.class");
    if (configured != null) return configured;
    if (mechanism.equals(KERBEROS)) return KerberosClientCallbackHandler.class;
    return mechanism.equals(OAUTH) ? OAuthBearerSaslClientCallbackHandler.class : SaslClientCallbackHandler.class;
  }

  @Override
  public Object call(String method, JsonNode args) throws Exception {
    if (!mechanism.equals(KERBEROS) || args.hasNonNull("challenge")) return next(args);
    // The JDK waits minutes for a silent KDC. Each new attempt to connect would take a further thread meanwhile.
    String host = args.get("host").asText();
    Object late = step("failed", "why", "the KDC has given no ticket for " + host + " in time");
    if (overdue.containsKey(host) && !overdue.get(host).isDone()) return late;
    FutureTask<Object> request = new FutureTask<>(() -> next(args));
    new Thread(request).start();
    try {
      return request.get(TICKET_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException timeout) {
      overdue.put(host, request);
      return late;
    }
  }

  private Object next(JsonNode args) {
    long id = args.get("id").asLong();
    try {
      byte[] challenge = args.get("challenge").binaryValue();
      SaslClient client = challenge == null ? begin(nameOf(args.get("host").asText())) : exchanges.remove(id);
      if (client == null) return step("failed", "why", "the login was interrupted");
      byte[] message = respond(client, challenge);
      boolean isLast = client.isComplete();
      if (isLast) client.dispose();
      else exchanges.put(id, client);
      return step(isLast ? "last" : "message", "bytes", message);
    } catch (Exception thrown) {
      return failure(thrown);
    }
  }

  /** Kafka asks for the ticket of an address by its name. */
  private String nameOf(String host) throws Exception {
    return mechanism.equals(KERBEROS) ? InetAddress.getByName(host).getHostName() : host;
  }

  SaslClient begin(String host) throws Exception {
    String user = mechanism.equals(KERBEROS) ? kerberosPrincipal() : null;
    String[] wanted = {mechanism};
    SaslClient client =
        withCredentials(() -> Sasl.createSaslClient(wanted, user, credentials.serviceName(), host, configs, handler));
    if (client == null) throw new SaslException("no login module provides the mechanism " + mechanism);
    return client;
  }

  /** Returns null if there is nothing more to send. */
  byte[] respond(SaslClient client, byte[] challenge) throws Exception {
    if (challenge == null && !client.hasInitialResponse()) return new byte[0];
    return withCredentials(() -> client.evaluateChallenge(challenge == null ? new byte[0] : challenge));
  }
}
