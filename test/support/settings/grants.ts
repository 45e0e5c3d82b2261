/** An empty grant, which tests extend with their own fields. */
import { EMPTY_ROLE_GRANT, type RoleGrant } from "../../../kafka/access/roles.ts";

export const NO_GRANT: RoleGrant = { role: "producer", ...EMPTY_ROLE_GRANT };
