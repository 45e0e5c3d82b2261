/** The client listeners that a stack declares in `listeners.additional`, and the names that follow from them. */
import type { ListenerOptions } from "./security/listenerOptions.ts";

/** The source of a listener's own certificate, which is either an issuer or an existing Secret. */
export interface ListenerCertificateSettings {
  readonly issuer?: { readonly name: string; readonly kind: string; readonly group?: string | undefined } | undefined;
  readonly secret?: string | undefined;
  readonly wildcard?: boolean | undefined;
}

/** The fields of an additional listener that decide how brokers open it. */
export interface AdditionalListenerSettings extends ListenerOptions {
  /** An `internal` listener advertises pod names. A `loadBalancer` listener advertises `hostTemplate`. */
  readonly type: "internal" | "loadBalancer";
  readonly port: number;
  readonly advertisedPort?: number | undefined;
  readonly hostTemplate?: string | undefined;
  /** If this is omitted, the listener presents the nodes' certificate. */
  readonly certificate?: ListenerCertificateSettings | undefined;
  /** The CA whose certificates authenticate clients. If this is omitted, clients authenticate with SCRAM. */
  readonly clientCa?: string | undefined;
  /** With `none`, clients do not authenticate, and act as the anonymous user. */
  readonly authentication?: "none" | undefined;
  /** Whether connections are encrypted. Only a listener without authentication may set it to false. */
  readonly tls?: boolean | undefined;
}

export interface NamedAdditionalListener extends AdditionalListenerSettings {
  /** The key in `listeners.additional`. */
  readonly name: string;
}

/** The `listeners` section, as far as it concerns additional listeners. */
export interface AdditionalListenersSection<Listener = AdditionalListenerSettings> {
  readonly additional?: Readonly<Record<string, Listener>> | undefined;
}

/** Names are short, because Kubernetes limits the name of a container port to 15 characters. */
export const ADDITIONAL_LISTENER_NAME_PATTERN = /^[a-z][a-z0-9]{0,8}$/;

/** Each listener adds the key `<name>.properties` to users' Secrets, where these names are already taken. */
export const RESERVED_LISTENER_NAMES: readonly string[] = ["client", "external", "token"];

/** Returns the additional listeners sorted by name, so that reordering them in a stack file restarts no broker. */
export function listAdditionalListeners<Listener>({
  additional = {},
}: AdditionalListenersSection<Listener>): (Listener & { readonly name: string })[] {
  return Object.entries(additional)
    .map(([name, listener]) => ({ ...listener, name }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

export const isAnonymousListener = ({ authentication }: Pick<AdditionalListenerSettings, "authentication">): boolean =>
  authentication === "none";

/** Returns the listeners whose clients do not authenticate. */
export const listAnonymousListeners = <Listener extends AdditionalListenerSettings>(
  listeners: AdditionalListenersSection<Listener>,
): (Listener & { readonly name: string })[] => listAdditionalListeners(listeners).filter(isAnonymousListener);

/** Returns the listener's name in Kafka's properties. */
export const additionalListenerKafkaName = (name: string): string => `EXTRA_${name.toUpperCase()}`;

/** Returns the name of the listener's port in the broker's container and in Services. */
export const additionalListenerPortName = (name: string): string => `tcp-x-${name}`;
