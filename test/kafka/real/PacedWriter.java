import java.util.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes to each partition at its own rate, with acks=all:
 * PacedWriter.java BROKERS TOPIC BACKLOG_SECONDS BYTES_PER_SECOND_OF_PARTITION_0 ...
 * It first writes the backlog as fast as it can, and prints "paced". A line on standard input ends it.
 */
public class PacedWriter {
  static final int MESSAGE_BYTES = 4096, ROUND_MS = 100;

  public static void main(String[] args) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "batch.size", 256 * 1024, "linger.ms", 20);
    long[] rates = Arrays.stream(args, 3, args.length).mapToLong(Long::parseLong).toArray();
    long[] sentBytes = new long[rates.length];
    var value = new byte[MESSAGE_BYTES];
    AtomicInteger acknowledged = new AtomicInteger(), failed = new AtomicInteger();
    Callback count = (where, error) -> {
      if (error == null) acknowledged.incrementAndGet();
      else if (failed.getAndIncrement() == 0) error.printStackTrace();
    };
    try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      long backlogMs = 1000 * Long.parseLong(args[2]), startMs = 0;
      for (long writtenMs = 0; System.in.available() == 0; writtenMs += ROUND_MS) {
        for (int partition = 0; partition < rates.length; partition++) {
          for (; sentBytes[partition] < rates[partition] * writtenMs / 1000; sentBytes[partition] += MESSAGE_BYTES)
            producer.send(new ProducerRecord<>(args[1], partition, null, value), count);
        }
        if (writtenMs == backlogMs) {
          producer.flush();
          System.out.println("paced");
          startMs = System.currentTimeMillis() - backlogMs;
        }
        if (writtenMs >= backlogMs) Thread.sleep(Math.max(0, startMs + writtenMs + ROUND_MS - System.currentTimeMillis()));
      }
    }
    System.out.println("{\"acknowledged\":" + acknowledged + ",\"failed\":" + failed + "}");
  }
}
