// What the handlers of the settings need in addition to `Core`.
import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { Printing } from "#printing/start.ts";
import type { LocaleService } from "./locale.ts";

export interface SettingsService extends Pick<NetworkService, "addresses">, Pick<Printing, "shrink"> {
  readonly locale: LocaleService;
  /** Restarts the box a moment later, so that the response can still be sent. */
  readonly restart: () => void;
}

export type SettingsContext = Core & SettingsService;
