/**
 * Checks the plan that a preview derives from the objects in the state, which an earlier release may have built
 * differently.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import { type MockedRun, runWithMocks } from "../../support/mocks/world.ts";
import { allowUntilTomorrow } from "../../support/settings/overrides.ts";

const ADDRESS = "192.0.2.8";
const ANNOTATIONS: Readonly<Record<string, string>> = {
  "service.beta.kubernetes.io/aws-load-balancer-name": "shop-{id}",
  "lb.example.com/pool": "pool-{id}",
  "lb.example.com/template": "{{id}}",
  "external-dns.kubernetes.io/hostname": "b{id}.corp.test",
};
const STACK = {
  preset: "none",
  security: { mode: "scram-tls", betweenNodes: "tls" },
  kafka: { replicas: 4 },
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.corp.test",
    addresses: { bootstrap: ADDRESS },
    annotations: ANNOTATIONS,
  },
} satisfies SettingsInput;

async function run(stack: SettingsInput, lastOutputs = {}, state: StateResources = {}) {
  const { kafkaPlatform } = await import("../../../index.ts");
  const options = { stack: "dev", lastOutputs, state };
  return runWithMocks(() => kafkaPlatform(stack, () => Promise.resolve({ claims: [] })), options);
}

const stateOf = ({ resources }: MockedRun<unknown>): StateResources =>
  Object.fromEntries(resources.map(({ urn, inputs }) => [urn, { outputs: inputs }]));

/** Earlier releases left the bootstrap address out of the certificate, and kept `{id}` as text. */
const asEarlierRelease = (state: StateResources): StateResources =>
  JSON.parse(JSON.stringify(state), (key, value: unknown) =>
    key === "ipAddresses" ? undefined : (ANNOTATIONS[key] ?? value),
  ) as StateResources;

describe("the objects in the state", function () {
  // The first run bundles the agent.
  this.timeout(240_000);
  let first: MockedRun<unknown>;
  // Without an engine, the Pulumi SDK prints the program's warnings to the console.
  const logged: string[] = [];
  const { warn } = console;
  before(async () => {
    console.warn = (text: string) => logged.push(text);
    first = await run(STACK);
  });
  after(() => {
    console.warn = warn;
  });
  const restartPlan = async (change: SettingsInput, last = first, state = stateOf(last)) =>
    ((await run({ ...STACK, ...change }, last.outputs, state)).outputs["restartPlan"] ?? []) as string[];
  const laterRestart = (set: string) =>
    `after about 3d: the CronJob kafka-renewals restarts the pods of ${set}, one at a time, because their certificate changes`;

  it("announce a later restart if only the release adds a name to the certificate", async () => {
    assert.deepEqual(await restartPlan({}), []);
    assert.deepEqual(await restartPlan({}, first, asEarlierRelease(stateOf(first))), [
      laterRestart("kafka"),
      `  added: ${ADDRESS}`,
    ]);
  });

  it("announce a later restart for other names and for another lifetime", async () => {
    const change = {
      names: { aliases: ["old"] },
      externalAccess: { ...STACK.externalAccess, addresses: {} },
      certificates: { duration: "100d" },
    };
    assert.deepEqual((await restartPlan(change)).slice(-4), [
      laterRestart("kafka"),
      "  added: old, old.kafka, old.kafka.svc and 1 more",
      `  removed: ${ADDRESS}`,
      "  certificates.duration: 7776000000 → 8640000000",
    ]);
  });

  it("announce no later restart while the certificate keeps the names of a removed broker", async () => {
    const plan = await restartPlan({ kafka: { replicas: 3 } });
    assert.match(plan.join("\n"), /kafka-3 is removed/);
    assert.doesNotMatch(plan.join("\n"), /CronJob/);
  });

  it("announce no later restart for a pool that is emptied, whose names stay in the certificate", async () => {
    const pools = { a: { firstId: 10, replicas: 3 } };
    const last = await run({ ...STACK, kafka: { replicas: 2, pools } });
    const emptied = { kafka: { replicas: 0, pools } };
    assert.deepEqual(await restartPlan(emptied, last), [
      "controllers: no restart",
      "brokers: kafka-0 to kafka-1 are removed, but their volumes stay",
      "  claims that stay: data-kafka-0, data-kafka-1",
      "pool a: no restart",
    ]);
    const renewed = await restartPlan({ ...emptied, certificates: { duration: "100d" } }, last);
    assert.deepEqual(
      [renewed.includes(laterRestart("kafka")), renewed.includes(laterRestart("kafka-a"))],
      [false, true],
    );
  });

  it("announce no later restart if the stack has no renewal CronJob", async () => {
    const security = { mode: "scram-tls", betweenNodes: "scram" } as const;
    const last = await run({ ...STACK, security });
    assert.deepEqual(await restartPlan({ security }, last, asEarlierRelease(stateOf(last))), []);
  });

  it("announce a later restart for a new listener only if it adds hosts to the nodes' certificate", async () => {
    const certificate = { secret: "corp-tls" };
    const office = { type: "loadBalancer", port: 9095, hostTemplate: "o{id}.corp.test", certificate } as const;
    assert.deepEqual((await restartPlan({ listeners: { additional: { office } } })).slice(-2), [
      laterRestart("kafka"),
      "  added: o0.corp.test, o1.corp.test, o2.corp.test and 1 more",
    ]);
    const apps = { type: "internal", port: 9096, certificate } as const;
    assert.doesNotMatch((await restartPlan({ listeners: { additional: { apps } } })).join("\n"), /CronJob/);
  });

  it("announce a restart if a listener refers to another Secret", async () => {
    const withSecret = (secret: string): SettingsInput => ({
      listeners: { additional: { apps: { type: "internal", port: 9096, certificate: { secret } } } },
    });
    const last = await run({ ...STACK, ...withSecret("old-tls") });
    assert.deepEqual(await restartPlan(withSecret("old-tls"), last), []);
    const sameCa = allowUntilTomorrow("the CA stays the same", "outside-authority-changed");
    const plan = await restartPlan({ ...withSecret("new-tls"), ...sameCa }, last);
    assert.match(plan.join("\n"), /kafka-0/);
    assert.match(plan.join("\n"), /listeners\.additional\.apps\.certificate\.secret/);
  });

  it("warn that a load balancer may be replaced if an earlier release kept {id} as text", async () => {
    const warnings = async (state: StateResources) => {
      logged.length = 0;
      await run(STACK, first.outputs, state);
      return logged.flatMap((text) => /\[load-balancer-may-be-replaced\].*\n +Found: +(.*)/.exec(text)?.[1] ?? []);
    };
    assert.deepEqual(await warnings(stateOf(first)), []);
    assert.deepEqual(await warnings(asEarlierRelease(stateOf(first))), [
      '"shop-bootstrap" (previously "shop-{id}") for the bootstrap Service, because this release replaces {id}',
      '"pool-bootstrap" (previously "pool-{id}") for the bootstrap Service, because this release replaces {id}',
    ]);
  });
});
