/** Names the settings of `externalAccess` and of the additional listeners in messages. */
import { formatSettingPath, type SettingPathSegment } from "./path.ts";

interface NamedListener {
  readonly name?: string | undefined;
}

/** Returns the path of a listener's settings. A listener without a name is `externalAccess`. */
export const listenerPathSegments = ({ name }: NamedListener): string[] =>
  name === undefined ? ["externalAccess"] : ["listeners", "additional", name];

/** Returns the path of one of a listener's settings as text, such as `listeners.additional.office.port`. */
export const listenerSettingPath = (listener: NamedListener, ...keys: readonly SettingPathSegment[]): string =>
  formatSettingPath([...listenerPathSegments(listener), ...keys]);
