/** Wraps generated paragraphs at the width of the hand-written pages. */
import { wrapLines } from "../../deploy/cli/wrapLines.ts";

export const wrapParagraphs = (text: string): string => wrapLines(text, { isTTY: true, columns: 140 });
