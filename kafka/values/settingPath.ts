/**
 * Formats the path of a setting for messages, such as `kafka.heap`, `topics.items["user.events"].partitions` or
 * `allowUnsafe[0].rule`.
 */

export type SettingPathSegment = string | number;

const PLAIN_KEY = /^[A-Za-z_][\w-]*$/;

export function formatSettingPath(path: readonly SettingPathSegment[]): string {
  const text = path.map((segment) => {
    if (typeof segment === "number") return `[${segment}]`;
    return PLAIN_KEY.test(segment) ? `.${segment}` : `[${JSON.stringify(segment)}]`;
  });
  return text.join("").replace(/^\./, "");
}
