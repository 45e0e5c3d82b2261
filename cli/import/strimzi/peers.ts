/** Converts the `networkPolicyPeers` of a Strimzi listener. A peer is taken only if the stack can admit exactly that peer. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { FieldReader } from "../fields.ts";

const NAME_LABEL = "kubernetes.io/metadata.name";

/** Returns the namespaces of the peers that select whole namespaces by name. The other peers stay unread. */
export const readPeerNamespaces = (listener: FieldReader): string[] => readPeers(listener, toNamespaces);

/** Checks whether {@link readPeerNamespaces} would find a namespace, without reading the peers. */
export const hasPeerNamespaces = (listener: FieldReader): boolean =>
  listener.list("networkPolicyPeers").some(({ value }) => toNamespaces(value).length > 0);

function toNamespaces(peer: unknown): readonly unknown[] {
  const name = getAtPath(peer, ["namespaceSelector", "matchLabels", NAME_LABEL]);
  const values = getAtPath(peer, ["namespaceSelector", "matchExpressions", 0, "values"]);
  const selects = (namespaceSelector: object) =>
    [{ namespaceSelector }, { namespaceSelector, podSelector: {} }].some((form) => isDeepStrictEqual(peer, form));
  if (selects({ matchLabels: { [NAME_LABEL]: name } })) return [name];
  return Array.isArray(values) && selects({ matchExpressions: [{ key: NAME_LABEL, operator: "In", values }] })
    ? values
    : [];
}

/** Returns the networks of the peers that have no exceptions. The other peers stay unread. */
export const readPeerRanges = (listener: FieldReader): string[] =>
  readPeers(listener, (peer) => {
    const cidr = getAtPath(peer, ["ipBlock", "cidr"]);
    return isDeepStrictEqual(peer, { ipBlock: { cidr } }) ? [cidr] : [];
  });

function readPeers(listener: FieldReader, convert: (peer: unknown) => readonly unknown[]): string[] {
  const all = listener.list("networkPolicyPeers").flatMap((peer) => {
    const values = convert(peer.value);
    if (values.length > 0) peer.markAsRead();
    return values.map(String);
  });
  return [...new Set(all)];
}
