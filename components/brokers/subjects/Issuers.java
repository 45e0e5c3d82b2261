import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/**
 * Takes tokens of each issuer that Kubernetes has been since this pod began. Kafka expects one; an API server can get another one while
 * brokers run, and pods have tokens of either until the kubelet has renewed them all. The sidecar keeps the list beside the keys.
 */
public final class Issuers implements JwtValidator {
    private static final String EXPECTED = "sasl.oauthbearer.expected.issuer";
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";

    private final Map<String, JwtValidator> validators = new ConcurrentHashMap<>();
    private Map<String, ?> configs;
    private String mechanism;
    private List<AppConfigurationEntry> entries;
    private Path list;

    /** The jar comes as an agent, which puts it at the end of the class path; see monitoring/reporter/ClassPath.java. */
    public static void premain(String arguments) {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        this.configs = configs;
        this.mechanism = mechanism;
        this.entries = entries;
        this.list = Path.of(URI.create((String) configs.get(KEYS))).resolveSibling("issuers");
        // What is wrong with the settings shows when the broker starts.
        validator((String) configs.get(EXPECTED));
    }

    @Override
    public OAuthBearerToken validate(String token) {
        JwtValidatorException refusal = null;
        for (String issuer : issuers()) {
            try {
                return validator(issuer).validate(token);
            } catch (JwtValidatorException e) {
                // The first is the one in use, whose reason is worth reading.
                if (refusal == null) refusal = e;
            }
        }
        throw refusal;
    }

    private Set<String> issuers() {
        Set<String> issuers = new LinkedHashSet<>();
        try {
            issuers.addAll(Files.readAllLines(list));
        } catch (IOException e) {
            // The one that the broker began with is known all the same.
        }
        issuers.add((String) configs.get(EXPECTED));
        return issuers;
    }

    private JwtValidator validator(String issuer) {
        return validators.computeIfAbsent(issuer, expected -> {
            Map<String, Object> own = new HashMap<>(configs);
            own.put(EXPECTED, expected);
            JwtValidator validator = new BrokerJwtValidator();
            validator.configure(own, mechanism, entries);
            return validator;
        });
    }

    @Override
    public void close() throws IOException {
        for (JwtValidator validator : validators.values()) validator.close();
    }
}
