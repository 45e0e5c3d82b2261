import java.io.BufferedReader;
import java.io.FileReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The Java side of bench/deployment/adminClient.ts. It creates a topic for each line of its standard input.
 *
 * The arguments are a client.properties file, the bootstrap servers and the number of partitions.
 */
public class CreateTopicOnRequest {
  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    try (FileReader file = new FileReader(args[0])) {
      config.load(file);
    }
    config.keySet().removeIf(key -> !key.toString().matches("(security|sasl|ssl)\\..*"));
    config.put("bootstrap.servers", args[1]);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    try (Admin admin = Admin.create(config)) {
      for (String name = input.readLine(); name != null; name = input.readLine()) {
        admin.createTopics(List.of(new NewTopic(name, Optional.of(Integer.parseInt(args[2])), Optional.empty()))).all().get();
        System.out.println("created " + name);
      }
    }
  }
}
