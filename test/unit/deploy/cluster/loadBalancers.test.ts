/** Which events of a Service count as the answer of its load balancer's controller, and which remedy they get. */
import assert from "node:assert/strict";
import {
  describeRejectedLoadBalancers,
  type ServiceReader,
  waitForLoadBalancers,
} from "../../../../deploy/cluster/network/loadBalancers.ts";
import { checkLoadBalancers } from "../../../../deploy/cluster/objectChecks.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const UID = "uid-of-the-service";
const minutesAgo = (minutes: number): Date => new Date(Date.now() - minutes * 60_000);

const warningEvent = (message: string, more: object = {}): object => ({
  metadata: {},
  involvedObject: { uid: UID },
  type: "Warning",
  reason: "Failed",
  message,
  source: { component: "service-controller" },
  lastTimestamp: minutesAgo(2),
  ...more,
});

/** Returns a client for one Service, which is an hour old and gets its address when it is read for the third time. */
function clientWith(events: readonly object[], metadata: object = {}): ServiceReader {
  let reads = 0;
  const readService = () => {
    reads += 1;
    return {
      metadata: { name: "kafka-0-external", uid: UID, creationTimestamp: minutesAgo(60), ...metadata },
      spec: { type: "LoadBalancer" },
      status: { loadBalancer: { ingress: reads < 3 ? [] : [{ ip: "203.0.113.1" }] } },
    };
  };
  return {
    listNamespacedService: () => Promise.resolve({ items: [readService()] }),
    listNamespacedEvent: () => Promise.resolve({ items: [...events] }),
  } as unknown as ServiceReader;
}

describe("load balancers without an address", () => {
  const { settings } = loadTestSettings({
    preset: "none",
    externalAccess: { enabled: true, hostTemplate: "kafka-{id}.corp.test" },
  });
  const up = async (client: ServiceReader): Promise<string> =>
    (await waitForLoadBalancers(client, settings, () => undefined, 1)).join("\n");
  const written = (field: string, time: Date): object => ({ fieldsV1: { [field]: {} }, time });

  for (const [name, reporter] of Object.entries({
    "the EndpointSlice controller": { source: { component: "endpoint-slice-controller" } },
    "the API server": { source: {}, reportingComponent: "ipallocator-repair-controller" },
    Kyverno: { source: { component: "kyverno-scan" } },
  })) {
    it(`does not fail the verification because of an event from ${name}`, async () => {
      const { results } = await checkLoadBalancers(clientWith([warningEvent("unrelated", reporter)]), settings);
      assert.deepEqual([results[0]?.state, results[0]?.detail], ["skip", "no controller has answered"]);
    });
  }

  it("waits again after the Service was corrected, and does not repeat the earlier error", async () => {
    const client = () => clientWith([warningEvent("old")], { managedFields: [written("f:spec", minutesAgo(1))] });
    assert.deepEqual([await up(client()), await describeRejectedLoadBalancers(client(), settings)], ["", []]);
  });

  it("does not wait if the controller has rejected the Service since its last change", async () => {
    const managedFields = [written("f:spec", minutesAgo(3)), written("f:metadata", minutesAgo(1))];
    const client = () => clientWith([warningEvent("still wrong")], { managedFields });
    assert.match(await up(client()), /Failed: still wrong/);
    assert.match((await describeRejectedLoadBalancers(client(), settings)).join(), /Failed: still wrong/);
  });

  it("suggests different remedies for Elastic IPs on an internal load balancer and for a wrong number of Elastic IPs", async () => {
    const remedyFor = (message: string) => up(clientWith([warningEvent(message)]));
    assert.match(
      await remedyFor("EIP allocations can only be set for internet facing load balancers"),
      /aws-load-balancer-scheme to internet-facing/,
    );
    assert.match(await remedyFor("count of EIP allocations (1) and subnets (2) must match"), /for each subnet/);
  });

  it("suggests installing the AWS Load Balancer Controller if the Service needs it and no controller answers", async () => {
    const events = [warningEvent("Ensuring load balancer", { type: "Normal" })];
    const withType = (type: string) =>
      up(clientWith(events, { annotations: { "service.beta.kubernetes.io/aws-load-balancer-type": type } }));
    assert.match(await withType("external"), /check that the AWS Load Balancer Controller is installed/);
    assert.doesNotMatch(await withType("nlb"), /AWS Load Balancer Controller/);
  });
});

describe("the load balancers of additional listeners", () => {
  const settingsWith = (office: object = {}) =>
    loadTestSettings({
      preset: "none",
      security: { mode: "scram-tls" },
      listeners: {
        additional: {
          apps: { type: "internal", port: 9095 },
          office: { type: "loadBalancer", port: 9096, hostTemplate: "o{id}.corp.test", ...office },
          partners: { type: "loadBalancer", port: 9097, hostTemplate: "p{id}.corp.test" },
        },
      },
    }).settings;
  const officeWith = (events: readonly object[], metadata: object = {}): ServiceReader => {
    const office = clientWith(events, { name: "kafka-0-external-office", ...metadata });
    const partners = {
      metadata: { name: "kafka-0-external-partners" },
      spec: { type: "LoadBalancer" },
      status: { loadBalancer: { ingress: [{ ip: "203.0.113.2" }] } },
    };
    const client: unknown = {
      ...office,
      listNamespacedService: async (request: { namespace: string }) => ({
        items: [...(await office.listNamespacedService(request)).items, partners],
      }),
    };
    return client as ServiceReader;
  };

  it("are verified for each listener, with a remedy for that listener's settings", async () => {
    const { results } = await checkLoadBalancers(officeWith([warningEvent("bad subnet")]), settingsWith());
    assert.deepEqual(
      results.map(({ state, title }) => `${state} ${title}`),
      [
        "FAIL load balancers of listener office have addresses",
        "ok load balancers of listener partners have addresses",
      ],
    );
    assert.match(
      results[0]?.detail ?? "",
      /kafka-0-external-office .*Check listeners\.additional\.office\.annotations/,
    );
  });

  it("get a warning about their class if no controller has answered, even if another listener has a controller", async () => {
    const { warnings } = await checkLoadBalancers(officeWith([]), settingsWith({ loadBalancerClass: "corp.test/lb" }));
    assert.match(
      warnings.join(),
      /class corp\.test\/lb, or correct listeners\.additional\.office\.loadBalancerClass\..*office\.addressTimeout=null/,
    );
  });

  it("are awaited by a deployment, unless the listener's timeout is null", async () => {
    const progressOf = async (office: object): Promise<string[]> => {
      const lines: string[] = [];
      const client = clientWith([], { name: "kafka-0-external-office", creationTimestamp: new Date() });
      const warnings = await waitForLoadBalancers(client, settingsWith(office), (line) => lines.push(line), 1);
      return [...lines, ...warnings];
    };
    assert.deepEqual(await progressOf({}), ["Waiting for the load balancers of kafka-0-external-office."]);
    assert.deepEqual(await progressOf({ addressTimeout: null }), []);
  });
});
