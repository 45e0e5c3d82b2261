/** Tests which Jobs a deployment ends before it takes over the Lease. */
import assert from "node:assert/strict";
import { endOlderJobs } from "../../../../components/rollout/job/olderJobs.ts";
import { RENDERED_ROLLOUT_LABEL } from "../../../../components/rollout/names.ts";
import { listWorkloads } from "../../../../components/shared/objects.ts";
import type { ApiObjectRef, ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";
import { LeaseLostError } from "../../../../components/shared/runtime/lease.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { testRetryOptions } from "../../../support/agent/replicaCommands.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const [EARLIER, NOW, LATER] = ["2026-12-01T09:00:00Z", "2026-12-01T10:00:00Z", "2026-12-01T11:00:00Z"];

interface JobFields {
  readonly created?: string;
  readonly condition?: string;
  readonly labels?: object;
  readonly env?: readonly object[];
  readonly template?: unknown;
}

/** @param args the agent's arguments, of which the first is also the name of the Job */
function job(args: string, { created = EARLIER, condition, labels, env, template }: JobFields = {}) {
  const [name = "", ...others] = args.split(" ");
  const containers = [{ command: ["node", "/opt/agent/agent.mjs", name, ...others], env }];
  return {
    metadata: { name, uid: `uid-${name}`, creationTimestamp: created, labels },
    spec: { template: template ?? { spec: { containers } } },
    status: { conditions: condition ? [{ type: condition, status: "True" }] : [] },
  };
}
const SELF = job("restart-outdated {}", { created: NOW });

/** @param pods how many pods of the ended Jobs each request finds. The list is emptied. */
async function endedAmong(jobs: readonly object[], pods: number[] = []): Promise<string[]> {
  const ended: string[] = [];
  const send = (method: string, { plural, name = "" }: ApiObjectRef, body?: unknown) => {
    if (method === "DELETE") {
      assert.deepEqual(body, { propagationPolicy: "Background", preconditions: { uid: `uid-${name}` } });
      ended.push(name);
    }
    const items = plural === "jobs" ? jobs : Array.from({ length: pods.shift() ?? 0 });
    return Promise.resolve({ code: 200, body: { items } });
  };
  await endOlderJobs({ namespace: "kafka", send } as ApiServerClient, SELF.metadata, testRetryOptions());
  return ended;
}

describe("the Jobs of earlier deployments", () => {
  const WITH_FLAGS = {
    ended: [
      "preflight --cluster-id $(CLUSTER_ID) --replicas 3",
      "settle --replicas 3 --throttle 50Mi",
      "reconcile --cluster-id $(CLUSTER_ID) --copies 3",
      "renew --set=kafka:3=kafka-certificate",
    ],
    kept: ["reconcile --cluster-id $(CLUSTER_ID)", "grow --claim=data-kafka-0=100Gi", "verify --spec spec.json"],
  };
  const WITH_JSON = {
    ended: [
      'preflight {"replicas":3}',
      'repair {"sets":[]}',
      'settle {"replicas":3}',
      'reconcile {"topics":"/topics","replication":{"internal":3}}',
      'balance {"action":"scheduled"}',
      'new-volumes {"action":"replace"}',
      'renew {"sets":[]}',
    ],
    kept: [
      'reconcile {"topics":"/topics"}',
      'grow {"claims":[]}',
      "backup --reason change",
      "restore --topics /topics",
    ],
  };
  for (const [releases, { ended, kept }] of [
    ["dfaa90f, 740816e and 12e4443", WITH_FLAGS],
    ["7152b08 and 68ae1e10", WITH_JSON],
  ] as const)
    it(`are ended if they move replicas or stop pods, as created by ${releases}`, async () => {
      for (const args of ended) assert.deepEqual(await endedAmong([SELF, job(args)]), args.split(" ", 1));
      for (const args of kept) assert.deepEqual(await endedAmong([SELF, job(args)]), [], args);
    });

  it("are ended if they are the preflight, restart or settle Jobs of this release", async () => {
    const specs = componentSpecsForSettings(loadTestSettings({ controllers: { mode: "dedicated" } }).settings);
    const jobs = listWorkloads(specs, "Job").map(({ name, template }) => job(name.slice(0, -9), { template }));
    assert.deepEqual(await endedAmong([SELF, ...jobs]), [
      "kafka-preflight",
      "kafka-restart-controllers",
      "kafka-restart-brokers",
      "kafka-settle",
    ]);
  });

  it("are kept if they have finished, yield to the Lease, or do not run the agent", async () => {
    const jobs = [
      ...["Complete", "Failed", "SuccessCriteriaMet", "FailureTarget"].map((condition) => job("settle", { condition })),
      job("balance {}", { env: [{ name: "JOB_NAME" }] }),
      job("own", { template: { spec: { containers: [{ command: ["node", "/own.mjs", "settle"] }, {}] } } }),
    ];
    assert.deepEqual(await endedAmong([SELF, ...jobs]), []);
  });

  it("are deleted even after they have finished if they were rendered, so that their manifests can run again", async () => {
    const labels = { [RENDERED_ROLLOUT_LABEL]: "true" };
    const finished = job("settle", { condition: "Complete", labels });
    assert.deepEqual(await endedAmong([job("restart-outdated", { created: NOW, labels }), finished]), ["settle"]);
    assert.deepEqual(await endedAmong([SELF, finished]), []);
  });

  it("are waited for until their pods have exited", async () => {
    const pods = [1, 0];
    await endedAmong([SELF, job("settle")], pods);
    assert.deepEqual(pods, []);
  });

  it("stop by themselves if they have been deleted, or if a newer deployment has begun", async () => {
    await assert.rejects(endedAmong([job("settle")]), LeaseLostError);
    const newer = job("preflight", { created: LATER, condition: "Complete" });
    await assert.rejects(endedAmong([SELF, newer]), /Job preflight belongs to a newer deployment/);
  });
});
