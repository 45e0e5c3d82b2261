/**
 * Tests the phases of the migration from ZooKeeper to KRaft, the node configuration in each phase, and the scripts that
 * run between phases.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brokerProperties, controllerProperties } from "../../../components/brokers/config/serverProperties.ts";
import {
  rollbackToZooKeeperScript,
  waitForMetadataCopyScript,
} from "../../../components/zookeeper/migrationScripts.ts";
import {
  currentMigrationStage,
  describeMigrationStage,
  MIGRATION_PHASES,
  MIGRATION_TRANSITIONS,
  type MigrationPhase,
  type MigrationStage,
  migrationPhaseLayout,
} from "../../../kafka/coordination.ts";
import { flattenProperties } from "../../../kafka/properties.ts";
import { describeOnLinux } from "../../support/linuxOnly.ts";
import { withKafka } from "../../support/nodes/serverInput.ts";

const input = (phase: MigrationPhase | "done") =>
  withKafka(
    { version: "3.9.2" },
    {
      coordination: phase === "done" ? { mode: "kraft", phase: "kraft" } : { mode: "zookeeper", phase },
      controllers: { mode: "dedicated", replicas: 3 },
    },
  );
const broker = (phase: MigrationPhase | "done") => new Map(flattenProperties(brokerProperties(input(phase))));
const controller = (phase: MigrationPhase | "done") => new Map(flattenProperties(controllerProperties(input(phase))));

describe("the migration from ZooKeeper to KRaft", () => {
  it("R-CRD-30 R-CRD-31 is a sequence of phases, each a setting, that ends without ZooKeeper", () => {
    const way: MigrationStage[] = [];
    for (let at: MigrationStage | undefined = "zookeeper"; at !== undefined; at = MIGRATION_TRANSITIONS[at].forward)
      way.push(at);
    assert.deepEqual(way, ["zookeeper", "controllers", "dual-write", "brokers-kraft", "kraft", "done"]);
    assert.deepEqual(Object.keys(MIGRATION_TRANSITIONS).sort(), [...MIGRATION_PHASES, "done"].sort());
    assert.equal(migrationPhaseLayout({ mode: "kraft", phase: "kraft" }).ensemble, false);
    for (const phase of MIGRATION_PHASES)
      assert.equal(migrationPhaseLayout({ mode: "zookeeper", phase }).ensemble, true, phase);
  });

  it("R-CRD-33 can return to ZooKeeper from every phase before `kraft`, and reports the point of no return", () => {
    const home = (from: MigrationStage): boolean => {
      const seen = new Set<MigrationStage>();
      for (let at: MigrationStage | undefined = from; at !== undefined && !seen.has(at);) {
        if (at === "zookeeper") return true;
        seen.add(at);
        at = MIGRATION_TRANSITIONS[at].back ?? (at === "rollback" ? MIGRATION_TRANSITIONS[at].forward : undefined);
      }
      return false;
    };
    assert.deepEqual(MIGRATION_PHASES.filter(home), [
      "zookeeper",
      "controllers",
      "dual-write",
      "brokers-kraft",
      "rollback",
    ]);
    assert.deepEqual(
      MIGRATION_PHASES.filter((phase) => MIGRATION_TRANSITIONS[phase].forGood),
      ["brokers-kraft"],
    );
    assert.equal(
      describeMigrationStage("brokers-kraft"),
      "brokers-kraft; next coordination.phase=kraft, the point of no return: after it you cannot go back to ZooKeeper; back coordination.phase=dual-write",
    );
    assert.equal(describeMigrationStage("kraft"), "kraft; next coordination.mode=kraft");
  });

  it("treats a stack without a phase as not started on ZooKeeper, and as done on KRaft", () => {
    assert.equal(currentMigrationStage({ mode: "zookeeper" }), "zookeeper");
    assert.equal(currentMigrationStage({ mode: "kraft" }), "done");
  });

  it("configures controllers with ZooKeeper and the inter-broker listener, and leaves the brokers unchanged", () => {
    assert.deepEqual(broker("controllers"), broker("zookeeper"));
    const found = controller("controllers");
    assert.equal(found.get("zookeeper.metadata.migration.enable"), "true");
    assert.match(found.get("zookeeper.connect") ?? "", /^zookeeper-0\..*:2181$/);
    assert.equal(found.get("process.roles"), "controller");
    assert.equal(found.get("inter.broker.listener.name"), "REPLICATION");
    assert.match(found.get("listener.security.protocol.map") ?? "", /REPLICATION:PLAINTEXT/);
  });

  it("configures brokers for migration to the quorum in dual-write, and leaves the controllers unchanged", () => {
    assert.deepEqual(controller("dual-write"), controller("controllers"));
    const found = broker("dual-write");
    assert.equal(found.get("broker.id"), "@NODE_ID@");
    assert.equal(found.get("process.roles"), undefined);
    assert.equal(found.get("zookeeper.metadata.migration.enable"), "true");
    assert.match(found.get("controller.quorum.voters") ?? "", /^100@kafka-controller-0\./);
    assert.equal(found.get("controller.listener.names"), "CONTROLLER");
    assert.ok(found.has("metadata.log.dir"));
  });

  it("removes the ZooKeeper settings from brokers, then from controllers, and changes neither in the last step", () => {
    assert.deepEqual(controller("brokers-kraft"), controller("dual-write"));
    const onQuorum = broker("brokers-kraft");
    assert.equal(onQuorum.get("process.roles"), "broker");
    assert.equal(onQuorum.get("node.id"), "@NODE_ID@");
    assert.deepEqual(
      [...onQuorum.keys()].filter((key) => key.startsWith("zookeeper.")),
      [],
    );
    assert.deepEqual(broker("kraft"), onQuorum);
    assert.deepEqual(
      [...controller("kraft").keys()].filter((key) => key.startsWith("zookeeper.")),
      [],
    );
    assert.deepEqual(broker("done"), broker("kraft"));
    assert.deepEqual(controller("done"), controller("kraft"));
  });

  it("restores the brokers' original configuration and stops the controllers on a rollback", () => {
    assert.deepEqual(broker("rollback"), broker("zookeeper"));
    assert.equal(migrationPhaseLayout({ mode: "zookeeper", phase: "rollback" }).controllers, "stopped");
  });
});

describeOnLinux("the scripts between two phases", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "migration-scripts-"));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  /** @param shell stands in for ZooKeeper's client. The commands that it reads are recorded in the file `commands`. */
  const run = (script: typeof waitForMetadataCopyScript, shell: string, commands: Record<string, string> = {}) => {
    const tools = {
      "shell.sh": `#!/bin/sh\ntee -a ${root}/commands | { ${shell} ; }\n`,
      sleep: "#!/bin/sh\n",
      ...commands,
    };
    for (const [name, text] of Object.entries(tools)) writeFileSync(join(root, name), text, { mode: 0o755 });
    const access = { servers: "zookeeper-0:2181", chroot: "/kafka", shell: join(root, "shell.sh") };
    const controllers = ["controller-0.example", "controller-1.example"];
    const text = script({ distribution: "apache", access, controllers, timeout: 20 });
    const env = { PATH: `${root}:${process.env["PATH"] ?? ""}` };
    const result = spawnSync("sh", ["-c", text], { encoding: "utf8", env });
    return { ...result, commands: readFileSync(join(root, "commands"), "utf8") };
  };
  const migration = (offset: number) => `{"version":0,"kraft_metadata_offset":${offset},"kraft_controller_id":100}`;
  const gone = { getent: "#!/bin/sh\nexit 2\n" };

  it("R-CRD-30 wait until the metadata has been copied to the quorum", () => {
    const copied = run(waitForMetadataCopyScript, `cat > /dev/null; echo '${migration(238)}'`);
    assert.equal(copied.status, 0, copied.stderr);
    assert.equal(copied.stdout, "metadata is copied, up to offset 238 of the quorum's log\n");
    assert.match(copied.commands, /^get \/kafka\/migration$/m);
    const waiting = run(waitForMetadataCopyScript, `cat > /dev/null; echo '${migration(-1)}'`);
    assert.equal(waiting.status, 1);
    assert.match(waiting.stderr, /has copied no metadata after 20 s/);
    assert.equal(
      run(waitForMetadataCopyScript, "cat > /dev/null; echo 'Node does not exist: /kafka/migration'").status,
      1,
    );
  });

  it("R-CRD-33 return control to ZooKeeper only when no controller is left", () => {
    const claim = `cat > /dev/null; echo '{"version":2,"brokerid":1,"timestamp":"17952","kraftControllerEpoch":-1}'`;
    const back = run(rollbackToZooKeeperScript, claim, gone);
    assert.equal(back.status, 0, back.stderr);
    assert.match(back.stdout, /broker 1 is the controller\n$/);
    assert.match(back.commands, /^deleteall \/kafka\/controller\ndeleteall \/kafka\/migration$/m);
    const there = { getent: "#!/bin/sh\n[ $2 = controller-1.example ]\n" };
    rmSync(join(root, "commands"));
    writeFileSync(join(root, "commands"), "");
    const early = run(rollbackToZooKeeperScript, claim, there);
    assert.equal(early.status, 1);
    assert.match(early.stderr, /controller-1\.example is still there/);
    assert.equal(early.commands, "", "nothing was touched");
  });

  it("do not mistake a KRaft controller's leftover znode for a broker's, and retry its deletion", () => {
    const left = `{"version":2,"brokerid":100,"timestamp":"17952","kraftControllerEpoch":4}`;
    const taken = `{"version":2,"brokerid":1,"timestamp":"17953","kraftControllerEpoch":-1}`;
    const shell = `cat > /dev/null; [ "$(grep -c 'deleteall.*controller' ${root}/commands)" -gt 1 ] && echo '${taken}' || echo '${left}'`;
    const back = run(rollbackToZooKeeperScript, shell, gone);
    assert.equal(back.status, 0, back.stderr);
    assert.match(back.stdout, /broker 1 is the controller\n$/);
  });

  it("fail with a message if no broker becomes the controller", () => {
    const nobody = run(
      rollbackToZooKeeperScript,
      "cat > /dev/null; echo 'Node does not exist: /kafka/controller'",
      gone,
    );
    assert.equal(nobody.status, 1);
    assert.match(nobody.stderr, /no broker has become the controller/);
  });
});
