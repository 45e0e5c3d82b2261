import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a record and reads it back, as the user whose Secret is mounted at a folder, by the pod's token where one is beside it:
 *
 *     java -cp 'kafka-clients.jar:…' Java.java <folder> <topic> <group>
 */
public final class Java {
    private Java() {}

    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        String topic = args[1];
        Properties connection = connection(folder);

        Properties writing = new Properties();
        writing.putAll(connection);
        writing.put("acks", "all");
        String value = "from Java at " + Instant.now();
        TopicPartition partition;
        long offset;
        try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            var written = producer.send(new ProducerRecord<>(topic, "java-example", value)).get();
            partition = new TopicPartition(topic, written.partition());
            offset = written.offset();
        }

        Properties reading = new Properties();
        reading.putAll(connection);
        reading.put("group.id", args[2]);
        reading.put("enable.auto.commit", "false");
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(30))) {
                if (!record.value().equals(value)) continue;
                System.out.printf("read back from %s, partition %d, offset %d: %s%n", topic, partition.partition(), offset, value);
                return;
            }
        }
        throw new IllegalStateException("not read back within 30 s");
    }

    private static Properties connection(Path folder) throws IOException {
        Path token = folder.resolve("token");
        boolean byToken = Files.exists(token);
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(folder.resolve(byToken ? "token.properties" : "client.properties"))) {
            properties.load(file);
        }
        if (byToken) {
            // Kafka reads no other file; as an option of the JVM it would be the same.
            System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", token.toUri().toString());
            properties.put("sasl.oauthbearer.token.endpoint.url", token.toUri().toString());
        }
        return properties;
    }
}
