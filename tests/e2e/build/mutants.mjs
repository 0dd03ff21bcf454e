// Measures the judge as one measures a test suite: by wrong programs that are derived from the solutions mechanically.

import { LEVELS, solution, start } from "./programs.mjs";

/** Each pattern is replaced at one place at a time. */
const CHANGES = [
  [/atLeast\(2/g, "atLeast(1"],
  [/atLeast\(2/g, "atLeast(3"],
  [/Promise\.all\(/g, "Promise.any("],
  [/await (?!sleep)/g, ""],
  [/(?<= )>(?= )/g, "<"],
  [/(?<= )>(?= )/g, ">="],
  [/===/g, "!=="],
  [/!==/g, "==="],
  [/!(?=\w)/g, ""],
  [/&&/g, "||"],
  [/ \+ 1/g, ""],
  [/Math\.random\(\)/g, "me"],
  [/disk\.(set|delete)\(/g, "void ("],
  [/(?<=^ +)await (quorum|sleep|put|Promise)\b.*$/gm, ""],
  [/(?<=if \().*(?=\) (disk|throw))/g, "true"],
  [/(?<=if \().*(?=\) throw)/g, "false"],
];

/** Changes only the lines that are new in a level. The earlier levels have the mutants of the others. */
function mutantsOf(level) {
  const [code, old] = [solution(level), start(level).split("\n")];
  return CHANGES.flatMap(([pattern, text]) =>
    [...code.matchAll(pattern)].flatMap(({ 0: found, index }) => {
      const number = code.slice(0, index).split("\n").length;
      if (old.includes(code.split("\n")[number - 1]) && level !== "carts") return [];
      const column = index - code.lastIndexOf("\n", index);
      const name = `${level}:${number}:${column} ${found.slice(0, 24).trim()} → ${text}`.trim();
      return { name, level, code: code.slice(0, index) + text + code.slice(index + found.length) };
    }),
  );
}

export const mutants = LEVELS.flatMap(mutantsOf);

export const STILL_RIGHT = [
  // Equal timestamps belong to the same write.
  "versions:19:20 > → >=",
  // Any order of the ids breaks a tie, and equal ids belong to the same write.
  "clocks:20:68 > → <",
  "clocks:20:68 > → >=",
  // Handoffs may overlap, and no promise demands that a hint is deleted.
  "hints:37:5 await →",
  "hints:44:63 disk.delete( → void (",
];
