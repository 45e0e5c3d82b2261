/**
 * Lets Kafka's configuration refer to secrets in mounted files (KIP-421, KIP-632). ConfigMaps, logs and arguments then
 * only ever contain the reference, not the secret.
 */
import { KAFKA_NODE_PATHS, type KafkaNodePaths } from "../paths.ts";
import type { KafkaProperty } from "../properties.ts";

/** The provider's name in `config.providers`. */
const PROVIDER_NAME = "secret";

/** Returns a reference that Kafka resolves to the content of one file of the mounted Secret. */
export const secretFileReference = (file: string, paths: KafkaNodePaths = KAFKA_NODE_PATHS): string =>
  `\${${PROVIDER_NAME}:${paths.secrets}:${file}}`;

/** Returns the properties that enable such references, restricted to the Secret's folder (KIP-993). */
export function secretConfigProviderProperties(paths: KafkaNodePaths = KAFKA_NODE_PATHS): KafkaProperty[] {
  return [
    ["config.providers", PROVIDER_NAME],
    [`config.providers.${PROVIDER_NAME}.class`, "org.apache.kafka.common.config.provider.DirectoryConfigProvider"],
    [`config.providers.${PROVIDER_NAME}.param.allowed.paths`, paths.secrets],
  ];
}

/** Returns the path of the file that a reference points to, or undefined if the text is not a reference. */
export function parseSecretFileReference(text: string): string | undefined {
  const [, folder, file] = new RegExp(`^\\$\\{${PROVIDER_NAME}:([^:}]+):([^:}]+)\\}$`).exec(text) ?? [];
  return folder === undefined || file === undefined ? undefined : `${folder}/${file}`;
}
