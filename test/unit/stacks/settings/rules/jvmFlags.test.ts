import assert from "node:assert/strict";
import type { JsonObject } from "../../../../../components/shared/settings/path.ts";
import { checkJavaArguments } from "../../../../../kafka/java/checkFlags.ts";
import { JAVA_RELEASES } from "../../../../../kafka/java/flagTable.ts";
import { ACCEPTED_JAVA_FLAGS, REJECTED_JAVA_FLAGS } from "../../../../support/settings/javaFlagSamples.ts";
import { settingsProblems } from "../../../../support/settings/load.ts";

const jvmProblems = (input: JsonObject) => settingsProblems(input).filter(({ rule }) => rule.startsWith("jvm-"));
const verdicts = (input: JsonObject): string[] => jvmProblems(input).map(({ severity, rule }) => `${severity} ${rule}`);
const withVariables = (app: string, variables: Readonly<Record<string, string>>, more: JsonObject = {}) => ({
  additions: { [app]: { env: Object.entries(variables).map(([name, value]) => ({ name, value })) } },
  ...more,
});
const CUSTOM_IMAGE = "registry.example/kafka-with-agent:4.3.2";

describe("JVM flags", () => {
  const remedies = (java: number, line: string): string[] =>
    checkJavaArguments(
      java,
      line.split(" ").map((flag) => ({ flag })),
    ).flatMap((fault) => fault?.remedy ?? []);

  for (const java of JAVA_RELEASES) {
    it(`pass if Java ${java} starts with them, and get a remedy otherwise`, () => {
      for (const line of ACCEPTED_JAVA_FLAGS) assert.deepEqual(remedies(java, line), [], line);
      for (const [line, remedy] of Object.entries(REJECTED_JAVA_FLAGS))
        assert.ok(remedies(java, line)[0]?.includes(remedy), `${line}: ${remedies(java, line).join()}`);
    });
  }

  const mirrorMaker = { enabled: true, clusters: { dr: { brokers: "dr.example.com:9092", protocol: "PLAINTEXT" } } };
  const APPS: readonly (readonly [app: string, variable: string, stack: JsonObject])[] = [
    ["kafka", "KAFKA_GC_LOG_OPTS", {}],
    ["kafka-controller", "KAFKA_JMX_OPTS", {}],
    ["kafka-connect", "KAFKA_JVM_PERFORMANCE_OPTS", { connect: { enabled: true } }],
    ["kafka-mirror-maker", "_JAVA_OPTIONS", { mirrorMaker }],
    ["zookeeper", "JVMFLAGS", { coordination: { mode: "zookeeper" } }],
    ["schema-registry", "JDK_JAVA_OPTIONS", { schemaRegistry: { enabled: true } }],
    ["schema-registry", "SCHEMA_REGISTRY_OPTS", { schemaRegistry: { enabled: true, distribution: "confluent" } }],
    ["ksqldb", "KSQL_JVM_PERFORMANCE_OPTS", { ksqldb: { enabled: true } }],
    ["kafka-ui", "JAVA_TOOL_OPTIONS", { ui: { enabled: true } }],
  ];
  for (const [app, variable, stack] of APPS) {
    it(`are checked in ${variable} of ${app}`, () => {
      const flags = "-Da=1 -XX:UseNUMA -Xlog:gc:/tmp/gc.log -Xlog:safepoint:/no/gc.log";
      assert.deepEqual(verdicts(withVariables(app, { [variable]: flags }, stack)), [
        "error jvm-flag-invalid",
        "error jvm-file-missing",
      ]);
    });
  }

  it("are checked in the jvmOptions of running components only", () => {
    const jvmOptions = ["-XX:+UseNUMMA"];
    assert.deepEqual(verdicts({ connect: { enabled: true, jvmOptions } }), ["error jvm-flag-unknown"]);
    assert.deepEqual(verdicts({ controllers: { mode: "combined", jvmOptions } }), []);
  });

  it("cause only warnings with a custom image, which may also contain any agent", () => {
    const jvmOptions = ["-XX:+UseNUMMA", "-XX:UseNUMA", "-XX:+ZGenerational", "-javaagent:/a.jar", "-Xloggc:/a/b"];
    assert.deepEqual(verdicts({ kafka: { image: CUSTOM_IMAGE, jvmOptions } }), [
      "warning jvm-flag-unknown",
      "warning jvm-flag-invalid",
      "warning jvm-file-missing",
    ]);
  });

  it("can be unlocked by an earlier variable, whose value may be hidden", () => {
    const kafka = { jvmOptions: ["-XX:G1NewSizePercent=10"] };
    const unlockIn = (name: string) =>
      withVariables("kafka", { [name]: "-XX:+UnlockExperimentalVMOptions" }, { kafka });
    assert.deepEqual(verdicts(unlockIn("JAVA_TOOL_OPTIONS")), []);
    assert.deepEqual(verdicts(unlockIn("_JAVA_OPTIONS")), ["error jvm-flag-invalid"]);
    const env = [{ name: "JAVA_TOOL_OPTIONS", valueFrom: { secretKeyRef: { name: "jvm", key: "flags" } } }];
    assert.deepEqual(verdicts({ kafka, additions: { kafka: { env } } }), ["warning jvm-flag-invalid"]);
  });

  it("may select another garbage collector if G1 ends up disabled", () => {
    const connect = { connect: { enabled: true } };
    assert.deepEqual(verdicts({ connect: { enabled: true, jvmOptions: ["-XX:+UseZGC"] } }), []);
    assert.deepEqual(
      verdicts(withVariables("kafka-connect", { KAFKA_JVM_PERFORMANCE_OPTS: "-XX:+UseZGC" }, connect)),
      [],
    );
    const zookeeper = { coordination: { mode: "zookeeper" } };
    const [problem] = jvmProblems(withVariables("zookeeper", { JVMFLAGS: "-XX:+UseParallelGC" }, zookeeper));
    const [, name = "", value = ""] = /variable (\w+) with the value "(.*)"/.exec(problem?.remedy ?? "") ?? [];
    assert.equal(name, "_JAVA_OPTIONS");
    assert.deepEqual(verdicts(withVariables("zookeeper", { [name]: value }, zookeeper)), []);
  });

  it("may refer to an agent in a volume only if a ConfigMap or an init container provides its content", () => {
    const volumeMounts = [{ name: "agent", mountPath: "/opt/agent" }];
    const stack = (source: JsonObject, more: JsonObject = {}, flag = "-javaagent:/opt/agent/a.jar") => ({
      kafka: { jvmOptions: [flag] },
      additions: { kafka: { volumes: [{ name: "agent", ...source }], volumeMounts, ...more } },
    });
    const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "32Mi" } };
    const initContainers = [{ name: "copy", image: "example.com/agent:1", resources, volumeMounts }];
    const configMap = { configMap: { name: "agent" } };
    assert.deepEqual(verdicts(stack(configMap)), []);
    assert.deepEqual(verdicts(stack({ emptyDir: {} }, { initContainers })), []);
    assert.deepEqual(verdicts(stack({ emptyDir: {} })), ["error jvm-file-missing"]);
    assert.deepEqual(verdicts(stack({ emptyDir: {} }, {}, "-Xloggc:/opt/agent/gc.log")), []);
    assert.deepEqual(verdicts(stack({ emptyDir: {} }, {}, "-Xloggc:/opt/agent/gc/gc.log")), ["error jvm-file-missing"]);
    assert.deepEqual(verdicts(stack(configMap, {}, "-Xloggc:/opt/agent/gc.log")), ["error jvm-file-missing"]);
  });

  it("may refer to an agent that an admission webhook may inject", () => {
    const stack = (value: string) => ({
      kafka: { jvmOptions: ["-javaagent:/injected/agent.jar"] },
      additions: { kafka: { annotations: { "agents.example.com/inject-java": value } } },
    });
    assert.deepEqual(verdicts(stack("true")), ["warning jvm-file-missing"]);
    assert.deepEqual(verdicts(stack("false")), ["error jvm-file-missing"]);
  });

  it("may write logs to the data volume and to /tmp, and possibly to a volume that the image declares", () => {
    const inBroker = (file: string) => verdicts({ kafka: { jvmOptions: [`-Xlog:gc:${file}`] } });
    assert.deepEqual([...inBroker("/var/lib/kafka/data/gc.log"), ...inBroker("/tmp/gc.log")], []);
    assert.deepEqual(inBroker("/var/lib/kafka/data/kafka-log0/gc.log"), ["warning jvm-file-missing"]);
    const connect = { enabled: true, jvmOptions: ["-Xloggc:/var/lib/kafka/data/gc.log"] };
    assert.deepEqual(verdicts({ connect }), ["warning jvm-file-missing"]);
  });

  it("should not turn G1 off without selecting another collector", () => {
    assert.deepEqual(verdicts({ kafka: { jvmOptions: ["-XX:-UseG1GC"] } }), ["warning jvm-collector-conflict"]);
    assert.deepEqual(verdicts({ kafka: { jvmOptions: ["-XX:-UseG1GC", "-XX:+UseZGC"] } }), []);
  });

  it("are reported without showing a stray word, which may be part of a password", () => {
    const problems = jvmProblems(withVariables("kafka", { JAVA_TOOL_OPTIONS: "-Da=correct horse" }));
    assert.deepEqual(
      problems.map(({ found }) => found),
      ["a word in JAVA_TOOL_OPTIONS that is not a flag"],
    );
  });

  describe("cause at most a warning if Java might start, for example with", () => {
    const inBrokers = (flags: string[], more: JsonObject = {}) => ({ kafka: { jvmOptions: flags, ...more } });
    const inZooKeeper = (JVMFLAGS: string) =>
      withVariables("zookeeper", { JVMFLAGS }, { coordination: { mode: "zookeeper" } });
    const JMX_PORT = "-Dcom.sun.management.jmxremote.port";
    const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "32Mi" } };
    const containers = [{ name: "jmx", image: "example.com/jmx:1", resources, ports: [{ containerPort: 5555 }] }];
    const CASES: Readonly<Record<string, readonly [stack: JsonObject, warning?: string]>> = {
      "a value from another variable": [inBrokers(["-XX:ConcGCThreads=$(THREADS)"])],
      "an agent's path from another variable": [inBrokers(["-javaagent:$(AGENT)"])],
      "an agent that comes with the JDK": [inBrokers(["-agentpath:/opt/java/openjdk/lib/libjdwp.so"])],
      "an agent that Confluent's image may contain": [
        inBrokers(["-javaagent:/usr/share/java/a.jar"], { distribution: "confluent" }),
      ],
      "a port that an added container only declares": [
        { ...inBrokers([`${JMX_PORT}=5555`]), additions: { kafka: { containers } } },
      ],
      "a port that only ZooKeeper's leader opens": [
        inZooKeeper(`${JMX_PORT}=2888 -Dcom.sun.management.jmxremote.authenticate=false`),
        "jvm-port-taken",
      ],
      "a flag of Java 11 for ZooKeeper": [inZooKeeper("-XX:+UseCMSInitiatingOccupancyOnly"), "jvm-flag-removed"],
      "two collectors in a custom image": [
        inBrokers(["-XX:+UseZGC", "-XX:+UseSerialGC"], { image: CUSTOM_IMAGE }),
        "jvm-collector-conflict",
      ],
      "a password file that a custom image may have": [
        withVariables("kafka", { KAFKA_JMX_OPTS: "-Da=1" }, inBrokers([`${JMX_PORT}=5555`], { image: CUSTOM_IMAGE })),
        "jvm-file-missing",
      ],
    };
    for (const [title, [stack, warning]] of Object.entries(CASES))
      it(title, () => {
        assert.deepEqual(verdicts(stack), warning ? [`warning ${warning}`] : []);
      });
  });

  describe("for remote JMX", () => {
    const jmx = (...properties: string[]): string[] => properties.map((one) => `-Dcom.sun.management.jmxremote.${one}`);
    const connect = (jvmOptions: string[] = []) => ({ connect: { enabled: true, jvmOptions } });

    it("need a password file wherever no start script turns authentication off", () => {
      const inUi = (...properties: string[]) =>
        verdicts(
          withVariables("kafka-ui", { JAVA_TOOL_OPTIONS: jmx(...properties).join(" ") }, { ui: { enabled: true } }),
        );
      assert.deepEqual(inUi("port=5555"), ["error jvm-file-missing"]);
      assert.deepEqual([...inUi("port=5555", "authenticate=false"), ...inUi("port=5555", "password.file=/tmp/a")], []);
      assert.deepEqual(verdicts(withVariables("kafka-connect", { JMX_PORT: "5555" }, connect())), []);
      const variables = { JMX_PORT: "5555", KAFKA_JMX_OPTS: "-Djava.rmi.server.hostname=localhost" };
      assert.deepEqual(verdicts(withVariables("kafka-connect", variables, connect())), ["error jvm-file-missing"]);
    });

    it("get a remedy for TLS that does not turn authentication on as well", () => {
      const [problem] = jvmProblems({ kafka: { jvmOptions: jmx("port=5555", "ssl=true") } });
      const [, name = "", value = ""] = /variable (\w+) with the value "(.*)"/.exec(problem?.remedy ?? "") ?? [];
      assert.equal(value, jmx("authenticate=false", "ssl=true").join(" "));
      assert.deepEqual(
        verdicts(withVariables("kafka", { [name]: value }, { kafka: { jvmOptions: jmx("port=5555") } })),
        [],
      );
    });

    it("are reported if a later flag turns their authentication off", () => {
      const flags = jmx("port=5555", "authenticate=true", "password.file=/tmp/a");
      const early = withVariables("kafka-connect", { JAVA_TOOL_OPTIONS: flags.join(" ") }, connect());
      assert.deepEqual(verdicts(early), ["warning jvm-flag-overridden"]);
      assert.deepEqual(verdicts(connect(flags)), []);
      const open = { KAFKA_JMX_OPTS: jmx("authenticate=false").join() };
      const [problem] = jvmProblems(withVariables("kafka", open, { kafka: { jvmOptions: flags } }));
      assert.match(problem?.remedy ?? "", /authenticate=false from additions\.kafka\.env/);
    });

    it("must not use a port of the platform, unless the port's component is disabled", () => {
      assert.deepEqual(verdicts(connect(jmx("port=8083"))), ["error jvm-port-taken"]);
      assert.deepEqual(verdicts(connect(jmx("port=5555", "rmi.port=8083"))), ["warning jvm-port-taken"]);
      const onMetricsPort = (enabled: boolean) => verdicts({ ...connect(jmx("port=7071")), monitoring: { enabled } });
      assert.deepEqual([onMetricsPort(true), onMetricsPort(false)], [["warning jvm-port-taken"], []]);
    });
  });

  it("may size the heap of Confluent's registry, for which there is no setting", () => {
    const schemaRegistry = { enabled: true, distribution: "confluent" };
    assert.deepEqual(
      verdicts(withVariables("schema-registry", { SCHEMA_REGISTRY_HEAP_OPTS: "-Xmx1g" }, { schemaRegistry })),
      [],
    );
  });

  it("are not suggested in place of a broker's KAFKA_LOG4J_OPTS, whose remedy is kafka.logLevels", () => {
    const problems = settingsProblems(withVariables("kafka", { KAFKA_LOG4J_OPTS: "-Da=1" }));
    assert.match(problems.find(({ rule }) => rule === "addition-taken")?.remedy ?? "", /kafka\.logLevels/);
  });

  describe("in the items of jvmOptions", () => {
    const problemsFor = (...jvmOptions: string[]) =>
      settingsProblems({ connect: { enabled: true, jvmOptions } }).filter(({ path }) => path === "connect.jvmOptions");
    const remedyFor = (...items: string[]) =>
      problemsFor(...items).flatMap(({ rule, remedy }) => (rule === "jvm-flag-invalid" ? [] : remedy));

    it("must join a module option and its value", () => {
      assert.deepEqual(remedyFor("--add-opens a/b=C"), ["write --add-opens=a/b=C as one item"]);
      assert.deepEqual(remedyFor("--add-opens", "a/b=C"), ["write --add-opens=a/b=C as one item"]);
      assert.deepEqual(remedyFor("-Da=1 --add-opens a/b=C"), ["list each flag separately: -Da=1, --add-opens=a/b=C"]);
      assert.match(remedyFor("-XX:OnError=kill -9 %p").join(), /JDK_JAVA_OPTIONS/);
    });

    it("must not size the heap, but may tune it", () => {
      const findings = problemsFor("-XX:MaxHeapFreeRatio=30", "-XX:MaxHeapSize=1g");
      assert.deepEqual(
        findings.map(({ found, remedy }) => [found, remedy]),
        [["-XX:MaxHeapSize=1g", "set connect.heap instead"]],
      );
    });
  });
});
