/**
 * Jobs of a rendering. An `up` makes each when its turn has come; `kubectl apply` makes all at once, and again with what has changed
 * since. So they try until the others have done their work, and are named by all that is in them.
 */
import { shortDigest } from "../../components/shared/digest.ts";
import type { Manifest } from "./manifests.ts";

/** With the pauses of Kubernetes between them, half an hour. */
const TRIES = 9;
const SECONDS = 2_400;

interface JobSpec {
  readonly activeDeadlineSeconds?: number;
  readonly template: unknown;
}

/** The manifest as it is, or that of a Job as `kubectl apply` needs it. */
export function appliedAtOnce(manifest: Manifest): Manifest {
  if (manifest.kind !== "Job") return manifest;
  const { metadata, spec } = manifest.object as { metadata: { name: string }; spec: JobSpec };
  // What a Job runs can't be changed: one with another template needs a name that was not there.
  const name = metadata.name.replace(/-[0-9a-f]{8}$/, `-${shortDigest(spec.template)}`);
  const deadline = Math.max(SECONDS, spec.activeDeadlineSeconds ?? 0);
  return {
    ...manifest,
    file: manifest.file.replace(metadata.name, name),
    object: {
      ...manifest.object,
      metadata: { ...metadata, name },
      spec: { ...spec, backoffLimit: TRIES, activeDeadlineSeconds: deadline },
    },
  };
}
