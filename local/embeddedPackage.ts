/**
 * Loads the code that builds the embedded cluster. In a checkout it is next to this file, and otherwise it is in a
 * separate package.
 */
import type * as embedded from "./embedded.ts";
import { LocalSetupError } from "./errors.ts";

/** The name of the separate package. It has the same version as this package. */
const PACKAGE_NAME = "kafka-platform-embedded";

export type EmbeddedModule = typeof embedded;

const isModuleNotFound = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND";

/** @throws LocalSetupError if the package is from an earlier commit, which exported other names */
export function assertCompatibleEmbeddedModule(module: object): EmbeddedModule {
  if ("addHosts" in module) return module as EmbeddedModule;
  throw new LocalSetupError(
    `The installed ${PACKAGE_NAME} is older than kafka-platform. Install both archives from the same release; see docs/package.md.`,
  );
}

/** @throws LocalSetupError if the package is not installed, or is too old */
export async function loadEmbeddedModule(): Promise<EmbeddedModule> {
  for (const load of [() => import("./embedded.ts"), () => import(PACKAGE_NAME) as Promise<EmbeddedModule>]) {
    try {
      return assertCompatibleEmbeddedModule(await load());
    } catch (error) {
      if (!isModuleNotFound(error)) throw error;
    }
  }
  // The caller may need either a cluster or an engine, so the message lists the alternatives for both.
  throw new LocalSetupError(
    [
      `A required program is missing. To build it from source, install the package ${PACKAGE_NAME}. Or provide it yourself:`,
      "- Kubernetes: install kind, k3d or minikube and start a container engine, or pass --kubeconfig",
      "- Pulumi: put the CLI and its plugins on PATH",
    ].join("\n"),
  );
}
