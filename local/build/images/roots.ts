/**
 * The root file systems of the images. Each root has the tools of the official image and no others, so that a script
 * that works on the local cluster also works on a real one.
 *
 * Debian's packages are only unpacked, because installing them takes several times the CPU time. A short script replaces
 * the few effects of their maintainer scripts that matter here.
 */
import { runHostCommand } from "../../run.ts";
import { EMBEDDED_VERSIONS } from "../../versions.ts";
import { buildImageLayer, type ImageLayerFolder } from "../archive.ts";
import { type ImageBuildContext, layerFolder, layerLogFile } from "./layers.ts";

export interface RootRecipe {
  readonly name: string;
  /** The Debian release. */
  readonly release: string;
  readonly packages: readonly string[];
  /** The shell commands that finish the root. They run on this machine, with the root as their working directory. */
  readonly setup: string;
}

const BASE_PACKAGES = ["base-files", "bash", "libc-bin"];

/** The command-line tools of a minimal Debian. */
const GNU_PACKAGES = [
  ...BASE_PACKAGES,
  ...["coreutils", "dash", "debianutils", "diffutils", "findutils", "grep", "gzip"],
  ...["hostname", "mawk", "sed", "tar", "util-linux"],
];

/** Debian 12's packages still unpack into /bin and /lib, which are links into /usr on an installed system. */
const MERGE_USR_HOOK = 'cd "$1" && for name in bin sbin lib lib64; do mkdir -p usr/$name && ln -s usr/$name .; done';

const BASE_SETUP = `
cp usr/share/libc-bin/nsswitch.conf etc/
echo root:x:0:0:root:/root:/bin/bash > etc/passwd
echo root:x:0: > etc/group
mkdir -p usr/local/bin
`;

const GNU_SETUP = `${BASE_SETUP}
ln -sf mawk usr/bin/awk
ln -sf which.debianutils usr/bin/which
`;

/**
 * The applets that Debian compiles into BusyBox and Alpine does not, as far as a script might call them. Debian's
 * `busybox-static` is not used, because its shell runs every applet whether or not it is on PATH.
 */
const APPLETS_NOT_IN_ALPINE =
  "ar|ascii|crc32|dpkg|dpkg-deb|ed|ftpget|ftpput|httpd|patch|rpm|rpm2cpio|telnet|tftp|ts|w|xz";

/** The programs to keep. Apart from bash and BusyBox, Alpine has them but Debian's BusyBox does not. */
const NON_APPLETS = "bash busybox flock getconf getent iconv pgrep pkill";

const BUSYBOX_SETUP = `${BASE_SETUP}
mkdir kept
(cd usr/bin && cp -L ${NON_APPLETS} ../../kept)
rm -r usr/bin usr/sbin/*
mv kept usr/bin
for applet in $(chroot . /usr/bin/busybox --list | grep -vxE '${APPLETS_NOT_IN_ALPINE}'); do
  [ -e "usr/bin/$applet" ] || ln -s busybox "usr/bin/$applet"
done
`;

/** The location of Java in the official images of Kafka and ZooKeeper, which are based on Eclipse Temurin. */
export const JAVA_HOME = "/opt/java/openjdk";

/** The variables that Temurin's images set, apart from PATH. */
export const JAVA_IMAGE_ENV = [`JAVA_HOME=${JAVA_HOME}`, "LANG=en_US.UTF-8", "LANGUAGE=en_US:en", "LC_ALL=en_US.UTF-8"];

/**
 * The trust stores are copied from this machine, because generating them takes several seconds. The locale is an alias
 * of C.UTF-8, like every locale in Alpine.
 */
const javaSetup = (version: number): string => `
mkdir -p opt/java etc/ssl/certs/java
ln -s /usr/lib/jvm/java-${version}-openjdk-amd64 .${JAVA_HOME}
cp /etc/ssl/certs/ca-certificates.crt etc/ssl/certs/
cp /etc/ssl/certs/java/cacerts etc/ssl/certs/java/
ln -s C.utf8 usr/lib/locale/en_US.utf8
`;

/**
 * Like Alpine with Temurin 21. Recent official images also contain GNU coreutils and all of procps. They are left out,
 * because the start scripts must not depend on them.
 */
export const KAFKA_ROOT: RootRecipe = {
  name: "busybox-java21",
  release: EMBEDDED_VERSIONS.debianOfJava21,
  packages: [...BASE_PACKAGES, "busybox", "procps", "util-linux", "openjdk-21-jre-headless"],
  setup: BUSYBOX_SETUP + javaSetup(21),
};

/** Like Debian's slim image, which has no procps and no CA certificates. */
export const NODE_ROOT: RootRecipe = {
  name: "slim",
  release: EMBEDDED_VERSIONS.debian,
  packages: [...GNU_PACKAGES, "libstdc++6"],
  setup: GNU_SETUP,
};

/** Like Ubuntu with Temurin 17. */
export const ZOOKEEPER_ROOT: RootRecipe = {
  name: "gnu-java17",
  release: EMBEDDED_VERSIONS.debian,
  packages: [...GNU_PACKAGES, "procps", "openjdk-17-jre-headless"],
  setup: GNU_SETUP + javaSetup(17),
};

/** Like Red Hat's runtime image of Java 21, which has `java` in /usr/bin. */
export const APICURIO_ROOT: RootRecipe = {
  name: "gnu-java21",
  release: EMBEDDED_VERSIONS.debianOfJava21,
  packages: [...GNU_PACKAGES, "openjdk-21-jre-headless"],
  setup: `${GNU_SETUP}${javaSetup(21)}ln -s ${JAVA_HOME}/bin/java usr/bin/java\n`,
};

/** Paths that would only waste space in an image, or that mmdebstrap copies from this machine. */
const EXCLUDED_PATHS = [
  ...["dev", "proc", "sys", "tmp", "var/cache", "var/lib/apt/lists", "var/log"].map((folder) => `./${folder}/*`),
  ...["doc", "man", "info", "locale", "i18n", "bash-completion"].map((folder) => `./usr/share/${folder}/*`),
  "./usr/lib/jvm/*/classes_nocoops.jsa",
  "./etc/hostname",
  "./etc/resolv.conf",
];

/** Returns the folder of a root's layer, whether or not it has been built. */
export const rootLayerFolder = (cache: string, recipe: RootRecipe): ImageLayerFolder =>
  layerFolder(cache, recipe.name, recipe.release, [recipe, MERGE_USR_HOOK, EXCLUDED_PATHS]);

/** Builds a root's layer unless it is cached or already being built. */
export function buildRootLayer(context: ImageBuildContext, recipe: RootRecipe): Promise<ImageLayerFolder> {
  const layer = rootLayerFolder(context.cache, recipe);
  const unpack = async (root: string): Promise<void> => {
    context.progress(`building the root file system ${recipe.name} from Debian ${recipe.release} (mmdebstrap)`);
    await context.installTools();
    const log = layerLogFile(layer);
    const options = ["--variant=extract", `--include=${recipe.packages.join(",")}`, `--setup-hook=${MERGE_USR_HOOK}`];
    await runHostCommand("mmdebstrap", [...options, recipe.release, root], { log });
    await runHostCommand("sh", ["-ec", recipe.setup], { cwd: root, log });
  };
  const build = context.roots.get(layer) ?? buildImageLayer(layer, unpack, EXCLUDED_PATHS);
  context.roots.set(layer, build);
  return build;
}
