/**
 * Builds the TLS configuration for ZooKeeper members and their clients. It follows "Encryption, Authentication,
 * Authorization Options" in ZooKeeper's administrator's guide, and KIP-515 for Kafka. ZooKeeper reads these settings
 * from system properties, and turns each unknown zoo.cfg key into the system property `zookeeper.<key>`.
 */

import type { KafkaNodePaths } from "../../kafka/paths.ts";
import type { KafkaProperty } from "../../kafka/properties.ts";
import { TLS_CIPHER_SUITES, TLS_PROTOCOL_VERSIONS } from "../../kafka/security/listenerOptions.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import { ZOOKEEPER_TLS_FLAGS, type ZooKeeperTlsStage } from "./ensembleTls.ts";

type Certificates = Pick<KafkaNodePaths, "certificates">;

export const ZOOKEEPER_TLS_CLIENT_PORT = 2281;

export interface ZooKeeperTlsOptions extends Certificates {
  /** Whether a member can identify a connecting peer through DNS. */
  readonly seesPeers: boolean;
}

/** Returns the TLS sections of zoo.cfg, or an empty list if TLS is off. */
export function zooCfgTlsSections(
  tls: ZooKeeperTlsStage,
  { certificates, seesPeers }: ZooKeeperTlsOptions,
): [why: string, lines: string[]][] {
  const { certified, quorum, unified, enforced } = ZOOKEEPER_TLS_FLAGS[tls];
  if (!certified) return [];
  const common = (prefix: string) => [
    `${prefix}.keyStore.type=PEM`,
    `${prefix}.keyStore.location=${certificates}/${TLS_FILES.keystore}`,
    `${prefix}.trustStore.type=PEM`,
    `${prefix}.trustStore.location=${certificates}/${TLS_FILES.ca}`,
    `${prefix}.clientAuth=need`,
    `${prefix}.enabledProtocols=${TLS_PROTOCOL_VERSIONS.join(",")}`,
    `${prefix}.ciphersuites=${TLS_CIPHER_SUITES.join(",")}`,
  ];
  return [
    [
      `TLS among members: each shows a certificate and ${seesPeers ? "is called by a name in it" : "is asked for no name, as a proxy stands between them"}.`,
      [
        `sslQuorum=${quorum}`,
        `portUnification=${unified}`,
        ...common("ssl.quorum"),
        // In FIPS mode, the default of 3.9, members would not check names at all.
        "fips-mode=false",
        `ssl.quorum.hostnameVerification=${seesPeers}`,
        // The client's name comes from reverse DNS, and an intruder's certificate would match the intruder's name, so
        // this check adds no security. ZooKeeper 3.8 lacks this option and always performs the check.
        "ssl.quorum.clientHostnameVerification=false",
      ],
    ],
    [
      enforced
        ? "TLS for clients: each shows a certificate; without one the other port answers four-letter words alone."
        : "TLS for clients, beside the port for plain text.",
      [
        "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
        `secureClientPort=${ZOOKEEPER_TLS_CLIENT_PORT}`,
        ...common("ssl"),
        ...(enforced ? ["enforce.auth.enabled=true", "enforce.auth.schemes=x509"] : []),
      ],
    ],
  ];
}

/**
 * Returns the properties with which Kafka connects to ZooKeeper over TLS. The client rereads its files for each
 * connection, so it picks up renewed certificates. Only the newest protocol is set, and the members choose the ciphers,
 * because the client would ignore a cipher list.
 */
export function zookeeperClientTlsProperties({ certificates }: Certificates): KafkaProperty[] {
  return [
    ["zookeeper.ssl.client.enable", "true"],
    ["zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty"],
    ["zookeeper.ssl.keystore.type", "PEM"],
    ["zookeeper.ssl.keystore.location", `${certificates}/${TLS_FILES.keystore}`],
    ["zookeeper.ssl.truststore.type", "PEM"],
    ["zookeeper.ssl.truststore.location", `${certificates}/${TLS_FILES.ca}`],
    ["zookeeper.ssl.protocol", TLS_PROTOCOL_VERSIONS[0]],
    ["zookeeper.ssl.endpoint.identification.algorithm", "HTTPS"],
  ];
}
