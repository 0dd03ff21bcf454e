// The JSON between the judge and the interpreter: crates/judge/src/program/mod.rs.

/** A program's value as JSON, or null for `undefined`. */
export type Value = string | null;
export type Outcome = { Ok: Value } | { Err: string };
export type Call = { name: string; args: Value[] };
export type Start = { nodes: number; disk: Record<string, string>; wiped: boolean; seed: [number, number]; lines: boolean };

export type Input = { Start: Start } | { Call: { id: number; call: Call } } | { Resume: { id: number; outcome: Outcome } };

export type Action =
  | { Ask: { id: number; to: number; call: Call } }
  | { Sleep: { id: number; ms: number } }
  | { Return: { id: number; outcome: Outcome } }
  | { Show: { Read: string } | { Gathered: [string, [number, Value][]] } | { Variable: [string, string] } }
  | { Write: { key: string; value: Value } }
  | { Log: string }
  | { Uncaught: string }
  | { Advise: Advice };

export type Advice =
  | "PromiseAsValue"
  | "PropertyOfDisk"
  | "ShadowedDisk"
  | { UnknownFunction: string }
  | { UnknownNode: string }
  | { UnknownOfDisk: string }
  | { Collection: string }
  | { NoReturn: string };

export type Stop = "Steps" | "Memory" | "Recursion" | { Syntax: string } | { Threw: string };
