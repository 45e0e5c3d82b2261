/** Tests the configuration that a node renders from its template at startup, and the command that starts it. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brokerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import {
  kafkaInitCommand,
  kafkaInitScript,
  kafkaStartCommand,
} from "../../../../../components/brokers/start/startScripts.ts";
import { dataDirectories, KAFKA_NODE_PATHS } from "../../../../../kafka/paths.ts";
import { renderProperties } from "../../../../../kafka/properties.ts";
import { secretFileReference } from "../../../../../kafka/security/secretFiles.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";
import { CLUSTER, initRuns } from "../../../../support/nodes/initRuns.ts";
import { INPUT } from "../../../../support/nodes/serverInput.ts";

describeOnLinux("init script", () => {
  const { paths, at, run, refused } = initRuns();

  it("executes the given command only after the node has been prepared", () => {
    const handedOver = (clusterId: string) =>
      run({ CLUSTER_ID: clusterId }, {}, ["sh", "-c", 'echo "$PPID $0 $1"', "server", "its file"]);
    assert.match(
      handedOver(CLUSTER).stdout,
      new RegExp(`^(?!${process.pid} )\\d+ server its file$`, "m"),
      "one of three combined nodes",
    );
    const template = at("config/server.properties");
    writeFileSync(template, readFileSync(template, "utf8").replace("=broker,controller", "=controller"));
    const { stdout, status } = handedOver(CLUSTER);
    assert.equal(status, 0);
    assert.equal(
      stdout.trim().split("\n").at(-1),
      `${process.pid} server its file`,
      "a child of the caller: no shell between",
    );
    assert.doesNotMatch(handedOver("another").stdout, /server its file/);
  });

  it("uses the image's class data archive if it exists and the stack specifies no other archive", () => {
    const options = (...flags: string[]) =>
      run({}, {}, ["env", ...flags, "sh", "-c", 'echo "options $KAFKA_OPTS"']).stdout;
    assert.match(options(), /^options $/m, "one that is missing would cost the JVM its own, too");
    writeFileSync(at("kafka.jsa"), "");
    assert.ok(options().includes(`options -XX:SharedArchiveFile=${at("kafka.jsa")}\n`));
    assert.match(options("KAFKA_JVM_PERFORMANCE_OPTS=-XX:SharedArchiveFile=/own.jsa"), /^options $/m);
  });

  it("R-BRK-27 keeps its pod's configuration if the container restarts during a rollout, but applies dynamic changes", () => {
    const rendered = () => readFileSync(at("rendered/server.properties"), "utf8");
    const mounted = (revision: string, line: string) => {
      writeFileSync(at("config/revision"), revision);
      writeFileSync(at("config/server.properties"), `${renderProperties(brokerProperties(INPUT))}${line}\n`);
      writeFileSync(at("config/log4j2.properties"), line);
    };
    mounted("one", "first=1");
    assert.equal(run({ REVISION: "one" }).status, 0);
    assert.match(rendered(), /^first=1$/m);
    mounted("one", "live=1");
    run({ REVISION: "one" });
    assert.match(rendered(), /^live=1$/m);
    mounted("two", "next=1");
    const { stdout } = run({ REVISION: "one" });
    assert.match(stdout, /keeps the configuration that its pod was made with/);
    assert.match(rendered(), /^live=1$/m);
    assert.equal(readFileSync(at("rendered/log4j2.properties"), "utf8"), "live=1");
    run({ REVISION: "two" });
    assert.match(rendered(), /^next=1$/m);
  });

  it("R-USR-11 replaces a password whose file was removed with a random value, whatever the pod's revision", () => {
    const reference = (file: string) => secretFileReference(file, paths);
    const line = `jaas=user_old="${reference("controller-password")}" user_new="${reference("controller-password.2")}" again="${reference("controller-password")}"`;
    writeFileSync(at("config/server.properties"), `${renderProperties(brokerProperties(INPUT))}${line}\n`);
    writeFileSync(at("config/revision"), "one");
    const rendered = () => readFileSync(at("rendered/server.properties"), "utf8");
    for (const file of ["controller-password", "controller-password.2"]) writeFileSync(join(paths.secrets, file), "x");
    run({ REVISION: "one" });
    assert.ok(rendered().includes(line), "nothing is missing");
    rmSync(join(paths.secrets, "controller-password"));
    const drawn = () => {
      const [, old = "", next, again] = /^jaas=user_old="(.*)" user_new="(.*)" again="(.*)"$/m.exec(rendered()) ?? [];
      assert.match(old, /^[-0-9a-f]{36}$/);
      assert.deepEqual([next, again], [reference("controller-password.2"), old]);
      return old;
    };
    writeFileSync(at("config/revision"), "two");
    const { stdout, status } = run({ REVISION: "one" });
    assert.equal(status, 0);
    assert.match(stdout, /keeps the configuration[^]*controller-password is gone, and opens nothing any more/);
    const first = drawn();
    run({ REVISION: "two" });
    assert.notEqual(drawn(), first);
  });

  it("R-LSN-08 makes each broker advertise its node port", () => {
    const access = {
      ...INPUT.externalAccess,
      enabled: true,
      type: "nodePort" as const,
      hostTemplate: "n{id}.corp.test",
    };
    const input = { ...INPUT, externalAccess: { ...access, nodePorts: { bootstrap: null, first: 30_092 } } };
    writeFileSync(at("config/server.properties"), renderProperties(brokerProperties(input)));
    assert.equal(run({}, { externalPortBase: 30_092 }).status, 0);
    assert.match(readFileSync(at("rendered/server.properties"), "utf8"), /EXTERNAL:\/\/n2\.corp\.test:30094$/m);
  });

  describe("with zones", () => {
    const rackOf = () => /^broker.rack=(.*)$/m.exec(readFileSync(at("rendered/server.properties"), "utf8"))?.[1];
    beforeEach(() => {
      const properties = brokerProperties({ ...INPUT, rackAwareness: { enabled: true } });
      writeFileSync(at("config/server.properties"), renderProperties(properties));
    });

    it("R-BRK-17 sets broker.rack to the zone that was read from the Kubernetes node", () => {
      writeFileSync(at("rendered/zone"), "eu-central-1b");
      assert.equal(run({}, { zones: "node" }).status, 0);
      assert.equal(rackOf(), "eu-central-1b");
    });

    it("refuses to start a broker without a zone", () => {
      refused(run({}, { zones: "node" }), /rendered\/zone is missing/);
    });

    it("R-BRK-18 assigns the configured zones round-robin by ordinal", () => {
      const racks = ["kafka-0", "kafka-1", "kafka-2", "kafka-3"].map((pod) => {
        rmSync(at("data"), { recursive: true });
        mkdirSync(at("data"));
        assert.equal(run({ HOSTNAME: pod }, { zones: ["a", "b", "c"] }).status, 0);
        return rackOf();
      });
      assert.deepEqual(racks, ["a", "b", "c", "a"]);
    });
  });

  it("R-LSN-11 puts the pod's id and name into its server.properties", () => {
    assert.equal(run().status, 0);
    const text = readFileSync(at("rendered/server.properties"), "utf8");
    assert.match(text, /^node\.id=2$/m);
    assert.match(text, /CLIENT:\/\/kafka-2\.kafka-headless\.kafka\.svc\.cluster\.local:9092/);
    assert.doesNotMatch(text, /@[A-Z_]+@/);
  });

  it("counts the ids of dedicated controllers from their base", () => {
    run({ HOSTNAME: "kafka-controller-1" }, { nodeIdBase: 100 });
    assert.match(readFileSync(at("rendered/server.properties"), "utf8"), /^node\.id=101$/m);
  });

  for (const pod of ["", "kafka", "kafka-", "kafka-x", "kafka-01", "kafka-1x"])
    it(`refuses the pod name '${pod}', which has no ordinal`, () => {
      refused(run({ HOSTNAME: pod }), /has no ordinal/);
    });

  it("refuses to start without cluster id, template or a writable volume", () => {
    refused(run({ CLUSTER_ID: "" }), /CLUSTER_ID is not set/);
    rmSync(at("rendered"), { recursive: true });
    refused(run(), /cannot write to .*rendered/);
    rmSync(at("config/server.properties"));
    refused(run(), /server\.properties is missing/);
  });
});

describe("start command", () => {
  it("runs the distribution's launcher with the rendered server.properties", () => {
    assert.deepEqual(kafkaStartCommand("apache"), [
      "/opt/kafka/bin/kafka-server-start.sh",
      "/run/kafka-platform/server.properties",
    ]);
    assert.equal(kafkaStartCommand("confluent")[0], "/usr/bin/kafka-server-start");
    assert.deepEqual(kafkaInitCommand(), ["/bin/sh", "/etc/kafka-platform/init.sh"]);
    assert.match(
      kafkaInitScript({ distribution: "confluent", nodeIdBase: 0 }),
      /storage_tool='\/usr\/bin\/kafka-storage'/,
    );
  });

  it("keeps partitions and metadata in sub-directories of the volume", () => {
    assert.deepEqual(Object.values(dataDirectories()), [
      `${KAFKA_NODE_PATHS.data}/kafka-log0`,
      `${KAFKA_NODE_PATHS.data}/kafka-metadata`,
    ]);
  });
});
