/**
 * Announces the restarts that follow days after a deployment has changed the nodes' certificates. The renewal CronJob
 * treats a reissued certificate like a renewed one. It also restarts nodes that the deployment itself has restarted,
 * because a node that starts so soon after the change may still have loaded the old certificate.
 */
import { certificateNamesBySet } from "../../../components/clusterCertificates.ts";
import {
  certificateRestartCronJobName,
  renewalRestartDelays,
} from "../../../components/rollout/job/renewals/restarts.ts";
import { renewalRestartSets } from "../../../components/rollout/renewalSets.ts";
import type { Settings } from "../../../components/settings.ts";
import { listServingBrokers, type RemovedBrokers } from "../../../kafka/brokers/ids.ts";
import { formatDuration } from "../../../kafka/values/units.ts";
import {
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  formatSettingChange,
} from "../appliedSettings.ts";
import { objectKey } from "../deployedObjects.ts";
import { previousSettings } from "../foreignObjects.ts";
import { isInterrupted } from "../history.ts";
import type { PreviousUpdate } from "../read.ts";

/** The settings other than names for which cert-manager issues a new certificate at once. */
const REISSUING_SETTING = /^certificates\.(?:duration$|issuer\b)/;

/** A new broker alone adds five names, so longer lists are cut short. */
const MAX_LISTED_NAMES = 3;

/**
 * Returns the lines for the restart plan, or none if no certificate change leads to a restart.
 * @param removed the brokers that the deployment removes, whose names stay in the certificate
 */
export function formatCertificateRestarts(
  previous: PreviousUpdate,
  settings: Settings,
  removed: RemovedBrokers = {},
): string[] {
  const { applied, deployed } = previous;
  if (applied === undefined || deployed === undefined) return [];
  const namesBySet = certificateNamesBySet(settings, listServingBrokers(settings, removed));
  // An interrupted deployment may have changed the Certificate already, but the restarts still lie ahead.
  const earlier = isInterrupted(previous) ? previousSettings(previous, settings) : undefined;
  const earlierNames = earlier && certificateNamesBySet(earlier, listServingBrokers(earlier, removed));
  const cronJob = certificateRestartCronJobName(settings.names.brokers);
  const delay = formatDuration(renewalRestartDelays(settings.certificates.renewBefore).grace);
  return renewalRestartSets(settings).flatMap(({ name, replicas, certificate }) => {
    const stored = deployed.certificateNames.get(objectKey(settings.namespace.name, certificate?.secret ?? ""));
    // Nodes start with the first certificate of a new Certificate, so they need no further restart.
    if (stored === undefined || replicas === 0) return [];
    const after = namesBySet[name] ?? [];
    const isStored = stored.length === after.length && after.every((each) => stored.includes(each));
    const before = (isStored ? earlierNames?.[name] : undefined) ?? stored;
    const reasons = [
      ...formatNames("added", after, before),
      ...formatNames("removed", before, after),
      ...reissuingChanges(applied, settings),
    ];
    if (reasons.length === 0) return [];
    return [
      `after about ${delay}: the CronJob ${cronJob} restarts the pods of ${name}, one at a time, because their certificate changes`,
      ...reasons.map((reason) => `  ${reason}`),
    ];
  });
}

function formatNames(change: "added" | "removed", names: readonly string[], except: readonly string[]): string[] {
  const changed = names.filter((name) => !except.includes(name));
  if (changed.length === 0) return [];
  const omitted = changed.length - MAX_LISTED_NAMES;
  return [`${change}: ${changed.slice(0, MAX_LISTED_NAMES).join(", ")}${omitted > 0 ? ` and ${omitted} more` : ""}`];
}

function reissuingChanges(applied: AppliedSettingsByPath, settings: Settings): string[] {
  const [before, after] = [addSettingsMissingFromState(applied, settings), flattenAppliedSettings(settings)];
  return Object.keys(after)
    .filter((path) => REISSUING_SETTING.test(path) && before[path] !== after[path])
    .map((path) => formatSettingChange(path, before, after));
}
