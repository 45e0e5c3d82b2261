import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { goBinariesFolder } from "../build/go.ts";
import { errorWithLogTail, LocalSetupError } from "../errors.ts";
import { EMBEDDED_NETWORK, type EmbeddedClusterPaths } from "../layout.ts";
import {
  applyClusterObject,
  callEmbeddedApiServer,
  isConditionTrue,
  listClusterObjects,
  type MinimalKubeObject,
} from "./api.ts";
import { processLogFile } from "./processes.ts";

const CRD_API_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const ADMISSION_API = "admissionregistration.k8s.io/v1";
const WEBHOOK_NAME = "cert-manager-webhook";

/**
 * Applies cert-manager's CRDs and waits until the API server serves them, because its controllers watch them as soon as
 * they start.
 */
export async function applyCertManagerCrds(cache: string, paths: EmbeddedClusterPaths): Promise<void> {
  const folder = join(goBinariesFolder(cache, "cert-manager"), "../crds");
  const definitions = readdirSync(folder)
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => parse(readFileSync(join(folder, file), "utf8")) as MinimalKubeObject);
  await Promise.all(
    definitions.map((definition) =>
      applyClusterObject(paths, `${CRD_API_PATH}/${definition.metadata.name}`, definition),
    ),
  );
  const names = definitions.map(({ metadata }) => metadata.name);
  const deadline = Date.now() + 30_000;
  while (Date.now() < deadline) {
    const served = (await listClusterObjects(paths, CRD_API_PATH)).filter((definition) =>
      isConditionTrue(definition, "Established"),
    );
    if (names.every((name) => served.some(({ metadata }) => metadata.name === name))) return;
    await sleep(100);
  }
  throw new LocalSetupError("The API server did not serve cert-manager's resources within 30 s.");
}

/**
 * Registers cert-manager's webhook with the rules and defaults of its Helm chart, and waits until the API server calls
 * it. The webhook must be healthy, and the CRDs must be served.
 */
export async function registerCertManagerWebhook(paths: EmbeddedClusterPaths): Promise<void> {
  // The mutating webhook comes first, because the validating one denies a request that does not name its requester.
  await applyWebhookConfiguration(paths, "MutatingWebhookConfiguration", "/mutate", {
    rules: [
      {
        apiGroups: ["cert-manager.io"],
        apiVersions: ["v1"],
        operations: ["CREATE"],
        resources: ["certificaterequests"],
      },
    ],
  });
  await applyWebhookConfiguration(paths, "ValidatingWebhookConfiguration", "/validate", {
    namespaceSelector: {
      matchExpressions: [{ key: "cert-manager.io/disable-validation", operator: "NotIn", values: ["true"] }],
    },
    rules: [
      {
        apiGroups: ["cert-manager.io", "acme.cert-manager.io"],
        apiVersions: ["v1"],
        operations: ["CREATE", "UPDATE"],
        resources: ["*/*"],
      },
    ],
  });
  await waitUntilWebhookIsCalled(paths);
}

async function applyWebhookConfiguration(
  paths: EmbeddedClusterPaths,
  kind: string,
  route: string,
  scope: { readonly rules: readonly object[]; readonly namespaceSelector?: object },
): Promise<void> {
  const webhook = {
    ...scope,
    name: "webhook.cert-manager.io",
    clientConfig: {
      url: `https://${EMBEDDED_NETWORK.certManagerWebhook}${route}`,
      caBundle: readFileSync(join(paths.pki, "ca.crt"), "base64"),
    },
    admissionReviewVersions: ["v1"],
    failurePolicy: "Fail",
    matchPolicy: "Equivalent",
    sideEffects: "None",
    timeoutSeconds: 30,
  };
  await applyClusterObject(paths, `/apis/${ADMISSION_API}/${kind.toLowerCase()}s/${WEBHOOK_NAME}`, {
    apiVersion: ADMISSION_API,
    kind,
    metadata: { name: WEBHOOK_NAME },
    webhooks: [webhook],
  });
}

/**
 * The API server picks up a webhook configuration a moment after it is stored. One dry run shows that it has both: the
 * validating webhook denies a malformed request, and it also lists the missing requester unless the mutating webhook
 * has filled that in.
 */
async function waitUntilWebhookIsCalled(paths: EmbeddedClusterPaths): Promise<void> {
  const name = "webhook-probe";
  const path = `/apis/cert-manager.io/v1/namespaces/default/certificaterequests/${name}?fieldManager=${name}&dryRun=All`;
  const malformedRequest = {
    apiVersion: "cert-manager.io/v1",
    kind: "CertificateRequest",
    metadata: { name },
    spec: { issuerRef: { name }, request: btoa("not a signing request") },
  };
  const deadline = Date.now() + 60_000;
  let outcome = "";
  while (Date.now() < deadline) {
    outcome = await callEmbeddedApiServer(paths, path, { method: "PATCH", body: malformedRequest }).then(
      () => "accepted",
      String,
    );
    if (outcome.includes("denied the request: spec.request:")) return;
    await sleep(100);
  }
  throw errorWithLogTail(
    "The API server did not call cert-manager's webhook within 60 s. The webhook should deny a malformed " +
      `CertificateRequest, but the result was: ${outcome}\nThe end of the webhook's log:`,
    processLogFile(paths, WEBHOOK_NAME),
  );
}
