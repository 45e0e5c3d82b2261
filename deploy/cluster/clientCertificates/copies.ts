/**
 * Compares the copies of users' certificates in the client namespaces with the Certificates that they come from. It
 * reads only the annotations of the copies, so no private key reaches this process.
 */
import type { V1ObjectMeta } from "@kubernetes/client-node";
import {
  type CertificateDelivery,
  type CertificateUsersView,
  DELIVERY_ANNOTATIONS,
  listCertificateDeliveries,
} from "../../../components/clientCertificates/deliveries.ts";
import { HOUR_MS } from "../../../kafka/values/units.ts";
import type { KubernetesClient } from "../../../stacks/apiServer/client.ts";
import { explainForbidden } from "../direct/permissions.ts";
import { type CertificateObject, listPlatformCertificates, PLATFORM_SELECTOR } from "../network/certificates.ts";

/** The CronJob runs every hour, so a copy may lag behind a renewal for a while. */
const DELIVERY_GRACE_MS = 2 * HOUR_MS;

export interface CertificateCopy {
  readonly user: string;
  readonly namespace: string;
  readonly secret: string;
  /**
   * - `undeployed`: the user's Certificate does not exist, for example because the stack file is ahead of the cluster.
   * - `missing`: the Secret does not exist.
   * - `empty`: nothing has been delivered to the Secret.
   * - `superseded`: the Secret has the certificate of another generation.
   * - `stale`: the certificate is valid, but its renewal has not been delivered in time.
   */
  readonly state: "current" | "undeployed" | "missing" | "empty" | "expired" | "superseded" | "stale";
  /** The expiry of the certificate in the Secret, or null if there is none. */
  readonly expiresAt: string | null;
}

export interface CertificateCopies {
  readonly copies: readonly CertificateCopy[];
  /** One error for each namespace that could not be read. Its copies are not listed. */
  readonly errors: readonly unknown[];
}

export type CopySettings = CertificateUsersView & { readonly namespace: { readonly name: string } };
export type CopyReader = Pick<KubernetesClient, "custom" | "metadata">;

/** Sends no request if the stack delivers no certificates. */
export async function readCertificateCopies(
  kubernetes: CopyReader,
  settings: CopySettings,
): Promise<CertificateCopies> {
  const deliveries = listCertificateDeliveries(settings);
  if (deliveries.length === 0) return { copies: [], errors: [] };
  const platformNamespace = settings.namespace.name;
  let sources: ReadonlyMap<string, CertificateObject>;
  try {
    const found = await listPlatformCertificates(kubernetes.custom, platformNamespace).catch(
      explainForbidden("list certificates.cert-manager.io", platformNamespace),
    );
    sources = new Map(found?.items.map((certificate) => [certificate.metadata.name, certificate]));
  } catch (error) {
    return { copies: [], errors: [error] };
  }
  const readNamespace = async (namespace: string): Promise<CertificateCopy[]> => {
    const { items } = await kubernetes.metadata
      .listNamespacedSecret({ namespace, labelSelector: PLATFORM_SELECTOR })
      .catch(explainForbidden("list secrets", namespace));
    // An empty list of metadata has null as its items.
    const targets = new Map((items as typeof items | null)?.map(({ metadata }) => [metadata?.name, metadata]));
    return deliveries
      .filter(({ namespaces }) => namespaces.includes(namespace))
      .map((delivery) =>
        describeCopy(delivery, namespace, sources.get(delivery.certificate), targets.get(delivery.secret)),
      );
  };
  const results = await Promise.allSettled(
    [...new Set(deliveries.flatMap(({ namespaces }) => namespaces))].map(readNamespace),
  );
  return {
    copies: results.flatMap((result) => (result.status === "fulfilled" ? result.value : [])),
    errors: results.flatMap((result): unknown[] => (result.status === "rejected" ? [result.reason] : [])),
  };
}

function describeCopy(
  { user, secret }: CertificateDelivery,
  namespace: string,
  source: CertificateObject | undefined,
  target: V1ObjectMeta | undefined,
): CertificateCopy {
  const expiry = Date.parse(target?.annotations?.[DELIVERY_ANNOTATIONS.notAfter] ?? "");
  const expiresAt = Number.isNaN(expiry) ? null : new Date(expiry).toISOString();
  return { user, namespace, secret, state: judgeCopy(source, target, expiry), expiresAt };
}

/** @param expiry NaN if the target has no certificate */
function judgeCopy(
  source: CertificateObject | undefined,
  target: V1ObjectMeta | undefined,
  expiry: number,
): CertificateCopy["state"] {
  if (expiry <= Date.now()) return "expired";
  if (!source) return "undeployed";
  if (!target) return "missing";
  if (Number.isNaN(expiry)) return "empty";
  if (target.annotations?.[DELIVERY_ANNOTATIONS.certificate] !== source.metadata.name) return "superseded";
  const { notBefore = "", notAfter = "" } = source.status ?? {};
  const isDeliveryDue = Date.parse(notBefore) < Date.now() - DELIVERY_GRACE_MS;
  return isDeliveryDue && Date.parse(notAfter) !== expiry ? "stale" : "current";
}
