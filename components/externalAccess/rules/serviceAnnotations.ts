/** Lists the annotations that each external Service gets, together with the settings that they come from, for rules. */

import { listenerPathSegments } from "../../shared/settings/listenerPath.ts";
import type { SettingPathSegment } from "../../shared/settings/path.ts";
import { bootstrapAnnotationValues, brokerAnnotationValues } from "../annotations.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { type BrokerIdsOrCount, externalBrokerHost, toBrokerIds } from "../listener.ts";

export interface ServiceAnnotation {
  /** The id of the Service's broker, or `bootstrap`. */
  readonly service: number | "bootstrap";
  readonly key: string;
  /** The value with its placeholders filled in. */
  readonly value: string;
  /** The path of the setting that contains the annotation, without the annotation's key. */
  readonly source: readonly SettingPathSegment[];
  /** Whether that setting applies to this Service alone. */
  readonly isOwn: boolean;
}

export function listServiceAnnotations(listener: ExternalListener, brokers: BrokerIdsOrCount): ServiceAnnotation[] {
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
  const ofBrokers = toBrokerIds(brokers).flatMap((id) =>
    list(id, brokerAnnotationValues(listener, { id, host: externalBrokerHost(listener, id) })),
  );
  return [...list("bootstrap", bootstrapAnnotationValues(listener, listener.bootstrapHost)), ...ofBrokers];
}

export const describeService = (service: ServiceAnnotation["service"]): string =>
  service === "bootstrap" ? "the bootstrap Service" : `the Service of broker ${service}`;
