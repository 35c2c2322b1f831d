import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Its arguments are the broker, "write" or "read", and topics. It writes ten binary messages with each codec and
 * acks=1, and then ten as an idempotent producer. It reads by printing a line for each message.
 */
public final class TailMessages {
  public static void main(String[] args) throws Exception {
    for (String topic : List.of(args).subList(2, args.length)) {
      if (args[1].equals("read")) read(args[0], new TopicPartition(topic, 0));
      else {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) write(args[0], topic, codec, "1");
        write(args[0], topic, "none", "all");
      }
    }
  }

  private static void write(String broker, String topic, String codec, String acks) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", broker, "compression.type", codec, "acks", acks);
    Random random = new Random(codec.hashCode());
    try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int count = 0; count < 10; count++) {
        byte[] value = new byte[30_000];
        random.nextBytes(value);
        var message = new ProducerRecord<>(topic, count == 1 ? null : Arrays.copyOf(value, count), count == 2 ? null : value);
        message.headers().add("twice", Arrays.copyOf(value, 3)).add("twice", null);
        producer.send(message).get();
      }
    }
  }

  private static void read(String broker, TopicPartition log) {
    Map<String, Object> config = Map.of("bootstrap.servers", broker, "auto.offset.reset", "earliest");
    try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(log));
      for (long end = consumer.endOffsets(List.of(log)).get(log); consumer.position(log) < end; ) {
        for (var message : consumer.poll(Duration.ofSeconds(1))) {
          String key = Arrays.toString(message.key());
          System.out.println(List.of(message.timestamp(), key, Arrays.hashCode(message.value()), message.headers()));
        }
      }
    }
  }
}
