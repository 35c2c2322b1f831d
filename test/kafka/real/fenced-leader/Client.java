import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer and a consumer group of Kafka's own. client-programs.ts describes the arguments and the output. */
public class Client {
  public static void main(String[] args) throws InterruptedException {
    String brokers = args[0];
    String topic = args[1];
    new Thread(() -> consume(brokers, topic)).start();
    Map<String, Object> settings = Map.of("bootstrap.servers", brokers);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    for (; ; Thread.sleep(Long.parseLong(args[3]))) {
      String value = Long.toString(System.currentTimeMillis());
      for (int partition = 0; partition < Integer.parseInt(args[2]); partition++) {
        producer.send(new ProducerRecord<>(topic, partition, null, value), (result, error) -> {
          if (error == null) System.out.println("acknowledged " + result.partition() + " " + value);
          else System.err.println(error);
        });
      }
    }
  }

  private static void consume(String brokers, String topic) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", brokers, "group.id", topic, "auto.offset.reset", "earliest");
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    while (true) {
      for (var record : consumer.poll(Duration.ofSeconds(1)))
        System.out.println("read " + record.partition() + " " + record.value());
    }
  }
}
