// Checks a patron's PIN at the library system, and against the remembered one while that system is down.
import type { Config } from "#config/index.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { patronOf, refuseIfBlocked } from "#domain/people/patron.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { hourMs } from "#domain/time-units.ts";
import type { PatronPins, RememberedPins } from "#features/sign-in/index.ts";
import type { Library } from "./library-system.ts";
import { isBarcode } from "./rules/patron-facts.ts";

export function createPatronPins(
  config: Pick<Config, "library">,
  library: Library,
  passwords: RememberedPins,
): PatronPins {
  const barcodeOf: PatronPins["barcodeOf"] = (user, typed) => {
    if (config.library.url === undefined) return undefined;
    if (!user) return isBarcode(typed) ? typed : undefined;
    const patron = patronOf(user);
    // A further login is the barcode of a replacement card, or of an account that was joined to this one.
    return patron && (user.logins?.includes(normalizeLogin(typed)) ? typed : patron.barcode);
  };
  return {
    barcodeOf,
    async check(user, barcode, pin) {
      // A PIN that may have gone unchecked must not outlast that setting. No real PIN has a bar.
      const marked = config.library.cardAlone ? `|${pin}` : pin;
      const isRemembered = (await passwords.isRemembered(user, marked)) && !pin.includes("|");
      // A word and a password are a mistyped login of the staff, whose password must stay in the box.
      if (!user && looksLikeLogin(barcode) && /\D/.test(pin)) return undefined;
      const verdict = await library.check({ barcode, pin, isRemembered });
      if (verdict === "away") {
        if (!user || !passwords.hasRecent(user, config.library.graceHours * hourMs))
          return refuse("library-away");
        return isRemembered ? (refuseIfBlocked(user) ?? user) : undefined;
      }
      if (typeof verdict !== "string" && !isRefusal(verdict)) {
        await passwords.remember(verdict, marked);
        return verdict;
      }
      // A slip of the finger, or a stranger's guess, says nothing against the remembered PIN.
      if (user && (verdict !== "wrong" || isRemembered)) passwords.forget(user.id);
      return typeof verdict === "string" ? undefined : verdict;
    },
    async isLibraryCard(holder, number) {
      if (barcodeOf(holder, holder.login) === undefined) return false;
      // In an outage the number is what the desk entered it as: a badge.
      return typeof (await library.check({ barcode: number })) !== "string";
    },
    async checkStanding(user) {
      const barcode = barcodeOf(user, user.login);
      if (barcode === undefined) return undefined;
      const verdict = await library.check({ barcode });
      if (verdict === "away") return refuseIfBlocked(user);
      if (typeof verdict === "string") return refuse("patron-blocked");
      return isRefusal(verdict) ? verdict : undefined;
    },
  };
}

/** A login may end in a digit or two, as `pmartin2` does. A barcode with letters has more. */
const looksLikeLogin = (typed: string): boolean => /\D/.test(typed) && typed.replaceAll(/\D/g, "").length < 3;
