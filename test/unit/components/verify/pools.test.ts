/** Tests the verification of a stack with pools. */
import assert from "node:assert/strict";
import { verifyJobExpectations } from "../../../../components/verify/expectations.ts";
import { listExpectedClaims } from "../../../../components/verify/health.ts";
import { VERIFY_CHECKS } from "../../../../components/verify/job/checks.ts";
import { createHealthChecks } from "../../../../components/verify/job/healthChecks.ts";
import { runVerifyChecks } from "../../../../components/verify/job/verify.ts";
import { policyProbeTarget } from "../../../../components/verify/policyProbe.ts";
import { parseVerifySpec, renderVerifySpec } from "../../../../components/verify/spec.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { DiskGuardCluster } from "../../../support/fakes/diskGuardCluster.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { UNEVEN_POOLS } from "../../../support/settings/unevenPools.ts";

const GIB = 2 ** 30;

function expectations() {
  const { spec, health } = verifyJobExpectations(uncheckedSettings(UNEVEN_POOLS));
  assert.ok(health);
  return { spec: parseVerifySpec("spec.json", renderVerifySpec(spec)), health };
}

/** Runs one check against these brokers, of which `full` has no room, and returns its line. */
async function runCheck(check: string, ids: readonly number[], full?: number): Promise<string> {
  const { spec, health } = expectations();
  const { cluster, volumes } = new DiskGuardCluster();
  for (const id of ids) volumes.set(id, { total: 100 * GIB, free: (id === full ? 1 : 50) * GIB });
  const options = { brokers: ["kafka:9092"], security: { protocol: "PLAINTEXT" as const } };
  const context = { cluster, options, spec, topics: undefined, retry: { deadline: 0, say: () => undefined } };
  const checks = [...VERIFY_CHECKS, ...createHealthChecks(health)].filter(({ title }) => title === check);
  const { lines } = await runAgentCommand((out) => runVerifyChecks(context, undefined, out, checks));
  return lines[0] ?? "";
}

describe("verify with pools", () => {
  it("expects the brokers of all pools", async () => {
    assert.match(await runCheck("brokers registered", [0, 1, 10, 11, 30]), /^ok .* 5\/5/);
  });

  it("reports a missing broker by its id, even while a removed broker is still up", async () => {
    assert.match(await runCheck("brokers registered", [0, 1, 2, 10, 30]), /^FAIL .* 4\/5, missing broker 11\b/);
  });

  it("refers to the setting of the pool whose disk is full", async () => {
    assert.match(await runCheck("disks have room", [0, 1, 10, 11, 30], 30), /Raise kafka\.pools\.b\.storage\.data or/);
  });

  it("expects each claim to have the size of its pool, and a Service for each broker", () => {
    const { health } = expectations();
    assert.deepEqual(
      listExpectedClaims(health).map(({ name, size, setting }) => `${name} ${size} ${setting}`),
      [
        "data-kafka-0 100Gi kafka.storage.data",
        "data-kafka-1 100Gi kafka.storage.data",
        "data-kafka-a-0 400Gi kafka.pools.a.storage.data",
        "data-kafka-a-1 400Gi kafka.pools.a.storage.data",
        "data-kafka-b-0 50Gi kafka.pools.b.storage.data",
      ],
    );
    assert.deepEqual(health.services.slice(1), ["kafka-0", "kafka-1", "kafka-a-0", "kafka-a-1", "kafka-b-0"]);
  });

  it("probes the network policies at a pod that exists if the default pool is empty", () => {
    const kafka = { ...UNEVEN_POOLS.kafka, replicas: 0 };
    const settings = uncheckedSettings({ ...UNEVEN_POOLS, kafka, security: { networkPolicies: true } });
    assert.match(policyProbeTarget(settings)?.host ?? "", /^kafka-a-0\.kafka-headless\./);
  });
});
