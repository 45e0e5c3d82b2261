/**
 * Estimates the remaining build time from the number of packages that Go has compiled so far and the time that took.
 */

/**
 * The number of packages that each build compiles, if the cache is empty and the builds run in this order. Later builds
 * reuse the packages of earlier builds. The numbers come from `go list -deps`, so a machine that has already compiled
 * some packages finishes sooner than estimated.
 */
const STAGES: readonly Readonly<Record<string, number>>[] = [
  { kubernetes: 2474, coredns: 77, "local-path-provisioner": 6 },
  { "cert-manager": 116 },
  { pulumi: 636, "pulumi-language-nodejs": 13, "pulumi-resource-kubernetes": 256 },
];

/** With fewer compiled packages than this, the estimate would fluctuate too much. */
const MIN_PACKAGES_FOR_ESTIMATE = 100;

export class BuildTimeEstimator {
  #packages = 0;
  #milliseconds = 0;

  /** Records a finished build. */
  recordBuild(packages: number, milliseconds: number): void {
    this.#packages += packages;
    this.#milliseconds += milliseconds;
  }

  /**
   * Returns the suffix for a progress line, such as `, some 9 min left`, or an empty string if there is no estimate
   * yet.
   * @param name the running build, whose package count and elapsed time are the other arguments
   */
  formatTimeLeft(name: string, packages: number, milliseconds: number): string {
    const stage = STAGES.find((candidate) => name in candidate);
    const [totalPackages, totalMs] = [this.#packages + packages, this.#milliseconds + milliseconds];
    if (stage === undefined || totalPackages < MIN_PACKAGES_FOR_ESTIMATE) return "";
    const names = Object.keys(stage);
    const later = names.slice(names.indexOf(name) + 1).reduce((sum, laterName) => sum + (stage[laterName] ?? 0), 0);
    const missing = Math.max(0, (stage[name] ?? 0) - packages) + later;
    return `, some ${Math.max(1, Math.round((missing * totalMs) / totalPackages / 60_000))} min left`;
  }
}
