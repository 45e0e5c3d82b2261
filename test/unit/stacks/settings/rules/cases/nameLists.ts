/** Asterisks and spaces that people commonly write in lists of names. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { CasesByRule } from "./case.ts";

type User = NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string];

const worker = (user: User): SettingsInput => ({
  security: { mode: "scram" },
  topics: { items: { jobs: {} } },
  clients: { namespaces: { workers: {} } },
  users: { items: { worker: user } },
});
const reader = (groups: string[], groupPrefixes?: string[]) =>
  worker({ roles: [{ role: "consumer", topics: ["jobs"], groups, ...(groupPrefixes ? { groupPrefixes } : {}) }] });
const right = (name: string, pattern: "literal" | "prefixed") =>
  worker({ acls: [{ operations: ["Read"], resource: "topic", name, pattern }] });
const copy = (change: object): SettingsInput => ({
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "dr:9093", secret: "dr-login" } }, ...change },
});
const leavingOut = (pattern: string): SettingsInput => ({
  monitoring: { enabled: true, exporter: { groupExclude: [pattern] } },
});

export const NAME_LISTS: CasesByRule = {
  "name-with-star": [
    {
      what: "a star at the end of a group name",
      bad: reader(["jobs-*"]),
      good: reader([], ["jobs-"]),
      at: "users.items.worker.roles[0].groups",
      says: "groupPrefixes: [jobs-]",
    },
    {
      what: "a star in the middle of a group name",
      bad: reader(["jobs-*-eu"]),
      good: reader(["jobs-1-eu"]),
      at: "users.items.worker.roles[0].groups",
      says: "an entry for each name",
    },
    {
      what: "a space after a group name",
      bad: reader(["jobs "]),
      good: reader(["jobs"]),
      at: "users.items.worker.roles[0].groups",
      says: "write jobs",
    },
    {
      what: "a star in a transactional id",
      bad: worker({ roles: [{ role: "producer", topics: ["jobs"], transactionalIds: ["tx-*"] }] }),
      good: worker({ roles: [{ role: "producer", topics: ["jobs"], transactionalIdPrefixes: ["tx-"] }] }),
      at: "users.items.worker.roles[0].transactionalIds",
      says: "transactionalIdPrefixes: [tx-]",
    },
    {
      what: "a star in the name of an ACL",
      bad: right("audit.*", "literal"),
      good: right("audit.", "prefixed"),
      at: "users.items.worker.acls[0].name",
      says: "name: audit. and pattern: prefixed",
    },
    {
      what: "a shell wildcard in a pattern of topics to replicate",
      bad: copy({ topics: ["payments-*"] }),
      good: copy({ topics: ["payments-.*"] }),
      at: "mirrorMaker.topics[0]",
      says: 'write "payments-.*"',
    },
    {
      what: "a shell wildcard in a pattern of groups to replicate for one cluster",
      bad: copy({ clusters: { dr: { brokers: "dr:9093", secret: "dr-login", groups: ["billing*"] } } }),
      good: copy({ clusters: { dr: { brokers: "dr:9093", secret: "dr-login", groups: ["billing[0-9]*"] } } }),
      at: "mirrorMaker.clusters.dr.groups[0]",
      says: 'write "billing.*"',
    },
    {
      what: "a shell wildcard in a pattern of groups that monitoring excludes",
      bad: leavingOut("console-consumer-*"),
      good: leavingOut("console-consumer-.*"),
      at: "monitoring.exporter.groupExclude[0]",
      says: 'write "console-consumer-.*"',
    },
    {
      what: "a space after a pattern of groups",
      bad: leavingOut("console-consumer-.* "),
      good: leavingOut("console-consumer-.*"),
      at: "monitoring.exporter.groupExclude[0]",
      says: "without surrounding spaces",
    },
  ],
};
