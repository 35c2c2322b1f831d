package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.*;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** The principal builder of one listener. Principals leave the JVM as bytes, so they outlive its restart. */
public final class Principals {
  private static final String BUILDER = "principal.builder.class";

  final String listener;
  final SecurityProtocol protocol;
  /** Kafka creates a builder for each connection, so builders need not be thread-safe. */
  private final ThreadLocal<KafkaPrincipalBuilder> builder;

  public Principals(Map<String, ?> originals, String listener, String protocol) {
    this.listener = listener;
    this.protocol = SecurityProtocol.forName(protocol);
    Map<String, Object> configs = configsOf(originals, new ListenerName(listener).configPrefix());
    @SuppressWarnings("unchecked")
    List<String> rules = (List<String>) configs.get("sasl.kerberos.principal.to.local.rules");
    KerberosShortNamer kerberos =
        protocol.startsWith("SASL") ? KerberosShortNamer.fromUnparsedRules(defaultRealm(), rules) : null;
    SslPrincipalMapper subjects = SslPrincipalMapper.fromRules((String) configs.get("ssl.principal.mapping.rules"));
    builder = ThreadLocal.withInitial(() -> ChannelBuilders.createPrincipalBuilder(configs, kerberos, subjects));
    if (!(builder.get() instanceof KafkaPrincipalSerde))
      throw new IllegalArgumentException(BUILDER + " must implement KafkaPrincipalSerde");
  }

  static Map<String, Principals> byListener(JsonNode options) {
    Map<String, Principals> all = new HashMap<>();
    for (JsonNode listener : options.get("listeners")) {
      String name = listener.get("name").asText();
      all.put(name, new Principals(Service.texts(options.get("configs")), name, listener.get("protocol").asText()));
    }
    return all;
  }

  /** The name and the bytes of a client's principal. `login` and `tls` are null if its connection has none. */
  public Map<String, Object> build(SaslServer login, String host, JsonNode tls) throws Exception {
    InetAddress address = InetAddress.getByName(host);
    SSLSession session = tls == null || !tls.isObject() ? null : sessionOf(tls, host);
    AuthenticationContext context;
    if (login != null)
      context = new SaslAuthenticationContext(login, protocol, address, listener, Optional.ofNullable(session));
    else if (session != null) context = new SslAuthenticationContext(session, address, listener);
    else context = new PlaintextAuthenticationContext(address, listener);
    KafkaPrincipal principal = builder.get().build(context);
    return AccessJson.map("name", nameOf(principal), "bytes", ((KafkaPrincipalSerde) builder.get()).serialize(principal));
  }

  KafkaPrincipal deserialize(byte[] bytes) {
    return ((KafkaPrincipalSerde) builder.get()).deserialize(bytes);
  }

  /** A subclass may have secrets in its `toString`. */
  static String nameOf(KafkaPrincipal principal) {
    return principal.getPrincipalType() + ":" + principal.getName();
  }

  /** A login that the controller has checked by itself. */
  static SaslServer completedLogin(String mechanism, String user) {
    return viewOf(SaslServer.class, AccessJson.map(
        "getMechanismName", mechanism, "getAuthorizationID", user, "isComplete", true, "getNegotiatedProperty", null));
  }

  private static SSLSession sessionOf(JsonNode tls, String host) throws Exception {
    X509Certificate[] chain = new X509Certificate[tls.path("certificates").size()];
    for (int i = 0; i < chain.length; i++) {
      ByteArrayInputStream bytes = new ByteArrayInputStream(tls.get("certificates").get(i).binaryValue());
      chain[i] = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes);
    }
    Exception unverified = new SSLPeerUnverifiedException("the client has no certificate");
    return viewOf(SSLSession.class, AccessJson.map(
        "getPeerCertificates", chain.length == 0 ? unverified : chain,
        "getPeerPrincipal", chain.length == 0 ? unverified : chain[0].getSubjectX500Principal(),
        "getProtocol", tls.path("protocol").asText(),
        "getCipherSuite", tls.path("cipherSuite").asText(),
        "getPeerHost", host,
        "isValid", true));
  }

  /** An object whose methods return or throw these results. */
  private static <T> T viewOf(Class<T> type, Map<String, Object> results) {
    Object identity = new Object();
    ClassLoader loader = Principals.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, (self, method, args) -> {
      if (method.getName().equals("equals")) return self == args[0];
      if (method.getDeclaringClass() == Object.class) return method.invoke(identity, args);
      if (!results.containsKey(method.getName()))
        throw new UnsupportedOperationException("Quorate does not provide " + method);
      Object result = results.get(method.getName());
      if (result instanceof Exception) throw (Exception) result;
      return result;
    }));
  }

  /** As in Kafka, the listener's own keys win, and the keys about security have their types and defaults. */
  private static Map<String, Object> configsOf(Map<String, ?> originals, String prefix) {
    Map<String, Object> configs = new HashMap<>(originals);
    originals.forEach((key, value) -> {
      if (key.startsWith(prefix)) configs.put(key.substring(prefix.length()), value);
    });
    BrokerSecurityConfigs.CONFIG_DEF.configKeys().forEach((name, key) -> {
      // Other classes may be on the brokers only.
      if (key.type == ConfigDef.Type.CLASS && !name.equals(BUILDER)) return;
      Object value = configs.get(name);
      configs.put(name, value == null ? key.defaultValue : ConfigDef.parseType(name, value, key.type));
    });
    return configs;
  }

  private static String defaultRealm() {
    try {
      return new KerberosPrincipal("anyone").getRealm();
    } catch (IllegalArgumentException withoutKerberos) {
      return "";
    }
  }
}
