/** Measures how long the user has waited for this command, from the start of the process. */

let answeringMs = 0;

/** Waits for the user's answer, and leaves that time out of {@link commandSeconds}. */
export async function pauseCommandTime<T>(answer: Promise<T>): Promise<T> {
  const askedAt = performance.now();
  try {
    return await answer;
  } finally {
    answeringMs += performance.now() - askedAt;
  }
}

export const commandSeconds = (): number => (performance.now() - answeringMs) / 1_000;
