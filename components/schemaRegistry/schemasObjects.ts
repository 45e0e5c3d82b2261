/** The schemas: a Job registers the declared ones whenever one changes, and a CronJob says what somebody else has changed. */

import { BACKUP_USER, backupNames } from "../backup/part.ts";
import { bucketAccess, bucketOf } from "../backup/place.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRun, agentPod } from "../shared/jobs/agentPod.ts";
import { agentJobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PartInput } from "../shared/part.ts";
import { REGISTRY_KEY, serviceUrl } from "../shared/services.ts";
import { schemasRole } from "./job.ts";
import { hasBackups, type RegistryStack, SCHEMAS } from "./part.ts";

const FILE = "schemas.json";
const INPUTS = "/etc/kafka-platform/schemas";
const KEY_FOLDER = "/run/secrets/kafka-platform/key";
const DEADLINE_SECONDS = 600;

export function schemasObjects(context: PartInput<RegistryStack>): PlatformObject[] {
  const { stack, agent, brokers } = context;
  const { schemas, applicationsRegister, distribution } = stack.schemaRegistry;
  const { schedule } = stack.topics.drift;
  const labels = context.labels("kafka-agent");
  const data = { [FILE]: `${JSON.stringify(schemas, null, 2)}\n` };
  const order = {
    schemas: `${INPUTS}/${FILE}`,
    url: serviceUrl("schemaRegistry", stack.namespace),
    kind: distribution,
    alone: !applicationsRegister,
    key: applicationsRegister ? undefined : `${KEY_FOLDER}/key`,
  };
  const run = (check: boolean): AgentRun => ({
    ...schemasRole.order({ ...order, check }, (DEADLINE_SECONDS - 60) * 1000),
    brokers,
    inputs: { [INPUTS]: [SCHEMAS] },
    ...(applicationsRegister ? {} : { secrets: { [KEY_FOLDER]: REGISTRY_KEY } }),
  });
  const isBackedUp = hasBackups(stack);
  const asBackup = {
    ...agent,
    login: context.login(BACKUP_USER),
    // AWS lends keys to this account alone.
    ...(stack.backup.secret === null ? { serviceAccount: backupNames(stack.names.brokers).backup } : {}),
  };
  return [
    { kind: "ConfigMap", id: "files", name: SCHEMAS, labels, body: { data } },
    agentJobObject({
      id: "register",
      labels,
      name: SCHEMAS,
      after: ["files"],
      agent: isBackedUp ? asBackup : agent,
      // A new registry begins with the schemas of the newest backup, and what is registered goes into one at once.
      run: isBackedUp ? { ...run(false), ...bucketAccess(stack, bucketOf(stack)) } : run(false),
      // Another registry begins without any.
      subject: [shortDigest(data), distribution],
      deadline: DEADLINE_SECONDS * 1000,
    }),
    ...(schedule !== null && Object.keys(schemas).length > 0
      ? [
          {
            kind: "CronJob" as const,
            id: "drift" as const,
            name: `${SCHEMAS}-drift`,
            labels,
            body: { spec: cronJobSpec(schedule, jobSpec(labels, agentPod(agent, run(true)), DEADLINE_SECONDS)) },
            after: ["register"],
          },
        ]
      : []),
  ];
}
