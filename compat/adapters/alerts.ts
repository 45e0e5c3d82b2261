/** Groups alerts as they were released, before each component declared its own. */
import { ALL_ALERTS, type AlertName } from "../../components/monitoring/alerts/catalogue.ts";
import { INFRASTRUCTURE_ALERTS } from "../../components/monitoring/alerts/infrastructure.ts";

/** The catalogue is the source, because it adds the condition that an alert's component is enabled. */
const pickAlerts = <Name extends AlertName>(...names: readonly Name[]) =>
  Object.fromEntries(names.map((name) => [name, ALL_ALERTS[name]])) as Pick<typeof ALL_ALERTS, Name>;

export const LEGACY_BACKUP_ALERTS = pickAlerts(
  "KafkaBackupJobFailed",
  "KafkaArchiveJobFailed",
  "KafkaRestoreNotProven",
);

export const LEGACY_CONNECTOR_ALERTS = pickAlerts(
  "KafkaConnectorFailed",
  "KafkaConnectorNotStarted",
  "KafkaConnectDown",
  "KafkaConnectWorkerDown",
  "KafkaSinkLate",
  "KafkaMirrorMakerLagHigh",
);

export const LEGACY_INFRASTRUCTURE_ALERTS = { ...INFRASTRUCTURE_ALERTS, ...LEGACY_BACKUP_ALERTS };
