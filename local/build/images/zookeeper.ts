import { join } from "node:path";
import { finishAll } from "../../concurrency.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../versions.ts";
import { buildImageLayer, type ContainerImage } from "../archive.ts";
import { downloadMavenJars } from "../maven.ts";
import { ZOOKEEPER_LAUNCH_SCRIPTS, zookeeperInstallPath, zookeeperMavenArtifacts } from "../zookeeper.ts";
import {
  addImageUser,
  giveFoldersToImageUser,
  type ImageBuildContext,
  layerFolder,
  layerLogFile,
  SYSTEM_PATH,
  writeInstallation,
} from "./layers.ts";
import { buildRootLayer, JAVA_HOME, JAVA_IMAGE_ENV, ZOOKEEPER_ROOT } from "./roots.ts";

const USER_FOLDERS = ["conf", "data", "datalog", "logs"];

/** Builds the counterpart of the official `zookeeper` image. */
export async function buildZooKeeperImage(context: ImageBuildContext, version: string): Promise<ContainerImage> {
  const home = zookeeperInstallPath(version);
  const artifacts = zookeeperMavenArtifacts(version);
  const layer = layerFolder(context.cache, "zookeeper", version, [ZOOKEEPER_LAUNCH_SCRIPTS, artifacts, USER_FOLDERS]);
  const base = buildRootLayer(context, ZOOKEEPER_ROOT);
  const zookeeper = buildImageLayer(layer, async (root) => {
    context.progress(`building the image of ZooKeeper ${version} (Maven)`);
    await context.installTools();
    addImageUser(root, "zookeeper");
    writeInstallation(join(root, home), ZOOKEEPER_LAUNCH_SCRIPTS);
    await downloadMavenJars(artifacts, join(root, home, "lib"), layerLogFile(layer));
    await giveFoldersToImageUser(root, USER_FOLDERS);
  });
  return {
    name: EMBEDDED_IMAGE_NAMES.zookeeper(version),
    layers: await finishAll([base, zookeeper]),
    config: {
      Env: [`PATH=${JAVA_HOME}/bin:${SYSTEM_PATH}:${home}/bin`, ...JAVA_IMAGE_ENV, "ZOOCFGDIR=/conf"],
      WorkingDir: home,
      Cmd: ["zkServer.sh", "start-foreground"],
    },
  };
}
