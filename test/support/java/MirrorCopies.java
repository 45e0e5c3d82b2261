import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.connect.connector.policy.AllConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.mirror.DefaultTopicFilter;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.apache.kafka.connect.runtime.SourceConnectorConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;

/**
 * Evaluates a MirrorMaker connector's config with Kafka's own classes, without opening a connection. The arguments are
 * the properties files of the workers and of the connector. It prints the size of the producer's truststore, the
 * producer's maximum request size, and the topics from standard input that would be replicated.
 */
public class MirrorCopies {
  public static void main(String[] args) throws Exception {
    Map<String, String> workers = read(args[0]);
    Map<String, String> connector = resolved(read(args[1]), workers);
    ProducerConfig producer = producer(resolved(workers, workers), connector);
    try (var tls = new DefaultSslEngineFactory()) {
      tls.configure(producer.values());
      System.out.println("truststore " + (tls.truststore() == null ? "of Java" : tls.truststore().size()));
    }
    System.out.println("largest " + producer.getInt(ProducerConfig.MAX_REQUEST_SIZE_CONFIG));

    var filter = new DefaultTopicFilter();
    filter.configure(connector);
    var policy = (ReplicationPolicy) Class.forName(connector.get("replication.policy.class")).getConstructor().newInstance();
    ((org.apache.kafka.common.Configurable) policy).configure(connector);
    var topics = new BufferedReader(new InputStreamReader(System.in));
    for (String topic = topics.readLine(); topic != null; topic = topics.readLine()) {
      if (filter.shouldReplicateTopic(topic) && !policy.isInternalTopic(topic)) System.out.println("copied " + topic);
    }
  }

  /** Merges the producer configs of the worker and of the connector, with the method that a worker uses. */
  private static ProducerConfig producer(Map<String, String> workers, Map<String, String> connector) throws Exception {
    Class<?> worker = Class.forName("org.apache.kafka.connect.runtime.Worker");
    for (Method method : worker.getDeclaredMethods()) {
      if (!method.getName().equals("baseProducerConfigs")) continue;
      method.setAccessible(true);
      var settings = new SourceConnectorConfig(new Plugins(Map.of()), connector, false);
      var policy = new AllConnectorClientConfigOverridePolicy();
      Object merged =
          method.invoke(null, "copy", "copy", new DistributedConfig(workers), settings, MirrorSourceConnector.class, policy, "id");
      @SuppressWarnings("unchecked")
      Map<String, Object> properties = (Map<String, Object>) merged;
      return new ProducerConfig(properties);
    }
    throw new IllegalStateException("no such method");
  }

  private static Map<String, String> resolved(Map<String, String> properties, Map<String, String> workers) {
    var values = new HashMap<String, String>();
    Map<String, Object> providers = new HashMap<>(workers);
    new AbstractConfig(new ConfigDef(), properties, providers, false).originals()
        .forEach((key, value) -> values.put(key, value.toString()));
    return values;
  }

  private static Map<String, String> read(String file) throws Exception {
    var properties = new Properties();
    try (InputStream in = new FileInputStream(file)) {
      properties.load(in);
    }
    var map = new HashMap<String, String>();
    properties.forEach((key, value) -> map.put(key.toString(), value.toString()));
    return map;
  }
}
