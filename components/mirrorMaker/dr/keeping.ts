/** Copies that keep less than their originals: MirrorMaker passes on what a topic says itself, and not what its brokers say for it. */

import { explain, retryUntil } from "../../../kafka/client/retry.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { humanBytes, humanDuration } from "../../../kafka/values/units.ts";
import type { Ends } from "./arrival.ts";

const KEYS = ["cleanup.policy", "retention.ms", "retention.bytes"] as const;
type Keeping = Readonly<Partial<Record<string, string | null>>>;

async function keepingAt(cluster: Ends["from"], topics: readonly string[], retry: Ends["retry"]) {
  const found = await retryUntil("configs of topics", retry(), () => describeTopics(cluster, topics, [...KEYS]));
  return new Map<string, Keeping>(
    found.map(({ resourceName, configs }) => [
      resourceName,
      Object.fromEntries(configs.map(({ name, value }) => [name, value])),
    ]),
  );
}

/** What a copy deletes that its source still has, a line each topic. */
export async function lessKept(
  { from, to, topics, copyOf, retry }: Ends,
  names: { readonly from: string; readonly to: string },
): Promise<string[]> {
  const found = await Promise.all([keepingAt(from, topics, retry), keepingAt(to, topics.map(copyOf), retry)]).catch(
    (error: unknown) => explain(error),
  );
  // A login that only copies may lack the right to see them.
  if (typeof found === "string") return [`! retention was not compared: ${found}`];
  const [sources, copies] = found;
  return topics.flatMap((topic) => {
    const [source, copy] = [sources.get(topic), copies.get(copyOf(topic))];
    const less = source && copy ? KEYS.flatMap((key) => difference(key, source, copy, names)) : [];
    return less.length === 0 ? [] : [`! ${copyOf(topic)}: ${less.join("; ")}`];
  });
}

function difference(
  key: (typeof KEYS)[number],
  source: Keeping,
  copy: Keeping,
  names: { readonly from: string; readonly to: string },
): string[] {
  const [there, here] = [source[key] ?? "", copy[key] ?? ""];
  const say = (text: (value: string) => string) => [
    `${key} is ${text(there)} at ${names.from}, ${text(here)} at ${names.to}`,
  ];
  if (key === "cleanup.policy") return sorted(there) === sorted(here) ? [] : say((value) => value);
  // Without deletion it counts for nothing.
  if (!(copy["cleanup.policy"] ?? "delete").includes("delete")) return [];
  const limit = (value: string) => (Number(value) < 0 ? Infinity : Number(value));
  if (there === "" || here === "" || limit(here) >= limit(there)) return [];
  const human = key === "retention.ms" ? humanDuration : humanBytes;
  return say((value) => (Number(value) < 0 ? "unlimited" : human(Number(value))));
}

const sorted = (policy: string): string =>
  policy
    .split(",")
    .map((one) => one.trim())
    .sort()
    .join();
