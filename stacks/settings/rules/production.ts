/** Rules for what a stack with `profile: production` must not or should not do. */

import { PRODUCTION_ONLY_ERROR, PRODUCTION_ONLY_WARNING, type SettingsRule } from "../../../components/rule.ts";
import { enabledSecurityModes } from "../../../kafka/security/modes.ts";
import { formatDuration } from "../../../kafka/values/units.ts";

/**
 * The minimum time that a broker gets to shut down. Moving the leaders off a busy broker takes minutes, and a broker
 * that is killed before then has to recover its logs.
 */
const MIN_GRACE_MS = 300_000;

export const PRODUCTION_RULES: readonly SettingsRule[] = [
  {
    id: "prod-auto-create",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary: "In production brokers don't create topics automatically: a misspelt name would become a topic.",
    check: ({ kafka: { autoCreateTopics } }) =>
      autoCreateTopics
        ? [
            {
              path: "kafka.autoCreateTopics",
              found: "true",
              expected: "false",
              remedy: "set kafka.autoCreateTopics=false, or name prod-auto-create in allowUnsafe with a reason",
            },
          ]
        : [],
  },
  {
    id: "prod-plaintext",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production connections are authenticated and encrypted.",
    check: (settings) => {
      const { mode } = settings.security;
      const weakModes = enabledSecurityModes(settings).filter((openMode) => openMode !== "scram-tls");
      return weakModes.length > 0
        ? [
            {
              path: mode === "scram-tls" ? "security.alongside" : "security.mode",
              found: weakModes.join(" and "),
              expected: "scram-tls",
              remedy:
                "bring scram-tls in by security.alongside; until then keep the pods behind security.networkPolicies",
            },
          ]
        : [];
    },
  },
  {
    id: "prod-without-zones",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production brokers have zones: replicas in the same zone are lost together, and existing replicas aren't moved later.",
    check: ({ rackAwareness: { enabled } }) =>
      enabled
        ? []
        : [
            {
              path: "rackAwareness.enabled",
              found: "false",
              expected: "true, before there are topics",
              remedy:
                "set rackAwareness.enabled=true, or name prod-without-zones in allowUnsafe where all nodes are in one zone",
            },
          ],
  },
  {
    id: "prod-unprotected",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production what holds data is protected from deletion.",
    check: ({ deletionProtection }) =>
      deletionProtection
        ? []
        : [
            {
              path: "deletionProtection",
              found: "false",
              expected: "true",
              remedy: "set deletionProtection=true; take it off for a planned tear-down only",
            },
          ],
  },
  {
    id: "prod-shared-hosts",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production no two brokers share a host: its failure would take two replicas at once.",
    check: ({ scheduling: { antiAffinity }, kafka: { replicas } }) =>
      antiAffinity === "required" || replicas === 1
        ? []
        : [
            {
              path: "scheduling.antiAffinity",
              found: antiAffinity,
              expected: "required",
              remedy: "set scheduling.antiAffinity=required, with a node for each broker",
            },
          ],
  },
  {
    id: "prod-short-grace",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production a broker gets 300 s to stop: a killed one has to recover its log.",
    check: ({ kafka: { terminationGrace } }) =>
      terminationGrace >= MIN_GRACE_MS
        ? []
        : [
            {
              path: "kafka.terminationGrace",
              found: formatDuration(terminationGrace),
              expected: "at least 300s",
              remedy: "set kafka.terminationGrace=300s",
            },
          ],
  },
];
