/** Lists the programs that are built from Go modules. */
import { EMBEDDED_VERSIONS, pluginInstallCommand, pulumiSdkVersion } from "../versions.ts";
import {
  CERT_MANAGER_PATCHES,
  KUBERNETES_PROVIDER_PATCHES,
  LANGUAGE_HOST_PATCHES,
  type SourcePatch,
} from "./patches.ts";

/** Describes how to build a set of binaries from one Go module. */
export interface GoBuildRecipe {
  /** The module path, which is empty for a program without dependencies. */
  module: string;
  version: string;
  /** The import paths of the main packages. `.` stands for this project's main package in `build/<name>`. */
  packages: readonly string[];
  /** The values of the linker's `-X` flags, which set the version that a binary reports. */
  variables?: readonly string[];
  /** The build tags, separated by commas. */
  tags?: string;
  /** A command that installs the binary without Go, if there is such a command. */
  instead?: string;
  corrections?: readonly SourcePatch[];
  /** Whether this project's main package imports internal packages of the module. */
  importsInternal?: true;
  /** The files of the module that this project's main package embeds. */
  embeds?: readonly string[];
  /** Maps folders of the module to the folders, next to the binaries, that they are copied to. */
  copies?: Readonly<Record<string, string>>;
  /**
   * Whether the build uses the same dependency versions as Kubernetes and the other builds with this flag, so that Go
   * compiles each dependency only once.
   */
  shares?: true;
  /** Whether the module is older than the version that the other shared builds require, and must replace it. */
  isOlder?: true;
  /** Further modules to require, each with its version. */
  requires?: readonly string[];
}

const kubernetesVersion = EMBEDDED_VERSIONS.kubernetes;

function kubernetesRecipe(...commands: string[]): GoBuildRecipe {
  return {
    module: "k8s.io/kubernetes",
    version: kubernetesVersion,
    packages: commands.map((name) => `k8s.io/kubernetes/cmd/${name}`),
    variables: [
      `k8s.io/component-base/version.gitVersion=v${kubernetesVersion}`,
      `k8s.io/component-base/version.gitMajor=${kubernetesVersion.split(".")[0] ?? ""}`,
      `k8s.io/component-base/version.gitMinor=${kubernetesVersion.split(".")[1] ?? ""}`,
    ],
    shares: true,
  };
}

/** The CLI does not share its dependencies, because Kubernetes and the provider do not compile with such new ones. */
const pulumiRecipe = (version: string): GoBuildRecipe => ({
  module: "github.com/pulumi/pulumi/pkg/v3",
  version,
  packages: ["github.com/pulumi/pulumi/pkg/v3/cmd/pulumi"],
  variables: [`github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=v${version}`],
});

/** The recipes for everything that is built from source, keyed by the name of the folder in the cache. */
export const GO_BUILD_RECIPES = {
  kubernetes: kubernetesRecipe("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"),
  kubectl: kubernetesRecipe("kubectl"),
  coredns: { module: "github.com/coredns/coredns", version: EMBEDDED_VERSIONS.coredns, packages: ["."], shares: true },
  "local-path-provisioner": {
    module: "github.com/rancher/local-path-provisioner",
    version: EMBEDDED_VERSIONS.localPathProvisioner,
    packages: ["github.com/rancher/local-path-provisioner"],
    shares: true,
  },
  "cert-manager": {
    module: "github.com/cert-manager/cert-manager",
    version: EMBEDDED_VERSIONS.certManager,
    packages: ["."],
    copies: { "deploy/crds": "crds" },
    corrections: CERT_MANAGER_PATCHES,
    shares: true,
  },
  /** A first `npm start` does not build the webhook. `local up` and the tests do. */
  "cert-manager-webhook": {
    module: "github.com/cert-manager/cert-manager",
    version: EMBEDDED_VERSIONS.certManager,
    packages: ["."],
    importsInternal: true,
    shares: true,
  },
  /** Evaluates network policies. Only the tests use it. */
  cyclonus: { module: "github.com/mattfenwick/cyclonus", version: EMBEDDED_VERSIONS.cyclonus, packages: ["."] },
  /** An S3 server, which only the tests use. */
  versitygw: {
    module: "github.com/versity/versitygw",
    version: EMBEDDED_VERSIONS.versitygw,
    packages: ["github.com/versity/versitygw/cmd/versitygw"],
  },
  /** Only the tests use the operator and this Prometheus. Unlike Debian's build, this Prometheus can discover pods. */
  "prometheus-operator": {
    module: "github.com/prometheus-operator/prometheus-operator",
    version: EMBEDDED_VERSIONS.prometheusOperator,
    packages: ["github.com/prometheus-operator/prometheus-operator/cmd/operator"],
  },
  prometheus: {
    module: "github.com/prometheus/prometheus",
    version: EMBEDDED_VERSIONS.prometheus,
    packages: ["github.com/prometheus/prometheus/cmd/prometheus"],
    tags: "remove_all_sd,enable_kubernetes_sd",
  },
  pause: { module: "", version: EMBEDDED_VERSIONS.pause, packages: ["."] },
  pulumi: pulumiRecipe(EMBEDDED_VERSIONS.pulumi),
  /** Only the tests use it. */
  "oldest-pulumi": pulumiRecipe(EMBEDDED_VERSIONS.oldestPulumi),
  "pulumi-language-nodejs": {
    module: "github.com/pulumi/pulumi/sdk/v3",
    version: EMBEDDED_VERSIONS.pulumiLanguageHost,
    packages: ["github.com/pulumi/pulumi/sdk/v3/nodejs/cmd/pulumi-language-nodejs"],
    shares: true,
    isOlder: true,
    corrections: LANGUAGE_HOST_PATCHES,
    // The module requires an old release that still contains packages which have since become separate modules.
    requires: ["google.golang.org/genproto v0.0.0-20240311173647-c811ad7063a7"],
  },
  /**
   * Generates SDKs for Python and Go, and only the tests use it. The language host for YAML is built with it because
   * they use the same libraries.
   */
  "pulumi-sdk": {
    module: "github.com/pulumi/pulumi-yaml",
    version: EMBEDDED_VERSIONS.pulumiYaml,
    packages: [".", "github.com/pulumi/pulumi-yaml/cmd/pulumi-language-yaml"],
  },
  "pulumi-resource-kubernetes": {
    module: "github.com/pulumi/pulumi-kubernetes/provider/v4",
    version: EMBEDDED_VERSIONS.pulumiKubernetes,
    packages: ["."],
    // Report the version that the SDK requests, because the engine warns about an older provider on every run.
    variables: [
      `github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/version.Version=${pulumiSdkVersion("kubernetes")}`,
    ],
    instead: pluginInstallCommand("kubernetes"),
    corrections: KUBERNETES_PROVIDER_PATCHES,
    embeds: ["schema.json", "terraform-mapping.json"].map((file) => `cmd/pulumi-resource-kubernetes/${file}`),
    shares: true,
  },
} satisfies Record<string, GoBuildRecipe>;

/** The name of a build recipe. */
export type GoBuildName = keyof typeof GO_BUILD_RECIPES;
