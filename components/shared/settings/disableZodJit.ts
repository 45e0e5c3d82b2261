/**
 * Turns off Zod's schema compilation, which takes longer than parsing the few stack files that a process reads. Import
 * this file first, because Zod reads the option when a schema is created.
 */
import * as z from "zod";

z.config({ jitless: true });
