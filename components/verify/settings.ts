/** Settings of the verification. */
import * as z from "zod";
import { section } from "../shared/settings/section.ts";

export const verifySettings = section({
  key: "verify",
  description: "Verification Job after each change",
  schema: z.strictObject({ enabled: z.boolean().meta({ description: "Run the verification Job after each change" }) }),
  defaults: { enabled: true },
});
