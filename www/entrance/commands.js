// The first commands of a script.

import { element } from "./elements.js";

// More than any card has room for.
const MAX_COMMANDS = 60;
const MAX_COMMAND_LENGTH = 300;

/**
 * Returns the elements for the ring's card.
 * @param {string} title
 * @param {string} about
 * @param {string[]} commands
 */
export function commandList(title, about, commands) {
  const shorten = (/** @type {string} */ line) =>
    line.length > MAX_COMMAND_LENGTH ? `${line.slice(0, MAX_COMMAND_LENGTH)}…` : line;
  const items = commands.slice(0, MAX_COMMANDS).map((line) => element("li", "", shorten(line)));
  const list = element("ol", "entrance-commands", ...items);
  list.dir = "ltr";
  return [element("div", "status", element("div", "told", element("b", "", title), element("span", "", about))), list];
}

/**
 * Returns the commands of a script, without comments. In a golden scenario, the lines from `---` to the next empty one
 * are output.
 * @param {string} script
 */
export function commandsOfScript(script) {
  const lines = script.split("\n").map((line) => line.trim());
  let isOutput = false;
  return lines.filter((line) => {
    if (line === "---" || !line) isOutput = line === "---";
    return !isOutput && /^[^#/]/.test(line);
  });
}
