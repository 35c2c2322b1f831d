import java.util.List;
import java.util.Map;
import javax.security.auth.callback.*;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;

/** Both sides of PLAIN. A password is the value of the key `test.prefix` and the user's name. */
public class Handlers implements AuthenticateCallbackHandler {
  private Object prefix;
  private String ownName;

  public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
    prefix = configs.get("test.prefix");
    ownName = (String) modules.get(0).getOptions().get("account");
  }

  public void handle(Callback[] callbacks) {
    NameCallback user = (NameCallback) callbacks[0];
    if (callbacks[1] instanceof PlainAuthenticateCallback check) {
      if (user.getDefaultName().equals("faulty")) throw new IllegalStateException("the directory is down");
      check.authenticated(new String(check.password()).equals(prefix + user.getDefaultName()));
    } else {
      user.setName(ownName);
      ((PasswordCallback) callbacks[1]).setPassword((prefix + ownName).toCharArray());
    }
  }

  public void close() {}
}
