/**
 * Keeps the text of Connect plugins out of the command line's output. A worker logs their errors in full, and a plugin
 * may quote a password in words that no pattern recognizes.
 */
import { CONNECT_WORKER_CONTAINER } from "../../../components/connect/config/workers.ts";
import type { ContainerLogRequest } from "./containerLog.ts";

/** The JVM prints these lines if it cannot start, which is before any plugin has run. */
const JVM_START_ERROR =
  /^(?:Unrecognized (?:VM )?option|Invalid \w+ heap size|Too small \w+ heap|Initial heap size|Error opening zip file)\b/;
const EXCEPTION_CLASS =
  /^(?:Caused by: |Exception in thread "[^"]*" )?((?:[a-z]\w*\.)+[\w$]*(?:Exception|Error))(?::|$)/;

/** Reduces the log of a Connect or MirrorMaker 2 worker to the lines that are safe, and returns any other log as it is. */
export function withoutPluginText(log: string, { namespace, pod, container, previous }: ContainerLogRequest): string {
  if (container !== CONNECT_WORKER_CONTAINER || log === "") return log;
  const lines = log.split(/[\r\n]+/);
  const startErrors = lines.filter((line) => JVM_START_ERROR.test(line));
  if (startErrors.length > 0 && !lines.some((line) => /^(?:\[|\s+at )/.test(line))) return startErrors.join("\n");
  const exception = lines.flatMap((line) => EXCEPTION_CLASS.exec(line)?.[1] ?? []).at(-1);
  const command = `kubectl -n ${namespace} logs ${pod} -c ${container}${previous ? " --previous" : ""}`;
  return `${exception === undefined ? "" : `${exception}: `}The log may contain a secret. To read it, run: ${command}`;
}
