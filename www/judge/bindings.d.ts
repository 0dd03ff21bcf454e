// The module that wasm-bindgen writes for crates/judge/src/main.rs.

declare module "judge-bindings" {
  export function initSync(options: { module: BufferSource }): unknown;

  export class Judge {
    constructor(job: string);
    ring(key: string): string;
    begin(nodes: { turn(node: number, clockMs: number, input: string): string }): { step(): string; free(): void };
    free(): void;
  }
}
