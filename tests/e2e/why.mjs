// A run for Why?: a write while its replica is isolated, and then a stale read.

export const STALE_READ = [
  "cluster positions=100 tokens='A:0 B:20 C:40 D:60 E:80' r=1 w=1 network=ideal",
  "table Gates 'id:N' hash=mod",
  `put Gates 14 '{"gate":16}'`,
  "split B",
  `put Gates 14 '{"gate":18}' via=B`,
  "run 2s",
  "heal",
  "get Gates 14 via=C",
];
