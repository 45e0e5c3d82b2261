/**
 * The checks of `verify` that query the API server. They run in the CLI, because the verification pod has no
 * ServiceAccount token.
 */

import type { CoreV1Api } from "@kubernetes/client-node";
import type { ExternalListener } from "../../components/externalAccess/externalListeners.ts";
import { nextClaimExpansionStep, type VolumeClaim } from "../../components/shared/runtime/claims.ts";
import { type HealthCheckExpectations, listExpectedClaims } from "../../components/verify/health.ts";
import type { VerifyCheckResult } from "../../components/verify/job/results.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import { describeApiError, ignoreStatus } from "../../stacks/apiServer/retry.ts";
import {
  describePendingLoadBalancers,
  type LoadBalancerSettings,
  listLoadBalancerListeners,
  readLoadBalancerStatus,
  type ServiceReader,
} from "./network/loadBalancers.ts";

export type CheckOutcome = Pick<VerifyCheckResult, "state" | "detail" | "isInapplicable">;

export function checkKubernetesObjects(
  core: CoreV1Api,
  namespace: string,
  expected: HealthCheckExpectations,
): Promise<VerifyCheckResult[]> {
  return Promise.all([
    runTimedCheck("broker services", "Services of the brokers exist", () =>
      checkServicesExist(core, namespace, expected),
    ),
    runTimedCheck("data claims", "data claims have their size", () => checkClaimSizes(core, namespace, expected)),
  ]);
}

/**
 * Checks that the load balancers of each listener have addresses. If no controller has answered, the result is only a
 * warning, because some load balancers work without ever reporting an address.
 */
export async function checkLoadBalancers(
  core: ServiceReader,
  settings: LoadBalancerSettings,
): Promise<{ readonly results: VerifyCheckResult[]; readonly warnings: string[] }> {
  const checks = await Promise.all(
    listLoadBalancerListeners(settings).map((listener) => checkListenerLoadBalancers(core, settings, listener)),
  );
  return { results: checks.map(({ result }) => result), warnings: checks.flatMap(({ warnings }) => warnings) };
}

async function checkListenerLoadBalancers(
  core: ServiceReader,
  settings: LoadBalancerSettings,
  listener: ExternalListener,
): Promise<{ readonly result: VerifyCheckResult; readonly warnings: string[] }> {
  const warnings: string[] = [];
  const subject = listener.name === undefined ? "load balancers" : `load balancers of listener ${listener.name}`;
  const result = await runTimedCheck(subject, `${subject} have addresses`, async () => {
    const status = await readLoadBalancerStatus(core, settings, listener);
    if (!status) return skipForbidden("services");
    if (status.total === 0) return { state: "skip", detail: "none is deployed", isInapplicable: true };
    const problems = describePendingLoadBalancers(status);
    if (problems.length === 0) return { state: "ok", detail: `${status.total}/${status.total}` };
    if (status.hasController) return { state: "FAIL", detail: problems.join(" ") };
    warnings.push(...problems);
    return { state: "skip", detail: "no controller has answered" };
  });
  return { result, warnings };
}

export async function runTimedCheck(
  id: string,
  title: string,
  check: () => Promise<CheckOutcome>,
): Promise<VerifyCheckResult> {
  const start = Date.now();
  const outcome = await check().catch(
    (error: unknown): CheckOutcome => ({ state: "FAIL", detail: describeApiError(error) }),
  );
  return { id, title, ...outcome, milliseconds: Date.now() - start };
}

/** An account that may run the verification's pod but not list these objects can still verify everything else. */
export function skipForbidden(resource: string): CheckOutcome {
  return { state: "skip", detail: `this account may not list ${resource}` };
}

async function checkServicesExist(
  core: CoreV1Api,
  namespace: string,
  { services }: HealthCheckExpectations,
): Promise<CheckOutcome> {
  const list = await core.listNamespacedService({ namespace }).catch(ignoreStatus(403));
  if (!list) return skipForbidden("services");
  const existing = new Set(list.items.map(({ metadata }) => metadata?.name));
  const missing = services.filter((name) => !existing.has(name));
  if (missing.length === 0) return { state: "ok", detail: `${services.length}/${services.length}` };
  return {
    state: "FAIL",
    detail: `found no Service ${missing.join(", ")}. Run \`up\` with --refresh to recreate it`,
  };
}

async function checkClaimSizes(
  core: CoreV1Api,
  namespace: string,
  expectations: HealthCheckExpectations,
): Promise<CheckOutcome> {
  const list = await core.listNamespacedPersistentVolumeClaim({ namespace }).catch(ignoreStatus(403));
  if (!list) return skipForbidden("persistentvolumeclaims");
  const claims = new Map(
    list.items.map(({ metadata, spec, status }) => [metadata?.name, { spec, status } as VolumeClaim]),
  );
  const expected = listExpectedClaims(expectations);
  const problems = expected.flatMap(({ name, size, setting }) => {
    const step = nextClaimExpansionStep({ name, size }, claims.get(name));
    if (step.kind === "done") return [];
    if (step.kind === "wait") return [`${name}: ${step.why}`];
    const patch = JSON.stringify({ spec: { resources: { requests: { storage: size } } } });
    const remedy = `kubectl -n ${namespace} patch pvc ${name} -p '${patch}'`;
    return [`${name}: found ${step.from}, expected ${size} (${setting}). Expand it with: ${remedy}`];
  });
  if (problems.length > 0) return { state: "FAIL", detail: problems.join("; ") };
  const counts = [...Map.groupBy(expected, ({ size }) => size)].map(
    ([size, alike]) => `${pluralize(alike.length, "claim")} of at least ${size}`,
  );
  return { state: "ok", detail: counts.join(", ") };
}
