/** Lists all change rules. */
import { CLIENT_CERTIFICATE_CHANGE_RULES } from "./clientCertificates.ts";
import { IDENTITY_CHANGE_RULES } from "./identity.ts";
import { ANONYMOUS_LISTENER_CHANGE_RULES } from "./listenerSecurity/anonymous.ts";
import { TLS_OPTIONS_CHANGE_RULE } from "./listenerSecurity/tlsOptions.ts";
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
import { REPLICATION_CHANGE_RULE } from "./topicReplication.ts";
import { RETENTION_CHANGE_RULES } from "./topicRetention.ts";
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

/** The rules in the order in which their problems are reported. The keys are headings of docs/rules.md. */
export const CHANGE_RULES_BY_SUBJECT: Readonly<Record<string, readonly ChangeRule[]>> = {
  "Changes to names and namespaces": [UNREADABLE_SETTINGS_RULE, ...IDENTITY_CHANGE_RULES, ...NAMESPACE_CHANGE_RULES],
  "Changes to memory and volumes": [...MEMORY_CHANGE_RULES, ...STORAGE_CHANGE_RULES],
  "Changes to broker pools": POOL_CHANGE_RULES,
  "Changes to the quorum": QUORUM_CHANGE_RULES,
  "Upgrades and migrations": [...VERSION_CHANGE_RULES, OLD_CLIENTS_CHANGE_RULE, ...MIGRATION_CHANGE_RULES],
  "Changes to topics": [...RETENTION_CHANGE_RULES, ...TOPIC_CHANGE_RULES, REPLICATION_CHANGE_RULE],
  "Changes to tiered storage": TIERED_STORAGE_CHANGE_RULES,
  "Changes to users and credentials": [...USER_CHANGE_RULES, ...TOKEN_CHANGE_RULES, ...CLIENT_CERTIFICATE_CHANGE_RULES],
  "Changes to listeners": [
    ...LISTENER_CHANGE_RULES,
    ...ANONYMOUS_LISTENER_CHANGE_RULES,
    TLS_OPTIONS_CHANGE_RULE,
    ...LOAD_BALANCER_CHANGE_RULES,
  ],
  "Changes to scheduling and zones": ZONE_CHANGE_RULES,
  "Changes to security": SECURITY_CHANGE_RULES,
  "Changes to schemas": SCHEMA_CHANGE_RULES,
};

export const CHANGE_RULES: readonly ChangeRule[] = Object.values(CHANGE_RULES_BY_SUBJECT).flat();
