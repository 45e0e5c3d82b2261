/** Specifies the `--json` document of each command of `backup`, `dr` and `benchmark`, by the agent command that it runs. */
import type { JobResultDocument, JobResultShape, JsonObject } from "./document.ts";

/** Some reports are lists, which need a name in the document. */
const nameList =
  (name: string, others: JsonObject = {}): NonNullable<JobResultShape["fields"]> =>
  ([report]) =>
    Array.isArray(report) ? { [name]: report, ...others } : ((report ?? {}) as JsonObject);

/** The agent writes one report for each replication flow. */
const asFlows: JobResultShape["fields"] = (flows) => ({ flows });

export const JOB_RESULT_SHAPES = {
  backup: { outcomes: { ok: "written" } },
  archive: { outcomes: { ok: "written" } },
  // Without --with-archives, which earlier agents reject, the report is the list of backups.
  "backup-list": { outcomes: { ok: "listed" }, fields: nameList("backups", { archives: null }), needsReport: true },
  "backup-show": { outcomes: { ok: "shown" }, fields: nameList("partitions"), needsReport: true },
  "backup-diff": { outcomes: { ok: "equal", drift: "differs" }, needsReport: true },
  drill: { outcomes: { ok: "passed" } },
  restore: { outcomes: { ok: "done", refused: "refused" } },
  "restore-records": { outcomes: { ok: "done", refused: "refused" } },
  "dr-status": { outcomes: { ok: "ready", drift: "unready" }, fields: asFlows },
  "dr-rehearse": { outcomes: { ok: "equal", drift: "differs" }, fields: asFlows },
  "dr-switch": { outcomes: { ok: "done", drift: "waiting", refused: "refused" } },
  benchmark: { outcomes: { ok: "met", drift: "missed", refused: "inconclusive" }, needsReport: true },
} as const satisfies Readonly<Record<string, JobResultShape>>;

/** Returns the shape for a run without `--yes`, whose success means that it has printed a plan. */
export const asPlan = (shape: JobResultShape): JobResultShape => ({
  ...shape,
  outcomes: { ...shape.outcomes, ok: "planned" },
});

/**
 * Combines the two Jobs of `backup create`.
 * @param archive undefined if the stack archives no topic
 */
export function combineBackupAndArchive(
  backup: JobResultDocument,
  archive: JobResultDocument | undefined,
): JobResultDocument {
  const { lines, ...fields } = backup;
  const failure = [backup, archive].find((document) => document?.outcome === "failed");
  return {
    ...fields,
    ...(failure && { outcome: "failed", message: failure.message ?? "" }),
    archived: archive?.["topics"] ?? [],
    lines: [...lines, ...(archive?.lines ?? [])],
  };
}
