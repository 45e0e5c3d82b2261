/** How the inputs of agent commands describe the data volume of each broker in a stack with pools. */
import type { DeclaredVolumeBytes } from "../../../kafka/admin/logDirs.ts";

export interface DeclaredVolume {
  /** The id of the broker. */
  readonly id: number;
  /** The declared size in bytes. */
  readonly bytes: number;
  /** Where the stack file configures the broker's pool, such as `kafka` or `kafka.pools.a`. */
  readonly path: string;
}

/** Returns the declared sizes in an input, by broker if the stack has pools. */
export function readDeclaredVolumeBytes(input: {
  readonly volumeBytes?: number | undefined;
  readonly volumes?: readonly DeclaredVolume[] | undefined;
}): DeclaredVolumeBytes | undefined {
  return input.volumes ? new Map(input.volumes.map(({ id, bytes }) => [id, bytes])) : input.volumeBytes;
}

/**
 * Returns the settings that determine the size of these brokers' volumes, joined with "and".
 * @param brokers the brokers of a stack with pools, or undefined if the stack has no pools
 */
export function formatDataSizeSettings(
  brokers: readonly Pick<DeclaredVolume, "id" | "path">[] | undefined,
  ids: readonly number[],
): string {
  const paths = brokers?.filter(({ id }) => ids.includes(id)).map(({ path }) => path) ?? [];
  return [...new Set(paths.length > 0 ? paths : ["kafka"])].map((path) => `${path}.storage.data`).join(" and ");
}
