package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;
import org.apache.kafka.common.security.kerberos.KerberosError;
import org.apache.kafka.common.security.kerberos.KerberosLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;

/**
 * One side of one SASL mechanism: its callback handler, and the credentials that Kafka's LoginManager keeps fresh.
 * The options are {mechanism, listener, properties}. Without a listener, the properties are those of a client.
 */
abstract class LoginService<Exchange> implements Service {
  static final String KERBEROS = "GSSAPI";
  static final String OAUTH = "OAUTHBEARER";
  private static final int MAX_EXCHANGES = 1000;

  final String mechanism;
  final Map<String, Object> configs;
  final AuthenticateCallbackHandler handler;
  final LoginManager credentials;
  /** Those that wait for their next message. Nothing reports one that is given up, so the oldest are dropped. */
  final Map<Long, Exchange> exchanges = Collections.synchronizedMap(new LinkedHashMap<Long, Exchange>() {
    @Override
    protected boolean removeEldestEntry(Map.Entry<Long, Exchange> eldest) {
      return size() > MAX_EXCHANGES;
    }
  });

  LoginService(JsonNode options) throws Exception {
    mechanism = options.get("mechanism").asText();
    ListenerName listener = options.hasNonNull("listener") ? new ListenerName(options.get("listener").asText()) : null;
    configs = configsOf(Service.texts(options.get("properties")), listener);
    JaasContext jaas =
        listener == null ? JaasContext.loadClientContext(configs) : JaasContext.loadServerContext(listener, mechanism, configs);
    Callable<AuthenticateCallbackHandler> factory = () -> {
      AuthenticateCallbackHandler made = (AuthenticateCallbackHandler) handlerClass().getDeclaredConstructor().newInstance();
      made.configure(configs, mechanism, jaas.configurationEntries());
      return made;
    };
    handler = hasCustomHandler() && isMechanismOfKafka() ? new HandlerPool(factory) : factory.call();
    Class<? extends Login> login = mechanism.equals(KERBEROS) ? KerberosLogin.class
        : mechanism.equals(OAUTH) && this instanceof ClientLogin ? OAuthBearerRefreshingLogin.class : DefaultLogin.class;
    try {
      credentials = LoginManager.acquireLoginManager(jaas, mechanism, login, configs);
    } catch (Exception thrown) {
      handler.close();
      throw thrown;
    }
  }

  /** It may use only `mechanism` and `configs`. */
  abstract Class<?> handlerClass();

  /** Another mechanism may expect the very class of its handler. So it gets no pool, and its logins take turns. */
  @Override
  public boolean isOrdered(String method) {
    return hasCustomHandler() && !isMechanismOfKafka();
  }

  @Override
  public void close() {
    credentials.release();
    handler.close();
  }

  boolean hasCustomHandler() {
    return !handlerClass().getName().startsWith("org.apache.kafka.");
  }

  private boolean isMechanismOfKafka() {
    return mechanism.matches("PLAIN|SCRAM-SHA-(256|512)|" + OAUTH + "|" + KERBEROS);
  }

  String kerberosPrincipal() {
    return SaslClientAuthenticator.firstPrincipal(credentials.subject());
  }

  <T> T withCredentials(PrivilegedExceptionAction<T> action) throws Exception {
    try {
      return Subject.doAs(credentials.subject(), action);
    } catch (PrivilegedActionException wrapped) {
      throw wrapped.getException();
    }
  }

  static Map<String, Object> step(String kind, String field, Object value) {
    Map<String, Object> step = new HashMap<>();
    step.put("kind", kind);
    step.put(field, value);
    return step;
  }

  /** `failed` says nothing about the credentials, so another attempt may succeed. */
  Map<String, Object> failure(Exception thrown) {
    Throwable cause = thrown.getCause();
    return step(isTemporary(thrown) ? "failed" : "refused", "why", cause == null ? "" + thrown : thrown + ": " + cause);
  }

  boolean isTemporary(Exception thrown) {
    if (!mechanism.equals(KERBEROS)) return false;
    // The subject is empty while Kafka renews its ticket.
    if (credentials.subject().getPrincipals().isEmpty()) return true;
    KerberosError error = KerberosError.fromException(thrown);
    return error == null ? KerberosError.isRetriableClientGssException(thrown) : error.retriable();
  }

  /** As in Kafka, known keys have their types, the listener's own win, and all others stay as they are. */
  private static Map<String, Object> configsOf(Map<String, String> properties, ListenerName listener) {
    ConfigDef keys = new ConfigDef();
    ConfigDef all = listener == null
        ? new ConfigDef().withClientSaslSupport().withClientSslSupport() : BrokerSecurityConfigs.CONFIG_DEF;
    // Other classes may be on the brokers only.
    for (ConfigDef.ConfigKey key : all.configKeys().values())
      if (key.type != ConfigDef.Type.CLASS || key.name.startsWith("sasl.")) keys.define(key);
      else properties.remove(key.name);
    // The placeholders are replaced already.
    properties.remove("config.providers");
    AbstractConfig parsed = new AbstractConfig(keys, properties, false);
    Map<String, Object> configs = new HashMap<>(properties);
    // A key for one mechanism counts only after the name of a listener.
    configs.keySet().removeIf(key -> listener != null && keys.names().contains(key.substring(key.indexOf('.') + 1)));
    configs.putAll(listener == null ? parsed.values() : parsed.valuesWithPrefixOverride(listener.configPrefix()));
    return configs;
  }
}
