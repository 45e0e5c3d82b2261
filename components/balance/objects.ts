/** Builds the CronJob that rebalances the brokers, and the Deployment of the disk guard. */
import { countBrokers } from "../../kafka/brokers/ids.ts";
import { reservedDiskPercent } from "../../kafka/diskHeadroom.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { SKIP_AWAIT_ANNOTATION } from "../shared/commonObjects.ts";
import type { ComponentContext } from "../shared/componentContext.ts";
import { shortDigest } from "../shared/digest.ts";
import { agentPodSpec } from "../shared/jobs/agentPod.ts";
import { serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec, NEVER_SCHEDULE } from "../shared/jobs/cronJob.ts";
import { LEASE_RULES } from "../shared/jobs/operationsLease.ts";
import { JOB_OVERHEAD_MS, throttleBytesPerSecond } from "../shared/jobs/rebalance.ts";
import { appSelector, SERVICE_MESH_OPT_OUT } from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { podPlacement, withPreferredSpreading } from "../shared/pod.ts";
import { describeDeclaredVolumes } from "./declaredVolumes.ts";
import { guardedClaimsInput, listGuardedPools } from "./guardedClaims.ts";
import { computeThrottlePacing } from "./job/guard/pacing.ts";
import { balanceCommand, diskGuardCommand, removeDiskGuardCommand } from "./job/index.ts";
import { BALANCE_CRONJOB_NAME, type BalanceSettingsView, DISK_GUARD_APP, isDiskGuardEnabled } from "./settingsView.ts";

type BalanceContext = ComponentContext<BalanceSettingsView>;

const QUOTA_REMOVAL_TIMEOUT_MS = 3_600_000;
/** No deployment waits for the Job that removes the guard's quotas, so Kubernetes has to run it again if it fails. */
const QUOTA_REMOVAL_RETRIES = 10;
const READINESS_PORT = 8080;

export function balanceObjects(context: BalanceContext): PlatformObject[] {
  const { stack, imagePullSecrets } = context;
  const name = BALANCE_CRONJOB_NAME;
  const account = serviceAccountWithRoleObjects({ name, labels: context.labels("kafka-agent"), imagePullSecrets }, [
    ...LEASE_RULES,
    ...(!isDiskGuardEnabled(stack)
      ? []
      : [
          {
            apiGroups: [""],
            resources: ["persistentvolumeclaims"],
            resourceNames: listGuardedPools(stack).flatMap(({ claims }) => claims),
            verbs: ["get", "patch"],
          },
        ]),
  ]);
  // Use the admin credentials. Reassignments and quotas need ALTER and ALTER_CONFIGS on the cluster, with which a
  // dedicated user could grant itself every other ACL anyway.
  const adminContext = { ...context, agent: { ...context.agent, serviceAccount: name, login: context.adminLogin } };
  return [
    ...account,
    balanceCronJob(adminContext, objectIds(account)),
    ...diskGuardObjects(adminContext, objectIds(account)),
  ];
}

function balanceCronJob({ stack, agent, brokers, labels }: BalanceContext, after: readonly string[]): PlatformObject {
  const { rebalance, diskGuard } = stack.kafka;
  const name = BALANCE_CRONJOB_NAME;
  const command = balanceCommand.withInput(
    {
      action: "scheduled",
      replicas: countBrokers(stack),
      ...describeDeclaredVolumes(stack),
      within: rebalance.within,
      throttle: throttleBytesPerSecond(rebalance),
      // This reserve keeps a copy from filling a disk so far that the guard throttles producers.
      keepFree: reservedDiskPercent(diskGuard?.free ?? null) / 100,
    },
    rebalance.timeout,
  );
  const pod = agentPodSpec(agent, { ...command, brokers, inputs: {}, apiToken: true, usesLease: true });
  const job = oneShotJobSpec(labels("kafka-agent"), pod, toSecondsRoundedUp(rebalance.timeout + JOB_OVERHEAD_MS));
  const spec = cronJobSpec(rebalance.schedule ?? NEVER_SCHEDULE, job, rebalance.schedule === null);
  return { kind: "CronJob", id: "schedule", name, labels: labels("kafka-agent"), after, body: { spec } };
}

/**
 * Builds the disk guard's objects. A deployment does not wait for them, because a guard that cannot start should not
 * block a change.
 */
function diskGuardObjects(context: BalanceContext, after: readonly string[]): PlatformObject[] {
  const { stack, brokers } = context;
  const { diskGuard, rebalance } = stack.kafka;
  const [name, labels] = [DISK_GUARD_APP, context.labels(DISK_GUARD_APP)];
  const configured = context.resources(stack.agent.sidecarResources);
  // A ResourceQuota may be sized exactly for the other pods, and it must still admit the Jobs of a deployment.
  const requests = stack.namespace.quota ? { ...configured.requests, cpu: "0", memory: "0" } : configured.requests;
  const agent = { ...context.agent, resources: { ...configured, requests } };
  const isOn = isDiskGuardEnabled(stack);
  const pod = agentPodSpec(agent, {
    ...diskGuardCommand.withInput({
      free: diskGuard?.free ?? null,
      ...guardedClaimsInput(stack),
      pacing: computeThrottlePacing(
        { kafka: { config: stack.kafka.config ?? {} }, topics: stack.topics, teams: stack.teams },
        diskGuard?.producersPerClientId,
      ),
      throttle: throttleBytesPerSecond(rebalance),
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
    annotations: SKIP_AWAIT_ANNOTATION,
    after,
    body: {
      spec: {
        // A disabled guard is scaled to zero rather than left out. Pulumi deletes resources last, so the guard would
        // otherwise set its quotas again after the Job below has removed them.
        replicas: isOn ? 1 : 0,
        strategy: { type: "Recreate" },
        selector: { matchLabels: appSelector(DISK_GUARD_APP) },
        template: {
          metadata: {
            labels: { ...labels, ...SERVICE_MESH_OPT_OUT.labels },
            annotations: SERVICE_MESH_OPT_OUT.annotations,
          },
          spec: {
            ...pod,
            ...podPlacement(withPreferredSpreading(stack.scheduling), appSelector(name)),
            terminationGracePeriodSeconds: 5,
          },
        },
      },
    },
  };
  if (isOn) return [deployment];
  const run = { ...removeDiskGuardCommand.withInput({ after: 10_000 }, QUOTA_REMOVAL_TIMEOUT_MS), brokers, inputs: {} };
  const spec = {
    ...oneShotJobSpec(labels, agentPodSpec(agent, run), toSecondsRoundedUp(QUOTA_REMOVAL_TIMEOUT_MS + 60_000)),
    backoffLimit: QUOTA_REMOVAL_RETRIES,
  };
  const job = oneShotJobObject({
    id: "unguard",
    labels,
    name: `${name}-off`,
    digest: shortDigest(spec),
    spec,
    after: ["guard"],
  });
  return [deployment, { ...job, annotations: SKIP_AWAIT_ANNOTATION }];
}
