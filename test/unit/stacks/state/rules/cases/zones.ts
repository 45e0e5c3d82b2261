/** Rejected changes to zones, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

const zones = (...list: string[]): SettingsInput => ({ rackAwareness: { enabled: true, zones: list } });
const strict = (input: SettingsInput): SettingsInput => ({ ...input, rackAwareness: { enabled: true, strict: true } });
const controllers = (replicas: number): SettingsInput => ({
  coordination: { quorum: "dynamic" },
  controllers: { mode: "dedicated", replicas },
});

export const ZONES: ChangeCases = {
  "placement-narrowed": [
    {
      what: "a spread over hosts that pods may not have",
      from: { scheduling: { antiAffinity: "preferred" } },
      bad: { scheduling: { antiAffinity: "required" } },
      good: { scheduling: { antiAffinity: "none" } },
      at: "scheduling.antiAffinity",
      says: "each pod where it is now",
    },
    {
      what: "nodes that may be others than the pods'",
      from: { scheduling: { antiAffinity: "preferred", nodeSelector: { pool: "a" } } },
      bad: { scheduling: { antiAffinity: "preferred", nodeSelector: { pool: "b" } } },
      good: { scheduling: { antiAffinity: "preferred" } },
      at: "scheduling.nodeSelector",
      says: "get pods",
    },
  ],
  "zone-limit-narrowed": [
    {
      what: "a limit for pods that may share a zone",
      from: zones(),
      bad: strict({}),
      good: { rackAwareness: { enabled: true, strict: false } },
      at: "rackAwareness.strict",
      says: "no zone with more than 1 of kafka-0 to kafka-2",
    },
    {
      what: "fewer voters, two of which may share a zone",
      from: strict(controllers(5)),
      bad: strict(controllers(3)),
      good: strict({ ...controllers(5), kafka: { replicas: 6 } }),
      at: "controllers.replicas",
      says: "no zone with more than 1 of kafka-controller-0 to kafka-controller-2",
    },
  ],
  "zone-changed": [
    {
      what: "another zone for a broker that is there",
      from: zones("a", "b", "c"),
      bad: zones("a", "c", "b"),
      good: zones("a", "b", "c", "d"),
      at: "rackAwareness.zones",
      says: "broker 1",
    },
    {
      what: "another zone for a broker that stays, while one goes",
      from: { ...zones("a", "b", "c", "d"), kafka: { replicas: 4 } },
      bad: { ...zones("b", "c", "d"), kafka: { replicas: 3 } },
      good: { ...zones("a", "b", "c"), kafka: { replicas: 3 } },
      at: "rackAwareness.zones",
      says: "broker 0",
    },
    {
      what: "zones of the nodes in place of those of a list",
      from: zones("a", "b", "c"),
      bad: zones(),
      good: zones("a", "b", "c"),
      at: "rackAwareness.zones",
      says: "the Kubernetes nodes' labels (previously a list)",
    },
    {
      what: "a list in place of the zones of the nodes",
      from: zones(),
      bad: zones("a", "b", "c"),
      good: zones(),
      at: "rackAwareness.zones",
      says: "a list (previously the Kubernetes nodes' labels)",
    },
    {
      what: "brokers that have a zone no more, while those without may get one",
      from: zones(),
      bad: {},
      good: zones(),
      at: "rackAwareness.enabled",
      says: "keep rackAwareness.enabled=true",
    },
  ],
};
