/** Lists the annotations of the external Services and routes, and fills in their placeholders. */
import { listenerPathSegments } from "../shared/settings/listenerPath.ts";
import { annotationIdentityKind } from "./providerAnnotations.ts";

type Annotations = Readonly<Record<string, string>>;

/** The subset of an external listener's settings that determines the annotations. */
interface AnnotationConfig {
  /** The key in `listeners.additional`, or undefined for `externalAccess`. */
  readonly name?: string | undefined;
  readonly hostTemplate: string | null;
  readonly annotations: Annotations;
  readonly bootstrapAnnotations?: Annotations;
  readonly brokerAnnotations?: readonly Annotations[];
}

export interface AnnotationSetting {
  readonly path: readonly (string | number)[];
  readonly annotations: Annotations;
}

export function listExternalAnnotations(access: AnnotationConfig): AnnotationSetting[] {
  const listener = listenerPathSegments(access);
  return [
    { path: [...listener, "annotations"], annotations: access.annotations },
    { path: [...listener, "bootstrapAnnotations"], annotations: access.bootstrapAnnotations ?? {} },
    ...(access.brokerAnnotations ?? []).map((annotations, id) => ({
      path: [...listener, "brokerAnnotations", id],
      annotations,
    })),
  ];
}

/** Does not match `${id}` or `{{id}}`, which belong to the templates of other tools. */
const ID_PLACEHOLDER = /(?<![${])\{id\}/g;

const replaceId = (value: string, id: string): string => value.replaceAll(ID_PLACEHOLDER, id);

/** Returns the annotations of one broker's Service or route. */
export function brokerAnnotationValues(
  access: AnnotationConfig,
  broker: { readonly id: number; readonly host: string },
): Record<string, string> {
  const configured = Object.entries({ ...access.annotations, ...access.brokerAnnotations?.[broker.id] });
  return Object.fromEntries(
    configured.map(([key, value]) => [key, replaceId(value, String(broker.id)).replaceAll("{host}", broker.host)]),
  );
}

/**
 * Returns the annotations of the bootstrap Service or route. The host template stands for its host, and any other `{id}`
 * becomes `bootstrap`. An annotation is omitted if that would invent a host or an address, or if it needs a host and
 * there is none.
 */
export function bootstrapAnnotationValues(access: AnnotationConfig, host: string | null): Record<string, string> {
  const { hostTemplate } = access;
  const entries = Object.entries({ ...access.annotations, ...access.bootstrapAnnotations }).flatMap(([key, text]) => {
    const value = hostTemplate?.includes("{id}") === true ? text.replaceAll(hostTemplate, "{host}") : text;
    const withId = replaceId(value, "bootstrap");
    const isForBrokersOnly = withId !== value && (annotationIdentityKind(key) ?? "name") !== "name";
    if (isForBrokersOnly || (host === null && value.includes("{host}"))) return [];
    return [[key, withId.replaceAll("{host}", host ?? "")] as const];
  });
  return Object.fromEntries(entries);
}
