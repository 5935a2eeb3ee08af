// Moves of a user with messages. Messages come before the list and take no key from it: digits and # do what they do there. Each message is
// read, and where it asks for that, confirmed; that counts for the portal, too. PURE.
import type { Message } from "../domain/message.ts";
import { follow } from "./refresh-moves.ts";
import { withActivity } from "./copy-moves.ts";
import { pressedAfresh } from "./list-keys.ts";
import { messageReadMs, type State, type StateNamed } from "./states.ts";
import type { TransitionTable, Transition } from "./transition.ts";
import { choosable, type Visit } from "./visit.ts";

/**
 * Says whether a message is new to a user at the terminal: prints that came out in front of them are repeated only if they ask for a
 * confirmation.
 */
export const isNews = ({ event, notice }: Message): boolean => event !== "printed" || notice === "confirm";

/** Messages first, then the activity of copies, then the list. */
export function welcome(turn: Transition, visit: Visit): State {
  const messages = (visit.messages ?? []).filter(isNews);
  if (messages.length === 0) return withActivity(turn, visit);
  return { name: "told", visit: { ...visit, messages }, of: messages.length, since: turn.now };
}

function next(turn: Transition, { visit, of }: StateNamed<"told">): State {
  const messages = visit.messages?.slice(1) ?? [];
  return messages.length > 0
    ? { name: "told", visit: { ...visit, messages }, of, since: turn.now }
    : withActivity(turn, withoutMessages(visit));
}

/** Ends the messages of this visit; those that are left return at the next. */
const withoutMessages = ({ messages: _, ...visit }: Visit): Visit => visit;

/** Confirms a message without waiting for the box: one that it could not record returns. */
const confirm = (turn: Transition, { visit }: StateNamed<"told">, message: Message): void =>
  void turn.request({ name: "confirm", message: message.id, person: visit.person });

export const tellingMoves: TransitionTable<"told"> = {
  told: {
    ...follow<StateNamed<"told">>(),
    key: (turn, state, { key }) => {
      const { visit, since } = state;
      const [message] = visit.messages ?? [];
      const isRead = turn.now >= since + messageReadMs && (message?.notice !== "confirm" || key === "enter");
      if (message && isRead) confirm(turn, state, message);
      // With a single document # is the list's key; otherwise it goes on to the next message.
      if (key === "back" || (key === "enter" && (visit.rows.length === 0 || choosable(visit).length > 1)))
        return next(turn, state);
      return pressedAfresh(turn, withoutMessages(visit), key);
    },
    read: (turn, state, { message: id }) => {
      const [message] = state.visit.messages ?? [];
      if (message?.id !== id) return state;
      confirm(turn, state, message);
      return next(turn, { ...state, visit: { ...state.visit, touchedAt: turn.now } });
    },
  },
};
