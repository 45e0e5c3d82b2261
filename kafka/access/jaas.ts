/** Formats JAAS configurations for Java clients and brokers, escaping any character in a name or password. */

export type SaslMechanism = "SCRAM-SHA-512" | "PLAIN" | "OAUTHBEARER";

const LOGIN_MODULES: Readonly<Record<SaslMechanism, string>> = {
  "SCRAM-SHA-512": "org.apache.kafka.common.security.scram.ScramLoginModule",
  PLAIN: "org.apache.kafka.common.security.plain.PlainLoginModule",
  OAUTHBEARER: "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
};

/**
 * Returns a value for `sasl.jaas.config`. Kafka parses it with Java's StreamTokenizer, so quotes and backslashes are
 * escaped with a backslash, and control characters are written as octal escapes.
 */
export function formatJaasConfig(mechanism: SaslMechanism, options: Readonly<Record<string, string>> = {}): string {
  const formatted = Object.entries(options).map(([key, value]) => ` ${key}="${escapeJaasValue(value)}"`);
  return `${LOGIN_MODULES[mechanism]} required${formatted.join("")};`;
}

const escapeJaasValue = (value: string): string =>
  value
    .replaceAll(/["\\]/g, "\\$&")
    .replaceAll(/\p{Cc}/gu, (control) => `\\${control.charCodeAt(0).toString(8).padStart(3, "0")}`);
