/**
 * The components that deploy the credentials of SCRAM users. Their objects are built in advance by `platformAccess`,
 * because other components need the credentials too. The users and their ACLs are created in Kafka later, by the
 * reconcile Job of the `topics` component.
 */

import type { ComponentDefinition } from "../definition.ts";
import { USER_ACL_RULES } from "./rules/acls.ts";
import { ANONYMOUS_ACCESS_RULES } from "./rules/anonymous.ts";
import { OIDC_ISSUER_RULES } from "./rules/issuers.ts";
import { TOKEN_AUTH_RULES } from "./rules/tokens.ts";
import { KAFKA_USER_RULES } from "./rules/users.ts";

/** The component for the passwords with which the brokers, the agent and the other components authenticate. */
export const platformLogins = {
  id: "logins",
  type: "KafkaPlatformLogins",
  dependsOn: ["namespace"],
  objects: ({ access }) => access.objects.platformLogins,
} satisfies ComponentDefinition;

/** The component for the passwords, ACLs and quotas of the users that the stack file declares. */
export const users = {
  id: "users",
  type: "KafkaUsers",
  title: "Users and ACLs",
  rules: [...KAFKA_USER_RULES, ...TOKEN_AUTH_RULES, ...OIDC_ISSUER_RULES, ...USER_ACL_RULES, ...ANONYMOUS_ACCESS_RULES],
  dependsOn: ["namespace"],
  objects: ({ access }) => access.objects.users,
} satisfies ComponentDefinition;
