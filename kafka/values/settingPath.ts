/** How messages write where a value stands: `kafka.heap`, `topics.items["user.events"].partitions`, `allowUnsafe[0].rule`. */

export type Segment = string | number;

const PLAIN = /^[A-Za-z_][\w-]*$/;

export function formatPath(path: readonly Segment[]): string {
  const text = path.map((segment) => {
    if (typeof segment === "number") return `[${segment}]`;
    return PLAIN.test(segment) ? `.${segment}` : `[${JSON.stringify(segment)}]`;
  });
  return text.join("").replace(/^\./, "");
}
