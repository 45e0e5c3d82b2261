/** What the Pulumi state and the cluster contain after a deployment, for tests of `status`. */
import type { Settings } from "../../../components/settings.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import type { Deployment } from "../../../deploy/status/deployed.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";

export const finishedDeployment = (applied: Settings, change: Partial<Deployment> = {}): Promise<Deployment> =>
  Promise.resolve({ progress: "finished", applied, changes: [], objects: [], droppedResources: [], ...change });

export const declaredServices = (settings: Settings): { metadata: { name: string } }[] =>
  filterByKind(componentSpecsForSettings(settings), "Service").map(({ name }) => ({ metadata: { name } }));
