/** An in-memory API server with the Deployment of the image check, and with the pods that the images are meant for. */
import { IMAGE_CHECK_LABEL } from "../../../components/shared/labels.ts";
import type { ApiObjectRef, ApiServerClient, ApiServerResponse } from "../../../components/shared/runtime/apiServer.ts";

export interface FakeImageCheck {
  readonly api: ApiServerClient;
  /** Each number of replicas that the image check has asked for. */
  readonly scaled: number[];
  /** The status of the image check's pod while it is scaled up, or undefined if it has no pod. */
  checkStatus: () => object | undefined;
  /** The digest in the template of that pod. */
  checkDigest: string;
  /** Why the API server rejects that pod. */
  rejection: string | undefined;
}

/** Returns a pod whose Kubernetes node has the image of its only container. */
export const podWithContainer = (container: object, ready: boolean, nodeSelector: object = {}): object => ({
  spec: { nodeSelector, containers: [{ name: "old", ...container }] },
  status: { containerStatuses: [{ name: "old", ready, imageID: "sha256:1" }] },
});

export function fakeImageCheck(pods: readonly object[]): FakeImageCheck {
  function answer(method: string, { plural, query }: ApiObjectRef, body: unknown): object {
    if (method === "PATCH") fake.scaled.push((body as { spec: { replicas: number } }).spec.replicas);
    if (method !== "GET") return {};
    if (plural === "deployments") {
      const conditions = fake.rejection ? [{ type: "ReplicaFailure", status: "True", message: fake.rejection }] : [];
      const metadata = { labels: { [IMAGE_CHECK_LABEL]: fake.checkDigest } };
      return { spec: { replicas: fake.scaled.at(-1) ?? 0, template: { metadata } }, status: { conditions } };
    }
    if (query?.["labelSelector"]?.startsWith("app in")) return { items: pods };
    const status = fake.scaled.at(-1) === 1 ? fake.checkStatus() : undefined;
    return { items: status ? [{ metadata: { name: "check", uid: "check" }, status }] : [] };
  }

  const fake: FakeImageCheck = {
    api: {
      namespace: "kafka",
      send: <T>(method: string, place: ApiObjectRef, body?: unknown) =>
        Promise.resolve({ code: 200, body: answer(method, place, body) } as ApiServerResponse<T>),
    },
    scaled: [],
    checkStatus: () => undefined,
    checkDigest: "0123abcd",
    rejection: undefined,
  };
  return fake;
}
