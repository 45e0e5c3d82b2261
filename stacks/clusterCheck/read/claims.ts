/**
 * Sends one claim of each template to the API server as a dry run. A dry run uses up no quota, so the quotas are read as
 * well, to compare them with the total of all claims.
 */
import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import type { ClaimAdmissionFacts, ClaimDryRunFacts, ClaimGrowthFacts, QuotaFacts } from "../facts.ts";
import type { ClaimTemplate } from "../needs.ts";
import { requestedBytes } from "../quantities.ts";
import { DRY_RUN, type DryRunTarget, FALLBACK_NAMESPACE, sendDryRun } from "./dryRun.ts";
import { type ApiClient, mapInParallel } from "./requests.ts";

/** @param skip returns the handler for the error of a check that could not be made */
export async function readClaimAdmission(
  client: ApiClient,
  home: string,
  templates: readonly ClaimTemplate[],
  isElsewhere: boolean,
  skip: (check: string) => (error: unknown) => undefined,
): Promise<ClaimAdmissionFacts | undefined> {
  const onSkipped = skip("admission of claims");
  // A claim that exists is reused, and its dry run would count against the quota a second time.
  const claims = isElsewhere
    ? { items: [] }
    : await client.core.listNamespacedPersistentVolumeClaim({ namespace: home }).catch(onSkipped);
  if (claims === undefined) return undefined;
  const existing = new Map(claims.items.map((claim) => [claim.metadata?.name, claim]));
  const growths = templates.flatMap(({ template, names, grownNames, path }) =>
    [...grownNames, ...names].flatMap((name): ClaimGrowthFacts[] => {
      const claim = existing.get(name);
      const addedBytes = claim ? requestedBytes(template) - requestedBytes(claim) : 0;
      return addedBytes > 0 ? [{ name, path, className: claim?.spec?.storageClassName, addedBytes }] : [];
    }),
  );
  const missing = templates
    .map((template) => ({ ...template, names: template.names.filter((name) => !existing.has(name)) }))
    .filter(({ names }) => names.length > 0);
  const target = { client, namespace: isElsewhere ? FALLBACK_NAMESPACE : home, onSkipped };
  const [dryRuns, quotas = []] = await Promise.all([
    mapInParallel(missing, (template) => tryClaim(target, template)),
    isElsewhere || missing.length + growths.length === 0 ? [] : readQuotas(client, home).catch(skip("storage quotas")),
  ]);
  return { isElsewhere, dryRuns, growths, quotas };
}

async function tryClaim(target: DryRunTarget, claims: ClaimTemplate): Promise<ClaimDryRunFacts> {
  const { client, namespace } = target;
  const { template, names } = claims;
  const body: unknown = { metadata: { ...template.metadata, name: names[0] }, spec: template.spec };
  const { admitted, refusal } = await sendDryRun(
    target,
    client.core.createNamespacedPersistentVolumeClaim({ namespace, body: body as V1PersistentVolumeClaim, ...DRY_RUN }),
  );
  return { ...claims, refusal, admittedClass: admitted?.spec?.storageClassName || undefined };
}

/** A quota with a scope applies only to some objects, so only the dry runs can tell whether it counts the claims. */
async function readQuotas({ core }: ApiClient, namespace: string): Promise<QuotaFacts[]> {
  const { items } = await core.listNamespacedResourceQuota({ namespace });
  return items
    .filter(({ spec }) => !spec?.scopes?.length && !spec?.scopeSelector?.matchExpressions?.length)
    .map(({ metadata, spec, status }) => ({
      name: metadata?.name ?? "",
      hard: spec?.hard ?? {},
      used: status?.used ?? {},
    }));
}
