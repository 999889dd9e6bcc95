// Starts the page. modules/data talks to the node, modules/views has one file for each view, and
// modules/parts has what views share.

import { h, render } from "./modules/lib/preact.js";
import { finishSignIn } from "./modules/data/signin.js";
import { Page } from "./modules/views/shell.js";

render(h(Page, { signIn: finishSignIn() }), /** @type {HTMLElement} */ (document.getElementById("page")));
