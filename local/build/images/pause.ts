import { cpSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../versions.ts";
import { buildImageLayer, type ContainerImage } from "../archive.ts";
import { buildGoBinaries } from "../go.ts";
import { type ImageBuildContext, layerFolder } from "./layers.ts";

/** Builds the image whose only process keeps a pod's namespaces alive. */
export async function buildPauseImage({ cache, progress }: ImageBuildContext): Promise<ContainerImage> {
  const program = join(await buildGoBinaries(cache, "pause", progress), "pause");
  const folder = layerFolder(cache, "pause", EMBEDDED_VERSIONS.pause, basename(dirname(dirname(program))));
  const layer = await buildImageLayer(folder, (root) => {
    cpSync(program, join(root, "pause"));
    return Promise.resolve();
  });
  return { name: EMBEDDED_IMAGE_NAMES.pause, layers: [layer], config: { Entrypoint: ["/pause"] } };
}
