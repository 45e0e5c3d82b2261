/** Tests that the restart loop does not take a valid certificate away from a listener whose Secret is unusable. */
import assert from "node:assert/strict";
import { type ListenerSecretProblem, SIDECAR_CONTRACT } from "../../../../../components/brokers/sidecarContract.ts";
import { StaleCertificateSelector } from "../../../../../components/rollout/job/renewals/selector.ts";
import { reportDeployedPods } from "../../../../../components/rollout/job/restart/commands.ts";
import { ListenerSecretGuard } from "../../../../../components/rollout/job/restart/listenerSecrets.ts";
import { selectRequestedPods } from "../../../../../components/rollout/job/restart/requested.ts";
import { findPods } from "../../../../../components/rollout/job/restart/target.ts";
import { listNextHosts } from "../../../../../components/rollout/listenerHosts.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const ALL = ["kafka-2", "kafka-1", "kafka-0"];
const LISTENER = "EXTRA_OFFICE";
const KEPT: ListenerSecretProblem = {
  listener: LISTENER,
  secret: "corp-tls",
  reason: "it is damaged",
  serves: "previous",
};
const FALLBACK: ListenerSecretProblem = { ...KEPT, serves: "fallback" };

const OLD_HOST = "b.old.test";
const DAY_MS = 86_400_000;

const advertising = (nodes: SimulatedNodes, host: string): SimulatedNodes =>
  Object.assign(nodes, { nextHosts: { [LISTENER]: Object.fromEntries(ALL.map((pod) => [pod, host])) } });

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

  it("applies a template despite a certificate for other hosts only if the advertised hosts change", async () => {
    const create = () => brokers((_, isOutdated) => (isOutdated ? [{ ...KEPT, missingHost: OLD_HOST }] : []));
    assert.deepEqual(await stoppedBy(advertising(create(), OLD_HOST)), []);
    assert.deepEqual(await stoppedBy(create()), []);
    assert.deepEqual(await stoppedBy(advertising(create(), "b.new.test")), ALL);
  });

  it("knows the host that each broker advertises on each listener with a Secret", () => {
    const certificate = { secret: "corp-tls" };
    const { settings } = loadTestSettings({
      preset: "none",
      security: { mode: "scram-tls" },
      kafka: { replicas: 3 },
      externalAccess: { enabled: true, hostTemplate: "b{id}.public.test", certificate },
      listeners: {
        additional: {
          office: { type: "loadBalancer", port: 9095, hostTemplate: "b{id}.corp.test", certificate },
          apps: { type: "internal", port: 9096, certificate },
          plain: { type: "internal", port: 9097 },
        },
      },
    });
    const hosts = Object.entries(listNextHosts(settings, [{ name: "kafka", replicas: 3, firstId: 100 }]));
    assert.deepEqual(Object.fromEntries(hosts.map(([listener, byPod]) => [listener, byPod["kafka-1"]])), {
      EXTERNAL: "b101.public.test",
      EXTRA_APPS: "kafka-1.kafka-headless.kafka.svc.cluster.local",
      EXTRA_OFFICE: "b101.corp.test",
    });
  });

  it("restarts for a renewal once half of the time until the nodes' old certificate expires has passed", async () => {
    for (const [days, expected] of [[14, []] as const, [16, ALL] as const]) {
      const nodes = brokers(() => [KEPT]);
      const day = (number: number): string => new Date(nodes.now + (number - days) * DAY_MS).toISOString();
      const conditions = [{ type: "Ready", status: "True" }];
      nodes.certificate = { notBefore: day(0), renewalTime: day(60), notAfter: day(90), revision: 2, conditions };
      const sets = [{ name: "kafka", replicas: 3, certificate: "kafka-certificate" }];
      const { select } = new StaleCertificateSelector(nodes.api, sets, { grace: 3 * DAY_MS, settle: 0 });
      assert.deepEqual((await nodes.run({ select })).restarted, expected);
    }
  });

  const UNPREDICTABLE: Readonly<Record<string, () => SimulatedNodes>> = {
    "the new Secret is unusable too": () =>
      brokers((_, isOutdated) => (isOutdated ? [] : [{ ...FALLBACK, secret: "next-tls" }]), "next-tls"),
    "the listener had no Secret before": () => brokers(() => [FALLBACK], "corp-tls", null),
    "the hosts still do not match": () =>
      advertising(
        brokers((_, isOutdated) => [{ ...(isOutdated ? KEPT : FALLBACK), missingHost: OLD_HOST }]),
        "b.new.test",
      ),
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

describe("a deployment after which a broker presents the fallback", () => {
  /** All pods count as existing, as they may when a failed scale-up is deployed again. */
  const report = (nodes: SimulatedNodes, { checks = true, isFirstStart = false } = {}) => {
    const input = { sets: nodes.sets, checks, listenerSecrets: { nextHosts: {}, isFirstStart } };
    const result = { restarted: [], pending: [], problems: [], ignored: [] };
    return runAgentCommand((out) => reportDeployedPods(nodes.context(), input, result, out));
  };
  const lastFallsBack = (others: readonly ListenerSecretProblem[] | undefined) =>
    brokers((pod) => (pod === "kafka-2" ? [FALLBACK] : others));

  it("fails if another broker has a valid certificate for that listener", async () => {
    for (const others of [[], [KEPT], undefined]) {
      const outcome = await report(lastFallsBack(others));
      assert.equal(outcome.code, 1);
      assert.match(JSON.stringify(outcome), /EXTRA_OFFICE of kafka-2 cannot use Secret corp-tls.* Fix the Secret/);
    }
  });

  it("succeeds if no broker has one, in a first deployment, and with the override", async () => {
    const outcomes = [
      await report(lastFallsBack([FALLBACK])),
      await report(lastFallsBack([{ ...KEPT, serves: "expired" }])),
      await report(lastFallsBack([]), { isFirstStart: true }),
      await report(lastFallsBack([]), { checks: false }),
    ];
    for (const outcome of outcomes) {
      assert.equal(outcome.code, 0);
      assert.match(JSON.stringify(outcome), /Warning: listener EXTRA_OFFICE/);
    }
  });
});
