/** Tests what a deployment applies outside the maintenance windows, and what it leaves for the next window. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { planLosses } from "../../../../stacks/approvals/plannedLosses.ts";
import { listChangedSettings } from "../../../../stacks/maintenance/changedSettings.ts";
import { holdRestarts, type WindowDecision } from "../../../../stacks/maintenance/hold.ts";
import { NOW_ENV } from "../../../../stacks/maintenance/switches.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { withEdit } from "../../../support/generators/everySetting.ts";
import {
  after,
  assertRefused,
  CLOSED,
  held,
  hold,
  merge,
  OPEN,
  running,
  TUESDAY_NIGHT,
} from "../../../support/maintenance/decisions.ts";
import { planAfter } from "../../../support/plans.ts";
import { APPS_LISTENER, OFFICE_LISTENER } from "../../../support/settings/additionalListeners.ts";
import { settings } from "../../../support/settings/deployments.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const READER = { roles: [{ role: "consumer" as const, topics: ["orders"] }] };
const BASE = merge(TUESDAY_NIGHT, {
  preset: "none",
  security: { mode: "scram-tls" },
  kafka: { replicas: 3, heap: "256m", storage: { data: "10Gi" } },
  topics: { items: { orders: { partitions: 3 } } },
  users: { items: { partner: READER } },
});
const stack = (...changes: SettingsInput[]) => merge(BASE, ...changes);
const HEAP = { kafka: { heap: "288m" } };
const TOPIC = { topics: { items: { refunds: { partitions: 3 } } } };
const LOCK = { users: { items: { partner: { state: "locked" } } } } satisfies SettingsInput;
const LISTENER: SettingsInput = { listeners: { additional: { apps: APPS_LISTENER } } };
const EXTERNAL = {
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.main.example.com",
    bootstrapHost: "kafka.main.example.com",
    sharedHost: "kafka.example.com",
    mirrorPort: 9095,
  },
};
const UNATTENDED = { unattended: true, deletionProtection: true };
const OUTSIDE = "restart-outside-window";

/** Returns the paths in which a decision differs from a stack file. */
const differences = (decision: WindowDecision, input: SettingsInput) =>
  listChangedSettings(decision.settings, settings(input)).map((path) => path.join("."));

describe("a restart-only change outside the maintenance windows", () => {
  const last = running(BASE);
  afterEach(() => Reflect.deleteProperty(process.env, NOW_ENV));

  it("waits while a new topic is deployed, and is described the same until the window opens", async () => {
    const input = stack(HEAP, TOPIC);
    const first = await held(last, input);
    assert.deepEqual(differences(first, input), ["kafka.heap"]);
    assert.deepEqual(podTemplateDigests(first.settings), last.podTemplates);
    assert.deepEqual(first.waiting.change.lines.slice(0, 1), [
      "waiting for the maintenance window on Tue 2026-11-24 02:00 (Europe/Berlin)",
    ]);
    assert.ok(first.waiting.change.lines.includes('  kafka.heap: "256m" → "288m"'));
    const second = await held(after(last, first), input, [], new Date("2026-11-24T00:59Z"));
    assert.deepEqual(second.waiting, first.waiting);
    assert.deepEqual(flattenAppliedSettings(second.settings), flattenAppliedSettings(first.settings));
  });

  it("does not wait in a first deployment, without windows, in a window or with --now", async () => {
    const decisions = [
      await hold({}, stack(HEAP)),
      await hold(last, stack(HEAP, { maintenance: { windows: [] } })),
      await hold(last, stack(HEAP), [], OPEN),
    ];
    process.env[NOW_ENV] = "true";
    for (const { settings, waiting } of [...decisions, await hold(last, stack(HEAP))])
      assert.deepEqual([settings.kafka.heap, waiting], ["288m", undefined]);
  });

  it("does not wait if it restarts no pod", async () => {
    const combined = stack({ controllers: { mode: "combined" } });
    const { settings, waiting } = await hold(running(combined), merge(combined, { controllers: { heap: "400m" } }));
    assert.deepEqual([settings.controllers.heap, waiting], ["400m", undefined]);
  });

  it("keeps waiting if the window opens after the preview", async () => {
    const context = { now: OPEN, keepsWaiting: true, used: undefined, listLiveObjects: () => Promise.resolve([]) };
    assert.equal((await holdRestarts(last, loadTestSettings(stack(HEAP)), context)).settings.kafka.heap, "256m");
  });

  for (const [title, before, change] of [
    ["a larger volume", {}, { kafka: { storage: { data: "20Gi" } } }],
    ["a higher retention", {}, { kafka: { retention: "30d" } }],
    ["a dynamic broker property", {}, { kafka: { config: { "num.replica.fetchers": "2" } } }],
    ["a lock", {}, LOCK],
    ["a new password", {}, { users: { items: { partner: { credential: { generation: 2, keepPrevious: true } } } } }],
    ["the removal of brokers", { kafka: { replicas: 5 } }, { kafka: { replicas: 3 } }],
    ["an empty default pool", { kafka: { pools: { fast: { firstId: 10, replicas: 3 } } } }, { kafka: { replicas: 0 } }],
    ["a topic on a new broker", {}, { kafka: { replicas: 4 }, topics: { items: { wide: { replicationFactor: 4 } } } }],
  ] satisfies [string, SettingsInput, SettingsInput][]) {
    it(`does not delay ${title}`, async () => {
      const input = stack(before, change, HEAP);
      assert.deepEqual(differences(await held(running(stack(before)), input), input), ["kafka.heap"]);
    });
  }

  it("does not delay the default number of controllers, which follows the number of combined nodes", async () => {
    const combined = stack({ controllers: { mode: "combined" }, coordination: { quorum: "dynamic" } });
    const input = merge(combined, HEAP, { kafka: { replicas: 5 } });
    const { settings } = await held(running(combined), input);
    assert.deepEqual([settings.kafka.replicas, settings.controllers.replicas], [5, 5]);
  });

  it("keeps a default heap that would follow the memory request that waits", async () => {
    const large = { kafka: { resources: { requests: { memory: "4Gi" }, limits: { memory: "4Gi" } } } };
    const before = merge(TUESDAY_NIGHT, { kafka: { heap: "1200m" } });
    const decision = await held(running(before), merge(TUESDAY_NIGHT, large));
    assert.deepEqual(differences(decision, before), []);
  });

  it("holds added and removed entries of maps, and gives a new pool its own values", async () => {
    const pool = { firstId: 10, replicas: 3 };
    const before = stack({ scheduling: { nodeSelector: { disk: "ssd" } }, kafka: { pools: { fast: pool } } });
    const input = stack({
      kafka: {
        config: { "queued.max.requests": "600" },
        pools: { fast: { ...pool, nodeSelector: { disk: "nvme" } }, large: { firstId: 20, replicas: 3, heap: "900m" } },
      },
      additions: { kafka: { labels: { team: "shop" } } },
    });
    const decision = await held(running(before), input);
    assert.deepEqual(differences(decision, before), ["kafka.pools.large"]);
    assert.equal(decision.settings.kafka.pools?.["large"]?.heap, "900m");
  });

  it("holds a Kafka version only while the metadata version stays", async () => {
    const release = (version: string, metadataVersion: string) => stack({ kafka: { version, metadataVersion } });
    const upgrade = merge(release("4.3.1", "4.2-IV1"), LOCK);
    const decision = await held(running(release("4.2.1", "4.2-IV1")), upgrade);
    assert.deepEqual(differences(decision, upgrade).sort(), ["kafka.image", "kafka.version"]);
    await assertRefused(hold(running(release("4.3.1", "4.2-IV1")), merge(release("4.3.2", "4.3-IV0"), LOCK)), OUTSIDE);
  });

  it("holds the return to an older version without raising the metadata version", async () => {
    const upgraded = stack({ kafka: { version: "4.3.1", metadataVersion: "4.2-IV1" } });
    assert.deepEqual(differences(await held(running(upgraded), stack({ kafka: { version: "4.2.1" } })), upgraded), []);
  });

  it("gives the first brokers of an empty pool the settings of the stack file", async () => {
    const withPool = (replicas: number, disk: string) =>
      stack({ kafka: { pools: { fast: { firstId: 10, replicas, nodeSelector: { disk } } } } });
    const input = merge(withPool(3, "nvme"), HEAP);
    assert.deepEqual(differences(await held(running(withPool(0, "ssd")), input), input), ["kafka.heap"]);
  });

  it("never gives the running exporter the patterns of the other exporter", async () => {
    const jmx = stack({
      monitoring: { enabled: true, nodes: { exporter: "jmx", jmx: { image: "example.com/jmx:1" } } },
    });
    const reporter = merge(jmx, { monitoring: { nodes: { exporter: "reporter", include: ["kafka_log_log_size"] } } });
    await assertRefused(hold(running(jmx), reporter), OUTSIDE, /monitoring\.nodes\.include/);
  });

  it("never leaves the pods with the old registry and the new pull Secret", async () => {
    const registry = (name: string) =>
      stack({ imageRegistry: `${name}.example.com`, namespace: { imagePullSecrets: [name] } });
    await assertRefused(hold(running(registry("old")), registry("new")), OUTSIDE, /namespace\.imagePullSecrets/);
  });

  it("is refused if another setting is valid only together with it", async () => {
    const topics = { items: { orders: { config: { "max.decompressed.message.bytes": "10000000" } } } };
    const upgrade = stack({ kafka: { version: "4.2.1", metadataVersion: "4.1-IV1" }, topics });
    const before = running(stack({ kafka: { version: "4.1.2" } }));
    await assertRefused(hold(before, upgrade), OUTSIDE, /would break the rule \S+ at topics\.items\.orders/);
  });

  it("waits although the running settings break a newer rule", async () => {
    const error = { rule: "newer", severity: "error", path: "", found: "", expected: "", remedy: "" } as const;
    const context = { now: CLOSED, used: undefined, listLiveObjects: () => Promise.resolve([]) };
    const loaded = { ...loadTestSettings(stack(HEAP, TOPIC)), checkVariant: () => [error] };
    assert.deepEqual(differences(await holdRestarts(last, loaded, context), stack(HEAP, TOPIC)), ["kafka.heap"]);
  });

  it("is refused at once if the window would refuse it", async () => {
    await assertRefused(hold(last, stack(HEAP, { kafka: { storage: { data: "5Gi" } } })), "volume-shrunk");
    const unchecked = (until: string) => stack(HEAP, { allowUnsafe: [{ rule: "preflight", reason: "test", until }] });
    await assertRefused(hold(last, unchecked("2026-11-22")), "allow-unsafe-ends-before-window");
    await held(last, unchecked("2026-11-24"));
  });

  it("predicts the digest of the change in the window, and another digest for another stack file", async () => {
    const first = await held(last, stack(HEAP, TOPIC));
    const inWindow = (input: SettingsInput) => planAfter(after(last, first), settings(input)).change;
    assert.equal(inWindow(stack(HEAP, TOPIC)), first.waiting.change.change);
    assert.notEqual(inWindow(stack(TOPIC, { kafka: { heap: "320m" } })), first.waiting.change.change);
  });

  it("warns about a setting that release 0.6.0 held with it, and that is now deployed", async () => {
    const pending = [
      "waiting for the maintenance window on Tue 2026-11-24 02:00 (Europe/Berlin)",
      "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
      '  kafka.heap: "256m" → "288m"',
      "other settings that wait:",
      "  kafka.retention: 604800000 → 86400000",
      '  kafka.storage.data: "10Gi" → "20Gi"',
    ];
    const others = { kafka: { retention: "1d", storage: { data: "20Gi" } } };
    const { waiting } = await held({ ...last, pending }, stack(HEAP, TOPIC, others));
    const warned = waiting.warnings.filter(({ rule }) => rule === "pending-change-deployed").map(({ path }) => path);
    assert.deepEqual(warned.toSorted(), ["kafka.retention", "kafka.storage.data"]);
  });
});

describe("another restart outside the maintenance windows", () => {
  const last = running(BASE);
  const assertWaitsWhole = async (before: SettingsInput, input: SettingsInput) => {
    assert.deepEqual(differences(await held(running(before), input), before), []);
  };

  it("waits as a whole, together with restart-only settings and with its other settings", async () => {
    await assertWaitsWhole(BASE, stack(LISTENER, HEAP));
    const store = {
      bucket: "segments",
      region: "eu-west-1",
      secret: "store",
      plugin: { image: "example.com/plugin:1" },
    };
    await assertWaitsWhole(BASE, stack({ tieredStorage: store }));
    const office = { ...OFFICE_LISTENER, sourceRanges: ["192.0.2.0/24"] };
    await assertWaitsWhole(BASE, stack({ listeners: { additional: { office } } }));
    await assertWaitsWhole(BASE, stack(EXTERNAL, { externalAccess: { sourceRanges: ["192.0.2.0/24"] } }));
  });

  for (const [name, start] of [
    ["security", { security: { mode: "plaintext" } }],
    ["security", { security: { mode: "scram" }, coordination: { mode: "zookeeper" } }],
    ["ca", { security: { mode: "scram-tls" } }],
    ["passwords", { security: { mode: "scram-tls" } }],
    ["kraft", { coordination: { mode: "zookeeper" }, kafka: { version: "3.9.2" } }],
    ["quorum", { coordination: { quorum: "static" } }],
    ["controllers", { coordination: { quorum: "dynamic" }, controllers: { mode: "combined" } }],
    ["upgrade", { kafka: { version: "4.2.1" } }],
  ] satisfies [string, SettingsInput][]) {
    it(`deploys each step of ${name} from ${JSON.stringify(start)} completely or not at all`, async () => {
      let [before, waitingSteps] = [merge(TUESDAY_NIGHT, start), 0];
      for (let count = 0; count < 5; count += 1) {
        const step = listMultiStepProcedures(settings(before)).find((each) => each.name === name)?.forward;
        if (step === undefined) break;
        const next = step.changes.reduce((all, [path, value]) => withEdit(all, path, value ?? null), before);
        const decision = await hold(running(before), next);
        assert.deepEqual(differences(decision, decision.waiting ? before : next), [], step.does);
        if (decision.waiting) waitingSteps += 1;
        before = next;
      }
      assert.ok(waitingSteps > 0);
    });
  }

  it("is refused with a change that needs no restart, and the message names both", async () => {
    const text = /topics\.items\.refunds, which needs no restart.*out of the stack file.*listeners\.additional\.apps/;
    await assertRefused(hold(last, stack(LISTENER, TOPIC)), OUTSIDE, text);
    const sameSection = { kafka: { autoCreateTopics: true, storage: { data: "20Gi" } } };
    await assertRefused(hold(last, stack(sameSection)), OUTSIDE, /kafka\.storage\.data/);
  });

  it("is refused if it closes or opens the external listener", async () => {
    const [open, closed] = [stack(EXTERNAL), stack(EXTERNAL, { externalAccess: { closed: true } })];
    await assertRefused(hold(running(open), closed), OUTSIDE, /externalAccess\.closed must not wait.*--now/);
    await assertRefused(hold(running(closed), open), OUTSIDE, /externalAccess\.closed/);
  });

  it("is refused if a lock would wait for another user's token login", async () => {
    const tokens = merge(LOCK, {
      security: { tokens: { client: { issuer: "kubernetes" } } },
      clients: { namespaces: { shop: {} } },
      users: { items: { app: { ...READER, serviceAccounts: ["shop/app"] } } },
    });
    await assertRefused(hold(last, stack(tokens)), OUTSIDE, /a revocation must not wait \(partner/);
  });

  it("never deploys a user's new subjects ahead of their issuer or claim", async () => {
    const login = (host: string, claim: string, subject: string) =>
      stack(EXTERNAL, {
        security: {
          tokens: { external: { issuer: `https://${host}`, keys: `https://${host}/keys`, audience: "kafka", claim } },
        },
        users: { items: { partner: { password: false, subjects: [subject] } } },
      });
    const before = running(login("old.example.com", "sub", "old-id"));
    await assertRefused(hold(before, login("new.example.com", "sub", "new-id")), OUTSIDE);
    await assertRefused(hold(before, login("old.example.com", "azp", "new-id")), OUTSIDE);
  });

  it("lists a loss that waits, and saves its entry in allowDataLoss for the window", async () => {
    const before = running(stack(UNATTENDED));
    const lowered = stack(UNATTENDED, { kafka: { config: { "offsets.retention.minutes": "20160" } } });
    await assertRefused(hold(before, lowered), "data-loss-unapproved");
    const { losses } = planAfter(before, settings(lowered));
    const approved = merge(lowered, { allowDataLoss: losses.map(({ line }) => line) });
    const decision = await held(before, approved);
    assert.match(decision.waiting.change.losses.join(), /^consumer groups: offsets\.retention\.minutes 90d → 14d/);
    assert.deepEqual(planLosses(before, decision.settings, false).problems, []);
    assert.deepEqual(planLosses(after(before, decision), settings(approved), false).problems, []);
  });

  it("is refused if this release changes the pod template", async () => {
    const older = { ...last, podTemplates: { ...last.podTemplates, kafka: "0000000000" } };
    await assertRefused(hold(older, BASE), OUTSIDE, /this release.*--now/);
  });
});
