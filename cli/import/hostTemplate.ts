/** Turns the hosts of single brokers into a template. */
import { isIP } from "node:net";

const MAX_HOST_LENGTH = 253;

/** Returns the template if the hosts differ only in their broker's id. A host may already contain `{id}`. */
export function findHostTemplate(
  brokers: readonly { readonly id: number; readonly host: unknown }[],
): string | undefined {
  const [first] = brokers;
  if (typeof first?.host !== "string" || first.host.length > MAX_HOST_LENGTH || isIP(first.host) !== 0)
    return undefined;
  const { host: text } = first;
  const candidates = [...text.matchAll(new RegExp(String(first.id), "g"))].map(
    ({ 0: id, index }) => `${text.slice(0, index)}{id}${text.slice(index + id.length)}`,
  );
  return (text.includes("{id}") ? [text] : candidates).find((template) =>
    brokers.every(({ id, host }) => host === template || host === template.replaceAll("{id}", String(id))),
  );
}
