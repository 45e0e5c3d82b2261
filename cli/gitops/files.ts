/** Lists the files of `init --gitops`. */
import { relative, sep } from "node:path";
import type { Settings } from "../../components/settings.ts";
import {
  ARGO_CD_FILE,
  assertUsableNames,
  DOCKERFILE,
  deployNamespaceOf,
  fluxFile,
  manifestFolder,
} from "../../deploy/gitops/names.ts";
import { findRepository } from "../init/writeWorkflows.ts";
import { renderDockerfile } from "./dockerfile.ts";
import { renderArgoCdHealth, renderFluxKustomization } from "./health.ts";
import { type NamespaceInput, renderNamespaces, renderRbac } from "./manifests.ts";
import { renderStack } from "./stack.ts";

export interface GitOpsInput {
  readonly stack: string;
  /** The absolute path of the project. */
  readonly folder: string;
  /** The settings with the repair enabled. */
  readonly settings: Settings;
  /** The namespaces that the stack deploys into, but that nobody else creates. */
  readonly namespaces: readonly NamespaceInput[];
}

export interface GitOpsFile {
  readonly file: string;
  readonly text: string;
  /** Whether the text follows from the stack file and the release alone, so that a different file may be outdated. */
  readonly isDerived?: true;
}

export function listGitOpsFiles({ stack, folder, settings, namespaces }: GitOpsInput): GitOpsFile[] {
  assertUsableNames(stack, settings.namespace.name);
  const namespace = deployNamespaceOf(settings.namespace.name);
  const repoDir = relative(findRepository(folder) ?? folder, folder).replaceAll(sep, "/");
  const manifests = manifestFolder(stack);
  const { windows } = settings.maintenance;
  return [
    { file: DOCKERFILE, text: renderDockerfile(), isDerived: true },
    { file: `${manifests}/namespaces.yaml`, text: renderNamespaces([{ name: namespace, labels: {} }, ...namespaces]) },
    { file: `${manifests}/rbac.yaml`, text: renderRbac(stack, settings), isDerived: true },
    { file: `${manifests}/stack.yaml`, text: renderStack({ stack, namespace, repoDir, windows }) },
    { file: ARGO_CD_FILE, text: renderArgoCdHealth(), isDerived: true },
    { file: fluxFile(stack), text: renderFluxKustomization(stack, repoDir) },
  ];
}
