/**
 * Who has voted: pods that an `up` brought to its end, as a ConfigMap that they mount where it is there. A voter whose volume
 * is lost must not begin again unseen: two of three that do elect a log without anything in it. It comes after the first start
 * of those that it names, so that this one passes.
 */
import type * as pulumi from "@pulumi/pulumi";
import { FILES, MAY_BE_EMPTY } from "../../kafka/paths.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface KafkaVotersArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Name of the ConfigMap. */
  readonly name: string;
  /** Names of the pods. */
  readonly pods: readonly string[];
  /** Those of them that may begin without what they had. */
  readonly mayBeEmpty: readonly string[];
}

/** On what must not be there before the nodes have started: plain manifests would bring it at once. */
export const AFTER_FIRST_START = "kafka-platform/after-first-start";

export const votersObjects = ({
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
    annotations: { [AFTER_FIRST_START]: "true" },
    body: {
      data: {
        [FILES.voted]: pods.map((pod) => (mayBeEmpty.includes(pod) ? `${pod} ${MAY_BE_EMPTY}\n` : `${pod}\n`)).join(""),
      },
    },
  },
];
