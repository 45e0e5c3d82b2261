import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/**
 * Puts a beginning before the names in tokens of another issuer. Without it whoever names clients there could call one like a user of
 * the stack, or like the platform's own, who may do everything; Kafka has a rule for names in certificates alone.
 */
public final class Subjects extends BrokerJwtValidator {
    private static final String BEGINNING = "oidc:";

    /** The jar comes as an agent, which puts it at the end of the class path; see monitoring/reporter/ClassPath.java. */
    public static void premain(String arguments) {}

    @Override
    public OAuthBearerToken validate(String token) {
        return new Named(super.validate(token));
    }

    private record Named(OAuthBearerToken token) implements OAuthBearerToken {
        @Override
        public String principalName() {
            return BEGINNING + token.principalName();
        }

        @Override
        public String value() {
            return token.value();
        }

        @Override
        public Set<String> scope() {
            return token.scope();
        }

        @Override
        public long lifetimeMs() {
            return token.lifetimeMs();
        }

        @Override
        public Long startTimeMs() {
            return token.startTimeMs();
        }
    }
}
