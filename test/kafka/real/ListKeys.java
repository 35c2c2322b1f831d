/** Prints the type and the name of every key that a broker defines. */
public class ListKeys {
  public static void main(String[] args) {
    kafka.server.KafkaConfig.configDef().configKeys().forEach((name, key) -> System.out.println(key.type + " " + name));
  }
}
