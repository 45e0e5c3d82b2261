/** The format of the ConfigMap in which a deployment tells the agent what to deliver. It contains no secret. */
import type { KafkaProperty } from "../../../kafka/properties.ts";
import type { CertificateDelivery } from "../deliveries.ts";

/** The key of the plan without `ca`. The CA is in `ca.crt`, which is where users of rendered manifests fill it in. */
export const DELIVERY_PLAN_KEY = "plan.json";

/** A listener that accepts the platform's client certificates. */
export interface DeliveryListener {
  readonly name: string;
  /** The comma-separated `host:port` bootstrap addresses. */
  readonly bootstrap: string;
  /** Further client properties, named as in the Java client. */
  readonly properties: readonly KafkaProperty[];
  /** False if the listener has its own certificate, which the brokers' CA has not signed. */
  readonly trustsClusterCa: boolean;
}

export interface DeliveryPlan {
  /** The name of the Issuer that must have signed the certificates. */
  readonly issuer: string;
  /** The name of the ConfigMap with the clients' CAs that brokers trust. The plan of an earlier release lacks it. */
  readonly trustStore?: string;
  /** The certificates of the brokers' CAs, in PEM format. */
  readonly ca: string;
  /** The first listener is the default, which `client.properties` connects to. */
  readonly listeners: readonly DeliveryListener[];
  readonly deliveries: readonly CertificateDelivery[];
}
