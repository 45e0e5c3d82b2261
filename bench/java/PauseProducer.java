import java.io.FileReader;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The Java side of bench/roll/producer.ts. It writes to all partitions in turn with Kafka's default settings, until its standard input
 * is closed or it reaches its limit.
 *
 * The arguments are a client.properties file, the bootstrap servers, the topic, the number of partitions, the records per second and the
 * limit of records.
 */
public class PauseProducer {
  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    try (FileReader file = new FileReader(args[0])) {
      config.load(file);
    }
    config.keySet().removeIf(key -> !key.toString().matches("(security|sasl|ssl)\\..*"));
    config.put("bootstrap.servers", args[1]);
    int partitions = Integer.parseInt(args[3]);
    double intervalMs = 1000 / Double.parseDouble(args[4]);
    int limit = Integer.parseInt(args[5]);
    new Thread(PauseProducer::exitAtEndOfInput).start();
    try {
      KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
      producer.partitionsFor(args[2]);
      byte[] value = new byte[500];
      long start = System.currentTimeMillis();
      for (int count = 0; count < limit; count++) {
        int partition = count % partitions;
        // The latency counts from the time when the record was due, so that a blocked send cannot hide it.
        long due = start + (long) (count * intervalMs);
        Thread.sleep(Math.max(0, due - System.currentTimeMillis()));
        producer.send(
            new ProducerRecord<byte[], byte[]>(args[2], partition, null, value),
            (written, error) -> System.out.println(error == null
                ? "written " + partition + " " + due + " " + System.currentTimeMillis()
                : "failed " + partition + " " + error));
      }
    } catch (RuntimeException error) {
      error.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  static void exitAtEndOfInput() {
    try {
      System.in.readAllBytes();
    } catch (java.io.IOException error) {
      error.printStackTrace();
    }
    Runtime.getRuntime().halt(0);
  }
}
