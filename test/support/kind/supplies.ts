/** Collects everything that the kind tier downloads or builds. All of it is cached, so a second run needs no network. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ImageLayerFolder } from "../../../local/build/archive.ts";
import { buildGoBinaries } from "../../../local/build/go.ts";
import type { ImageBuildContext } from "../../../local/build/images/layers.ts";
import { buildRootLayer } from "../../../local/build/images/roots.ts";
import { ensureKubernetes, kubernetesFolder } from "../../../local/build/kubernetes.ts";
import { buildFolderOnce, type ProgressCallback, withCacheLock } from "../../../local/cache.ts";
import { finishAll } from "../../../local/concurrency.ts";
import { IMAGE_BUILD_PACKAGES } from "../../../local/host.ts";
import { runHostCommand } from "../../../local/run.ts";
import { CONFLUENT_KAFKA, ensureDebianPackages } from "../processes/programs.ts";
import { ensureCertManagerManifest } from "./certManagerManifest.ts";
import { buildKindNodeImage } from "./nodeImage.ts";
import { buildPodImages } from "./podImages.ts";
import { ENGINE_ROOT, ensureCondaProgram, ensureKind } from "./programs.ts";
import type { RegistryImage } from "./registry.ts";

export interface Supplies {
  readonly engineRoot: ImageLayerFolder;
  readonly images: readonly RegistryImage[];
  /** The paths of the two programs. */
  readonly kind: string;
  readonly kubectl: string;
  /** The folder with the files that the product would download. */
  readonly downloads: string;
  /** The folder with the Python packages that docs/clients.md installs. */
  readonly wheels: string;
}

const HOST_PACKAGES = {
  ...IMAGE_BUILD_PACKAGES,
  iproute2: "/usr/sbin/ip",
  openssl: "/usr/bin/openssl",
  "python3-pip": "/usr/lib/python3/dist-packages/pip/__init__.py",
  "python3-venv": "/usr/lib/python3.11/ensurepip/__init__.py",
};

/** The test's user has only the programs of Debian. */
const DEBIAN_PYTHON = "/usr/bin/python3";

/** The user has no Go, so the product must find these programs in its cache. */
const PULUMI_BUILDS = ["pulumi", "pulumi-language-nodejs", "pulumi-resource-kubernetes"] as const;

const downloadWheels = (cache: string): Promise<string> =>
  buildFolderOnce(join(cache, "test-python", `wheels-${CONFLUENT_KAFKA}`), async (folder) => {
    await runHostCommand(DEBIAN_PYTHON, [
      "-m",
      "pip",
      "download",
      "--only-binary=:all:",
      "--dest",
      folder,
      CONFLUENT_KAFKA,
    ]);
  });

/** Holds the cache's lock, because the embedded cluster builds some of the same programs and layers. */
export const ensureSupplies = (cache: string, progress: ProgressCallback): Promise<Supplies> =>
  withCacheLock(cache, progress, async () => {
    await ensureDebianPackages(HOST_PACKAGES);
    mkdirSync(join(cache, "images"), { recursive: true });
    const context: ImageBuildContext = { cache, progress, installTools: () => Promise.resolve(), roots: new Map() };
    for (const set of ["kubernetes", "kubectl"] as const) await ensureKubernetes(cache, set, progress);
    const kubeadm = await ensureCondaProgram(context, "kubeadm");
    const [engineRoot, nodeImage, podImages, kind, downloads, wheels] = await finishAll([
      buildRootLayer(context, ENGINE_ROOT),
      buildKindNodeImage(context, kubeadm),
      buildPodImages(context, kubeadm),
      ensureKind(context),
      ensureCertManagerManifest(context),
      downloadWheels(cache),
      ...PULUMI_BUILDS.map((name) => buildGoBinaries(cache, name, progress)),
    ]);
    const kubectl = join(kubernetesFolder(cache, "kubectl"), "kubectl");
    return { engineRoot, images: [nodeImage, ...podImages], kind, kubectl, downloads, wheels };
  });
