/** A process parses a few stack files at most: to compile the schema takes longer than that. A schema is told as it is made, so this comes first. */
import * as z from "zod";

z.config({ jitless: true });
