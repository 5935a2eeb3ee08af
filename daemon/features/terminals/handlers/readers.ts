// Reader profiles, and the devices of terminals: lines of this box's settings.
import { learnForms } from "../reader-learning.ts";
import { defined } from "../../../domain/defined.ts";
import type { ReaderProfile } from "../../../domain/reader-profile.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { cardFormText } from "../../../words/card-form.ts";
import type { Language } from "../../../words/index.ts";
import type { ReaderProfileView, readerRoutes } from "../routes/readers.ts";
import type { Handlers } from "../../../http/handler.ts";
import { refuseFields } from "../../../http/problems.ts";
import type { TerminalsContext } from "../service.ts";
import { isKnown, noTerminal } from "../find-terminal.ts";
import { changeDevice, giveDevice, settingsOf } from "../device-settings.ts";

export const readerHandlers: Handlers<typeof readerRoutes, TerminalsContext> = {
  "GET /api/v1/discovery/devices": async (deps) => ({
    devices: (await deps.terminals.unused()).map(({ could, ...device }) => ({
      ...device,
      ...(could ? { could: [...could] } : {}),
    })),
  }),

  "GET /api/v1/reader-profiles": ({ accounting }, { language }) => ({
    profiles: Object.values(accounting.query({ name: "reader-profiles" })).map((profile) =>
      viewed(profile, language),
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
    return isRefusal(outcome) ? outcome : viewed({ name: params.profile, form }, language);
  },

  "DELETE /api/v1/reader-profiles/{profile}": async (deps, { params: { profile }, by }) => {
    const used = settingsOf(deps).find(({ devices = [] }) =>
      devices.some((device) => device.profile === profile),
    );
    if (used) return refuse("still-in-use", { kind: "terminal", name: used.name });
    const outcome = await deps.accounting.execute({ name: "set-reader-profile", by, profile });
    return isRefusal(outcome) ? outcome : { done: true };
  },

  "POST /api/v1/terminals/{terminal}/forms": async (
    deps,
    { params: { terminal }, body, signal, language },
  ) => {
    if (!isKnown(deps, terminal)) return noTerminal(terminal);
    return learnForms(deps, terminal, { number: body.number, signal, language });
  },

  "POST /api/v1/terminals/{terminal}/devices": (deps, { params, body, by, language }) => {
    const driver = body.driver ?? (body.address === undefined ? undefined : "network-line");
    if (driver === undefined) return refuse("bad-input", { field: "driver" });
    // Any other driver's port is a path, which the box would open.
    if (body.port !== undefined && driver !== "pcsc") return refuse("bad-input", { field: "port" });
    return giveDevice(deps, { ...params, by: by.name, language }, { ...defined(body), driver });
  },

  "PATCH /api/v1/terminals/{terminal}/devices/{device}": (
    deps,
    { params, body: { profile }, by, language },
  ) => {
    if (profile !== null && !Object.hasOwn(deps.accounting.query({ name: "reader-profiles" }), profile))
      return refuse("no-such-thing", { kind: "reader-profile", name: profile });
    return changeDevice(deps, { ...params, by: by.name, language }, ({ profile: _before, ...device }) => [
      profile === null ? device : { ...device, profile },
    ]);
  },

  "DELETE /api/v1/terminals/{terminal}/devices/{device}": (deps, { params, by, language }) =>
    changeDevice(deps, { ...params, by: by.name, language }, () => []),
};

const viewed = ({ name, form }: ReaderProfile, language: Language): ReaderProfileView => ({
  name,
  form: { ...form },
  sentence: cardFormText(language, form),
});
