// A reader of the terminal without scripts, and the HTML of any screen for that reader.
import { writePanelHtml } from "#terminals/panel/html.ts";
import type { PanelViewer } from "#terminals/panel/page.ts";
import { buildPanelPage } from "#terminals/panel/screen-page.ts";
import type { Screen } from "#terminals/screen.ts";
import { wordingOf } from "#terminals/walk-up/walk-up-text.ts";
import { allLanguages } from "#words/index.ts";

export const buildPanelViewer = (language: string): PanelViewer => ({
  ...wordingOf({ language, currency: "EUR" }),
  place: "Hall",
  hasReader: false,
  languages: allLanguages,
});

export const drawPanelHtml = (screen: Screen, language: string): string =>
  writePanelHtml(buildPanelPage(screen, buildPanelViewer(language)), {
    language,
    form: { address: "/panel", token: "token", nameOf: () => "key" },
  });
