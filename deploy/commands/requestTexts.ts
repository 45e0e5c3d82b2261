/** The texts that a file has for `request check`: its own, or those of the ConfigMaps in it, as a team applies them. */
import { isScalar, LineCounter, parseAllDocuments } from "yaml";
import { REQUEST_KEY } from "../../components/teams/request/kubernetesObject.ts";

export interface RequestText {
  readonly text: string;
  /** Lines of the file before its first one. */
  readonly before: number;
}

export function requestTexts(file: string): RequestText[] {
  const whole = [{ text: file, before: 0 }];
  // Most files are no objects, and a long one takes its time.
  if (!/^\s*["']?kind["']?\s*:\s*["']?ConfigMap\b/m.test(file)) return whole;
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(file, { lineCounter, schema: "core", logLevel: "error" });
  if (!Array.isArray(documents) || documents.some(({ errors }) => errors.length > 0)) return whole;
  const texts = documents.flatMap((document): RequestText[] => {
    if (document.get("kind") !== "ConfigMap") return [];
    const node = document.getIn(["data", REQUEST_KEY], true);
    if (!isScalar(node) || typeof node.value !== "string") return [];
    const { line } = lineCounter.linePos(node.range?.[0] ?? 0);
    // The text of a block begins below its sign.
    return [{ text: node.value, before: node.type?.startsWith("BLOCK") ? line : line - 1 }];
  });
  return texts.length === 0 ? whole : texts;
}
