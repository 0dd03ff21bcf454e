//! Figure 8 of the Dynamo paper has its shape. As a unit test, without optimisation, this would take 20 s.

use ringscope::ring::figure8::{Figure8, figure8};

#[test]
fn strategy_3_is_the_most_even_and_strategy_2_the_least() {
    let table = figure8(1);
    for row in &table {
        let Figure8 { strategy1, strategy2, strategy3, .. } = row;
        assert!(strategy3.1 > strategy1.1, "{row:?}");
        assert!(strategy2.is_none_or(|(.., efficiency)| efficiency < strategy1.1), "{row:?}");
    }
    assert!(table.iter().all(|row| row.strategy3.1 > 0.9), "{table:?}");
    assert_eq!(table, figure8(1));
}
