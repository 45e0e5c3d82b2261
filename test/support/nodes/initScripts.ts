/** Node configurations whose init scripts together cover every section that an init script can contain. */
import { type InitScriptInput, kafkaInitScript } from "../../../components/brokers/start/startScripts.ts";
import { CONVERTED_KEYSTORES_DIR } from "../../../kafka/paths.ts";

const LOGINS = { "kafka-broker": "broker-password", "kafka-admin": "admin-password" };
const IN_PLAIN_TEXT = { servers: "zookeeper-0:2181,zookeeper-1:2181", chroot: "" };
const WITH_TLS = { ...IN_PLAIN_TEXT, chroot: "/kafka/one", tls: [["zookeeper.ssl.client.enable", "true"]] } as const;

const NODES: Readonly<Record<string, InitScriptInput>> = {
  "kraft-plain": { distribution: "confluent", nodeIdBase: 0, zones: "node" },
  "kraft-logins": {
    distribution: "apache",
    nodeIdBase: 0,
    initialScramUsers: LOGINS,
    metadataVersion: "4.2-IV1",
    zones: ["a", "b"],
    externalHosts: ["192.0.2.10", "192.0.2.11"],
    externalPortBase: 30_092,
  },
  "kraft-dynamic": {
    distribution: "apache",
    nodeIdBase: 100,
    initialScramUsers: LOGINS,
    firstVoters: [0, 1, 2].map((ordinal) => {
      const pod = `kafka-controller-${ordinal}`;
      return { id: 100 + ordinal, pod, host: `${pod}.kafka-controller-headless.kafka.svc.cluster.local`, port: 9093 };
    }),
  },
  "kraft-tokens": { distribution: "apache", nodeIdBase: 0, tokens: { client: "kubernetes" } },
  "kraft-listener-secrets": { distribution: "apache", nodeIdBase: 0, convertedKeystores: CONVERTED_KEYSTORES_DIR },
  "kraft-waiting": {
    distribution: "apache",
    nodeIdBase: 100,
    node: "kraft-waiting",
    zookeeper: IN_PLAIN_TEXT,
    metadataVersion: "3.9-IV0",
  },
  "kraft-dual-write": { distribution: "apache", nodeIdBase: 100, node: "kraft-dual-write", zookeeper: WITH_TLS },
  "zookeeper-logins": {
    distribution: "apache",
    nodeIdBase: 0,
    node: "zookeeper",
    zookeeper: WITH_TLS,
    initialScramUsers: LOGINS,
  },
  "zookeeper-migrating": {
    distribution: "apache",
    nodeIdBase: 0,
    node: "zookeeper-migrating",
    zookeeper: IN_PLAIN_TEXT,
    initialScramUsers: LOGINS,
  },
};

/** Returns the init scripts of these nodes, by file name. */
export const initScripts = (): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(NODES).map(([name, input]) => [`${name}.sh`, kafkaInitScript(input)]));
