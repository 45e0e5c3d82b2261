import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { finishAll } from "../../concurrency.ts";
import { runHostCommand } from "../../run.ts";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../versions.ts";
import { buildImageLayer, type ContainerImage } from "../archive.ts";
import { downloadMavenArchive } from "../maven.ts";
import { type ImageBuildContext, layerFolder, layerLogFile, SYSTEM_PATH } from "./layers.ts";
import { APICURIO_ROOT, buildRootLayer } from "./roots.ts";

/** Builds an image with the unmodified Apicurio distribution at the same path as in its official image. */
export async function buildApicurioImage(context: ImageBuildContext): Promise<ContainerImage> {
  const version = EMBEDDED_VERSIONS.apicurio;
  const layer = layerFolder(context.cache, "apicurio", version, "tar");
  const base = buildRootLayer(context, APICURIO_ROOT);
  const registry = buildImageLayer(layer, async (root) => {
    context.progress(`building the image of Apicurio Registry ${version} (Maven)`);
    await context.installTools();
    const home = join(root, "deployments");
    mkdirSync(home);
    const artifact = "io.apicurio:apicurio-registry-app";
    const archive = await downloadMavenArchive(artifact, version, "tar.gz:all", root, layerLogFile(layer));
    await runHostCommand("tar", ["-C", home, "--no-same-owner", "-xzf", archive]);
    rmSync(archive);
  });
  return {
    name: EMBEDDED_IMAGE_NAMES.apicurio,
    layers: await finishAll([base, registry]),
    config: {
      Env: [`PATH=${SYSTEM_PATH}`],
      User: "1001",
      WorkingDir: "/deployments",
      Cmd: ["java", "-jar", "quarkus-run.jar"],
    },
  };
}
