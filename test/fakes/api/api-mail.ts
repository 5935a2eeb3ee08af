// Builds the real services for mail, self-registration and printing by visitors, for API tests. A test can
// change their settings.
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Accounting } from "#accounting.ts";
import { type Config, type LayeredConfig, loadLayers } from "#config/index.ts";
import type { BoxId } from "#domain/ids.ts";
import { MailedVisits } from "#features/people/mailed-visits.ts";
import { Registration } from "#features/people/registration.ts";
import { Visits } from "#features/people/visits.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Log } from "#runtime/logs/log.ts";
import { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { WatchedMailbox } from "#runtime/mail/received/watched-mailbox.ts";
import { systemRandom as random, uuidv7 } from "#runtime/random.ts";
import { noTokens } from "../mail/mail-settings.ts";
import type { BoxParts } from "./api-parts.ts";

interface MailParts {
  readonly accounting: Accounting;
  readonly secrets: BoxParts["secrets"] & Pick<Secrets, "codeIndexes">;
  readonly clock: Clock;
  readonly log: Log;
  readonly box: BoxId;
  readonly recordSecurityEvent: BoxParts["recordSecurityEvent"];
}

export function createMailServices(parts: MailParts): Pick<
  BoxParts,
  "mailer" | "mailbox" | "registration" | "visits" | "mailedVisits"
> & {
  readonly config: Config;
} {
  const { config } = loadLayers([]) as LayeredConfig;
  const mailer = new Mailer({
    ...parts,
    directory: join(tmpdir(), `quoin-mail-${uuidv7(parts.clock.now(), random)}`),
    config,
    random,
    tokens: noTokens,
  });
  const secrets = { ...parts.secrets, bucket: (text: string) => text.length.toString(16) };
  const visits = new Visits({ ...parts, config, random });
  return {
    config,
    mailer,
    mailbox: new WatchedMailbox({ ...parts, config, tokens: noTokens }),
    visits,
    mailedVisits: new MailedVisits({ ...parts, secrets, mailer, config, random }, visits),
    registration: new Registration({ ...parts, secrets, mailer, config, random }),
  };
}
