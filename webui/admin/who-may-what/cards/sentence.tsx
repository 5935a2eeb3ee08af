// A sentence whose words are buttons, each of which opens a small form beside it.
import { Button, Popover, Text } from "@mantine/core";
import {
  createContext,
  Fragment,
  isValidElement,
  type ReactNode,
  type SyntheticEvent,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { type Permission, usePermissions } from "#admin/parts/permissions.tsx";
import { useReview } from "#admin/parts/review/review.tsx";
import type { RehearsableRoute } from "#contract.ts";
import { useAction } from "#shared/actions.ts";
import { type ApiInput, type RequestParts, sendRequest } from "#shared/api.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import type { Key, Values } from "#words/index.ts";
import { fill } from "#words/say.ts";
import classes from "./cards.module.css";

interface SentenceProps<K extends Key> {
  readonly text: K;
  /** What stands in place of each of the text's placeholders. */
  readonly words: Readonly<Record<keyof NonNullable<Values<K>[0]>, ReactNode>>;
  /** Set if it is part of a sentence, so that no space follows. */
  readonly isPhrase?: boolean;
}

const isWord = (node: ReactNode): boolean => isValidElement(node) && node.type === Word;

export function Sentence<K extends Key>({ text, words, isPhrase }: SentenceProps<K>) {
  const { language } = useWords();
  const nodes: Readonly<Record<string, ReactNode>> = words;
  const parts = Array.from(fill(language, text, {}).matchAll(/\{(\w+)\}([.,]?)|[^{]+/g));
  return (
    <>
      {parts.map(({ 0: part, 1: name, 2: punctuation, index }) =>
        name === undefined ? (
          <Fragment key={index}>{part}</Fragment>
        ) : (
          <span key={name} className={isWord(nodes[name]) ? classes.unbroken : undefined}>
            {nodes[name]}
            {punctuation}
          </span>
        ),
      )}
      {!isPhrase && " "}
    </>
  );
}

/** Closes the form that is open. */
export const CloseContext = createContext<() => void>(() => undefined);
export const useClose = (): (() => void) => useContext(CloseContext);

interface OpenerProps {
  /** The text of the button. */
  readonly label: ReactNode;
  /** The heading of the form. */
  readonly title: string;
  readonly children: ReactNode;
  readonly className?: string | undefined;
  readonly tone?: "warning" | "danger" | undefined;
  /** Set if `label` is no text, so that `title` names the button. */
  readonly isIcon?: boolean;
}

/** A field's list of options is drawn outside the form, where a press would otherwise close that form. */
function keepOpenForOwnList(event: SyntheticEvent): void {
  if (event.target instanceof Node && !event.currentTarget.contains(event.target)) event.stopPropagation();
}

/** The card and the sentence in which a form was opened, which tell its draft from those of other words. */
const OpenerContext = createContext<unknown>(undefined);

/** A button that opens a form beside it. */
export function Opener({ label, title, children, className = classes.mend, tone, isIcon }: OpenerProps) {
  const [isOpen, setOpen] = useState(false);
  const [place, setPlace] = useState<unknown>();
  const heading = useId();
  const usedIn = useRef<HTMLElement | null>(null);
  // A change can remove the button that began it. The keyboard then goes on from its card.
  useEffect(
    () => () => {
      if (document.activeElement === document.body) usedIn.current?.focus({ preventScroll: true });
    },
    [],
  );
  return (
    <Popover
      opened={isOpen}
      onChange={setOpen}
      trapFocus
      returnFocus
      shadow="md"
      width={400}
      position="bottom-start"
    >
      <Popover.Target>
        <button
          type="button"
          className={className}
          data-tone={tone}
          aria-label={isIcon ? title : undefined}
          onClick={({ currentTarget }) => {
            usedIn.current = currentTarget.closest("article");
            setPlace([
              usedIn.current?.querySelector("h2, h3")?.textContent,
              currentTarget.parentElement?.parentElement?.textContent,
            ]);
            setOpen(!isOpen);
          }}
        >
          {label}
        </button>
      </Popover.Target>
      <Popover.Dropdown
        className={classes.form}
        aria-labelledby={heading}
        onMouseDown={keepOpenForOwnList}
        onTouchStart={keepOpenForOwnList}
      >
        <Text id={heading} fw={600} mb="xs">
          {title}
        </Text>
        <CloseContext value={() => setOpen(false)}>
          <OpenerContext value={place}>{children}</OpenerContext>
        </CloseContext>
      </Popover.Dropdown>
    </Popover>
  );
}

export type Subject = "quota" | "payer" | "right" | "printers" | "rule" | "price" | "budget";

export interface EditProps extends Pick<OpenerProps, "label" | "children" | "tone" | "className"> {
  readonly about: Subject;
  /** The title of the group or the price profile that the form changes. */
  readonly of: string;
}

/** A button whose form changes one setting of a group. */
export function Edit({ about, of: name, ...rest }: EditProps) {
  const { say } = useWords();
  return <Opener title={say("may.change", { what: say(`may.about.${about}`), name })} {...rest} />;
}

/** A word of a sentence. For those who may not change it, it is plain text. */
export function Word({ needs = "prices.change", ...props }: EditProps & { readonly needs?: Permission }) {
  return usePermissions()(needs) ? (
    <Edit className={classes.word} {...props} />
  ) : (
    <b className={classes.fixed} data-tone={props.tone}>
      {props.label}
    </b>
  );
}

/** Returns a `remove` for {@link WordForm} that says first what it changes. */
export function useWordRemoval<N extends RehearsableRoute>(
  route: N,
  input: ApiInput<N>,
): () => Promise<void> {
  const { say } = useWords();
  const review = useReview();
  // The form would cover the dialog.
  const words = { act: say("may.remove"), onAsk: useClose() };
  return async () => {
    if (await review(route, input, words)) await sendRequest<RehearsableRoute>(route, input as RequestParts);
  };
}

interface WordFormProps {
  /** Undefined while the fields are incomplete. */
  readonly save: (() => Promise<unknown>) | undefined;
  readonly remove?: (() => Promise<unknown>) | undefined;
  /** The text of the button that saves. */
  readonly label?: string;
  /** Says whom the change concerns. */
  readonly note?: string | undefined;
  readonly children: ReactNode;
}

/** The form behind a word. It closes once the box has accepted the change. */
export function WordForm({ save, remove, label, note, children }: WordFormProps) {
  const { say } = useWords();
  const close = useClose();
  const action = useAction((run: () => Promise<unknown>) => run(), close);
  return (
    <Form
      action={action}
      record={useContext(OpenerContext)}
      isReady={save !== undefined}
      onSubmit={() => save && action.mutate(save)}
      gap="sm"
    >
      {children}
      {note && (
        <Text size="sm" fw={550}>
          {note}
        </Text>
      )}
      <FormFoot label={label ?? say("page.save")} size="xs" row={{ gap: "xs" }}>
        <Button size="xs" variant="default" onClick={close}>
          {say("page.cancel")}
        </Button>
        {remove && (
          <Button
            size="xs"
            variant="default"
            ml="auto"
            disabled={action.isPending}
            onClick={() => action.mutate(remove)}
          >
            {say("may.remove")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}

/**
 * Returns a record as it was when the form opened. Saving with that version is refused if somebody else has
 * changed the record since.
 */
export const useAsOpened = <T,>(record: T): T => useState(record)[0];
