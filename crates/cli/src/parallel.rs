//! Work on all cores.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// Applies a function to each value, on all cores. The results have the order of the values.
pub fn map<T: Sync, R: Send>(values: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let results: Vec<Mutex<Option<R>>> = values.iter().map(|_| Mutex::new(None)).collect();
    let run = || {
        while let Some(at) =
            Some(next.fetch_add(1, Ordering::Relaxed)).filter(|it| *it < values.len())
        {
            *results[at].lock().expect("no thread panicked") = Some(work(&values[at]));
        }
    };
    let cores = thread::available_parallelism().map_or(1, |cores| cores.get());
    thread::scope(|scope| (0..cores.min(values.len())).for_each(|_| drop(scope.spawn(run))));
    let done = |result: Mutex<Option<R>>| result.into_inner().expect("no thread panicked");
    results.into_iter().map(|result| done(result).expect("each value was taken")).collect()
}
