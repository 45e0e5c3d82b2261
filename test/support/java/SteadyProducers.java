import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Producers with Java's default settings that write at a steady rate. The arguments are a bootstrap address and a password.
 *
 * Each line on standard input is a command: "start NAME USER CLIENT_ID TOPIC BYTES_PER_SECOND", "show NAME" or "stop NAME". The answer
 * is a line with the acknowledged bytes, the failed records, and the longest wait in milliseconds that the broker has imposed.
 */
public class SteadyProducers {
  static final int RECORD_BYTES = 1000;

  static class Writer extends Thread {
    final AtomicLong acknowledged = new AtomicLong();
    final AtomicLong failed = new AtomicLong();
    final KafkaProducer<byte[], byte[]> producer;
    final String topic;
    final long rate;

    Writer(Properties config, String topic, long rate) {
      this.producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
      this.topic = topic;
      this.rate = rate;
    }

    @Override
    public void run() {
      byte[] value = new byte[RECORD_BYTES];
      try {
        // Ten minutes at most, in case the test never stops this writer.
        for (int tick = 0; tick < 12_000; tick++) {
          long next = System.currentTimeMillis() + 50;
          for (long sent = 0; sent < rate / 20; sent += RECORD_BYTES) {
            producer.send(new ProducerRecord<>(topic, value), (metadata, error) -> {
              if (error == null) acknowledged.addAndGet(RECORD_BYTES);
              else failed.incrementAndGet();
            });
          }
          Thread.sleep(Math.max(0, next - System.currentTimeMillis()));
        }
      } catch (InterruptedException | RuntimeException stopped) {
        // The command "stop" interrupts this thread and closes the producer.
      }
    }

    long longestWait() {
      return (long) producer.metrics().values().stream()
          .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
          .mapToDouble(metric -> (Double) metric.metricValue())
          .filter(wait -> !Double.isNaN(wait))
          .max()
          .orElse(0);
    }
  }

  public static void main(String[] args) throws Exception {
    Map<String, Writer> writers = new HashMap<>();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ");
      if (words[0].equals("start")) {
        Properties config = new Properties();
        config.put("bootstrap.servers", args[0]);
        config.put("client.id", words[3]);
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", "PLAIN");
        config.put("sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=\""
            + words[2] + "\" password=\"" + args[1] + "\";");
        writers.put(words[1], new Writer(config, words[4], Long.parseLong(words[5])));
        writers.get(words[1]).start();
      }
      Writer writer = writers.get(words[1]);
      String answer = "> " + writer.acknowledged + " " + writer.failed + " " + writer.longestWait();
      if (words[0].equals("stop")) {
        writer.interrupt();
        writers.remove(words[1]).producer.close(Duration.ZERO);
      }
      System.out.println(answer);
    }
    Runtime.getRuntime().halt(0);
  }
}
