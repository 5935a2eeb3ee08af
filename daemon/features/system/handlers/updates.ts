// Updates of an appliance: shown, and taken from a file.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Lack } from "../updates/trial.ts";
import type { Release } from "../updates/bundle.ts";
import type { UpdateState } from "../updates/orders.ts";
import { type Language, say } from "../../../words/index.ts";
import type { updateRoutes } from "../routes/updates.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";

export const updateHandlers: Handlers<typeof updateRoutes, SystemContext> = {
  "GET /api/v1/update": async ({ updates }, { language }) => {
    const [running, last] = await Promise.all([updates.running(), updates.state()]);
    return defined({ running: running && releaseView(running), last: last && stateView(last, language) });
  },

  "POST /api/v1/update": async ({ updates, log }, { document, by }) => {
    const taken = await updates.take(document);
    if (isRefusal(taken))
      log.warn("an update was refused", { by: by.name, why: taken.with?.["detail"] ?? taken.refused });
    else log.info("an update is installed", { by: by.name, version: taken.version });
    return isRefusal(taken) ? taken : releaseView(taken);
  },
};

/** Seconds in a bundle, ms in the API. */
const releaseView = ({ version, built }: Release) => ({ version, built: built * 1000 });

function stateView(update: UpdateState, language: Language) {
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
