/** Kills `up` on the real command line, and continues as the documentation describes. */
import assert from "node:assert/strict";
import { BatchV1Api } from "@kubernetes/client-node";
import { EXIT_CODES } from "../../../cli/parser/exitCodes.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { pollUntil } from "./kube.ts";
import type { PlatformUnderTest } from "./platformUnderTest.ts";

const PENDING_WARNING = /pending operations? from previous deployment/;

async function listJobs({ stack }: PlatformUnderTest) {
  return (await stack.kubeconfig.makeApiClient(BatchV1Api).listNamespacedJob({ namespace: stack.namespace })).items;
}

export const hasJob = async (platform: PlatformUnderTest, name: string): Promise<boolean> =>
  (await listJobs(platform)).some(({ metadata }) => metadata?.name === name);

const hasPendingOperations = async ({ stack }: PlatformUnderTest): Promise<boolean> =>
  /"pending_operations":\[\{/.test(await stack.openState());

/**
 * Starts to deploy a change, and kills the command and its engine with SIGKILL once `isDue` returns true.
 * @param jobPrefix the name prefix of the Job that must be running then
 * @returns the name of that Job
 */
export async function killUp(
  platform: PlatformUnderTest,
  change: SettingsInput,
  jobPrefix: string,
  isDue: () => Promise<boolean>,
): Promise<string> {
  platform.configure(change);
  const up = platform.stack.run("up", "--yes");
  try {
    await Promise.race([pollUntil("the moment to kill `up`", 300, isDue), up]);
  } finally {
    platform.stack.killProcesses();
    await up;
  }
  const { code, output } = await up;
  assert.equal(code, null, `\`up\` ended before it was killed:\n${output}`);
  assert.ok(await hasPendingOperations(platform), "the killed engine has left no pending operation");
  const running = (await listJobs(platform)).filter(({ status }) => status?.active);
  const names = running.map(({ metadata }) => metadata?.name ?? "");
  return names.find((name) => name.startsWith(`${jobPrefix}-`)) ?? assert.fail(`running Jobs: ${names.join()}`);
}

/**
 * Asserts that the lock is reported before any plan, releases the lock, and deploys a change. That deployment must end
 * the older Job, and leave no pending operation.
 * @param planText matches a line of the plan for this change
 */
export async function cancelAndDeploy(
  platform: PlatformUnderTest,
  change: SettingsInput,
  planText: RegExp,
  olderJob: string,
): Promise<void> {
  const succeed = async (verb: string, ...flags: string[]): Promise<string> => {
    const { code, output } = await platform.stack.run(verb, ...flags);
    assert.equal(code, EXIT_CODES.done, output);
    assert.doesNotMatch(output, PENDING_WARNING);
    return output;
  };
  platform.configure(change);
  const locked = await platform.stack.run("up", "--yes");
  assert.equal(locked.code, EXIT_CODES.locked, locked.output);
  assert.doesNotMatch(locked.output, planText);

  await succeed("cancel", "--yes");
  assert.match(await succeed("up", "--yes"), planText);
  const { log } = await platform.pods.jobLog("kafka-preflight");
  assert.ok(log.includes(`Ended Job ${olderJob},`), log);
  assert.equal(await hasJob(platform, olderJob), false);
  assert.equal(await hasPendingOperations(platform), false);
  await succeed("preview", "--expect-no-changes");
}
