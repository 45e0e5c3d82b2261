/**
 * The objects that manage the declared schemas. A Job registers them whenever one changes, and a CronJob reports
 * changes that others have made.
 */

import { backupBucketAccess, backupBucketName } from "../backup/bucketAccess.ts";
import { backupObjectNames } from "../backup/location.ts";
import { BACKUP_USER } from "../backup/names.ts";
import type { ComponentContext } from "../shared/componentContext.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentInvocation, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { agentJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { REGISTRY_KEY_FILE, REGISTRY_KEY_SECRET, serviceUrl } from "../shared/services.ts";
import { reconcileSchemasCommand } from "./job/index.ts";
import { areSchemasBackedUp, SCHEMAS_CONFIG_MAP, SCHEMAS_DRIFT_CRON_JOB } from "./resolve.ts";
import { formatSchemasFile } from "./schemas/jobInput.ts";
import type { SchemaRegistrySettingsView } from "./settings.ts";

const SCHEMAS_FILE = "schemas.json";
const SCHEMAS_FOLDER = "/etc/kafka-platform/schemas";
const KEY_FOLDER = "/run/secrets/kafka-platform/key";
const DEADLINE_SECONDS = 600;

export function schemasJobObjects(context: ComponentContext<SchemaRegistrySettingsView>): PlatformObject[] {
  const { stack, agent, brokers } = context;
  const { schemas, applicationsRegister, distribution } = stack.schemaRegistry;
  const { schedule } = stack.topics.drift;
  const labels = context.labels("kafka-agent");
  const data = { [SCHEMAS_FILE]: formatSchemasFile(schemas, distribution) };
  const input = {
    schemas: `${SCHEMAS_FOLDER}/${SCHEMAS_FILE}`,
    url: serviceUrl("schemaRegistry", stack.namespace),
    kind: distribution,
    alone: !applicationsRegister,
    key: applicationsRegister ? undefined : `${KEY_FOLDER}/${REGISTRY_KEY_FILE}`,
  };
  const run = (check: boolean): AgentInvocation => ({
    ...reconcileSchemasCommand.withInput({ ...input, check }, (DEADLINE_SECONDS - 60) * 1000),
    brokers,
    inputs: { [SCHEMAS_FOLDER]: [SCHEMAS_CONFIG_MAP] },
    ...(applicationsRegister ? {} : { secrets: { [KEY_FOLDER]: REGISTRY_KEY_SECRET } }),
  });
  const isBackedUp = areSchemasBackedUp(stack);
  const backupAgent = {
    ...agent,
    login: context.login(BACKUP_USER),
    // Only this ServiceAccount can assume the IAM role.
    ...(stack.backup.secret === null ? { serviceAccount: backupObjectNames(stack.names.brokers).backup } : {}),
  };
  return [
    { kind: "ConfigMap", id: "files", name: SCHEMAS_CONFIG_MAP, labels, body: { data } },
    agentJobObject({
      id: "register",
      labels,
      name: SCHEMAS_CONFIG_MAP,
      after: ["files"],
      agent: isBackedUp ? backupAgent : agent,
      // With backups, a new registry is seeded from the newest backup, and newly registered schemas are backed up at
      // once.
      run: isBackedUp ? { ...run(false), ...backupBucketAccess(stack, backupBucketName(stack)) } : run(false),
      // Run again when the distribution changes, because the other registry starts without any schemas.
      subject: [shortDigest(data), distribution],
      deadline: DEADLINE_SECONDS * 1000,
    }),
    ...(schedule !== null && Object.keys(schemas).length > 0
      ? [
          {
            kind: "CronJob" as const,
            id: "drift" as const,
            name: SCHEMAS_DRIFT_CRON_JOB,
            labels,
            body: {
              spec: cronJobSpec(schedule, oneShotJobSpec(labels, agentPodSpec(agent, run(true)), DEADLINE_SECONDS)),
            },
            after: ["register"],
          },
        ]
      : []),
  ];
}
