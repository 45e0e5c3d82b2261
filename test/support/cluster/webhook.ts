/** A mutating admission webhook in the test's process. The API server runs on this machine, so it reaches loopback. */
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import {
  AdmissionregistrationV1Api,
  type KubeConfig,
  type V1MutatingWebhookConfiguration,
} from "@kubernetes/client-node";
import { createTestCa, serverCertificate } from "../security/certificates.ts";

export interface AdmissionRequest {
  readonly uid: string;
  readonly operation: "CREATE" | "UPDATE";
  readonly dryRun?: boolean;
  readonly object: { readonly kind: string; readonly metadata: object; readonly spec?: object };
}

export interface WebhookOptions {
  readonly namespaces: readonly [string, ...string[]];
  readonly rules: readonly object[];
  /** Changes the request's object in place. If it throws, the request is rejected with the error's message. */
  readonly mutate: (request: AdmissionRequest) => void;
}

function review(request: AdmissionRequest, mutate: WebhookOptions["mutate"]): object {
  try {
    mutate(request);
  } catch (error) {
    return { allowed: false, status: { message: String(error) } };
  }
  const { metadata, spec } = request.object;
  const patch = Object.entries({ metadata, ...(spec && { spec }) }).map(([key, value]) => ({
    op: "replace",
    path: `/${key}`,
    value,
  }));
  return { allowed: true, patchType: "JSONPatch", patch: Buffer.from(JSON.stringify(patch)).toString("base64") };
}

/** @returns a function that removes the webhook */
export async function installWebhook(
  kubeconfig: KubeConfig,
  { namespaces, rules, mutate }: WebhookOptions,
): Promise<() => Promise<void>> {
  const ca = createTestCa("webhook");
  const server = createServer(serverCertificate(ca, "webhook", ["127.0.0.1"]), (incoming, answer) => {
    json(incoming).then(
      (body) => {
        const { request } = body as { request: AdmissionRequest };
        const response = { uid: request.uid, ...review(request, mutate) };
        answer.setHeader("content-type", "application/json");
        answer.end(JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response }));
      },
      () => answer.destroy(),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const name = `${namespaces[0]}.kafka-platform.test`;
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const hook = {
    name,
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    timeoutSeconds: 30,
    clientConfig: { url, caBundle: Buffer.from(ca.cert).toString("base64") },
    namespaceSelector: {
      matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "In", values: namespaces }],
    },
    rules,
  };
  const admission = kubeconfig.makeApiClient(AdmissionregistrationV1Api);
  const remove = () => admission.deleteMutatingWebhookConfiguration({ name }).catch(() => undefined);
  // A run that was killed leaves its webhook behind.
  await remove();
  const body: unknown = { metadata: { name }, webhooks: [hook] };
  await admission.createMutatingWebhookConfiguration({ body: body as V1MutatingWebhookConfiguration });
  return async () => {
    await remove();
    server.close().closeAllConnections();
  };
}
