import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** LargeMessages BROKER TOPIC:ACKS:COUNT... Each message is a batch of 100 kB. With acks=all, the producer is idempotent. */
public final class LargeMessages {
  public static void main(String[] args) throws Exception {
    byte[] value = new byte[100_000];
    new Random(1).nextBytes(value);
    for (int at = 1; at < args.length; at++) {
      String[] words = args[at].split(":");
      Map<String, Object> config = Map.of("bootstrap.servers", args[0], "acks", words[1]);
      try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
        for (int left = Integer.parseInt(words[2]); left > 0; left--) producer.send(new ProducerRecord<>(words[0], value)).get();
      }
    }
  }
}
