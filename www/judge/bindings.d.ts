// The module that wasm-bindgen writes for crates/js/src/bin/judge.rs.

declare module "judge-bindings" {
  export function initSync(options: { module: BufferSource }): unknown;

  export class Judge {
    constructor(job: string);
    ring(key: string): string;
    begin(nodes: { turn(node: number, clockMs: number, input: string): string }): { step(): string; free(): void };
    free(): void;
  }
}
