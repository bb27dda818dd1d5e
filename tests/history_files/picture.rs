//! The part of a long history that is drawn.

use consistency::report::{DRAWN_MAX, Left, shown};
use consistency::{Limits, Model, Verdict, judge};

use super::reads;

#[test]
fn a_long_history_is_drawn_where_its_evidence_is() {
    const OPERATIONS: usize = 20_000;
    let mut lines = String::new();
    for number in 0..OPERATIONS {
        let told = match number {
            // It finds what the first operation wrote.
            19_000 => "\"do\":\"read\",\"found\":0".to_owned(),
            _ => format!("\"do\":\"write\",\"value\":{number}"),
        };
        let times = format!("\"call\":{},\"return\":{}", 2 * number, 2 * number + 1);
        lines += &format!("{{\"client\":{},{times},{told}}}\n", number % 3);
    }
    let recorded = reads(&lines);
    let verdict = judge(&recorded.history, recorded.object, Model::Linearizable, Limits::default());
    let Verdict::Violated(violation) = verdict else { panic!("{verdict:?}") };
    let (drawn, left) = shown(&recorded, Model::Linearizable, &violation.culprits);
    assert!(drawn.len() <= DRAWN_MAX && drawn.is_sorted(), "{}", drawn.len());
    assert!(violation.culprits.contains(&0) && violation.culprits.contains(&19_000));
    assert!(violation.culprits.iter().all(|place| drawn.contains(&(*place as usize))));
    assert!(drawn.contains(&18_900) && drawn.contains(&19_100), "what is around it, too");
    assert!(matches!(left, Left::Far { of: OPERATIONS, .. }), "{left:?}");
    let (beginning, _) = shown(&recorded, Model::Linearizable, &[]);
    assert_eq!(beginning, (0..DRAWN_MAX).collect::<Vec<_>>());
}
