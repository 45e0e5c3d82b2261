/** Tests that the restart loop does not take a valid certificate away from a listener whose Secret is unusable. */
import assert from "node:assert/strict";
import { type ListenerSecretProblem, SIDECAR_CONTRACT } from "../../../../../components/brokers/sidecarContract.ts";
import { ListenerSecretGuard } from "../../../../../components/rollout/job/restart/listenerSecrets.ts";
import { selectRequestedPods } from "../../../../../components/rollout/job/restart/requested.ts";
import { findPods } from "../../../../../components/rollout/job/restart/target.ts";
import { SimulatedNodes } from "../../../../support/fakes/simulatedNodes.ts";

const ALL = ["kafka-2", "kafka-1", "kafka-0"];
const LISTENER = "EXTRA_OFFICE";
const KEPT: ListenerSecretProblem = {
  listener: LISTENER,
  secret: "corp-tls",
  reason: "it is damaged",
  serves: "previous",
  isHostMismatch: false,
};
const FALLBACK: ListenerSecretProblem = { ...KEPT, serves: "fallback" };

const mounting = (secret: string | null) =>
  secret === null
    ? []
    : [{ env: [{ name: SIDECAR_CONTRACT.listenerSecrets, value: JSON.stringify([{ listener: LISTENER, secret }]) }] }];

/** @param problemsOf returns undefined for a sidecar of an earlier release */
function brokers(
  problemsOf: (pod: string, isOutdated: boolean) => readonly ListenerSecretProblem[] | undefined,
  newSecret: string | null = "corp-tls",
  oldSecret: string | null = "corp-tls",
): SimulatedNodes {
  const nodes = new SimulatedNodes();
  nodes.containers = { old: mounting(oldSecret), new: mounting(newSecret) };
  nodes.sidecarState = (pod, isOutdated) => JSON.stringify({ listenerProblems: problemsOf(pod, isOutdated) });
  return nodes;
}
const stoppedBy = async (nodes: SimulatedNodes) => (await nodes.run()).restarted;

describe("a restart while a listener's Secret is unusable", () => {
  it("fails at once without stopping a broker that has a valid certificate, in a deployment and on request", async () => {
    for (const options of [{}, { select: selectRequestedPods([{ name: "kafka-2", uid: "first-kafka-2" }]) }]) {
      const { restarted, problems, seconds } = await brokers(() => [KEPT]).run(options);
      assert.deepEqual([restarted, seconds], [[], 0]);
      assert.match(problems.join(), /^kafka-2 must keep running, .* Secret corp-tls: it is damaged\. Fix the Secret/);
    }
  });

  it("still replaces the brokers that are down or have no valid certificate to lose", async () => {
    for (const serves of ["fallback", "expired"] as const) {
      const nodes = brokers((pod, isOutdated) => [
        !isOutdated ? FALLBACK : pod === "kafka-1" ? { ...KEPT, serves } : KEPT,
      ]).break("kafka-0", "crashing");
      assert.partialDeepStrictEqual(await nodes.run(), { pending: ["kafka-2"] });
      assert.deepEqual(nodes.stopped, ["kafka-0", "kafka-1"]);
    }
  });

  it("applies a template with another Secret or without the listener", async () => {
    for (const secret of ["fixed-tls", null])
      assert.deepEqual(await stoppedBy(brokers((_, isOutdated) => (isOutdated ? [KEPT] : []), secret)), ALL);
  });

  it("applies a template that advertises the hosts of the new certificate", async () => {
    const nodes = brokers((_, isOutdated) => (isOutdated ? [{ ...KEPT, isHostMismatch: true }] : []));
    assert.deepEqual(await stoppedBy(nodes), ALL);
  });

  const UNPREDICTABLE: Readonly<Record<string, () => SimulatedNodes>> = {
    "the new Secret is unusable too": () =>
      brokers((_, isOutdated) => (isOutdated ? [] : [{ ...FALLBACK, secret: "next-tls" }]), "next-tls"),
    "the listener had no Secret before": () => brokers(() => [FALLBACK], "corp-tls", null),
    "the hosts still do not match": () =>
      brokers((_, isOutdated) => [{ ...(isOutdated ? KEPT : FALLBACK), isHostMismatch: true }]),
    "the sidecars belong to an earlier release": () =>
      brokers((_, isOutdated) => (isOutdated ? undefined : [FALLBACK])),
  };
  for (const [what, create] of Object.entries(UNPREDICTABLE))
    it(`stops after the first broker, also in a second run, if ${what}`, async () => {
      const nodes = create();
      assert.match((await nodes.run()).problems.join(), /^kafka-1 must keep running, because .* of kafka-2 cannot/);
      await nodes.run();
      assert.deepEqual(nodes.stopped, ["kafka-2"]);
    });

  it("continues if the stack overrides the checks", async () => {
    assert.deepEqual((await brokers(() => [KEPT]).run({ checks: false })).restarted, ALL);
  });

  it("continues with one notice for each sidecar that does not answer", async () => {
    const nodes = brokers(() => {
      throw new Error("no answer");
    });
    assert.deepEqual(await stoppedBy(nodes), ALL);
    assert.equal(nodes.lines.filter((line) => line.includes("no answer")).length, 3);
  });

  it("has one warning for a problem that all brokers share", async () => {
    const nodes = brokers(() => [FALLBACK]);
    const lines = await new ListenerSecretGuard(nodes.context()).describeProblems(
      await findPods(nodes.api, nodes.sets),
    );
    assert.deepEqual(lines, ["listener EXTRA_OFFICE of kafka-0 cannot use Secret corp-tls: it is damaged"]);
  });
});
