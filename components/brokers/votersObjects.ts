/**
 * A ConfigMap that records which pods have been voters in a completed deployment. Pods mount it if it exists. It stops
 * a voter that lost its volume from silently starting empty, because two empty voters out of three would elect an empty
 * log. It is created after the listed pods first start, so that their first start passes the check.
 */
import type * as pulumi from "@pulumi/pulumi";
import { EMPTY_VOLUME_ALLOWED_MARKER, NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface KafkaVotersArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Name of the ConfigMap. */
  readonly name: string;
  /** Names of the pods. */
  readonly pods: readonly string[];
  /** The pods that are allowed to start with an empty volume. */
  readonly mayBeEmpty: readonly string[];
}

/**
 * Marks objects that must not exist before the nodes have started. Applying plain manifests would create them
 * immediately.
 */
export const AFTER_FIRST_START_ANNOTATION = "kafka-platform/after-first-start";

export const initialVotersConfigMapObjects = ({
  labels,
  name,
  pods,
  mayBeEmpty,
}: Omit<KafkaVotersArgs, "namespace">): PlatformObject[] => [
  {
    kind: "ConfigMap",
    id: "voted",
    name,
    labels,
    annotations: { [AFTER_FIRST_START_ANNOTATION]: "true" },
    body: {
      data: {
        [NODE_CONFIG_FILES.voted]: pods
          .map((pod) => (mayBeEmpty.includes(pod) ? `${pod} ${EMPTY_VOLUME_ALLOWED_MARKER}\n` : `${pod}\n`))
          .join(""),
      },
    },
  },
];
