/** Parses a MirrorMaker connector's config with Kafka's own classes, in a local JVM that opens no connections. */
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CONNECT_WORKER_PATHS } from "../../../components/connect/config/workers.ts";
import { type KafkaProperty, renderProperties } from "../../../kafka/properties.ts";
import { projectPath } from "../paths.ts";

export interface ParsedMirrorConfig {
  /** The number of certificates that the producer trusts, or undefined if it uses Java's default truststore. */
  readonly trusted: number | undefined;
  /** The producer's `max.request.size`, which limits the size of a record. */
  readonly largest: number;
  readonly copied: readonly string[];
}

export interface MirrorConfigInput {
  /** Properties file of the workers. */
  readonly worker: string;
  readonly connector: Readonly<Record<string, string>>;
  /** The content of the mounted Secrets, by cluster alias and file name. */
  readonly logins: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The topics of the source cluster. */
  readonly topics: readonly string[];
}

/**
 * @param libs the folder of Kafka's jars
 * @param folder a folder for temporary files
 */
export function parseMirrorConfigInJava(
  libs: string,
  folder: string,
  { worker, connector, logins, topics }: MirrorConfigInput,
): ParsedMirrorConfig {
  const mounted = join(folder, "logins");
  for (const [alias, files] of Object.entries(logins)) {
    mkdirSync(join(mounted, alias), { recursive: true });
    for (const [file, text] of Object.entries(files)) writeFileSync(join(mounted, alias, file), text);
  }
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text.replaceAll(CONNECT_WORKER_PATHS.logins, mounted));
    return join(folder, name);
  };
  const entries: KafkaProperty[] = Object.entries(connector);
  const files = [
    write("worker.properties", worker),
    write("connector.properties", renderProperties([{ why: "connector", entries }])),
  ];
  const source = projectPath("test/support/java/MirrorCopies.java");
  const { status, stdout, stderr } = spawnSync("java", ["-Xmx256m", "-cp", join(libs, "*"), source, ...files], {
    encoding: "utf8",
    env: { ...process.env, POD_IP: "127.0.0.1" },
    input: topics.map((topic) => `${topic}\n`).join(""),
  });
  if (status !== 0) throw new Error(`java ended with ${String(status)}:\n${stderr.slice(-3000)}`);
  const said = (word: string) =>
    stdout.split("\n").flatMap((line) => (line.startsWith(`${word} `) ? [line.slice(word.length + 1)] : []));
  const [trusted = ""] = said("truststore");
  return {
    trusted: trusted === "of Java" ? undefined : Number(trusted),
    largest: Number(said("largest")[0]),
    copied: said("copied"),
  };
}
