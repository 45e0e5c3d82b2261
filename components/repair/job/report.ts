/**
 * The report that the repair keeps in a ConfigMap. `status` reads it, because Kubernetes deletes Events after an hour,
 * and the next run reads from it which fields keep coming back.
 */

export const REPORT_KEY = "report.json";
const MAX_REPAIRS = 20;
/** A field that is changed again after this many repairs has another controller, which the repair must not work against. */
export const MAX_REPAIRS_IN_A_ROW = 3;
/** Keeps the report far below the 1 MiB of a ConfigMap. */
const MAX_STREAKS = 2_000;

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

/** A field that needed a repair in the last run. */
export interface Streak {
  readonly object: string;
  readonly field: string;
  /** How many runs in a row have repaired the field. */
  readonly repairs: number;
}

export interface RepairReport {
  /** The most recent repairs, oldest first. */
  readonly repairs: readonly Repair[];
  /** The edits that the last run has left in place without failing, each as a sentence. */
  readonly warnings: readonly string[];
  readonly streaks: readonly Streak[];
}

/** Returns an empty report if the ConfigMap is missing, or if somebody has made its content unreadable. */
export function parseRepairReport(data: Readonly<Record<string, string>> | undefined): RepairReport {
  try {
    // Release 0.6.0 wrote no streaks.
    const {
      repairs,
      warnings,
      streaks = [],
    } = JSON.parse(data?.[REPORT_KEY] ?? "") as Omit<RepairReport, "streaks"> & Partial<RepairReport>;
    return {
      repairs: [...repairs],
      warnings: [...warnings],
      streaks: streaks.map(({ object, field, repairs: count }) => ({ object, field, repairs: count })),
    };
  } catch {
    return { repairs: [], warnings: [], streaks: [] };
  }
}

export const extendRepairReport = (earlier: RepairReport, run: RepairReport): RepairReport => ({
  repairs: [...earlier.repairs, ...run.repairs].slice(-MAX_REPAIRS),
  warnings: run.warnings,
  streaks: run.streaks.toSorted((a, b) => b.repairs - a.repairs).slice(0, MAX_STREAKS),
});

/** Returns a lookup for the number of runs in a row that have repaired a field. */
export function indexStreaks({ streaks }: RepairReport): (object: string, field: string) => number {
  const counts = new Map(streaks.map(({ object, field, repairs }) => [`${object} ${field}`, repairs]));
  return (object, field) => counts.get(`${object} ${field}`) ?? 0;
}

export const describeRepair = ({ object, action, fields = [], hasNewAddress }: Repair): string =>
  action === "created"
    ? `${object} was missing, and was created again.${hasNewAddress ? " Its new load balancer may have another address, so check your DNS records." : ""}`
    : `${object} was edited, and was restored: ${fields.join(", ")}.`;
