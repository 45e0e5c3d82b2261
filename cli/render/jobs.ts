/**
 * Adapts rendered Jobs for `kubectl apply`. A deployment creates each Job after its dependencies, but kubectl creates
 * all objects at once and later reapplies any changes. The Jobs therefore retry until their dependencies are ready, and
 * their names include a hash of the pod template.
 */
import type { PodTemplate } from "../../components/additions/podTemplate.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { verifyCommand } from "../../components/verify/job/index.ts";
import type { RenderedManifest } from "./manifests.ts";

/** With Kubernetes' back-off delays, these retries last half an hour. */
const BACKOFF_LIMIT = 9;
const MIN_DEADLINE_SECONDS = 2_400;

interface JobSpec {
  readonly activeDeadlineSeconds?: number;
  readonly template: PodTemplate;
}

/** Returns a Job's manifest in the form that `kubectl apply` needs. Other manifests are returned unchanged. */
export function adaptJobForKubectl(manifest: RenderedManifest): RenderedManifest {
  if (manifest.kind !== "Job") return manifest;
  const { metadata, spec } = manifest.object as { metadata: { name: string }; spec: JobSpec };
  // The original name changes with the Job's input files. The verify Job ignores that, because it would otherwise
  // run during every rolling restart, and give up during a long one.
  const inputs = spec.template.spec.containers[0].name === verifyCommand.name ? null : metadata.name;
  // A Job's template is immutable, so a changed template needs a new name.
  const name = metadata.name.replace(/-[0-9a-f]{8}$/, `-${shortDigest([inputs, spec.template])}`);
  const deadline = Math.max(MIN_DEADLINE_SECONDS, spec.activeDeadlineSeconds ?? 0);
  return {
    ...manifest,
    file: manifest.file.replace(metadata.name, name),
    object: {
      ...manifest.object,
      metadata: { ...metadata, name },
      spec: { ...spec, backoffLimit: BACKOFF_LIMIT, activeDeadlineSeconds: deadline },
    },
  };
}
