/** Checks the commands' reports about network policies and load balancers, with real brokers and Jobs. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { SIDECAR_CONTRACT } from "../../components/brokers/sidecarContract.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { assignLoadBalancerAddresses, sourceAddress } from "../support/cluster/loadBalancers.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const TOPIC = "user.events";
const UNENFORCED = /Network policies are not enforced: the verification reached kafka-0\.\S+:9080,/;
const NO_CONTROLLER = /No load balancer address for Service kafka-0-external, .*no controller has answered/;

describe("network policies and load balancers of a running stack", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  const settings = (): SettingsInput => ({
    deletionProtection: false,
    // The first test deploys these settings without the client namespace that `platform.up` adds.
    clients: { namespaces: { selfmonitor: null } },
    monitoring: { enabled: false },
    security: { networkPolicies: true },
    controllers: {
      mode: "dedicated",
      replicas: 1,
      heap: "128m",
      resources: { requests: { cpu: "50m", memory: "384Mi" }, limits: { memory: "448Mi" } },
      storage: { data: "1Gi" },
    },
    externalAccess: {
      enabled: true,
      hostTemplate: "kafka-{id}.outside.test",
      sourceRanges: [`${sourceAddress()}/32`],
      addressTimeout: "10s",
    },
  });

  before(async () => {
    platform = await PlatformUnderTest.open("network", settings());
  });
  after(() => platform.close());

  it("deploys on a cluster that enforces no policies and has no load balancers, and warns of both", async () => {
    platform.stack.configure(settings());
    const deployed = await platform.stack.command("up", "--yes");
    const verified = await platform.stack.command("verify");
    for (const { source } of [UNENFORCED, NO_CONTROLLER]) {
      assert.match(deployed, new RegExp(`! ${source}`));
      assert.match(verified, new RegExp(`^warn +${source}`, "m"));
    }
  });

  it("does not warn once the port is closed and the load balancers have addresses", async () => {
    await assignLoadBalancerAddresses(platform.pods.core, platform.stack.namespace);
    // The local cluster has no plugin that enforces policies, so this drops the packets that such a plugin would drop.
    const network = `--net=/proc/${await platform.pods.mainProcess("kafka-0")}/ns/net`;
    const nft = (input: string) => execFileSync("nsenter", [network, "nft", "-f", "-"], { input: `${input}\n` });
    const rule = `iif != lo ip saddr != ${EMBEDDED_NETWORK.node} tcp dport ${SIDECAR_CONTRACT.port} drop`;
    nft(`table ip enforcement { chain input { type filter hook input priority 0; ${rule}; }; }`);
    try {
      const { healthy, lines, warnings } = await platform.stack.verify();
      assert.deepEqual({ healthy, warnings }, { healthy: true, warnings: [] });
      assert.match(lines.join("\n"), /did not reach kafka-0\.\S+:9080, as intended \(no answer within 3 s\)/);
      assert.match(lines.join("\n"), /ok +load balancers have addresses: 2\/2/);
    } finally {
      nft("delete table ip enforcement");
    }
  });

  it("starts a new broker only once its load balancer has an address", async () => {
    const brokers = [`kafka-0.kafka-headless.${platform.stack.namespace}.svc.cluster.local:9092`];
    const countOnNewBroker = () =>
      withAdmin({ brokers }, async (admin) => {
        const { topics } = await admin.metadata({ topics: [TOPIC], forceUpdate: true });
        return topics.get(TOPIC)?.partitions.filter(({ replicas }) => replicas.includes(1)).length;
      });
    const twoBrokers = { kafka: { replicas: 2, replicationFactor: 1, minInSyncReplicas: 1 } };
    await assert.rejects(platform.up(twoBrokers), /found no load balancer address for Service kafka-1-external/);
    assert.equal((await platform.pods.list("kafka")).length, 1);

    await assignLoadBalancerAddresses(platform.pods.core, platform.stack.namespace);
    await platform.up(twoBrokers);
    assert.ok(Number(await countOnNewBroker()) > 0);
  });
});
