/**
 * One run of the repair. It inspects all objects before it writes any, because a single object can show that the list
 * is out of date. A run keeps no state, so it can be interrupted at any point.
 */
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { getErrorMessage, pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { ApiServerClient } from "../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import {
  findReasonToWait,
  type ListHead,
  readListedObjects,
  readListHead,
  recordEvent,
  saveReport,
} from "./cluster.ts";
import { type Finding, inspectObject } from "./inspect.ts";
import { describeObject, type ListedObject } from "./objectList.ts";
import { describeRepair, type Repair } from "./report.ts";

const PARALLEL_REQUESTS = 8;
/** An admission webhook that is down for one kind of object must not use up the time of the whole run. */
const OBJECT_RETRY_MS = 3_000;

export async function restoreObjects(api: ApiServerClient, retry: RetryOptions, out: Reporter): Promise<AgentExitCode> {
  const ask = <T>(request: () => Promise<T>): Promise<T> => retryUntilDeadline("the API server", retry, request);
  const head = await ask(() => readListHead(api));
  const mayWrite = async (): Promise<boolean> => {
    const reason = await ask(() => findReasonToWait(api, head));
    if (reason !== undefined) out.line(`Nothing is repaired now, because ${reason}.`);
    return reason === undefined;
  };
  if (!(await mayWrite())) return AGENT_EXIT_CODES.ok;
  const objects = await ask(() => readListedObjects(api, head));
  const findings = await inspectAll(api, objects, retry);
  // What a deployment or a runbook has begun to change in the meantime is not a problem.
  if (!(await mayWrite())) return AGENT_EXIT_CODES.ok;

  const newer = findings.flatMap((finding) => (finding.type === "newer" ? [finding.object] : []));
  if (newer.length > 0) {
    out.error(
      `Nothing was repaired, because Pulumi has applied other values to ${summarizeList(newer)} than the last finished deployment listed. After an update with --target, run \`up\`. If your program transforms the platform's resources, set repair.enabled=false.`,
    );
    return AGENT_EXIT_CODES.failed;
  }
  const problems = await repairAll(api, head, findings, mayWrite, out);
  for (const problem of problems) out.error(problem);
  const { user, system } = process.cpuUsage();
  out.line(`Checked ${pluralize(objects.length, "object")} in ${((user + system) / 1e6).toFixed(2)} s of CPU time.`);
  return problems.length > 0 ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}

/** An object that cannot be read, for example because its namespace is gone, does not keep the others from being repaired. */
async function inspectAll(
  api: ApiServerClient,
  objects: readonly ListedObject[],
  retry: RetryOptions,
): Promise<Finding[]> {
  const inspect = (listed: ListedObject): Promise<Finding> =>
    retryUntilDeadline(
      describeObject(listed),
      { ...retry, deadline: Math.min(retry.deadline, Date.now() + OBJECT_RETRY_MS) },
      () => inspectObject(api, listed),
    ).catch((error: unknown) => ({ type: "problem", message: getErrorMessage(error) }));
  const findings: Finding[] = [];
  for (let start = 0; start < objects.length; start += PARALLEL_REQUESTS)
    findings.push(...(await Promise.all(objects.slice(start, start + PARALLEL_REQUESTS).map(inspect))));
  return findings;
}

/** @returns the problems that remain */
async function repairAll(
  api: ApiServerClient,
  head: ListHead,
  findings: readonly Finding[],
  mayWrite: () => Promise<boolean>,
  out: Reporter,
): Promise<string[]> {
  const messagesOf = (type: "problem" | "warning"): string[] =>
    findings.flatMap((finding) => ("message" in finding && finding.type === type ? [finding.message] : []));
  const [problems, warnings] = [messagesOf("problem"), messagesOf("warning")];
  const repairs: Repair[] = [];
  for (const finding of findings.filter((candidate) => candidate.type === "repair")) {
    if (!(await mayWrite())) break;
    try {
      const object = await finding.write();
      const repair = { time: new Date().toISOString(), ...finding.repair };
      repairs.push(repair);
      out.line(describeRepair(repair));
      await recordEvent(api, object, repair);
    } catch (error) {
      problems.push(getErrorMessage(error));
    }
  }
  for (const warning of warnings) out.line(warning);
  await saveReport(api, head, { repairs, warnings });
  return problems;
}
