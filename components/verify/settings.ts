/** The `verify` section of the stack file. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";

export const verifySettings = defineSettingsSection({
  key: "verify",
  description: "Verification Job after each change",
  schema: z.strictObject({ enabled: z.boolean().meta({ description: "Run the verification Job after each change" }) }),
  defaults: { enabled: true },
});
