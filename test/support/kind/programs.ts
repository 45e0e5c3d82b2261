/** Downloads or builds the programs that only the kind tier needs, and keeps them in the cache. */
import { join } from "node:path";
import type { ImageBuildContext } from "../../../local/build/images/layers.ts";
import type { RootRecipe } from "../../../local/build/images/roots.ts";
import { downloadCondaPrograms, findCondaTool, PREBUILT_KUBERNETES } from "../../../local/build/kubernetes.ts";
import { buildFolderOnce, cacheKey } from "../../../local/cache.ts";
import { runHostCommand } from "../../../local/run.ts";

const KIND_VERSION = "0.33.0";

/** Debian 13, because Debian 12 has only Docker 20.10 and etcd 3.4. */
export const NEWER_DEBIAN_RELEASE = "trixie";

/** Debian's packages are only unpacked, so nothing creates the links that select a variant of iptables. */
export const LINK_IPTABLES = `for name in iptables ip6tables; do
  for suffix in "" -save -restore; do ln -sf xtables-nft-multi usr/sbin/$name$suffix; done
done
`;

/** The root file system of the Docker engine. It also contains the client. */
export const ENGINE_ROOT: RootRecipe = {
  name: "docker",
  release: NEWER_DEBIAN_RELEASE,
  packages: [
    ...["docker.io", "docker-cli", "containerd", "runc", "tini", "iptables", "nftables", "iproute2"],
    ...["base-files", "bash", "dash", "coreutils", "util-linux", "mount", "procps", "tar", "xz-utils", "libc-bin"],
  ],
  setup: `${LINK_IPTABLES}echo root:x:0:0::/root:/bin/sh > etc/passwd\necho root:x:0: > etc/group\n`,
};

interface CondaProgram {
  readonly packageName: string;
  readonly version: string;
  readonly build: string;
  /** The program runs as root, so no other file is accepted. */
  readonly digest: string;
}

const CONDA_PROGRAMS = {
  kubeadm: {
    packageName: "kubernetes-node",
    version: PREBUILT_KUBERNETES.version,
    build: PREBUILT_KUBERNETES.build,
    digest: "8a78431976f40cbd8740b20035632fd21f35184aec7257319a82ae218a1fb7ee",
  },
  helm: {
    packageName: "kubernetes-helm",
    version: "4.2.0",
    build: "h519d9b9_0",
    digest: "8101057a541c4e16ef20c83f0f4422ee36b4675219a3284125c28af66bec03ba",
  },
} satisfies Record<string, CondaProgram>;

/** Downloads a program from conda-forge unless it is cached, and returns its path. */
export async function ensureCondaProgram(
  { cache, progress }: ImageBuildContext,
  name: keyof typeof CONDA_PROGRAMS,
): Promise<string> {
  const { packageName, version, build, digest } = CONDA_PROGRAMS[name];
  const cached = await buildFolderOnce(join(cache, "tools", cacheKey(name, version, digest)), async (folder) => {
    const tool = findCondaTool();
    if (tool === undefined) throw new Error(`${name} comes from conda-forge. Put micromamba, mamba or conda on PATH.`);
    progress(`downloading ${name} ${version} from conda-forge`);
    await downloadCondaPrograms(tool, [`${packageName}=${version}=${build}`], { [name]: digest }, folder);
  });
  return join(cached, name);
}

/** Builds kind from its Go module unless it is cached, and returns its path. */
export async function ensureKind({ cache, progress }: ImageBuildContext): Promise<string> {
  const module = `sigs.k8s.io/kind@v${KIND_VERSION}`;
  const cached = await buildFolderOnce(join(cache, "tools", cacheKey("kind", KIND_VERSION, module)), async (folder) => {
    progress(`building kind ${KIND_VERSION}`);
    await runHostCommand("go", ["install", module], { env: { ...process.env, CGO_ENABLED: "0", GOBIN: folder } });
  });
  return join(cached, "kind");
}
