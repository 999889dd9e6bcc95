// Elements of the page. Text that services wrote is only ever set as text, never as HTML.

export const at = (id) => document.getElementById(id);

/** Roles are spelled out, because a table that is laid out as cards on a phone would lose them. */
const ROLES = { tbody: "rowgroup", tr: "row", td: "cell", th: "rowheader" };

export function make(tag, className, text) {
  const element = document.createElement(tag);
  if (ROLES[tag]) element.setAttribute("role", ROLES[tag]);
  if (className) element.className = className;
  if (text !== undefined) element.textContent = text;
  return element;
}

/** A place for text in any script: one that runs from right to left does not turn its surroundings. */
export function makeForeign(tag, className, text) {
  const element = make(tag, className, text);
  element.dir = "auto";
  return element;
}

/** Writes only what differs, so that a selection survives a refresh. */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

export function setHidden(element, hidden) {
  if (element.hidden !== hidden) element.hidden = hidden;
}

/** Gives a list as many children as there are things to show, and brings each up to date. */
export function fill(list, count, makeOne, show) {
  while (list.children.length > count) list.lastChild.remove();
  for (let i = 0; i < count; i++) {
    if (!list.children[i]) list.append(makeOne());
    show(list.children[i], i);
  }
}

export function duration(seconds) {
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

export function age(millis) {
  return `${duration(Math.round(millis / 1000))} ago`;
}

export function count(number, one, many = `${one}s`) {
  return `${number.toLocaleString("en")} ${number === 1 ? one : many}`;
}

// ---- explanations -----------------------------------------------------------------------------------

const bubble = at("explanation");
let explained = null;

/** A word that explains itself: to a mouse by its title, to everybody else when it is pressed. */
export function makeExplained(className, text, explanation) {
  const button = make("button", className, text);
  button.type = "button";
  button.title = explanation;
  button.setAttribute("popovertarget", bubble.id);
  return button;
}

// The browser opens and closes the bubble itself, after this listener.
document.addEventListener("click", ({ target }) => {
  const button = target.closest?.("[popovertarget=explanation]");
  if (!button) return;
  if (explained !== button && bubble.matches(":popover-open")) bubble.hidePopover();
  placeExplanation(button, button.title);
});

/** Opens an explanation that nobody asked for, for example why an action failed. */
export function explain(button, text) {
  if (bubble.matches(":popover-open")) bubble.hidePopover();
  placeExplanation(button, text);
  bubble.showPopover();
}

function placeExplanation(button, text) {
  explained = button;
  bubble.textContent = text;
  const { left, bottom } = button.getBoundingClientRect();
  bubble.style.top = `${bottom + scrollY + 6}px`;
  bubble.style.left = `max(.5rem, min(${left}px, ${document.body.getBoundingClientRect().right}px - 25.5rem))`;
}

/** Closes the explanation of something that a refresh took away. */
export function closeLostExplanation() {
  if (explained && explained.offsetParent === null && bubble.matches(":popover-open")) bubble.hidePopover();
}
