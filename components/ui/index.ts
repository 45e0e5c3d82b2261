/** The web UI component. The ACLs of its Kafka user make it read-only. */

import { ACL_CLUSTER_RESOURCE_NAME, allowAcls } from "../../kafka/access/acl.ts";
import { connectLoginDependencies } from "../connect/authentication.ts";
import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import { UI_USER, uiUrl } from "./names.ts";
import { uiObjects } from "./objects.ts";
import { UI_RULES } from "./rules.ts";

export const ui = {
  id: "ui",
  type: "KafkaUi",
  title: "Web UI",
  isEnabled: (stack) => stack.ui.enabled,
  rules: UI_RULES,
  // No ports are listed, because the UI has its own network policy, which applies with or without the stack's policies.
  pods: () => [{ app: SHARED_SERVICES.ui.app, ports: [] }],
  possibleUsers: () => [UI_USER],
  users: () => ({
    [UI_USER]: [
      ...allowAcls(["Describe", "DescribeConfigs"], "cluster", ACL_CLUSTER_RESOURCE_NAME),
      ...allowAcls(["Read", "DescribeConfigs"], "topic", "*"),
      ...allowAcls(["Describe"], "group", "*"),
    ],
  }),
  outputs: (stack) => ({ ui: uiUrl(stack) }),
  dependsOn: (context) => [...applicationDependencies(context), ...connectLoginDependencies(context.stack)],
  objects: uiObjects,
} satisfies ComponentDefinition;
