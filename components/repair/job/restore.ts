/**
 * One run of the repair. Each object is judged by itself, so an object that cannot be read or written does not keep the
 * others from being repaired. A run can be interrupted at any point.
 */
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { getErrorMessage, pluralize } from "../../../kafka/values/messageText.ts";
import type { ApiServerClient } from "../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { findReasonToWait, readListedObjects, readListHead, readReport, recordEvent, saveReport } from "./cluster.ts";
import { type Finding, inspectObject } from "./inspect.ts";
import { describeObject, type ListedObject } from "./objectList.ts";
import { describeRepair, indexStreaks, MAX_REPAIRS_IN_A_ROW, type Repair, type Streak } from "./report.ts";

const PARALLEL_REQUESTS = 8;
/** An admission webhook that is down for one kind of object must not use up the time of the whole run. */
const OBJECT_RETRY_MS = 5_000;

type StreakLookup = ReturnType<typeof indexStreaks>;
type Inspect = (listed: ListedObject) => Promise<Finding[]>;

const isRepair = (finding: Finding) => finding.type === "repair";

export async function restoreObjects(api: ApiServerClient, retry: RetryOptions, out: Reporter): Promise<AgentExitCode> {
  const ask = <T>(request: () => Promise<T>): Promise<T> => retryUntilDeadline("the API server", retry, request);
  const head = await ask(() => readListHead(api));
  const mayWrite = async (): Promise<boolean> => {
    const reason = await ask(() => findReasonToWait(api, head));
    if (reason !== undefined) out.line(`Nothing is repaired now, because ${reason}.`);
    return reason === undefined;
  };
  const earlier = await ask(() => readReport(api));
  if (!(await mayWrite())) {
    // An edit that somebody makes during a pause must be undone afterwards, however often it was undone before.
    if (earlier.streaks.length > 0) await ask(() => saveReport(api, head, { ...earlier, repairs: [], streaks: [] }));
    return AGENT_EXIT_CODES.ok;
  }
  const objects = await ask(() => readListedObjects(api, head));
  const streakOf = indexStreaks(earlier);
  const inspect: Inspect = (listed) =>
    inspectObject(api, listed, (field) => streakOf(describeObject(listed), field) >= MAX_REPAIRS_IN_A_ROW);
  const findings = await inspectAll(objects, inspect, retry);
  // What a deployment or a runbook has begun to change in the meantime is not a problem.
  if (!(await mayWrite())) return AGENT_EXIT_CODES.ok;

  const damaged = new Set(findings.filter(isRepair).map(({ repair }) => repair.object));
  const toRepair = objects.filter((listed) => damaged.has(describeObject(listed)));
  const { repairs, failures } = await repairAll(toRepair, { api, inspect, mayWrite, retry, out });
  const messagesOf = (type: "problem" | "warning"): string[] =>
    findings.flatMap((finding) => ("message" in finding && finding.type === type ? [finding.message] : []));
  const [problems, warnings] = [[...messagesOf("problem"), ...failures], messagesOf("warning")];
  for (const warning of warnings) out.line(warning);
  await ask(() => saveReport(api, head, { repairs, warnings, streaks: countStreaks(findings, repairs, streakOf) }));
  for (const problem of problems) out.error(problem);
  const { user, system } = process.cpuUsage();
  out.line(`Checked ${pluralize(objects.length, "object")} in ${((user + system) / 1e6).toFixed(2)} s of CPU time.`);
  return problems.length > 0 ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}

const retryBriefly = <T>(listed: ListedObject, retry: RetryOptions, request: () => Promise<T>): Promise<T> =>
  retryUntilDeadline(
    describeObject(listed),
    { ...retry, deadline: Math.min(retry.deadline, Date.now() + OBJECT_RETRY_MS) },
    request,
  );

async function inspectAll(objects: readonly ListedObject[], inspect: Inspect, retry: RetryOptions): Promise<Finding[]> {
  const tryInspect = (listed: ListedObject): Promise<Finding[]> =>
    retryBriefly(listed, retry, () => inspect(listed)).catch((error: unknown) => [
      { type: "problem", message: getErrorMessage(error) },
    ]);
  const findings: Finding[] = [];
  for (let start = 0; start < objects.length; start += PARALLEL_REQUESTS)
    findings.push(...(await Promise.all(objects.slice(start, start + PARALLEL_REQUESTS).map(tryInspect))).flat());
  return findings;
}

interface RepairContext {
  readonly api: ApiServerClient;
  readonly inspect: Inspect;
  readonly mayWrite: () => Promise<boolean>;
  readonly retry: RetryOptions;
  readonly out: Reporter;
}

/** Each attempt inspects the object again, because the API server rejects a write if the object has changed since. */
async function repairAll(
  objects: readonly ListedObject[],
  { api, inspect, mayWrite, retry, out }: RepairContext,
): Promise<{ readonly repairs: readonly Repair[]; readonly failures: readonly string[] }> {
  const [repairs, failures]: [Repair[], string[]] = [[], []];
  for (const listed of objects) {
    try {
      const result = await retryBriefly(listed, retry, async () => {
        const finding = (await inspect(listed)).find(isRepair);
        if (!(await mayWrite())) return "stopped";
        return (
          finding && { written: await finding.write(), repair: { time: new Date().toISOString(), ...finding.repair } }
        );
      });
      if (result === "stopped") break;
      if (result === undefined) continue;
      repairs.push(result.repair);
      out.line(describeRepair(result.repair));
      await retryBriefly(listed, retry, () => recordEvent(api, result.written, result.repair));
    } catch (error) {
      failures.push(getErrorMessage(error));
    }
  }
  return { repairs, failures };
}

/** The streak of a field ends with the first run that finds the field intact. A repair that has failed does not count. */
function countStreaks(findings: readonly Finding[], repairs: readonly Repair[], streakOf: StreakLookup): Streak[] {
  const repaired = new Set(repairs.map(({ object }) => object));
  return findings
    .filter((finding) => finding.type === "edited")
    .flatMap(({ object, fields }) =>
      fields.map((field) => ({
        object,
        field,
        repairs: Math.min(streakOf(object, field) + Number(repaired.has(object)), MAX_REPAIRS_IN_A_ROW),
      })),
    );
}
