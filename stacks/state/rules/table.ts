/** Lists all change rules. */
import { CLIENT_CERTIFICATE_CHANGE_RULES } from "./clientCertificates.ts";
import { IDENTITY_CHANGE_RULES } from "./identity.ts";
import { LISTENER_CHANGE_RULES } from "./listeners.ts";
import { LOAD_BALANCER_CHANGE_RULES } from "./loadBalancers.ts";
import { MEMORY_CHANGE_RULES } from "./memory.ts";
import { MIGRATION_CHANGE_RULES } from "./migration.ts";
import { NAMESPACE_CHANGE_RULES } from "./namespaces.ts";
import { OLD_CLIENTS_CHANGE_RULE } from "./oldClients.ts";
import { POOL_CHANGE_RULES } from "./pools.ts";
import { QUORUM_CHANGE_RULES } from "./quorum.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule } from "./rule.ts";
import { SCHEMA_CHANGE_RULES } from "./schemas.ts";
import { SECURITY_CHANGE_RULES } from "./security.ts";
import { STORAGE_CHANGE_RULES } from "./storage.ts";
import { TIERED_STORAGE_CHANGE_RULES } from "./tieredStorage.ts";
import { TOKEN_CHANGE_RULES } from "./tokens.ts";
import { TOPIC_CHANGE_RULES } from "./topics.ts";
import { USER_CHANGE_RULES } from "./users.ts";
import { VERSION_CHANGE_RULES } from "./versions.ts";
import { ZONE_CHANGE_RULES } from "./zones.ts";

export const UNREADABLE_SETTINGS_RULE: ChangeRule = {
  ...CHANGE_RULE_DEFAULTS,
  id: "applied-shape-unreadable",
  severity: ALWAYS_ERROR,
  summary: "The settings of the previous deployment must be readable, because every change is checked against them.",
  // The check is empty, because a check needs readable settings. `changeProblems` in check.ts reports this problem.
  check: () => [],
};

export const CHANGE_RULES: readonly ChangeRule[] = [
  UNREADABLE_SETTINGS_RULE,
  ...IDENTITY_CHANGE_RULES,
  ...NAMESPACE_CHANGE_RULES,
  ...MEMORY_CHANGE_RULES,
  ...STORAGE_CHANGE_RULES,
  ...POOL_CHANGE_RULES,
  ...QUORUM_CHANGE_RULES,
  ...VERSION_CHANGE_RULES,
  OLD_CLIENTS_CHANGE_RULE,
  ...MIGRATION_CHANGE_RULES,
  ...TOPIC_CHANGE_RULES,
  ...TIERED_STORAGE_CHANGE_RULES,
  ...USER_CHANGE_RULES,
  ...TOKEN_CHANGE_RULES,
  ...CLIENT_CERTIFICATE_CHANGE_RULES,
  ...LISTENER_CHANGE_RULES,
  ...LOAD_BALANCER_CHANGE_RULES,
  ...ZONE_CHANGE_RULES,
  ...SECURITY_CHANGE_RULES,
  ...SCHEMA_CHANGE_RULES,
];
