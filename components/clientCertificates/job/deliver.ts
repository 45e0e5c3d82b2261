/**
 * Copies users' certificates to the Secrets in their namespaces. A run keeps no state, and one request replaces a
 * target's whole content, so a run may be interrupted or repeated at any point.
 *
 * The CronJob may run during a deployment, and must not replace a new certificate with the one from an outdated plan.
 * So a round reads the targets, then confirms that the plan is still current, and writes a target only if nobody else
 * has written it since.
 */
import { isDeepStrictEqual } from "node:util";
import type { V1ConfigMap } from "@kubernetes/client-node";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { TLS_FILES } from "../../../kafka/security/tls.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import type { ApiJson } from "../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { type CertificateDelivery, DELIVERY_ANNOTATIONS } from "../deliveries.ts";
import { type IssuedCertificate, isSignedByAny, readIssuedCertificate, type SecretJson } from "./issuedCertificate.ts";
import { DELIVERY_PLAN_KEY, type DeliveryPlan } from "./plan.ts";
import { certificateSecretFiles } from "./secretFiles.ts";

const SECRETS = { api: "api/v1", plural: "secrets" } as const;
/** Matches a line of a PEM file, or a whole file in base64. */
const BASE64_RUN = /[A-Za-z0-9+/=]{40,}/g;

interface TargetUpdate {
  readonly namespace: string;
  readonly name: string;
  readonly patch: object;
  /** Describes the new content for the log. */
  readonly summary: string;
}

/**
 * Delivers until every target is current or the deadline has passed. A problem with one user or namespace does not
 * hold up the others.
 * @param planName the name of the ConfigMap with the plan
 * @param toleratesUntrusted see {@link DeliverCertificatesInput.toleratesUntrusted}
 */
export async function deliverCertificates(
  api: ApiServerClient,
  planName: string,
  retry: RetryOptions,
  out: Reporter,
  toleratesUntrusted?: "renewals" | "all",
): Promise<AgentExitCode> {
  const delivered: string[] = [];
  const onDelivered = ({ namespace, name, summary }: TargetUpdate) => {
    delivered.push(`${namespace}/${name}`);
    out.line(`Secret ${namespace}/${name}: ${summary}`);
  };
  let problems: string[] = [];
  const warnings = new Set<string>();
  const tolerate = (problem: string, isRenewal: boolean): boolean => {
    const isTolerated = toleratesUntrusted === "all" || (toleratesUntrusted === "renewals" && isRenewal);
    if (isTolerated) warnings.add(problem);
    return isTolerated;
  };
  // Even a refusal is retried, because the API server needs a moment to learn of a new RoleBinding.
  await retryUntilDeadline("the certificates", retry, async () => {
    problems = await runRound(api, planName, onDelivered, tolerate).catch((error: unknown) => [describeProblem(error)]);
    if (problems.length > 0) throw new TransientError(problems[0]);
  }).catch(() => undefined);

  out.document({ outcome: problems.length > 0 ? "failed" : "done", delivered, problems });
  for (const problem of problems) out.error(`failed: ${problem}`);
  if (problems.length > 0) return AGENT_EXIT_CODES.failed;
  for (const warning of warnings) out.line(`warning: ${warning}`);
  if (warnings.size === 0) out.line("All Secrets have their current certificate.");
  return AGENT_EXIT_CODES.ok;
}

/** The API server and admission webhooks may quote a rejected patch, which contains a key. */
const describeProblem = (error: unknown): string => getErrorMessage(error).replaceAll(BASE64_RUN, "…");

/**
 * Tries each outdated target once, and returns the problems.
 * @param tolerate returns whether an untrusted certificate is left out of the problems
 */
async function runRound(
  api: ApiServerClient,
  planName: string,
  onDelivered: (update: TargetUpdate) => void,
  tolerate: (problem: string, isRenewal: boolean) => boolean,
): Promise<string[]> {
  const problems: string[] = [];
  const recordProblem = (error: unknown): undefined => void problems.push(describeProblem(error));

  const plan = await readPlan(api, planName);
  const isTrusted = await readBrokersTrust(api, plan);
  const updates: TargetUpdate[] = [];
  for (const delivery of plan.deliveries) {
    // The targets are read before the source, so that a concurrent run cannot have delivered a newer certificate.
    const targets = new Map<string, SecretJson>();
    for (const namespace of delivery.namespaces) {
      const target = await readTarget(api, namespace, delivery.secret).catch(recordProblem);
      if (target) targets.set(namespace, target);
    }
    const issued = await readSource(api, delivery, plan.issuer).catch(recordProblem);
    if (issued === undefined) continue;
    if (isTrusted(issued)) {
      updates.push(...planUpdates(delivery, issued, plan, targets));
      continue;
    }
    // The other files must stay current, because the brokers' CA or a listener may change meanwhile.
    const kept = [...targets].flatMap(([namespace, target]) => {
      const delivered = readDelivered(target, delivery);
      return delivered && isTrusted(delivered)
        ? [planUpdates(delivery, delivered, plan, new Map([[namespace, target]]))]
        : [];
    });
    updates.push(...kept.flat());
    const problem = describeUntrusted(api.namespace, delivery);
    if (!tolerate(problem, kept.length === targets.size)) problems.push(problem);
  }

  if (updates.length > 0 && !isDeepStrictEqual(await readPlan(api, planName), plan))
    return ["a deployment has changed the list of certificates"];
  for (const update of updates) {
    const { namespace, name, patch } = update;
    try {
      responseBodyOrThrow(
        await api.send("PATCH", { ...SECRETS, namespace, name }, patch),
        `Secret ${namespace}/${name}`,
      );
      onDelivered(update);
    } catch (error) {
      recordProblem(error);
    }
  }
  return problems;
}

/** Asks the API server, because a mounted ConfigMap may be a minute behind. */
async function readPlan(api: ApiServerClient, name: string): Promise<DeliveryPlan> {
  const response = await api.send<ApiJson<V1ConfigMap>>("GET", { api: "api/v1", plural: "configmaps", name });
  const { [DELIVERY_PLAN_KEY]: text, [TLS_FILES.ca]: ca = "" } =
    bodyOrUndefined(response, `ConfigMap ${name}`)?.data ?? {};
  if (text === undefined)
    throw new Error(`ConfigMap ${name} is missing or has no ${DELIVERY_PLAN_KEY}. Run \`up --refresh\` to restore it`);
  return { ...(JSON.parse(text) as Omit<DeliveryPlan, "ca">), ca };
}

/** Returns a test of whether brokers accept a certificate. */
async function readBrokersTrust(
  api: ApiServerClient,
  { trustStore: name }: DeliveryPlan,
): Promise<(issued: IssuedCertificate) => boolean> {
  if (name === undefined) return () => true;
  const response = await api.send<ApiJson<V1ConfigMap>>("GET", { api: "api/v1", plural: "configmaps", name });
  const cas = bodyOrUndefined(response, `ConfigMap ${name}`)?.data?.[TLS_FILES.ca];
  if (cas === undefined)
    throw new Error(`ConfigMap ${name} is missing or has no ${TLS_FILES.ca}. Run \`up --refresh\` to restore it`);
  return (issued) => isSignedByAny(issued, cas);
}

const describeUntrusted = (namespace: string, { certificate: name }: CertificateDelivery): string =>
  `Certificate ${name} was not delivered, because the brokers do not trust the CA that signed it. ` +
  `Run \`kubectl -n ${namespace} delete secret ${name}\` to have it issued again. ` +
  "If that does not help, the CA has lost its key, so replace it with `rotate <stack> client-ca`";

function readDelivered(target: SecretJson, { commonName }: CertificateDelivery): IssuedCertificate | undefined {
  try {
    return readIssuedCertificate(target, { commonName });
  } catch {
    return undefined;
  }
}

async function readTarget(api: ApiServerClient, namespace: string, name: string): Promise<SecretJson> {
  const subject = `Secret ${namespace}/${name}`;
  const target = bodyOrUndefined(await api.send<SecretJson>("GET", { ...SECRETS, namespace, name }), subject);
  if (target === undefined) throw new Error(`${subject} does not exist. Run \`up --refresh\` to create it again`);
  return target;
}

async function readSource(
  api: ApiServerClient,
  { certificate: name, commonName }: CertificateDelivery,
  issuer: string,
): Promise<IssuedCertificate> {
  const source = bodyOrUndefined(await api.send<SecretJson>("GET", { ...SECRETS, name }), `Secret ${name}`);
  try {
    return readIssuedCertificate(source, { commonName, issuer });
  } catch (error) {
    const command = `kubectl -n ${api.namespace} describe certificate ${name}`;
    throw new Error(`Certificate ${name}: ${getErrorMessage(error)}. \`${command}\` shows its state`, { cause: error });
  }
}

/** @param targets the user's Secrets by namespace */
function planUpdates(
  { certificate, secret: name }: CertificateDelivery,
  issued: IssuedCertificate,
  plan: DeliveryPlan,
  targets: ReadonlyMap<string, SecretJson>,
): TargetUpdate[] {
  const files = Object.entries(certificateSecretFiles(issued, plan));
  const data = Object.fromEntries(files.map(([key, text]) => [key, Buffer.from(text).toString("base64")]));
  const annotations = {
    [DELIVERY_ANNOTATIONS.certificate]: certificate,
    [DELIVERY_ANNOTATIONS.notAfter]: issued.notAfter,
  };
  return [...targets].flatMap(([namespace, { metadata, data: current = {} }]) => {
    // The file of a listener that was removed would keep an old key.
    const obsolete = Object.keys(current).filter((key) => !Object.hasOwn(data, key));
    if (obsolete.length === 0 && includesAll(current, data) && includesAll(metadata.annotations, annotations))
      return [];
    const patch = {
      metadata: { resourceVersion: metadata.resourceVersion, annotations },
      data: { ...Object.fromEntries(obsolete.map((key) => [key, null])), ...data },
    };
    return [{ namespace, name, patch, summary: `delivered ${certificate}, which expires at ${issued.notAfter}` }];
  });
}

type StringMap = Readonly<Record<string, string>>;

const includesAll = (actual: StringMap | undefined, expected: StringMap): boolean =>
  Object.entries(expected).every(([key, value]) => actual?.[key] === value);
