// Releases and the state of an update as the API shows them.
import { defined } from "../../../domain/defined.ts";
import type { Lack } from "./trial.ts";
import type { Release } from "../../../update-format/bundle.ts";
import type { UpdateState } from "./orders.ts";
import { type Language, say } from "../../../words/index.ts";

/** Seconds in a bundle, ms in the API. */
export const releaseView = ({ version, built }: Release) => ({ version, built: built * 1000 });

export function stateView(update: UpdateState, language: Language) {
  const { state, at, version, built } = update;
  const release = version === undefined || built === undefined ? undefined : releaseView({ version, built });
  return { state, at, sentence: sentenceOf(update, language), ...defined({ release }) };
}

function sentenceOf({ state, version = "", lacks = [], refused }: UpdateState, language: Language): string {
  if (state === "refused") return say(language, `detail.update-${refused ?? "no-bundle"}`);
  if (state !== "went-back") return say(language, `update.${state}`, { version });
  return say(language, "update.went-back", {
    version,
    why: lacks.map((lack) => lackOf(lack, language)).join(", "),
  });
}

const lackOf = (lack: Lack, language: Language): string =>
  lack.is === "printer"
    ? say(language, "update.lacks.printer", { name: lack.name })
    : say(language, `update.lacks.${lack.is}`);
