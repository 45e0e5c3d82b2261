/** Reads the settings of the last deployment from the Pulumi state, and the multi-step changes that are under way. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { type AppliedSettings, restoreAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../stacks/state/read.ts";
import { defaultEngineEnvironment, type EngineOptions, requireStackFile } from "../engine/engine.ts";
import { StackNotFoundError } from "../engine/errors.ts";
import { redactEngineOutput } from "../engine/redact.ts";
import { type ProcedureStatus, readProcedureStatuses, stepCommandOf } from "../next/statuses.ts";
import type { StatusContext } from "./context.ts";
import type { ChangeStatus } from "./report.ts";

/** The outputs of a stack with thousands of topics exceed the default of 1 MiB. */
const MAX_OUTPUT_BYTES = 2 ** 28;

export interface Deployment {
  readonly applied: AppliedSettings;
  readonly changes: readonly ChangeStatus[];
}

/** Returns undefined if no deployment has finished yet. */
export async function readDeployment(context: StatusContext, options: EngineOptions): Promise<Deployment | undefined> {
  const { stack, settings } = context;
  const appliedShape = await readAppliedShape(context, options);
  const values = parseAppliedOutput(appliedShape);
  if (values === undefined) return undefined;
  const applied = restoreAppliedSettings(values, settings);
  if (applied instanceof Error) throw applied;
  const procedures = readProcedureStatuses(stack, appliedShape, undefined, requireStackFile(stack, options.configFile));
  const underWay = procedures.filter(({ isUnderWay }) => isUnderWay);
  return { applied, changes: underWay.map((procedure) => describeProcedure(procedure, context)) };
}

/** Runs the CLI once and without the Automation API, which would start it four times and cannot abandon a read. */
async function readAppliedShape({ stack, timeoutMs }: StatusContext, options: EngineOptions): Promise<unknown> {
  const callerEnv = { ...process.env, ...options.env };
  const env = { ...callerEnv, ...defaultEngineEnvironment(callerEnv), ...options.env };
  const timeout = 2 * timeoutMs;
  try {
    const { stdout } = await promisify(execFile)(
      "pulumi",
      ["stack", "output", "--json", "--non-interactive", "--stack", stack],
      { cwd: options.workDir ?? PROJECT_ROOT, env, timeout, killSignal: "SIGKILL", maxBuffer: MAX_OUTPUT_BYTES },
    );
    return (JSON.parse(stdout) as { readonly appliedShape?: unknown }).appliedShape;
  } catch (error) {
    const { code, killed, stderr = "" } = error as { code?: unknown; killed?: boolean; stderr?: string };
    if (stderr.includes("no stack named")) {
      const backend = callerEnv["PULUMI_BACKEND_URL"];
      throw new StackNotFoundError(stack, backend && redactEngineOutput(backend, env), options.target);
    }
    const [, message = getErrorMessage(error)] = /^error: (.+)$/m.exec(stderr) ?? [];
    const reason = killed
      ? `no response within ${formatDuration(timeout)}`
      : code === "ENOENT"
        ? "pulumi is not on PATH"
        : redactEngineOutput(message, env);
    throw new Error(`Could not read the Pulumi state: ${reason}`, { cause: error });
  }
}

export function describeProcedure(
  { name, now, forward }: ProcedureStatus,
  { command }: Pick<StatusContext, "command">,
): ChangeStatus {
  const [verb, argument] = stepCommandOf(name);
  const title = { upgrade: "Upgrade", rotate: `Rotation of ${name}`, migrate: `Migration of ${name}` }[verb];
  const nextStep = command(verb, argument);
  return forward
    ? { kind: "procedure", message: `${title}: ${now}. The next step ${forward.does}.`, command: nextStep }
    : { kind: "procedure", message: `${title}: ${now}.` };
}
