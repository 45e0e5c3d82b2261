/** The change rules of external access apply to each additional listener. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { isSharedByNodes } from "../../../../../stacks/settings/schemaKeys.ts";
import { addSettingsMissingFromState, flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import {
  APPS_LISTENER,
  OFFICE_LISTENER,
  stackWithListeners,
  withApps,
  withOffice,
} from "../../../../support/settings/additionalListeners.ts";
import { changeProblems, uncheckedSettings } from "../../../../support/settings/changes.ts";

const OFFICE = "listeners.additional.office";
const APPS = "listeners.additional.apps";
const NONE = stackWithListeners({});
const CLASS = { loadBalancerClass: "service.k8s.aws/nlb" };
const SECRET = { certificate: { secret: "corp-tls" } };
const ISSUER = { certificate: { issuer: { name: "company", kind: "ClusterIssuer" } } };
const RANGES = { sourceRanges: ["192.0.2.0/24"] };
const LOCAL = { ...OFFICE_LISTENER, ...RANGES, trafficPolicy: "Local" as const };
const POLICIES = { security: { networkPolicies: true } };

const external = (keys: SettingsInput["externalAccess"] = {}): SettingsInput =>
  stackWithListeners({}, { externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", ...keys } });

type Change = readonly [what: string, from: SettingsInput, to: SettingsInput];

describe("the change rules for additional listeners", () => {
  const refused: Readonly<Record<string, readonly (readonly [...Change, path: string])[]>> = {
    "external-access-removed": [
      ["removing load balancers", withOffice(), NONE, OFFICE],
      ["renaming an internal listener", withApps(), stackWithListeners({ pods: APPS_LISTENER }), APPS],
      ["another port", withApps(), withApps({ port: 9097 }), `${APPS}.port`],
      ["another type", withApps(), withApps({ ...OFFICE_LISTENER, port: APPS_LISTENER.port }), `${APPS}.type`],
      ["the first advertised port", withOffice(), withOffice({ advertisedPort: 443 }), `${OFFICE}.advertisedPort`],
      ["other broker hosts", withOffice(), withOffice({ hostTemplate: "k{id}.corp.test" }), `${OFFICE}.hostTemplate`],
      ["another bootstrap host", withOffice(), withOffice({ bootstrapHost: "k.corp.test" }), `${OFFICE}.bootstrapHost`],
      ["a first load balancer class", withOffice(), withOffice(CLASS), `${OFFICE}.loadBalancerClass`],
      ["removing the load balancer class", withOffice(CLASS), withOffice(), `${OFFICE}.loadBalancerClass`],
      [
        "a first load balancer class for externalAccess",
        external(),
        external(CLASS),
        "externalAccess.loadBalancerClass",
      ],
    ],
    "outside-authority-changed": [
      ["the first issuer", withApps(), withApps(ISSUER), `${APPS}.certificate`],
      ["another Secret", withOffice(SECRET), withOffice({ certificate: { secret: "new" } }), `${OFFICE}.certificate`],
      ["the first Secret of externalAccess", external(), external(SECRET), "externalAccess.certificate"],
    ],
    "load-balancer-may-be-replaced": [
      [
        "the first bootstrap address",
        withOffice({ addresses: { brokers: [] } }),
        withOffice({ addresses: { brokers: [], bootstrap: "192.0.2.7" } }),
        `${OFFICE}.addresses.bootstrap`,
      ],
    ],
    "policy-narrowed-amid-others": [
      [
        "narrowing one listener while another is added",
        withOffice(RANGES, POLICIES),
        stackWithListeners({ office: LOCAL, apps: APPS_LISTENER }, POLICIES),
        `${OFFICE}.trafficPolicy`,
      ],
    ],
  };
  for (const [rule, changes] of Object.entries(refused))
    for (const [what, from, to, path] of changes)
      it(`report ${what} as ${rule}`, () => {
        assert.deepEqual(
          changeProblems(from, to).map((problem) => [problem.rule, problem.path]),
          [[rule, path]],
        );
      });

  const { bootstrapHost: _, ...withoutBootstrapHost } = OFFICE_LISTENER;
  const allowed: readonly Change[] = [
    [
      "adding listeners",
      external(),
      {
        ...external(),
        listeners: { additional: { office: { ...OFFICE_LISTENER, ...CLASS, ...SECRET }, apps: APPS_LISTENER } },
      },
    ],
    ["adding a bootstrap host", stackWithListeners({ office: withoutBootstrapHost }), withOffice()],
    ["spelling out the advertised port", withOffice(), withOffice({ advertisedPort: OFFICE_LISTENER.port })],
    [
      "adding annotations and source ranges",
      withOffice(SECRET),
      withOffice({ ...SECRET, ...RANGES, annotations: { tier: "gold" } }),
    ],
    ["narrowing a listener if nothing else changes", withOffice(RANGES, POLICIES), withOffice(LOCAL, POLICIES)],
  ];
  for (const [what, from, to] of allowed)
    it(`allow ${what}`, () => {
      assert.deepEqual(changeProblems(from, to), []);
    });

  it("count the first use of a key as a change", () => {
    const firstUses = [
      [
        { security: { mode: "scram-tls" } },
        { security: { mode: "scram-tls" }, listeners: { additional: { apps: APPS_LISTENER } } },
      ],
      [withOffice(), withOffice({ addressTimeout: "10m", ...SECRET })],
      [external(ISSUER), external({ ...CLASS, ...SECRET })],
    ] as const;
    for (const [from, to] of firstUses) {
      const applied = flattenAppliedSettings(uncheckedSettings(from));
      assert.deepEqual(addSettingsMissingFromState(applied, uncheckedSettings(to)), applied);
    }
  });

  it("let an interrupted change of their port be abandoned, unlike a change of a built-in listener's port", () => {
    const paths = [`${APPS}.port`, "listeners.client.port", "listeners.replication.port", "listeners.controller.port"];
    assert.deepEqual(
      paths.map((path) => isSharedByNodes(path, "9096")),
      [false, true, true, true],
    );
  });
});
