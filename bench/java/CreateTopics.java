import java.io.FileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Creates topics with as few createTopics calls of Kafka's own admin client as a controller takes, and prints the milliseconds from
 * opening the client to the last answer. Arguments: brokers, a client properties file, a file with a name a line, the partitions of a
 * topic, and its configs as key=value.
 */
public class CreateTopics {
  /** Metadata records of one operation of a KRaft controller: one a topic, partition and config, and one more where a topic has
   * min.insync.replicas. */
  private static final int MOST_RECORDS = 10_000;

  public static void main(String[] args) throws Exception {
    Properties properties = new Properties();
    properties.load(new FileReader(args[1]));
    properties.put("bootstrap.servers", args[0]);
    int partitions = Integer.parseInt(args[3]);
    Map<String, String> configs = new HashMap<>();
    for (String config : List.of(args).subList(4, args.length)) {
      configs.put(config.split("=")[0], config.split("=")[1]);
    }
    List<NewTopic> topics = new ArrayList<>();
    for (String name : Files.readAllLines(Path.of(args[2]))) {
      topics.add(new NewTopic(name, partitions, (short) 1).configs(configs));
    }
    int size = MOST_RECORDS / (2 + partitions + configs.size());
    long start = System.nanoTime();
    try (Admin admin = Admin.create(properties)) {
      for (int from = 0; from < topics.size(); from += size) {
        admin.createTopics(topics.subList(from, Math.min(from + size, topics.size()))).all().get();
      }
      System.out.println(Duration.ofNanos(System.nanoTime() - start).toMillis());
    }
  }
}
