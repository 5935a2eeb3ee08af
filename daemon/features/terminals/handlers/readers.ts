// Reader profiles, and the devices of terminals: lines of this box's settings.
import { typedValue } from "../../../../config/index.ts";
import { defined } from "../../../domain/defined.ts";
import { deviceNames } from "../../../domain/device-name.ts";
import type { TerminalName } from "../../../domain/ids.ts";
import type { CardForm, ReaderProfile } from "../../../domain/reader-profile.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { cardFormText } from "../../../words/card-form.ts";
import { type Language, say } from "../../../words/index.ts";
import type { ReaderProfileView, readerRoutes } from "../routes/readers.ts";
import type { Handlers } from "../../../http/handler.ts";
import { refuseFields } from "../../../http/problems.ts";
import { changeSettings } from "../../../http/change-settings.ts";
import type { TerminalsContext } from "../service.ts";

/** Time for a known card to be found and shown twice. */
const showMs = 60_000;
/** Readers repeat a card that lies on them; one that is shown again comes later. */
const againMs = 700;

export const readerHandlers: Handlers<typeof readerRoutes, TerminalsContext> = {
  "GET /api/v1/discovery/devices": async (deps) => ({
    devices: (await deps.terminals.unused()).map(({ could, ...device }) => ({
      ...device,
      ...(could ? { could: [...could] } : {}),
    })),
  }),

  "GET /api/v1/reader-profiles": ({ accounting }, { language }) => ({
    profiles: Object.values(accounting.ask({ name: "reader-profiles" })).map((profile) =>
      viewed(profile, language),
    ),
  }),

  "PUT /api/v1/reader-profiles/{profile}": async (
    { accounting, terminals },
    { params, body: { form }, by, language },
  ) => {
    const problem = terminals.formProblem(form);
    if (problem !== undefined) return refuseFields([{ field: "form", detail: problem }]);
    const outcome = await accounting.propose({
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
    const outcome = await deps.accounting.propose({ name: "set-reader-profile", by, profile });
    return isRefusal(outcome) ? outcome : { done: true };
  },

  "POST /api/v1/terminals/{terminal}/forms": async (
    deps,
    { params: { terminal }, body, signal, language },
  ) => {
    if (!isKnown(deps, terminal)) return noTerminal(terminal);
    const texts = await readTwice(deps, terminal, AbortSignal.any([signal, deps.clock.timeout(showMs)]));
    const [first, second] = texts;
    const told = (key: Parameters<typeof say>[1] & `reader.${string}`, forms: readonly CardForm[] = []) => ({
      read: texts.length,
      forms: forms.map((form) => ({ form, sentence: cardFormText(language, form) })),
      sentence: say(language, key),
    });
    if (first === undefined) return told("reader.silent");
    if (second === undefined) return told("reader.once");
    if (first !== second) return told("reader.differs");
    const forms = deps.terminals.formsOf(first, meant(deps, body.number));
    return told(
      forms.length === 0 ? "reader.no-form" : forms.length === 1 ? "reader.learnt" : "reader.learnt.several",
      forms,
    );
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
    if (profile !== null && !Object.hasOwn(deps.accounting.ask({ name: "reader-profiles" }), profile))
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

/** A card is known by the number that was typed, else by belonging to a user. */
function meant(
  { accounting, secrets }: TerminalsContext,
  typed: string | undefined,
): (number: string) => boolean {
  if (typed === undefined)
    return (number) =>
      accounting.ask({ name: "user-by-card", indexes: secrets.cardIndexes(number) }) !== undefined;
  const index = secrets.cardIndex(typed);
  return (number) => secrets.cardIndex(number) === index;
}

async function readTwice(
  { terminals, clock }: TerminalsContext,
  terminal: TerminalName,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const first = await terminals.nextText(terminal, signal);
  if (first === undefined) return [];
  const at = clock.monotonic();
  for (;;) {
    const second = await terminals.nextText(terminal, signal);
    if (second === undefined) return [first];
    if (second !== first || clock.monotonic() - at >= againMs) return [first, second];
  }
}

/** A terminal and its devices as the settings have them, written by a person. */
interface TerminalSetting {
  readonly name: string;
  readonly printers?: readonly string[];
  readonly devices?: readonly DeviceSetting[];
}

interface DeviceSetting {
  readonly driver: string;
  readonly profile?: string;
}

function settingsOf({ settings }: TerminalsContext): readonly TerminalSetting[] {
  const { text = "[]" } = settings.list().find(({ name }) => name === "terminals") ?? {};
  const written = typedValue("terminals", text);
  return Array.isArray(written) ? written : [];
}

interface DeviceChange {
  readonly terminal: TerminalName;
  readonly by: string;
  readonly language: Language;
}

/** Lets a terminal use a device that is plugged in. */
export const giveDevice = (
  deps: TerminalsContext,
  asked: DeviceChange,
  device: DeviceSetting,
): Promise<{ readonly done: true } | Refusal> =>
  changeDevices(deps, asked, (devices) => [...devices, device]);

async function changeDevices(
  deps: TerminalsContext,
  { terminal: name, by, language }: DeviceChange,
  change: (devices: readonly DeviceSetting[]) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> {
  const terminal = deps.accounting.ask({ name: "terminal", terminal: name });
  if (!terminal) return noTerminal(name);
  const places = settingsOf(deps);
  const own = places.find((place) => place.name === name) ?? { name, printers: terminal.printers };
  // The settings name its printers, too: as they are now, or a change of its devices would bring former ones back.
  const changed = { ...own, printers: terminal.printers, devices: change(own.devices ?? []) };
  const value = JSON.stringify([...places.filter((place) => place !== own), changed]);
  return (await changeSettings(deps, { values: { terminals: value }, by }, language)) ?? { done: true };
}

function changeDevice(
  deps: TerminalsContext,
  asked: DeviceChange & { readonly device: string },
  change: (device: DeviceSetting) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> | Refusal {
  const devices = settingsOf(deps).find(({ name }) => name === asked.terminal)?.devices ?? [];
  const at = deviceNames(devices).indexOf(asked.device);
  if (at === -1) return refuse("no-such-thing", { kind: "device", name: asked.device });
  return changeDevices(deps, asked, (before) =>
    before.flatMap((device, place) => (place === at ? change(device) : [device])),
  );
}

const isKnown = ({ accounting }: TerminalsContext, terminal: TerminalName): boolean =>
  accounting.ask({ name: "terminal", terminal }) !== undefined;
const noTerminal = (terminal: TerminalName): Refusal =>
  refuse("no-such-thing", { kind: "terminal", name: terminal });
