/** Tests the init script of a broker on ZooKeeper, and of a controller that is about to take over from ZooKeeper. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kafkaInitScript } from "../../../../../components/brokers/start/startScripts.ts";
import type { NodeCoordinationMode } from "../../../../../kafka/coordination.ts";
import type { KafkaNodePaths } from "../../../../../kafka/paths.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";
import { nodePathsUnder } from "../../../../support/nodes/nodePaths.ts";
import { stubVolumeSize } from "../../../../support/nodes/volumeSize.ts";

const CLUSTER = "-kU3OEVBNTcwNTJENDM2Qg";

/** Stands in for ZooKeeper and its client. It stores znodes as files, and responds as the real client does. */
const SHELL = `#!/bin/sh
[ ! -e away ] || { echo "KeeperErrorCode = ConnectionLoss for /cluster"; exit 1; }
echo "Connecting to $1"
while read -r command path value; do
  file="nodes$(printf '%s' "$path" | tr / _)"
  [ ! -e "lost_$file" ] || { cat "lost_$file"; continue; }
  case "$command" in
    create) if [ -e "$file" ]; then echo "Node already exists: $path"; else printf '%s' "$value" > "$file"; echo "Created $path"; fi ;;
    get) if [ -e "$file" ]; then cat "$file"; echo; else echo "Node does not exist: $path"; fi ;;
  esac
done
`;

describeOnLinux("init script of a node that uses ZooKeeper", () => {
  let root: string;
  let paths: KafkaNodePaths;
  const at = (...parts: string[]) => join(root, ...parts);
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "zookeeper-storage-"));
    paths = nodePathsUnder(root);
    for (const path of Object.values(paths)) mkdirSync(String(path));
    writeFileSync(at("config/server.properties"), "broker.id=@NODE_ID@\n");
    writeFileSync(at("shell.sh"), SHELL, { mode: 0o755 });
    writeFileSync(at("storage.sh"), "#!/bin/sh\necho formatted >> formatted\n", { mode: 0o755 });
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  const run = (node: NodeCoordinationMode = "zookeeper", chroot = "") => {
    const zookeeper = { servers: "zookeeper-0:2181", chroot, shell: at("shell.sh") };
    const input = {
      distribution: "apache",
      nodeIdBase: 0,
      paths,
      storageTool: at("storage.sh"),
      node,
      zookeeper,
    } as const;
    writeFileSync(at("init.sh"), kafkaInitScript(input));
    const env = { PATH: stubVolumeSize(root), HOSTNAME: "kafka-2", CLUSTER_ID: CLUSTER, TERMINATION_LOG: at("why") };
    return spawnSync("sh", ["init.sh"], { cwd: root, encoding: "utf8", env });
  };
  const inZooKeeper = (file: string) => (existsSync(at(file)) ? readFileSync(at(file), "utf8") : undefined);
  const hasData = (id = CLUSTER, node = "broker.id=2") => {
    mkdirSync(at("data/kafka-log0/t-0"), { recursive: true });
    writeFileSync(at("data/kafka-log0/meta.properties"), `version=0\ncluster.id=${id}\n${node}\n`);
  };
  const hasMetadata = () => mkdirSync(at("data/kafka-metadata/__cluster_metadata-0"), { recursive: true });
  const zooKeeperHas = (id = CLUSTER) => {
    writeFileSync(at("nodes_cluster_id"), `{"version":"1","id":"${id}"}`);
  };

  it("R-CRD-26 writes the stack's cluster id to ZooKeeper before a broker generates one, and formats nothing", () => {
    const { status, stderr } = run();
    assert.equal(status, 0, stderr);
    assert.equal(inZooKeeper("nodes_cluster_id"), `{"version":"1","id":"${CLUSTER}"}`);
    assert.equal(readFileSync(at("rendered/server.properties"), "utf8"), "broker.id=2\n");
    assert.equal(existsSync(at("formatted")), false);
    assert.equal(run().status, 0, "a second broker finds the id");
  });

  it("creates every level of the chroot path", () => {
    assert.equal(run("zookeeper", "/kafka/one").status, 0);
    for (const node of ["nodes_kafka", "nodes_kafka_one", "nodes_kafka_one_cluster"]) assert.ok(existsSync(at(node)));
    assert.match(inZooKeeper("nodes_kafka_one_cluster_id") ?? "", new RegExp(CLUSTER));
  });

  it("refuses another cluster's ZooKeeper or another node's volume, and reports an unreachable ZooKeeper", () => {
    zooKeeperHas("other");
    assert.match(run().stderr, /ZooKeeper belongs to cluster 'other'.*zookeeper\.chroot/s);
    writeFileSync(at("away"), "");
    assert.match(run().stderr, /does not answer: KeeperErrorCode = ConnectionLoss/);
    rmSync(at("away"));
    hasData("other");
    assert.match(run().stderr, /has cluster\.id 'other'/);
    hasData(CLUSTER, "broker.id=1");
    assert.match(run().stderr, /has broker\.id '1', expected '2'/);
    rmSync(at("data/kafka-log0/meta.properties"));
    assert.match(run().stderr, /lost its identity/);
  });

  it("refuses another installation's volume before it writes to the volume or to ZooKeeper", () => {
    mkdirSync(at("data/data"));
    writeFileSync(at("data/data/meta.properties"), "version=0\nbroker.id=2\n");
    const { status, stderr } = run();
    assert.match(stderr, /data\/data\/meta\.properties, which belongs to another installation/);
    assert.deepEqual(
      [status, existsSync(at("data/kafka-log0")), inZooKeeper("nodes_cluster_id")],
      [1, false, undefined],
    );
    hasData();
    assert.equal(run().status, 0, "a broker that already has its own storage there");
  });

  it("does not need ZooKeeper if the volume already has the right cluster id and node id", () => {
    hasData();
    writeFileSync(at("away"), "");
    assert.equal(run().status, 0);
    hasData(CLUSTER, "node.id=2");
    assert.equal(run().status, 0, "a volume that was on KRaft for a while");
  });

  it("R-CRD-33 removes the metadata of an abandoned migration once ZooKeeper confirms the cluster id", () => {
    hasData();
    hasMetadata();
    assert.equal(run().status, 1, "ZooKeeper knows nothing of the cluster");
    assert.ok(existsSync(at("data/kafka-metadata")));
    zooKeeperHas();
    assert.equal(run().status, 0);
    assert.equal(existsSync(at("data/kafka-metadata")), false);
    assert.ok(existsSync(at("data/kafka-log0/t-0")), "records are left alone");
  });

  it("R-CRD-31 refuses to return to ZooKeeper mode while a KRaft quorum leads, and keeps the metadata", () => {
    hasData();
    hasMetadata();
    zooKeeperHas();
    const controller = (epoch: number) =>
      `{"version":2,"brokerid":100,"timestamp":"1","kraftControllerEpoch":${epoch}}`;
    const migration = (offset: number) => `{"version":0,"kraft_controller_id":100,"kraft_metadata_offset":${offset}}`;
    for (const [node, text, refused] of [
      ["nodes_controller", controller(4), true],
      ["nodes_migration", migration(12), true],
      ["nodes_controller", controller(-1), false],
      ["nodes_migration", migration(-1), false],
    ] as const) {
      hasMetadata();
      writeFileSync(at(node), text);
      const { status, stderr } = run();
      rmSync(at(node));
      assert.equal(status, refused ? 1 : 0, `${text}: ${stderr}`);
      assert.equal(existsSync(at("data/kafka-metadata")), refused, text);
      if (refused) assert.match(stderr, /a quorum of controllers leads this cluster[^]*coordination\.phase=dual-write/);
    }
  });

  it("deletes no metadata if ZooKeeper answers the first request but not a later one", () => {
    hasData();
    hasMetadata();
    zooKeeperHas();
    for (const [kind, path, answer] of [
      ["zookeeper", "controller", "KeeperErrorCode = ConnectionLoss for /controller\n"],
      ["zookeeper", "migration", ""],
      ["kraft-waiting", "migration", "KeeperErrorCode = Session expired for /migration\n"],
    ] as const) {
      writeFileSync(at(`lost_nodes_${path}`), answer);
      assert.match(run(kind).stderr, /did not say whether a migration to KRaft has begun/);
      assert.ok(existsSync(at("data/kafka-metadata/__cluster_metadata-0")));
      rmSync(at(`lost_nodes_${path}`));
    }
  });

  it("keeps a broker's KRaft metadata while the broker is migrating", () => {
    hasData();
    hasMetadata();
    assert.equal(run("zookeeper-migrating").status, 0);
    assert.ok(existsSync(at("data/kafka-metadata")));
  });

  it("accepts a volume from ZooKeeper mode when the node starts in KRaft mode", () => {
    hasData();
    mkdirSync(at("data/kafka-metadata"));
    writeFileSync(at("data/kafka-metadata/meta.properties"), `version=0\ncluster.id=${CLUSTER}\nbroker.id=2\n`);
    const { status, stdout } = run("kraft");
    assert.equal(status, 0);
    assert.match(stdout, /storage is formatted/);
  });

  describe("on a controller during the migration", () => {
    const formatted = () => {
      for (const folder of ["data/kafka-metadata", "data/kafka-log0"]) {
        mkdirSync(at(folder), { recursive: true });
        writeFileSync(at(folder, "meta.properties"), `version=1\ncluster.id=${CLUSTER}\nnode.id=2\n`);
      }
    };

    it("reformats its storage if ZooKeeper has no record of a migration", () => {
      zooKeeperHas();
      formatted();
      const { stdout, stderr } = run("kraft-waiting");
      assert.match(stdout, /removed the metadata of an attempt that was given up/, stderr);
      assert.equal(readFileSync(at("formatted"), "utf8"), "formatted\n");
    });

    it("reformats its storage if another controller has recorded a migration but nothing is copied yet", () => {
      zooKeeperHas();
      formatted();
      writeFileSync(at("nodes_migration"), '{"version":0,"kraft_metadata_offset":-1}');
      assert.match(run("kraft-waiting").stdout, /removed the metadata of an attempt that was given up/);
    });

    it("keeps its metadata log if a migration has started, or if ZooKeeper does not respond", () => {
      zooKeeperHas();
      formatted();
      writeFileSync(at("nodes_migration"), '{"version":0,"kraft_metadata_offset":12}');
      assert.equal(run("kraft-waiting").status, 0);
      rmSync(at("nodes_migration"));
      writeFileSync(at("away"), "");
      assert.equal(run("kraft-waiting").status, 1);
      assert.ok(existsSync(at("data/kafka-metadata/meta.properties")));
      assert.equal(existsSync(at("formatted")), false);
    });

    it("R-CRD-31 refuses to start dual-write with the metadata log of an abandoned migration", () => {
      zooKeeperHas();
      formatted();
      assert.match(run("kraft-dual-write").stderr, /an attempt that was given up[^]*coordination\.phase=rollback/);
      assert.ok(existsSync(at("data/kafka-metadata/meta.properties")));
      writeFileSync(at("nodes_migration"), '{"version":0,"kraft_metadata_offset":12}');
      assert.equal(run("kraft-dual-write").status, 0);
    });
  });
});
