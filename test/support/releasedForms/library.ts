/** A project in which the deploy library runs with the fake engine, and with an empty cluster on loopback. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DeployOptions } from "../../../deploy/engine/runOperation.ts";
import { type FakePortForwards, startFakePortForwards } from "../fakes/fakePortForwards.ts";
import { type EngineRun, type EngineScenario, replaceEngine } from "./engine.ts";

export const PROJECT_FILE = "name: kafka-platform\nruntime: nodejs\n";

export interface LibraryProject {
  /** The options for the stack `shop`. */
  readonly options: DeployOptions;
  /** The runs of the engine so far. */
  readonly runs: readonly EngineRun[];
  /** Replaces the engine. A preview's result keeps the engine that made it. */
  readonly useEngine: (scenario: EngineScenario) => void;
  /** Makes the kubeconfig lead to a cluster with this id. */
  readonly selectCluster: (uid: string) => void;
  readonly write: (file: string, text: string) => void;
  readonly close: () => void;
}

export async function openLibraryProject(): Promise<LibraryProject> {
  const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-library-"));
  const api: FakePortForwards = await startFakePortForwards();
  const runs: EngineRun[] = [];
  let restoreEngine: (() => void) | undefined;
  const project: LibraryProject = {
    options: {
      workDir,
      // This PATH has no Pulumi CLI.
      env: { PATH: workDir, PULUMI_BACKEND_URL: `file://${workDir}`, KUBECONFIG: join(workDir, "kubeconfig") },
      program: { address: Promise.resolve(undefined), stop: () => undefined },
    },
    runs,
    useEngine: (scenario) => {
      restoreEngine?.();
      const onRun = (run: EngineRun): void => {
        runs.push(run);
        scenario.onRun?.(run);
      };
      restoreEngine = replaceEngine({ ...scenario, onRun }, () => undefined);
    },
    selectCluster: (uid) => {
      const metadata = { name: "kube-system", uid };
      api.objects["namespaces"] = [{ metadata }];
    },
    write: (file, text) => {
      writeFileSync(join(workDir, file), text);
    },
    close: () => {
      restoreEngine?.();
      api.close();
      rmSync(workDir, { recursive: true });
    },
  };
  project.write("Pulumi.yaml", PROJECT_FILE);
  project.write("Pulumi.shop.yaml", "config:\n  kafka-platform:preset: none\n");
  project.write("kubeconfig", api.access.kubeconfig);
  project.selectCluster("first");
  project.useEngine({});
  return project;
}
