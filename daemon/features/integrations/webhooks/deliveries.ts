// Delivers the events of the ledger to webhooks: each receiver gets them in order, and a failed one holds back those after it.
import { hash } from "node:crypto";
import type { Accounting } from "../../../accounting.ts";
import { defined } from "../../../domain/defined.ts";
import type { BoxId, RowId } from "../../../domain/ids.ts";
import type { Row } from "../../../domain/ledger.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import {
  type Delivery,
  senderLostMs,
  type Webhook,
  type WebhookFailure,
  webhookPauseMs,
} from "../../../domain/webhook.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { PostWebhook, WebhookAnswer } from "./client.ts";
import { bodyOf, eventOf } from "./events.ts";

export interface DeliveryParts {
  readonly box: BoxId;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly books: { rowsAfter(seq: number): Iterable<Row> };
  readonly secrets: { unseal(sealed: string): string | undefined };
  readonly postWebhook: PostWebhook;
  readonly clock: Clock;
  readonly log: Log;
}

const lookEveryMs = 2_000;
/** Deliveries between two reports of the position: after a crash so many come again, with the ids they had. */
const reportedAtOnce = 10;
/** Rows without an event that are passed over before the position is reported. */
const passedOver = 1_000;

/** Says whether a receiver took a delivery: it answered with a status of 2xx. */
export const isTaken = ({ status = 0 }: WebhookAnswer): boolean => status >= 200 && status < 300;

/** Id of the event of a row for one receiver: the same at each box and for each try. */
export const eventId = (hook: string, row: RowId): string =>
  hash("sha256", `${hook} ${row}`, "base64url").slice(0, 32);

/** Sender of webhooks: looks for new events at intervals, and delivers them to each receiver independently. */
export class WebhookDeliveries {
  readonly #parts: DeliveryParts;
  /** Running deliveries by receiver: a slow one keeps no other waiting. */
  readonly #running = new Map<string, Promise<void>>();
  #stopped = false;
  #cancel = (): void => undefined;

  constructor(parts: DeliveryParts) {
    this.#parts = parts;
  }

  /** Looks for new events from now on. */
  start(): this {
    this.#cancel = this.#parts.clock.after(lookEveryMs, () => {
      void this.look();
      if (!this.#stopped) this.start();
    });
    return this;
  }

  stop = async (): Promise<void> => {
    this.#stopped = true;
    this.#cancel();
    await Promise.all(this.#running.values());
  };

  /** Answers when every receiver has what is due, or did not take it. */
  async look(): Promise<void> {
    const { accounting, clock, box, log } = this.#parts;
    const now = clock.now();
    for (const hook of accounting.query({ name: "webhooks" })) {
      const { id, failure, sender } = hook;
      const isElsewhere =
        sender !== undefined && sender.box !== box && Math.abs(now - sender.at) < senderLostMs;
      if (isElsewhere || (failure && now < failure.next) || this.#running.has(id)) continue;
      const running = this.#deliver(hook)
        .catch((error: unknown) => log.error("events were not delivered", { webhook: id, error }))
        .finally(() => this.#running.delete(id));
      this.#running.set(id, running);
    }
    await Promise.all(this.#running.values());
  }

  async #deliver(hook: Webhook): Promise<void> {
    const { clock, secrets, postWebhook, books } = this.#parts;
    const secret = secrets.unseal(hook.secret) ?? "";
    let upTo = hook.upTo;
    let reported = hook.upTo;
    let tries = hook.failure?.tries ?? 0;
    let delivered: Delivery[] = [];
    let isMine = false;
    for (const row of books.rowsAfter(hook.upTo)) {
      if (this.#stopped) break;
      const event = eventOf(row);
      if (event && hook.topics.includes(event.topic)) {
        // Two boxes must not deliver at once.
        isMine ||= await this.#report(hook, {});
        if (!isMine) return;
        const id = eventId(hook.id, row.id);
        const answer = await postWebhook(hook.url, secret, { id, body: bodyOf(event) });
        tries++;
        if (!isTaken(answer)) {
          const since = tries > 1 ? hook.failure?.since : undefined;
          const failure: WebhookFailure = {
            since: since ?? clock.now(),
            tries,
            next: clock.now() + webhookPauseMs(tries),
            ...answer,
          };
          return void (await this.#report(hook, { upTo, delivered, failure }));
        }
        delivered.push({
          id,
          row: upTo + 1,
          type: event.type,
          at: clock.now(),
          tries,
          ...defined({ status: answer.status }),
        });
        tries = 0;
      }
      upTo++;
      if (delivered.length < reportedAtOnce && upTo - reported < passedOver) continue;
      if (!(await this.#report(hook, { upTo, delivered }))) return;
      reported = upTo;
      delivered = [];
    }
    if (delivered.length > 0) await this.#report(hook, { upTo, delivered });
  }

  /** false: another box delivers, or the webhook is gone. */
  async #report({ id }: Webhook, progress: Progress): Promise<boolean> {
    const { accounting, box } = this.#parts;
    const outcome = await accounting.execute({
      name: "report-webhook",
      by: { kind: "box", name: box },
      hook: id,
      box,
      ...progress,
    });
    return !isRefusal(outcome) && outcome.mine;
  }
}

interface Progress {
  readonly upTo?: number;
  readonly delivered?: readonly Delivery[];
  readonly failure?: WebhookFailure;
}
