/** Reads the volumes of a node, which become a single volume in the stack. */
import { sum } from "../../../kafka/values/lists.ts";
import type { FieldReader } from "../fields.ts";
import { formatVolumeSize, type NodeSetSize } from "../nodeSizes.ts";

interface Volume {
  readonly isEphemeral: boolean;
  readonly bytes: number;
  readonly class: string | undefined;
  /** The other classes that `overrides` gives to single brokers. */
  readonly overrides: readonly string[];
}

/** The largest volume holds most of the records, so the stack's volume gets its class. */
export function readStorage(
  storage: FieldReader,
): Pick<NodeSetSize, "volumeBytes" | "class" | "nodeClasses" | "changes"> {
  const volumes = (storage.text("type") === "jbod" ? storage.list("volumes") : [storage]).map(readVolume);
  const persistent = volumes.filter(({ isEphemeral }) => !isEphemeral);
  const [largest] = persistent.toSorted((volume, other) => other.bytes - volume.bytes);
  const volumeBytes = sum(volumes.map(({ bytes }) => bytes));
  const hasOverrides = largest !== undefined && largest.overrides.length > 0;
  const classes = hasOverrides
    ? { class: undefined, nodeClasses: [...(largest.class === undefined ? [] : [largest.class]), ...largest.overrides] }
    : { class: largest?.class };
  const merged = `${formatVolumeSize(volumeBytes)}${hasOverrides ? "" : ` of ${describeClass(largest?.class)}`}`;
  return {
    volumeBytes,
    ...classes,
    changes: [
      ...(volumes.length > 1
        ? [
            `one volume with ${merged} instead of the source's ${volumes.length} volumes (${volumes.map(describeVolume).join(", ")})`,
          ]
        : []),
      ...(persistent.length < volumes.length
        ? [`a persistent volume${volumeBytes > 0 ? "" : " of the stack's default size"} instead of ephemeral storage`]
        : []),
    ],
  };
}

function readVolume(volume: FieldReader): Volume {
  volume.rawText("id");
  const name = volume.text("class");
  const overrides = (volume.field("overrides").isList ? volume.list("overrides") : []).flatMap((entry) => {
    entry.rawText("broker");
    return entry.text("class") ?? [];
  });
  return {
    isEphemeral: volume.text("type") === "ephemeral",
    bytes: volume.bytes("size") ?? volume.bytes("sizeLimit") ?? 0,
    class: name,
    overrides: [...new Set(overrides)].filter((other) => other !== name),
  };
}

const describeClass = (name: string | undefined): string =>
  name === undefined ? "the default class" : `class ${name}`;

const describeVolume = ({ isEphemeral, bytes, class: name, overrides }: Volume): string =>
  `${bytes > 0 ? `${formatVolumeSize(bytes)} of ` : ""}${isEphemeral ? "ephemeral storage" : [describeClass(name), ...overrides].join(" or ")}`;
