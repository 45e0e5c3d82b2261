/**
 * Finds the ports of a Service whose numbers were edited. Server-side apply identifies a port by its number, so it would
 * add a second port with the same name, which the API server rejects even in a dry run.
 */
import { isDeepStrictEqual } from "node:util";
import { getAtPath } from "../../shared/settings/path.ts";
import { REPAIR_NAME } from "../names.ts";
import type { LiveObject } from "./compare.ts";
import type { ChangedField } from "./edits.ts";
import { listFieldPaths } from "./fieldSets.ts";
import type { Manifest } from "./objectList.ts";

interface ServicePort {
  readonly name?: string;
  readonly port: number;
  readonly protocol?: string;
}

export interface PortChange extends Omit<ChangedField, "path"> {
  readonly port: ServicePort;
}

const portsOf = (service: Manifest): readonly ServicePort[] =>
  service.kind === "Service" ? ((getAtPath(service, ["spec", "ports"]) ?? []) as readonly ServicePort[]) : [];

/** Returns the ports of `service`, each with the number and the protocol of the port of the same name in `model`. */
const renumberPorts = (service: Manifest, model: readonly ServicePort[]): ServicePort[] =>
  portsOf(service).map((own) => {
    const { port, protocol = "TCP" } = model.find(({ name }) => name === own.name) ?? own;
    return { ...own, port, protocol };
  });

/** Returns the running ports with their declared numbers. */
export const correctPorts = (live: LiveObject, manifest: Manifest): ServicePort[] =>
  renumberPorts(live, portsOf(manifest));

/** Returns the manifest with the running numbers of these ports. */
export function withRunningPorts(manifest: Manifest, kept: readonly PortChange[]): Manifest {
  if (kept.length === 0) return manifest;
  const ports = renumberPorts(
    manifest,
    kept.map(({ port }) => port),
  );
  return { ...manifest, spec: { ...(manifest["spec"] as object), ports } };
}

/** A port also counts if an interrupted repair has corrected its number, but is still its field manager. */
export function findRenumberedPorts(live: LiveObject, manifest: Manifest): PortChange[] {
  const corrected = correctPorts(live, manifest);
  return portsOf(live).flatMap((port, index): PortChange[] => {
    const manager = live.metadata.managedFields?.find(({ fieldsV1 }) =>
      listFieldPaths(fieldsV1).has(`spec.ports[port=${port.port},protocol=${port.protocol}].port`),
    )?.manager;
    if (isDeepStrictEqual(port, corrected[index]) && manager !== REPAIR_NAME) return [];
    return [{ port, field: `spec.ports[name=${port.name}].port`, manager, cause: "edited" }];
  });
}
