/** Maps the keys of other operators' node pools to `kafka.pools`, and explains the settings that a pool cannot have. */
import { isSettingPath } from "../schemaKeys.ts";
import { type ForeignKeyHint, TOP_OR_KAFKA, useOwn } from "./foreignKeyHint.ts";

const POOL = /^kafka\.pools\.[^.]+$/;

export const POOL_HINTS: readonly ForeignKeyHint[] = [
  {
    at: TOP_OR_KAFKA,
    key: /^(?:(?:kafka)?NodePools?|brokerPools?|roleGroups|brokerConfigGroups)$/i,
    remedy: "use kafka.pools instead, with a firstId and replicas for each pool",
  },
  { at: POOL, key: /^(?:rack|zones|availabilityZone)$/, remedy: "use {at}.zone instead, with one zone for each pool" },
  { at: POOL, key: /^(?:ids?|nodeIds?|brokerIds?|nextNodeIds|minId|startId)$/, remedy: useOwn("firstId") },
  { at: POOL, key: /^(?:replicaCount|count|size|brokers|nodes)$/, remedy: useOwn("replicas") },
  { at: POOL, key: /^storageClass(?:Name)?$/, remedy: useOwn("storage.class") },
  { at: POOL, key: /^name$/, remedy: "remove it, because the key above is the pool's name" },
  { at: POOL, key: /^roles$/, remedy: "remove it, because a pool has only brokers; configure controllers separately" },
  {
    at: POOL,
    key: /^(?:template|podTemplate|affinity|nodeAffinity|scheduling)$/,
    remedy:
      "use the pool's zone, nodeSelector and tolerations for placement, and additions.kafka for the pods of all pools",
  },
  {
    at: POOL,
    key: /./,
    remedy: ({ key }) => {
      const section = ["kafka", "scheduling"].find((name) => key !== "pools" && isSettingPath([name, key]));
      return section && `use ${section}.{key} instead, which applies to all pools`;
    },
  },
];
