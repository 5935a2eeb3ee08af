// Describes what a change of the kind of place changes, and gives pages the presets of each kind.
import {
  isWalkIn,
  optionalTabs,
  type PlaceKind,
  placePresets,
  type TabTopic,
} from "#domain/boxes/place-kind.ts";
import { formatCalendarDay } from "./calendar.ts";
import { type Language, say } from "./say.ts";

export { firstStepsOf } from "#domain/boxes/first-steps.ts";
export {
  isWalkIn,
  type OptionalTab,
  optionalTabs,
  type PlaceKind,
  placeKinds,
  placePresets,
  type TabTopic,
} from "#domain/boxes/place-kind.ts";

/** Says what another kind changes, and which of its usual settings it leaves to the administrator. */
export function describeKindChange(
  language: Language,
  before: { readonly kind: PlaceKind; readonly tabs?: readonly TabTopic[] },
  kind: PlaceKind,
): string[] {
  const old = placePresets[before.kind];
  const { tabs, calendar, payers } = placePresets[kind];
  const nameTabs = (topics: readonly TabTopic[], except: readonly TabTopic[]): string =>
    topics
      .filter((topic) => !except.includes(topic) && !before.tabs?.includes(topic))
      .map((topic) => say(language, `place.tab.${topic}`))
      .join(", ");
  const added = nameTabs(tabs, old.tabs);
  const hidden = nameTabs(before.tabs ? old.tabs : optionalTabs, tabs);
  const habits = [
    calendar.yearStarts !== old.calendar.yearStarts &&
      say(language, "place.year", { day: formatCalendarDay(language, calendar.yearStarts) }),
    payers.staff !== old.payers.staff &&
      say(language, "place.staff", { pays: say(language, `place.pays.${payers.staff}`) }),
    isWalkIn(kind) !== isWalkIn(before.kind) &&
      say(language, "place.visitors", {
        may: say(language, isWalkIn(kind) ? "place.visitors.yes" : "place.visitors.no"),
      }),
  ]
    .filter(Boolean)
    .join(" ");
  return [
    say(language, "place.words", { people: say(language, `place.people.${kind}`) }),
    added && say(language, "place.change.added", { tabs: added }),
    hidden && say(language, "place.change.hidden", { tabs: hidden }),
    say(language, "place.change.kept"),
    habits && say(language, "place.change.habits", { habits }),
  ].filter(Boolean);
}
