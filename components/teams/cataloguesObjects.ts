/** What teams say of their topics, a ConfigMap a team: for those who look for one. */
import type * as pulumi from "@pulumi/pulumi";
import { TAKEN_BACK } from "../clients/teamLogins.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type Catalogue, catalogueFile, catalogueName } from "./request/catalogue.ts";

export interface KafkaCataloguesArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Their names begin with it. */
  readonly prefix: string;
  readonly catalogues: readonly Catalogue[];
  /** Teams whose catalogue the program writes that answers their requests. */
  readonly asking: readonly string[];
}

export const cataloguesObjects = ({
  labels,
  prefix,
  catalogues,
  asking,
}: Omit<KafkaCataloguesArgs, "namespace">): PlatformObject[] =>
  catalogues.map((catalogue) => {
    const team = catalogue.team.name;
    const named = { kind: "ConfigMap", id: team, name: catalogueName(prefix, team), labels } as const;
    return asking.includes(team)
      ? { ...named, body: {}, options: { ignoreChanges: ["data"] } }
      : { ...named, ...TAKEN_BACK, body: { data: { [catalogueFile(team)]: JSON.stringify(catalogue) } } };
  });
