package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.authenticator.SaslServerCallbackHandler;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/**
 * Checks the logins of clients. A call is {id, isFirst, message, address, tls}. Further options are the listener's
 * `protocol` and `host`, and `isOwn` if the nodes log in by this mechanism.
 */
public final class ServerLogin extends LoginService<SaslServer> {
  /** RFC 1964. */
  private static final String KERBEROS_OID = "1.2.840.113554.1.2.2";
  /**
   * Java's Kerberos allocates whatever length a client claims, before it compares that with the message. One such
   * array leaves space for the other plug-ins, and several at a time may not. No check of a ticket waits for a server.
   */
  private static final Lock KERBEROS_TURN = new ReentrantLock(true);
  private static final double FULL_HEAP = 0.9;

  private final String service;
  private final String host;
  private final Principals principals;
  /** The authorization id of this node; null: it does not log in by this mechanism. */
  private final String ownId;

  public ServerLogin(JsonNode options) throws Exception {
    super(options);
    try {
      KerberosName name = mechanism.equals(KERBEROS) ? KerberosName.parse(kerberosPrincipal()) : null;
      service = name == null ? "kafka" : name.serviceName();
      host = name == null ? options.get("host").asText() : name.hostName();
      if (name != null && Boolean.getBoolean("sun.security.jgss.native")) addNativeCredential();
      Map<String, String> properties = Service.texts(options.get("properties"));
      principals = new Principals(properties, options.get("listener").asText(), options.get("protocol").asText());
      SaslServer trial = begin();
      ownId = options.get("isOwn").asBoolean() ? logInAt(trial, options) : null;
      trial.dispose();
    } catch (Throwable thrown) {
      close();
      throw thrown;
    }
  }

  @Override
  Class<?> handlerClass() {
    Class<?> configured = (Class<?>) configs.get(ListenerName.saslMechanismPrefix(mechanism) + "sasl.server.callback.handler.class");
    if (configured != null) return configured;
    if (mechanism.equals("PLAIN")) return PlainServerCallbackHandler.class;
    return mechanism.equals(OAUTH) ? OAuthBearerUnsecuredValidatorCallbackHandler.class : SaslServerCallbackHandler.class;
  }

  @Override
  public Object call(String method, JsonNode args) throws Exception {
    long id = args.get("id").asLong();
    try {
      SaslServer server = args.get("isFirst").asBoolean() ? begin() : exchanges.remove(id);
      if (server == null) return step("failed", "why", "the login was interrupted");
      byte[] challenge = evaluate(server, args.get("message").binaryValue());
      if (server.isComplete()) return accept(server, challenge, args);
      exchanges.put(id, server);
      return step("challenge", "bytes", challenge);
    } catch (Exception thrown) {
      return failure(thrown);
    }
  }

  /** The system's GSS library does not read the keys of the subject. It needs a credential from its own keytab. */
  private void addNativeCredential() throws GSSException {
    GSSManager manager = GSSManager.getInstance();
    GSSName own = manager.createName(service + "@" + host, GSSName.NT_HOSTBASED_SERVICE);
    credentials.subject().getPrivateCredentials().add(
        manager.createCredential(own, GSSCredential.INDEFINITE_LIFETIME, new Oid(KERBEROS_OID), GSSCredential.ACCEPT_ONLY));
  }

  private SaslServer begin() throws Exception {
    SaslServer server = withCredentials(() -> Sasl.createSaslServer(mechanism, service, host, configs, handler));
    if (server == null) throw new SaslException("no login module provides the mechanism " + mechanism);
    return server;
  }

  private Object accept(SaslServer server, byte[] challenge, JsonNode args) throws Exception {
    Map<String, Object> step = step("accepted", "bytes", challenge);
    step.put("principal", principals.build(server, args.get("address").asText(), args.get("tls")));
    step.put("isOwn", ownId != null && ownId.equals(server.getAuthorizationID()));
    step.put("byToken", mechanism.startsWith("SCRAM") && Boolean.parseBoolean("" + server.getNegotiatedProperty("tokenauth")));
    step.put("expiryMs", server.getNegotiatedProperty(SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY));
    server.dispose();
    return step;
  }

  /** Logs this node in at itself, and returns its authorization id. That tests both sides, and loads their classes. */
  private String logInAt(SaslServer server, JsonNode options) throws Exception {
    ClientLogin own = new ClientLogin(options);
    try {
      SaslClient client = own.begin(host);
      for (byte[] challenge = null; !server.isComplete(); ) challenge = evaluate(server, own.respond(client, challenge));
      return server.getAuthorizationID();
    } catch (Exception thrown) {
      throw new SaslException("this node cannot log in at its own listener", thrown);
    } finally {
      own.close();
    }
  }

  /**
   * As on Kafka, a rejection is an AuthenticationException or a SaslException, and PLAIN turns whatever its handler
   * throws into one. After any other exception of a user's handler, the client tries again. Kafka's own classes throw
   * those only at malformed messages.
   */
  @Override
  boolean isTemporary(Exception thrown) {
    boolean isRejection = thrown instanceof AuthenticationException || thrown instanceof SaslException;
    return super.isTemporary(thrown) || (hasCustomHandler() && !isRejection);
  }

  private byte[] evaluate(SaslServer server, byte[] message) throws SaslException {
    boolean isKerberos = mechanism.equals(KERBEROS);
    if (isKerberos) KERBEROS_TURN.lock();
    try {
      byte[] challenge = server.evaluateResponse(message);
      return challenge == null ? new byte[0] : challenge;
    } catch (OutOfMemoryError error) {
      // If the heap stays full, the message was not the cause, and only a new JVM helps.
      if (isHeapFull()) System.gc();
      if (isHeapFull()) throw error;
      throw new SaslException("the message needs more memory than the JVM of the plug-ins has: " + error);
    } finally {
      if (isKerberos) KERBEROS_TURN.unlock();
    }
  }

  private static boolean isHeapFull() {
    Runtime jvm = Runtime.getRuntime();
    return jvm.totalMemory() - jvm.freeMemory() > FULL_HEAP * jvm.maxMemory();
  }
}
