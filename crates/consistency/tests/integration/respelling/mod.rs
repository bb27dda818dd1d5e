//! Any respelling of a history gives the same verdict or a refusal, and never the opposite verdict.

mod history;
mod spelling;

use std::collections::BTreeMap;

use consistency::report::judged;
use stdx::stable_hash::scramble;

use self::spelling::Spelling;

struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = scramble(self.0.wrapping_add(1));
        (self.0 % bound as u64) as usize
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    fn shuffle<T>(&mut self, items: &mut [T]) {
        (1..items.len()).for_each(|last| items.swap(last, self.below(last + 1)));
    }
}

/// Saves a text in one of the usual ways, and reads it again.
fn saved(text: &str, random: &mut Random) -> String {
    let text = text.replace('\n', random.pick(&["\n", "\n", "\r\n", "\r"]));
    let wide = |bytes: fn(u16) -> [u8; 2]| {
        format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect()
    };
    let bytes = match random.below(6) {
        0 => wide(u16::to_le_bytes),
        1 => wide(u16::to_be_bytes),
        2 => format!("\u{feff}{text}").into_bytes(),
        _ => text.into_bytes(),
    };
    stdx::text_file::plain(&stdx::text_file::decode_lossy(&bytes)).into_owned()
}

fn respell(histories: u64) {
    const SPELLINGS: usize = 8;
    let seed = std::env::var("PROPTEST_RNG_SEED").map_or(1, |seed| seed.parse().unwrap());
    // The numbers of respellings by verdict: those that were read, and all.
    let mut counts = BTreeMap::<bool, (u32, u32)>::new();
    for case in 0..histories {
        let random = &mut Random(scramble(seed) ^ scramble(!case));
        let operations = history::random(random);
        let plain = Spelling::plain().write(&operations, random).text;
        let Some(verdict) = judged(&plain, None, None, "linearizable").unwrap().holds else {
            continue;
        };
        for _ in 0..SPELLINGS {
            let written = Spelling::random(&operations, random).write(&operations, random);
            let (text, options) = (saved(&written.text, random), written.options);
            let found = judged(&text, None, Some(&options), "linearizable").map(|file| file.holds);
            let is_read = found == Ok(Some(verdict));
            assert!(
                is_read || !written.must_be_read && found != Ok(Some(!verdict)),
                "case {case}: expected {verdict}, found {found:?}\n{plain}\n{}{options}",
                written.text
            );
            let (read, all) = counts.entry(verdict).or_default();
            (*read, *all) = (*read + u32::from(is_read), *all + 1);
        }
    }
    println!("by verdict, the respellings that were read, and all: {counts:?}");
    for verdict in [true, false] {
        let (read, all) = counts[&verdict];
        assert!(u64::from(all) > histories && 3 * read > 2 * all && read < all, "{counts:?}");
    }
}

#[test]
fn a_respelling_never_gives_the_opposite_verdict() {
    respell(500);
}

#[test]
#[ignore = "large"]
fn many_respellings_never_give_the_opposite_verdict() {
    respell(30_000);
}
