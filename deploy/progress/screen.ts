/** Writes permanent lines, and on a terminal also a live area below them that is redrawn in place. */
import { locateManualPages } from "../../kafka/values/manualPaths.ts";
import { wrapProse } from "./wrapLines.ts";

export type ProgressStream = Pick<NodeJS.WriteStream, "isTTY" | "columns" | "write"> & { readonly rows?: number };

export interface Screen {
  readonly isTerminal: boolean;
  /** Prints text that stays. It removes the live area until the next `show`. */
  readonly print: (text: string) => void;
  /** Replaces the live area. The lines must not contain colours, because they are cut to the terminal's width. */
  readonly show: (lines: readonly string[]) => void;
}

const ERASE_DOWN = "\r\u001b[J";
/** A terminal that nobody has sized, as in some containers, reports 0 columns and 0 rows. */
const DEFAULT_SIZE = { columns: 80, rows: 24 };

export function createScreen(stream: ProgressStream, env: NodeJS.ProcessEnv = process.env): Screen {
  // Some CI systems attach a terminal, but keep every redraw in their log.
  const isTerminal = stream.isTTY && env["TERM"] !== "dumb" && ["", "false", "0"].includes(env["CI"] ?? "");
  let shown = "";
  return {
    isTerminal,
    print: (text) => {
      stream.write(`${shown === "" ? "" : ERASE_DOWN}${wrapProse(locateManualPages(text), stream)}\n`);
      shown = "";
    },
    show: (lines) => {
      if (!isTerminal) return;
      const width = (stream.columns || DEFAULT_SIZE.columns) - 1;
      const visible = lines
        .slice(0, Math.max(1, (stream.rows || DEFAULT_SIZE.rows) - 2))
        .map((line) => (line.length > width ? `${line.slice(0, width - 1)}…` : line));
      // The cursor returns to an empty line above the area. Whatever else is written there, such as "^C" or another
      // module's message, therefore stays intact, and the next redraw starts below it.
      const area = visible.length === 0 ? "" : `\n${visible.join("\n")}\r\u001b[${visible.length}A`;
      if (area !== shown) stream.write(ERASE_DOWN + area);
      shown = area;
    },
  };
}
