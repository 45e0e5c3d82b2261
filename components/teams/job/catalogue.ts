/** Memory of teams, kept in their catalogues: ConfigMaps in the platform's namespace, which people who look for a topic read as well. */
import { type Catalogue, catalogueFile, catalogueName } from "../request/catalogue.ts";
import { topicDescription } from "../request/items.ts";
import type { Team } from "../request/owner.ts";
import type { ServedPlatform } from "../request/serving.ts";
import { type Memory, NO_MEMORY, ofFile } from "./memory.ts";
import type { TeamObjects } from "./objects.ts";

interface CatalogueWithMemory extends Catalogue {
  readonly memory: Memory;
}

export class Memories {
  readonly known = new Map<string, Memory>();
  readonly #objects: TeamObjects;

  constructor(objects: TeamObjects) {
    this.#objects = objects;
  }

  /** Reads those of teams that are new here; without one of them the others would lose their rights on its topics. */
  async recall({ prefix, asking }: ServedPlatform): Promise<void> {
    // A team that has a file meanwhile comes back with what that said.
    for (const team of this.known.keys()) if (!asking.includes(team)) this.known.delete(team);
    for (const team of asking.filter((name) => !this.known.has(name))) {
      const text = (await this.#objects.read("configmaps", catalogueName(prefix, team)))?.[catalogueFile(team)];
      const { memory, ...catalogue } = (text === undefined ? {} : JSON.parse(text)) as Partial<CatalogueWithMemory>;
      this.known.set(team, memory ?? (text === undefined ? NO_MEMORY : ofFile(catalogue as Catalogue)));
    }
  }

  async keep({ prefix, contact }: ServedPlatform, team: Team, memory: Memory): Promise<void> {
    if (JSON.stringify(this.known.get(team.name)) === JSON.stringify(memory)) return;
    const topics = Object.entries(memory.topics).map(([topic, { item }]) => {
      return [topic, { ...topicDescription(item), schemas: [] }] as const;
    });
    const catalogue: CatalogueWithMemory = {
      team,
      platform: contact,
      topics: Object.fromEntries(topics),
      users: Object.keys(memory.users),
      memory,
    };
    const data = { [catalogueFile(team.name)]: JSON.stringify(catalogue) };
    await this.#objects.patch("configmaps", catalogueName(prefix, team.name), data);
    this.known.set(team.name, memory);
  }
}
