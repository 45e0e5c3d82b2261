import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/**
 * Parses properties files with the classes that clients and brokers use. Each line of standard input is one file in
 * base64. For each file it prints one line with the properties, and with the login modules and options that Kafka
 * parses from `sasl.jaas.config`. Keys and values are printed in base64.
 */
public class ReadLogins {
  public static void main(String[] args) throws Exception {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Properties properties = new Properties();
      properties.load(new StringReader(new String(Base64.getDecoder().decode(line), StandardCharsets.ISO_8859_1)));
      List<String> fields = new ArrayList<>();
      for (Map.Entry<Object, Object> entry : properties.entrySet()) {
        fields.add("property " + base64(entry.getKey()) + " " + base64(entry.getValue()));
      }
      String login = properties.getProperty(SaslConfigs.SASL_JAAS_CONFIG);
      if (login != null) {
        JaasContext context =
            JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(login)));
        for (AppConfigurationEntry module : context.configurationEntries()) {
          fields.add("module " + base64(module.getLoginModuleName()) + " " + base64(module.getControlFlag()));
          for (Map.Entry<String, ?> option : module.getOptions().entrySet()) {
            fields.add("option " + base64(option.getKey()) + " " + base64(option.getValue()));
          }
        }
      }
      System.out.println(String.join(",", fields));
    }
  }

  private static String base64(Object text) {
    // The text is encoded in UTF-16, because UTF-8 would turn an unpaired surrogate into a question mark.
    return Base64.getEncoder().encodeToString(text.toString().getBytes(StandardCharsets.UTF_16BE));
  }
}
