/**
 * The Job that runs between two phases of the migration from ZooKeeper to KRaft. It either waits for the metadata to be
 * copied or rolls the cluster back to ZooKeeper. If it cannot finish, it fails the deployment and reports what is
 * missing.
 */

import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import type { NodeCertificateRefs } from "../certificates/objects.ts";
import { certificateMount, certificateVolume } from "../certificates/volume.ts";
import { serviceAccountObject } from "../shared/commonObjects.ts";
import { shortDigest } from "../shared/digest.ts";
import { oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { initContainerEnvironment } from "../shared/jvm.ts";
import type { Labels } from "../shared/labels.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import type { PlatformObject } from "../shared/objects.ts";
import {
  type ContainerResources,
  emptyDirVolume,
  HARDENED_CONTAINER_SPEC,
  HARDENED_POD_SPEC,
  type NodeSelection,
  statelessPodPlacement,
} from "../shared/pod.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";
import { type MigrationScriptInput, rollbackToZooKeeperScript, waitForMetadataCopyScript } from "./migrationScripts.ts";

export interface KafkaMigrationStepArgs extends PodNamespaceArgs {
  readonly labels: Labels;
  /** The name of the ServiceAccount, and the prefix of the Job's name. */
  readonly name: string;
  /** `copied` waits until the quorum has the metadata. `return` makes a broker the controller again. */
  readonly step: "copied" | "return";
  readonly script: MigrationScriptInput;
  /** The Kafka image, which includes the ZooKeeper client. */
  readonly image: string;
  readonly resources: ContainerResources;
  /** The Kubernetes nodes that this stateless pod may run on. */
  readonly nodes: NodeSelection;
  /** The certificate with which the Job authenticates to ZooKeeper as a Kafka node, if ZooKeeper requires one. */
  readonly certificate?: NodeCertificateRefs | undefined;
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
}

const DEADLINE_SECONDS = 900;

export function kraftMigrationObjects(args: Omit<KafkaMigrationStepArgs, "namespace">): PlatformObject[] {
  const { name, labels, certificate } = args;
  const script =
    args.step === "copied" ? waitForMetadataCopyScript(args.script) : rollbackToZooKeeperScript(args.script);
  const [heap] = initContainerEnvironment({ version: "3.9.2", logVolume: false });
  const pod = {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(args.nodes),
    serviceAccountName: name,
    restartPolicy: "Never",
    containers: [
      {
        ...HARDENED_CONTAINER_SPEC,
        name: args.step,
        image: args.image,
        command: withLogWrapper(["/bin/sh", "-c", script], args.logFormat),
        env: [...(heap ? [{ name: heap[0], value: heap[1] }] : []), { name: "LOG_DIR", value: "/tmp" }],
        resources: args.resources,
        volumeMounts: [
          { name: "tmp", mountPath: "/tmp" },
          ...(certificate ? [certificateMount(KAFKA_NODE_PATHS.certificates)] : []),
        ],
      },
    ],
    volumes: [emptyDirVolume("tmp", "64Mi"), ...(certificate ? [certificateVolume(certificate)] : [])],
  };
  const spec = oneShotJobSpec(labels, pod, DEADLINE_SECONDS);
  return [
    serviceAccountObject(name, labels, args),
    oneShotJobObject({ id: "step", labels, name, digest: shortDigest(spec), spec, after: ["account"] }),
  ];
}
