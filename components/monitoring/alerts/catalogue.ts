/** All alerts, by the name that people on call see. */
import { COMPONENTS } from "../../index.ts";
import { isOn, type Part } from "../../shared/part.ts";
import type { Alert, AlertStack } from "./alert.ts";
import { CLUSTER } from "./cluster.ts";
import { INFRASTRUCTURE } from "./infrastructure.ts";
import { LOAD } from "./load.ts";

type NamesIn<One> = One extends { readonly alerts: infer Alerts } ? keyof Alerts : never;
export type AlertName =
  | keyof (typeof CLUSTER & typeof LOAD & typeof INFRASTRUCTURE)
  | NamesIn<(typeof COMPONENTS)[number]>;

const ofPart = (part: Part<never>) =>
  Object.entries(part.alerts ?? {}).map(([name, alert]) => [
    name,
    { when: (stack: AlertStack) => isOn(part, stack), ...alert },
  ]);

export const ALERTS = {
  ...CLUSTER,
  ...LOAD,
  ...Object.fromEntries(COMPONENTS.flatMap(ofPart)),
  ...INFRASTRUCTURE,
} as Readonly<Record<AlertName, Alert>>;
