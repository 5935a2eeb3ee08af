// The feature level is the version of the shared data. A box works on data of its own release's level and of the
// previous one's, and raises older data when it opens it.
import { keys, type Meta } from "./storage/keys.ts";

/** Each release raises this by one, and deletes every `isNew` and what else waited for {@link isEveryBoxUpdated}. */
export const ownFeatureLevel = 7;

/** The only release beside which this one works. */
export const previousRelease = { version: "0.6.0", level: 6 } as const;

/** Returns the level of the data. An empty store begins at this release's, and the first release wrote none. */
export const featureLevelOf = (meta: Pick<Meta, "level"> | undefined): number =>
  meta ? (meta.level ?? 1) : ownFeatureLevel;

/** Says whether data has yet to be raised to the previous release's level, before anything is decided on it. */
export const isOlderData = (meta: Pick<Meta, "level"> | undefined): boolean =>
  featureLevelOf(meta) < previousRelease.level;

/**
 * The one switch. Whatever this release adds to the shared data, and a box of the previous release would not
 * understand or maintain, is written only once this is true.
 */
export const isEveryBoxUpdated = (state: { get(key: typeof keys.meta): Meta | undefined }): boolean =>
  featureLevelOf(state.get(keys.meta)) >= ownFeatureLevel;
