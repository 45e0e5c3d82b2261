import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Uses Kafka's Java clients to write every kind of record that Kafka accepts, or to read a topic with read_committed.
 * The arguments are either "write BROKERS TOPIC RECORDS DAY" or "read BROKERS TOPIC". DAY is the first millisecond of
 * the day to which the records' timestamps belong.
 */
public class Records {
  private static final String[] CODECS = {"none", "gzip", "snappy", "lz4", "zstd"};
  private static final int ROUND = 2000;
  private static final long DAY = 86_400_000L;

  public static void main(String[] args) throws Exception {
    if (args[0].equals("write")) write(args[1], args[2], Integer.parseInt(args[3]), Long.parseLong(args[4]));
    else read(args[1], args[2]);
  }

  /**
   * Writes the given number of records with timestamps in one day, some in committed transactions and some without a
   * transaction. They are mixed with aborted records and with records of the previous and the next day.
   */
  private static void write(String brokers, String topic, int records, long day) {
    int share = records / CODECS.length;
    for (int codec = 0; codec < CODECS.length; codec++) {
      try (var committing = producer(brokers, CODECS[codec], "committing");
          var aborting = producer(brokers, CODECS[codec], "aborting");
          var plain = producer(brokers, CODECS[codec], null)) {
        committing.initTransactions();
        aborting.initTransactions();
        int partitions = plain.partitionsFor(topic).size();
        for (int from = codec * share; from < (codec + 1) * share; from += ROUND) {
          committing.beginTransaction();
          aborting.beginTransaction();
          for (int i = from; i < from + ROUND; i++) {
            // The timestamps include the first and the last millisecond of the day, and are not in order.
            long time = i == records - 1 ? day + DAY - 1 : day + i * 7919L * 1000 % DAY;
            (i % 3 == 0 ? plain : committing).send(record(topic, i % partitions, time, i, "kept"));
            if (i % 4 == 0) aborting.send(record(topic, i % partitions, time, i, "aborted"));
            if (i % 100 == 0) {
              plain.send(record(topic, i % partitions, day - 1, i, "the day before"));
              plain.send(record(topic, i % partitions, day + DAY, i, "the day after"));
            }
            // The flush interleaves the batches of the three producers in the log.
            if (i % 500 == 0) aborting.flush();
          }
          aborting.abortTransaction();
          committing.commitTransaction();
        }
      }
    }
  }

  private static KafkaProducer<byte[], byte[]> producer(String brokers, String codec, String transaction) {
    var settings = new java.util.HashMap<String, Object>(Map.of("bootstrap.servers", brokers, "compression.type", codec));
    if (transaction != null) settings.put("transactional.id", transaction);
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  private static ProducerRecord<byte[], byte[]> record(String topic, int partition, long time, int i, String what) {
    byte[] key = i % 7 == 0 ? null : bytes("key " + i % 1000);
    byte[] value = i % 11 == 0 && what.equals("kept") ? null : bytes(i % 13 == 0 ? "" : what + " " + i);
    var record = new ProducerRecord<>(topic, partition, time, key, value);
    record.headers().add("number", bytes(what + " " + i));
    if (i % 5 == 0) record.headers().add("again", bytes("1")).add("again", bytes("2")).add("again", null).add("", bytes(""));
    return record;
  }

  private static void read(String brokers, String topic) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        var out = new BufferedWriter(new OutputStreamWriter(System.out, StandardCharsets.US_ASCII))) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream().map(one -> new TopicPartition(topic, one.partition())).toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
          out.write(record.partition() + " " + record.timestamp() + " " + text(record.key()) + " " + text(record.value()));
          for (Header header : record.headers()) out.write(" " + text(bytes(header.key())) + "=" + text(header.value()));
          out.newLine();
        }
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(byte[] bytes) {
    return bytes == null ? "null" : "'" + Base64.getEncoder().encodeToString(bytes) + "'";
  }
}
