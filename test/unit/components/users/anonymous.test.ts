/** Follows a listener without authentication from the stack file to Kafka's ACLs, the Jobs' checks and a restore. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { platformAccess } from "../../../../components/access.ts";
import { buildRestoreTarget } from "../../../../components/backup/job/metadata/target.ts";
import { brokerProperties } from "../../../../components/brokers/config/serverProperties.ts";
import { networkPolicyObjects } from "../../../../components/networkPolicies/objects.ts";
import { preflightCommand } from "../../../../components/rollout/job/index.ts";
import { findListenerBlocker } from "../../../../components/rollout/job/preflight/listeners.ts";
import { listenerChecks } from "../../../../components/rollout/listenerChecks.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { POLICY_PROBE_LABEL } from "../../../../components/shared/labels.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import type { ClosedEndpoint } from "../../../../components/shared/runtime/closedPort.ts";
import { SettingsError } from "../../../../components/shared/settings/problem.ts";
import { reconcileCommand } from "../../../../components/topics/job/index.ts";
import { computeAccessChanges, type DesiredAccess } from "../../../../components/users/job/changes.ts";
import { planAccessChanges } from "../../../../components/users/job/plan.ts";
import { policyProbeTarget } from "../../../../components/verify/policyProbe.ts";
import { type Acl, allowAcls, formatAcl } from "../../../../kafka/access/acl.ts";
import { ANONYMOUS_MARKER_ACL as MARKER } from "../../../../kafka/access/denials.ts";
import { parseUserFile, type UserQuotas, type UserSpec } from "../../../../kafka/access/userFile.ts";
import { encodeAcl } from "../../../../kafka/admin/aclCodes.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { flattenProperties } from "../../../../kafka/properties.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { flattenAppliedSettings, toAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { extractDeployedObjects } from "../../../../stacks/state/deployedObjects.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import { formatUserPlan } from "../../../../stacks/state/users/userPlan.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { run } from "../../../support/agent/reconcileRun.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { stackWithListeners, withLegacy, withOffice } from "../../../support/settings/additionalListeners.ts";
import { changeProblems, uncheckedSettings } from "../../../support/settings/changes.ts";
import { loadTestSettings, settingsProblems } from "../../../support/settings/load.ts";

const WRITE = allowAcls(["Write"], "topic", "orders");
const READ_ALL = allowAcls(["Read"], "topic", "*");
const WITHOUT_LISTENER = stackWithListeners({}, { security: { networkPolicies: true } });

/** Returns the anonymous user as the reconcile Job reads it from its file, or nothing if there is no such file. */
function declared(input: SettingsInput): UserSpec[] {
  const { objects } = platformAccess(uncheckedSettings(input), { used: {}, unused: [] });
  const [files] = objects.users.flatMap((object) => (object.kind === "ConfigMap" ? [object.body.data] : []));
  const file = (files as Record<string, string | undefined>)["ANONYMOUS"];
  return file === undefined ? [] : [parseUserFile("ANONYMOUS", file)];
}

function plan(input: SettingsInput, acls: Record<string, Acl[]>, quotas: Record<string, UserQuotas> = {}, owns = true) {
  const found = { acls: new Map(Object.entries(acls)), quotas: new Map(Object.entries(quotas)) };
  const actual = { credentials: new Map(), fitting: new Set<string>(), others: [], ...found };
  return planAccessChanges(declared(input), actual, new Set(), [], owns);
}

function accessOf(input: SettingsInput, closed?: ClosedEndpoint): DesiredAccess {
  const brokerEndpoint = { brokers: [], security: { protocol: "PLAINTEXT" as const } };
  return { users: declared(input), passwords: new Map(), kept: new Set(), brokerEndpoint, closed };
}

/** Runs a check while a port answers that the policies should close, and again when it no longer answers. */
async function whileOpenAndClosed<T>(check: (closed: ClosedEndpoint) => Promise<T>): Promise<[T, T]> {
  const server = createServer((_, response) => response.end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const closed = { host: "127.0.0.1", port: (server.address() as AddressInfo).port, path: "/" };
  return [await check(closed).finally(() => server.close()), await check(closed)];
}

describe("a listener without authentication", () => {
  it("has no login, and does not make the anonymous user a super user", () => {
    for (const [tls, protocol] of [[false, "PLAINTEXT"] as const, [true, "SSL"] as const]) {
      const properties = new Map(flattenProperties(brokerProperties(loadTestSettings(withLegacy({ tls })).settings)));
      assert.match(properties.get("listener.security.protocol.map") ?? "", new RegExp(`,EXTRA_LEGACY:${protocol}$`));
      assert.deepEqual(
        [...properties.keys()].filter((key) => key.includes("extra_legacy")),
        [],
      );
      assert.doesNotMatch(properties.get("super.users") ?? "ANONYMOUS", /ANONYMOUS/);
    }
  });

  it("adds no key to users' Secrets, and is served only by ClusterIP Services", () => {
    const input = withLegacy({}, { externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test" } });
    const objects = componentSpecsForSettings(loadTestSettings(input).settings).flatMap((spec) => spec.objects);
    const secrets = objects.flatMap((object) =>
      object.kind === "Secret" ? Object.keys(object.body.stringData ?? {}) : [],
    );
    assert.deepEqual(
      secrets.filter((key) => /^(?:external|legacy)\.properties$/.test(key)),
      ["external.properties"],
    );
    const services = objects.flatMap((object) => (object.kind === "Service" ? [JSON.stringify(object.body)] : []));
    const exposed = services.filter((text) => /LoadBalancer|NodePort/.test(text));
    assert.ok(exposed.length > 0 && services.some((text) => text.includes(":9097")));
    assert.deepEqual(
      exposed.filter((text) => /:9097|tcp-x-legacy/.test(text)),
      [],
    );
  });

  it("cannot be switched to a login without an override", () => {
    const problems = changeProblems(withLegacy(), withLegacy({ authentication: null, tls: true }));
    assert.deepEqual(
      problems.map(({ rule, path }) => `${rule} ${path}`),
      ["authentication", "tls"].map((key) => `external-access-removed listeners.additional.legacy.${key}`),
    );
  });

  it("keeps its port from load balancers even if its deployment was interrupted", () => {
    const policies = networkPolicyObjects(uncheckedSettings(withLegacy()), {}).flatMap((object) => {
      if (object.kind !== "NetworkPolicy") return [];
      const outputs = { metadata: { namespace: "kafka", name: object.name, labels: object.labels }, ...object.body };
      return [
        [`urn:kafka:index:X$kubernetes:networking.k8s.io/v1:NetworkPolicy::${object.name}`, { outputs }] as const,
      ];
    });
    const deployed = extractDeployedObjects(Object.fromEntries(policies), "urn:", "");
    const applied = flattenAppliedSettings(uncheckedSettings(WITHOUT_LISTENER));
    const deploy = (next: SettingsInput) =>
      enforceChangeRules(applied, uncheckedSettings(next), [], undefined, deployed);
    assert.deepEqual([withLegacy(), WITHOUT_LISTENER].flatMap(deploy), []);
    assert.throws(
      () => deploy(withOffice({ port: 9097 })),
      (error) => error instanceof SettingsError && error.problems[0]?.rule === "anonymous-port-reused",
    );
  });

  it("makes the Jobs fail in production if the policies are not enforced", () => {
    const checks = (["development", "production"] as const).map((profile) => {
      const settings = uncheckedSettings(withLegacy({}, { profile }));
      const inputs = componentSpecsForSettings(settings);
      const { listeners } = readCommandInput(preflightCommand, { inputs });
      const reconcileJobs = [...filterByKind(inputs, "Job"), ...filterByKind(inputs, "CronJob")].filter(({ name }) =>
        name.startsWith(settings.names.topicsJob),
      );
      return [
        listeners?.anonymous?.closed?.port,
        readCommandInput(reconcileCommand, { inputs: reconcileJobs[0] }).users?.closed?.port,
        reconcileJobs.filter(({ body }) => JSON.stringify(body).includes(POLICY_PROBE_LABEL)).length,
        policyProbeTarget(settings)?.mustBeClosed,
      ];
    });
    assert.deepEqual(checks, [
      [undefined, undefined, 0, false],
      [9080, 9080, 2, true],
    ]);
  });
});

describe("the anonymous user", () => {
  it("gets its roles and quotas once, and nothing for the dead-letter topic", () => {
    const anonymous = {
      roles: [{ role: "consumer" as const, topics: ["orders"], groups: ["meters"] }],
      quotas: { consumerRate: "1Ki" },
    };
    const { actions } = plan(withLegacy({}, { users: { anonymous }, topics: { deadLetter: "failed" } }), {});
    const add = [MARKER, ...allowAcls(["Read"], "group", "meters"), ...allowAcls(["Read"], "topic", "orders")];
    assert.deepEqual(actions, [
      { kind: "rights", login: "ANONYMOUS", add, remove: [] },
      {
        kind: "quotas",
        login: "ANONYMOUS",
        client: "",
        changes: [{ key: "consumer_byte_rate", from: null, to: 1024 }],
      },
    ]);
  });

  it("loses an ACL that somebody added, and all ACLs with the last listener", () => {
    const removal = (remove: Acl[]) => [{ kind: "rights", login: "ANONYMOUS", add: [], remove }];
    assert.deepEqual(plan(withLegacy(), { ANONYMOUS: [MARKER, ...WRITE, ...READ_ALL] }).actions, removal(READ_ALL));
    assert.deepEqual(
      plan(withLegacy({ authentication: null, tls: true }), { ANONYMOUS: [MARKER, ...WRITE] }).actions,
      removal([...WRITE, MARKER]),
    );
  });

  it("is left alone by a team's run", () => {
    assert.deepEqual(plan(WITHOUT_LISTENER, { ANONYMOUS: [MARKER, ...WRITE] }, {}, false).actions, []);
  });

  it("keeps its ACLs and quotas in a stack that never had such a listener, also through a restore", () => {
    const quotas = { producer_byte_rate: 5 };
    const { actions, unmanaged } = plan(WITHOUT_LISTENER, { ANONYMOUS: WRITE }, { ANONYMOUS: { "": quotas } });
    assert.deepEqual([actions, unmanaged], [[], ["ANONYMOUS"]]);
    const rights = [{ principal: "User:ANONYMOUS", acls: WRITE.map(formatAcl) }];
    const backup = { topics: [], rights, limits: [{ entity: { user: "ANONYMOUS" }, quotas }], users: [], groups: [] };
    const target = buildRestoreTarget(backup, { topics: [], users: declared(WITHOUT_LISTENER) });
    assert.deepEqual([target.rights, target.limits, target.revoked], [rights, backup.limits, undefined]);
  });

  it("makes the reconcile Job fail while an ACL for every user gives it more", async () => {
    const withWildcard = (input: SettingsInput) => {
      const kafka = fakeKafka();
      kafka.acls.push(...READ_ALL.map((acl) => ({ ...encodeAcl(acl), principal: "User:*" })));
      return run(kafka, [], { access: accessOf(input) });
    };
    const [open, closed] = [await withWildcard(withLegacy()), await withWildcard(WITHOUT_LISTENER)];
    assert.deepEqual([open.code === 0, closed.code === 0], [false, true]);
    assert.match(open.lines.join("\n"), /applied: 1 change; but .*User:\* has ALLOW ACLs \(allow Read on topic "\*"/);
  });

  it("gains no access, but still loses access, while the policies are not enforced", async () => {
    const kafka = fakeKafka();
    kafka.acls.push(...[MARKER, ...READ_ALL].map((acl) => ({ ...encodeAcl(acl), principal: "User:ANONYMOUS" })));
    const [unenforced, enforced] = await whileOpenAndClosed((closed) =>
      computeAccessChanges(kafka.cluster, accessOf(withLegacy(), closed)),
    );
    const rights = { kind: "rights", login: "ANONYMOUS", remove: READ_ALL };
    assert.deepEqual([unenforced.actions, enforced.actions], [[{ ...rights, add: [] }], [{ ...rights, add: WRITE }]]);
    assert.match(unenforced.anonymousProblem ?? "", /got no new ACLs, because this Job reached/);
    assert.equal(enforced.anonymousProblem, undefined);
  }).timeout(10_000);

  it("gets no ACL of a former role back from a backup", () => {
    const rights = [{ principal: "User:ANONYMOUS", acls: [MARKER, ...READ_ALL].map(formatAcl) }];
    const backup = { topics: [], rights, limits: [], users: [], groups: [] };
    const restored = (input: SettingsInput) =>
      buildRestoreTarget(backup, { topics: [], users: declared(input) }).rights.flatMap(({ acls }) => acls);
    assert.deepEqual([restored(withLegacy()), restored(WITHOUT_LISTENER)], [[...WRITE, MARKER].map(formatAcl), []]);
  });

  it("appears in the plan when it gains or loses access", () => {
    const lines = (from: SettingsInput, to: SettingsInput) =>
      formatUserPlan(toAppliedSettings(flattenAppliedSettings(uncheckedSettings(from))), uncheckedSettings(to));
    assert.deepEqual(lines(WITHOUT_LISTENER, withLegacy()), [
      'ANONYMOUS (clients that do not log in): gains Write on topic "orders"',
    ]);
    assert.deepEqual(lines(withLegacy(), WITHOUT_LISTENER), ['ANONYMOUS: loses Write on topic "orders"']);
    assert.deepEqual(lines(withLegacy(), withLegacy()), []);
  });

  it("is checked by the rules for roles, and cannot be declared as a user", () => {
    const found = (users: SettingsInput["users"]) =>
      settingsProblems(withLegacy({}, { users })).map(({ rule, path }) => `${rule} ${path}`);
    assert.deepEqual(found({ anonymous: { roles: [{ role: "producer", topics: ["order"], groups: ["g"] }] } }), [
      "user-topic-unknown users.anonymous.roles[0].topics",
      "role-key-needless users.anonymous.roles[0].groups",
    ]);
    assert.deepEqual(found({ items: { ANONYMOUS: { roles: [{ role: "producer", topics: ["orders"] }] } } }), [
      "user-name-invalid users.items.ANONYMOUS",
    ]);
  });
});

describe("the preflight of a stack with a listener without authentication", () => {
  /** Checks the next settings against a broker that runs with the previous settings, and has these ACLs. */
  function check(
    previous: SettingsInput,
    next: SettingsInput,
    acls: Record<string, Acl[]> = {},
    closed?: ClosedEndpoint,
  ) {
    const configs = flattenProperties(brokerProperties(uncheckedSettings(previous))).map(([name, value]) => ({
      name,
      value,
    }));
    const call = (_target: unknown, api: string, filter: { principal?: string }) => {
      const found = api === "DescribeAcls" ? (acls[filter.principal?.replace("User:", "") ?? ""] ?? []) : [];
      const resources = found.map(encodeAcl).map((binding) => ({ ...binding, acls: [binding] }));
      return Promise.resolve({ brokers: [{ nodeId: 0 }], results: [{ configs }], errorCode: 0, resources });
    };
    const { anonymous, ...checks } = listenerChecks(uncheckedSettings(next));
    return findListenerBlocker({ call } as unknown as KafkaClusterClient, {
      ...checks,
      anonymous: anonymous && { closed },
    });
  }
  const SECURED = withLegacy({ authentication: null, tls: true, clientCa: "platform" });

  it("refuses ACLs that would apply at once, unless such a listener is already open", async () => {
    assert.match(
      (await check(SECURED, withLegacy(), { ANONYMOUS: WRITE })) ?? "",
      /User:ANONYMOUS has ALLOW ACLs \(on "orders"/,
    );
    assert.match((await check(SECURED, withLegacy(), { "*": WRITE })) ?? "", /User:\* has ALLOW ACLs/);
    assert.equal(await check(SECURED, withLegacy()), undefined);
    assert.equal(await check(withLegacy({ tls: true }), withLegacy(), { ANONYMOUS: WRITE }), undefined);
  });

  it("accepts the stack's own ACLs, which a drift check can create before the listener opens", async () => {
    assert.equal(await check(SECURED, withLegacy(), { ANONYMOUS: [MARKER, ...WRITE] }), undefined);
  });

  it("refuses if it reaches a port that the policies close", async () => {
    const [unenforced, enforced] = await whileOpenAndClosed((closed) => check(SECURED, withLegacy(), {}, closed));
    assert.match(unenforced ?? "", /any pod could use the listener/);
    assert.equal(enforced, undefined);
  }).timeout(10_000);

  it("refuses to pass a port between such a listener and another listener", async () => {
    const office = withOffice({ port: 9097 });
    const balanced = { type: "loadBalancer" as const, port: 9097, hostTemplate: "b{id}.corp.test" };
    const sameName = stackWithListeners({ legacy: balanced });
    const moved = withLegacy({ port: 9099 }, { listeners: { additional: { office: balanced } } });
    for (const [previous, next] of [
      [office, withLegacy()],
      [sameName, withLegacy()],
      [withLegacy(), moved],
    ] as const)
      assert.match((await check(previous, next)) ?? "", /^port 9097 would pass from/);
    assert.equal(await check(office, withLegacy({ port: 9099 })), undefined);
  });

  it("refuses to reuse the port or open the plaintext mode in the deployment that removes the last such listener", async () => {
    assert.match((await check(withLegacy(), withOffice({ port: 9097 }))) ?? "", /^port 9097 would pass from/);
    assert.match((await check(withLegacy(), { security: { mode: "plaintext" } })) ?? "", /would be super users/);
    assert.equal(await check(withLegacy(), withOffice({ port: 9099 })), undefined);
    assert.equal(await check(withOffice({ port: 9097 }), { security: { mode: "plaintext" } }), undefined);
  });

  it("refuses to open such a listener while a broker still has the plaintext mode", async () => {
    assert.match((await check({ security: { mode: "plaintext" } }, withLegacy())) ?? "", /super user/);
    assert.equal(await check({ security: { mode: "scram" } }, withLegacy()), undefined);
  });
});
