//! Tests that `types.d.ts` matches the serialisable Rust types.

use ts_rs::TypeVisitor;

use crate::formats::Preview;
use crate::report::{
    CycleView, Facts, JudgedFile, LevelView, Models, Overview, PictureView, Ranking, Standing,
};
use crate::typescript::Declared;

#[test]
fn the_types_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<CycleView>();
    types.visit::<Facts>();
    types.visit::<LevelView>();
    types.visit::<Overview>();
    types.visit::<JudgedFile>();
    types.visit::<Models>();
    types.visit::<PictureView>();
    types.visit::<Ranking>();
    types.visit::<Standing>();
    types.check("types/types.d.ts");
}

/// The npm package does not declare what only the page uses.
#[test]
fn the_type_of_a_preview_is_that_of_rust() {
    let mut types = Declared::default();
    types.visit::<Preview>();
    types.check("types/preview.d.ts");
}
