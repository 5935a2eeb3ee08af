// Provides the signed-in user's session, or shows the sign-in form. When a session expires, the page is
// hidden but stays mounted, so that the same user can continue after signing in again.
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
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { allLanguages } from "#words/index.ts";
import { callApi, Problem, setCsrfToken } from "../api.ts";
import { CutOffNotice } from "../cut-off-notice.tsx";
import { CurrencyContext, PrinterTitlesContext, TimeZoneContext, useWords } from "../languages/words.tsx";
import { lazyComponent } from "../layout/lazy-component.tsx";
import { PageSpinner, UnreachableNotice } from "../layout/states.tsx";
import { useLiveUpdates } from "../live.ts";
import { derivedKey } from "../queries.ts";
import { SignInPage } from "./sign-in.tsx";

const ChoosePasswordPage = lazyComponent(() =>
  import("./choose-password.tsx").then((file) => file.ChoosePasswordPage),
);

const SessionContext = createContext<SessionView | undefined>(undefined);
const sessionKey = derivedKey("GET /api/v1/session");
/** Filter that matches every query except those of the session. */
const nonSessionQueries = {
  predicate: ({ queryKey }: { queryKey: readonly unknown[] }) =>
    !String(queryKey[0]).startsWith("GET /api/v1/session"),
};

/** The establishment is public, and the page's words keep following it after a sign-out. */
const personalQueries = {
  predicate: (query: { queryKey: readonly unknown[] }) =>
    nonSessionQueries.predicate(query) && query.queryKey[0] !== "GET /api/v1/establishment",
};

/** Query for the current session. Its data is null if nobody is signed in. */
export const sessionQuery = {
  queryKey: sessionKey,
  queryFn: async (): Promise<SessionView | null> => {
    try {
      const session = await callApi("GET /api/v1/session");
      setCsrfToken(session.csrf);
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
  /**
   * Set on a page that restarts the box and tells the user so. The notice of a lost connection is then
   * hidden.
   */
  readonly expectsRestarts?: boolean;
  readonly children: ReactNode;
}

/**
 * Shows its children to a signed-in user, and the sign-in form otherwise. After a session expires, the
 * children stay mounted but hidden. `why` is a notice to show above the sign-in form. `start` is a component
 * to show instead of that form.
 */
export function SignedIn({ why, start: Start, expectsRestarts = false, children }: SignedInProps) {
  const client = useQueryClient();
  const { data, error, isPending } = useQuery(sessionQuery);
  const [lastSession, setLastSession] = useState<SessionView>();
  // Somebody who arrives from a sign-in service must not land in a session that another person left open.
  const [isArriving, setIsArriving] = useState(
    () => location.hash.startsWith("#sign-in=done") && !location.search.includes("trial="),
  );
  const signOut = useSignOut();
  if (data?.mustChangePassword && !isArriving) return <ChoosePasswordPage session={data} signOut={signOut} />;
  if (data && data !== lastSession && !data.mustChangePassword) setLastSession(data);
  if (isPending) return <PageSpinner />;
  if (error && !lastSession) return <UnreachableNotice />;
  const current = data ?? lastSession;
  const enter = (session: SessionView): void => {
    setCsrfToken(session.csrf);
    void switchSession(client, session, session.login === current?.login).then(() => setIsArriving(false));
  };
  if (isArriving && current) return <SignInPage entered={enter} why={why} />;
  if (!current) return Start ? <Start entered={enter} /> : <SignInPage entered={enter} why={why} />;
  if (Start && !data) return <Start entered={enter} />;
  return (
    <>
      {data === null && (
        <SignInPage entered={enter} why={why} ended={{ login: current.login, leave: leaveEndedSession }} />
      )}
      <CurrencyContext value={current.currency}>
        <div key={current.login} style={{ display: data === null ? "none" : "contents" }}>
          <TimeZoneContext value={current.zone}>
            <LanguageSync language={current.visit ? undefined : current.language} />
            <PrinterTitlesContext value={current.printerTitles}>
              {data && <LiveUpdates key={String(expectsRestarts)} isSilent={expectsRestarts} />}
              <CutOffNotice />
              <SessionContext value={current}>{children}</SessionContext>
            </PrinterTitlesContext>
          </TimeZoneContext>
        </div>
      </CurrencyContext>
    </>
  );
}

/** Keeps the page's data up to date, and shows a notice while the connection is lost. */
function LiveUpdates({ isSilent }: { readonly isSilent: boolean }) {
  const { say } = useWords();
  const isConnected = useLiveUpdates();
  return isConnected || isSilent ? null : (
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

/** Applies the language saved in the user's profile, so that it follows them to every device. */
function LanguageSync({ language }: { readonly language: string | undefined }) {
  const { choose, language: uiLanguage } = useWords();
  const client = useQueryClient();
  const fetchedLanguage = useRef(uiLanguage);
  useEffect(() => {
    const savedLanguage = allLanguages.find((each) => each === language);
    if (savedLanguage) choose(savedLanguage);
  }, [language, choose]);
  // Refetch after a language change, because cached responses contain text in the previous language.
  useEffect(() => {
    // Cancel running requests first. Otherwise a query that is loading for the first time would still
    // complete in the old language.
    if (fetchedLanguage.current !== uiLanguage)
      void client.cancelQueries(nonSessionQueries).then(() => client.invalidateQueries(nonSessionQueries));
    fetchedLanguage.current = uiLanguage;
  }, [uiLanguage, client]);
  return null;
}

/** Returns the signed-in user's session. Throws if used outside `SignedIn`. */
export function useSession(): SessionView {
  const session = useContext(SessionContext);
  if (!session) throw new Error("nobody is signed in here");
  return session;
}

/**
 * Switches to a new session. If the same user signed in again, the cached data is refreshed; if it is another
 * user, the cached data is discarded.
 */
async function switchSession(client: QueryClient, session: SessionView, isSameUser: boolean): Promise<void> {
  // Cancel any session request from before the sign-in, because its response would sign the user out again.
  await client.cancelQueries({ queryKey: sessionKey, exact: true });
  if (isSameUser) void client.invalidateQueries(nonSessionQueries);
  else client.removeQueries(personalQueries);
  client.setQueryData(sessionKey, session);
}

/** Reloads the page, which discards all of its state, including running uploads. */
const reloadPage = (): void => location.reload();

/** Tells the box that the last person has left, so that their sign-in service asks the next for a password. */
const leaveEndedSession = (): void => void callApi("DELETE /api/v1/session").then(reloadPage, reloadPage);

/** Returns a function that signs out, then goes to the URL that the box returns, or reloads the page. */
export const useSignOut = (): (() => Promise<void>) => async () => {
  // If the box did not get the request, the user is still signed in, and the page must show that.
  const result = await callApi("DELETE /api/v1/session").catch((error: unknown) => {
    if (error instanceof Problem && error.status === 401) return { next: undefined };
    return undefined;
  });
  if (result?.next !== undefined) location.assign(result.next);
  else if (result) reloadPage();
};
