/** Tests the configuration and scripts of a ZooKeeper ensemble, and the configuration of the brokers that use it. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brokerProperties } from "../../../../components/brokers/config/serverProperties.ts";
import {
  renderZooCfg,
  renderZooKeeperJavaEnv,
  ZOOKEEPER_PORTS,
  type ZooKeeperInput,
  type ZooKeeperPaths,
  zookeeperAddresses,
  zookeeperConnectString,
  zookeeperImage,
  zookeeperMembers,
} from "../../../../components/zookeeper/zookeeper.ts";
import {
  ZOOKEEPER_LIVENESS_COMMAND,
  ZOOKEEPER_READINESS_COMMAND,
  zookeeperInitScript,
  zookeeperPreStopCommand,
} from "../../../../components/zookeeper/zookeeperScripts.ts";
import { flattenProperties } from "../../../../kafka/properties.ts";
import { describeOnLinux } from "../../../support/linuxOnly.ts";
import { INPUT, withKafka } from "../../../support/nodes/serverInput.ts";

const ensemble = (
  replicas = 3,
  chroot: string | null = null,
  mode: ZooKeeperInput["security"]["mode"] = "plaintext",
): ZooKeeperInput => ({
  namespace: { name: "kafka", clusterDomain: "cluster.local" },
  security: { mode, betweenNodes: "tls" },
  names: { zookeeper: "zookeeper" },
  zookeeper: { replicas, chroot },
});
const lines = (input: ZooKeeperInput, logVolume = false) => renderZooCfg(input, logVolume).split("\n");

describe("a ZooKeeper ensemble", () => {
  it("R-CRD-04 R-CRD-09 lists its members by pod name, with ids that follow from the ordinals", () => {
    assert.deepEqual(
      zookeeperMembers(ensemble()).map(({ id, pod, host }) => [id, pod, host]),
      [0, 1, 2].map((n) => [100 - n, `zookeeper-${n}`, `zookeeper-${n}.zookeeper.kafka.svc.cluster.local`]),
    );
    assert.deepEqual(
      lines(ensemble()).filter((line) => line.startsWith("server.")),
      [0, 1, 2].map((n) => `server.${100 - n}=zookeeper-${n}.zookeeper.kafka.svc.cluster.local:2888:3888`),
    );
  });

  it("R-CRD-11 R-LSN-13 listens on 2181, 2888, 3888 and, for metrics, 7070", () => {
    assert.deepEqual(ZOOKEEPER_PORTS, { client: 2181, secure: 2281, peer: 2888, election: 3888, metrics: 7070 });
    assert.ok(lines(ensemble()).includes("clientPort=2181"));
    assert.ok(lines(ensemble()).includes("admin.enableServer=false"), "8080 belongs to others");
  });

  it("R-CRD-14 answers ruok, srvr, stat and mntr, and no other four-letter word", () => {
    assert.ok(lines(ensemble()).includes("4lw.commands.whitelist=ruok,srvr,stat,mntr"));
  });

  it("R-CRD-17 exposes Prometheus metrics", () => {
    const provider = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
    assert.ok(lines(ensemble()).includes(`metricsProvider.className=${provider}`));
    assert.ok(lines(ensemble()).includes("metricsProvider.httpPort=7070"));
  });

  it("R-CRD-20 keeps the transaction log on the second volume if there is one, or else with the snapshots", () => {
    const directories = (logVolume: boolean) => lines(ensemble(), logVolume).filter((line) => /^data.*Dir=/.test(line));
    assert.deepEqual(directories(true), ["dataDir=/data/zookeeper", "dataLogDir=/datalog/zookeeper"]);
    assert.deepEqual(directories(false), ["dataDir=/data/zookeeper", "dataLogDir=/data/zookeeper"]);
  });

  it("purges old snapshots, which ZooKeeper keeps forever by default", () => {
    assert.ok(lines(ensemble()).includes("autopurge.purgeInterval=1"));
  });

  it("R-CRD-08 runs with the configured heap and G1", () => {
    assert.match(
      renderZooKeeperJavaEnv("3g"),
      /^ZK_SERVER_HEAP=3072\nSERVER_JVMFLAGS="-Xms3g -Xmx3g -XX:\+UseG1GC .*"\nJMXDISABLE=true\n$/,
    );
  });

  it("R-CRD-18 uses the official image of the configured version", () => {
    assert.equal(zookeeperImage("3.8.3"), "docker.io/library/zookeeper:3.8.3");
  });

  it("probes each member's local server over loopback with bash", () => {
    for (const [command, word] of [
      [ZOOKEEPER_LIVENESS_COMMAND, "ruok"],
      [ZOOKEEPER_READINESS_COMMAND, "srvr"],
    ] as const) {
      assert.equal(command[0], "bash");
      assert.match(command[2] ?? "", new RegExp(`/dev/tcp/127\\.0\\.0\\.1/2181 && echo ${word} `));
    }
  });
});

describeOnLinux("a ZooKeeper member's init script", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "zookeeper-init-"));
    for (const folder of ["data", "log", "config", "rendered"]) mkdirSync(join(root, folder));
    for (const file of ["zoo.cfg", "java.env", "logback.xml"]) writeFileSync(join(root, "config", file), file);
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  const run = (pod = "zookeeper-2") => {
    const paths = Object.fromEntries(
      ["data", "log", "config", "rendered", "certificates"].map((name) => [name, join(root, name)]),
    ) as unknown as ZooKeeperPaths;
    const script = join(root, "init.sh");
    writeFileSync(script, zookeeperInitScript(true, paths));
    const path = `${root}:${process.env["PATH"] ?? ""}`;
    const env = { PATH: path, HOSTNAME: pod, TERMINATION_LOG: join(root, "why") };
    return spawnSync("sh", [script], { encoding: "utf8", env });
  };
  const myid = () => readFileSync(join(root, "data/zookeeper/myid"), "utf8").trim();

  it("R-CRD-09 derives myid from the pod's ordinal, and keeps the pod's configuration across container restarts", () => {
    assert.equal(run().status, 0);
    assert.equal(myid(), "98");
    assert.ok(existsSync(join(root, "log/zookeeper")));
    assert.equal(readFileSync(join(root, "rendered/zoo.cfg"), "utf8"), "zoo.cfg");
    writeFileSync(join(root, "config/zoo.cfg"), "of the next pod");
    assert.equal(run().status, 0, "again, on its own data");
    assert.equal(readFileSync(join(root, "rendered/zoo.cfg"), "utf8"), "zoo.cfg");
    writeFileSync(join(root, "data/zookeeper/myid"), "");
    assert.equal(run().status, 0, "its first start was cut short");
    assert.equal(myid(), "98");
  });

  it("refuses another member's volume, and data without a myid file", () => {
    assert.equal(run("zookeeper-0").status, 0);
    const other = run("zookeeper-1");
    assert.equal(other.status, 1);
    assert.match(other.stderr, /myid is '100', expected '99'/);
    mkdirSync(join(root, "data/zookeeper/version-2"));
    rmSync(join(root, "data/zookeeper/myid"));
    assert.match(run("zookeeper-0").stderr, /lost its identity/);
    assert.match(readFileSync(join(root, "why"), "utf8"), /lost its identity/);
  });

  for (const sign of ["data/data/version-2", "data/myid", "log/version-2", "data/kafka-log1/meta.properties"])
    it(`refuses another installation's ${sign}, and writes nothing`, () => {
      mkdirSync(join(root, sign), { recursive: true });
      const { status, stderr } = run();
      assert.ok(stderr.includes(`found ${join(root, sign)}, which belongs to another installation`), stderr);
      const created = ["data/zookeeper", "log/zookeeper"].filter((folder) => existsSync(join(root, folder)));
      assert.deepEqual([status, created], [1, []]);
    });

  it("starts beside lost+found and its own transaction log, and beside other data once it has its own", () => {
    for (const folder of ["data/lost+found/version-2", "log/zookeeper/version-2"])
      mkdirSync(join(root, folder), { recursive: true });
    assert.equal(run().status, 0);
    mkdirSync(join(root, "data/data/version-2"), { recursive: true });
    assert.equal(run().status, 0);
  });

  it("removes only the empty transaction log that a full disk leaves behind", () => {
    assert.equal(run().status, 0);
    const logs = join(root, "log/zookeeper/version-2");
    mkdirSync(logs);
    writeFileSync(join(logs, "log.1"), "ZKLG");
    writeFileSync(join(logs, "log.2"), "");
    assert.equal(run().status, 0);
    assert.deepEqual(readdirSync(logs), ["log.1"]);
  });

  describe("on a new member", () => {
    const list = (members: number) =>
      Array.from(
        { length: members },
        (_, n) => `server.${100 - n}=zookeeper-${n}.zookeeper.kafka.svc:2888:3888\n`,
      ).join("");
    /** Sets the members' responses to `mntr`. Unlisted members do not respond. A call of `sleep` kills the script. */
    const answers = (of: Record<string, string>) => {
      const cases = Object.entries(of).map(([pod, text]) => `${pod}.*) printf '${text}' ;;`);
      writeFileSync(join(root, "timeout"), `#!/bin/sh\ncase "$5" in ${cases.join(" ")} *) exit 1 ;; esac\n`, {
        mode: 0o755,
      });
      writeFileSync(join(root, "sleep"), "#!/bin/sh\nkill $PPID\n", { mode: 0o755 });
    };
    const leads = (quorum: number) => `zk_server_state\\tleader\\nzk_quorum_size\\t${quorum}\\n`;

    it("R-CRD-19 waits in a running ensemble until the leader is the pod that a rolling restart reaches last", () => {
      writeFileSync(join(root, "config/zoo.cfg"), list(5));
      const follows = "zk_server_state\\tfollower\\nzk_quorum_size\\t3.0\\nzk_leader_unavailable_time_count\\t1.0\\n";
      answers({ "zookeeper-0": follows, "zookeeper-2": leads(3) });
      const waits = run("zookeeper-4");
      assert.match(waits.stdout, /waits until zookeeper-0 leads: delete pod zookeeper-2/);
      assert.equal(existsSync(join(root, "data/zookeeper/myid")), false);
      answers({ "zookeeper-0": leads(3) });
      assert.equal(run("zookeeper-4").status, 0);
      assert.equal(myid(), "96");
    });

    it("starts at once if the whole ensemble is new, or if the ensemble already lists the member", () => {
      writeFileSync(join(root, "config/zoo.cfg"), list(3));
      answers({});
      assert.equal(run().status, 0);
      rmSync(join(root, "data/zookeeper"), { recursive: true });
      answers({ "zookeeper-1": leads(3) });
      assert.equal(run().status, 0, "a volume that was emptied");
    });

    it("waits for a leader if the member has voted before and lost its data, and starts once a leader responds", () => {
      writeFileSync(join(root, "config/zoo.cfg"), list(3));
      writeFileSync(join(root, "config/voted"), "zookeeper-1\nzookeeper-2\n");
      answers({ "zookeeper-0": "This ZooKeeper instance is not currently serving requests\n" });
      assert.match(run().stdout, /waits for a leader to copy from.*emptyVoters: \[zookeeper-2\]/s);
      assert.equal(existsSync(join(root, "data/zookeeper/myid")), false);
      answers({ "zookeeper-1": leads(3) });
      assert.equal(run().status, 0);
      assert.equal(myid(), "98");
    });

    it("waits for a leader if other members have voted before, to avoid electing two leaders", () => {
      writeFileSync(join(root, "config/voted"), "kafka-controller-0\nzookeeper-0\nzookeeper-1\n");
      answers({});
      assert.match(run().stdout, /waits for a leader to copy from/);
    });

    it("starts without data if the member is allowed to be empty", () => {
      writeFileSync(join(root, "config/zoo.cfg"), list(3));
      writeFileSync(join(root, "config/voted"), "zookeeper-0\nzookeeper-1 may-be-empty\nzookeeper-2 may-be-empty\n");
      answers({});
      assert.equal(run().status, 0);
    });
  });

  it("R-CRD-12 is paired with a preStop hook that waits until the other members form a majority, or times out", () => {
    const stop = (members: number, serving: readonly string[]) => {
      const list = Array.from(
        { length: members },
        (_, n) => `server.${100 - n}=zookeeper-${n}.zookeeper.svc:2888:3888\n`,
      );
      writeFileSync(join(root, "rendered/zoo.cfg"), list.join(""));
      const cases = ["127.0.0.1", ...serving.map((pod) => `${pod}.zookeeper.svc`)].join(" | ");
      writeFileSync(join(root, "timeout"), `#!/bin/sh\ncase "$5" in ${cases}) exit 0 ;; *) exit 1 ;; esac\n`, {
        mode: 0o755,
      });
      const [command = "", ...args] = zookeeperPreStopCommand(5, {
        rendered: join(root, "rendered"),
      } as ZooKeeperPaths);
      const start = Date.now();
      const env = { PATH: `${root}:${process.env["PATH"] ?? ""}`, HOSTNAME: "zookeeper-1" };
      assert.equal(spawnSync(command, args, { encoding: "utf8", env }).status, 0);
      // The threshold is generous, because even the first response can take a second on a busy machine.
      return Date.now() - start > 4_000 ? "waits" : "goes";
    };
    assert.equal(stop(3, ["zookeeper-0", "zookeeper-1", "zookeeper-2"]), "goes");
    assert.equal(stop(3, ["zookeeper-1", "zookeeper-2"]), "waits");
    assert.equal(stop(5, ["zookeeper-0", "zookeeper-1", "zookeeper-2", "zookeeper-3"]), "goes");
    assert.equal(stop(5, ["zookeeper-0", "zookeeper-1", "zookeeper-2"]), "waits");
    assert.equal(stop(1, []), "goes");
  });

  it("refuses a pod without an ordinal", () => {
    for (const pod of ["zookeeper", "zookeeper-01", "zookeeper-x", ""]) assert.equal(run(pod).status, 1, pod);
  });
});

describe("brokers on ZooKeeper", () => {
  const onZooKeeper = (chroot: string | null = null) =>
    withKafka(
      { version: "3.9.2" },
      {
        coordination: { mode: "zookeeper", phase: "zookeeper" },
        zookeeper: { replicas: 3, chroot },
        controllers: { mode: "combined", replicas: 3 },
      },
    );
  const properties = (chroot: string | null = null) =>
    new Map(flattenProperties(brokerProperties(onZooKeeper(chroot))));

  it("R-CRD-01 have a broker id and the ensemble's addresses, and no KRaft properties", () => {
    const found = properties();
    assert.equal(found.get("broker.id"), "@NODE_ID@");
    assert.equal(found.get("zookeeper.connect"), zookeeperAddresses(ensemble()));
    const kraft = [...found.keys()].filter((key) => /^(node\.id|process\.roles|controller\.|metadata\.)/.test(key));
    assert.deepEqual(kraft, []);
    assert.equal(found.get("listeners"), "CLIENT://:9092,REPLICATION://:9091");
    assert.equal(found.get("listener.security.protocol.map"), "CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT");
    assert.equal(found.get("inter.broker.listener.name"), "REPLICATION");
  });

  it("use the chroot path that the stack specifies", () => {
    assert.equal(properties("/kafka/one").get("zookeeper.connect"), zookeeperConnectString(ensemble(3, "/kafka/one")));
    assert.match(zookeeperConnectString(ensemble(3, "/kafka/one")), /:2181\/kafka\/one$/);
  });

  it("R-CRD-01 R-BRK-09 have the same properties as KRaft brokers, except for roles, listeners and the quorum", () => {
    const kraft = new Map(flattenProperties(brokerProperties(withKafka({ version: "3.9.2" }))));
    const differs = [...kraft].filter(([key, value]) => properties().get(key) !== value).map(([key]) => key);
    assert.deepEqual(differs.sort(), [
      "advertised.listeners",
      "controller.listener.names",
      "controller.quorum.fetch.timeout.ms",
      "controller.quorum.voters",
      "controller.socket.timeout.ms",
      "listener.security.protocol.map",
      "listeners",
      "metadata.log.dir",
      "node.id",
      "process.roles",
    ]);
    assert.equal(INPUT.coordination.mode, "kraft");
  });
});
