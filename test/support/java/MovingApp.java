import java.io.FileInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * An application with the default settings of Kafka's clients, which writes and reads until standard input is closed.
 * Usage: MovingApp PROPERTIES TOPIC NAME. It prints lines of the form `acked VALUE`, `read VALUE` and `failed WHY`.
 */
public final class MovingApp {
    public static void main(String[] args) throws Exception {
        var properties = new Properties();
        try (var file = new FileInputStream(args[0])) {
            properties.load(file);
        }
        new Thread(() -> write(properties, args[1], args[2])).start();
        new Thread(() -> read(properties, args[1], args[2])).start();
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static void write(Properties properties, String topic, String name) {
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; ; number++) {
                var value = name + "-" + number;
                producer.send(new ProducerRecord<>(topic, value, value), (place, error) ->
                    System.out.println(error == null ? "acked " + value : "failed " + value + ": " + error));
                Thread.sleep(200);
            }
        } catch (Exception error) {
            System.out.println("failed producer: " + error);
        }
    }

    private static void read(Properties common, String topic, String group) {
        var properties = (Properties) common.clone();
        properties.put("group.id", group);
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (true) {
                for (var record : consumer.poll(Duration.ofMillis(500))) System.out.println("read " + record.value());
            }
        } catch (Exception error) {
            System.out.println("failed consumer: " + error);
        }
    }
}
