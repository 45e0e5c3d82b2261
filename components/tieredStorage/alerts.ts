/** The alerts for failing copies to, reads from and deletions in the remote store. */
import { type BrokerSetsView, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { AlertDefinition, AlertQueryContext } from "../shared/alert.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { TieredStorageSettings } from "./settings.ts";

export type TieredAlertSettingsView = BaseSettings & {
  readonly tieredStorage: TieredStorageSettings;
  readonly kafka: Pick<BrokerSetsView["kafka"], "pools"> & { readonly storage: { readonly data: string } };
};

const RUNBOOK = "../tiered-storage.md#when-the-store-fails";

/** Selects the per-topic series, because brokers also report a total across all topics. */
const perTopicMetric = ({ of }: AlertQueryContext, name: string, ...matchers: readonly string[]): string =>
  of(`kafka_server_brokertopicmetrics_remote${name}`, 'topic!=""', ...matchers);

/** Compares each broker's backlog with the volume of its own pool. An empty pool counts, because it may be draining. */
function copyLagQuery(query: AlertQueryContext<TieredAlertSettingsView>, threshold: number): string {
  const pools = listBrokerSets(query.stack);
  const comparisons = pools.map(({ statefulSet, storage }) => {
    const lag = perTopicMetric(query, "copylagbytes", ...(pools.length > 1 ? [`pod=~"${statefulSet}-[0-9]+"`] : []));
    return `100 * sum by (pod) (${lag}) / ${Math.floor(parseQuantityBytes(storage.data) ?? 0)} > ${threshold}`;
  });
  return comparisons.join(" or ");
}

function errorRateAlert(what: string, action: "copy" | "fetch" | "delete") {
  return {
    summary: `{{ $labels.pod }} is failing to ${what} of topic {{ $labels.topic }}`,
    runbook: RUNBOOK,
    threshold: 0,
    unit: "errors per second",
    expr: (query: AlertQueryContext, threshold: number) =>
      `sum by (pod, topic) (rate(${perTopicMetric(query, `${action}errorspersec_total`)}[${query.range}s])) > ${threshold}`,
  };
}

export const TIERED_STORAGE_ALERTS = {
  KafkaTieredCopyFailing: { ...errorRateAlert("copy segments", "copy"), for: "15m", severity: "warning" },
  KafkaTieredCopyLagHigh: {
    summary:
      "Segments that are waiting to be copied to remote storage take up {{ $value | humanize }}% of the volume of {{ $labels.pod }}",
    runbook: RUNBOOK,
    threshold: 10,
    unit: "percent",
    for: "15m",
    severity: "critical",
    expr: copyLagQuery,
  },
  // This is critical, because consumers hang instead of getting an error.
  KafkaTieredReadsFailing: { ...errorRateAlert("read remote segments", "fetch"), for: "5m", severity: "critical" },
  KafkaTieredDeletesFailing: { ...errorRateAlert("delete remote segments", "delete"), for: "1h", severity: "warning" },
} satisfies Readonly<Record<string, AlertDefinition<TieredAlertSettingsView>>>;
