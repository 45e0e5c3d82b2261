/** Rejected changes to zones, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

const zones = (...list: string[]): SettingsInput => ({ rackAwareness: { enabled: true, zones: list } });
const strict = (input: SettingsInput): SettingsInput => ({ ...input, rackAwareness: { enabled: true, strict: true } });
const controllers = (replicas: number): SettingsInput => ({
  coordination: { quorum: "dynamic" },
  controllers: { mode: "dedicated", replicas },
});

const ZONE = "topology.kubernetes.io/zone";
const TOLERANT: SettingsInput = { scheduling: { tolerations: [{ key: "workload", value: "kafka" }] } };

export const ZONES: ChangeCases = {
  "selector-against-zone-limit": [
    {
      what: "moving the controllers of a strict stack into one zone",
      from: strict({}),
      bad: strict({ controllers: { nodeSelector: { [ZONE]: "north" } } }),
      good: strict({}),
      at: `controllers.nodeSelector["${ZONE}"]`,
      says: "rackAwareness.strict=false",
    },
  ],
  "placement-narrowed": [
    {
      what: "tolerations for the controllers that replace the shared ones",
      from: TOLERANT,
      bad: { ...TOLERANT, controllers: { tolerations: [{ key: "quorum" }] } },
      good: { ...TOLERANT, controllers: { tolerations: [{ key: "quorum" }, { key: "workload", value: "kafka" }] } },
      at: "controllers.tolerations",
      says: "each pod where it is now",
    },
    {
      what: "a first node selector for the controllers",
      from: {},
      bad: { controllers: { nodeSelector: { workload: "quorum" } } },
      good: { controllers: { tolerations: [{ key: "workload", operator: "Exists" }] } },
      at: "controllers.nodeSelector",
      says: "each pod where it is now",
    },
    {
      what: "a required anti-affinity that the running pods may not satisfy",
      from: { scheduling: { antiAffinity: "preferred" } },
      bad: { scheduling: { antiAffinity: "required" } },
      good: { scheduling: { antiAffinity: "none" } },
      at: "scheduling.antiAffinity",
      says: "each pod where it is now",
    },
    {
      what: "a node selector that may exclude the pods' current Kubernetes nodes",
      from: { scheduling: { antiAffinity: "preferred", nodeSelector: { pool: "a" } } },
      bad: { scheduling: { antiAffinity: "preferred", nodeSelector: { pool: "b" } } },
      good: { scheduling: { antiAffinity: "preferred" } },
      at: "scheduling.nodeSelector",
      says: "get pods",
    },
  ],
  "zone-limit-narrowed": [
    {
      what: "a new zone limit for pods that may already share a zone",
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
      what: "another zone for an existing broker",
      from: zones("a", "b", "c"),
      bad: zones("a", "c", "b"),
      good: zones("a", "b", "c", "d"),
      at: "rackAwareness.zones",
      says: "broker 1",
    },
    {
      what: "another zone for a remaining broker during a scale-down",
      from: { ...zones("a", "b", "c", "d"), kafka: { replicas: 4 } },
      bad: { ...zones("b", "c", "d"), kafka: { replicas: 3 } },
      good: { ...zones("a", "b", "c"), kafka: { replicas: 3 } },
      at: "rackAwareness.zones",
      says: "broker 0",
    },
    {
      what: "a switch from a list of zones to the zones of the Kubernetes nodes",
      from: zones("a", "b", "c"),
      bad: zones(),
      good: zones("a", "b", "c"),
      at: "rackAwareness.zones",
      says: "the Kubernetes nodes' labels (previously a list)",
    },
    {
      what: "a switch from the zones of the Kubernetes nodes to a list of zones",
      from: zones(),
      bad: zones("a", "b", "c"),
      good: zones(),
      at: "rackAwareness.zones",
      says: "a list (previously the Kubernetes nodes' labels)",
    },
    {
      what: "disabling rack awareness, but not enabling it",
      from: zones(),
      bad: {},
      good: zones(),
      at: "rackAwareness.enabled",
      says: "keep rackAwareness.enabled=true",
    },
  ],
};
