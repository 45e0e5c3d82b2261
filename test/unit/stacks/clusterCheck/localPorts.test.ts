/** Tests the remedies for a local broker whose port is taken. */
import assert from "node:assert/strict";
import { addLocalhostListener, localhostListenerSettings } from "../../../../cli/start/localhost.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { platformLabels } from "../../../../components/shared/labels.ts";
import { readOtherNodePorts } from "../../../../stacks/clusterCheck/read/nodePorts.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { LOCAL_CLUSTER_OVERRIDE } from "../../../../stacks/settings/rules/allowUnsafe.ts";
import { check } from "./support.ts";

const PLATFORM = platformLabels("kafka", { system: "none", environment: "dev" });

const stack = (mode: "combined" | "dedicated", replicas: number, first = 30_000): SettingsInput => ({
  environment: "dev",
  controllers: { mode },
  kafka: { replicas },
  externalAccess: localhostListenerSettings(first),
  allowUnsafe: [LOCAL_CLUSTER_OVERRIDE],
});

/** Returns the remedy while a Service with these labels has the ports 30004 and 30011. */
async function remedyFor(after: SettingsInput, before: SettingsInput | undefined, labels: object): Promise<string> {
  const spec = { ports: [{ nodePort: 30_004 }, { nodePort: 30_011 }] };
  const items = [{ metadata: { name: "web", namespace: "other", labels }, spec }];
  const client = { core: { listServiceForAllNamespaces: () => Promise.resolve({ items }) } } as unknown as ApiClient;
  const otherNodePorts = await readOtherNodePorts(client, "kafka");
  return (await check(after, { otherNodePorts }, before && { before })).replace(/^.* — /, "");
}

describe("the remedy for a local port that is taken", () => {
  it("is a new pool only with dedicated controllers", async () => {
    const scaleUp = (mode: "combined" | "dedicated") => remedyFor(stack(mode, 5), stack(mode, 3), PLATFORM);
    assert.match(await scaleUp("dedicated"), /^put the new brokers into a new pool with firstId: 20 /);
    assert.equal(await scaleUp("combined"), "set kafka.replicas=3, or destroy the stack in namespace other");
  });

  it("does not call another program's Service a stack", async () => {
    assert.equal(
      await remedyFor(stack("combined", 5), stack("combined", 3), { app: "web" }),
      "set kafka.replicas=3, or give Service other/web another node port",
    );
  });

  it("is a free first port in a first deployment, which `start` then uses", async () => {
    assert.equal(await remedyFor(stack("combined", 5), undefined, {}), "set externalAccess.nodePorts.first=30020");
    assert.equal(await remedyFor(stack("combined", 5, 30_020), undefined, {}), "");
    const refusedCopy = addLocalhostListener("config: {}\n", {}, "", []);
    const stackFile = { externalAccess: { nodePorts: { first: 30_020 } } };
    assert.match(addLocalhostListener("config: {}\n", stackFile, refusedCopy, []), /localhost[^]*first: 30020/);
  });
});
