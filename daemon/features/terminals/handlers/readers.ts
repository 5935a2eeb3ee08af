// Handlers for reader profiles and for the devices of terminals. Devices are stored in this box's `terminals`
// setting.

import type { ReaderProfile } from "../../../domain/printers/reader-profile.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { refuseFields } from "../../../http/error-responses.ts";
import type { Handlers } from "../../../http/handler.ts";
import { cardFormText } from "../../../words/card-form.ts";
import type { Language } from "../../../words/index.ts";
import {
  addRequestedDevice,
  changeDevice,
  removeReaderProfile,
  setDeviceProfile,
} from "../device-settings.ts";
import { refuseUnknownTerminal, terminalExists } from "../find-terminal.ts";
import { learnForms } from "../reader-learning.ts";
import type { ReaderProfileView, readerRoutes } from "../routes/readers.ts";
import type { TerminalsContext } from "../service.ts";

export const readerHandlers: Handlers<typeof readerRoutes, TerminalsContext> = {
  "GET /api/v1/discovery/devices": async (context) => ({
    devices: (await context.terminals.unused()).map(({ could, ...device }) => ({
      ...device,
      ...(could ? { could: [...could] } : {}),
    })),
  }),

  "GET /api/v1/reader-profiles": ({ accounting }, { language }) => ({
    profiles: Object.values(accounting.query({ name: "reader-profiles" })).map((profile) =>
      toReaderProfileView(profile, language),
    ),
  }),

  "PUT /api/v1/reader-profiles/{profile}": async (
    { accounting, terminals },
    { params, body: { form }, by, language },
  ) => {
    const problem = terminals.formProblem(form);
    if (problem !== undefined) return refuseFields([{ field: "form", detail: problem }]);
    const outcome = await accounting.execute({
      name: "set-reader-profile",
      by,
      profile: params.profile,
      form,
    });
    return isRefusal(outcome) ? outcome : toReaderProfileView({ name: params.profile, form }, language);
  },

  "DELETE /api/v1/reader-profiles/{profile}": (context, { params: { profile }, by }) =>
    removeReaderProfile(context, profile, by),

  "POST /api/v1/terminals/{terminal}/forms": async (
    context,
    { params: { terminal }, body, signal, language },
  ) => {
    if (!terminalExists(context, terminal)) return refuseUnknownTerminal(terminal);
    return learnForms(context, terminal, { number: body.number, signal, language });
  },

  "POST /api/v1/terminals/{terminal}/devices": (context, { params, body, by, language }) =>
    addRequestedDevice(context, { ...params, by: by.name, language }, body),

  "PATCH /api/v1/terminals/{terminal}/devices/{device}": (
    context,
    { params, body: { profile }, by, language },
  ) => setDeviceProfile(context, { ...params, by: by.name, language }, profile),

  "DELETE /api/v1/terminals/{terminal}/devices/{device}": (context, { params, by, language }) =>
    changeDevice(context, { ...params, by: by.name, language }, () => []),
};

const toReaderProfileView = ({ name, form }: ReaderProfile, language: Language): ReaderProfileView => ({
  name,
  form: { ...form },
  sentence: cardFormText(language, form),
});
