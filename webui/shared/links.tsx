// Links that open another page of the app without loading it anew.
import { Anchor, type AnchorProps, Button, type ButtonProps, type ElementProps, Text } from "@mantine/core";
import { createContext, use } from "react";
import { Link } from "wouter";

type LinkProps<Look> = Look &
  Pick<ElementProps<"a">, "children" | "id" | "dir" | "title"> & {
    readonly href: string;
    readonly onClick?: () => void;
  };

/** Says whether the signed-in user may not open the page at an address. */
export const IsClosedContext = createContext<(address: string) => boolean>(() => false);

/** A link to a page that the reader may not open is plain text. */
export function PageLink(props: LinkProps<AnchorProps>) {
  if (!use(IsClosedContext)(props.href)) return <Anchor component={Link} {...props} />;
  return (
    <Text span inherit dir={props.dir}>
      {props.children}
    </Text>
  );
}

export const LinkButton = (props: LinkProps<ButtonProps>) => (
  <Button component={Link} variant="default" {...props} />
);
