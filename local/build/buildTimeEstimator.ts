/** With fewer compiled packages than this, the estimate would fluctuate too much. */
const MIN_PACKAGES_FOR_ESTIMATE = 100;

/**
 * Estimates the remaining time of all queued Go builds from the rate at which packages have been compiled so far. Go
 * does not report the packages that it finds in its cache, so a machine that has some of them finishes sooner than
 * estimated.
 */
export class BuildTimeEstimator {
  readonly #expected = new Set<string>();
  readonly #done = new Set<string>();
  #compiled = 0;
  #finishedBuildsMs = 0;

  /** Adds the packages of a queued build. A package that several builds share is compiled only once. */
  expect(packages: readonly string[]): void {
    for (const name of packages) this.#expected.add(name);
  }

  /** Records a line of `go build -v`. Lines that are not the name of an expected package are ignored. */
  recordCompiled(line: string): void {
    if (!this.#expected.has(line)) return;
    this.#done.add(line);
    this.#compiled += 1;
  }

  /** Records a finished build, including the packages that it took from Go's cache. */
  recordBuild(packages: readonly string[], milliseconds: number): void {
    for (const name of packages) this.#done.add(name);
    this.#finishedBuildsMs += milliseconds;
  }

  /**
   * Returns a text such as `754 of 2100 Go packages, about 4 min left`.
   * @param runningMs the time that the running build has taken so far
   */
  describe(runningMs: number): string {
    const count = `${this.#done.size} of ${this.#expected.size} Go packages`;
    if (this.#compiled < MIN_PACKAGES_FOR_ESTIMATE) return count;
    const msPerPackage = (this.#finishedBuildsMs + runningMs) / this.#compiled;
    const minutes = Math.round(((this.#expected.size - this.#done.size) * msPerPackage) / 60_000);
    return `${count}, about ${Math.max(1, minutes)} min left`;
  }
}
