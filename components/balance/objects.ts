/** The CronJob that balances, and the Deployment of the disk guard. */
import { reservedPercent } from "../../kafka/diskHeadroom.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { renewalsName } from "../rollout/renewals/restarts.ts";
import { seconds } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import { agentPod } from "../shared/jobs/agentPod.ts";
import { apiAccountObjects } from "../shared/jobs/apiAccount.ts";
import { jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec, NEVER } from "../shared/jobs/cronJob.ts";
import { JOB_OVERHEAD_MS, throttleOf } from "../shared/jobs/rebalance.ts";
import { selector, WITHOUT_MESH } from "../shared/labels.ts";
import { idsOf, type PlatformObject } from "../shared/objects.ts";
import type { PartInput } from "../shared/part.ts";
import { withoutAwait } from "../shared/partObjects.ts";
import { besideNodes, placement } from "../shared/pod.ts";
import { pacingOf } from "./guard/pacing.ts";
import { balanceRole, guardRole, unguardRole } from "./job.ts";
import { BALANCE, type BalanceStack, GUARD_APP } from "./stack.ts";

type Input = PartInput<BalanceStack>;

const UNGUARD_MS = 3_600_000;
/** No deployment waits for the Job that removes the guard's quotas, so Kubernetes has to run it again if it fails. */
const UNGUARD_RETRIES = 10;
const READINESS_PORT = 8080;

const claimsOf = ({ names, kafka }: BalanceStack, brokers = kafka.replicas): string[] =>
  Array.from({ length: brokers }, (_, ordinal) => `data-${names.brokers}-${ordinal}`);

const isGuardOn = ({ kafka }: BalanceStack): boolean => kafka.diskGuard !== null || kafka.storage.max !== null;

/**
 * A deployment that adds brokers moves replicas to them before it updates the guard. The guard has to expand their claims before that
 * move, so with `storage.max` it may also expand the claims of brokers that don't exist yet.
 */
const expandableClaims = (stack: BalanceStack): string[] =>
  claimsOf(stack, stack.kafka.replicas + (stack.kafka.storage.max === null ? 0 : Math.max(6, stack.kafka.replicas)));

/** Whether they exist or not. */
const nodeSetsOf = ({ names }: BalanceStack): string[] => [names.brokers, names.controllers, names.zookeeper];

export function balanceObjects(input: Input): PlatformObject[] {
  const { stack, imagePullSecrets } = input;
  const name = BALANCE;
  const account = apiAccountObjects({ name, labels: input.labels("kafka-agent"), imagePullSecrets }, [
    // A balance gives way to the Jobs of an `up`, and to a rolling restart.
    { apiGroups: ["batch"], resources: ["jobs"], verbs: ["list"] },
    { apiGroups: ["apps"], resources: ["statefulsets"], resourceNames: nodeSetsOf(stack), verbs: ["get"] },
    ...(!isGuardOn(stack)
      ? []
      : [
          {
            apiGroups: [""],
            resources: ["persistentvolumeclaims"],
            resourceNames: expandableClaims(stack),
            verbs: ["get", "patch"],
          },
        ]),
  ]);
  // Reassignments and quotas take ALTER and ALTER_CONFIGS on the cluster, with which a user of its own could give itself all other ACLs.
  const own = { ...input, agent: { ...input.agent, serviceAccount: name, login: input.adminLogin } };
  return [...account, cronJob(own, idsOf(account)), ...guard(own, idsOf(account))];
}

function cronJob({ stack, agent, brokers, labels }: Input, after: readonly string[]): PlatformObject {
  const { replicas, storage, rebalance, diskGuard } = stack.kafka;
  const { preflightJob, settleJob } = stack.names;
  const name = BALANCE;
  const order = balanceRole.order(
    {
      action: "scheduled",
      replicas,
      volumeBytes: quantityBytes(storage.data) ?? 0,
      within: rebalance.within,
      throttle: throttleOf(rebalance),
      // No copy makes the guard throttle producers.
      keepFree: reservedPercent(diskGuard?.free ?? null) / 100,
      jobs: { preflight: preflightJob, settle: settleJob, renewals: renewalsName(stack.names.brokers), balance: name },
      nodeSets: nodeSetsOf(stack),
    },
    rebalance.timeout,
  );
  const pod = agentPod(agent, { ...order, brokers, inputs: {}, apiToken: true });
  const job = jobSpec(labels("kafka-agent"), pod, seconds(rebalance.timeout + JOB_OVERHEAD_MS));
  const spec = cronJobSpec(rebalance.schedule ?? NEVER, job, rebalance.schedule === null);
  return { kind: "CronJob", id: "schedule", name, labels: labels("kafka-agent"), after, body: { spec } };
}

/** No `up` waits for any of it: a guard that cannot start is no reason to hold up a change. */
function guard(input: Input, after: readonly string[]): PlatformObject[] {
  const { stack, brokers } = input;
  const { storage, diskGuard, rebalance } = stack.kafka;
  const [name, labels] = [GUARD_APP, input.labels(GUARD_APP)];
  const stated = input.resources(stack.agent.sidecarResources);
  // A quota may have been sized to the last byte for the other pods, and must still admit the Jobs of an `up`.
  const requests = stack.namespace.quota ? { ...stated.requests, cpu: "0", memory: "0" } : stated.requests;
  const agent = { ...input.agent, resources: { ...stated, requests } };
  const maxBytes = storage.max === null ? null : (quantityBytes(storage.max) ?? 0);
  const isOn = isGuardOn(stack);
  const pod = agentPod(agent, {
    ...guardRole.order({
      free: diskGuard?.free ?? null,
      expand: maxBytes === null ? null : { claims: expandableClaims(stack), maxBytes },
      declared: { claims: claimsOf(stack), bytes: quantityBytes(storage.data) ?? 0 },
      pacing: pacingOf(
        { kafka: { config: stack.kafka.config ?? {} }, topics: stack.topics },
        diskGuard?.producersPerClientId,
      ),
      throttle: throttleOf(rebalance),
      port: READINESS_PORT,
    }),
    probes: { readinessProbe: { httpGet: { path: "/", port: READINESS_PORT }, periodSeconds: 5, timeoutSeconds: 3 } },
    brokers,
    inputs: {},
    variables: { NODE_OPTIONS: "--max-old-space-size=64 --max-semi-space-size=1" },
    apiToken: isOn,
    restartPolicy: "Always",
  });
  const deployment: PlatformObject = {
    kind: "Deployment",
    id: "guard",
    name,
    labels,
    annotations: withoutAwait,
    after,
    body: {
      spec: {
        // Pulumi deletes last: a guard that was merely left out would set its quotas again after the Job below.
        replicas: isOn ? 1 : 0,
        strategy: { type: "Recreate" },
        selector: { matchLabels: selector(GUARD_APP) },
        template: {
          metadata: { labels: { ...labels, ...WITHOUT_MESH.labels }, annotations: WITHOUT_MESH.annotations },
          spec: {
            ...pod,
            ...placement(besideNodes(stack.scheduling), selector(name)),
            terminationGracePeriodSeconds: 5,
          },
        },
      },
    },
  };
  if (isOn) return [deployment];
  const run = { ...unguardRole.order({ after: 10_000 }, UNGUARD_MS), brokers, inputs: {} };
  const spec = {
    ...jobSpec(labels, agentPod(agent, run), seconds(UNGUARD_MS + 60_000)),
    backoffLimit: UNGUARD_RETRIES,
  };
  const job = jobObject({
    id: "unguard",
    labels,
    name: `${name}-off`,
    digest: shortDigest(spec),
    spec,
    after: ["guard"],
  });
  return [deployment, { ...job, annotations: withoutAwait }];
}
