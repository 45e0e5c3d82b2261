/** Tiered storage as a part: its settings and alerts. It has no pods of its own; pods.ts has what it adds to those of the brokers. */
import { quantityBytes } from "../../kafka/values/units.ts";
import type { Alert, Query } from "../shared/alert.ts";
import type { Part, PartStack } from "../shared/part.ts";
import { hasStore, type TieredSettings, tieredStorageSettings } from "./settings.ts";

type Stack = PartStack & {
  readonly tieredStorage: TieredSettings;
  readonly kafka: { readonly storage: { readonly data: string } };
};

const RUNBOOK = "../tiered-storage.md#when-the-store-fails";

/** Brokers have each of these for every topic, and once more for all of them. */
const ofTopics = ({ of }: Query, name: string): string =>
  of(`kafka_server_brokertopicmetrics_remote${name}`, 'topic!=""');

function failing(what: string, action: "copy" | "fetch" | "delete") {
  return {
    summary: `{{ $labels.pod }} fails to ${what} of {{ $labels.topic }}`,
    runbook: RUNBOOK,
    threshold: 0,
    unit: "errors a second",
    expr: (query: Query, threshold: number) =>
      `sum by (pod, topic) (rate(${ofTopics(query, `${action}errorspersec_total`)}[${query.range}s])) > ${threshold}`,
  };
}

const ALERTS = {
  KafkaTieredCopyFailing: { ...failing("copy segments", "copy"), for: "15m", severity: "warning" },
  KafkaTieredCopyLagHigh: {
    summary: "Segments that {{ $labels.pod }} has yet to copy take {{ $value | humanize }} % of its volume",
    runbook: RUNBOOK,
    threshold: 10,
    unit: "percent",
    for: "15m",
    severity: "critical",
    expr: (query, threshold) => {
      const volume = Math.floor(quantityBytes(query.stack.kafka.storage.data) ?? 0);
      return `100 * sum by (pod) (${ofTopics(query, "copylagbytes")}) / ${volume} > ${threshold}`;
    },
  },
  // Consumers get no error: they hang.
  KafkaTieredReadsFailing: { ...failing("read remote segments", "fetch"), for: "5m", severity: "critical" },
  KafkaTieredDeletesFailing: { ...failing("delete remote segments", "delete"), for: "1h", severity: "warning" },
} satisfies Readonly<Record<string, Alert<Stack>>>;

export const tieredStorage = {
  title: "Tiered storage",
  resource: { type: "KafkaTieredStorage", id: "tiered-storage" },
  settings: tieredStorageSettings,
  isOn: (stack) => hasStore(stack.tieredStorage),
  alerts: ALERTS,
  pods: () => [],
} satisfies Part<Stack>;
