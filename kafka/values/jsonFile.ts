import { getErrorMessage } from "./messageText.ts";

/** @throws Error that starts with the file's name, if the text is not JSON */
export function parseJsonFile(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Error(`${file}: expected JSON: ${getErrorMessage(error)}`, { cause: error });
  }
}
