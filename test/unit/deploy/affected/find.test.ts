import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { SettingsInput } from "../../../../components/schema.ts";
import { findAffectedByDestroy } from "../../../../deploy/affected/destruction.ts";
import { type AffectedOptions, findAffected } from "../../../../deploy/affected/find.ts";
import { createSettingsRecorder, type PlannedSettings } from "../../../../deploy/affected/settingsRecorder.ts";
import { flattenAppliedSettings, formatAppliedValues } from "../../../../stacks/state/appliedSettings.ts";
import { projectPath } from "../../../support/paths.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const values = (input: SettingsInput) =>
  flattenAppliedSettings(uncheckedSettings({ preset: "none", namespace: { name: "kafka" }, ...input }));
const plan = (from: SettingsInput, to: SettingsInput): PlannedSettings => ({
  previous: { applied: values(from) },
  next: values(to),
});
const orders = (topic: object = {}): SettingsInput => ({ topics: { items: { orders: topic } } });
const app = (user: object): SettingsInput => ({
  security: { mode: "scram" },
  teams: { items: { billing: { contact: "#billing" } } },
  users: { items: { app: { namespaces: ["billing"], roles: [{ role: "producer", topics: ["orders"] }], ...user } } },
});
/** Returns a plan that needs three lookups. */
const riskyPlan = (): PlannedSettings =>
  plan(
    { kafka: { version: "3.9.2" }, externalAccess: { enabled: true, hostTemplate: "kafka-{id}.example.com" } },
    { kafka: { version: "4.3.1" }, ...orders({ state: "absent" }) },
  );

describe("finding who is affected", function () {
  this.timeout(60_000);
  let folder: string;
  let apiServer: Server;
  let options: AffectedOptions;
  let requests: number;
  let status: number | undefined;

  beforeEach(async () => {
    [requests, status] = [0, undefined];
    // Without a status, this API server never answers.
    apiServer = createServer((_request, response) => {
      requests += 1;
      if (status !== undefined) response.writeHead(status).end('{"kind":"Status"}');
    });
    await once(apiServer.listen(0, "127.0.0.1"), "listening");
    const server = `http://127.0.0.1:${(apiServer.address() as AddressInfo).port}`;
    folder = mkdtempSync(join(tmpdir(), "affected-"));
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

  it("has no result for a new stack or a harmless change", async () => {
    assert.equal(await findAffected("shop", undefined, options), undefined);
    assert.equal(await findAffected("shop", plan(orders(), orders({ partitions: 50 })), options), undefined);
    assert.equal(requests, 0);
  });

  it("reports a user who loses access, and the user's team, even if its groups cannot be checked", async () => {
    status = 403;
    for (const change of [
      { state: "locked" },
      { roles: [] },
      { state: "locked", roles: [] },
      { credential: { generation: 2 } },
    ]) {
      const affected = await findAffected("shop", plan(app({}), app(change)), options);
      const effect = "its Secret is in namespace billing";
      assert.deepEqual(
        affected?.changes.map(({ clients, isComplete }) => [clients, isComplete]),
        [[[{ kind: "user", name: "app", effect, team: "billing", contact: "#billing" }], false]],
      );
      assert.match(affected.notes.join(), /^The users' groups could not be checked\. .*permission/);
    }
  });

  it("does not report a user who was already locked", async () => {
    const affected = await findAffected("shop", plan(app({ state: "locked" }), app({ roles: [] })), options);
    assert.deepEqual(affected?.changes ?? [], []);
  });

  it("loads the Kafka client only for a change that needs it", () => {
    const url = (path: string): string => JSON.stringify(pathToFileURL(projectPath(path)).href);
    const script = `
      import { registerHooks } from "node:module";
      let loaded = false;
      registerHooks({ resolve: (name, context, next) => ((loaded ||= name === "@platformatic/kafka"), next(name, context)) });
      await import(${url("deploy/engine/operations.ts")});
      const { findAffected } = await import(${url("deploy/affected/find.ts")});
      for (const plan of JSON.parse(process.argv[1])) {
        await findAffected("no-such-stack", plan);
        console.log(loaded);
      }`;
    const plans = [plan(orders(), orders({ partitions: 50 })), plan({}, orders({ state: "absent" }))];
    const output = execFileSync(process.execPath, ["--input-type=module", "-e", script, JSON.stringify(plans)]);
    assert.equal(output.toString(), "false\ntrue\n");
  });

  it("reports every change as unchecked, and in time, if the cluster does not answer", async () => {
    // The first call loads the modules, which does not count towards the limit.
    await findAffected("shop", riskyPlan(), { ...options, lookupSeconds: 0.01 });
    const affected = await findAffected("shop", riskyPlan(), { ...options, lookupSeconds: 0.3 });
    assert.deepEqual(
      affected?.changes.map(({ kind, clients, isComplete }) => [kind, clients, isComplete]),
      ["topic-deleted", "listener", "upgrade"].map((kind) => [kind, [], false]),
    );
    assert.equal(affected.notes.length, 3);
    for (const note of affected.notes) assert.match(note, /could not be checked\. .*within/);
    assert.ok(affected.seconds < 3, `it took ${affected.seconds} s`);
  });

  it("asks the stored provider's cluster before `destroy`, and gives up in time", async () => {
    const urn = (type: string, name: string): string => `urn:pulumi:shop::kafka-platform::${type}::${name}`;
    const resources = [
      { urn: urn("pulumi:providers:kubernetes", "kubernetes"), inputs: { kubeconfig: join(folder, "kubeconfig") } },
      { urn: urn("pulumi:index:Stash", "applied"), inputs: { input: { format: 2, number: 1, settings: values({}) } } },
    ];
    const lookUp = (state: readonly object[], lookupSeconds: number) => {
      const stack = { exportStack: () => Promise.resolve({ version: 3, deployment: { resources: state } }) };
      const env = { KUBECONFIG: join(folder, "missing") };
      return findAffectedByDestroy("shop", stack, { ...options, env, lookupSeconds });
    };
    assert.equal(await lookUp(resources.slice(0, 1), 1), undefined);
    assert.match((await lookUp(resources, 0))?.notes.join() ?? "", /switched off/);
    assert.equal(requests, 0);
    const affected = await lookUp(resources, 1);
    assert.partialDeepStrictEqual(affected?.changes, [{ subject: "*", clients: [], isComplete: false }]);
    assert.match(affected?.notes.join() ?? "", /could not be checked\. .*within/);
    assert.notEqual(requests, 0);
    assert.ok((affected?.seconds ?? Infinity) < 4);
  });

  it("reports the permission that the account lacks", async () => {
    status = 403;
    const { notes = [] } = (await findAffected("shop", riskyPlan(), options)) ?? {};
    assert.equal(notes.filter((note) => note.endsWith("permission to list pods in namespace kafka.")).length, 3);
  });

  it("stops waiting when the preview is interrupted", async () => {
    const stop = new AbortController();
    apiServer.once("request", () => {
      stop.abort();
    });
    const affected = await findAffected("shop", riskyPlan(), { ...options, lookupSeconds: 30, signal: stop.signal });
    assert.match(affected?.notes[0] ?? "", /interrupted/);
  });

  it("does not contact the cluster if it is switched off, or if the stack file describes another platform", async () => {
    const off = await findAffected("shop", riskyPlan(), { ...options, lookupSeconds: 0 });
    assert.match(off?.notes[0] ?? "", /switched off/);
    const elsewhere = { namespace: { name: "other" } };
    const other = await findAffected(
      "shop",
      plan(elsewhere, { ...elsewhere, ...orders({ state: "absent" }) }),
      options,
    );
    assert.match(other?.notes[0] ?? "", /does not describe the platform in namespace other/);
    assert.equal(requests, 0);
  });
});

describe("the settings in a preview's events", () => {
  const event = (type: string, name: string, old: unknown, next: unknown) =>
    ({
      resourcePreEvent: { metadata: { urn: `urn:pulumi:shop::p::${type}::${name}`, type, old, new: next } },
    }) as EngineEvent;
  const stash = (input: SettingsInput) => ({ inputs: { input: { format: 2, number: 1, settings: values(input) } } });

  it("come from the output appliedShape if one of the first releases deployed the stack", () => {
    const recorder = createSettingsRecorder();
    recorder.onEvent(event("pulumi:index:Stash", "applied", undefined, stash({})));
    assert.equal(recorder.settings(), undefined);
    const outputs = { appliedShape: formatAppliedValues(values(orders())) };
    recorder.onEvent(event("pulumi:pulumi:Stack", "p-shop", { outputs }, {}));
    assert.deepEqual(recorder.settings()?.previous.applied, values(orders()));
  });

  it("include a topic that was left out of the settings and stayed in Kafka", async () => {
    const recorder = createSettingsRecorder();
    const leftOut = { "topics.items.orders": values(orders({ retention: "7d" }))["topics.items.orders"] };
    recorder.onEvent(
      event("pulumi:index:Stash", "steps", { inputs: { input: { format: 2, number: 1, leftOut } } }, {}),
    );
    recorder.onEvent(event("pulumi:index:Stash", "applied", stash({}), stash(orders({ retention: "1d" }))));
    const affected = await findAffected("shop", recorder.settings(), { lookupSeconds: 0 });
    assert.equal(affected?.changes[0]?.title, "The retention of topic orders drops to 1d");
  });
});
