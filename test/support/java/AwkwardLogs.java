import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs everything that could break a line of JSON, both through the logging library and past it. */
public class AwkwardLogs {
    public static void main(String[] arguments) throws Exception {
        Logger log = LoggerFactory.getLogger("awkward");
        Thread.currentThread().setName("a \"quoted\" thread");
        log.info("quote \" backslash \\ lines \r\n tab \t ${env:HOME} $0 %n \u00e4\ud83d\ude00");
        log.warn("bell \u0007");
        log.error("with a cause", new IllegalStateException("outer \"x\"", new RuntimeException("inner\nline")));
        LoggerFactory.getLogger("org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler")
            .info("rejected eyJhbGci.e30", new RuntimeException("eyJhbGci.e30"));

        // Long events, the audit log and the JVM's own output all compete for the container's log.
        String longText = "\"x".repeat(100_000);
        Thread auditor = new Thread(() -> {
            for (int count = 0; count < 20; count++) {
                LoggerFactory.getLogger("kafka.authorizer.logger").info("Principal = User:a is Denied " + longText);
                System.gc();
            }
        });
        auditor.start();
        for (int count = 0; count < 20; count++) log.info(longText);
        auditor.join();

        System.out.println("printed \"directly\"");
        java.util.logging.Logger.getLogger("exporter").warning("from java.util.logging");
        throw new IllegalStateException("uncaught", new RuntimeException("its cause"));
    }
}
