/** Builds the Deployment that restarts the failed connectors and tasks of a worker group. */

import type { BaseSettings, ComponentContext, ComponentPods } from "../shared/componentContext.ts";
import { shortDigest } from "../shared/digest.ts";
import { agentPodSpec } from "../shared/jobs/agentPod.ts";
import { appSelector, SERVICE_MESH_OPT_OUT } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { podPlacement, type ResourceSettings, withPreferredSpreading } from "../shared/pod.ts";
import { connectorRestartsName, connectorRestartsReplicas, type WorkerGroupSettings } from "./autoRestart.ts";
import { allowsAutoRestart, type ConnectorSpec } from "./config/connector.ts";
import { type RestAuthenticationSettings, requiresRestLogin, restLoginMounts } from "./config/restLogin.ts";
import { CONNECTORS_FOLDER, connectorsConfigMapName } from "./connectorsJob.ts";
import { restartConnectorsCommand } from "./job/index.ts";
import { connectWorkersUrl } from "./workersObjects.ts";

const READINESS_PORT = 8080;

interface RestartsSettingsView extends BaseSettings {
  /** `sidecarResources` is optional, because the released types of the components' settings lack it. */
  readonly agent: BaseSettings["agent"] & { readonly sidecarResources?: ResourceSettings };
}

/**
 * Returns the restart pod of a worker group for the network policies, or nothing if `autoRestart` is off.
 * @param workers the name of the workers
 */
export const connectorRestartsPods = (workers: string, settings: WorkerGroupSettings): ComponentPods[] =>
  connectorRestartsReplicas(settings) === 1
    ? [{ app: connectorRestartsName(workers), usesBrokers: false, ports: [] }]
    : [];

/**
 * Returns the Deployment, or nothing if `autoRestart` is not set. It does not wait for the connectors' Job, because that
 * Job fails while a connector keeps failing, and neither `autoRestart` nor an opt-out could then be applied.
 * @param workers the name of the workers
 * @param workersId the id of the component spec that contains the workers
 */
export function connectorRestartsObjects(
  context: ComponentContext<RestartsSettingsView>,
  workers: string,
  workersId: string,
  connectors: readonly ConnectorSpec[],
  settings: WorkerGroupSettings & RestAuthenticationSettings,
): PlatformObject[] {
  const replicas = connectorRestartsReplicas(settings);
  if (replicas === undefined) return [];
  const { stack, brokers } = context;
  const name = connectorRestartsName(workers);
  const labels = context.labels(name);
  const resources = context.resources(stack.agent.sidecarResources ?? stack.agent.resources);
  const url = connectWorkersUrl(workers, stack.namespace);
  const pod = agentPodSpec(
    { ...context.agent, resources },
    {
      ...restartConnectorsCommand.withInput({ connectors: CONNECTORS_FOLDER, url, port: READINESS_PORT }),
      brokers,
      inputs: { [CONNECTORS_FOLDER]: [connectorsConfigMapName(workers)] },
      secrets: restLoginMounts(workers, requiresRestLogin(settings)),
      variables: { NODE_OPTIONS: "--max-semi-space-size=1" },
      probes: { readinessProbe: { httpGet: { path: "/", port: READINESS_PORT }, periodSeconds: 5, timeoutSeconds: 3 } },
      restartPolicy: "Always",
    },
  );
  // The kubelet takes up to two minutes to update mounted files. Replacing the pod makes an opt-out hold as soon as the
  // deployment has finished.
  const watched = shortDigest(connectors.flatMap((spec) => (allowsAutoRestart(spec) ? [spec.name] : [])).sort());
  const deployment: PlatformObject = {
    kind: "Deployment",
    id: "restarts",
    name,
    labels,
    after: [workersId, "connectors"],
    body: {
      spec: {
        replicas,
        // Two pods would each count their own waits, and restart a connector twice as often.
        strategy: { type: "Recreate" },
        selector: { matchLabels: appSelector(name) },
        template: {
          metadata: {
            labels: { ...labels, ...SERVICE_MESH_OPT_OUT.labels },
            annotations: { ...SERVICE_MESH_OPT_OUT.annotations, "kafka-platform/config": watched },
          },
          spec: { ...pod, ...podPlacement(withPreferredSpreading(stack.scheduling), appSelector(name)) },
        },
      },
    },
  };
  return [deployment];
}
