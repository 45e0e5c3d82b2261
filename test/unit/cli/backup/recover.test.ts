import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { assertKeepsRestoredData, recoverPlatform } from "../../../../cli/backup/recover.ts";
import { PREVIOUS_CLUSTER_SUFFIX } from "../../../../components/backup/job/metadata/format.ts";
import { platformLabels } from "../../../../components/shared/labels.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { planOfChange, previewOf } from "../../../support/plans.ts";

const [OF_BEFORE, NEWER] = ["2024-01-31T02-17-04Z-3f9a", "2999-01-01T00-00-00Z-0001"];
const KEYS = { AWS_ACCESS_KEY_ID: "id", AWS_SECRET_ACCESS_KEY: "key" };
const SETTINGS = {
  preset: "none",
  topics: { items: { orders: {}, clicks: {} } },
  connect: { enabled: true },
  backup: { enabled: true, endpoint: "http://s3:7070", bucket: "ours", secret: "keys", topics: ["orders", "clicks"] },
};

const recordsOf = (topic: string) => `restore-records --topic ${topic} --to ${topic} --backup ${OF_BEFORE} --yes`;

describe("a deployment after the restore of a recovery", () => {
  it("is stopped if the stack file has been edited so that it deletes restored records", () => {
    const orders = (retention: string) => ({ topics: { items: { orders: { retention } } } });
    assertKeepsRestoredData(previewOf(planOfChange(orders("7d"), orders("30d"))));
    assert.throws(() => {
      assertKeepsRestoredData(previewOf(planOfChange(orders("7d"), orders("1d"))));
    }, /would delete data:\n {2}orders: retention\.ms 7d → 1d/);
  });
});

describe("R-BKP-05 backup -- recover", () => {
  let folder: string;
  let api: FakeJobs;
  /** The components that each deployment left out. */
  let ups: (readonly string[])[];
  let refuses: (call: number) => boolean;

  const attempt = async (
    options: { readonly yes?: boolean; readonly env?: NodeJS.ProcessEnv; readonly backup?: string } = {},
    more = {},
  ) => {
    const config = Object.entries({ ...SETTINGS, ...more }).map(([key, value]) => [`kafka-platform:${key}`, value]);
    const configFile = join(folder, "Pulumi.lost.yaml");
    writeFileSync(configFile, stringify({ config: Object.fromEntries(config) as object }));
    const said: string[] = [];
    const up = (without: readonly string[]) => {
      ups.push(without);
      return refuses(ups.length) ? Promise.reject(new Error("no node has room")) : Promise.resolve();
    };
    const say = (text: string) => said.push(text);
    const engine = { configFile, env: { KUBECONFIG: api.kubeconfig } };
    await recoverPlatform("lost", engine, { yes: true, env: KEYS, ...options, say, up });
    return said.join("\n");
  };
  /** Returns the agent commands that the Jobs ran, except for `backup-list`. */
  const roles = () =>
    api.jobs
      .map(({ spec }) => spec.template.spec.containers[0]?.command.slice(2).join(" ") ?? "")
      .filter((one) => !one.startsWith("backup-list"));

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "recover-"));
    api = await startFakeJobs();
    for (const role of ["backup", "restore"])
      api.scheduled.push({ containers: [{ name: role, command: ["node", "agent.mjs", role] }] });
    api.log = [NEWER, OF_BEFORE].map((id) => `${id}  by schedule: 2 topics`).join("\n");
    ups = [];
    refuses = () => false;
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });

  it("prints its steps and changes nothing without --yes", async () => {
    const said = await attempt({ yes: false });
    assert.match(said, /^\+ up without connect$[^]*^\+ restore records of clicks$\n^\+ up$/m);
    assert.match(said, new RegExp(`^plan: ${said.match(/^\+ /gm)?.length} steps;`, "m"));
    assert.deepEqual([ups, api.jobs, api.secrets.size, api.configMaps.size], [[], [], 0, 0]);
  });

  it("restores the lost cluster's newest backup, then the records, and starts Connect last", async () => {
    assert.match(await attempt(), /recovered in \d+ s: applications can start/);
    assert.deepEqual(ups, [["connect"], []]);
    assert.deepEqual(roles(), [`restore ${OF_BEFORE} --yes`, recordsOf("orders"), recordsOf("clicks")]);
    assert.deepEqual(api.secrets.get("keys"), KEYS);
    assert.equal(api.configMaps.size, 0);
  });

  it("labels the namespace as the platform's own, so that the deployment does not warn about adopting it", async () => {
    await attempt();
    await attempt({}, { namespace: { create: false } });
    assert.deepEqual(
      api.namespaces.map(({ metadata }) => metadata.labels ?? {}),
      [{ "app.kubernetes.io/part-of": "kafka-platform" }, {}],
    );
  });

  it("resumes after the last completed step, even though brokers exist by then", async () => {
    refuses = (call) => call === 2;
    await assert.rejects(attempt(), /no node has room/);
    assert.ok(api.configMaps.has("kafka-paused"));
    const before = roles().length;
    api.objects.set("statefulsets", [{ metadata: { name: "kafka" } }]);
    refuses = () => false;
    assert.match(await attempt({ env: {} }), /done: restore records of clicks/);
    assert.deepEqual([ups.length, roles().length], [3, before]);
    assert.equal(api.configMaps.size, 0);
  });

  it("rejects a cluster that already has brokers or broker volumes", async () => {
    api.objects.set("statefulsets", [{ metadata: { name: "kafka" } }]);
    await assert.rejects(attempt(), /already has brokers\. .* npx kafka-platform backup restore \S+$/);
    api.objects.clear();
    api.objects.set("persistentvolumeclaims", [{ metadata: { name: "data-kafka-0" } }]);
    await assert.rejects(attempt(), /still has the brokers' volumes/);
    assert.deepEqual(ups, []);
  });

  it("advises a restore for the stack's own pools, but not for another stack's brokers", async () => {
    const runs = (name: string, environment: string) => {
      const labels = platformLabels("kafka", { system: "none", environment });
      api.objects.set("statefulsets", [{ metadata: { name, labels } }]);
    };
    const own = { environment: "dev", controllers: { mode: "dedicated" } };
    runs("other", "dev");
    await assert.rejects(attempt({}, own), /another stack \(StatefulSet other\)(?!.*backup restore)/);
    runs("kafka", "prod");
    await assert.rejects(attempt({}, own), /another stack \(StatefulSet kafka\)(?!.*backup restore)/);
    runs("kafka-a", "dev");
    const kafka = { pools: { a: { firstId: 10, replicas: 3 } } };
    await assert.rejects(attempt({}, { ...own, kafka }), /backup restore/);
    assert.deepEqual(ups, []);
  });

  it("reports missing or unusable credentials and settings before it changes anything", async () => {
    await assert.rejects(attempt({ env: {} }), /set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the environment/);
    await assert.rejects(attempt({ env: { ...KEYS, AWS_SESSION_TOKEN: "t" } }), /AWS_SESSION_TOKEN is set/);
    await assert.rejects(attempt({}, { backup: { enabled: false } }), /backup\.enabled is false/);
    await assert.rejects(attempt({}, { backup: { enabled: true } }), /Set backup\.region/);
    assert.deepEqual([ups, api.configMaps.size], [[], 0]);
  });

  it("asks for --backup if an empty cluster was deployed and backed up after the loss", async () => {
    const empty = "2024-02-02T02-17-04Z-0002";
    api.log = [
      `${NEWER}  by schedule: 2 topics`,
      `${empty}  by schedule: 2 topics${PREVIOUS_CLUSTER_SUFFIX}`,
      `${OF_BEFORE}  by schedule: 2 topics${PREVIOUS_CLUSTER_SUFFIX}`,
    ].join("\n");
    await assert.rejects(
      attempt(),
      new RegExp(`an empty cluster .* --backup ${OF_BEFORE}\\. Otherwise add --backup ${empty}`),
    );
    assert.deepEqual(roles(), []);
    await attempt({ backup: OF_BEFORE });
    assert.equal(roles()[0], `restore ${OF_BEFORE} --yes`);
    assert.equal(ups.length, 2);
  });

  it("restores the records from the same backup as the topics, even after an interruption", async () => {
    api.pod = () => ({ phase: api.jobs.length > 1 ? "Failed" : "Succeeded" });
    await assert.rejects(attempt({ backup: OF_BEFORE }), /continues from this step/);
    await assert.rejects(
      attempt({ backup: NEWER }),
      new RegExp(`already restored the topics and offsets of backup ${OF_BEFORE}`),
    );
    api.pod = () => ({ phase: "Succeeded" });
    api.log = "";
    await attempt();
    assert.deepEqual(roles().slice(-2), [recordsOf("orders"), recordsOf("clicks")]);
  });

  it("resumes a recovery that an earlier release started, and redeploys before it restores records", async () => {
    const done =
      "up without connect\nrestore topics, ACLs, quotas, committed offsets and schemas\nrestore records of orders";
    api.configMaps.set("kafka-recovery", { data: { begun: "2024-02-01T00:00:00.000Z", done } });
    await attempt();
    assert.deepEqual([ups, roles()], [[["connect"], []], [recordsOf("clicks")]]);
  });

  it("lists the records that were not restored at the end of its output, even after an interruption", async () => {
    api.log += "\n! without 3 records of another topic";
    refuses = (call) => call === 2;
    await assert.rejects(attempt(), /no node has room/);
    refuses = () => false;
    const ends = /\n! orders: without 3 records of another topic\n! clicks: without .*\nrecovered in /;
    assert.match(await attempt(), ends);
  });

  it("fails if the bucket has no backup from before the recovery", async () => {
    api.log = `${NEWER}  by schedule: 2 topics`;
    await assert.rejects(
      attempt(),
      /no backup from before this recovery\. Check that backup\.bucket and backup\.prefix/,
    );
  });
});
