// The people feature: users, their cards, groups, departments, guests, and visitors who print without an
// account.

import { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { StartupCore } from "#core.ts";
import type { SignIn, SignInService } from "#features/sign-in/index.ts";
import { startClosingEndedUsers } from "./account-closing.ts";
import { CardClaims } from "./card-conflicts.ts";
import { CardBinding } from "./card-enrolment-at-terminal.ts";
import { CardReading } from "./card-enrolment-from-web.ts";
import { MailedVisits } from "./mailed-visits.ts";
import { Registration } from "./registration.ts";
import type { PeopleService } from "./service.ts";
import { passwordResetAct } from "./slips/password-reset.ts";
import { Visits } from "./visits.ts";

export { closeForErasure, closeUser } from "./account-closing.ts";
export { joinAccounts } from "./account-joining.ts";
export type { CardBinding, TypedProof } from "./card-enrolment-at-terminal.ts";
export type { CardReading } from "./card-enrolment-from-web.ts";
export { lookUpCard, recordCardLookup } from "./card-lookup.ts";
export { handlers } from "./handlers.ts";
export { isLeaversAddress } from "./leavers-address.ts";
export { measureLinks } from "./nested-groups.ts";
export type { PeopleService } from "./service.ts";
export { randomDigits } from "./sign-in-code-generator.ts";
export { computeVisitBill, priceVisitDocuments } from "./visit-bill.ts";
export { giveRestAsVoucher, listVouchers, maxVisitRows, sumPaid } from "./visit-voucher.ts";
export { findVisitorByCode, type Visits } from "./visits.ts";

interface PeopleNeeds extends Pick<PeopleService, "printers" | "documentFormats"> {
  readonly signIn: SignInService & { readonly signIn: SignIn };
}

export interface StartedPeople extends PeopleService {
  readonly cardReading: CardReading;
  readonly cardClaims: CardClaims;
  readonly visits: Visits;
  /** Lets a user add an unknown card, tapped at a terminal, to their own account. */
  readonly binding: CardBinding;
}

export function start(core: StartupCore, { signIn, printers, documentFormats }: PeopleNeeds): StartedPeople {
  const { clock, log, shutdown } = core;
  shutdown.add("ended accounts", startClosingEndedUsers(core).stop);
  const cardClaims = new CardClaims(clock, log.child("people"));
  const visits = new Visits(core);
  const resetAttempts = new SignInAttempts(core);
  core.voterActs?.serve(passwordResetAct, { ...core, addresses: signIn.addresses, resetAttempts });
  return {
    ...signIn,
    printers,
    documentFormats,
    cardClaims,
    cardReading: new CardReading(clock),
    binding: new CardBinding({ ...core, cardClaims, signIn: signIn.signIn }),
    cardNumberAttempts: new SignInAttempts(core),
    resetAttempts,
    registration: new Registration(core),
    visits,
    mailedVisits: new MailedVisits(core, visits),
  };
}
