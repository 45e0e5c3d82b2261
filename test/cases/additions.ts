import type { JsonObject } from "../../components/shared/settings/path.ts";
import type { ComponentCases, RuleCase } from "../support/settings/ruleCases.ts";

const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "32Mi" } };
const shipper = (more: JsonObject = {}) => ({
  containers: [{ name: "shipper", image: "example.com/shipper:1", resources, ...more }],
});
const init = (more: JsonObject) => ({ initContainers: [{ name: "fetch", image: "example.com/fetch:1", ...more }] });
const LOG_READER = shipper({ volumeMounts: [{ name: "logs", mountPath: "/logs" }] });
/** Annotations that take just over half of Kubernetes' limit. */
const HALF = { a: "x".repeat(2 ** 17) };
const adding = (own: JsonObject, app = "kafka", more: JsonObject = {}): JsonObject => ({
  additions: { [app]: own },
  ...more,
});
const variable = (name: string) => ({ env: [{ name, value: "1" }] });
const volume = (name: string, source: JsonObject = { emptyDir: {} }) => ({ volumes: [{ name, ...source }] });
const mounted = (mountPath: string) => ({ ...volume("own"), volumeMounts: [{ name: "own", mountPath }] });
const ZOOKEEPER = { coordination: { mode: "zookeeper" } };
const archives = [{ url: "https://example.com/shop.jar", sha256: "0".repeat(64) }];
const WITH_ARCHIVES = { connect: { enabled: true, plugins: { shop: { archives } } } };
const ofFetcher = (pluginFetcher: JsonObject): JsonObject => adding({ pluginFetcher }, "kafka-connect", WITH_ARCHIVES);

const ofBrokers = (what: string, bad: JsonObject, good: JsonObject, at: string, says: string): RuleCase => ({
  what,
  bad: adding(bad),
  good: adding(good),
  at: `additions.kafka.${at}`,
  says,
});
const takenVariable = (what: string, name: string, says = name) =>
  ofBrokers(what, variable(name), variable("TZ"), "env[0].name", says);
const takenMount = (what: string, bad: string, good: string, says: string) =>
  ofBrokers(what, mounted(bad), mounted(good), "volumeMounts[0].mountPath", says);
const privilegeCase = (script: string, given: JsonObject, missing: JsonObject, says: string): RuleCase => {
  const stack = (securityContext: JsonObject) =>
    adding(init({ command: ["sh", "-c", script], securityContext }), "kafka", {
      namespace: { podSecurity: "privileged" },
    });
  const at = "additions.kafka.initContainers[0].securityContext";
  return {
    what: `${script} without enough privileges`,
    bad: stack(given),
    good: stack({ ...given, ...missing }),
    at,
    says,
  };
};

export const cases: ComponentCases = {
  rules: {
    "addition-without-pods": [
      {
        what: "a misspelt component",
        bad: adding({}, "kafak"),
        good: adding({}),
        at: "additions.kafak",
        says: "mean kafka?",
      },
      {
        what: "a disabled component",
        bad: adding({}, "zookeeper"),
        good: adding({}, "kafka-controller"),
        at: "additions.zookeeper",
        says: "kafka, kafka-agent, kafka-controller",
      },
    ],
    "addition-taken": [
      {
        what: "a mount over the plugin fetcher's target",
        bad: ofFetcher({ volumeMounts: [{ name: "tmp", mountPath: "/opt" }] }),
        good: ofFetcher({ volumeMounts: [{ name: "tmp", mountPath: "/tmp" }] }),
        at: "additions.kafka-connect.pluginFetcher.volumeMounts[0].mountPath",
        says: "another mount",
      },
      ofBrokers("the selector's label", { labels: { app: "x" } }, { labels: { tier: "x" } }, "labels.app", "label app"),
      ofBrokers(
        "a label of the StatefulSet's controller",
        { labels: { "controller-revision-hash": "x" } },
        { labels: { revision: "x" } },
        "labels.controller-revision-hash",
        "another label",
      ),
      takenVariable("a variable of the container", "REVISION"),
      takenVariable("a variable of the start command", "KAFKA_HEAP_OPTS", "jvmOptions"),
      takenVariable("a variable of the start script", "KAFKA_OPTS", "jvmOptions"),
      takenVariable("the variable from which a Kafka node's id is derived", "HOSTNAME"),
      {
        what: "a variable of ZooKeeper's java.env",
        bad: adding(variable("SERVER_JVMFLAGS"), "zookeeper", ZOOKEEPER),
        good: adding(variable("TZ"), "zookeeper", ZOOKEEPER),
        at: "additions.zookeeper.env[0].name",
        says: "SERVER_JVMFLAGS",
      },
      {
        what: "a volume name that one of the Jobs already uses",
        bad: adding(volume("api"), "kafka-agent"),
        good: adding(volume("data"), "kafka-agent"),
        at: "additions.kafka-agent.volumes[0].name",
        says: "volume api",
      },
      ofBrokers("the volume of a claim", volume("data"), volume("more"), "volumes[0].name", "volume data"),
      takenMount("a mount below the data", "/var/lib/kafka/data/kafka-log0", "/var/lib/kafka/data2", "kafka/data in"),
      takenMount("a mount above the configuration", "/etc/", "/etc/krb5", "/etc/kafka-platform"),
      ofBrokers(
        "another user for the pod",
        { securityContext: { runAsUser: 2000 } },
        { securityContext: { runAsUser: 1000, fsGroupChangePolicy: "OnRootMismatch" } },
        "securityContext.runAsUser",
        "namespace.podUser",
      ),
      {
        what: "an fsGroup for a pod whose ids are assigned by the cluster",
        bad: adding({ securityContext: { fsGroup: 1000 } }, "kafka", { namespace: { podUser: "assigned" } }),
        good: adding({}, "kafka", { namespace: { podUser: "assigned" } }),
        at: "additions.kafka.securityContext.fsGroup",
        says: "assigns",
      },
      ofBrokers("the sidecar's name", shipper({ name: "sidecar" }), shipper(), "containers[0].name", "sidecar"),
      ofBrokers(
        "the sidecar's port",
        shipper({ ports: [{ containerPort: 9080 }] }),
        shipper({ ports: [{ containerPort: 2020 }] }),
        "containers[0].ports[0]",
        "port 9080",
      ),
      ofBrokers(
        "a variable that is added twice",
        { env: [...variable("TZ").env, ...variable("TZ").env] },
        variable("TZ"),
        "env[1].name",
        "each variable once",
      ),
    ],
    "addition-hides-image": [
      takenMount("a mount over Kafka's jars", "/opt/kafka/libs/", "/opt/kafka/libs/own.jar", "CLASSPATH"),
      takenMount("a mount over Kafka's scripts", "/opt/kafka/bin", "/opt/kafka/bin/kafka-run-class.sh", "/mnt/own"),
      takenMount("a mount over Java", "/opt/java", "/opt/java/openjdk/lib/security/cacerts", "/opt/java/openjdk"),
      takenMount("a mount over the system's programs", "/usr", "/usr/local/share/ca-certificates", "/usr/bin"),
      ...[
        { app: "kafka-agent", bad: "/usr/local", more: {} },
        { app: "kafka-ui", bad: "/usr/lib/jvm", more: { ui: { enabled: true } } },
        { app: "schema-registry", bad: "/deployments", more: { schemaRegistry: { enabled: true } } },
        { app: "zookeeper", bad: "/apache-zookeeper-3.8.4-bin/lib", more: ZOOKEEPER },
      ].map(({ app, bad, more }) => ({
        what: `a mount over the programs of ${app}`,
        bad: adding(mounted(bad), app, more),
        good: adding(mounted("/opt/kafka/libs"), app, more),
        at: `additions.${app}.volumeMounts[0].mountPath`,
        says: bad,
      })),
    ],
    "addition-field-invalid": [
      ofBrokers(
        "a volume type in lower case",
        volume("own", { configmap: { name: "own" } }),
        volume("own", { configMap: { name: "own" } }),
        "volumes[0].configmap",
        "did you mean configMap?",
      ),
    ],
    "addition-pod-field-harmful": [
      ofBrokers("the node's resolver", { dnsPolicy: "Default" }, { dnsPolicy: "ClusterFirst" }, "dnsPolicy", "svc."),
      ofBrokers(
        "no name server",
        { dnsPolicy: "None" },
        { dnsPolicy: "None", dnsConfig: { nameservers: ["192.0.2.53"], searches: ["svc.cluster.local"] } },
        "dnsPolicy",
        "name server",
      ),
      ofBrokers(
        "a fixed address for a broker",
        { hostAliases: [{ ip: "192.0.2.10", hostnames: ["kafka-0.kafka-headless.kafka.svc.cluster.local"] }] },
        { hostAliases: [{ ip: "192.0.2.10", hostnames: ["kdc.example.com"] }] },
        "hostAliases[0].hostnames[0]",
        "addresses of pods change",
      ),
      ofBrokers(
        "a sysctl of the whole Kubernetes node",
        { securityContext: { sysctls: [{ name: "vm.max_map_count", value: "262144" }] } },
        { securityContext: { sysctls: [{ name: "net.ipv4.tcp_keepalive_time", value: "60" }] } },
        "securityContext.sysctls[0].name",
        "on the Kubernetes nodes",
      ),
    ],
    "addition-container-misplaced": [
      ofBrokers(
        "a container that exits",
        shipper({ command: ["sh", "-c"], args: ["mkdir -p /a && cp /b /a"] }),
        shipper({ command: ["sh", "-c"], args: ["mkdir -p /a && ship /a"] }),
        "containers[0].command",
        "initContainers",
      ),
      ofBrokers(
        "an init container that keeps running",
        init({ command: ["tail", "-F", "/a"] }),
        init({ command: ["tail", "-F", "/a"], restartPolicy: "Always" }),
        "initContainers[0].command",
        "restartPolicy: Always",
      ),
      ofBrokers(
        "an init container with a probe",
        init({ readinessProbe: { tcpSocket: { port: 80 } } }),
        init({ readinessProbe: { tcpSocket: { port: 80 } }, restartPolicy: "Always" }),
        "initContainers[0].readinessProbe",
        "restartPolicy: Always",
      ),
    ],
    "addition-lacks-privileges": [
      privilegeCase("chown -R 1000 /data", { runAsUser: 0 }, { capabilities: { add: ["CHOWN"] } }, "add: [CHOWN"),
      privilegeCase("sysctl -w vm.max_map_count=262144", { privileged: true }, { runAsUser: 0 }, "runAsUser: 0"),
    ],
    "addition-logs-empty": [
      {
        what: "a log shipper without log files",
        bad: adding(LOG_READER),
        good: adding(LOG_READER, "kafka", { kafka: { storage: { logs: "3Gi" } } }),
        at: "additions.kafka.containers[0].volumeMounts[0].name",
        says: "set kafka.storage.logs=3Gi",
      },
    ],
    "annotations-too-large": [
      ofBrokers(
        "large annotations of pods",
        { annotations: { ...HALF, b: HALF.a } },
        { annotations: HALF },
        "annotations",
        "256 KiB",
      ),
      {
        what: "annotations that together are too large for one Service",
        bad: { externalAccess: { enabled: true, annotations: HALF, bootstrapAnnotations: { b: HALF.a } } },
        good: { externalAccess: { enabled: true, annotations: HALF, bootstrapAnnotations: HALF } },
        at: "externalAccess.bootstrapAnnotations",
        says: "remove b",
      },
      {
        what: "annotations that are too large for a ServiceAccount",
        bad: { connect: { enabled: true, accountAnnotations: { a: "é".repeat(2 ** 17) } } },
        good: { connect: { enabled: true, accountAnnotations: HALF } },
        at: "connect.accountAnnotations",
        says: "262145 bytes",
      },
    ],
    "addition-volume-missing": [
      {
        what: "a mount of an unknown volume in the plugin fetcher",
        bad: ofFetcher({ volumeMounts: [{ name: "ca", mountPath: "/etc/ca" }] }),
        good: ofFetcher({ volumeMounts: [{ name: "tmp", mountPath: "/etc/ca" }] }),
        at: "additions.kafka-connect.pluginFetcher.volumeMounts[0].name",
        says: "add it to",
      },
      ofBrokers(
        "a mount of an unknown volume",
        shipper({ volumeMounts: [{ name: "log", mountPath: "/logs" }] }),
        shipper({ volumeMounts: [{ name: "tmp", mountPath: "/logs" }] }),
        "containers[0].volumeMounts[0].name",
        "logs",
      ),
      {
        what: "a volume that only some of the Jobs have",
        bad: adding({ volumeMounts: [{ name: "api", mountPath: "/own" }] }, "kafka-agent"),
        good: adding({ volumeMounts: [{ name: "tmp", mountPath: "/own" }] }, "kafka-agent"),
        at: "additions.kafka-agent.volumeMounts[0].name",
        says: "program, tmp",
      },
    ],
    "addition-without-fetcher": [
      {
        what: "a proxy for brokers that download nothing",
        bad: adding({ pluginFetcher: variable("HTTPS_PROXY") }, "kafka", WITH_ARCHIVES),
        good: ofFetcher(variable("HTTPS_PROXY")),
        at: "additions.kafka.pluginFetcher",
        says: "move it",
      },
    ],
    "addition-container-in-job": [
      {
        what: "an additional container in the agent's pods",
        bad: adding(shipper(), "kafka-agent"),
        good: adding(shipper()),
        at: "additions.kafka-agent.containers",
        says: "finishes only when",
      },
    ],
    "addition-not-admitted": [
      {
        what: "a hostPath volume",
        bad: adding(volume("host", { hostPath: { path: "/mnt" } })),
        good: adding(volume("host", { hostPath: { path: "/mnt" } }), "kafka", {
          namespace: { podSecurity: "privileged" },
        }),
        at: "additions.kafka.volumes[0]",
        says: "hostPath",
      },
      ofBrokers(
        "a container that runs as root",
        shipper({ securityContext: { runAsUser: 0 } }),
        shipper({ securityContext: { runAsUser: 2000 } }),
        "containers[0].securityContext.runAsUser",
        "restricted",
      ),
    ],
  },
};
