/**
 * Prints the output of an agent command. Text goes to stdout, unless `--json` is set. Then stdout gets one JSON
 * document and the text goes to stderr.
 */

export interface Reporter {
  /** Prints something that the command found or did. */
  readonly line: (text: string) => void;
  /** Prints a progress message, which is not part of the result. */
  readonly progress: (text: string) => void;
  /** Prints the machine-readable result, but only if `--json` is set. */
  readonly document: (value: unknown) => void;
  /** Prints an error and keeps it for the termination message of a failed run. */
  readonly error: (text: string) => void;
  readonly terminationMessage: readonly string[];
}

export function createReporter(
  json: boolean,
  streams: OutputStreams = { out: process.stdout, err: process.stderr },
): Reporter {
  const terminationMessage: string[] = [];
  const print = (text: string) => {
    (json ? streams.err : streams.out).write(`${text}\n`);
  };
  return {
    line: print,
    progress: print,
    error: (text) => {
      terminationMessage.push(text);
      if (streams.failures) streams.failures.write(`${text}\n`);
      else print(text);
    },
    document: (value) => {
      if (json) streams.out.write(`${JSON.stringify(value, null, 2)}\n`);
    },
    terminationMessage,
  };
}

/** The streams that text is written to. They default to stdout and stderr. */
export interface OutputStreams {
  readonly out: { write(text: string): unknown };
  readonly err: { write(text: string): unknown };
  /** Where errors go in a log that has levels. By default they are printed like other text. */
  readonly failures?: { write(text: string): unknown };
}
