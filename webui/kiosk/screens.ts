// Types of the terminal's screens and their parts.
import type { KioskScreen, KioskTouch, KioskView } from "#features/terminals/routes/kiosk.ts";

export type { KioskScreen, KioskTouch, KioskView };
export type ScreenOf<S extends KioskScreen["state"]> = Extract<KioskScreen, { readonly state: S }>;
export type ListRow = ScreenOf<"list">["rows"][number];
export type Order = NonNullable<ScreenOf<"list">["order"]>;
export type Remedy = NonNullable<ScreenOf<"job">["ways"]>[number];
export type SessionState = Exclude<
  Extract<KioskScreen, { readonly person: string }>,
  ScreenOf<"copying" | "receipt" | "copy-question">
>;
export type EndedJob = ScreenOf<"result">["ended"][number];
export type Problem = ScreenOf<"message">["problem"];

/**
 * The screen states before a user is signed in. They share one layout, so that the on-screen keypad does not
 * move while the user is typing.
 */
export type SignInState = ScreenOf<"idle" | "identify" | "code" | "checking" | "pin" | "message">;
const signInStates: ReadonlySet<KioskScreen["state"]> = new Set([
  "idle",
  "identify",
  "code",
  "checking",
  "pin",
  "message",
]);
/** Says whether a screen is one of the sign-in states. */
export const isSignInState = (screen: KioskScreen): screen is SignInState => signInStates.has(screen.state);

/** What a visitor gets back in coins. Copies are booked only at the end, so the credit does not show them yet. */
export const changeOf = ({
  slot,
  coins,
  credit,
  copied,
}: Pick<SessionState, "slot" | "coins" | "credit" | "copied">): number =>
  slot ? Math.min(coins?.amount ?? 0, credit ?? 0, copied?.left ?? Number.POSITIVE_INFINITY) : 0;

/** Says whether the list gives way to the open copier. */
export const showsCopier = (screen: KioskScreen): boolean =>
  screen.state === "list" && screen.forCopies === true;

/**
 * Returns a string that identifies the screen's layout. It changes when the layout changes, but not when only
 * the displayed data does. The kiosk uses it to ignore touches that were meant for the previous layout.
 */
export const stageOf = (screen: KioskScreen): string => {
  if (screen.state === "pages") return `pages ${screen.from}`;
  if (screen.state === "payer") return `payer ${screen.page}`;
  if (screen.state === "choices") return `choices ${screen.option} ${screen.page}`;
  if (screen.state === "question") return `question ${screen.job} ${screen.text} ${!screen.choices}`;
  if (screen.state === "price-changed") return `price-changed ${screen.job}`;
  if (screen.state === "releasing" && screen.preparing) return "preparing";
  if (showsCopier(screen)) return "copier";
  if (screen.state === "told") return `told ${screen.place}`;
  return signInStates.has(screen.state) ? "door" : screen.state;
};
