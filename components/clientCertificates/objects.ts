/** Builds the Certificates of users, which the clients' CA signs in the platform's namespace. */
import { PLATFORM_CLIENT_CA } from "../../kafka/access/certificatePrincipals.ts";
import { CERTIFICATE_KEY_SPEC, goDuration } from "../certificates/certificateSpec.ts";
import { clientCaIssuerRef, platformTrustStoreName } from "../certificates/clientCas.ts";
import { clientCertificateSettings } from "../certificates/clientSettings.ts";
import { certManagerObject, WAIT_FOR_READY } from "../certificates/clusterCas.ts";
import { additionalClientConfigs } from "../clients/additionalListeners.ts";
import type { PlatformContext } from "../context.ts";
import type { Settings } from "../settings.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { listCertificateDeliveries, listUserCertificates } from "./deliveries.ts";
import { certificateDeliveryObjects } from "./deliveryObjects.ts";
import type { DeliveryListener } from "./job/plan.ts";

export function clientCertificateObjects(context: PlatformContext): PlatformObject[] {
  const { stack, labels } = context;
  const { duration, renewBefore } = clientCertificateSettings(stack.certificates);
  const issuer = clientCaIssuerRef(stack);
  const certificates = listUserCertificates(stack).map(({ certificate: name, commonName }) =>
    certManagerObject(
      "Certificate",
      { id: name, name, labels: labels("kafka"), ...WAIT_FOR_READY },
      {
        secretName: name,
        commonName,
        duration: goDuration(duration),
        renewBefore: goDuration(renewBefore),
        ...CERTIFICATE_KEY_SPEC,
        usages: ["digital signature", "client auth"],
        issuerRef: { group: "cert-manager.io", ...issuer },
      },
    ),
  );
  const plan = {
    issuer: issuer.name,
    trustStore: platformTrustStoreName(stack),
    listeners: platformCaListeners(stack),
    deliveries: listCertificateDeliveries(stack),
  };
  return [...certificates, ...certificateDeliveryObjects(context, plan, certificates)];
}

/** Lists the listeners that accept users' certificates. Internal listeners come first, because pods mount the Secrets. */
function platformCaListeners(stack: Settings): DeliveryListener[] {
  const rank = ({ name }: DeliveryListener) => (stack.listeners.additional?.[name]?.type === "internal" ? 0 : 1);
  return additionalClientConfigs(stack)
    .filter(({ clientCa }) => clientCa === PLATFORM_CLIENT_CA)
    .map(({ name, bootstrap, properties, trustsClusterCa }) => ({ name, bootstrap, properties, trustsClusterCa }))
    .sort((a, b) => rank(a) - rank(b));
}
