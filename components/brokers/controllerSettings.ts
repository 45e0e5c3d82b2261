/** The settings of the controllers, and of the place where Kafka stores its metadata. */

import * as z from "zod";
import { countBrokers } from "../../kafka/brokers/ids.ts";
import { MIGRATION_PHASES } from "../../kafka/coordination.ts";
import { QUORUM_KINDS } from "../../kafka/quorum.ts";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import {
  countSchema,
  heapSizeSchema,
  labelsSchema,
  nodeStorageSchema,
  resourcesSchema,
  tolerationsSchema,
} from "../shared/settings/values.ts";

const controllers = z.strictObject({
  mode: z.enum(["combined", "dedicated"]).meta({
    description:
      "Where the KRaft controllers run. With `dedicated` they have their own pods, and with `combined` each broker is also a controller",
  }),
  joining: markSharedByNodes(
    z.boolean().optional().meta({
      description:
        "To move from combined to dedicated controllers, deploy once with this set to true. Then remove it and deploy again, so that the brokers stop being controllers. Default: false",
    }),
  ),
  replicas: countSchema.optional().meta({
    description: "Number of dedicated controllers, which must be odd. Default: 3, or 1 if there is only one broker",
  }),
  heap: markRestartOnly(heapSizeSchema.meta({ description: "Size of each dedicated controller's JVM heap" })),
  jvmOptions: markRestartOnly(
    z.array(z.string()).meta({
      description:
        "Additional JVM flags for dedicated controllers, with one flag in each item. They take precedence over the platform's flags",
    }),
  ),
  resources: markRestartOnly(resourcesSchema.meta({ description: "CPU and memory of each dedicated controller" })),
  storage: nodeStorageSchema,
  nodeSelector: markRestartOnly(
    labelsSchema.optional().meta({
      description:
        "Labels that a Kubernetes node must have to run a dedicated controller. They replace the default instead of adding to it. Default: `scheduling.nodeSelector`",
    }),
  ),
  tolerations: markRestartOnly(
    tolerationsSchema.optional().meta({
      description:
        "Tolerations of the dedicated controllers. They replace the default instead of adding to it. Default: `scheduling.tolerations`",
    }),
  ),
});

export const controllersSettings = defineSettingsSection({
  key: "controllers",
  description: "KRaft controllers",
  schema: controllers,
  defaults: {
    mode: "dedicated",
    // Our choice. It is many times what the metadata of a few thousand partitions needs.
    heap: "512m",
    jvmOptions: [],
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
    storage: { class: null, data: "10Gi", logs: null },
  },
  resolve: (values, stack) => {
    const count = countBrokers(stack);
    return { ...values, replicas: values.replicas ?? (values.mode === "combined" || count === 1 ? count : 3) };
  },
});

export const coordinationSettings = defineSettingsSection({
  key: "coordination",
  description: "Whether KRaft or ZooKeeper stores the cluster's metadata",
  schema: z.strictObject({
    mode: z.enum(["kraft", "zookeeper"]).meta({
      description:
        "Whether Kafka stores its metadata in KRaft controllers or in ZooKeeper. Kafka 3.9 is the last version that supports ZooKeeper",
    }),
    // The last phase cannot be rolled back. For the other phases, the preflight checks the brokers' progress.
    phase: markSharedByNodes(
      z.enum(MIGRATION_PHASES).optional().meta({
        description:
          "Current phase of a migration from ZooKeeper to KRaft. Set it only while you migrate. Default: the value of `coordination.mode`",
      }),
      { only: '"kraft"' },
    ),
    quorum: z.enum(QUORUM_KINDS).nullable().meta({
      description:
        "Type of the KRaft quorum. A `dynamic` quorum (Kafka 4.1 or later) can be resized and can replace a controller's lost volume. `prepared` is the step between `static` and `dynamic`. Default: `dynamic` for a new stack. A running stack keeps its quorum, and `render` uses `static`",
    }),
    clusterId: z
      .string()
      .regex(/^[\w-]{22}$/, { error: "expected 22 characters (letters, digits, - and _), as in meta.properties" })
      .optional()
      .meta({
        description:
          "Id of the Kafka cluster to which existing volumes in the namespace belong. Default: the id in the Secret `kafka-identity`, or else a new id",
      }),
    emptyVoters: z.array(z.string()).meta({
      description:
        "Controllers or ZooKeeper servers that may start with an empty volume after losing their data. List their pod names",
    }),
  }),
  defaults: { mode: "kraft", quorum: null, emptyVoters: [] },
  // A KRaft cluster is at the end of the migration, a ZooKeeper cluster at its start.
  resolve: (values) => ({ ...values, phase: values.phase ?? values.mode }),
});
