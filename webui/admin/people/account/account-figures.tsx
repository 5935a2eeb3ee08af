// The row of figures on a user's page: who pays, the credit, and what is left of the quotas.

import { Figure, Figures } from "#admin/parts/record.tsx";
import { QuotaFigures } from "#admin/who-may-what/quota-figures.tsx";
import { useRights } from "#admin/who-may-what/user-rights.tsx";
import type { UserView } from "#features/people/routes/users.ts";
import { useWords } from "#shared/languages/words.tsx";
import { CreditParts, UsableNotice } from "#shared/money/credit-parts.tsx";
import { useApi } from "#shared/queries.ts";
import { purseAmount } from "#words/money/purses.ts";
import { describeNextPages } from "#words/printing/print-terms.ts";

interface Props {
  readonly user: UserView;
}

export function AccountFigures({ user }: Props) {
  const { charges } = useWords();
  return (
    <Figures>
      {charges && !user.closed && <PayerFigure user={user} />}
      {(charges || user.own > 0 || (user.limited && Boolean(user.debt))) && <CreditFigure user={user} />}
      {!user.closed && <QuotaFigures kind="user" name={user.login} />}
    </Figures>
  );
}

function PayerFigure({ user: { login } }: Props) {
  const words = useWords();
  const pages = useRights(login)?.nextPages;
  const purses = useApi("GET /api/v1/users/{login}/purses", { params: { login } }).data?.purses;
  const purse = purses?.find(({ title }) => title && title === pages?.black?.title);
  const left = purse && purseAmount(words.language, purse, words.money);
  const [payer, ...notes] = pages ? describeNextPages(words, pages) : ["…"];
  if (left !== undefined)
    notes.unshift(purse?.stopped ? left : words.say("person.payer.left", { amount: left }));
  return (
    <Figure name={words.say("payer.head.payer")} value={payer}>
      {notes.join(" · ")}
    </Figure>
  );
}

function CreditFigure({ user }: Props) {
  const { say, money } = useWords();
  const isRefundable = user.limited && user.own > 0 && user.grants.length === 0 && !user.nextGrant;
  const notes = [
    !user.limited && say("admin.credit.balance", { amount: money(user.balance) }),
    user.reservedAtCopier !== undefined && say("credit.at-copier", { amount: money(user.reservedAtCopier) }),
    user.reserved > 0 && say("portal.reserved", { amount: money(user.reserved) }),
    isRefundable && say("person.credit.refundable"),
  ];
  const amount = user.closed ? user.balance : user.credit;
  return (
    <Figure
      name={say("admin.account.credit")}
      value={user.limited || user.closed ? money(amount) : say("portal.unlimited")}
    >
      {notes.filter(Boolean).join(" · ")}
      {!user.closed && <UsableNotice usable={user.usable} />}
      <CreditParts credit={user} />
    </Figure>
  );
}
