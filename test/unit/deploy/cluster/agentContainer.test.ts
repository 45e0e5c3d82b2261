import assert from "node:assert/strict";
import type { V1Pod } from "@kubernetes/client-node";
import { diagnoseContainers } from "../../../../deploy/cluster/diagnosis/failingContainers.ts";
import { findAgentContainer, findAgentStatus } from "../../../../deploy/cluster/logs/agentContainer.ts";
import { findUnreadyContainer } from "../../../../deploy/cluster/logs/containerLog.ts";

const exited = (name: string, exitCode: number) => ({ name, ready: false, state: { terminated: { exitCode } } });
const asPod = (pod: unknown) => pod as V1Pod;
const AGENT = { name: "verify", command: ["node", "/opt/agent/agent.mjs", "verify"] };

describe("the pod of a Job with an injected container", () => {
  it("is judged by the agent's container, wherever the other container is", () => {
    const pod = asPod({
      spec: { containers: [{ name: "proxy" }, AGENT] },
      status: { containerStatuses: [exited("proxy", 0), exited("verify", 4)] },
    });
    assert.deepEqual([findAgentContainer(pod), findAgentStatus(pod)?.name], ["verify", "verify"]);
  });

  it("is reported once only the other container is running", () => {
    const running = (name: string) => ({ name, state: { running: {} } });
    const diagnose = (agent: object) =>
      diagnoseContainers({
        metadata: { labels: { "job-name": "kafka-verify" } },
        status: { containerStatuses: [running("proxy"), agent] },
      }).map(({ text }) => text);
    assert.deepEqual(diagnose(running("verify")), []);
    assert.match(diagnose(exited("verify", 0)).join(), /^Job kafka-verify cannot finish, .* container proxy,/);
  });

  it("has not failed because of a native sidecar that the kubelet has stopped at the end", () => {
    const blamedIn = (phase: string) =>
      findUnreadyContainer(
        asPod({
          spec: { initContainers: [{ name: "proxy", restartPolicy: "Always" }], containers: [AGENT] },
          status: { phase, initContainerStatuses: [exited("proxy", 143)], containerStatuses: [exited("verify", 1)] },
        }),
      )?.name;
    assert.deepEqual(["Failed", "Pending"].map(blamedIn), ["verify", "proxy"]);
  });
});
