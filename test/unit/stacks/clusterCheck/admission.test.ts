import assert from "node:assert/strict";
import type { AdmissionFacts, ClusterFacts, DryRunFacts } from "../../../../stacks/clusterCheck/facts.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { check, PRODUCTION } from "./support.ts";

const SCC =
  'pods "kafka-" is forbidden: unable to validate against any security context constraint: [provider "anyuid": Forbidden: not usable by user or serviceaccount, provider restricted-v2: runAsUser: Invalid value: 1000]';
const AUTOPILOT =
  "container 'kafka' cpu requests '250m' is lower than the Autopilot minimum required of '500m' for using pod anti affinity";
const POLICY = 'admission webhook "validation.gatekeeper.sh" denied the request: the label team is required';
const quota = (used: string): string =>
  `exceeded quota: team, requested: requests.cpu=510m, used: requests.cpu=${used}, limited: requests.cpu=500m`;
const IN_EXISTING = { ...PRODUCTION, namespace: { create: false } };

/** Returns facts in which the dry runs of the named workloads had the given outcome. */
const answering =
  (names: readonly string[], outcome: Partial<DryRunFacts>, others: Partial<AdmissionFacts> = {}) =>
  ({ workloads }: ClusterNeeds): ClusterFacts => ({
    admission: {
      isElsewhere: false,
      dryRuns: workloads.map(({ workload }) => ({
        workload,
        refusals: [],
        ...(names.includes(workload.name) ? outcome : {}),
      })),
      ...others,
    },
  });
const refusing = (message: string, outcome: Partial<DryRunFacts> = {}, others: Partial<AdmissionFacts> = {}) =>
  answering(["kafka", "kafka-controller"], { refusals: [message], ...outcome }, others);

describe("the check of admission", () => {
  it("quotes a policy once for all the workloads that it refuses", async () => {
    assert.match(
      await check(PRODUCTION, refusing(POLICY)),
      /^error .*StatefulSet kafka-controller, StatefulSet kafka: ".*label team is required".*$/,
    );
  });

  it("suggests podUser if OpenShift rejects a pod, and only warns if the pod's ServiceAccount may have an SCC", async () => {
    const text = await check(PRODUCTION, refusing(SCC, { usedDefaultAccount: true }));
    assert.match(text, /^error .*constraint: \[provider restricted-v2: .* — set namespace\.podUser=assigned$/);
    assert.match(
      await check(PRODUCTION, refusing(SCC, { usedDefaultAccount: true, mayHaveOwnScc: true })),
      /^warning /,
    );
  });

  it("suggests the right setting for each workload that Autopilot rejects", async () => {
    const facts = answering(["kafka-controller", "kafka-disk-guard"], { refusals: [AUTOPILOT] });
    const text = await check({ ...PRODUCTION, podDefaults: 1 }, facts);
    assert.match(
      text,
      /^error .*set controllers\.resources\.requests\.cpu=500m.*\nerror .*kafka-disk-guard.*set podDefaults=2$/,
    );
  });

  it("ignores a rejection of the default ServiceAccount if the dry run used it only as a substitute", async () => {
    const message = "policy restrict-sa: the default ServiceAccount must not be used";
    assert.equal(await check(PRODUCTION, refusing(message, { usedDefaultAccount: true })), "");
    assert.match(await check(PRODUCTION, refusing(message)), /^error /);
  });

  it("reports an exceeded quota as an error only if no pod is using the quota", async () => {
    assert.match(await check(IN_EXISTING, refusing(quota("0"))), /^error /);
    assert.match(await check(IN_EXISTING, refusing(quota("300m"))), /^warning /);
    assert.equal(
      await check({ ...IN_EXISTING, kafka: { heap: "512m" } }, refusing(quota("300m")), { before: IN_EXISTING }),
      "",
    );
  });

  it("ignores the policies of the namespace that the same deployment replaces", async () => {
    const podSecurity = refusing('violates PodSecurity "restricted:latest": privileged');
    assert.equal(await check({ ...PRODUCTION, namespace: { podSecurity: "baseline" } }, podSecurity), "");
    assert.match(await check(IN_EXISTING, podSecurity), /^error /);
    const limits = refusing("maximum cpu usage per Container is 1, but limit is 8");
    const limitRange = { max: { cpu: "8", memory: "32Gi" } };
    assert.equal(await check({ ...PRODUCTION, namespace: { limitRange } }, limits), "");
    assert.match(await check(PRODUCTION, limits), /^error /);
  });

  it("only warns if the deployed pod template of a running stack violates the same policy", async () => {
    const changed = { ...PRODUCTION, kafka: { heap: "512m" } };
    assert.match(
      await check(changed, refusing(POLICY, { earlierRefusals: [POLICY] }), { before: PRODUCTION }),
      /^warning /,
    );
    assert.match(await check(changed, refusing(POLICY, { earlierRefusals: [] }), { before: PRODUCTION }), /^error /);
  });

  it("trusts a dry run in another namespace only for cluster-wide restrictions", async () => {
    const elsewhere = (message: string) => check(PRODUCTION, refusing(message, {}, { isElsewhere: true }));
    assert.match(await elsewhere(AUTOPILOT), /^error /);
    assert.match(await elsewhere(POLICY), /^warning /);
    assert.equal(await elsewhere(quota("0")), "");
    assert.equal(await elsewhere("Using 'default' namespace is not allowed"), "");
    assert.match(
      await check(PRODUCTION, answering([], {}, { namespaceRefusal: POLICY })),
      /^error .*namespace\.create=false$/,
    );
  });

  it("only warns if a policy admits the workload and refuses its pod, which a controller will create", async () => {
    const podOnly = (message: string) => check(IN_EXISTING, refusing(message, { isWorkloadAdmitted: true }));
    for (const message of [POLICY, "ValidatingAdmissionPolicy 'pods' with binding 'pods' denied request: no"])
      assert.match(await podOnly(message), /^warning .*controller.*$/);
    assert.match(await podOnly('Pod "kafka-x" is invalid: volumeMounts[0].name: Not found'), /^error /);
  });

  it("only warns inside another Pulumi program, which may create the PriorityClass or satisfy the policy", async () => {
    const missing = refusing("no PriorityClass with name high was found");
    assert.match(await check(PRODUCTION, missing), /^error \[priority-class-missing\]/);
    assert.match(await check(PRODUCTION, missing, { isWholeProgram: false }), /^warning /);
    assert.match(await check(PRODUCTION, refusing(POLICY), { isWholeProgram: false }), /^warning /);
  });

  it("warns if admission changes a resource quantity, but not if it only changes the notation", async () => {
    const admitted = (cpu: string) =>
      answering(["kafka"], { admitted: [{ name: "kafka", resources: { requests: { cpu } } }] });
    assert.match(
      await check(PRODUCTION, admitted("750m")),
      /^warning \[admission-changes-resources\].*requests\.cpu from 500m to 750m/,
    );
    assert.equal(await check(PRODUCTION, admitted("0.5")), "");
  });
});
