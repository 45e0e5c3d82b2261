/** Tests that a node formats its storage only once, and which storage it rejects. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { kafkaInitScript } from "../../../../../components/brokers/start/startScripts.ts";
import type { QuorumVoter } from "../../../../../kafka/quorum.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";
import { CLUSTER, initRuns } from "../../../../support/nodes/initRuns.ts";

describeOnLinux("init script", () => {
  const { at, run, refused } = initRuns();

  describe("with initial SCRAM users", () => {
    /** Stands in for kafka-run-class.sh, and for the JVM's reading of an argument file. */
    const RUN_CLASS = `#!/bin/sh
echo "$@" > seen
file=\${1#@}
cat "$file" > arguments
eval "set -- $(tr '\\n' ' ' < "$file")"
[ "$1" = kafka.tools.StorageTool ] && shift
exec ./storage.sh "$@"
`;
    const format = () => {
      writeFileSync(at("run-class.sh"), RUN_CLASS, { mode: 0o755 });
      writeFileSync(at("secrets/broker-password"), "s3cret");
      return run({}, { runClass: at("run-class.sh"), initialScramUsers: { "kafka-broker": "broker-password" } });
    };

    it("R-CRD-27 passes their passwords to the storage formatter in a file, and then deletes the file", () => {
      const { status, stdout, stderr } = format();
      assert.equal(status, 0, stderr);
      assert.match(stdout, /formatted its storage/);
      assert.equal(readFileSync(at("seen"), "utf8"), `@${at("rendered/arguments")}\n`);
      const given = readFileSync(at("arguments"), "utf8").trimEnd().split("\n");
      assert.deepEqual(given.slice(0, 4), [
        '"kafka.tools.StorageTool"',
        '"format"',
        '"--ignore-formatted"',
        `"--cluster-id=${CLUSTER}"`,
      ]);
      assert.deepEqual(given.slice(-2), ['"--add-scram"', '"SCRAM-SHA-512=[name=kafka-broker,password=s3cret]"']);
      assert.equal(existsSync(at("rendered/arguments")), false);
      assert.ok(!`${stdout}${stderr}`.includes("s3cret"));
    });

    it("R-CRD-27 deletes the password file even if formatting fails", () => {
      writeFileSync(at("fail"), "");
      const { status, stderr } = format();
      assert.equal(status, 1);
      assert.match(stderr, /formatting the storage failed: StorageTool says why/);
      assert.equal(existsSync(at("rendered/arguments")), false);
    });
  });

  it("formats new storage with the requested metadata version, or else with Kafka's default", () => {
    const script = (metadataVersion?: string) =>
      kafkaInitScript({ distribution: "apache", nodeIdBase: 0, metadataVersion });
    assert.match(script("4.2-IV1"), /"--config=\$properties" --release-version=4.2-IV1 2>&1/);
    assert.ok(!script().includes("--release-version"));
  });

  it("R-CRD-26 formats an empty volume once, with the stack's cluster id, and skips the JVM from then on", () => {
    assert.equal(run().status, 0);
    const again = run();
    assert.equal(again.status, 0, again.stderr);
    assert.deepEqual(again.calls, [
      `format --ignore-formatted --cluster-id=${CLUSTER} --config=${at("rendered/server.properties")}`,
    ]);
    assert.ok(!existsSync(at("data/.formatting")));
  });

  it("keeps the formatter's output out of the log", () => {
    const { stdout, stderr } = run();
    assert.doesNotMatch(stdout + stderr, /SCRAM/);
  });

  it("R-CRD-26 refuses the volume of another cluster or node, and changes nothing", () => {
    run();
    const meta = readFileSync(at("data/kafka-log0/meta.properties"), "utf8");
    refused(run({ CLUSTER_ID: "another" }), /cluster\.id '-kU3.*expected 'another'.*another cluster/);
    refused(run({ HOSTNAME: "kafka-0" }), /node\.id '2', expected '0'.*another node/);
    assert.equal(readFileSync(at("data/kafka-log0/meta.properties"), "utf8"), meta);
    assert.equal(run().calls.length, 1);
  });

  it("refuses data without meta.properties, and a volume with a missing directory", () => {
    run();
    rmSync(at("data/kafka-log0/meta.properties"));
    writeFileSync(at("data/kafka-log0/topic-0"), "");
    refused(run(), /has data but no meta\.properties/);
    rmSync(at("data/kafka-log0"), { recursive: true });
    refused(run(), /only part of a node's storage/);
  });

  describe("on a volume with other files", () => {
    /** Each file has the node's own ids, as it has if somebody sets `coordination.clusterId` to adopt the volume. */
    const put = (...files: string[]): void => {
      for (const file of files) {
        mkdirSync(dirname(at("data", file)), { recursive: true });
        writeFileSync(at("data", file), `version=1\ncluster.id=${CLUSTER}\nnode.id=2\n`);
      }
    };
    const listVolume = (): string[] => readdirSync(at("data"), { recursive: true, encoding: "utf8" }).sort();
    const LAYOUTS: Readonly<Record<string, readonly [sign: string, ...others: string[]]>> = {
      "Bitnami's chart": ["data/meta.properties", "data/orders-0/00000000000000000000.log"],
      Strimzi: ["kafka-log2/meta.properties"],
      "Strimzi's node 0": ["kafka-log0/__cluster_metadata-0", "kafka-log0/meta.properties"],
      "Confluent's operator": ["logs/meta.properties"],
      "a broker that uses the top of its volume": ["meta.properties"],
      "a broker that uses a nested folder": ["kafka/data/meta.properties"],
      ZooKeeper: ["data/myid"],
    };

    for (const [installation, files] of Object.entries(LAYOUTS))
      it(`refuses the data of ${installation}, and writes nothing`, () => {
        put(...files);
        const before = listVolume();
        const result = run();
        refused(result, /another installation.*Nothing was changed.*delete the claim data-kafka-2 /);
        assert.ok(result.why.includes(`found ${at("data", files[0])},`), result.why);
        assert.deepEqual([result.calls, listVolume()], [[], before]);
      });

    it("formats beside lost+found, a storage system's snapshots and unrelated files", () => {
      put("lost+found/#12/meta.properties", ".snapshot/kafka-log0/meta.properties", "notes/readme.txt");
      const { status, stderr, calls } = run();
      assert.deepEqual([status, calls.length], [0, 1], stderr);
    });

    it("keeps starting if an earlier release has formatted beside another installation's data", () => {
      put("data/meta.properties", "kafka-log0/meta.properties", "kafka-metadata/meta.properties");
      const { status, stderr, calls } = run();
      assert.deepEqual([status, calls], [0, []], stderr);
    });

    for (const directory of ["kafka-log0", "kafka-metadata"])
      it(`finishes a format that was interrupted after ${directory}`, () => {
        put(".formatting", `${directory}/meta.properties`);
        const { status, stderr, calls } = run();
        assert.deepEqual([status, calls.length], [0, 1], stderr);
      });
  });

  it("refuses an empty volume only if the node has voted before", () => {
    writeFileSync(at("config/voted"), "kafka-1\nkafka-20\n");
    assert.equal(run().status, 0);
    for (const directory of ["kafka-log0", "kafka-metadata"]) rmSync(at("data", directory), { recursive: true });
    writeFileSync(at("config/voted"), "kafka-1\nkafka-2\n");
    const lost = run();
    refused(lost, /has voted before.*Nothing was changed.*emptyVoters: \[kafka-2\]/s);
    assert.equal(lost.calls.length, 1, "nothing is formatted");
    assert.ok(!existsSync(at("data/.formatting")));
  });

  it("bootstraps a dynamic quorum only on its initial voters, and formats other nodes to join it", () => {
    const voter = (id: number): QuorumVoter => ({ id, pod: `kafka-${id}`, host: `kafka-${id}.kafka`, port: 9093 });
    const optionOf = (...ids: number[]) => {
      rmSync(at("data"), { recursive: true });
      mkdirSync(at("data"));
      const { calls, stderr } = run({}, { firstVoters: ids.map(voter) });
      return `${calls.at(-1)?.split(" ").at(-1) ?? ""}${stderr}`;
    };
    assert.equal(
      optionOf(0, 2),
      "--initial-controllers=0@kafka-0.kafka:9093:-kU3OEVBNTcwNTJE00000A,2@kafka-2.kafka:9093:-kU3OEVBNTcwNTJE00002A",
    );
    assert.equal(optionOf(0, 1), "--no-initial-controllers");
    assert.equal(optionOf(), "--no-initial-controllers");
    writeFileSync(at("config/voted"), "kafka-1\nkafka-2\n");
    assert.equal(optionOf(0, 1, 2), "--no-initial-controllers", "what it had may be with the others");
    writeFileSync(at("config/voted"), "kafka-2\n");
    assert.match(optionOf(2), /no other node has the metadata.*emptyVoters: \[kafka-2\]/s);
    writeFileSync(at("config/voted"), "kafka-2 may-be-empty\n");
    assert.equal(optionOf(2), "--standalone");
  });

  it("bootstraps a new dynamic quorum on one voter if all voters may be empty, even after it waited for them", () => {
    const firstVoters = [0, 1, 2].map(
      (id): QuorumVoter => ({ id, pod: `kafka-${id}`, host: `kafka-${id}.kafka`, port: 9093 }),
    );
    const start = (pod: string) => {
      const { calls, stdout, stderr } = run({ HOSTNAME: pod }, { firstVoters });
      return `${calls.length} ${calls.at(-1)?.split(" ").at(-1) ?? ""} ${stdout}${stderr}`;
    };
    const voted = (...lines: string[]) => {
      writeFileSync(at("config/voted"), lines.map((line) => `${line}\n`).join(""));
    };
    const log = at("data/kafka-metadata/__cluster_metadata-0");
    voted("kafka-0", "kafka-1", "kafka-2");
    assert.match(start("kafka-0"), /^1 --no-initial-controllers .*has no metadata, and waits for voters/s);
    mkdirSync(log);
    writeFileSync(join(log, "00000000000000000000.log"), "");
    writeFileSync(join(log, "quorum-state"), "{}");
    voted("kafka-0 may-be-empty", "kafka-1", "kafka-2");
    assert.match(start("kafka-0"), /^1 .*is formatted/s);
    voted(...["kafka-0", "kafka-1", "kafka-2"].map((pod) => `${pod} may-be-empty`));
    assert.match(start("kafka-0"), /^2 --standalone /);
    assert.equal(existsSync(log), false);
    // The node keeps the metadata log of the quorum that it has started.
    mkdirSync(log);
    writeFileSync(join(log, "00000000000000000000-0000000000.checkpoint"), "voters");
    assert.match(start("kafka-0"), /^2 .*is formatted/s);
    rmSync(at("data"), { recursive: true });
    mkdirSync(at("data"));
    assert.match(start("kafka-1"), /^3 --no-initial-controllers /);
  });

  it("finishes an interrupted format, even if the node has since been listed as having voted", () => {
    writeFileSync(at("fail"), "");
    refused(run(), /formatting the storage failed: StorageTool says why/);
    mkdirSync(at("data/kafka-metadata"));
    writeFileSync(at("data/kafka-metadata/bootstrap.checkpoint"), "half");
    rmSync(at("fail"));
    writeFileSync(at("config/voted"), "kafka-2\n");
    assert.equal(run().status, 0);
    assert.ok(existsSync(at("data/kafka-metadata/meta.properties")));
  });
});
