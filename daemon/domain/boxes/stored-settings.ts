// The settings as the replicated state holds them. What a setting means is known only to `config/`.
import type { Signed } from "../access/actor.ts";
import type { BoxId } from "../ids.ts";

/** The site's settings, those of a box, or the copy of what a box's --config file sets. */
export type SettingsLayer = "site" | BoxId | `${BoxId}/file`;

export const fileLayerOf = (box: BoxId): SettingsLayer => `${box}/file`;

export interface StoredSetting extends Signed {
  /** As a settings file would have it, without any secret. Absent for a setting that was reset. */
  readonly value?: unknown;
  /** The whole value is encrypted, in a record that only voters have. */
  readonly isSealed?: true;
  /** That record was lost with the voters. */
  readonly isLost?: true;
  readonly revision: number;
  /** ms since 1970, or 0 if unknown. */
  readonly at: number;
  /** The box at which somebody made the change. */
  readonly via?: BoxId;
  /** In the copy of a file: its name and the line. */
  readonly where?: string;
  /** The site took the value from this box's file, and follows that file while the box works alone. */
  readonly fileOf?: BoxId;
  /** Marks an override: one box's value of a site setting, which wins at that box until somebody chooses. */
  readonly isOverride?: true;
}

export interface StoredSettings {
  readonly entries: Readonly<Record<string, StoredSetting>>;
}

export interface SettingsHead {
  /** Grows with every change that somebody makes, at any box. */
  readonly revision: number;
  /** The values that the boxes had before they shared their settings have been compared. */
  readonly isCompared?: true;
  /** By setting, the revision at which somebody last chose one value for all boxes. Older overrides have ended. */
  readonly chosenAt?: Readonly<Record<string, number>>;
}

/** What a box says about the settings that it runs with. */
export interface SettingsReport {
  /** The revision at the box's last start. */
  readonly startedWith: number;
  /** The changed settings that take effect only when the box restarts. */
  readonly waiting: readonly string[];
  /** The settings that it could not take. It keeps their former values. */
  readonly refused: readonly string[];
  /** The currency that its own file named, and when the site's replaced it. */
  readonly replacedCurrency?: { readonly own: string; readonly at: number };
  /** It will restart by itself when its turn comes. */
  readonly isRestartDue: boolean;
}
