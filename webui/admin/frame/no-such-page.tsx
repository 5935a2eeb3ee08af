// "Not found" page, with a link to the console's home page.
import { Anchor } from "@mantine/core";
import { Link } from "wouter";
import { EmptyState } from "../../shared/empty.tsx";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";

export function NoSuchPage() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.nowhere")} />
      <EmptyState title={say("admin.nowhere.title")}>
        <Anchor component={Link} href="/admin">
          {say("admin.nowhere.home")}
        </Anchor>
      </EmptyState>
    </>
  );
}
