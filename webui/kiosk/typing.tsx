// Text typed on the screen beside a printer, with the keys on it or a real keyboard: a login, a password, the secret of a document.
import { TextInput, UnstyledButton } from "@mantine/core";
import { IconArrowLeft, IconArrowRight, IconCheck } from "@tabler/icons-react";
import { type ReactNode, type Ref, useState } from "react";
import { ProblemNotice } from "../shared/states.tsx";
import { still } from "./act.tsx";
import { Erase, Keyboard } from "./keyboard.tsx";
import css from "./login.module.css";
import { useWording } from "./wording.ts";

/** Media query for a phone that serves as a screen: it brings a keyboard of its own. */
const upright = "(orientation: portrait)";

/** Smallest screen, as in login.module.css: seven keys to a row are a finger's breadth each. */
const least = "(max-height: 399px) and (orientation: landscape)";

export interface Field<N extends string> {
  readonly name: N;
  readonly label: string;
  readonly hidden: boolean;
  readonly most: number;
}

interface TypingProps<N extends string> {
  readonly title: string;
  readonly fields: readonly Field<N>[];
  readonly texts: Readonly<Record<N, string>>;
  readonly set: (texts: Readonly<Record<N, string>>) => void;
  /** Text of the last button. */
  readonly sure: string;
  readonly busy: boolean;
  readonly error?: Error | null;
  readonly send: () => void;
  readonly back: () => void;
}

export function Typing<N extends string>({
  title,
  fields,
  texts,
  set,
  sure,
  busy,
  error = null,
  send,
  back,
}: TypingProps<N>) {
  const { say } = useWording();
  const [inputs] = useState(() => new Map<N, HTMLInputElement>());
  const [at, setAt] = useState(fields[0]?.name as N);
  const [own] = useState(() => !matchMedia(upright).matches);
  const [few] = useState(() => matchMedia(least).matches);
  const empty = fields.find(({ name }) => texts[name].trim() === "" && name !== at)?.name;
  const type = (change: (text: string) => string): void => set({ ...texts, [at]: change(texts[at]) });
  const goOn = (): void => {
    if (empty !== undefined) inputs.get(empty)?.focus();
    else if (texts[at] !== "") send();
  };
  const field = ({ name, label, hidden, most }: Field<N>, place: number): ReactNode => (
    <TextInput
      key={name}
      ref={
        ((input: HTMLInputElement | null) => void (input && inputs.set(name, input))) as Ref<HTMLInputElement>
      }
      type={hidden ? "password" : "text"}
      aria-label={label}
      placeholder={label}
      className={css.cell}
      classNames={{ input: css.field ?? "" }}
      data-at={at === name}
      value={texts[name]}
      maxLength={most}
      inputMode={own ? "none" : "text"}
      onChange={({ currentTarget: { value } }) => set({ ...texts, [name]: value })}
      onFocus={() => setAt(name)}
      autoFocus={place === 0}
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
    />
  );
  return (
    <form
      className={css.login}
      onSubmit={(event) => {
        event.preventDefault();
        goOn();
      }}
      onKeyDown={({ key }) => key === "Escape" && back()}
    >
      <h1 className={css.unseen}>{title}</h1>
      <div className={css.line}>
        <UnstyledButton {...still} className={css.step} aria-label={say("kiosk.back")} onClick={back}>
          <IconArrowLeft aria-hidden />
        </UnstyledButton>
        {fields.map(field)}
        {own && few && <Erase type={type} className={css.step} />}
        <UnstyledButton
          {...still}
          type="submit"
          className={css.step}
          data-kind="main"
          aria-label={empty === undefined ? sure : say("kiosk.login.next")}
          disabled={busy}
        >
          {empty === undefined ? <IconCheck aria-hidden /> : <IconArrowRight aria-hidden />}
        </UnstyledButton>
      </div>
      <ProblemNotice error={error} />
      {own && <Keyboard type={type} few={few} />}
    </form>
  );
}
