import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { brokerProperties, controllerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import { ZONE_LABEL, zoneLookupScript } from "../../../../../components/brokers/start/zone.ts";
import { KAFKA_NODE_PATHS } from "../../../../../kafka/paths.ts";
import { flattenProperties } from "../../../../../kafka/properties.ts";
import { startTlsApi, type TlsApi } from "../../../../support/fakes/tlsApiServer.ts";
import { INPUT } from "../../../../support/nodes/serverInput.ts";

const REPLICA_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

describe("a broker's zone", () => {
  let folder: string;
  let api: TlsApi;
  let answer: { status: number; body: object };
  let asked: { url: string | undefined; authorization: string | undefined }[];

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-zone-"));
    mkdirSync(join(folder, "rendered"));
    api = await startTlsApi(({ url, authorization }) => {
      asked.push({ url, authorization });
      return answer;
    });
  });
  after(async () => {
    await api.stop();
    rmSync(folder, { recursive: true });
  });
  beforeEach(() => {
    asked = [];
    rmSync(join(folder, "rendered/zone"), { force: true });
    writeFileSync(join(folder, "why"), "");
  });

  const node = (labels: Record<string, string>) => ({ status: 200, body: { metadata: { labels } } });
  const run = async () => {
    const at = (name: string) => join(folder, name);
    const paths = { ...KAFKA_NODE_PATHS, rendered: at("rendered") };
    writeFileSync(at("zone.mjs"), zoneLookupScript(paths, api.access));
    const env = { ...api.env, NODE_NAME: "node-1" };
    const child = spawn(process.execPath, [at("zone.mjs")], { env: { ...env, TERMINATION_LOG: at("why") } });
    const [stderr] = await Promise.all([text(child.stderr), once(child, "exit")]);
    const zone = existsSync(at("rendered/zone")) ? readFileSync(at("rendered/zone"), "utf8") : undefined;
    return { code: child.exitCode, stderr, zone, why: readFileSync(at("why"), "utf8") };
  };

  it("R-BRK-17 is read from its Kubernetes node with the pod's short-lived token", async () => {
    answer = node({ [ZONE_LABEL]: "eu-central-1a" });
    const { code, zone, stderr } = await run();
    assert.deepEqual([code, zone], [0, "eu-central-1a"], stderr);
    assert.deepEqual(asked, [{ url: "/api/v1/nodes/node-1", authorization: "Bearer short-lived" }]);
  });

  it("R-BRK-18 cannot be read without access to nodes, and the error suggests rackAwareness.zones", async () => {
    answer = { status: 403, body: { message: "nodes is forbidden" } };
    const { code, zone, why } = await run();
    assert.deepEqual([code, zone], [1, undefined]);
    assert.match(why, /^refused: may not read node node-1 \(nodes is forbidden\): .*rackAwareness.zones$/m);
  });

  it("is refused if the node's zone label is missing or unsafe for a properties file", async () => {
    for (const labels of [{}, { [ZONE_LABEL]: "a|b\n" }] as Record<string, string>[]) {
      answer = node(labels);
      const { code, zone, stderr } = await run();
      assert.deepEqual([code, zone], [1, undefined]);
      assert.match(stderr, /node node-1 has no label topology.kubernetes.io\/zone/);
    }
  });

  it("R-BRK-17 becomes broker.rack and enables follower fetching, only on brokers with rack awareness", () => {
    const rack = (enabled: boolean, of = brokerProperties) =>
      flattenProperties(of({ ...INPUT, rackAwareness: { enabled } })).filter(([key]) =>
        /rack|replica\.selector/.test(key),
      );
    assert.deepEqual(rack(true), [
      ["broker.rack", "@ZONE@"],
      ["replica.selector.class", REPLICA_SELECTOR],
    ]);
    assert.deepEqual([rack(false), rack(true, controllerProperties)], [[], []]);
  });
});
