import java.util.Collections;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes and reads five times a second, with whichever kafka-clients jar is on the class path. It prints "running" once it has
 * read a record, and exits after two minutes. Arguments: the brokers, the topic and the client id.
 */
public class OldClient {
  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    config.put("bootstrap.servers", args[0]);
    config.put("client.id", args[2]);
    config.put("enable.auto.commit", "false");
    config.put("auto.offset.reset", "earliest");
    for (String part : new String[] {"key", "value"}) {
      config.put(part + ".serializer", "org.apache.kafka.common.serialization.StringSerializer");
      config.put(part + ".deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    }
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(config);
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config)) {
      consumer.assign(Collections.singleton(new TopicPartition(args[1], 0)));
      boolean running = false;
      for (long end = System.currentTimeMillis() + 120_000; System.currentTimeMillis() < end; Thread.sleep(200)) {
        producer.send(new ProducerRecord<>(args[1], "record")).get();
        if (!consumer.poll(100).isEmpty() && !running) {
          running = true;
          System.out.println("running");
        }
      }
    }
  }
}
