/**
 * Extracts the requests that `request check` validates. A file is either a request itself, or contains ConfigMaps that
 * hold requests.
 */
import { isScalar, LineCounter, parseAllDocuments } from "yaml";
import { TEAM_REQUEST_DATA_KEY } from "../../components/teams/request/kubernetesObject.ts";

export interface TeamRequestText {
  readonly text: string;
  /** The number of lines in the file before the request's first line. */
  readonly before: number;
}

export function extractTeamRequestTexts(file: string): TeamRequestText[] {
  const whole = [{ text: file, before: 0 }];
  // Most files contain no Kubernetes objects, so this check avoids the cost of parsing a long file.
  if (!/^\s*["']?kind["']?\s*:\s*["']?ConfigMap\b/m.test(file)) return whole;
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(file, { lineCounter, schema: "core", logLevel: "error" });
  if (!Array.isArray(documents) || documents.some(({ errors }) => errors.length > 0)) return whole;
  const texts = documents.flatMap((document): TeamRequestText[] => {
    if (document.get("kind") !== "ConfigMap") return [];
    const node = document.getIn(["data", TEAM_REQUEST_DATA_KEY], true);
    if (!isScalar(node) || typeof node.value !== "string") return [];
    const { line } = lineCounter.linePos(node.range?.[0] ?? 0);
    // A block scalar's text starts on the line after its indicator.
    return [{ text: node.value, before: node.type?.startsWith("BLOCK") ? line : line - 1 }];
  });
  return texts.length === 0 ? whole : texts;
}
