/** The checks of `deploy verify` that ask the API server. They run in the command, because the verification's pod has no token. */
import type { CoreV1Api } from "@kubernetes/client-node";
import { type Claim, nextStep } from "../../components/rollout/volumes/claims.ts";
import type { HealthExpectations } from "../../components/verify/health.ts";
import type { CheckResult } from "../../components/verify/results.ts";
import { count } from "../../kafka/values/words.ts";
import { ignoring, problemOf } from "../../stacks/apiServer/retry.ts";

type Outcome = Pick<CheckResult, "state" | "detail">;

export function checkObjects(core: CoreV1Api, namespace: string, expected: HealthExpectations): Promise<CheckResult[]> {
  return Promise.all([
    timed("broker services", "Services of the brokers exist", () => servicesExist(core, namespace, expected)),
    timed("data claims", "data claims have their size", () => claimsHaveTheirSize(core, namespace, expected)),
  ]);
}

async function timed(id: string, title: string, check: () => Promise<Outcome>): Promise<CheckResult> {
  const start = Date.now();
  const outcome = await check().catch((error: unknown): Outcome => ({ state: "FAIL", detail: problemOf(error) }));
  return { id, title, ...outcome, milliseconds: Date.now() - start };
}

/** An account that may run the verification's pod but not list these objects can still verify everything else. */
function forbidden(resource: string): Outcome {
  return { state: "skip", detail: `this account may not list ${resource}` };
}

async function servicesExist(core: CoreV1Api, namespace: string, { services }: HealthExpectations): Promise<Outcome> {
  const list = await core.listNamespacedService({ namespace }).catch(ignoring(403));
  if (!list) return forbidden("services");
  const existing = new Set(list.items.map(({ metadata }) => metadata?.name));
  const missing = services.filter((name) => !existing.has(name));
  if (missing.length === 0) return { state: "ok", detail: `${services.length}/${services.length}` };
  return {
    state: "FAIL",
    detail: `found no Service ${missing.join(", ")}. Run \`up\` with --refresh to recreate what is missing`,
  };
}

async function claimsHaveTheirSize(
  core: CoreV1Api,
  namespace: string,
  { dataClaims, dataSize }: HealthExpectations,
): Promise<Outcome> {
  const list = await core.listNamespacedPersistentVolumeClaim({ namespace }).catch(ignoring(403));
  if (!list) return forbidden("persistentvolumeclaims");
  const claims = new Map(list.items.map(({ metadata, spec, status }) => [metadata?.name, { spec, status } as Claim]));
  const patch = JSON.stringify({ spec: { resources: { requests: { storage: dataSize } } } });
  const problems = dataClaims.flatMap((name) => {
    const step = nextStep({ name, size: dataSize }, claims.get(name));
    if (step.kind === "done") return [];
    if (step.kind === "wait") return [`${name}: ${step.why}`];
    const remedy = `kubectl -n ${namespace} patch pvc ${name} -p '${patch}'`;
    return [`${name}: found ${step.from}, expected ${dataSize} (kafka.storage.data). Expand it with: ${remedy}`];
  });
  if (problems.length > 0) return { state: "FAIL", detail: problems.join("; ") };
  return { state: "ok", detail: `${count(dataClaims.length, "claim")} of at least ${dataSize}` };
}
