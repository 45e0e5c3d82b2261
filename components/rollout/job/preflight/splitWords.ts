/** This function has its own file, because imageContents.ts loads the Kafka client, which `check` does not need. */

/** Splits a command, a script or an error message, so that a path is never mistaken for a part of a longer path. */
export const splitWords = (text: string): string[] => text.split(/[\s"'`‘’\\=:,]+/);
