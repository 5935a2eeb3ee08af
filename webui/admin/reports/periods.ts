// The periods that reports offer. The school year and its first term begin on 1 September.
export interface DayRange {
  readonly from: string;
  readonly to: string;
}

type PresetName = "month" | "term-1" | "term-2" | "term-3" | "school-year" | "calendar-year";

/** Lists the periods that have begun. One that is not over ends today. */
export function listPeriodPresets(today: string): readonly (DayRange & { readonly name: PresetName })[] {
  const year = Number(today.slice(0, 4));
  const first = today.slice(5) < "09-01" ? year - 1 : year;
  const presets = [
    { name: "month", from: `${today.slice(0, 7)}-01`, to: today },
    { name: "term-1", from: `${first}-09-01`, to: `${first}-12-31` },
    { name: "term-2", from: `${first + 1}-01-01`, to: `${first + 1}-03-31` },
    { name: "term-3", from: `${first + 1}-04-01`, to: today },
    { name: "school-year", from: `${first}-09-01`, to: today },
    { name: "calendar-year", from: `${year}-01-01`, to: today },
  ] as const;
  return presets
    .filter(({ from }) => from <= today)
    .map((preset) => ({ ...preset, to: preset.to < today ? preset.to : today }));
}
