/** Collects the pods, users and topics of a stack's optional components. */
import type { Acl } from "../kafka/access/acl.ts";
import type { TopicSpec } from "../kafka/topicFile.ts";
import { COMPONENT_TABLE } from "./index.ts";
import { monitoringObjects } from "./monitoring/objects.ts";
import { monitoring } from "./monitoring/part.ts";
import type { Settings } from "./settings.ts";
import { type ComponentPods, type DeployableComponent, listComponentPods } from "./shared/part.ts";

export const OPTIONAL_COMPONENTS: readonly DeployableComponent<Settings>[] = [
  { ...monitoring, objects: monitoringObjects },
  ...COMPONENT_TABLE,
];

/** Returns the optional components that are enabled. */
export const enabledComponents = (settings: Settings) =>
  OPTIONAL_COMPONENTS.filter((component) => component.isOn(settings));

/** Returns the pods of the enabled components. */
export const enabledComponentPods = (settings: Settings): ComponentPods[] =>
  listComponentPods(OPTIONAL_COMPONENTS, settings);

/** Returns the Kafka users of the enabled components, with their ACLs. */
export const enabledComponentUsers = (settings: Settings): Readonly<Record<string, readonly Acl[]>> =>
  Object.assign({}, ...enabledComponents(settings).map((component) => component.users?.(settings) ?? {})) as Record<
    string,
    readonly Acl[]
  >;

/** Returns the component users that the stack does not use now, but may have used before or may use later. */
export const unusedComponentUsers = (settings: Settings): string[] => {
  const used = enabledComponentUsers(settings);
  const all = OPTIONAL_COMPONENTS.flatMap((component) => [
    ...(component.logins ?? []),
    ...(component.furtherLogins?.(settings) ?? []),
  ]);
  return all.filter((name) => !(name in used));
};

/** Returns the topics of the enabled components. */
export const enabledComponentTopics = (settings: Settings): TopicSpec[] =>
  enabledComponents(settings).flatMap((component) => component.topics?.(settings) ?? []);
