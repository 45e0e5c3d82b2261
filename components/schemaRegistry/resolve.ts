/** The names, image and features of Schema Registry that follow from the stack's settings. */

import { findMissingBackupSetting } from "../backup/location.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import { inImageRegistry } from "../shared/settings/imageRegistry.ts";
import { REGISTRY_DISTRIBUTIONS } from "./distributions.ts";
import type { SchemaRegistrySettingsView } from "./settings.ts";

/** The full name of the Kafka user is `kafka-platform-schema-registry`. */
export const SCHEMA_REGISTRY_USER = "platform-schema-registry";
/**
 * The name of the ConfigMap with the declared schemas. The Job that registers them and the drift CronJob are named
 * after it.
 */
export const SCHEMAS_CONFIG_MAP = `${SHARED_SERVICES.schemaRegistry.app}-schemas`;
export const SCHEMAS_DRIFT_CRON_JOB = `${SCHEMAS_CONFIG_MAP}-drift`;

export const schemaRegistryImage = ({
  schemaRegistry: { image, distribution },
  kafka,
  imageRegistry,
}: SchemaRegistrySettingsView): string =>
  image ?? inImageRegistry(REGISTRY_DISTRIBUTIONS[distribution].image(kafka.version), { imageRegistry });

/** Returns whether schemas are backed up, and therefore also restored into a new registry. */
export const areSchemasBackedUp = ({ backup }: Pick<SchemaRegistrySettingsView, "backup">): boolean =>
  backup.enabled && findMissingBackupSetting(backup) === undefined;

/** Returns whether there are schemas for a Job to register or to restore. */
export const hasSchemasJob = (stack: SchemaRegistrySettingsView): boolean =>
  Object.keys(stack.schemaRegistry.schemas).length > 0 || areSchemasBackedUp(stack);
