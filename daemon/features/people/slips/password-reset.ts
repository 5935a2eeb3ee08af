// "Forgot your password?" mails a link that leads where a slip's link does. The request is answered before anybody is
// looked up, so neither the answer, nor its timing, nor its limits depend on who has an account.
import { hash } from "node:crypto";
import { z } from "zod";
import { listAddressCounts, type SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { BoxId } from "#domain/ids.ts";
import { currentAddressOf } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin, type NetworkService } from "#features/network/index.ts";
import { drawSlipSecrets } from "#features/sign-in/index.ts";
import { typedLogin } from "#http/schemas/shapes.ts";
import { actAtVoter, type VoterAct } from "#runtime/voter-act.ts";
import { type Language, say } from "#words/index.ts";
import { allLanguages } from "#words/languages.ts";
import { chooseLanguage } from "#words/offered-languages.ts";

type ResetContext = Core &
  Pick<NetworkService, "addresses"> & { readonly resetAttempts: Pick<SignInAttempts, "admit"> };

interface ResetRequest {
  /** A login or a mail address. */
  readonly login: string;
  /** The browser's network address. */
  readonly address: string;
  readonly language: Language;
}

/** An observer never learns the link, with which a thief could take any account. */
export const passwordResetAct: VoterAct<ResetContext, ResetRequest, { readonly done: true }> = {
  path: "reset-password",
  request: z.object({ login: typedLogin, address: z.string().max(100), language: z.enum(allLanguages) }),
  carryOut: acceptRequest,
};

export async function requestPasswordReset(
  context: ResetContext,
  request: ResetRequest,
): Promise<{ readonly done: true } | Refusal> {
  if (!context.mailer.isSetUp) return refuse("reset-needs-mail");
  if (!context.accounting.query({ name: "every-box-updated" })) return refuse("upgrade-under-way");
  if (context.cutOff.since() !== undefined) return refuse("box-cut-off");
  return actAtVoter(passwordResetAct, context, request);
}

/** The mail is prepared after a random pause, or a request that follows at once could measure that work. */
const pauseStepMs = 4;

async function acceptRequest(
  context: ResetContext,
  request: ResetRequest,
  box: BoxId,
): Promise<{ readonly done: true } | Refusal> {
  const { resetAttempts, clock, random, log } = context;
  const { address } = request;
  const counts = [...listAddressCounts(context, "resets-of-address", address), countOf("resets", box)];
  const locked = await resetAttempts.admit(counts, { way: "web", address });
  if (locked) return locked;
  clock.after((random.bytes(1)[0] ?? 0) * pauseStepMs, () => {
    mailOwner(context, request).catch((error: unknown) => log.warn("a reset link was not mailed", { error }));
  });
  return { done: true };
}

/** Somebody who cannot have a link is told so by mail, since the page must not say it. */
async function mailOwner(context: ResetContext, request: ResetRequest): Promise<void> {
  const { accounting, secrets, random, mailer, clock, config, box } = context;
  const user = accounting.query({ name: "user-by-name", typed: request.login });
  const to = currentAddressOf(user, clock.now(), accounting.query({ name: "sources" }));
  if (!user || !to || user.visit !== undefined) return;
  // This limit protects the mailbox. The page is not told of it.
  const count = countOf("reset-mails", user.id);
  if (await context.resetAttempts.admit([count], { way: "web", address: request.address })) return;
  const { link, hashes } = drawSlipSecrets(secrets, random, user.id);
  const by = { kind: "box", name: box } as const;
  const given = await accounting.execute({
    name: "give-reset-link",
    by,
    user: user.id,
    link: hashes.link,
    mailTo: to,
  });
  if (isRefusal(given) && given.refused !== "account-authorization-failed")
    return context.log.warn("a reset link was not mailed", { refused: given.refused });
  const language = chooseLanguage(context, user, request.language);
  const { name, login } = user;
  const site = accounting.query({ name: "establishment" })?.name ?? config.box.name;
  const text = isRefusal(given)
    ? say(language, "mail.reset.elsewhere", { name, login })
    : say(language, "mail.reset.text", {
        name,
        login,
        link: `${boxOrigin(context, "site")}/my/welcome#${link}`,
      });
  // The link before no longer works, so its mail must not leave.
  const topic = hash("sha256", `reset ${user.id}`, "base64url");
  await mailer.withdraw(topic);
  await mailer.send(
    { to, subject: say(language, "mail.reset.subject", { site }), text, language },
    {
      topic,
      priority: "awaited",
      user: user.id,
      keepsAddress: true,
      ...(!isRefusal(given) && { expiresAt: given.endsAt }),
    },
  );
}
