/**
 * Finds the edits to the brokers' pod template that a recreated StatefulSet would lack. A broker that needs such an edit,
 * for example a toleration, would not come back after its volumes have been deleted.
 */
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import {
  type FieldConflict,
  findCopiedFields,
  findFieldConflicts,
  isInPodTemplate,
} from "../../stacks/apiServer/fieldConflicts.ts";
import { listDesiredObjects } from "../../stacks/state/manualEdits/objects.ts";
import { RESTART_OUTDATED_COMMAND } from "../../stacks/state/manualEdits/warnings.ts";

const templatePaths = (fields: readonly FieldConflict[]): string[] =>
  fields.filter(isInPodTemplate).map(({ path }) => path);

/** An update keeps the fields that other tools added, but a new StatefulSet loses them, as it does those of kubectl. */
function asEditedByKubectl(set: V1StatefulSet): V1StatefulSet {
  const managedFields = (set.metadata?.managedFields ?? [])
    .filter(({ manager, subresource }) => !manager?.startsWith("pulumi-") && !subresource)
    .map((entry) => Object.assign({}, entry, { manager: "kubectl" }));
  return Object.assign({}, set, { metadata: { managedFields } });
}

/** Returns the reasons against recreating the brokers' StatefulSet, each with its remedy. */
export function findTemplateEditBlockers(set: V1StatefulSet, settings: Settings): string[] {
  const { brokers } = settings.names;
  const desired = listDesiredObjects(settings).find(({ kind, name }) => kind === "StatefulSet" && name === brokers);
  if (desired === undefined) return [];
  const { manifest } = desired;
  const revertible = templatePaths([...findFieldConflicts(set, manifest), ...findCopiedFields(set, manifest)]);
  const ofOtherTools = templatePaths(findFieldConflicts(asEditedByKubectl(set), manifest)).filter(
    (path) => !revertible.includes(path),
  );
  const reason = (paths: readonly string[], remedy: string): string[] =>
    paths.length === 0
      ? []
      : [
          `StatefulSet ${brokers} was changed outside the stack file (${paths.join(", ")}), and each broker would lose that change when it gets new volumes; ${remedy}`,
        ];
  return [
    // `up` alone leaves an added field in place, because it has no reason to update the StatefulSet.
    ...reason(
      revertible,
      "set kafka.storage back to the deployed values, add any new annotation to additions.kafka.annotations, and run `up`, which undoes the change in an announced restart; then change kafka.storage again",
    ),
    ...reason(
      ofOtherTools,
      `remove what another tool added with \`kubectl -n ${settings.namespace.name} edit statefulset ${brokers}\`, and then run ${RESTART_OUTDATED_COMMAND}`,
    ),
  ];
}
