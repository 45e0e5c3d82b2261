/** What the exporter knows: the last look at the cluster, and where partitions ended before. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import type { AnyCatalogue } from "../../teams/request/catalogue.ts";
import { families } from "./families.ts";
import { EndHistory } from "./history.ts";
import { type Observation, observe } from "./observe.ts";
import { provenRestores } from "./provenRestores.ts";
import { exposition, type Family } from "./text.ts";
import { type ListedTopic, teamFamilies, topicList } from "./topicList.ts";

export class Exporter {
  readonly #history = new EndHistory();
  /** Milliseconds for which a look counts: an alert must not begin anew because one broker was slow. */
  readonly #keep: number;
  readonly #say: (line: string) => void;
  readonly #now: () => number;
  readonly #leftOut: (group: string) => boolean;
  readonly #further: () => readonly Family[];
  readonly #catalogues: () => readonly AnyCatalogue[];
  #seen: { readonly observation: Observation; readonly seconds: number } | undefined;
  /** Why the last look failed. */
  #failure: string | undefined;

  constructor(
    keep: number,
    say: (line: string) => void,
    now: () => number = Date.now,
    leftOut: (group: string) => boolean = () => false,
    further: () => readonly Family[] = () => [provenRestores(undefined)],
    catalogues: () => readonly AnyCatalogue[] = () => [],
  ) {
    this.#catalogues = catalogues;
    this.#leftOut = leftOut;
    this.#further = further;
    this.#keep = keep;
    this.#say = say;
    this.#now = now;
  }

  /** Whether the cluster has ever answered. What becomes of it later is no reason to send Prometheus away. */
  get ready(): boolean {
    return this.#seen !== undefined;
  }

  /** @returns whether the cluster answered */
  async look(cluster: Cluster): Promise<boolean> {
    const start = this.#now();
    try {
      const observation = await observe(cluster, this.#now, this.#leftOut);
      this.#history.remember(observation.at, observation.ends);
      if (!this.#seen || this.#failure !== undefined) {
        this.#say(`the cluster answers: ${observation.brokers} brokers, ${observation.groups.length} groups`);
      }
      this.#seen = { observation, seconds: (this.#now() - start) / 1000 };
      this.#failure = undefined;
    } catch (error) {
      const failure = explain(error);
      if (failure !== this.#failure) this.#say(`no answer of the cluster: ${failure}`);
      this.#failure = failure;
    }
    return this.#failure === undefined;
  }

  /** What Prometheus gets. */
  text(): string {
    const up = this.#failure === undefined && this.ready ? 1 : 0;
    const own: Family[] = [
      { name: "kafka_exporter_up", help: "Whether the last look at the cluster succeeded.", samples: [[{}, up]] },
      ...this.#further(),
    ];
    const seen = this.#seen;
    if (!seen || this.#now() - seen.observation.at > this.#keep) return exposition(own);
    const took = { name: "kafka_exporter_look_seconds", help: "How long the last look took." };
    return exposition([
      ...own,
      { ...took, samples: [[{}, seen.seconds]] },
      ...families(seen.observation, this.#history),
      ...teamFamilies(seen.observation, this.#catalogues()),
    ]);
  }

  /** What people get who look for a topic; the last look is good enough, however old it is. */
  topics(): ListedTopic[] {
    return this.#seen ? topicList(this.#seen.observation, this.#catalogues()) : [];
  }
}
