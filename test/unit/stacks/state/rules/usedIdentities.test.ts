/** Revoked certificates and CAs stay revoked over any number of deployments, and after `destroy`. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { SettingsError, type SettingsProblem } from "../../../../../components/shared/settings/problem.ts";
import { openCertificateGenerations } from "../../../../../kafka/access/certificatePrincipals.ts";
import { deepMergeSettings } from "../../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { resolveProgress } from "../../../../../stacks/state/formats.ts";
import { findClusterIdentity } from "../../../../../stacks/state/identity.ts";
import { formatRecordedPools, RECORDED_POOLS_KEY } from "../../../../../stacks/state/pools/recordedPools.ts";
import type { PreviousUpdate } from "../../../../../stacks/state/read.ts";
import { assertSafeChange } from "../../../../../stacks/state/rules/check.ts";
import { inspectCertificateSecrets } from "../../../../../stacks/state/usedIdentities/certificateSecrets.ts";
import { NO_USED_IDENTITIES, recordDeployment } from "../../../../../stacks/state/usedIdentities/record.ts";
import { returningUserFindings, reusedGenerationFindings } from "../../../../../stacks/state/usedIdentities/revoked.ts";
import { USED_IDENTITIES_KEY } from "../../../../../stacks/state/usedIdentities/stored.ts";
import { uncheckedSettings } from "../../../../support/settings/changes.ts";
import {
  COMPANY_CA_LISTENER,
  stackWithClientCas as stack,
  type UserEntry,
} from "../../../../support/settings/clientCaStacks.ts";
import { begun, deployed, finished, settings } from "../../../../support/settings/deployments.ts";
import { poolA } from "../../../../support/settings/poolChanges.ts";
import { settingsFromRemedy } from "../../../../support/settings/remedy.ts";

const orders = (generation = 1, rest: UserEntry = {}) =>
  stack({ orders: { certificate: true, password: false, credential: { generation }, ...rest } });
const ABSENT = stack({ orders: { state: "absent" } });
const NO_CA = stack({}, { listeners: { additional: { partners: COMPANY_CA_LISTENER } } });
const withCa = (generation: number, rotation: "done" | "trust" = "done") =>
  stack({}, { certificates: { clients: { authority: { generation, rotation } } } });

/** Returns the identity Secret's part of what a stack leaves behind. */
const identitySecret = ({ record }: PreviousUpdate) => ({
  [USED_IDENTITIES_KEY]: JSON.stringify(record?.usedIdentities),
});

function errors(previous: PreviousUpdate, input: SettingsInput, former = {}): readonly SettingsProblem[] {
  try {
    assertSafeChange(previous, settings(input), { former, isStale: false, volumePlan: [], claims: [], warnings: [] });
    return [];
  } catch (error) {
    if (error instanceof SettingsError) return error.problems.filter(({ severity }) => severity === "error");
    throw error;
  }
}

/** Asserts that one rule refuses the change, and that its remedy makes the change pass. */
function assertRefused(rule: string, previous: PreviousUpdate, input: SettingsInput, former = {}): void {
  const found = errors(previous, input, former);
  assert.deepEqual(
    found.map((problem) => problem.rule),
    [rule],
  );
  assert.deepEqual(errors(previous, deepMergeSettings(input, settingsFromRemedy(found[0]?.remedy ?? "")), former), []);
}

describe("the record of used identities", () => {
  it("remembers a user whose entry has left the stack file", () => {
    const state = deployed(orders(2), ABSENT, stack(), stack());
    for (const generation of [1, 2]) assertRefused("certificate-user-returned", state, orders(generation));
  });

  it("remembers a certificate that was switched off, and lets its user rotate its way back", () => {
    const user = (certificate: boolean, generation: number, keepPrevious = false) =>
      stack({ orders: { certificate, credential: { generation, keepPrevious } } });
    const state = deployed(user(true, 1), user(false, 1));
    assert.match(
      errors(state, user(true, 2, true))[0]?.remedy ?? "",
      /^remove \S+certificate for now, rotate the user/,
    );
    assert.deepEqual(errors(finished(finished(state, user(false, 2, true)), user(false, 2)), user(true, 2)), []);
  });

  it("does not hold a user that never had a certificate to its earlier generations", () => {
    assert.deepEqual(errors(deployed(stack({ orders: {} }), ABSENT), orders()), []);
  });

  it("remembers the clients' CA, but lets a rotation that was taken back start again", () => {
    assertRefused("client-ca-returned", deployed(stack(), NO_CA, NO_CA), stack());
    assert.deepEqual(errors(deployed(stack(), withCa(2, "trust"), stack()), withCa(2, "trust")), []);
  });

  it("survives `destroy`, after which the same stack file deploys again", () => {
    const secret = identitySecret(deployed(orders(), orders(2, { state: "locked" })));
    assert.deepEqual(errors({}, orders(2), secret), []);
    assertRefused("certificate-generation-reused", {}, orders(1), secret);
    const rotated = identitySecret(deployed(withCa(2)));
    assertRefused("client-ca-returned", {}, stack(), rotated);
  });

  it("lets a failed removal be undone, but not a failed replacement of a stolen key", () => {
    const state = deployed(orders());
    assert.deepEqual(errors(begun(state, ABSENT), orders()), []);
    assert.deepEqual(errors(begun(deployed(stack()), NO_CA), stack()), []);
    const rules = errors(begun(state, orders(2, { state: "locked" })), orders()).map(({ rule }) => rule);
    assert.ok(rules.includes("certificate-generation-reused"), rules.join());
  });

  it("offers a remedy that works after a failed change of the generation", () => {
    const [state, rotating] = [deployed(orders()), orders(2, { credential: { generation: 2, keepPrevious: true } })];
    for (const [failed, input] of [
      [rotating, orders()],
      [orders(2, { state: "locked" }), orders()],
      [orders(2, { state: "locked" }), rotating],
    ] as const) {
      const problem = errors(begun(state, failed), input).find(({ rule }) => rule === "certificate-generation-reused");
      assert.deepEqual(
        errors(begun(state, failed), deepMergeSettings(input, settingsFromRemedy(problem?.remedy ?? ""))),
        [],
      );
    }
  });

  it("includes what a deployment with --target has revoked", () => {
    const state = deployed(orders(2, { state: "locked" }), orders(2, { state: "locked" }));
    const targeted = {
      ...(state.record ?? assert.fail()),
      usedIdentities: deployed(orders(3)).record?.usedIdentities ?? assert.fail(),
    };
    assert.equal(
      resolveProgress(state.record, state.stepsFinished, targeted).record?.usedIdentities?.users["orders"]?.highest,
      3,
    );
  });

  it("is reconstructed from the settings that an earlier release stored", () => {
    const released = { applied: flattenAppliedSettings(settings(orders(2, { state: "absent" }))) };
    assertRefused("certificate-user-returned", finished(released, stack()), orders(2));
  });

  it("is not stored for a stack without pools and without a clients' CA", () => {
    assert.equal(deployed(NO_CA, NO_CA).record?.usedIdentities, undefined);
  });

  it("lets no series of accepted deployments make a revoked generation valid again", async () => {
    const base = uncheckedSettings(orders());
    const entry = fc.record({
      certificate: fc.boolean(),
      state: fc.constantFrom("present", "locked", "absent"),
      credential: fc.record({ generation: fc.integer({ min: 1, max: 4 }), keepPrevious: fc.boolean() }),
    });
    await fc.assert(
      fc.property(fc.array(fc.option(entry)), (entries) => {
        const revoked = new Set<number>();
        let [used, open] = [NO_USED_IDENTITIES, [] as number[]];
        for (const change of entries) {
          const items = change ? { orders: { ...base.users.items["orders"], ...change } } : {};
          const next = { ...base, users: { ...base.users, items } } as typeof base;
          if (returningUserFindings(used, next).length + reusedGenerationFindings(used, next).length > 0) continue;
          const now = change ? openCertificateGenerations(change) : [];
          assert.ok(!now.some((generation) => revoked.has(generation)));
          for (const generation of open) if (!now.includes(generation)) revoked.add(generation);
          [used, open] = [recordDeployment(used, next), now];
        }
      }),
    );
  });
});

describe("the Secrets that cert-manager has left", () => {
  const SECRETS = Object.entries({
    "kafka-user-orders-3": "orders:3",
    "kafka-clients-ca": "kafka-clients-ca",
    "kafka-clients-ca-2-anchor": "kafka-clients-ca-2-anchor",
    "kafka-ca": "kafka-ca",
    "other-app": "orders:9",
  }).map(([name, commonName]) => ({ name, commonName }));
  const inspect = (from: SettingsInput, to: SettingsInput) =>
    inspectCertificateSecrets(
      recordDeployment(NO_USED_IDENTITIES, settings(from)),
      settings(to),
      () => Promise.resolve(SECRETS),
      false,
    );

  it("show the generations that were revoked before there was a record", async () => {
    const { users, clientCa } = (await inspect(NO_CA, orders())).used;
    assert.deepEqual(
      [users["orders"], clientCa],
      [
        { highest: 3, valid: [] },
        { highest: 2, valid: [] },
      ],
    );
  });

  it("must be listed before a deployment gives out a first certificate, but a preview only warns", async () => {
    const run = (isPreview: boolean) =>
      inspectCertificateSecrets(
        NO_USED_IDENTITIES,
        settings(orders()),
        () => Promise.reject(new Error("403")),
        isPreview,
      );
    await assert.rejects(run(false), /certificate-secrets-not-seen/);
    assert.deepEqual(
      (await run(true)).warnings.map(({ severity }) => severity),
      ["warning"],
    );
  });

  it("are listed in a command when the last listener is removed", async () => {
    assert.deepEqual(
      (await inspect(stack(), NO_CA)).warnings.map(({ remedy }) => remedy),
      [
        "after the deployment, run `kubectl -n kafka delete secret kafka-user-orders-3 kafka-clients-ca kafka-clients-ca-2-anchor`",
      ],
    );
  });
});

describe("a reinstall of a stack with pools", () => {
  const ORIGINAL = poolA(2);
  const drawn = { "cluster-id": "id", [RECORDED_POOLS_KEY]: formatRecordedPools(uncheckedSettings(ORIGINAL)) };
  const problems = (input: SettingsInput, claims = ["data-kafka-a-0", "data-kafka-a-1"]) =>
    findClusterIdentity({}, uncheckedSettings(input), () => Promise.resolve({ claims, drawn })).then(
      (): readonly SettingsProblem[] => [],
      (error: unknown) => (error as SettingsError).problems,
    );

  it("is refused with another firstId, with fewer brokers or without the pool, and passes with the remedy", async () => {
    for (const input of [poolA(2, { firstId: 50 }), poolA(0), poolA(1), { kafka: { replicas: 3 } }]) {
      const [problem] = await problems(input);
      assert.equal(problem?.rule, "pools-of-volumes");
      assert.deepEqual(await problems(deepMergeSettings(input, settingsFromRemedy(problem.remedy))), []);
    }
  });

  it("is told to rename a pool back", async () => {
    const [problem] = await problems({ kafka: { pools: { b: ORIGINAL.kafka?.pools?.["a"] ?? assert.fail() } } });
    assert.match(problem?.remedy ?? "", /^rename kafka\.pools\.b back to kafka\.pools\.a;/);
  });

  it("may use other pools once the claims are deleted", async () => {
    assert.deepEqual(await problems(poolA(2, { firstId: 50 }), []), []);
  });
});
