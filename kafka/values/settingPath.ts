/**
 * Formats the path of a setting for messages, such as `kafka.heap`, `topics.items["user.events"].partitions` or
 * `allowUnsafe[0].rule`.
 */

export type SettingPathSegment = string | number;

const PLAIN_KEY = /^[A-Za-z_][\w-]*$/;

export function formatSettingPath(path: readonly SettingPathSegment[]): string {
  return path.reduce<string>(appendToSettingPath, "");
}

/** Returns a formatted path with one more segment. */
export function appendToSettingPath(path: string, segment: SettingPathSegment): string {
  if (typeof segment === "number") return `${path}[${segment}]`;
  if (!PLAIN_KEY.test(segment)) return `${path}[${JSON.stringify(segment)}]`;
  return path === "" ? segment : `${path}.${segment}`;
}
