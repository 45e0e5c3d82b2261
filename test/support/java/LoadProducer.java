import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The Java side of javaLoadProducer.ts. It writes to all partitions in turn, until standard input has a line or it reaches its limit.
 *
 * The arguments are the bootstrap servers, the request timeout, the topic, the key prefix, the number of partitions, the keys per
 * partition, the records per second and the limit of records.
 */
public class LoadProducer {
  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    config.put("bootstrap.servers", args[0]);
    config.put("request.timeout.ms", args[1]);
    int partitions = Integer.parseInt(args[4]);
    int keys = Integer.parseInt(args[5]);
    double intervalMs = 1000 / Double.parseDouble(args[6]);
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.partitionsFor(args[2]);
    long start = System.currentTimeMillis();
    int count = 0;
    for (; count < Integer.parseInt(args[7]) && System.in.available() == 0; count++) {
      int partition = count % partitions;
      String value = String.valueOf(count / partitions);
      String key = args[3] + "-" + partition + "-" + count / partitions % keys;
      producer.send(
          new ProducerRecord<>(args[2], partition, key, value),
          (written, error) -> System.out.println(error == null
              ? "written " + partition + " " + System.currentTimeMillis() + " " + key + " " + value
              : "failed " + partition + " " + error));
      Thread.sleep(Math.max(0, start + (long) (count * intervalMs) - System.currentTimeMillis()));
    }
    producer.close(Duration.ofSeconds(60));
    System.out.println("attempted " + count);
  }
}
