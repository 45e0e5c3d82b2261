import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { goBinariesFolder } from "../build/go.ts";
import { LocalSetupError } from "../errors.ts";
import type { EmbeddedClusterPaths } from "../layout.ts";
import { applyClusterObject, isConditionTrue, listClusterObjects, type MinimalKubeObject } from "./api.ts";

const CRD_API_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/**
 * Applies cert-manager's CRDs and waits until the API server serves them, because its controllers watch them as soon as
 * they start.
 */
export async function applyCertManagerCrds(cache: string, paths: EmbeddedClusterPaths): Promise<void> {
  const folder = join(goBinariesFolder(cache, "cert-manager"), "../crds");
  const definitions = readdirSync(folder)
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => parse(readFileSync(join(folder, file), "utf8")) as MinimalKubeObject);
  await Promise.all(
    definitions.map((definition) =>
      applyClusterObject(paths, `${CRD_API_PATH}/${definition.metadata.name}`, definition),
    ),
  );
  const names = definitions.map(({ metadata }) => metadata.name);
  const deadline = Date.now() + 30_000;
  while (Date.now() < deadline) {
    const served = (await listClusterObjects(paths, CRD_API_PATH)).filter((definition) =>
      isConditionTrue(definition, "Established"),
    );
    if (names.every((name) => served.some(({ metadata }) => metadata.name === name))) return;
    await sleep(100);
  }
  throw new LocalSetupError("The API server did not serve cert-manager's resources within 30 s.");
}
