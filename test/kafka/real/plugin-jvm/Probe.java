import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.slf4j.LoggerFactory;

/** A service that shows what a plug-in finds in its JVM. */
public class Probe implements quorate.Service {
  public Probe(JsonNode options) {}

  public Object call(String method, JsonNode args) throws Exception {
    switch (method) {
      case "property":
        return System.getProperty(args.asText());
      case "audit":
        for (int line = 1; line <= args.asInt(); line++) LoggerFactory.getLogger("audit").info("entry {}", line);
        return null;
      case "refuse":
        throw new PolicyViolationException(args.asText());
      case "allocate":
        return new byte[args.asInt()].length;
      case "sleep":
        Thread.sleep(args.asLong());
        return null;
      default:
        throw new IllegalStateException(args.asText());
    }
  }
}
