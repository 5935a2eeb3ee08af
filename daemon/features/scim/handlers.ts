// The API handlers for the token of a SCIM source, and for what it has received.
import { isRefusal } from "#domain/refusal.ts";
import { toTrialPerson } from "#features/directories/index.ts";
import type { Handlers } from "#http/handler.ts";
import type { routes } from "./routes.ts";
import { createScimToken, samplePushed } from "./scim-setup.ts";
import type { ScimContext } from "./service.ts";

export const handlers: Handlers<typeof routes, ScimContext> = {
  "POST /api/v1/sources/{source}/token": (context, { params, by }) =>
    createScimToken(context, params.source, by),

  "DELETE /api/v1/sources/{source}/token": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "set-scim-token", by, source: params.source }),

  "POST /api/v1/sources/{source}/sample": async (context, { params, body, language }) => {
    const sample = await samplePushed(context, params.source, body.scim);
    if (isRefusal(sample)) return sample;
    const people = sample.people.map((each) => toTrialPerson(language, each));
    return { people, attributes: [...sample.attributes], unused: [...sample.unused] };
  },
};
