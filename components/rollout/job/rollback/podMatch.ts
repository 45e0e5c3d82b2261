/**
 * Checks that a pod was created from a template. Admission control changes pods in many ways, so only the fields that
 * usually decide whether a server starts are compared, and the pod may have more than the template.
 */
import { CONFIG_REVISION_ANNOTATION } from "../../../shared/api/nodeSetNames.ts";
import { getAtPath, isJsonObject } from "../../../shared/settings/path.ts";
import { SERVER_CONTAINERS } from "../restart/nodePod.ts";

const POD_FIELDS = [
  ["metadata", "annotations", CONFIG_REVISION_ANNOTATION],
  ["spec", "nodeSelector"],
  ["spec", "tolerations"],
  ["spec", "affinity"],
];
const CONTAINER_FIELDS = ["command", "env", "resources"];

function includes(found: unknown, wanted: unknown): boolean {
  if (wanted === undefined) return true;
  if (isJsonObject(wanted))
    return Object.entries(wanted).every(([key, value]) => includes(getAtPath(found, [key]), value));
  if (!Array.isArray(wanted)) return found === wanted;
  return Array.isArray(found) && wanted.every((item) => found.some((other) => includes(other, item)));
}

function findServer(pod: unknown): unknown {
  const containers = (getAtPath(pod, ["spec", "containers"]) ?? []) as readonly { readonly name: string }[];
  return containers.find(({ name }) => SERVER_CONTAINERS.includes(name));
}

/** An admission policy may give an image another registry, or add a digest to its tag. */
const imageNameOf = (container: unknown): string =>
  String(getAtPath(container, ["image"]))
    .replace(/^.*\//, "")
    .replace(/^([^@]+:[^@]+)@.*/, "$1");

/** @param template as the API server has stored it, so that quantities have the same form as in the pod */
export function isPodOfTemplate(pod: unknown, template: unknown): boolean {
  const [found, wanted] = [findServer(pod), findServer(template)];
  return (
    POD_FIELDS.every((path) => includes(getAtPath(pod, path), getAtPath(template, path))) &&
    CONTAINER_FIELDS.every((field) => includes(getAtPath(found, [field]), getAtPath(wanted, [field]))) &&
    imageNameOf(found) === imageNameOf(wanted)
  );
}
