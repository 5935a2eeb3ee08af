// The query for the signed-in person's own account, which several pages of the portal share.
import { apiQuery } from "#shared/queries.ts";

export const meQuery = apiQuery("GET /api/v1/me");
