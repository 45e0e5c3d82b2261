/** Reads and writes the ConfigMap that marks a stack as paused. */
import { randomUUID } from "node:crypto";
import type { CoreV1Api, V1ConfigMap, V1DeleteOptions } from "@kubernetes/client-node";
import { PAUSE_CONFIG_MAP_NAME, PAUSE_REASON_KEY } from "../../components/repair/names.ts";
import type { KubernetesClient } from "../../stacks/apiServer/client.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";

const COMMAND_KEY = "command";
/** The API server answers with this code if another client has created or changed the ConfigMap in the meantime. */
const CONFLICT = 409;

export interface Pause {
  readonly reason: string;
  /** The start of the pause, as an ISO timestamp. */
  readonly since: string;
  /** The command that has paused the stack and resumes it when it finishes, such as `migrate volumes`. */
  readonly command?: string;
}

export type PauseRequest = Omit<Pause, "since">;

export interface PauseLocation {
  readonly core: CoreV1Api;
  readonly namespace: string;
}

export type WritablePauseLocation = PauseLocation & Pick<KubernetesClient, "applyConfigMap">;

export async function readPause(location: PauseLocation): Promise<Pause | undefined> {
  const found = await readConfigMap(location);
  return found && toPause(found);
}

/**
 * Creates the ConfigMap unless it exists. A person takes over the pause of a command, so that the command does not end it.
 * @returns the pause that is in effect afterwards
 */
export async function writePause(location: WritablePauseLocation, { reason, command }: PauseRequest): Promise<Pause> {
  const { core, namespace } = location;
  const name = PAUSE_CONFIG_MAP_NAME;
  const data = { [PAUSE_REASON_KEY]: reason, ...(command === undefined ? {} : { [COMMAND_KEY]: command }) };
  for (;;) {
    const found = await readConfigMap(location);
    if (found && (command !== undefined || toPause(found).command === undefined)) return toPause(found);
    const plain: unknown = { apiVersion: "v1", kind: "ConfigMap", metadata: found ? found.metadata : { name }, data };
    const body = plain as V1ConfigMap;
    const request = found
      ? core.replaceNamespacedConfigMap({ namespace, name, body }).catch(ignoreStatus(404))
      : createConfigMap(location, body);
    const written = await request
      .catch(ignoreStatus(CONFLICT))
      .catch(explainForbidden(`${found ? "update" : "create"} configmaps`, namespace));
    if (written) return toPause(written);
  }
}

/**
 * An account whose Role is limited to the ConfigMap's name can create it only by server-side apply, and an account without
 * `patch` only by a plain request. Each apply has its own field manager, so that it conflicts with another pause.
 */
const createConfigMap = async (
  { core, applyConfigMap, namespace }: WritablePauseLocation,
  body: V1ConfigMap,
): Promise<V1ConfigMap> =>
  (await core.createNamespacedConfigMap({ namespace, body }).catch(ignoreStatus(403))) ??
  applyConfigMap({ namespace, name: PAUSE_CONFIG_MAP_NAME, body, fieldManager: `kafka-platform-${randomUUID()}` });

/**
 * Deletes the ConfigMap.
 * @param command restricts the deletion to a pause that belongs to this command
 * @returns the pause that has ended, if any
 */
export async function deletePause(location: PauseLocation, command?: string): Promise<Pause | undefined> {
  const { core, namespace } = location;
  for (;;) {
    const found = await readConfigMap(location);
    if (!found || (command !== undefined && toPause(found).command !== command)) return undefined;
    const plain: unknown = {
      preconditions: { uid: found.metadata?.uid, resourceVersion: found.metadata?.resourceVersion },
    };
    const body = plain as V1DeleteOptions;
    const isGone = await core
      .deleteNamespacedConfigMap({ namespace, name: PAUSE_CONFIG_MAP_NAME, body })
      .catch(ignoreStatus(404))
      .then(() => true, ignoreStatus(CONFLICT))
      .catch(explainForbidden("delete configmaps", namespace));
    if (isGone) return toPause(found);
  }
}

const readConfigMap = ({ core, namespace }: PauseLocation): Promise<V1ConfigMap | undefined> =>
  core
    .readNamespacedConfigMap({ namespace, name: PAUSE_CONFIG_MAP_NAME })
    .catch(ignoreStatus(404))
    .catch(explainForbidden("get configmaps", namespace));

/** Somebody may have created the ConfigMap with kubectl, and without any data. */
function toPause({ metadata, data = {} }: V1ConfigMap): Pause {
  const command = data[COMMAND_KEY];
  return {
    reason: data[PAUSE_REASON_KEY] ?? "no reason was given",
    since: (metadata?.creationTimestamp ?? new Date()).toISOString(),
    ...(command === undefined ? {} : { command }),
  };
}
