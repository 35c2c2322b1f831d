import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.cert.X509Certificate;
import java.util.*;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.security.auth.*;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.*;
import org.apache.kafka.server.policy.CreateTopicPolicy;

public class TestPlugins {
  /** A principal that is more than its name. */
  static class Employee extends KafkaPrincipal {
    final String badge;

    Employee(String name, String badge) {
      super("Staff", name);
      this.badge = badge;
    }
  }

  /** Its format is the text NAME/BADGE. */
  public static class Builder implements KafkaPrincipalBuilder, KafkaPrincipalSerde {
    public KafkaPrincipal build(AuthenticationContext context) {
      if (context instanceof SaslAuthenticationContext login) {
        System.out.println("Welcome, " + login.server().getAuthorizationID());
        return new Employee(login.server().getAuthorizationID(), login.server().getMechanismName());
      }
      if (!(context instanceof SslAuthenticationContext tls)) return new Employee("guest", "none");
      try {
        X509Certificate certificate = (X509Certificate) tls.session().getPeerCertificates()[0];
        return new Employee(certificate.getSubjectX500Principal().getName(), tls.session().getProtocol());
      } catch (SSLPeerUnverifiedException withoutCertificate) {
        return new Employee("guest", "none");
      }
    }

    public byte[] serialize(KafkaPrincipal principal) {
      return (principal.getName() + "/" + ((Employee) principal).badge).getBytes(UTF_8);
    }

    public KafkaPrincipal deserialize(byte[] bytes) {
      String[] parts = new String(bytes, UTF_8).split("/", 2);
      return new Employee(parts[0], parts[1]);
    }
  }

  /** Kafka's ACLs. For the topic "throw", it throws an exception that quotes the request's context. */
  public static class Acls extends StandardAuthorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
      if (actions.stream().anyMatch(action -> action.resourcePattern().name().equals("throw")))
        throw new IllegalStateException(List.of(
            context.principal(), ((Employee) context.principal()).badge, context.clientAddress(), context.listenerName(),
            context.securityProtocol(), context.requestType(), context.clientId()).toString());
      return super.authorize(context, actions);
    }
  }

  /** Denies everything to the user of the config "blocked.user". It adds no ACLs, and returns no result for them. */
  public static class Blocking extends StandardAuthorizer implements Reconfigurable {
    private volatile Object blocked;

    @Override
    public void configure(Map<String, ?> configs) {
      super.configure(configs);
      if (!configs.get("node.id").equals(configs.get("broker.id"))) throw new ConfigException("no broker.id");
    }

    public Set<String> reconfigurableConfigs() {
      return Set.of("blocked.user");
    }

    public void validateReconfiguration(Map<String, ?> configs) {
      if ("node".equals(configs.get("blocked.user"))) throw new ConfigException("nodes cannot be blocked");
      if (!(configs.get("num.io.threads") instanceof Integer)) throw new ConfigException("no types or defaults");
    }

    public void reconfigure(Map<String, ?> configs) {
      blocked = configs.get("blocked.user");
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
      boolean isBlocked = context.principal().getName().equals(blocked);
      return Collections.nCopies(actions.size(), isBlocked ? AuthorizationResult.DENIED : AuthorizationResult.ALLOWED);
    }

    @Override
    public List<CompletionStage<AclCreateResult>> createAcls(AuthorizableRequestContext context, List<AclBinding> acls) {
      return List.of();
    }
  }

  /** Allows everything, except to the users in the file of "slow.file". Its first line is a delay in milliseconds. */
  public static class Slow extends StandardAuthorizer {
    private java.nio.file.Path file;

    @Override
    public void configure(Map<String, ?> configs) {
      super.configure(configs);
      file = java.nio.file.Path.of((String) configs.get("slow.file"));
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
      try {
        List<String> lines = java.nio.file.Files.readAllLines(file);
        Thread.sleep(Long.parseLong(lines.get(0)));
        boolean isDenied = lines.contains(context.principal().getName());
        return Collections.nCopies(actions.size(), isDenied ? AuthorizationResult.DENIED : AuthorizationResult.ALLOWED);
      } catch (java.io.IOException | InterruptedException failed) {
        throw new IllegalStateException(failed);
      }
    }
  }

  public static class Policy implements CreateTopicPolicy {
    public void configure(Map<String, ?> configs) {}

    public void validate(RequestMetadata request) {
      if (request.topic().endsWith("-tmp")) throw new PolicyViolationException("no temporary topics");
    }

    public void close() {}
  }
}
