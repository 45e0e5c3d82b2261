/** All alerts, by the name that people on call see. */
import type { Alert } from "./alert.ts";
import { CLUSTER } from "./cluster.ts";
import { CONNECTORS } from "./connectors.ts";
import { INFRASTRUCTURE } from "./infrastructure.ts";
import { LOAD } from "./load.ts";

export const ALERTS = { ...CLUSTER, ...LOAD, ...CONNECTORS, ...INFRASTRUCTURE } satisfies Readonly<
  Record<string, Alert>
>;
export type AlertName = keyof typeof ALERTS;
