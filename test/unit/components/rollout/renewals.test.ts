/** Tests which nodes are due for a restart after a certificate renewal, and the Job that restarts them. */
import assert from "node:assert/strict";
import type { Maintenance } from "../../../../components/maintenance/windows.ts";
import { restartForRenewals } from "../../../../components/rollout/job/renewals/command.ts";
import {
  type CertificateRestartTiming,
  type CertManagerCertificate,
  findStaleCertificates,
  type NodeSetCertificateState,
  type PodWithStartTime,
} from "../../../../components/rollout/job/renewals/nodes.ts";
import { StaleCertificateSelector } from "../../../../components/rollout/job/renewals/selector.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { SimulatedNodes } from "../../../support/fakes/restarts/simulatedNodes.ts";

const MINUTE = 60_000;
const DAY = 86_400_000;
const RENEWED = Date.parse("2026-11-01T00:00:00Z");
const TIMING: CertificateRestartTiming = { grace: 15 * DAY, settle: 75 * MINUTE };
const DUE = RENEWED + TIMING.grace;
const LONG_AGO = RENEWED - 60 * DAY;

const at = (milliseconds: number) => new Date(milliseconds).toISOString();
const ready = (status = "True", message?: string) => [{ type: "Ready", status, ...(message ? { message } : {}) }];
const certificate = (change: CertManagerCertificate["status"] = {}): CertManagerCertificate => ({
  status: { notBefore: at(RENEWED), revision: 2, conditions: ready(), ...change },
});
const pod = (started: number): PodWithStartTime => ({
  metadata: { uid: "u1" },
  status: {
    conditions: ready(),
    containerStatuses: [
      { name: "another", state: { running: { startedAt: at(0) } } },
      { name: "kafka", state: { running: { startedAt: at(started) } } },
    ],
  },
});
const set = (
  name: string,
  pods: readonly (PodWithStartTime | undefined)[],
  found: CertManagerCertificate | undefined = certificate(),
): NodeSetCertificateState => ({
  certificate: { name: `${name}-certificate`, found },
  nodes: pods.map((one, ordinal) => ({ name: `${name}-${ordinal}`, pod: one })),
});
const old = pod(LONG_AGO);
const step = (sets: readonly NodeSetCertificateState[], now: number, timing = TIMING): string => {
  const next = findStaleCertificates(sets, timing).older.find(({ due }) => due <= now);
  return next ? `restart ${next.name}` : "done";
};

describe("a node with an outdated certificate", () => {
  it("is recognised by a server start before the renewed certificate had reached all pods", () => {
    const names = (...started: number[]) =>
      findStaleCertificates(
        [
          set(
            "kafka",
            started.map((one) => pod(one)),
          ),
        ],
        TIMING,
      ).older.map(({ name }) => name);
    assert.deepEqual(names(LONG_AGO, RENEWED - 1, RENEWED, RENEWED + TIMING.settle - 1), [
      "kafka-3",
      "kafka-2",
      "kafka-1",
      "kafka-0",
    ]);
    assert.deepEqual(names(RENEWED + TIMING.settle, RENEWED + DAY), []);
  });

  it("R-TLS-03 is recognised by the start of the zookeeper container if it is a ZooKeeper member", () => {
    const { metadata, status } = pod(LONG_AGO);
    const containerStatuses = (status?.containerStatuses ?? []).map((one) =>
      one.name === "kafka" ? { ...one, name: "zookeeper" } : one,
    );
    const member = { ...(metadata ? { metadata } : {}), status: { ...status, containerStatuses } };
    const [found] = findStaleCertificates([set("zookeeper", [member])], TIMING).older;
    assert.deepEqual([found?.name, found?.started], ["zookeeper-0", LONG_AGO]);
  });

  it("is not reported if it started after the first certificate was issued", () => {
    const first = certificate({ revision: 1 });
    assert.deepEqual(findStaleCertificates([set("kafka", [pod(RENEWED + 1)], first)], TIMING).older, []);
    assert.equal(findStaleCertificates([set("kafka", [pod(RENEWED - 1)], first)], TIMING).older.length, 1);
    const uncounted: CertManagerCertificate = { status: { notBefore: at(RENEWED), conditions: ready() } };
    assert.equal(findStaleCertificates([set("kafka", [pod(RENEWED + 1)], uncounted)], TIMING).older.length, 1);
  });

  it("R-TLS-03 is restarted before the old certificate expires if the issuer grants only six days", () => {
    const short = certificate({ notAfter: at(RENEWED + 6 * DAY), renewalTime: at(RENEWED + 4 * DAY) });
    assert.equal(step([set("kafka", [old], short)], RENEWED + DAY / 5 - 1), "done");
    assert.equal(step([set("kafka", [old], short)], RENEWED + DAY / 5), "restart kafka-0");
  });

  it("R-TLS-03 is restarted before the next renewal if the issuer grants little more than renewBefore", () => {
    const often = certificate({ notAfter: at(RENEWED + 32 * DAY), renewalTime: at(RENEWED + 2 * DAY) });
    assert.equal(step([set("kafka", [old], often)], RENEWED + DAY / 5 - 1), "done");
    assert.equal(step([set("kafka", [old], often)], RENEWED + DAY / 5), "restart kafka-0");
  });

  it("is restarted after the grace period, and never so early that it would count as outdated again", () => {
    assert.equal(step([set("kafka", [old])], DUE - 1), "done");
    assert.equal(step([set("kafka", [old])], DUE), "restart kafka-0");
    const atOnce = { grace: 0, settle: 5 * MINUTE };
    assert.equal(step([set("kafka", [old])], RENEWED + 5 * MINUTE - 1, atOnce), "done");
    assert.equal(step([set("kafka", [old])], RENEWED + 5 * MINUTE, atOnce), "restart kafka-0");
    const restarted = set("kafka", [pod(RENEWED + 5 * MINUTE)]);
    assert.equal(step([restarted], RENEWED + 6 * MINUTE, atOnce), "done");
  });
});

describe("the Job that restarts nodes for renewed certificates", () => {
  const sets = [{ name: "kafka", replicas: 3, certificate: "kafka-certificate" }];

  function renewed(daysAgo = 20): SimulatedNodes {
    const nodes = new SimulatedNodes();
    nodes.certificate = certificate({ notBefore: at(nodes.now - daysAgo * DAY) }).status;
    return nodes;
  }
  const restart = (nodes: SimulatedNodes, seconds = 600) =>
    nodes.run({ seconds, select: new StaleCertificateSelector(nodes.api, sets, TIMING).select });
  /** Runs a single round, because the deadline has passed. */
  const report = (nodes: SimulatedNodes) =>
    nodes.withClock(() =>
      runAgentCommand((out) => restartForRenewals(nodes.context(), { sets, ...TIMING }, nodes.now - 1, out)),
    );

  it("R-TLS-03 restarts the due nodes one at a time, logs why, and has nothing to do on a second run", async () => {
    const nodes = renewed();
    assert.deepEqual((await restart(nodes)).restarted, ["kafka-2", "kafka-1", "kafka-0"]);
    assert.ok(nodes.stops.every(({ how, unhealthy }) => how === "evicted" && unhealthy.length === 0));
    assert.match(
      nodes.lines[0] ?? "",
      /^Restarting kafka-2, because kafka-certificate was renewed, .* since 20\S+Z\.$/,
    );
    const { code, lines } = await report(nodes);
    assert.deepEqual([code, lines], [0, ["nothing to restart: all 3 have their newest certificate"]]);
  });

  it("R-TLS-03 only reads the Certificates and the pods if no restart is due", async () => {
    const nodes = renewed(1);
    nodes.intercept = (request) => {
      assert.match(request, /^GET kafka-(\d|certificate)$/);
      return undefined;
    };
    const { code, lines } = await report(nodes);
    const expected = "nothing to restart: 3 of 3 use an older certificate; restarts are due from 2026-12-15T00:00:00Z";
    assert.deepEqual([code, lines], [0, [expected]]);
  });

  describe("with maintenance windows", () => {
    // The simulated clock starts on a Tuesday at midnight.
    const tuesday = (from: string, to: string): Maintenance => ({
      timeZone: "UTC",
      windows: [{ days: ["Tue"], from, to }],
    });
    /** The previous certificate expires 30 days after the renewal. */
    function withLifetime(daysAgo: number): SimulatedNodes {
      const nodes = new SimulatedNodes();
      const day = (days: number) => at(nodes.now + (days - daysAgo) * DAY);
      nodes.certificate = certificate({ notBefore: day(0), renewalTime: day(60), notAfter: day(90) }).status;
      return nodes;
    }
    const selector = (nodes: SimulatedNodes, window: Maintenance) =>
      new StaleCertificateSelector(nodes.api, sets, TIMING, window);
    const restartIn = async (nodes: SimulatedNodes, window: Maintenance) =>
      (await nodes.run({ select: selector(nodes, window).select })).restarted;

    it("waits for the window, and finishes although the window closes meanwhile", async () => {
      const [nodes, window] = [withLifetime(4), tuesday("02:00", "02:01")];
      const waiting = selector(nodes, window);
      assert.deepEqual((await nodes.run({ select: waiting.select })).restarted, []);
      assert.equal(waiting.awaitedWindow, "Tue 2026-12-01 02:00 (UTC)");
      nodes.now = Date.parse("2026-12-01T02:00:59Z");
      assert.equal((await restartIn(nodes, window)).length, 3);
    });

    it("finishes what an earlier run began in a window, but ignores a pod that restarted outside one", async () => {
      const nodes = withLifetime(4);
      const { select } = selector(nodes, tuesday("00:00", "01:00"));
      const onlyFirst: typeof select = async (pods) =>
        (await select(pods)).map((entry, index) => (index === 0 ? entry : {}));
      await nodes.run({ select: onlyFirst });
      nodes.now += DAY;
      assert.deepEqual(await restartIn(nodes, tuesday("02:00", "03:00")), []);
      await restartIn(nodes, tuesday("00:00", "01:00"));
      assert.deepEqual(nodes.stopped.toSorted(), ["kafka-0", "kafka-1", "kafka-2"]);
    });

    it("ignores a pod that was drained in a window before any run could find the restart due", async () => {
      const nodes = withLifetime(3);
      const window: Maintenance = { timeZone: "UTC", windows: [{ days: ["Mon"], from: "23:50", to: "00:30" }] };
      const { select } = new StaleCertificateSelector(nodes.api, sets, TIMING);
      const drainFirst: typeof select = async (pods) =>
        (await select(pods)).map((entry, index) => (index === 0 ? entry : {}));
      assert.equal((await nodes.run({ select: drainFirst })).restarted.length, 1);
      nodes.now += 50 * MINUTE;
      assert.deepEqual(await restartIn(nodes, window), []);
    });

    it("does not wait if the window would come too close to the expiry of the old certificate", async () => {
      const nodes = withLifetime(9);
      nodes.now += 60 * MINUTE;
      assert.equal((await restartIn(nodes, tuesday("00:00", "00:30"))).length, 3);
    });
  });

  it("begins with a node that is not Ready, because its certificate may be the cause", async () => {
    const { restarted } = await restart(renewed().break("kafka-0", "lagging"));
    assert.deepEqual(restarted, ["kafka-0", "kafka-2", "kafka-1"]);
  });

  it("waits while a Certificate is missing, is not Ready or has no start time", async () => {
    for (const [status, reason] of [
      [undefined, "does not exist"],
      [{ conditions: ready("False", "it has expired") }, "is not Ready: it has expired"],
      [{ conditions: ready() }, "has no start time"],
    ] as const) {
      const nodes = Object.assign(new SimulatedNodes(), { certificate: status });
      assert.equal((await restart(nodes, 3)).problems.at(-1), `certificate kafka-certificate ${reason}`);
    }
  });

  it("fails at its deadline, and reports the remaining nodes and the reason", async () => {
    const nodes = renewed().break("kafka-1", "crashing");
    const { code, lines } = await report(nodes);
    assert.deepEqual([code, nodes.stopped], [1, []]);
    assert.ok(lines.includes("x kafka-0 is not using the newest kafka-certificate"));
    assert.match(
      lines.at(-1) ?? "",
      /^failed: 0 of 3 nodes restarted; the time limit has passed; kafka-1 keeps crashing/,
    );
  });

  it("never restarts a node twice in one run, even if the node still appears outdated", async () => {
    const nodes = renewed();
    const { select } = new StaleCertificateSelector(nodes.api, sets, TIMING);
    const status = old.status ?? {};
    const withLateClocks: typeof select = (pods) =>
      select(pods.map((found) => ({ ...found, pod: found.pod && { ...found.pod, status } })));
    await assert.rejects(nodes.run({ select: withLateClocks }), /kafka-2 was restarted but still appears older/);
    assert.deepEqual(nodes.stopped, ["kafka-2"]);
  });
});
