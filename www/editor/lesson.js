// Syntax highlighting for lessons. docs/lessons.md describes their format.

import { languages } from "prism-code-editor/prism";

const text = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/;

const commands = {
  comment: /^\s*#.*/m,
  title: /^\s*(?:button|turn):.*/m,
  string: text,
  keyword: { pattern: /(^\s*(?:!|\w+:\s+)?)[a-z]\w*/m, lookbehind: true },
  property: /\b[a-z_]+(?==)/,
  number: /\b\d+(?:\.\d+)?(?:us|ms|s|m|h)?\b/,
};

const question = {
  keyword: /^\s*(?:\([ x]\)|\[[ x]\]|number:|nodes:|why:|reply:)/m,
};

const goal = {
  keyword: /^\s*(?:see|hold|lack|spoil)\b|^\s*(?:because|instead):/m,
  operator: /=>/,
  property: /\{[a-z]+\}/i,
};

const block = (kinds, inside) => ({
  pattern: RegExp(`^\`\`\`(?:${kinds})[^]*?(?:^\`\`\`[^\\S\\n]*$|$(?![^]))`, "gm"),
  alias: "block",
  inside: { punctuation: /^```.*/m, ...inside },
});

languages.lesson = {
  "lesson-commands": block("setup|try|solution", commands),
  "lesson-question": block("predict", question),
  "lesson-view": block("view", { keyword: /^\s*(?:shows|ring):/m }),
  "lesson-exercise": block("exercise", {}),
  "lesson-goal": block("goal", goal),
  title: /^#{1,6} .*/m,
  keyword: /^Source:/m,
  string: /`[^`\n]+`/,
  emphasis: /\*\*?[^\s*](?:[^*\n]*[^\s*])?\*\*?/,
};
