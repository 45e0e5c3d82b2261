/** Formats a reconcile plan like a diff, with one line per action. */

import { formatAcl } from "../../../kafka/access/acl.ts";
import { ANY_CLIENT_ID } from "../../../kafka/access/userFile.ts";
import { formatFeatureLevel } from "../../../kafka/features.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { redactPropertyValue } from "../../../kafka/values/redaction.ts";
import type { AccessAction } from "../../users/job/plan.ts";
import type { ConfigChange } from "./configChange.ts";
import type { FeatureLevelChange, ReconcileAction, ReconcilePlan } from "./plan.ts";

/** The maximum number of unmanaged names in the text output. `--json` lists all of them. */
const MAX_NAMES_SHOWN = 20;

/** Returns the lines that follow the actions. They list the topics and users that are left alone, and the totals. */
export function formatReconcileSummary(plan: ReconcilePlan): string[] {
  const lines: string[] = [];
  if (plan.unmanaged.length > 0)
    lines.push(`  unmanaged, left alone: ${summarizeList(plan.unmanaged, MAX_NAMES_SHOWN)}`);
  const users = plan.unmanagedUsers ?? [];
  if (users.length > 0) lines.push(`  undeclared users, left alone: ${summarizeList(users, MAX_NAMES_SHOWN)}`);
  const denied = plan.deniedUsers ?? [];
  if (denied.length > 0) lines.push(`  DENY ACLs added by hand, left alone: ${summarizeList(denied, MAX_NAMES_SHOWN)}`);
  return [...lines, formatTotals(plan)];
}

export function formatReconcileAction(action: ReconcileAction): string {
  switch (action.kind) {
    case "finalise":
      return `^ finalise ${action.features.map(formatFeature).join(", ")}; cannot be undone`;
    case "configure":
      return `~ configure brokers  ${action.changes.map(formatConfigChange).join(", ")}`;
    case "create":
      return `+ create ${action.topic}  ${formatTopicSpec(action.spec)}`;
    case "grow":
      return `~ grow ${action.topic}  ${action.from} → ${action.to} partitions`;
    case "alter":
      return `~ alter ${action.topic}  ${action.changes.map(formatConfigChange).join(", ")}`;
    case "replicationFactor":
      return `~ replication factor of ${action.topic}  ${action.from === action.to ? `${action.to}, under way` : `${action.from} → ${action.to}`}`;
    case "delete":
      return `- delete ${action.topic}  ${pluralize(action.partitions, "partition")} and their records`;
    case "recreate":
      return `± recreate ${action.topic}  ${action.from} partitions and their records → ${formatTopicSpec(action.spec)}`;
    case "rights":
    case "quotas":
    case "credential":
      return formatAccess(action);
    case "refuse":
      return `! refuse ${action.topic}  ${action.field} ${action.found} → ${action.wanted}: ${action.reason}`;
  }
}

const CREDENTIAL_PREFIXES = { create: "+ password of", replace: "~ password of", lock: "- password of" } as const;

function formatAccess(action: AccessAction): string {
  const user = `user ${action.login}`;
  switch (action.kind) {
    case "credential":
      return `${CREDENTIAL_PREFIXES[action.change]} ${user}`;
    case "quotas":
      return `~ quotas of ${user}${action.client === ANY_CLIENT_ID ? "" : ` by client id ${action.client}`}  ${action.changes.map(({ key, from, to }) => `${key} ${from ?? "none"} → ${to ?? "none"}`).join(", ")}`;
    case "rights":
      return `~ ACLs of ${user}  ${[
        ...action.add.map((acl) => `+ ${formatAcl(acl)}`),
        ...action.remove.map((acl) => `- ${formatAcl(acl)}`),
      ].join(", ")}`;
  }
}

function formatTopicSpec(spec: Extract<ReconcileAction, { kind: "create" }>["spec"]): string {
  const config = Object.entries(spec.config)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => ` ${key}=${redactPropertyValue(key, value)}`);
  return [`${pluralize(spec.partitions, "partition")} × ${spec.replicationFactor}`, ...config].join(" ");
}

function formatFeature({ feature, from, to }: FeatureLevelChange): string {
  return `${feature} ${formatFeatureLevel(feature, from)} → ${formatFeatureLevel(feature, to)}`;
}

function formatConfigChange({ key, from, to }: ConfigChange): string {
  const text = (value: string | null) => (value === null ? "default" : redactPropertyValue(key, value));
  return `${key} ${text(from)} → ${text(to)}`;
}

function formatTotals(plan: ReconcilePlan): string {
  const configs = plan.actions.reduce(
    (sum, action) => sum + (action.kind === "configure" ? action.changes.length : 0),
    0,
  );
  const verbs = [
    ["create", "to create"],
    ["grow", "to grow"],
    ["alter", "to alter"],
    ["replicationFactor", "with another replication factor"],
    ["recreate", "to recreate"],
    ["delete", "to delete"],
    ["refuse", "refused"],
    ["rights", "with other ACLs"],
    ["quotas", "with other quotas"],
    ["credential", "with another password"],
  ] as const;
  const parts = verbs.flatMap(([kind, verb]) => {
    const found = plan.actions.filter((action) => action.kind === kind).length;
    return found > 0 ? [`${found} ${verb}`] : [];
  });
  const features = plan.actions.flatMap((action) => (action.kind === "finalise" ? action.features : []));
  const raised = features.length > 0 ? [`${pluralize(features.length, "feature")} to finalise`] : [];
  const brokers = configs > 0 ? [`${pluralize(configs, "broker config")} to change`] : [];
  return `plan: ${[...raised, ...brokers, ...parts, `${plan.unchanged} unchanged`, `${plan.unmanaged.length} unmanaged`].join(", ")}`;
}
