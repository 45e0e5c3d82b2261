/** The report that the repair keeps in a ConfigMap for `status`, because Kubernetes deletes Events after an hour. */

export const REPORT_KEY = "report.json";
const MAX_REPAIRS = 20;

export interface Repair {
  /** An ISO timestamp. */
  readonly time: string;
  /** The kind, namespace and name, such as `Service kafka/kafka`. */
  readonly object: string;
  readonly action: "created" | "restored";
  /** The paths of the restored fields. Their values are never reported, because they may be secret. */
  readonly fields?: readonly string[];
  /** Set for a Service that gets a new load balancer. */
  readonly hasNewAddress?: true;
}

export interface RepairReport {
  /** The most recent repairs, oldest first. */
  readonly repairs: readonly Repair[];
  /** The edits that the last run has left in place without failing, each as a sentence. */
  readonly warnings: readonly string[];
}

/** Returns an empty report if the ConfigMap is missing, or if somebody has made its content unreadable. */
export function parseRepairReport(data: Readonly<Record<string, string>> | undefined): RepairReport {
  try {
    const { repairs, warnings } = JSON.parse(data?.[REPORT_KEY] ?? "") as RepairReport;
    return { repairs: [...repairs], warnings: [...warnings] };
  } catch {
    return { repairs: [], warnings: [] };
  }
}

export const extendRepairReport = (earlier: RepairReport, run: RepairReport): RepairReport => ({
  repairs: [...earlier.repairs, ...run.repairs].slice(-MAX_REPAIRS),
  warnings: run.warnings,
});

export const describeRepair = ({ object, action, fields = [], hasNewAddress }: Repair): string =>
  action === "created"
    ? `${object} was missing, and was created again.${hasNewAddress ? " Its new load balancer may have another address, so check your DNS records." : ""}`
    : `${object} was edited, and was restored: ${fields.join(", ")}.`;
