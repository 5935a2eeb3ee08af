// The query about the state of mail.
import { apiQuery } from "#shared/queries.ts";

export const mailQuery = apiQuery("GET /api/v1/mail", { refetchInterval: 10_000 });
