/**
 * Evaluates the rendered network policies with Cyclonus, an independent policy engine. The test needs no cluster, but
 * builds that program first.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildGoBinaries } from "../../local/build/go.ts";
import { cacheFolder } from "../../local/cache.ts";
import { runHostCommand } from "../../local/run.ts";
import { FLOW_CASES } from "../support/security/flowCases.ts";
import {
  actualReachability,
  expectedReachability,
  flowSettings,
  flowWorld,
  type PolicyEvaluator,
} from "../support/security/flowMatrix.ts";
import type { ConnectionEndpoint } from "../support/security/networkPolicy.ts";

describe("network policies of a rendered stack, read by Cyclonus", function () {
  this.timeout(600_000);
  let folder: string;
  let cyclonus: PolicyEvaluator;

  before(async () => {
    const program = join(await buildGoBinaries(cacheFolder(), "cyclonus", console.log), "cyclonus");
    folder = mkdtempSync(join(tmpdir(), "cyclonus-"));
    cyclonus = async (policies, connections) => {
      const traffic = connections.map(({ from, to, port }) => ({
        source: peer(from),
        destination: peer(to),
        resolvedPort: port,
        protocol: "TCP",
      }));
      const file = join(folder, "question.json");
      writeFileSync(file, JSON.stringify({ policies, traffic }));
      return JSON.parse(await runHostCommand(program, [file])) as boolean[];
    };
  });

  after(() => {
    rmSync(folder, { recursive: true });
  });

  for (const one of FLOW_CASES) {
    it(`${one.rows ?? ""} allow exactly the required connections: ${one.title}`.trim(), async () => {
      const world = await flowWorld(flowSettings(one));
      assert.deepEqual(await actualReachability(world, cyclonus), expectedReachability(one, world));
    });
  }
});

function peer(endpoint: ConnectionEndpoint) {
  const { ip } = endpoint;
  if (!("namespace" in endpoint)) return { ip };
  const { namespace, namespaceLabels, labels: podLabels } = endpoint;
  return { ip, internal: { namespace, namespaceLabels, podLabels } };
}
