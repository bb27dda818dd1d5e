//! Our verdicts and counts are those of Spin, on the models in `tests/benches/spin/`.

use consensus_playground::api::{Run, SearchResult};

fn search(model: &str, header: &str) -> SearchResult {
    let read = |path| std::fs::read_to_string(format!("{}/{path}.py", env!("CARGO_MANIFEST_DIR")));
    let shipped = |_| read(format!("content/subjects/{}/model", model.replace('_', "-")));
    let source = read(format!("tests/benches/spin/{model}")).or_else(shipped).unwrap();
    let run = Run::parse(&format!("protocol written\n{header}\nprogram\n{source}")).unwrap();
    run.explore().finish().unwrap()
}

#[test]
fn liveness_holds_where_spin_says_so() {
    let rows = include_str!("../benches/spin/verdicts.txt").lines();
    for row in rows.filter(|row| !row.starts_with('#')) {
        let words: Vec<&str> = row.split_whitespace().collect();
        let [model, rule, with, without] = words[..] else { panic!("{row}") };
        for (header, expected) in [(String::new(), with), (format!("without {rule}"), without)] {
            let result = search(model, &header);
            let verdict = match result.violated() {
                Some("liveness") => "violated",
                None if result.holds() => "holds",
                _ => "neither",
            };
            assert_eq!(verdict, expected, "{model} {header}: {:?}", result.caveats());
            assert!(
                result
                    .report()
                    .properties
                    .iter()
                    .any(|it| it.kind == "liveness" && it.verdict == verdict)
            );
        }
    }
}

#[test]
fn small_safety_models_have_as_many_states_as_in_spin() {
    for (model, header, states) in [
        ("termination", "nodes 3", 4_907),
        ("two_phase", "nodes 4", 559),
        ("chain", "set writes 3", 351),
    ] {
        let result = search(model, header);
        assert_eq!((result.holds(), result.states()), (true, states), "{model}");
    }
}
