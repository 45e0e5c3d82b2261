/** Collects the pods, users and topics of the components that a stack has. */

import type { Acl } from "../kafka/access/acl.ts";
import type { TopicSpec } from "../kafka/topicFile.ts";
import type { ComponentDefinition } from "./definition.ts";
import { COMPONENT_TABLE } from "./index.ts";
import type { Settings } from "./settings.ts";
import type { ComponentPods } from "./shared/componentContext.ts";

export const enabledComponents = (stack: Settings): ComponentDefinition[] =>
  COMPONENT_TABLE.filter(({ isEnabled }) => isEnabled?.(stack) ?? true);

export const enabledComponentPods = (stack: Settings): ComponentPods[] =>
  enabledComponents(stack).flatMap(({ pods }) => pods?.(stack) ?? []);

/** Returns the Kafka users of the enabled components, with their ACLs. */
export const enabledComponentUsers = (stack: Settings): Readonly<Record<string, readonly Acl[]>> =>
  Object.fromEntries(enabledComponents(stack).flatMap(({ users }) => Object.entries(users?.(stack) ?? {})));

/** Returns the component users that the stack does not use now, but may have used before or may use later. */
export function unusedComponentUsers(stack: Settings): string[] {
  const used = enabledComponentUsers(stack);
  return COMPONENT_TABLE.flatMap(({ possibleUsers }) => possibleUsers?.(stack) ?? []).filter((name) => !(name in used));
}

export const enabledComponentTopics = (stack: Settings): TopicSpec[] =>
  enabledComponents(stack).flatMap(({ topics }) => topics?.(stack) ?? []);
