/** Builds the properties file that Kafka's tools and Java clients use to authenticate. */
import type { SecurityProtocol } from "../listeners.ts";
import { formatPropertyLine, type KafkaProperty } from "../properties.ts";
import { formatJaasConfig } from "./jaas.ts";

export const SCRAM_MECHANISM = "SCRAM-SHA-512";

export const scramClientProperties = (username: string, password: string): KafkaProperty[] => [
  ["sasl.mechanism", SCRAM_MECHANISM],
  ["sasl.jaas.config", formatJaasConfig(SCRAM_MECHANISM, { username, password })],
];

export interface EndpointSecurity {
  readonly protocol: SecurityProtocol;
  /** The CA certificates to trust, in PEM format. */
  readonly ca?: string | undefined;
}

/**
 * Returns the content of a client properties file.
 * @param login the properties that hold the client's credentials
 */
export function renderClientProperties({ protocol, ca }: EndpointSecurity, login: readonly KafkaProperty[]): string {
  const properties: KafkaProperty[] = [
    ["security.protocol", protocol],
    ...login,
    // The certificates are inlined (KIP-651), because the path where the file will be mounted is unknown.
    ...(ca === undefined || ca === ""
      ? []
      : ([
          ["ssl.truststore.type", "PEM"],
          ["ssl.truststore.certificates", ca],
        ] as const)),
  ];
  return properties.map((entry) => `${formatPropertyLine(entry)}\n`).join("");
}
