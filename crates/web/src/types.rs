//! Tests that the TypeScript declarations in `types/` match the Rust types that the bindings return. The
//! page's JavaScript is type-checked against these files, and the npm package's declarations include
//! `types.d.ts`.

#[path = "../../consistency/src/typescript.rs"]
mod typescript;

use ts_rs::TypeVisitor;
use typescript::Declared;

use super::session::{self, SessionError};
use consensus_playground::{course, explore, protocol};

#[test]
fn the_types_of_the_space_time_diagram_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<super::space_time::model::Update>();
    types.check("types/space-time.d.ts");
}

#[test]
fn the_types_of_the_page_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<SessionError>();
    types.visit::<protocol::Descriptor>();
    types.visit::<session::About>();
    types.visit::<session::MetricsView>();
    types.visit::<session::CursorView>();
    types.visit::<session::BranchView>();
    types.visit::<session::LabelView>();
    types.visit::<session::NodeFrame>();
    types.visit::<session::ClientFrame>();
    types.visit::<session::NextView>();
    types.visit::<session::RuleState>();
    types.visit::<session::CheckState>();
    types.visit::<session::MissedView>();
    types.visit::<session::PreventionView>();
    types.visit::<session::ExpectationView>();
    types.visit::<session::NoteView>();
    types.visit::<session::Inspection>();
    types.visit::<session::OperationView>();
    types.visit::<session::ProtocolText>();
    types.visit::<session::LastView>();
    types.visit::<session::design::DesignView>();
    types.visit::<session::versions::VersionsView>();
    types.visit::<session::design::OpenChoice>();
    types.visit::<session::code::CodeView>();
    types.visit::<session::lasso::Lasso>();
    types.visit::<explore::SearchReport>();
    types.visit::<session::setup::Setup>();
    types.visit::<super::bands::Bands>();
    types.visit::<super::history::HistoryFiles>();
    types.visit::<super::search::SearchPlan>();
    types.visit::<super::search::KnownCounterexample>();
    types.visit::<consensus_playground::model::lanes::Lanes>();
    types.visit::<consensus_playground::model::view::Formula>();
    types.visit::<consensus_playground::model::view::Meter>();
    types.visit::<explore::SearchOptions>();
    types.visit::<explore::Hunt<'static>>();
    types.visit::<explore::After>();
    types.visit::<explore::ExplorationView>();
    types.visit::<explore::Counterexample>();
    types.visit::<consensus_playground::model::caveat::Caveat>();
    types.visit::<course::Chapter>();
    types.visit::<course::assignment::Assignment>();
    types.visit::<course::assignment::TaskMarks>();
    types.visit::<course::Quiz>();
    types.visit::<course::StepReason>();
    types.visit::<consensus_playground::experiments::survey::Survey>();
    types.visit::<consensus_playground::why::Report>();
    types.visit::<consensus_playground::why::Escape>();
    types.check("types/types.d.ts");
}

#[test]
fn the_types_of_a_comparison_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<super::compare::Compared>();
    types.check("types/compare.d.ts");
}

#[test]
fn the_types_of_the_table_of_failures_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<consensus_playground::experiments::failures::Table>();
    types.check("types/failures.d.ts");
}

#[test]
fn the_types_of_the_table_of_designs_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<consensus_playground::design_table::TableView>();
    types.check("types/design-table.d.ts");
}

#[test]
fn the_types_of_the_table_of_anomalies_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::versions::levels::LevelRow>();
    types.check("types/levels.d.ts");
}

#[test]
fn the_types_of_the_figure_of_sessions_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::sql::view::SessionsView>();
    types.visit::<session::sql::view::AnomalyRow>();
    types.check("types/sessions.d.ts");
}

#[test]
fn the_types_of_sentences_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::sentence::StepSentence>();
    types.visit::<session::slides::Slide>();
    types.check("types/sentence.d.ts");
}

#[test]
fn the_types_of_the_inputs_of_render_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<super::render::RenderInput>();
    types.check("types/render.d.ts");
}

#[test]
fn the_types_of_the_steps_panel_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::steps::rows::StepRow>();
    types.visit::<session::steps::remarks::ListedNote>();
    types.check("types/steps.d.ts");
}

#[test]
fn the_types_of_sites_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::sites::SitesView>();
    types.check("types/sites.d.ts");
}

#[test]
fn the_types_of_moves_and_goals_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<session::play::PlayView>();
    types.visit::<session::situation::SituationView>();
    types.check("types/play.d.ts");
}

#[test]
fn the_types_of_the_why_diagram_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<consensus_playground::why::picture::diagram::WhyDiagram>();
    types.check("types/why.d.ts");
}

#[test]
fn the_types_of_the_picture_are_those_of_rust() {
    let mut types = Declared::default();
    types.visit::<consensus_playground::model::picture::Picture>();
    types.visit::<consensus_playground::model::picture::Arrangement>();
    types.check("types/picture.d.ts");
}
