/**
 * Builds the contents of a client's credentials Secret. It contains each value separately, and a properties file for
 * Kafka's tools and Java clients.
 */
import { formatJaasConfig } from "../../kafka/access/jaas.ts";
import { renderClientProperties, SCRAM_MECHANISM, scramClientProperties } from "../../kafka/access/loginProperties.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TLS_FILES, TRUST_STORE_KEY, TRUST_STORE_PASSWORD_KEY } from "../../kafka/security/tls.ts";
import { oauthBearerClientProperties } from "../../kafka/security/tokens.ts";
import type { JavaTrustStoreData } from "../certificates/objects.ts";
import { combineDeferredStrings, type StringInput } from "../shared/deferred.ts";

export interface KafkaClientEndpoint {
  /** The `host:port` addresses of all brokers, separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** The PEM certificate of the CA that signed the brokers' certificates. Omit it for unencrypted connections. */
  readonly ca?: StringInput | undefined;
}

export interface CredentialFilesArgs extends KafkaClientEndpoint {
  readonly username: string;
  readonly password: StringInput;
}

/**
 * Returns the Secret's entries: `username`, `password`, `sasl.jaas.config`, `bootstrap.servers`, `client.properties`
 * and, with TLS, `ca.crt`.
 */
export function credentialSecretFiles({
  username,
  password,
  brokers,
  protocol,
  ca,
}: CredentialFilesArgs): Record<string, StringInput> {
  return {
    username,
    password,
    "sasl.jaas.config": combineDeferredStrings([password], (text = "") =>
      formatJaasConfig(SCRAM_MECHANISM, { username, password: text }),
    ),
    "client.properties": combineDeferredStrings([password, ca ?? ""], (text = "", trusted) =>
      renderClientProperties({ protocol, ca: trusted }, scramClientProperties(username, text)),
    ),
    ...connectionSecretFiles({ brokers, ca }),
  };
}

/** Returns the client properties for pods that authenticate with their ServiceAccount tokens. */
export const tokenClientProperties = ({ protocol, ca }: KafkaClientEndpoint): StringInput =>
  combineDeferredStrings([ca ?? ""], (trusted) =>
    renderClientProperties({ protocol, ca: trusted }, oauthBearerClientProperties()),
  );

/** Returns the entries that every client needs to connect: `bootstrap.servers` and, with TLS, `ca.crt`. */
export const connectionSecretFiles = ({
  brokers,
  ca,
}: Omit<KafkaClientEndpoint, "protocol">): Record<string, StringInput> => ({
  "bootstrap.servers": brokers,
  ...(ca === undefined ? {} : { [TLS_FILES.ca]: ca }),
});

/**
 * Returns the extra `stringData` and `data` entries for Java clients that cannot read PEM. They complement
 * {@link credentialSecretFiles}.
 */
export const trustStoreSecretFiles = (truststore: JavaTrustStoreData | undefined) =>
  truststore === undefined
    ? { text: {}, binary: {} }
    : {
        text: { [TRUST_STORE_PASSWORD_KEY]: truststore.password },
        binary: { data: { [TRUST_STORE_KEY]: truststore.jks } },
      };
