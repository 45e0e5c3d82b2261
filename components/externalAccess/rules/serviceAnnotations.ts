/** Lists the annotations that each external Service gets, together with the settings that they come from, for rules. */

import { firstNodeId } from "../../../kafka/quorum.ts";
import { listenerPathSegments } from "../../shared/settings/listenerPath.ts";
import type { SettingPathSegment } from "../../shared/settings/path.ts";
import { bootstrapAnnotationValues, brokerAnnotationValues } from "../annotations.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { externalBrokerHost } from "../listener.ts";

export interface ServiceAnnotation {
  /** The ordinal of the Service's broker, or `bootstrap`. */
  readonly service: number | "bootstrap";
  readonly key: string;
  /** The value with its placeholders filled in. */
  readonly value: string;
  /** The path of the setting that contains the annotation, without the annotation's key. */
  readonly source: readonly SettingPathSegment[];
  /** Whether that setting applies to this Service alone. */
  readonly isOwn: boolean;
}

export function listServiceAnnotations(listener: ExternalListener, replicas: number): ServiceAnnotation[] {
  const list = (service: ServiceAnnotation["service"], values: Record<string, string>): ServiceAnnotation[] => {
    const [own, ownPath] =
      service === "bootstrap"
        ? [listener.bootstrapAnnotations, ["bootstrapAnnotations"]]
        : [listener.brokerAnnotations[service] ?? {}, ["brokerAnnotations", service]];
    return Object.entries(values).map(([key, value]) => {
      const isOwn = Object.hasOwn(own, key);
      const source = [...listenerPathSegments(listener), ...(isOwn ? ownPath : ["annotations"])];
      return { service, key, value, source, isOwn };
    });
  };
  const base = firstNodeId("brokers");
  const brokers = Array.from({ length: replicas }, (_, ordinal) => {
    const host = externalBrokerHost(listener, ordinal, base);
    return list(ordinal, brokerAnnotationValues(listener, { ordinal, id: base + ordinal, host }));
  });
  return [...list("bootstrap", bootstrapAnnotationValues(listener, listener.bootstrapHost)), ...brokers.flat()];
}

export const describeService = (service: ServiceAnnotation["service"]): string =>
  service === "bootstrap" ? "the bootstrap Service" : `the Service of broker ${service}`;
