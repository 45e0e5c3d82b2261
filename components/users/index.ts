/**
 * The components for SCRAM users. Their objects come through the context (components/access.ts), because other components need
 * the credentials. The reconcile Job of the topics creates the users and their ACLs in Kafka.
 */

import type { ComponentDefinition } from "../definition.ts";
import { USER_ACL_RULES } from "./rules/acls.ts";
import { OIDC_ISSUER_RULES } from "./rules/issuers.ts";
import { TOKEN_AUTH_RULES } from "./rules/tokens.ts";
import { KAFKA_USER_RULES } from "./rules/users.ts";

/** The passwords of the brokers, the agent and the other components. platformLoginsObjects.ts describes the objects. */
export const platformLogins = {
  id: "logins",
  type: "KafkaPlatformLogins",
  dependsOn: ["namespace"],
  objects: ({ access }) => access.objects.platformLogins,
} satisfies ComponentDefinition;

/** The passwords, ACLs and quotas of the users in the stack file. objects.ts describes the objects. */
export const users = {
  id: "users",
  type: "KafkaUsers",
  title: "Users and ACLs",
  rules: [...KAFKA_USER_RULES, ...TOKEN_AUTH_RULES, ...OIDC_ISSUER_RULES, ...USER_ACL_RULES],
  dependsOn: ["namespace"],
  objects: ({ access }) => access.objects.users,
} satisfies ComponentDefinition;
