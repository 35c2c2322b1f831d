import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** Adds Kafka's result to each line of draw-mapping-rules.ts: a principal, "unmatched", "fails" or "invalid". */
public class MakeNames {
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{4})");

  public static void main(String[] args) {
    new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> {
      int tab = line.indexOf('\t');
      System.out.println(line + "\t" + resultOf(unescaped(line.substring(0, tab)), unescaped(line.substring(tab + 1))));
    });
  }

  private static String resultOf(String rules, String subject) {
    SslPrincipalMapper mapper = null;
    try {
      mapper = SslPrincipalMapper.fromRules(rules);
      return "User:" + escaped(mapper.getName(subject));
    } catch (IOException noRule) {
      return "unmatched";
    } catch (RuntimeException thrown) {
      return mapper == null ? "invalid" : "fails";
    }
  }

  private static String unescaped(String text) {
    return ESCAPE.matcher(text).replaceAll(
        found -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(found.group(1), 16))));
  }

  private static String escaped(String text) {
    StringBuilder all = new StringBuilder();
    for (char unit : text.toCharArray())
      all.append(unit < ' ' || unit > '~' || unit == '%' ? String.format("%%%04x", (int) unit) : String.valueOf(unit));
    return all.toString();
  }
}
