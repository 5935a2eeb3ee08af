// The title under which the open page is declared. Its head and its table take it unless they name another.
import { createContext } from "react";

export const PageTitleContext = createContext("");
