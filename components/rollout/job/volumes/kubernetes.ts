/** Reads and patches PersistentVolumeClaims in this pod's namespace through the API server. */
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { ApiJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import type { VolumeClaim } from "../../../shared/runtime/claims.ts";

export interface VolumeClaimClient {
  /** @returns undefined if the claim does not exist */
  read(name: string): Promise<VolumeClaim | undefined>;
  /** @throws Error with the API server's message if it rejects the patch, for example because of the storage class */
  grow(name: string, size: string): Promise<void>;
  /** @returns undefined if the StatefulSet does not exist */
  readTemplate?(statefulSet: string, volume: string): Promise<VolumeClaim | undefined>;
}

const claimPath = (name: string) => ({ api: "api/v1", plural: "persistentvolumeclaims", name });

export function createVolumeClaimClient({ send }: ApiServerClient): VolumeClaimClient {
  return {
    read: async (name) => bodyOrUndefined(await send<VolumeClaim>("GET", claimPath(name)), `claim ${name}`),
    readTemplate: async (name, volume) => {
      const answer = await send<ApiJson<V1StatefulSet>>("GET", { api: "apis/apps/v1", plural: "statefulsets", name });
      const templates = bodyOrUndefined(answer, `StatefulSet ${name}`)?.spec?.volumeClaimTemplates;
      return templates?.find(({ metadata }) => metadata?.name === volume);
    },
    grow: async (name, size) => {
      const patch = { spec: { resources: { requests: { storage: size } } } };
      responseBodyOrThrow(await send("PATCH", claimPath(name), patch), `claim ${name}`);
    },
  };
}
