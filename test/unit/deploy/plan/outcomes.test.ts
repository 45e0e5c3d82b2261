import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { JOB_PROBLEM_ANNOTATION } from "../../../../components/shared/jobs/problemAnnotation.ts";
import type { Step } from "../../../../deploy/engine/results.ts";
import type { DeployOptions } from "../../../../deploy/engine/runOperation.ts";
import { type FailedDeployment, findPlannedOutcomes } from "../../../../deploy/plan/outcomes/find.ts";
import { formatPlannedOutcomes } from "../../../../deploy/plan/outcomes/format.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import type { Loss, PlatformPlan } from "../../../../stacks/plan/types.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const step = (op: Step["op"], name: string, type = "kubernetes:batch/v1:Job"): Step => ({
  ...{ op, name, type, urn: `urn::${name}`, objectName: `${name}-1`, namespace: "kafka" },
  ...{ diff: [], replaceKeys: [] },
});
const loss = (causedBy: Loss["causedBy"]): Loss => ({ line: causedBy, causedBy, isApproval: false });
const PLAN = {
  revocations: [{ user: "app", line: "revocation" }],
  losses: [loss("reconcile"), loss("restart"), loss("backup")],
} as Partial<PlatformPlan> as PlatformPlan;
const [RECONCILE, RESTART] = [step("create-replacement", "topics-reconcile"), step("create", "brokers-restart")];
const SCHEDULE = step("update", "backup-schedule", "kubernetes:batch/v1:CronJob");
const BACKUP = step("create-replacement", "backup-ahead-job");

const find = (input: Partial<FailedDeployment>, options: DeployOptions = {}) =>
  findPlannedOutcomes(
    { stack: "shop", plans: [PLAN], started: [], finished: [], plannedSteps: [], settings: undefined, ...input },
    options,
  );
const outcomes = async (...args: Parameters<typeof find>) => (await find(...args)).map(({ outcome }) => outcome);
const ran = (...steps: Step[]) => ({ started: steps, finished: steps });

describe("the outcomes of a failed deployment", function () {
  this.timeout(60_000);

  it("marks each effect by the step that carries it out", async () => {
    assert.deepEqual(await outcomes({}), ["not done", "not done", "not done", "not done"]);
    assert.deepEqual(await outcomes(ran(RECONCILE)), ["done", "done", "not done", "not done"]);
    assert.deepEqual(await outcomes(ran(RESTART)), ["not done", "not done", "done", "not done"]);
    assert.deepEqual(await outcomes(ran(BACKUP, SCHEDULE)), ["not done", "not done", "not done", "done"]);
    assert.deepEqual(await outcomes({ started: [RECONCILE, RESTART, BACKUP] }), Array(4).fill("unknown"));
  });

  it("looks for resources that the components really have", () => {
    const settings = uncheckedSettings({
      backup: { enabled: true, bucket: "backups", region: "eu-west-1", secret: "keys" },
    });
    const names = componentSpecsForSettings(settings).flatMap(({ id, objects }) =>
      objects.map((object) => `${id}-${object.id}`),
    );
    for (const name of [...[RECONCILE, RESTART, SCHEDULE, BACKUP].map((each) => each.name), "brokers-nodes"])
      assert.ok(names.includes(name), name);
  });

  it("does not count the deletion of the old Job", async () => {
    const [first] = await outcomes(ran(step("delete-replaced", RECONCILE.name), step("replace", RECONCILE.name)));
    assert.equal(first, "not done");
  });

  it("keeps the steps of named platforms apart", async () => {
    const plans = ["eu", "west-eu", undefined].map((name) => ({ ...PLAN, losses: [], ...(name && { name }) }));
    const found = await find({ plans, ...ran(step("create", "west-eu-topics-reconcile")) });
    assert.deepEqual(
      found.map(({ platform, outcome }) => [platform, outcome]),
      [
        ["eu", "not done"],
        ["west-eu", "done"],
        [undefined, "not done"],
      ],
    );
  });

  it("counts a resource that an earlier attempt has brought up to date", async () => {
    assert.deepEqual(await outcomes({ plannedSteps: [RECONCILE, SCHEDULE] }), [
      "not done",
      "not done",
      "done",
      "not done",
    ]);
  });

  it("warns that a broker would start with the new setting before the restart Job has run", async () => {
    const [, , restart] = await find(ran(step("update", "brokers-nodes", "kubernetes:apps/v1:StatefulSet")));
    assert.equal(restart?.outcome, "not done");
    assert.match(restart.note ?? "", /starts with the new setting/);
  });

  it("marks a replaced resource that holds data by its deletion", async () => {
    const claim = (op: Step["op"]) => step(op, "data", "kubernetes:core/v1:PersistentVolumeClaim");
    const input = {
      plans: [],
      plannedSteps: [claim("create-replacement"), claim("replace"), claim("delete-replaced")],
    };
    assert.deepEqual(await find({ ...input, ...ran(claim("create-replacement"), claim("replace")) }), [
      {
        kind: "loss",
        line: "replace PersistentVolumeClaim data-1: the data on the volume is deleted",
        outcome: "not done",
      },
    ]);
    assert.deepEqual(await outcomes({ ...input, started: [claim("delete-replaced")] }), ["unknown"]);
    assert.deepEqual(await outcomes({ ...input, ...ran(claim("delete-replaced")) }), ["done"]);
    assert.deepEqual(await outcomes({ plans: [], ...ran(claim("delete")) }), ["done"]);
    assert.deepEqual(await outcomes({ plans: [], ...ran({ ...claim("delete"), retained: true }) }), ["not done"]);
  });

  it("prints revocations first, and each note once", () => {
    assert.deepEqual(formatPlannedOutcomes([]), []);
    assert.deepEqual(
      formatPlannedOutcomes([
        { kind: "loss", line: "a", outcome: "unknown", note: "Read the log." },
        { kind: "loss", line: "b", outcome: "done" },
        { kind: "loss", line: "c", outcome: "unknown", note: "Read the log." },
        { kind: "revocation", line: "d", outcome: "not done", platform: "eu" },
      ]),
      [
        "Planned revocations of access:",
        "  not done: d (platform eu)",
        "Planned losses of data:",
        "  unknown:  a",
        "  unknown:  c",
        "    Read the log.",
        "  done:     b",
      ],
    );
  });

  describe("with a cluster", () => {
    const applied = flattenAppliedSettings(uncheckedSettings({ preset: "none", namespace: { name: "kafka" } }));
    const settings = { previous: { applied }, next: applied };
    let folder: string;
    let apiServer: Server;
    let options: DeployOptions;
    let requests: number;
    let job: object | undefined;

    beforeEach(async () => {
      [requests, job] = [0, undefined];
      // This API server answers only requests for the backup's Job.
      apiServer = createServer((request, response) => {
        requests += 1;
        if (job && request.url?.includes(`/namespaces/kafka/jobs/${BACKUP.objectName}`))
          response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(job));
      });
      await once(apiServer.listen(0, "127.0.0.1"), "listening");
      const server = `http://127.0.0.1:${(apiServer.address() as AddressInfo).port}`;
      folder = mkdtempSync(join(tmpdir(), "outcomes-"));
      const [configFile, kubeconfig] = [join(folder, "Pulumi.shop.yaml"), join(folder, "kubeconfig")];
      const config = {
        "kafka-platform:preset": "none",
        "kafka-platform:environment": "dev",
        "kafka-platform:namespace": { name: "kafka" },
      };
      writeFileSync(configFile, JSON.stringify({ config }));
      writeFileSync(
        kubeconfig,
        JSON.stringify({
          clusters: [{ name: "test", cluster: { server, "insecure-skip-tls-verify": true } }],
          users: [{ name: "test", user: {} }],
          contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
          "current-context": "test",
        }),
      );
      options = { configFile, env: { KUBECONFIG: kubeconfig } };
    });
    afterEach(() => {
      apiServer.closeAllConnections();
      apiServer.close();
      rmSync(folder, { recursive: true, force: true });
    });

    it("gives up in time if the cluster does not answer, and says how to find out", async () => {
      const [first] = await find({ settings, started: [RECONCILE] }, { ...options, lookupSeconds: 0.3 });
      assert.equal(first?.outcome, "unknown");
      assert.match(
        first.note ?? "",
        /`kubectl logs job\/topics-reconcile-1 --namespace kafka`.* could not be checked\. .*within/,
      );
      const [unstarted] = await find({ settings }, { ...options, lookupSeconds: 0.3 });
      assert.deepEqual(unstarted, { kind: "revocation", line: "revocation", outcome: "not done" });
    });

    it("sends no request after a stop, with lookups switched off, or if the Job has succeeded", async () => {
      const input = { settings, started: [RECONCILE] };
      const [stopped] = await find(input, { ...options, signal: AbortSignal.abort() });
      assert.match(stopped?.note ?? "", /may still be running/);
      const [unchecked] = await find(input, { ...options, lookupSeconds: 0 });
      assert.match(unchecked?.note ?? "", /switched off/);
      await find({ settings, ...ran(RECONCILE) }, options);
      assert.equal(requests, 0);
    });

    it("counts the backup before the change, unless it reported a problem", async () => {
      const input = { settings, plans: [{ ...PLAN, revocations: [], losses: [loss("backup")] }], ...ran(BACKUP) };
      job = { metadata: {} };
      assert.deepEqual(await outcomes(input, options), ["done"]);
      job = { metadata: { annotations: { [JOB_PROBLEM_ANNOTATION]: "no such bucket" } } };
      assert.deepEqual(await outcomes(input, options), ["unknown"]);
    });
  });
});
