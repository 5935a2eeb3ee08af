// The signed-in user of this page; the sign-in form without one. A session that ends by itself hides the page and keeps it for the same
// user.
import { Alert } from "@mantine/core";
import { IconCloudOff } from "@tabler/icons-react";
import { type QueryClient, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  type ComponentType,
  createContext,
  type ReactNode,
  useContext,
  useEffect,
  useRef,
  useState,
} from "react";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { ask, Problem, keepWord } from "./api.ts";
import { useLive } from "./live.ts";
import { CutOffNotice } from "./cut-off-notice.tsx";
import { SignIn } from "./sign-in.tsx";
import { Lost, Opening } from "./states.tsx";
import { Currency, languages, PrinterTitles, useWords, Zone } from "./words.tsx";

const Context = createContext<SessionView | undefined>(undefined);
const sessionKey = ["session"];
/** All that was asked for but who is signed in. */
const others = {
  predicate: ({ queryKey }: { queryKey: readonly unknown[] }) => queryKey[0] !== sessionKey[0],
};

/** Question who is signed in; null without anybody. */
export const sessionAsked = {
  queryKey: sessionKey,
  queryFn: async (): Promise<SessionView | null> => {
    try {
      const session = await ask("GET /api/v1/session");
      keepWord(session.csrf);
      return session;
    } catch (error) {
      if (error instanceof Problem && error.status === 401) return null;
      throw error;
    }
  },
  staleTime: Number.POSITIVE_INFINITY,
};

interface SignedInProps {
  readonly why?: string | undefined;
  readonly start?: ComponentType<{ readonly entered: (session: SessionView) => void }>;
  readonly children: ReactNode;
}

/**
 * Shows its children to a signed-in user, and the form to others. Where a session ended by itself the page stays as it is behind the form,
 * hidden, and goes on for the same user. `why`: the reason for the form. `start`: takes the place of the form.
 */
export function SignedIn({ why, start: Start, children }: SignedInProps) {
  const client = useQueryClient();
  const { data, error, isPending, refetch } = useQuery(sessionAsked);
  const [before, setBefore] = useState<SessionView>();
  if (data && data !== before) setBefore(data);
  if (isPending) return <Opening />;
  if (error && !before) return <Lost again={() => void refetch()} />;
  const here = data ?? before;
  const enter = (session: SessionView): void => {
    keepWord(session.csrf);
    void become(client, session, session.login === here?.login);
  };
  if (!here) return Start ? <Start entered={enter} /> : <SignIn entered={enter} why={why} />;
  if (Start && !data) return <Start entered={enter} />;
  return (
    <>
      {data === null && <SignIn entered={enter} ended={{ login: here.login, leave }} />}
      <Currency value={here.currency}>
        <div key={here.login} style={{ display: data === null ? "none" : "contents" }}>
          <Zone value={here.zone}>
            <Reads language={here.language} />
            <PrinterTitles value={here.printerTitles}>
              {data && <Live />}
              <CutOffNotice />
              <Context value={here}>{children}</Context>
            </PrinterTitles>
          </Zone>
        </div>
      </Currency>
    </>
  );
}

/** Keeps the page up to date; says so where it cannot. */
function Live() {
  const { say } = useWords();
  const isHeard = useLive();
  return isHeard ? null : (
    <Alert
      role="status"
      color="violet"
      icon={<IconCloudOff aria-hidden />}
      style={{ position: "fixed", inset: "8px 8px auto", zIndex: 300, maxWidth: 520, margin: "0 auto" }}
    >
      {say("page.reconnecting")}
    </Alert>
  );
}

/** A language that was chosen once is used on every device. */
function Reads({ language }: { readonly language: string | undefined }) {
  const { choose, language: read } = useWords();
  const client = useQueryClient();
  const asked = useRef(read);
  useEffect(() => {
    const known = languages.find((each) => each === language);
    if (known) choose(known);
  }, [language, choose]);
  // The box's own sentences came in the language that was read when they were asked for.
  useEffect(() => {
    // Also those on their way: a first answer is waited for otherwise, in the language it was asked in.
    if (asked.current !== read)
      void client.cancelQueries(others).then(() => client.invalidateQueries(others));
    asked.current = read;
  }, [read, client]);
  return null;
}

/** Returns the session of the signed-in user; throws outside a signed-in page. */
export function useSession(): SessionView {
  const session = useContext(Context);
  if (!session) throw new Error("nobody is signed in here");
  return session;
}

/** Nothing one person saw is left for the next; who comes back to their own page finds what is new. */
async function become(client: QueryClient, session: SessionView, isSame: boolean): Promise<void> {
  // A question from before the sign-in may still be on its way, and its answer would sign the user out again.
  await client.cancelQueries({ queryKey: sessionKey, exact: true });
  if (isSame) void client.invalidateQueries(others);
  else client.removeQueries(others);
  client.setQueryData(sessionKey, session);
}

/** A new page: all that this one knew, running uploads included, is dropped. */
const leave = (): void => location.reload();

/** Returns the function that ends the session, and goes on to the address that the box names, if any. */
export const useSignOut = (): (() => Promise<void>) => async () => {
  // If the box did not get the request, the user is still signed in, and the page must show that.
  const out = await ask("DELETE /api/v1/session").catch((error: unknown) => {
    if (error instanceof Problem && error.status === 401) return { next: undefined };
    return undefined;
  });
  if (out?.next !== undefined) location.assign(out.next);
  else if (out) leave();
};
