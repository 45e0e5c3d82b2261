/**
 * Builds the objects that copy users' certificates to the client namespaces. The deployment does not copy them itself,
 * because its copies would miss renewals. It creates empty Secrets instead, which a Job and an hourly CronJob fill.
 */
import { TLS_FILES } from "../../kafka/security/tls.ts";
import { clientCertificateSettings } from "../certificates/clientSettings.ts";
import type { PlatformContext } from "../context.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { deferredNamespaceName } from "../shared/deferred.ts";
import { type AgentInvocation, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime, rbacRoleObjects, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { CERTIFICATE_DELIVERY_NAME, type CertificateDelivery } from "./deliveries.ts";
import { type DeliverCertificatesInput, deliverCertificatesCommand } from "./job/index.ts";
import { DELIVERY_PLAN_KEY, type DeliveryPlan } from "./job/plan.ts";

const HOURLY_SCHEDULE = "41 * * * *";
/** The time that the pod needs to find a Kubernetes node, to start, and to report its result. */
const JOB_OVERHEAD_MS = 300_000;

/** Allows a second for each certificate, because cert-manager reissues them all when the CA changes. */
const deliveryTimeoutMs = (certificates: number): number => 120_000 + 1_000 * certificates;

/** @param certificates the users' Certificates, which must be issued before the Job starts */
export function certificateDeliveryObjects(
  context: PlatformContext,
  plan: Required<Omit<DeliveryPlan, "ca">>,
  certificates: readonly PlatformObject[],
): PlatformObject[] {
  const { deliveries, trustStore } = plan;
  // A rule without resource names would grant access to all Secrets.
  if (deliveries.length === 0) return [];
  const { stack, access, imagePullSecrets } = context;
  const name = CERTIFICATE_DELIVERY_NAME;
  const labels = context.labels("kafka-agent");
  const sources = deliveries.map(({ certificate }) => certificate);
  const accountAndTargets = [
    ...serviceAccountWithRoleObjects({ name, labels, imagePullSecrets }, [
      { apiGroups: [""], resources: ["configmaps"], resourceNames: [name, trustStore], verbs: ["get"] },
      { apiGroups: [""], resources: ["secrets"], resourceNames: sources, verbs: ["get"] },
    ]),
    ...[...new Set(deliveries.flatMap(({ namespaces }) => namespaces))].flatMap((namespace) =>
      targetObjects(context, namespace, deliveries),
    ),
  ];

  const agent = apiOnlyAgentRuntime(context.agent, name);
  const timeout = deliveryTimeoutMs(deliveries.length);
  const deadline = timeout + JOB_OVERHEAD_MS;
  const invocation = (input: DeliverCertificatesInput): AgentInvocation => ({
    ...deliverCertificatesCommand.withInput(input, timeout),
    brokers: context.brokers,
    inputs: {},
    apiToken: true,
  });
  // In the first step of a rotation the old CA still signs, and the next step issues all certificates again.
  const isReplacingCa = clientCertificateSettings(stack.certificates).authority.rotation === "trust";
  const run = invocation({ plan: name, toleratesUntrusted: isReplacingCa ? "all" : "renewals" });
  // The brokers' CA is unknown during a preview, so the settings that choose it take its place.
  const subject = { plan, certificates, brokersCa: [stack.certificates.issuer, stack.certificates.authority] };
  const scheduledJob = oneShotJobSpec(
    labels,
    agentPodSpec(agent, invocation({ plan: name })),
    toSecondsRoundedUp(deadline),
  );
  return [
    ...accountAndTargets,
    {
      kind: "ConfigMap",
      id: "plan",
      name,
      labels,
      body: { data: { [DELIVERY_PLAN_KEY]: JSON.stringify(plan), [TLS_FILES.ca]: access.ca ?? "" } },
      // A scheduled run acts on the new plan at once, so everything that the plan refers to must exist.
      after: objectIds([...certificates, ...accountAndTargets]),
    },
    // The CronJob does not wait for the Job, so that one undeliverable certificate does not stop all renewals.
    {
      kind: "CronJob",
      id: "schedule",
      name,
      labels,
      body: { spec: cronJobSpec(HOURLY_SCHEDULE, scheduledJob) },
      after: ["plan"],
    },
    agentJobObject({ id: "deliver", name, labels, agent, run, subject, deadline, after: ["plan"] }),
  ];
}

/**
 * Returns the empty Secrets of one client namespace, and the right to fill them. The agent may not create Secrets,
 * because anyone who can create and read a Secret can obtain a token for any ServiceAccount in that namespace.
 */
function targetObjects(
  { stack, labels }: PlatformContext,
  namespace: string,
  deliveries: readonly CertificateDelivery[],
): PlatformObject[] {
  const targets = deliveries.filter(({ namespaces }) => namespaces.includes(namespace));
  const access = rbacRoleObjects(
    {
      // Another platform may deliver to the same namespace, but its Secrets then have another prefix.
      name: `${stack.names.client}-tls-writer`,
      labels: labels("kafka-agent"),
      account: CERTIFICATE_DELIVERY_NAME,
      accountIn: stack.namespace.name,
      namespace,
      prefix: `${namespace}-`,
    },
    [
      {
        apiGroups: [""],
        resources: ["secrets"],
        resourceNames: targets.map(({ secret }) => secret),
        verbs: ["get", "patch"],
      },
    ],
  );
  const secrets = targets.map(
    ({ secret }): PlatformObject => ({
      kind: "Secret",
      // A namespace's name has no dot, so this id is unique.
      id: `${namespace}.${secret}`,
      name: secret,
      namespace: deferredNamespaceName(namespace),
      // Pulumi stores the whole Secret in the state when it updates it, so nothing here may change with the certificate.
      labels: labels("kafka"),
      body: {},
      options: { ignoreChanges: ["data", "stringData"] },
    }),
  );
  return [...secrets, ...access];
}
