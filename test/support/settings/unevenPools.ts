/** A stack whose pools have gaps between their ids and volumes of different sizes. */
import type { SettingsInput } from "../../../components/schema.ts";

/** The brokers are 0, 1, 10, 11 and 30. Pool `a` inherits the maximum size, and pool `b` is never expanded. */
export const UNEVEN_POOLS = {
  controllers: { mode: "dedicated", replicas: 3 },
  kafka: {
    replicas: 2,
    storage: { data: "100Gi", max: "1Ti" },
    pools: {
      a: { firstId: 10, replicas: 2, storage: { data: "400Gi" } },
      b: { firstId: 30, replicas: 1, storage: { data: "50Gi", max: null } },
    },
  },
} as const satisfies SettingsInput;
