/** Exits explicitly, so that an open socket cannot keep a Job's pod running. */
export async function flushAndExit(code: number): Promise<never> {
  // A pipe takes a long document in pieces, so exiting before the streams are flushed would truncate it.
  for (const stream of [process.stdout, process.stderr]) {
    await new Promise<void>((resolve) => {
      stream.write("", () => {
        resolve();
      });
    });
  }
  process.exit(code);
}
