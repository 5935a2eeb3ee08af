// Asks the box what a request would change before it is sent. Unless that is simple, a dialog shows it and asks.
import { Button, Group, Modal } from "@mantine/core";
import { createContext, type ReactNode, use, useState } from "react";
import type { RehearsableRoute, RouteName } from "#contract.ts";
import type { ConsequencesView } from "#http/schemas/consequences.ts";
import { useAction } from "#shared/actions.ts";
import { type ApiInput, type RequestParts, sendRequest } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { previewRouteOf } from "#words/preview-route.ts";
import { Consequences } from "./consequences.tsx";

/** Above drawers, and below the dialog for re-authentication. */
const zIndex = 250;

/** Throws the refusal that the request itself would get. */
export const fetchPreview = <N extends RehearsableRoute>(route: N, input: ApiInput<N>) =>
  sendRequest(previewRouteOf(route) as RouteName, input as RequestParts) as Promise<ConsequencesView>;

interface ReviewWords {
  /** The button's verb, such as "Remove". */
  readonly act: string;
  /** The name of what it acts on. */
  readonly subject: string;
  /** One sentence on what stays as it is. */
  readonly stays?: string;
}

interface Question extends ReviewWords {
  readonly view: ConsequencesView;
}

const AskContext = createContext<(question: Question) => Promise<boolean>>(async () => false);

/** Resolves to whether the request is to be sent. */
type Review = <N extends RehearsableRoute>(
  route: N,
  input: ApiInput<N>,
  words: ReviewWords,
) => Promise<boolean>;

export function useReview(): Review {
  const ask = use(AskContext);
  return async (route, input, words) => {
    let view = await fetchPreview(route, input);
    while (!view.isSimple) {
      if (!(await ask({ ...words, view }))) return false;
      // If the site has changed while the reader was reading, they are asked again.
      const read = JSON.stringify(view);
      view = await fetchPreview(route, input);
      if (JSON.stringify(view) === read) break;
    }
    return true;
  };
}

interface PlainAction {
  readonly mutate: () => void;
  readonly reset: () => void;
  readonly isPending: boolean;
  readonly error: unknown;
}

/** Puts the review of its request before an action. */
export function useReviewed<N extends RehearsableRoute>(
  action: PlainAction,
  route: N,
  input: ApiInput<N>,
  words: ReviewWords,
): PlainAction {
  const review = useReview();
  const asking = useAction(() => review(route, input, words), {
    onSuccess: (isConfirmed) => isConfirmed && action.mutate(),
    refetch: false,
  });
  return {
    mutate: () => {
      action.reset();
      asking.mutate();
    },
    reset: () => {
      action.reset();
      asking.reset();
    },
    isPending: asking.isPending || action.isPending,
    error: asking.error ?? action.error,
  };
}

export function ReviewProvider({ children }: { readonly children: ReactNode }) {
  const [open, setOpen] = useState<Question & { readonly resolve: (isConfirmed: boolean) => void }>();
  const [ask] = useState(
    () => (question: Question) => new Promise<boolean>((resolve) => setOpen({ ...question, resolve })),
  );
  const answer = (isConfirmed: boolean): void => {
    open?.resolve(isConfirmed);
    setOpen(undefined);
  };
  return (
    <AskContext value={ask}>
      {children}
      <Modal.Root opened={open !== undefined} onClose={() => answer(false)} size={520} zIndex={zIndex}>
        <Modal.Overlay />
        <Modal.Content bg="var(--quoin-card)">
          {open && <ReviewBody {...open} answer={answer} />}
        </Modal.Content>
      </Modal.Root>
    </AskContext>
  );
}

function ReviewBody(props: Question & { readonly answer: (isConfirmed: boolean) => void }) {
  const { act, subject, stays, view, answer } = props;
  const { say } = useWords();
  const isHarmful = view.harms.length > 0;
  return (
    <>
      <Group justify="space-between" wrap="nowrap" px="md" py="sm">
        <Modal.Title fw={600} fz="lg" className="wraps">
          {say("consequences.question", { act, subject })}
        </Modal.Title>
        <Modal.CloseButton aria-label={say("page.close")} />
      </Group>
      {/* A remedy's link leads away, which gives up the request. */}
      <Modal.Body onClick={({ target }) => (target as Element).closest("a") && answer(false)}>
        <Consequences view={view} stays={stays} />
      </Modal.Body>
      <Group
        justify="flex-end"
        gap="xs"
        px="md"
        py="sm"
        pos="sticky"
        bottom={0}
        bg="var(--quoin-card)"
        style={{ borderTop: "1px solid var(--quoin-line)" }}
      >
        <Button variant="subtle" color="gray" onClick={() => answer(false)}>
          {say("page.cancel")}
        </Button>
        <Button variant={isHarmful ? "default" : "filled"} onClick={() => answer(true)}>
          {isHarmful ? say("consequences.anyway", { act }) : act}
        </Button>
      </Group>
    </>
  );
}
