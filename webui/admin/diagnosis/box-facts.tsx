// Shows in plain words whether the box is working, with its detailed status figures.
import type { StatusView } from "#features/diagnosis/routes/status.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { Facts } from "../parts/facts.tsx";

/** Shows the condition of the box. */
export function BoxFacts({ status }: { readonly status: StatusView }) {
  const { say, date, when, fileSize } = useWords();
  const { store, books, spool } = status;
  const isLedgerHealthy = books.verified?.ok !== false && books.problem === undefined;
  const verificationText = books.verified
    ? say("admin.box.verified", { at: when(books.verified.at) })
    : say("admin.box.unverified");
  const accounts =
    store.breaches.length === 0 ? (
      <StatusBadge tone="ready">{say("admin.box.accounts.well")}</StatusBadge>
    ) : (
      <StatusBadge tone="needs">{say("admin.box.accounts.ill", { n: store.breaches.length })}</StatusBadge>
    );
  const ledger = (
    <>
      <StatusBadge tone={isLedgerHealthy ? "ready" : "needs"}>
        {say(isLedgerHealthy ? "admin.box.books.well" : "admin.box.books.ill")}
      </StatusBadge>
      <Hint>
        {books.problem ?? (books.verified?.ok === false ? books.verified.sentence : verificationText)}
      </Hint>
    </>
  );
  const documents = say("admin.box.spool", {
    n: spool.jobs,
    size: fileSize(spool.bytes),
    free: fileSize(spool.free),
  });
  return (
    <Facts
      facts={[
        [say("admin.box.name"), status.name],
        [say("admin.box.version"), status.version],
        [say("admin.box.started"), when(status.startedAt)],
        [say("admin.box.now"), date(status.now)],
        [say("admin.box.accounts"), accounts],
        [say("admin.box.store"), say("admin.box.entries", { n: store.keys, size: fileSize(store.bytes) })],
        [say("admin.box.books"), ledger],
        [say("admin.box.rows"), say("admin.box.rows.of", { n: books.rows, behind: books.behind })],
        [say("admin.box.documents"), documents],
        [say("admin.box.memory"), fileSize(status.memoryBytes)],
        [say("admin.box.http"), status.https ?? status.http],
        [say("admin.box.ipp"), status.ipps ?? status.ipp],
      ]}
    />
  );
}
