// The frame of a page that is one narrow column, such as the sign-in page.
import { Center, Stack } from "@mantine/core";
import type { ReactNode } from "react";

/** The column has a fixed distance from the top. If centred, its buttons would move when a line below them appears. */
export const LoneFrame = ({
  width = 380,
  children,
}: {
  readonly width?: number;
  readonly children: ReactNode;
}) => (
  <Center p="md" component="main">
    <Stack w="100%" maw={width} gap="lg" pt="calc(50vh - 340px)">
      {children}
    </Stack>
  </Center>
);
