/**
 * Builds the CronJobs that move clients between this stack and a mirrored cluster. The `dr` commands use them as templates
 * for its Jobs.
 */

import { platformSecretNames, userPasswordsSecretName } from "../../kafka/access/secrets.ts";
import { requiresRestLogin, restLoginMounts } from "../connect/config/restLogin.ts";
import { CONNECT_WORKER_PATHS } from "../connect/config/workers.ts";
import { connectorFiles } from "../connect/connectorsJob.ts";
import { connectWorkersUrl } from "../connect/workersObjects.ts";
import type { ComponentContext } from "../shared/componentContext.ts";
import { type AgentInvocation, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { MIRROR_MAKER_NAME } from "./connectors.ts";
import {
  FAILOVER_PASSWORDS_DIR,
  FAILOVER_SECRET_NAME_FILE,
  FAILOVER_USERS_CONFIG_MAP,
  FAILOVER_USERS_FILE,
  listFailoverUsers,
} from "./failoverUsers.ts";
import {
  failbackConnectors,
  isFailoverSource,
  type MirrorMakerSettingsView,
  type mirrorMakerConnectors,
  remoteClusterEntries,
  sharedFailoverHost,
} from "./flows.ts";
import { FAILOVER_CRON_JOB_NAMES, MIRROR_MAKER_USER } from "./names.ts";

interface FailoverObjectsArgs {
  readonly context: ComponentContext<MirrorMakerSettingsView>;
  /** The connection that the workers use for the stack's own brokers. */
  readonly own: Parameters<typeof mirrorMakerConnectors>[1];
  /** Maps each credentials folder to its Secret. The workers mount the same Secrets. */
  readonly logins: Readonly<Record<string, string>>;
}

const CONNECTORS_DIR = "/etc/kafka-platform/connectors";
const FAILBACK_CONNECTORS_DIR = "/etc/kafka-platform/connectors-back";
const USERS_DIR = "/etc/kafka-platform/users";
const DEADLINE_SECONDS = 300;
/** The status Job regularly records the source's end offsets, so that a failover can report which records were lost. */
const RECORD_OFFSETS_SCHEDULE = "*/5 * * * *";
/** February 31 never comes, so a CronJob with this schedule runs only on request. */
const NEVER_SCHEDULE = "0 0 31 2 *";

export function failoverObjects({ context, own, logins }: FailoverObjectsArgs): PlatformObject[] {
  const { stack, agent, brokers } = context;
  const labels = context.labels("kafka-agent");
  const [connectors, failbackName] = [`${MIRROR_MAKER_NAME}-connectors`, `${MIRROR_MAKER_NAME}-back`];
  const restLogin = restLoginMounts(MIRROR_MAKER_NAME, requiresRestLogin(stack.mirrorMaker));
  const run = { brokers, secrets: { ...credentialMounts(logins), ...restLogin } };
  const url = connectWorkersUrl(MIRROR_MAKER_NAME, stack.namespace);
  const common = [
    "--connectors",
    CONNECTORS_DIR,
    "--url",
    url,
    "--here",
    stack.mirrorMaker.alias,
    ...sharedHostFlags(stack),
  ];
  const cronJob = (id: "status" | "switch", login: string | undefined, command: AgentInvocation, schedule: string) => {
    const job = oneShotJobSpec(labels, agentPodSpec({ ...agent, login }, command), DEADLINE_SECONDS);
    const spec = cronJobSpec(schedule, job, schedule === NEVER_SCHEDULE);
    return { kind: "CronJob", id, name: FAILOVER_CRON_JOB_NAMES[id], labels, body: { spec } } as const;
  };
  const login = context.login(MIRROR_MAKER_USER);
  const hasStandbyFlow = remoteClusterEntries(stack).some(([, cluster]) => isFailoverSource(cluster));
  const users = listFailoverUsers(stack.users?.items ?? {});
  const comparesPasswords =
    hasStandbyFlow && sharedFailoverHost(stack) !== undefined && login !== undefined && users.length > 0;
  const statusRun = {
    ...run,
    role: "dr-status",
    args: [
      ...common,
      ...(comparesPasswords ? ["--users", USERS_DIR, "--passwords", FAILOVER_PASSWORDS_DIR] : []),
      "--note",
    ],
    inputs: { [CONNECTORS_DIR]: [connectors] },
    // The scheduled run compares no passwords, so this mount is optional, and the CLI mounts the passwords in its own pod.
    ...(comparesPasswords && { laterInputs: { [USERS_DIR]: FAILOVER_USERS_CONFIG_MAP } }),
  };
  // The switch Job needs admin credentials, because it blocks clients and sets offsets. This exposes nothing new,
  // because anyone who can create Jobs here can already mount the admin Secret.
  const admin = login === undefined ? undefined : platformSecretNames(stack.names.brokers).admin;
  const inputs = { [CONNECTORS_DIR]: [connectors], [FAILBACK_CONNECTORS_DIR]: [failbackName] };
  const switchRun = {
    ...run,
    role: "dr-switch",
    args: [...common, "--connectors-back", FAILBACK_CONNECTORS_DIR],
    inputs,
  };
  const data = connectorFiles(failbackConnectors(stack, own));
  const usersFile = {
    [FAILOVER_USERS_FILE]: JSON.stringify(users),
    [FAILOVER_SECRET_NAME_FILE]: userPasswordsSecretName(stack.names.brokers),
  };
  return [
    { kind: "ConfigMap", id: "back", name: failbackName, labels, body: { data } },
    ...(comparesPasswords
      ? [
          {
            kind: "ConfigMap",
            id: "users",
            name: FAILOVER_USERS_CONFIG_MAP,
            labels,
            body: { data: usersFile },
          } as const,
        ]
      : []),
    cronJob("status", login, statusRun, hasStandbyFlow ? RECORD_OFFSETS_SCHEDULE : NEVER_SCHEDULE),
    cronJob("switch", admin, switchRun, NEVER_SCHEDULE),
  ];
}

function sharedHostFlags(stack: MirrorMakerSettingsView): string[] {
  const [shared, ownHost] = [sharedFailoverHost(stack), stack.externalAccess.bootstrapHost];
  return shared === undefined ? [] : ["--shared-host", shared, ...(ownHost ? ["--own-host", ownHost] : [])];
}

const credentialMounts = (logins: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(logins).map(([folder, secret]) => [`${CONNECT_WORKER_PATHS.logins}/${folder}`, secret]),
  );
