/** Tests the released loop that restarts nodes after a certificate renewal, and its requests to the API server. */
import assert from "node:assert/strict";
import { createNodePodClient, type NodePodClient } from "../../../compat/adapters/certificateRestarts/kubernetes.ts";
import { nextCertificateRestartStep } from "../../../compat/adapters/certificateRestarts/nextStep.ts";
import { restartForNewCertificates } from "../../../compat/adapters/certificateRestarts/renew.ts";
import type { CertificateRestartReport } from "../../../components/rollout/job/renewals/command.ts";
import {
  type CertificateRestartTiming,
  type CertManagerCertificate,
  findStaleCertificates,
  type NodeSetCertificateState,
  type PodWithStartTime,
} from "../../../components/rollout/job/renewals/nodes.ts";
import { createInClusterApiClient } from "../../../components/shared/runtime/apiServer.ts";
import { createReporter } from "../../../components/shared/runtime/reporter.ts";
import { startTlsApi, type TlsApi, type TlsApiRequest } from "../../support/fakes/tlsApiServer.ts";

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
const pod = (started: number, { uid = "u1", isReady = true, stops = false } = {}): PodWithStartTime => ({
  metadata: { uid, ...(stops ? { deletionTimestamp: at(started) } : {}) },
  status: {
    conditions: ready(isReady ? "True" : "False"),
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
const step = (sets: readonly NodeSetCertificateState[], now = DUE, restarted: readonly string[] = []) => {
  const next = nextCertificateRestartStep(findStaleCertificates(sets, TIMING), now, new Set(restarted));
  return next.kind === "restart"
    ? `restart ${next.node.name}`
    : next.kind === "done"
      ? "done"
      : `${next.kind}: ${next.why}`;
};

describe("the released nextStep for a renewed certificate", () => {
  it("picks the highest ordinal that is due in the first StatefulSet with such a node", () => {
    const controllers = set("kafka-controller", [old, old, pod(DUE)]);
    const brokers = set("kafka", [old, old]);
    assert.equal(step([controllers, brokers]), "restart kafka-controller-1");
    assert.equal(step([set("kafka-controller", [pod(DUE)]), brokers]), "restart kafka-1");
    const later = certificate({ notBefore: at(RENEWED + DAY) });
    assert.equal(step([set("kafka-controller", [old], later), brokers]), "restart kafka-1");
  });

  it("waits while another node of any StatefulSet is not Ready, stopping or missing", () => {
    for (const [away, why] of [
      [pod(DUE, { isReady: false }), "wait: kafka-controller-1 is not Ready"],
      [pod(DUE, { stops: true }), "wait: kafka-controller-1 is stopping"],
      [undefined, "wait: kafka-controller-1 does not exist"],
    ] as const) {
      assert.equal(step([set("kafka-controller", [pod(DUE), away]), set("kafka", [old, old])]), why);
    }
    const both = [pod(LONG_AGO, { isReady: false }), pod(LONG_AGO, { isReady: false })];
    assert.equal(step([set("kafka", both)]), "wait: kafka-1 is not Ready; kafka-0 is not Ready");
  });

  it("picks the node that is not Ready, because its certificate may be the cause", () => {
    assert.equal(step([set("kafka", [pod(LONG_AGO, { isReady: false }), old])]), "restart kafka-0");
    assert.equal(step([set("kafka", [pod(LONG_AGO, { stops: true }), old])]), "wait: kafka-0 is stopping");
  });

  it("is skipped if no node is due, and then waits only for nodes that this run has restarted", () => {
    const sets = [set("kafka", [pod(DUE, { isReady: false }), pod(DUE)])];
    assert.equal(step(sets), "done");
    assert.equal(step(sets, DUE, ["kafka-0"]), "wait: kafka-0 is not Ready");
    assert.equal(step([set("kafka", [undefined])], DUE, ["kafka-0"]), "wait: kafka-0 does not exist");
  });

  it("waits while a Certificate is missing, is not Ready or has no start time", () => {
    const sets = (found: CertManagerCertificate | undefined) => [
      { ...set("kafka-controller", [old]), certificate: { name: "c", found } },
      set("kafka", [old]),
    ];
    assert.equal(step(sets(undefined)), "wait: certificate c does not exist");
    assert.equal(step(sets({})), "wait: certificate c is not Ready");
    const expired = certificate({ conditions: ready("False", "it has expired") });
    assert.equal(step(sets(expired)), "wait: certificate c is not Ready: it has expired");
    const unstarted: CertManagerCertificate = { status: { revision: 2, conditions: ready() } };
    assert.equal(step(sets(unstarted)), "wait: certificate c has no start time");
  });

  it("waits for an evicted pod even if that pod still appears Ready", () => {
    const found = findStaleCertificates([set("kafka", [old, pod(LONG_AGO, { uid: "u2" })])], TIMING, new Set(["u2"]));
    assert.deepEqual(nextCertificateRestartStep(found, DUE, new Set(["kafka-1"])), {
      kind: "wait",
      why: "kafka-1 is stopping",
    });
  });

  it("is abandoned if a restarted node still appears outdated, to avoid an endless loop", () => {
    const why =
      "stuck: kafka-0 was restarted but still appears older than its certificate; check that the clocks are synchronised";
    assert.equal(step([set("kafka", [old, old])], DUE, ["kafka-0"]), why);
  });
});

describe("the released renew function", () => {
  const SETS = [
    { name: "kafka-controller", replicas: 1, certificate: "kafka-controller-certificate" },
    { name: "kafka", replicas: 2, certificate: "kafka-certificate" },
  ];
  let api: TlsApi;
  let asked: TlsApiRequest[];
  let respond: (asked: TlsApiRequest) => { status: number; body: unknown };
  before(async () => {
    api = await startTlsApi((one) => {
      asked.push(one);
      return respond(one);
    });
  });
  after(() => api.stop());
  beforeEach(() => {
    asked = [];
  });

  /**
   * Fakes a cluster in which an evicted pod is gone at the second poll, is back but not Ready at the third, and is
   * Ready at the fourth.
   */
  function cluster(
    pods: Record<string, PodWithStartTime>,
    issued = certificate({ notBefore: at(Date.now() - 20 * DAY) }),
  ) {
    const looks = new Map<string, number>();
    const evicted: string[] = [];
    let refusals: { status: number; body: unknown }[] = [];
    respond = ({ method, url, body }) => {
      if (url.startsWith("/apis/cert-manager.io/v1/namespaces/kafka/certificates/"))
        return { status: 200, body: issued };
      const [, name = "", eviction] = /^\/api\/v1\/namespaces\/kafka\/pods\/([^/]+)(\/eviction)?$/.exec(url) ?? [];
      const found = pods[name];
      if (!found) return { status: 404, body: { message: `pods "${name}" not found` } };
      if (eviction !== undefined && method === "POST") {
        const [refusal, ...more] = refusals;
        refusals = more;
        if (refusal) return refusal;
        const { kind, metadata, deleteOptions } = JSON.parse(body) as Record<string, unknown>;
        assert.deepEqual([kind, metadata], ["Eviction", { name, namespace: "kafka" }]);
        assert.deepEqual(deleteOptions, { preconditions: { uid: found.metadata?.uid } });
        evicted.push(name);
        looks.set(name, 0);
        return { status: 201, body: { kind: "Status", status: "Success" } };
      }
      const look = looks.get(name);
      if (look === undefined) return { status: 200, body: found };
      looks.set(name, look + 1);
      // At the first poll, the pod looks as if it had not been evicted.
      if (look === 0) return { status: 200, body: found };
      if (look === 1) return { status: 404, body: { message: "gone" } };
      if (look === 3) looks.delete(name);
      pods[name] = pod(Date.now(), { uid: `${name} anew`, isReady: look === 3 });
      return { status: 200, body: pods[name] };
    };
    return { evicted, refuse: (...all: typeof refusals) => (refusals = all) };
  }
  async function run(
    milliseconds = 8_000,
    timing: CertificateRestartTiming = TIMING,
    nodes: NodePodClient = createNodePodClient(createInClusterApiClient(api.env, api.access)),
  ) {
    let [stdout, stderr] = ["", ""];
    const out = createReporter(true, {
      out: { write: (text: string) => (stdout += text) },
      err: { write: (text: string) => (stderr += text) },
    });
    const code = await restartForNewCertificates(
      nodes,
      SETS,
      { ...timing, deadline: Date.now() + milliseconds, period: 5 },
      out,
    );
    return { code, text: stderr, report: JSON.parse(stdout) as CertificateRestartReport };
  }
  const three = (started: number) =>
    Object.fromEntries(["kafka-controller-0", "kafka-0", "kafka-1"].map((uid) => [uid, pod(started, { uid })]));

  it("restarts the due nodes one at a time, logs why, and has nothing to do on a second run", async () => {
    const { evicted } = cluster(three(Date.now() - 60 * DAY));
    const { code, text, report } = await run();
    assert.equal(code, 0, text);
    assert.deepEqual(evicted, ["kafka-controller-0", "kafka-1", "kafka-0"]);
    assert.deepEqual(report, { outcome: "restarted", restarted: evicted, older: [] });
    assert.match(
      text,
      /^~ restart kafka-1 {2}kafka-certificate was renewed, and the server has been running since 20\S+Z$/m,
    );
    assert.match(text, /kafka-1 is stopping\n.*kafka-1 does not exist\n.*kafka-1 is not Ready\n {2}kafka-1 is Ready/);
    assert.match(text, /3 nodes of 3 restarted: all 3 have their newest certificate\n$/);
    const again = await run();
    assert.deepEqual([again.code, again.report.outcome], [0, "unchanged"]);
    assert.equal(again.text, "nothing to restart: all 3 have their newest certificate\n");
    assert.equal(evicted.length, 3);
  });

  it("only reads the Certificates and the pods, and evicts the pods, if restarts are due", async () => {
    cluster(three(Date.now() - 60 * DAY));
    assert.equal((await run()).code, 0);
    const pods = ["kafka-0", "kafka-1", "kafka-controller-0"].map((name) => `/api/v1/namespaces/kafka/pods/${name}`);
    assert.deepEqual(
      new Set(asked.map(({ method, url }) => `${method} ${url}`)),
      new Set([
        ...SETS.map((one) => `GET /apis/cert-manager.io/v1/namespaces/kafka/certificates/${one.certificate}`),
        ...pods.flatMap((url) => [`GET ${url}`, `POST ${url}/eviction`]),
      ]),
    );
  });

  it("only reads the Certificates and the pods if no restart is due", async () => {
    const renewed = Date.now() - DAY;
    cluster(three(renewed - DAY), certificate({ notBefore: at(renewed) }));
    const { code, text, report } = await run();
    assert.deepEqual([code, report.older.length], [0, 3]);
    const due = at(renewed + TIMING.grace).replace(/\.\d+Z/, "Z");
    assert.equal(text, `nothing to restart: 3 of 3 use an older certificate; restarts are due from ${due}\n`);
    const names = ["kafka-0", "kafka-1", "kafka-controller-0"].map((name) => `/api/v1/namespaces/kafka/pods/${name}`);
    const certificates = ["kafka-certificate", "kafka-controller-certificate"].map(
      (name) => `/apis/cert-manager.io/v1/namespaces/kafka/certificates/${name}`,
    );
    assert.deepEqual(asked.map(({ method, url }) => `${method} ${url}`).sort(), [
      ...names.map((url) => `GET ${url}`),
      ...certificates.map((url) => `GET ${url}`),
    ]);
  });

  it("retries an eviction after a disruption budget refusal, a replaced pod or an API server error", async () => {
    const { evicted, refuse } = cluster(three(Date.now() - 60 * DAY));
    const budget = "Cannot evict pod as it would violate the pod's disruption budget.";
    refuse(
      { status: 429, body: { message: budget } },
      { status: 409, body: { message: "Precondition failed: UID" } },
      { status: 500, body: { message: "etcdserver: leader changed" } },
      { status: 404, body: { message: "not found" } },
    );
    const { code, text } = await run();
    assert.deepEqual([code, evicted.length], [0, 3], text);
    assert.ok(text.includes(`waiting: pod kafka-controller-0: the API server answered 429 ${budget}\n`), text);
    for (const why of ["Precondition failed: UID", "leader changed", "has already been deleted"])
      assert.ok(text.includes(why), why);
  });

  it("fails at its deadline, and reports the remaining nodes and the reason", async () => {
    const { evicted } = cluster({ ...three(Date.now() - 60 * DAY), "kafka-1": pod(Date.now(), { isReady: false }) });
    const { code, text, report } = await run(60);
    assert.deepEqual([code, evicted], [1, []]);
    assert.deepEqual(report.older, ["kafka-controller-0", "kafka-0"]);
    assert.match(text, /^x kafka-0 is not using the newest kafka-certificate$/m);
    assert.match(text, /^failed: 0 of 3 nodes restarted; timed out: kafka-1 is not Ready\n$/m);
    assert.equal(text.match(/waiting: /g)?.length, 1, "said once");
  });

  it("fails at once with the API server's message if it lacks a permission", async () => {
    const { refuse } = cluster(three(Date.now() - 60 * DAY));
    refuse({ status: 403, body: { message: "pods/eviction is forbidden" } });
    await assert.rejects(
      run(),
      /^Error: pod kafka-controller-0: the API server answered 403 pods\/eviction is forbidden$/,
    );
  });

  it("never restarts a node twice in one run, even if the node still appears outdated", async () => {
    const pods = three(Date.now() - 60 * DAY);
    cluster(pods);
    const nodes = createNodePodClient(createInClusterApiClient(api.env, api.access));
    const behind: NodePodClient = {
      ...nodes,
      look: async (sets) => {
        const found = await nodes.look(sets);
        return found.map(({ certificate: of, nodes: all }) => ({
          certificate: of,
          nodes: all.map(({ name, pod: one }) => ({
            name,
            pod: one && { ...pod(LONG_AGO), metadata: one.metadata ?? {} },
          })),
        }));
      },
    };
    const { code, text, report } = await run(8_000, TIMING, behind);
    assert.deepEqual([code, report.restarted], [1, ["kafka-controller-0"]]);
    assert.match(text, /^failed: 1 of 3 nodes restarted; kafka-controller-0 was restarted but still appears older/m);
  });
});
