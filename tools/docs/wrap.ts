/** Wraps generated paragraphs at the width of the hand-written pages. */
import { wrap } from "../../components/shared/settings/problem.ts";

const WIDTH = 140;

export const wrapParagraphs = (text: string): string =>
  text
    .split("\n")
    .map((line) => wrap("", line, 0, WIDTH))
    .join("\n");
