/** The schemas of the settings that give permissions in Kafka. */

import * as z from "zod";
import { ACL_OPERATIONS, ACL_PATTERN_TYPES, ACL_PERMISSIONS, ACL_RESOURCE_TYPES } from "../../../kafka/access/acl.ts";

/** A prefix must not contain `*`, because Kafka would treat it as a literal character instead of a wildcard. */
export const prefixListSchema = (description: string) =>
  z
    .array(z.string().regex(/^[^*]+$/, { error: 'expected a prefix without "*"' }))
    .optional()
    .meta({ description });

export const aclSchema = z.strictObject({
  permission: z
    .enum(ACL_PERMISSIONS)
    .optional()
    .meta({ description: "Whether the ACL allows or denies the operations. Default: `allow`" }),
  operations: z.array(z.enum(ACL_OPERATIONS)).min(1).meta({ description: "Operations to which the ACL applies" }),
  resource: z.enum(ACL_RESOURCE_TYPES).meta({ description: "Type of the resource to which the ACL applies" }),
  name: z
    .string()
    .min(1)
    .optional()
    .meta({ description: "Name of the resource. Omit it if the resource is the cluster" }),
  pattern: z
    .enum(ACL_PATTERN_TYPES)
    .optional()
    .meta({ description: "Whether `name` is the exact name of the resource or a prefix. Default: `literal`" }),
  host: z
    .string()
    .optional()
    .meta({ description: "IP address of the client to which the ACL applies. Default: any address" }),
});
