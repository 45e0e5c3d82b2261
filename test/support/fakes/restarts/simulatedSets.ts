/** Simulates the StatefulSets, their ConfigMaps and the repair's list, for rollbacks (see simulatedNodes.ts). */
import { gzipSync } from "node:zlib";
import { LIST_FORMAT, LIST_KEY, PARTS_KEY } from "../../../../components/repair/job/objectList.ts";
import { CONFIG_REVISION_ANNOTATION } from "../../../../components/shared/api/nodeSetNames.ts";

const PULUMI_MANAGER = "pulumi-kubernetes-0123abcd";

export const podTemplate = (revision: string, containers?: readonly object[]) => ({
  metadata: { annotations: { [CONFIG_REVISION_ANNOTATION]: revision } },
  spec: { containers },
});
export type PodTemplate = ReturnType<typeof podTemplate>;

interface AppliedObject {
  readonly metadata: { readonly annotations?: Record<string, string> };
  readonly spec?: { readonly template: PodTemplate };
  readonly data?: { readonly revision: string };
}

/** A revision is `old` or `new`, and stands for the whole content of a pod template or a ConfigMap. */
export class SimulatedSet {
  template = "new";
  config = "new";
  generation = 2;
  annotations: Record<string, string> = {};

  get metadata(): object {
    const { generation, annotations } = this;
    return { generation, annotations, managedFields: [{ manager: PULUMI_MANAGER, operation: "Apply" }] };
  }

  apply({ metadata, spec, data }: AppliedObject): void {
    if (data) this.config = data.revision;
    if (!spec) return;
    this.template = spec.template.metadata.annotations[CONFIG_REVISION_ANNOTATION];
    this.annotations = metadata.annotations ?? {};
    this.generation += 1;
  }
}

/** Returns the first Secret of a list that contains these StatefulSets in one revision. */
export function listSecret(names: readonly string[], template: PodTemplate): object {
  const revision = template.metadata.annotations[CONFIG_REVISION_ANNOTATION];
  const listed = (kind: string, name: string, body: object) => ({
    ...{ api: "", plural: `${kind.toLowerCase()}s`, kind, namespace: "kafka", name },
    manifest: { kind, metadata: { name }, ...body },
  });
  const objects = names.flatMap((name) => [
    listed("ConfigMap", `${name}-config`, { data: { revision } }),
    listed("StatefulSet", name, { spec: { template } }),
  ]);
  const list = gzipSync(JSON.stringify({ format: LIST_FORMAT, objects })).toString("base64");
  return { metadata: {}, data: { [PARTS_KEY]: btoa("1"), [LIST_KEY]: list } };
}
