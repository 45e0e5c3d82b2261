/** Rejected changes to the namespace's quota and LimitRange, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

const quota = (replicas: number, memory: string): SettingsInput => ({
  kafka: { replicas },
  namespace: { quota: { cpu: "50", memory, storage: "5Ti" } },
});
const largest = (heap: string, memory: string): SettingsInput => ({
  kafka: { heap, resources: { requests: { memory }, limits: { memory } } },
  namespace: {
    limitRange: {
      defaultRequest: { cpu: "100m", memory: "128Mi" },
      default: { cpu: "1", memory: "1Gi" },
      max: { cpu: "16", memory },
    },
  },
});

export const NAMESPACES: ChangeCases = {
  "ceiling-lowered-too-soon": [
    {
      what: "a lower quota together with fewer brokers",
      from: quota(5, "1Ti"),
      bad: quota(3, "12Gi"),
      good: quota(3, "1Ti"),
      at: "namespace.quota.memory",
      says: "next deployment",
    },
    {
      what: "a lower LimitRange together with smaller brokers",
      from: largest("4g", "16Gi"),
      bad: largest("2g", "8Gi"),
      good: largest("4g", "16Gi"),
      at: "namespace.limitRange.max.memory",
      says: "next deployment",
    },
  ],
};
