/** Implements `start`, which sets up a running Kafka from scratch and prints how to connect to it. */
import { resolve } from "node:path";
import { colorsFor } from "../../deploy/colors.ts";
import { requireStackFile } from "../../deploy/engine/engine.ts";
import { describeStateBackend } from "../../deploy/stateBackend.ts";
import { UsageError } from "../../deploy/usageError.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import type { ConfirmationBehavior, TargetBehavior } from "../parser/behavior.ts";
import { resolveStateFolder } from "../start/local.ts";
import { formatStartResult, startResultToJson, startWithProgress } from "../start/startReport.ts";
import type { StartRequest } from "../start/startStack.ts";
import { assertDataLossAllowed } from "./engine/up.ts";
import { type OutputFlags, printResult, printStderr } from "./output.ts";
import { describeContext, printTargetLine } from "./target/targetLine.ts";

interface StartInput extends ConfirmationBehavior, TargetBehavior, OutputFlags {
  readonly stack: string;
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly topic?: string;
  readonly records: number;
  readonly allowDataLoss?: boolean;
}

/** Returns the cluster that the options select, or undefined for the local cluster. */
function selectAccess({ kubeconfig, context, contextWithoutKubeconfig }: StartInput): KubeconfigSource | undefined {
  if (kubeconfig !== undefined) return { kubeconfig: resolve(kubeconfig), ...(context ? { context } : {}) };
  if (context === undefined) return undefined;
  if (contextWithoutKubeconfig === "warn") {
    printStderr("warning: --context has no effect without --kubeconfig, so start uses the local cluster.");
    return undefined;
  }
  throw new UsageError(
    "start needs --kubeconfig together with --context. To deploy with your own Pulumi backend, use `up`.",
  );
}

const describeState = (access: KubeconfigSource | undefined): string =>
  access === undefined
    ? "local"
    : describeStateBackend(process.env["PULUMI_BACKEND_URL"] || `file://${resolveStateFolder(access, false)}`);

export async function runStart(input: StartInput): Promise<void> {
  const { stack, topic, records, verbose } = input;
  const access = selectAccess(input);
  // A typo must not start a cluster.
  requireStackFile(stack);
  const request: StartRequest = {
    stack,
    access,
    topic,
    records,
    verbose,
    dataLoss: input.allowDataLoss ? "allow" : "refuse",
    checkPlan: (plan) => {
      assertDataLossAllowed(plan, input);
    },
    onTarget: (cluster, namespace) => {
      printTargetLine({ stack, context: describeContext(cluster), namespace, state: describeState(access) });
    },
  };
  const started = await startWithProgress(request);
  printResult(startResultToJson(started), formatStartResult(started, request, colorsFor(process.stdout)), input);
}
