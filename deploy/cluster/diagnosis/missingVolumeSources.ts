/** Explains pods that cannot mount a Secret or a ConfigMap. Their status shows no cause, so it is read from events. */
import type { CoreV1Event, V1Pod } from "@kubernetes/client-node";
import { findRemediesForError } from "../../engine/remedies.ts";

type Pod = Pick<V1Pod, "metadata" | "status">;

interface EventReader {
  listNamespacedEvent(query: {
    namespace: string;
    fieldSelector: string;
  }): Promise<{ readonly items: readonly Pick<CoreV1Event, "involvedObject" | "message">[] }>;
}

/** Matches the kubelet's words for a missing object or key. The message for a projected volume may have several. */
const MISSING_SOURCE =
  /\b(?:secret|configmap) "[^"]+" not found|references non-existent (?:secret|config) key: [-.\w]+/g;
const VOLUME_NAME = /for volume "([^"]+)"/;

/** An event outlasts its cause. The kubelet sets this condition once it has mounted all volumes. */
const isWaitingForVolumes = ({ status }: Pod): boolean =>
  status?.phase === "Pending" &&
  !status.conditions?.some(({ type, status }) => type === "PodReadyToStartContainers" && status === "True");

/** Returns one line for each missing object or key, however many pods of an app need it. */
export async function describeMissingVolumeSources(core: EventReader, pods: readonly Pod[]): Promise<string[]> {
  const waiting = Map.groupBy(pods.filter(isWaitingForVolumes), ({ metadata }) => metadata?.namespace ?? "");
  const lists = [...waiting].map(async ([namespace, podsOfNamespace]) => {
    const appByUid = new Map(podsOfNamespace.map(({ metadata }) => [metadata?.uid, metadata?.labels?.["app"]]));
    const { items } = await core.listNamespacedEvent({ namespace, fieldSelector: "reason=FailedMount" });
    return items.flatMap(({ involvedObject, message = "" }) => {
      const [app, volume] = [appByUid.get(involvedObject.uid), VOLUME_NAME.exec(message)?.[1]];
      if (app === undefined || volume === undefined) return [];
      const problem = `The pods of ${app} in namespace ${namespace} cannot mount the volume ${volume}`;
      return (message.match(MISSING_SOURCE) ?? []).map((cause) =>
        [`${problem}: ${cause}.`, ...findRemediesForError(cause)].join(" "),
      );
    });
  });
  return [...new Set((await Promise.all(lists)).flat())];
}
