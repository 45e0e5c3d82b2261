/**
 * A step between two phases of the way from ZooKeeper to KRaft: a Job that waits for the copy of the metadata, or gives
 * ZooKeeper the cluster back. It fails the `up` with what is missing.
 */

import { NODE_PATHS } from "../../kafka/paths.ts";
import type { NodeCertificate } from "../certificates/objects.ts";
import { certificateMount, certificateVolume } from "../certificates/volume.ts";
import { shortDigest } from "../shared/digest.ts";
import { jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { initEnvironment } from "../shared/jvm.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { accountObject } from "../shared/partObjects.ts";
import {
  anywhere,
  type ContainerResources,
  hardenedContainer,
  hardenedPod,
  type NodeChoice,
  scratch,
} from "../shared/pod.ts";
import type { PodNamespace } from "../shared/podAccount.ts";
import { copiedScript, type MigrationScriptInput, returnScript } from "./migrationScripts.ts";

export interface KafkaMigrationStepArgs extends PodNamespace {
  readonly labels: Labels;
  /** Name of the ServiceAccount, and of the Job before its hash. */
  readonly name: string;
  /** `copied`: wait until the quorum holds the metadata; `return`: make a broker the controller again. */
  readonly step: "copied" | "return";
  readonly script: MigrationScriptInput;
  /** Kafka's image, which has ZooKeeper's client. */
  readonly image: string;
  readonly resources: ContainerResources;
  /** Which nodes it may run on, as far as that concerns pods that hold nothing. */
  readonly nodes: NodeChoice;
  /** Certificate by which ZooKeeper takes the Job for a node; default: it asks for none. */
  readonly certificate?: NodeCertificate | undefined;
}

const DEADLINE_SECONDS = 900;

export function migrationObjects(args: Omit<KafkaMigrationStepArgs, "namespace">): PlatformObject[] {
  const { name, labels, certificate } = args;
  const script = args.step === "copied" ? copiedScript(args.script) : returnScript(args.script);
  const [heap] = initEnvironment({ version: "3.9.2", logVolume: false });
  const pod = {
    ...hardenedPod,
    ...anywhere(args.nodes),
    serviceAccountName: name,
    restartPolicy: "Never",
    containers: [
      {
        ...hardenedContainer,
        name: args.step,
        image: args.image,
        command: ["/bin/sh", "-c", script],
        env: [...(heap ? [{ name: heap[0], value: heap[1] }] : []), { name: "LOG_DIR", value: "/tmp" }],
        resources: args.resources,
        volumeMounts: [
          { name: "tmp", mountPath: "/tmp" },
          ...(certificate ? [certificateMount(NODE_PATHS.certificates)] : []),
        ],
      },
    ],
    volumes: [scratch("tmp", "64Mi"), ...(certificate ? [certificateVolume(certificate)] : [])],
  };
  const spec = jobSpec(labels, pod, DEADLINE_SECONDS);
  return [
    accountObject(name, labels, args),
    jobObject({ id: "step", labels, name, digest: shortDigest(spec), spec, after: ["account"] }),
  ];
}
