// Provides the signed-in user's session, or shows the sign-in form. When a session ends, the page keeps nothing
// of it, because the next person may already sit there.

import { Alert } from "@mantine/core";
import { IconCloudOff } from "@tabler/icons-react";
import { type QueryClient, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  type ComponentType,
  createContext,
  Fragment,
  type PropsWithChildren,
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
import { DraftOwnerContext, keepOnlyDraftsOf } from "../forms/draft-owner.ts";
import { CurrencyContext, PrinterTitlesContext, TimeZoneContext, useWords } from "../languages/words.tsx";
import { lazyComponent } from "../layout/lazy-component.tsx";
import { PageSpinner, UnreachableNotice } from "../layout/states.tsx";
import { useLiveUpdates } from "../live.ts";
import { derivedKey } from "../queries.ts";
import { endNotifications } from "./end-notifications.ts";
import { forgetOwnDevice } from "./own-device.tsx";
import { SignInPage } from "./sign-in.tsx";

const ChoosePasswordPage = lazyComponent(() =>
  import("./choose-password.tsx").then((file) => file.ChoosePasswordPage),
);
const IdleWatch = lazyComponent(() => import("./idle-watch.tsx").then((file) => file.IdleWatch));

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
  /** Wraps the sign-in form, and may show something else in its place. */
  readonly signedOut?: ComponentType<PropsWithChildren> | undefined;
  /**
   * Set on a page that restarts the box and tells the user so. The notice of a lost connection is then
   * hidden.
   */
  readonly expectsRestarts?: boolean;
  readonly children: ReactNode;
}

/**
 * Shows its children to a signed-in user, and the sign-in form otherwise. `why` is a notice to show above the
 * sign-in form. `start` is a component to show instead of that form.
 */
export function SignedIn(props: SignedInProps) {
  const { why, start: Start, signedOut: SignedOut = Fragment, expectsRestarts = false, children } = props;
  const client = useQueryClient();
  const { data, isPending } = useQuery(sessionQuery);
  useEffect(() => {
    addEventListener("pageshow", reloadKeptPage);
    return () => removeEventListener("pageshow", reloadKeptPage);
  }, []);
  // Somebody who arrives from a sign-in service must not land in a session that another person left open.
  const [isArriving, setIsArriving] = useState(
    () => location.hash.startsWith("#sign-in=done") && !location.search.includes("trial="),
  );
  const session = isArriving ? null : data;
  const [shownLogin, setShownLogin] = useState<string>();
  const [hasEnded, setEnded] = useState(false);
  const isOver = shownLogin !== undefined && (hasEnded || session?.login !== shownLogin);
  // Only a fresh page is rid of all that the last session left in memory, such as its uploads.
  const needsReload = isOver && (Boolean(session) || Start !== undefined);
  useEffect(() => {
    if (!isOver) return;
    client.removeQueries(personalQueries);
    forgetPerson();
    setEnded(true);
    if (needsReload) reloadPage();
  }, [isOver, needsReload, client]);
  useEffect(() => {
    if (session !== undefined) keepOnlyDraftsOf(session?.login);
  }, [session]);
  if (session && shownLogin === undefined) setShownLogin(session.login);
  if (isPending || needsReload || isOver !== hasEnded) return <PageSpinner />;
  if (data === undefined) return <UnreachableNotice />;
  const enter = (entered: SessionView): void => {
    setCsrfToken(entered.csrf);
    forgetOwnDevice();
    void switchSession(client, entered).then(() => setIsArriving(false));
  };
  if (!session)
    return (
      <SignedOut>
        {Start ? <Start entered={enter} /> : <SignInPage entered={enter} why={why} hasEnded={hasEnded} />}
      </SignedOut>
    );
  return (
    <>
      {!session.ownDevice && <IdleWatch end={dropSession} />}
      {session.mustChangePassword ? (
        <ChoosePasswordPage session={session} signOut={signOut} />
      ) : (
        <CurrencyContext value={session.currency}>
          <TimeZoneContext value={session.zone}>
            <LanguageSync language={session.visit ? undefined : session.language} />
            <PrinterTitlesContext value={session.printerTitles}>
              <LiveUpdates key={String(expectsRestarts)} isSilent={expectsRestarts} />
              <CutOffNotice />
              <SessionContext value={session}>
                <DraftOwnerContext value={session.login}>{children}</DraftOwnerContext>
              </SessionContext>
            </PrinterTitlesContext>
          </TimeZoneContext>
        </CurrencyContext>
      )}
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

/** Switches to a new session, and discards the cached data of any earlier one. */
async function switchSession(client: QueryClient, session: SessionView): Promise<void> {
  // Cancel any session request from before the sign-in, because its response would sign the user out again.
  await client.cancelQueries({ queryKey: sessionKey, exact: true });
  client.removeQueries(personalQueries);
  client.setQueryData(sessionKey, session);
}

const dropSession = (client: QueryClient): void => void client.setQueryData(sessionKey, null);

/** Reloads the page, which discards all of its state, including running uploads. */
const reloadPage = (): void => location.reload();

/** Removes what a session has left outside the page's own content, such as the drafts of forms. */
function forgetPerson(): void {
  sessionStorage.clear();
  document.title = "Quoin";
}

/** "Back" can show a page as it was left, although its session has ended since. */
function reloadKeptPage({ persisted }: PageTransitionEvent): void {
  if (!persisted) return;
  document.body.replaceChildren();
  reloadPage();
}

let signingOut: Promise<void> | undefined;

/** Signs out, then goes to the URL that the box returns, or reloads the page. A second call joins the first. */
export const signOut = (): Promise<void> =>
  (signingOut ??= endSession().finally(() => (signingOut = undefined)));

async function endSession(): Promise<void> {
  const result = await callApi("DELETE /api/v1/session").catch((error: unknown) => {
    if (error instanceof Problem && error.status === 401) return { next: undefined };
    throw error;
  });
  forgetPerson();
  await endNotifications();
  if (result.next === undefined) reloadPage();
  else location.assign(result.next);
}
