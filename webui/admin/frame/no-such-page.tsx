// Leads on from an address that has moved, or says that there is no such page.
import { Redirect, useLocation, useSearchParams } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { PageLink } from "#shared/links.tsx";
import { findNewAddress } from "../moved-pages.ts";
import { PageHead } from "../parts/frame/page-head.tsx";

export function NoSuchPage() {
  const { say } = useWords();
  const newAddress = findNewAddress(useLocation()[0], useSearchParams()[0]);
  if (newAddress !== undefined) return <Redirect to={newAddress} replace />;
  return (
    <>
      <PageHead title={say("admin.nowhere")} />
      <EmptyState title={say("admin.nowhere.title")}>
        <PageLink href="/admin">{say("admin.nowhere.home")}</PageLink>
      </EmptyState>
    </>
  );
}
