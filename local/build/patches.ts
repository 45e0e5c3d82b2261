/**
 * Patches that are applied to third-party sources before they are compiled. They backport fixes from later releases and
 * remove code that this project does not need.
 */

/** Replaces `text` with `instead` in one file of a module. If `text` is omitted, the file is deleted. */
export interface SourcePatch {
  readonly file: string;
  readonly text?: string;
  readonly instead?: string;
}

const removeTexts = (file: string, ...texts: readonly string[]): SourcePatch[] =>
  texts.map((text) => ({ file, text, instead: "" }));

const replaceTexts = (file: string, ...pairs: readonly (readonly [string, string])[]): SourcePatch[] =>
  pairs.map(([text, instead]) => ({ file, text, instead }));

export const CERT_MANAGER_PATCHES: readonly SourcePatch[] = [
  // By default cert-manager retries a failed certificate request after an hour, which is too long for a cluster that
  // has just started.
  ...replaceTexts(
    "pkg/controller/certificates/trigger/trigger_controller.go",
    ["maxDelay = 32 * time.Hour", "maxDelay = time.Minute"],
    ["initialDelay := time.Hour", "initialDelay := 5 * time.Second"],
    ["delay = time.Hour * time.Duration(", "delay = initialDelay * time.Duration("],
  ),
  // Importing this one message would require compiling the API server's storage layer and etcd's client.
  ...replaceTexts(
    "pkg/controller/controller.go",
    ['\tgenericregistry "k8s.io/apiserver/pkg/registry/generic/registry"\n', ""],
    ["genericregistry.OptimisticLockErrorMsg", '"the object has been modified"'],
  ),
];

/**
 * The language host forwards a program's requests to the engine, and this old release loses newer calls and the option
 * `protect: false` on the way. The program therefore talks to the engine directly.
 */
export const LANGUAGE_HOST_PATCHES: readonly SourcePatch[] = replaceTexts("nodejs/cmd/pulumi-language-nodejs/main.go", [
  'fmt.Sprintf("127.0.0.1:%d", handle.Port), pipes',
  "req.GetMonitorAddress(), pipes",
]);

/**
 * The two options that pulumi-kubernetes 4.29 added, which is newer than the newest Go module. Since that release, creating an object
 * that exists fails unless `upsertExistingObjects` is set, and `enablePatchForce` overwrites fields that another manager owns.
 */
const BACKPORTED_PROVIDER_OPTIONS: readonly SourcePatch[] = [
  {
    file: "pkg/provider/provider.go",
    text: "\tenableSecretMutable := func() bool {",
    instead: `\tisEnabled := func(option, variable string) bool {
		if value, exists := vars["kubernetes:config:"+option]; exists {
			return value == trueStr
		}
		return os.Getenv(variable) == trueStr
	}
	await.UpsertExistingObjects = isEnabled("upsertExistingObjects", "PULUMI_K8S_UPSERT_EXISTING_OBJECTS")
	await.EnablePatchForce = isEnabled("enablePatchForce", "PULUMI_K8S_ENABLE_PATCH_FORCE")
	enableSecretMutable := func() bool {`,
  },
  ...replaceTexts(
    "pkg/await/await.go",
    // Each provider resource has its own process, so package variables are enough.
    [
      "type ProviderConfig struct {",
      "var UpsertExistingObjects, EnablePatchForce bool\n\ntype ProviderConfig struct {",
    ],
    [
      "\t\t\tif c.ServerSideApply {\n",
      "\t\t\tif c.ServerSideApply && (UpsertExistingObjects || kinds.IsPatchResource(c.URN, c.Inputs.GetKind())) {\n",
    ],
    [
      "metav1.CreateOptions{\n\t\t\t\t\tFieldManager: c.FieldManager,",
      'metav1.CreateOptions{\n\t\t\t\t\tFieldManager: "pulumi-kubernetes",',
    ],
    [
      '\tif enabled, exists := os.LookupEnv("PULUMI_K8S_ENABLE_PATCH_FORCE"); exists {\n\t\treturn enabled == "true"',
      "\tif EnablePatchForce {\n\t\treturn true",
    ],
    ['\t"os"\n', ""],
  ),
];

export const KUBERNETES_PROVIDER_PATCHES: readonly SourcePatch[] = [
  ...BACKPORTED_PROVIDER_OPTIONS,
  // Fixes pulumi-kubernetes#4094. Right after a change the status is still the old one, so a deployment continued in
  // the middle of a rolling restart.
  {
    file: "pkg/await/statefulset.go",
    text: "\tif sia.currentGeneration == 0 {",
    instead: `\tobserved, _, _ := unstructured.NestedInt64(statefulset.Object, "status", "observedGeneration")
\tif sia.currentGeneration == 0 || observed < sia.currentGeneration {`,
  },
  // Remove the generator of SDKs for custom resources. The program does not use it, and it would require compiling
  // most of an API server.
  { file: "pkg/provider/provider_parameterize.go" },
  ...replaceTexts(
    "pkg/provider/provider.go",
    ["crdSchemas parameterizedPackageMap", ""],
    ["k.crdSchemas.get(req.SubpackageName, req.SubpackageVersion)", "(*pulumischema.PackageSpec)(nil)"],
  ),
  // Remove support for Helm charts and YAML folders. The program uses neither, and they would require compiling the
  // whole Go SDK for Kubernetes.
  ...removeTexts(
    "pkg/provider/provider_construct.go",
    '\tproviderhelmv4 "github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/provider/helm/v4"\n',
    '\tproviderkustomizev2 "github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/provider/kustomize/v2"\n',
    '\tprovideryamlv2 "github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/provider/yaml/v2"\n',
    '\t"kubernetes:yaml/v2:ConfigFile":     provideryamlv2.NewConfigFileProvider,\n',
    '\t"kubernetes:yaml/v2:ConfigGroup":    provideryamlv2.NewConfigGroupProvider,\n',
    '\t"kubernetes:helm.sh/v4:Chart":       providerhelmv4.NewChartProvider,\n',
    '\t"kubernetes:kustomize/v2:Directory": providerkustomizev2.NewDirectoryProvider,\n',
  ),
];
