import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Sends the messages of saved tails again, except those of idempotent producers. See docs/saved-tails.md. */
public final class ResendTail {
  /** Kafka has moved the classes that read segments to another package, so they cannot be imported. */
  private static final boolean IS_MOVED =
      Header.class.getResource("/org/apache/kafka/common/record/internal/Record.class") != null;

  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println("usage: ResendTail PRODUCER.properties TOPIC PARTITION FILE...");
      System.exit(2);
    }
    Properties config = new Properties();
    try (InputStream file = Files.newInputStream(Path.of(args[0]))) {
      config.load(file);
    }
    config.put("acks", "all");
    try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (String file : List.of(args).subList(3, args.length)) {
        List<Future<?>> sends = new ArrayList<>();
        for (var message : read(Path.of(file), args[1], Integer.parseInt(args[2]))) {
          Future<?> send = producer.send(message);
          // Without this, each message would wait for a cluster that cannot be reached.
          if (send.isDone()) send.get();
          sends.add(send);
        }
        for (Future<?> send : sends) send.get();
        System.out.println(file + ": sent " + sends.size() + " messages");
      }
    }
  }

  private static List<ProducerRecord<byte[], byte[]>> read(Path file, String topic, int partition) throws Exception {
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
    Object segment = type("MemoryRecords").getMethod("readableRecords", ByteBuffer.class).invoke(null, content);
    if ((int) call(segment, "MemoryRecords", "validBytes") != content.capacity()) {
      throw new IllegalArgumentException(file + " is not a complete saved tail");
    }
    List<ProducerRecord<byte[], byte[]>> messages = new ArrayList<>();
    for (Object batch : (Iterable<?>) call(segment, "MemoryRecords", "batches")) {
      call(batch, "RecordBatch", "ensureValid");
      if ((boolean) call(batch, "RecordBatch", "hasProducerId")) continue;
      for (Object record : (Iterable<?>) batch) {
        long timestamp = (long) call(record, "Record", "timestamp");
        byte[] key = bytesOf((ByteBuffer) call(record, "Record", "key"));
        byte[] value = bytesOf((ByteBuffer) call(record, "Record", "value"));
        List<Header> headers = List.of((Header[]) call(record, "Record", "headers"));
        messages.add(new ProducerRecord<>(topic, partition, timestamp < 0 ? null : timestamp, key, value, headers));
      }
    }
    return messages;
  }

  private static byte[] bytesOf(ByteBuffer buffer) {
    if (buffer == null) return null;
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  private static Object call(Object target, String type, String method) throws ReflectiveOperationException {
    return type(type).getMethod(method).invoke(target);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("org.apache.kafka.common.record." + (IS_MOVED ? "internal." : "") + name);
  }
}
