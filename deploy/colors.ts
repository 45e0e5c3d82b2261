/** Colours for terminal output. Text must remain fully understandable without them. */
import { styleText } from "node:util";

type Style = (text: string) => string;

export interface Colors {
  /** For deletions and errors. */
  readonly danger: Style;
  /** For restarts and warnings. */
  readonly warning: Style;
  readonly success: Style;
  readonly heading: Style;
  /** For details that the reader can skip. */
  readonly faint: Style;
}

const plain: Style = (text) => text;

export const NO_COLORS: Colors = { danger: plain, warning: plain, success: plain, heading: plain, faint: plain };

/** Returns colours that apply only if the stream is a terminal. Node honours `NO_COLOR` and `FORCE_COLOR`. */
export function colorsFor(stream: NodeJS.WriteStream): Colors {
  const style =
    (format: Parameters<typeof styleText>[0]): Style =>
    (text) =>
      styleText(format, text, { stream });
  return {
    danger: style("red"),
    warning: style("yellow"),
    success: style("green"),
    heading: style("bold"),
    faint: style("dim"),
  };
}
