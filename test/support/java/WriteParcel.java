import java.io.StringReader;
import java.util.Properties;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import post.Parcel;

/**
 * Writes a generated class with Apicurio's serializer, and prints the schema id that Confluent's client gets for it.
 * Confluent's serializer makes the same call, but only the client is on Maven Central, inside a jar of Flink.
 * The arguments are the brokers, the registry's URL, the topic and the serializer's properties.
 */
public class WriteParcel {
  public static void main(String[] args) throws Exception {
    var properties = new Properties();
    properties.load(new StringReader(args[3]));
    properties.put("bootstrap.servers", args[0]);
    properties.put("key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
    properties.put("value.serializer", "io.apicurio.registry.serde.avro.AvroKafkaSerializer");
    try (var producer = new KafkaProducer<String, Parcel>(properties)) {
      producer.send(new ProducerRecord<>(args[2], "key", Parcel.newBuilder().setId("p-1").build())).get();
    }
    var schema = new AvroSchema(Parcel.getClassSchema().toString());
    System.out.println(new CachedSchemaRegistryClient(args[1], 1).register(args[2] + "-value", schema));
    // The serializer leaves threads behind.
    System.exit(0);
  }
}
