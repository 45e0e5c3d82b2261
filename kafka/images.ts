/** Works out an image's distribution and Kafka version from its reference. */
import {
  findKafkaVersionInfo,
  KAFKA_VERSION_LINES,
  type KafkaDistribution,
  requireKafkaVersionInfo,
} from "./versions.ts";

export interface ImageReference {
  /** The last segment of the repository, such as `cp-kafka`. */
  readonly name: string;
  readonly tag: string | undefined;
  readonly digest: boolean;
}

export function parseImageReference(reference: string): ImageReference {
  const [named = "", digest] = reference.split("@");
  const nameAndTag = named.split("/").at(-1) ?? "";
  const [name = "", tag] = nameAndTag.split(":");
  return { name, tag, digest: digest !== undefined };
}

/** The image names whose distribution is certain. A mirror may give an image any other name. */
const KNOWN_IMAGES: Readonly<Record<string, KafkaDistribution>> = {
  kafka: "apache",
  "cp-kafka": "confluent",
  "cp-server": "confluent",
  "confluent-local": "confluent",
};

export const imageDistribution = (name: string): KafkaDistribution | undefined =>
  Object.hasOwn(KNOWN_IMAGES, name) ? KNOWN_IMAGES[name] : undefined;

/**
 * Returns the version in an image's tag, in its distribution's own numbering: `4.3.2` for Kafka, or `8.3.0` for
 * Confluent Platform.
 */
export const versionFromImageTag = ({ tag = "" }: ImageReference): string | undefined =>
  /^\d+\.\d+\.\d+/.exec(tag)?.[0];

/**
 * Returns the Kafka version in an image, based on its tag. For a Confluent Platform tag, it returns the newest release
 * of the matching Kafka line. Returns `undefined` if the tag has no known version.
 */
export function kafkaVersionFromImage(reference: string, distribution: KafkaDistribution): string | undefined {
  const image = parseImageReference(reference);
  const release = versionFromImageTag(image);
  if (release === undefined || (imageDistribution(image.name) ?? distribution) !== distribution) return undefined;
  if (distribution === "apache") return findKafkaVersionInfo(release) && release;
  const platform = /^\d+\.\d+/.exec(release)?.[0];
  const line = KAFKA_VERSION_LINES.find(
    (known) => requireKafkaVersionInfo(`${known}.0`).confluentPlatform === platform,
  );
  return line && requireKafkaVersionInfo(`${line}.0`).newest;
}

/**
 * Matches only images on Docker Hub, because an image with the same name in another registry may have been modified.
 */
const OFFICIAL_IMAGE = /^(?:(?:index\.|registry-1\.)?docker\.io\/)?(?:apache\/kafka|confluentinc\/cp-kafka)(?=[:@]|$)/;

/** Returns whether an image is an unmodified image from Apache or Confluent. */
export const isOfficialKafkaImage = (reference: string): boolean => OFFICIAL_IMAGE.test(reference);

/** The oldest Java version that Kafka 4.0 and later support. */
const MIN_JAVA_VERSION = 17;

/**
 * Returns the Java version that an image runs brokers with. If that is unknown, it returns the oldest possible version.
 */
export function imageJavaVersion(reference: string, version: string): number {
  const isApacheImage =
    isOfficialKafkaImage(reference) && imageDistribution(parseImageReference(reference).name) === "apache";
  return (isApacheImage ? findKafkaVersionInfo(version)?.imageJava : undefined) ?? MIN_JAVA_VERSION;
}
