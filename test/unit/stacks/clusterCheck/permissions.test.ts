import assert from "node:assert/strict";
import type { V1ClusterRole, V1PolicyRule } from "@kubernetes/client-node";
import { filterByKind } from "../../../../components/shared/objects.ts";
import type { ClusterFacts } from "../../../../stacks/clusterCheck/facts.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { listRequiredRights, type Right } from "../../../../stacks/clusterCheck/rights.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { yamlBlocksOfPage } from "../../../support/clouds/cloudStack.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { poolsInZones, withPools } from "../settings/poolStacks.ts";
import { check, PRODUCTION } from "./support.ts";

const denying =
  (isDenied: (right: Right) => boolean, facts: ClusterFacts = {}, isReadOnly = false) =>
  ({ rights }: ClusterNeeds): ClusterFacts => ({
    namespaceExists: { kafka: true },
    permissions: { denied: rights.filter(isDenied), isReadOnly },
    ...facts,
  });
const isWrite = ({ verb }: Right): boolean => !["get", "list", "watch"].includes(verb);

describe("the check of permissions", () => {
  it("shows a namespace administrator every setting that needs more permissions", async () => {
    const input = { ...PRODUCTION, rackAwareness: { enabled: true }, clients: { namespaces: { billing: {} } } };
    const isBeyondAdmin = (right: Right) =>
      right.namespace !== "kafka" || (right.resource === "namespaces" && isWrite(right));
    const [namespace = "", zones = "", client = "", ...others] = (await check(input, denying(isBeyondAdmin))).split(
      "\n",
    );
    assert.match(namespace, /^error .*may not patch\/delete namespaces.* — set namespace\.create=false/);
    assert.match(zones, /^error .*clusterroles.*get nodes.*the ClusterRole.* — set rackAwareness\.zones=\[/);
    assert.match(client, /^error \S+ clients\.namespaces\.billing: .*get namespaces.*configmaps, secrets/);
    assert.deepEqual(others, []);
  });

  it("suggests zones for pools, which then need no ClusterRole", async () => {
    const facts = denying(({ namespace }) => namespace === "");
    const pools = { a: { firstId: 10, replicas: 2, zone: "zone-a" }, b: { firstId: 30, replicas: 1 } };
    assert.match(
      await check({ ...PRODUCTION, ...withPools(pools) }, facts),
      /^error .*the ClusterRole.* — give each pool a zone in kafka\.pools\.b\.zone\b/,
    );
    assert.equal(await check({ ...PRODUCTION, ...poolsInZones() }, facts), "");
  });

  it("offers to disable the repair if nothing else needs the missing rights", async () => {
    const facts = denying(({ namespace, resource }) => namespace === "billing" && resource.startsWith("role"));
    const input = { ...PRODUCTION, clients: { namespaces: { billing: {} } } };
    assert.match(
      await check({ ...input, repair: { enabled: true } }, facts),
      /^error .* — set repair\.enabled=false, or ask[^\n]*$/,
    );
    assert.equal(await check({ ...input, repair: { enabled: false } }, facts), "");
  });

  it("includes the rights that the stack's Roles grant", async () => {
    const text = await check(
      PRODUCTION,
      denying(({ resource }) => resource === "pods/eviction"),
    );
    assert.match(text, /^error .*may not create pods\/eviction.*unless it may escalate\/bind roles\.rbac/);
  });

  it("only warns about a missing permission that this deployment does not need", async () => {
    const text = await check(
      PRODUCTION,
      denying(({ verb, resource }) => verb === "delete" && resource === "services"),
    );
    assert.match(text, /^warning \[permission-missing\].*may not delete services/);
  });

  it("lets a read-only account preview with one warning, but not deploy", async () => {
    const skipped = [{ check: "admission of pods", reason: "no permission" }];
    const readOnly = denying(isWrite, { skipped }, true);
    assert.match(
      await check(PRODUCTION, readOnly),
      /^warning \[cluster-check-skipped\].*admission of pods.*cannot deploy.*$/,
    );
    assert.match(await check(PRODUCTION, readOnly, { isPreview: false }), /^error \[permission-missing\]/);
  });

  it("assumes that a new namespace may bring permissions, but fails if the account may not create it", async () => {
    const unseen = { namespaceExists: {} };
    const isInside = ({ resource, verb }: Right) => resource !== "namespaces" || verb === "get";
    assert.match(
      await check(PRODUCTION, denying(isInside, unseen)),
      /^warning \[cluster-check-skipped\].*come with the namespace.*$/,
    );
    assert.match(await check(PRODUCTION, denying(isInside)), /error \[permission-missing\] namespace\.name/);
    assert.match(
      await check(PRODUCTION, denying(isWrite, unseen)),
      /^error .*have an administrator create the namespace/,
    );
  });

  it("checks only the permissions that a change to a running stack adds", async () => {
    const text = await check(
      { ...PRODUCTION, rackAwareness: { enabled: true } },
      denying(() => true),
      { before: PRODUCTION },
    );
    assert.match(text, /^error \S+ rackAwareness\.zones: .*$/);
  });

  it("checks the permissions that the Roles of a new release add, although the stack file is unchanged", async () => {
    const roles = filterByKind(componentSpecsForSettings(loadTestSettings(PRODUCTION).settings), "Role");
    const checkUpdate = (newResources: readonly string[]): Promise<string> => {
      const isDeployed = ({ resources = [] }: V1PolicyRule) => !resources.some((name) => newResources.includes(name));
      const roleRules = new Map(
        roles.map(({ name, body }) => [`kafka/${name}`, (body.rules as V1PolicyRule[]).filter(isDeployed)]),
      );
      return check(
        PRODUCTION,
        denying(() => true),
        { before: PRODUCTION, roleRules },
      );
    };
    assert.match(
      await checkUpdate(["leases", "events"]),
      /^error .*may not create\/get\/patch leases\.coordination\.k8s\.io; list events,.*permissions\.md\)$/,
    );
    assert.equal(await checkUpdate([]), "");
  });

  it("does not require permissions for kinds that are not installed yet", async () => {
    const input = { ...PRODUCTION, certificates: { certManager: "install" } } as const;
    const facts = { servedKinds: { "cert-manager.io/v1": [] } };
    assert.equal(
      await check(
        input,
        denying(({ group }) => group === "cert-manager.io", facts),
      ),
      "",
    );
    assert.match(
      await check(
        input,
        denying(({ namespace }) => namespace === "", facts),
      ),
      /^error .*certManager=present/,
    );
  });
});

describe("docs/platforms/permissions.md", () => {
  const [inNamespace, inCluster] = yamlBlocksOfPage("docs/platforms/permissions.md") as V1ClusterRole[];
  const listed = (role: V1ClusterRole | undefined): string[] =>
    (role?.rules ?? []).flatMap(({ apiGroups = [], resources = [], verbs }) =>
      resources.flatMap((resource) => verbs.map((verb) => `${verb} ${apiGroups.join()} ${resource}`)),
    );

  it("lists exactly the permissions that the cluster check requires", () => {
    const { settings } = loadTestSettings(
      deepMergeSettings(ALL_COMPONENTS_ENABLED, {
        namespace: {
          quota: { cpu: "100", memory: "200Gi", storage: "10Ti" },
          limitRange: { max: { cpu: "8", memory: "32Gi" } },
        },
        clients: { namespaces: { billing: { serviceAccount: "billing" } } },
        externalAccess: { gateway: { name: "edge" }, bootstrapHost: "kafka.kafka.test" },
        monitoring: { notify: { slack: { secret: "slack", channel: "#kafka" } } },
      }),
    );
    const withRoutes = { ...settings, externalAccess: { ...settings.externalAccess, type: "route" as const } };
    const required = [settings, withRoutes]
      .flatMap(listRequiredRights)
      .map(({ verb, group, resource }) => `${verb} ${group} ${resource}`);
    assert.deepEqual(new Set([...listed(inNamespace), ...listed(inCluster)]), new Set(required));
  });
});
