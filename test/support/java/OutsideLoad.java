import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The Java side of externalClients.ts. The arguments are the folder of a user's Secret, the topic, the application's
 * name and the maximum number of records to write.
 */
public class OutsideLoad {
  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    String topic = args[1];
    String name = args[2];
    Properties settings = new Properties();
    try (Reader file = Files.newBufferedReader(folder.resolve("external.properties"))) {
      settings.load(file);
    }
    Thread reader = new Thread(() -> read(settings, topic, name));
    reader.setUncaughtExceptionHandler((thread, error) -> System.out.println("failed consumer: " + error));
    reader.start();
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int next = 0; next < Integer.parseInt(args[3]) && !Files.exists(folder.resolve("stop")); next++) {
        String key = name + "-" + next % 50;
        String value = String.valueOf(next);
        producer.send(
            new ProducerRecord<>(topic, key, value),
            (written, error) -> System.out.println(error == null ? "written " + key + " " + value : "failed " + error));
        Thread.sleep(100);
      }
    }
    System.out.println("flushed");
  }

  private static void read(Properties connection, String topic, String name) {
    Properties settings = new Properties();
    settings.putAll(connection);
    settings.put("group.id", name);
    settings.put("auto.offset.reset", "earliest");
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (true) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          System.out.println("read " + record.key() + " " + record.value() + " " + record.partition() + " " + record.offset());
        }
      }
    }
  }
}
