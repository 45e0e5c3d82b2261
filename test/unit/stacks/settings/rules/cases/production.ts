/** The cases for the production profile and for overrides. */
import { type CasesByRule, kafka, production } from "./case.ts";

const WEEKLY_WINDOW = {
  security: { mode: "scram-tls" },
  kafka: { replicas: 3 },
  maintenance: { windows: [{ days: ["Sun"], from: "02:00", to: "04:00" }] },
};

export const PRODUCTION: CasesByRule = {
  "prod-auto-create": [
    {
      what: "automatic topic creation in production",
      bad: production(kafka({ autoCreateTopics: true })),
      good: production(kafka({ autoCreateTopics: false })),
      at: "kafka.autoCreateTopics",
      says: "set kafka.autoCreateTopics=false",
    },
  ],
  "prod-plaintext": [
    {
      what: "production without authentication",
      bad: production({ rackAwareness: { enabled: true } }),
      good: { environment: "dev" },
      at: "security.mode",
      says: "scram-tls",
    },
  ],
  "prod-without-zones": [
    {
      what: "production without rack awareness",
      bad: production(),
      good: production({ rackAwareness: { enabled: true } }),
      at: "rackAwareness.enabled",
      says: "before the first topic is created",
    },
  ],
  "prod-unprotected": [
    {
      what: "production without deletion protection",
      bad: production({ deletionProtection: false }),
      good: production({ deletionProtection: true }),
      at: "deletionProtection",
      says: "planned removal",
    },
  ],
  "maintenance-window-swapped": [
    {
      what: "a window whose times are swapped",
      bad: { maintenance: { windows: [{ days: ["Sat"], from: "05:00", to: "03:00" }] } },
      good: { maintenance: { windows: [{ days: ["Sat"], from: "21:00", to: "05:00" }] } },
      at: "maintenance.windows[0]",
      says: "open for 22 hours",
    },
  ],
  "maintenance-window-too-rare": [
    {
      what: "a weekly window with certificates that are renewed a week before they expire",
      bad: { ...WEEKLY_WINDOW, certificates: { renewBefore: "7d" } },
      good: WEEKLY_WINDOW,
      at: "maintenance.windows",
      says: "certificates.renewBefore",
    },
  ],
  "unattended-without-protection": [
    {
      what: "an unattended stack without deletion protection",
      bad: { unattended: true, deletionProtection: false },
      good: {
        unattended: true,
        deletionProtection: false,
        allowDataLoss: ["deletionProtection: switched off, so the stack can be destroyed"],
      },
      at: "deletionProtection",
      says: "allowDataLoss",
    },
  ],
  "prod-shared-hosts": [
    {
      what: "production brokers that may share a Kubernetes node",
      bad: production({ scheduling: { antiAffinity: "none" } }),
      good: production({ scheduling: { antiAffinity: "required" } }),
      at: "scheduling.antiAffinity",
      says: "a Kubernetes node for each broker",
    },
  ],
  "prod-short-grace": [
    {
      what: "a grace period that is too short for a broker to shut down",
      bad: production(kafka({ terminationGrace: "30s" })),
      good: production(kafka({ terminationGrace: "10m" })),
      at: "kafka.terminationGrace",
      says: "at least 300s",
    },
  ],
  "allow-unsafe-unknown": [
    {
      what: "an override of a rule that does not exist",
      bad: { allowUnsafe: [{ rule: "even-quorums", reason: "a test" }] },
      good: { allowUnsafe: [{ rule: "even-quorum", reason: "a test" }] },
      at: "allowUnsafe[0].rule",
      says: "did you mean even-quorum?",
    },
    {
      what: "an override of a deployment-time check that cannot be overridden",
      bad: { allowUnsafe: [{ rule: "platform-moved", reason: "a test" }] },
      good: { allowUnsafe: [{ rule: "even-quorum", reason: "a test" }] },
      at: "allowUnsafe[0].rule",
      says: "which rules can be overridden",
    },
  ],
  "allow-unsafe-refused": [
    {
      what: "an override of a rule without which the stack cannot work",
      bad: { allowUnsafe: [{ rule: "replication-factor-over-brokers", reason: "a test" }] },
      good: { allowUnsafe: [{ rule: "quorum-too-large", reason: "a test" }] },
      at: "allowUnsafe[0].rule",
      says: "cannot work",
    },
  ],
  "allow-unsafe-open-ended": [
    {
      what: "an override of a change rule without an end date",
      bad: { allowUnsafe: [{ rule: "volume-shrunk", reason: "a test" }] },
      good: { allowUnsafe: [{ rule: "volume-shrunk", reason: "a test", until: "2026-11-30" }] },
      at: "allowUnsafe[0].until",
      says: "also allow later changes",
    },
  ],
  "allow-unsafe-expired": [
    {
      what: "an override whose date has passed",
      bad: { allowUnsafe: [{ rule: "even-quorum", reason: "a test", until: "2026-11-20" }] },
      good: { allowUnsafe: [{ rule: "even-quorum", reason: "a test", until: "2026-11-21" }] },
      at: "allowUnsafe[0].until",
      says: "2026-11-21 or later",
    },
  ],
};
