/**
 * Checks the reports of `deploy up` and `deploy verify` about load balancers, with the Services and events of a real
 * API server.
 */
import assert from "node:assert/strict";
import { externalAccessObjects } from "../../components/externalAccess/objects.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { filterByKind } from "../../components/shared/objects.ts";
import { describeRejectedLoadBalancers, waitForLoadBalancers } from "../../deploy/cluster/network/loadBalancers.ts";
import { checkLoadBalancers } from "../../deploy/cluster/objectChecks.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { resolveKubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { loadTestSettings } from "../support/settings/load.ts";

describe("the check of load balancers on a simulated EKS", function () {
  this.timeout(300_000);
  let cloud: ImitatedCloud;
  let namespace: string;
  let count = 0;

  /** Returns the checks of a namespace administrator for a stack with these settings. */
  function checksFor(change: SettingsInput["externalAccess"] = {}) {
    const externalAccess = { enabled: true, hostTemplate: "kafka-{id}.corp.test", ...change };
    const { settings } = loadTestSettings({ preset: "none", namespace: { name: namespace }, externalAccess });
    const access = resolveKubeconfigSource(settings.kubernetes, { KUBECONFIG: cloud.kubeconfigPath("tenant") });
    const { core } = createKubernetesClient(access);
    return {
      settings,
      rejected: () => describeRejectedLoadBalancers(core, settings),
      up: (onWait: () => void = () => assert.fail("waited")) => waitForLoadBalancers(core, settings, onWait, 100),
      verify: async () => {
        const { results, warnings } = await checkLoadBalancers(core, settings);
        return { states: results.map(({ state }) => state), detail: results[0]?.detail ?? "", warnings };
      },
    };
  }

  async function addEvent(service: string, type: string, reason: string, message: string, uid?: string): Promise<void> {
    const path = `/api/v1/namespaces/${namespace}`;
    const { metadata } = await cloud.api.get<{ metadata: { uid: string } }>(`${path}/services/${service}`);
    const involvedObject = { kind: "Service", namespace, name: service, uid: uid ?? metadata.uid };
    await cloud.api.send("POST", `${path}/events`, {
      metadata: { generateName: service },
      involvedObject,
      type,
      reason,
      message,
    });
  }

  before(async () => {
    cloud = await sharedCloud("eks");
  });
  beforeEach(async () => {
    count += 1;
    namespace = `load-balancers-${count}`;
    await cloud.setLoadBalancers("never");
    await cloud.createNamespace(namespace, "tenant");
    const { externalAccess, names } = checksFor().settings;
    const pods = ["kafka-0", "kafka-1", "kafka-2"];
    const brokers = pods.map((pod, id) => ({ id, pod }));
    const args = { labels: {}, bootstrap: names.bootstrap, brokers, selector: { app: "kafka" } };
    for (const { name, body } of filterByKind(externalAccessObjects(externalAccess, args), "Service"))
      await cloud.api.apply({ ...body, apiVersion: "v1", kind: "Service", metadata: { name, namespace } });
  });
  afterEach(() => cloud.deleteNamespace(namespace));

  it("waits for addresses that arrive late", async () => {
    await addEvent("kafka-0-external", "Normal", "EnsuringLoadBalancer", "Ensuring load balancer");
    const checks = checksFor();
    assert.deepEqual(await checks.up(() => void cloud.setLoadBalancers("hostname")), []);
    assert.deepEqual(await checks.verify(), { states: ["ok"], detail: "4/4", warnings: [] });
  });

  it("only warns if no controller answers, and does not wait again in the next deployment", async () => {
    const checks = checksFor({ addressTimeout: "2s" });
    const warnings = await checks.up(() => undefined);
    assert.match(
      warnings.join("\n"),
      /^No load .*kafka-0-external, .*no controller has answered.*addressTimeout=null\.$/,
    );
    assert.deepEqual(await checks.up(), warnings);
    assert.deepEqual(await checks.verify(), { states: ["skip"], detail: "no controller has answered", warnings });
  });

  it("reports a controller's error with a remedy, and fails the verification", async () => {
    const message =
      "Error syncing load balancer: failed to ensure load balancer: LoadBalancerIP cannot be specified for AWS ELB";
    await addEvent("kafka-1-external", "Warning", "SyncLoadBalancerFailed", message);
    await addEvent("kafka-1-external", "Normal", "EnsuringLoadBalancer", "Ensuring load balancer");
    await addEvent("kafka-2-external", "Warning", "SyncLoadBalancerFailed", "stale", "uid-of-a-deleted-service");
    const checks = checksFor();
    const expected = `No load balancer address for Service kafka-1-external in namespace ${namespace}: SyncLoadBalancerFailed: ${message}. Remove externalAccess.addresses, and request Elastic IPs in externalAccess.brokerAnnotations.`;
    assert.deepEqual(await checks.rejected(), [expected]);
    const { states, detail } = await checks.verify();
    assert.deepEqual([states, detail.includes(expected)], [["FAIL"], true]);
  });

  it("ignores the status with addressTimeout null", async () => {
    const checks = checksFor({ addressTimeout: null });
    assert.deepEqual([await checks.up(), await checks.verify()], [[], { states: [], detail: "", warnings: [] }]);
  });
});
