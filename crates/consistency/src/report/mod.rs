//! Verdicts for user interfaces: serialisable views, and pictures of histories and cycles in HTML and SVG.
//!
//! [`judged`] checks a text against one model. [`Judging`] checks it against many, and reports its
//! progress.

mod all_models;
mod anomaly;
mod cycle;
mod layout;
mod markup;
mod overview;
mod picture;
mod ranking;
mod summary;
mod views;

pub use all_models::Judging;
pub use anomaly::{AnomalyView, DependencyView, anomaly};
pub use cycle::CycleView;
pub use layout::{Bar, Layout, layout};
pub use markup::escaped;
pub use overview::Overview;
pub use picture::{DRAWN_MAX, DrawnBar, Left, PictureView, shown};
pub use ranking::Ranking;
pub use summary::{JudgedFile, judged};
pub use views::{
    Facts, LevelView, ModelView, Models, OrderView, Standing, Told, VerdictView, models,
};
