/** Builds the Job that checks the agent's image. */
import type { types } from "@pulumi/kubernetes";
import { IMAGE_DOWNLOAD_MS, toSecondsRoundedUp } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { HARDENED_CONTAINER_SPEC, HARDENED_POD_SPEC, statelessPodPlacement } from "../shared/pod.ts";

/** Leaves enough time for an autoscaler to add a Kubernetes node. */
const SCHEDULING_MS = 300_000;

/**
 * The preflight itself runs in the agent's image, so it cannot report that this image is missing. This Job does nothing but start
 * that image. It runs again whenever its spec changes, and after an unfinished deployment. Its pod is also the first to show
 * whether pods can start here at all, which Pulumi reports only when the Job times out.
 */
export function agentImageJob(agent: AgentRuntime, labels: Labels): PlatformObject {
  const pod: types.input.core.v1.PodSpec = {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(agent.nodes),
    serviceAccountName: agent.serviceAccount,
    restartPolicy: "Never",
    activeDeadlineSeconds: toSecondsRoundedUp(IMAGE_DOWNLOAD_MS),
    // Additions to the Jobs may mount the volumes that all of them have. The kubelet ignores a volume that nothing mounts.
    volumes:
      agentPodSpec({ ...agent, login: undefined }, { role: "", args: [], brokers: "", inputs: {} }).volumes ?? [],
    containers: [
      {
        ...HARDENED_CONTAINER_SPEC,
        // Pulumi's error quotes this name, and it is the only text that a pod without an image can show.
        name: "check-the-setting-agent-image",
        image: agent.image,
        // The version would be a line of text in the log.
        command: agent.logFormat === "json" ? ["node", "--eval", "0"] : ["node", "--version"],
        resources: agent.resources,
      },
    ],
  };
  const spec = oneShotJobSpec(labels, pod, toSecondsRoundedUp(SCHEDULING_MS + IMAGE_DOWNLOAD_MS));
  return oneShotJobObject({ id: "agent-image", labels, name: "kafka-agent-image", digest: shortDigest(spec), spec });
}
