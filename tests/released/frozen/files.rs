//! The released items of `files`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use files::{Diagnostic, Input, Kind, Output, Outputs, Position, Scratch, classify, has_task_directive, is_packed_run, is_stdout_reserved, kind_of, opens_scenario}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use files::{Diagnostic, Input, Kind, Output, Outputs, Position, Scratch, classify, has_task_directive, is_packed_run, is_stdout_reserved, kind_of, opens_scenario};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::io::{Write};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::path::{Path};
    fn Diagnostic_shape(value: &Diagnostic) { let Diagnostic { message, position, kind, .. } = value; has_type::<String>(message); has_type::<Option<Box<Position>>>(position); has_type::<Option<Kind>>(kind); }
    fn Diagnostic_traits(value: Diagnostic) -> impl Clone + Debug + Display + Eq + Error + From<String> + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Diagnostic_new(a0: impl Into<String>) -> Diagnostic { <Diagnostic>::new(a0) }
    fn Diagnostic_at(a0: Diagnostic, a1: &str, a2: &str, a3: u32, a4: u32) -> Diagnostic { <Diagnostic>::at(a0, a1, a2, a3, a4) }
    fn Input_shape(value: &Input) { let Input { .. } = value; }
    fn Input_traits(value: Input) -> impl Unpin { value }
    fn Input_open(a0: &Path) -> Result<Input, Diagnostic> { <Input>::open(a0) }
    fn Input_name<'this>(a0: &'this Input) -> &'this str { <Input>::name(a0) }
    fn Input_kind(a0: &Input) -> Kind { <Input>::kind(a0) }
    fn Input_bytes(a0: Input, a1: u64) -> Result<Vec<u8>, Diagnostic> { <Input>::bytes(a0, a1) }
    fn Input_text(a0: Input, a1: usize, a2: &str) -> Result<String, Diagnostic> { <Input>::text(a0, a1, a2) }
    fn Input_text_or_legacy(a0: Input, a1: usize, a2: &str, a3: fn(&str) -> bool) -> Result<String, Diagnostic> { <Input>::text_or_legacy(a0, a1, a2, a3) }
    fn Kind_shape(value: &Kind) { match value {
        Kind::Scenario => {}
        Kind::Source => {}
        Kind::Task => {}
        Kind::Chapter => {}
        Kind::Document => {}
        Kind::History => {}
        Kind::ForeignHistory => {}
        Kind::Recording => {}
        Kind::ForeignRecording => {}
        Kind::Module => {}
        Kind::Export => {}
        Kind::Replay => {}
        Kind::Link => {}
        Kind::Report => {}
        Kind::Picture => {}
        Kind::Unknown => {}
        _ => {}
    } }
    fn Kind_traits(value: Kind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Kind_refusal(a0: Kind, a1: &str) -> String { <Kind>::refusal(a0, a1) }
    fn Kind_description(a0: Kind) -> &'static str { <Kind>::description(a0) }
    fn Output_shape(value: &Output) { let Output { .. } = value; }
    fn Output_traits(value: Output) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Output_replace(a0: &Output, a1: impl AsRef<[u8]>) -> Result<(), Diagnostic> { <Output>::replace(a0, a1) }
    fn Output_open(a0: &Output, a1: &[u8]) -> std::io::Result<Box<dyn Write + Send>> { <Output>::open(a0, a1) }
    fn Output_check(a0: &Output, a1: std::io::Result<()>) -> Result<(), Diagnostic> { <Output>::check(a0, a1) }
    fn Outputs_shape(value: &Outputs) { let Outputs { .. } = value; }
    fn Outputs_traits(value: Outputs) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Outputs_new(a0: impl IntoIterator<Item: AsRef<Path>>) -> Outputs { <Outputs>::new(a0) }
    fn Outputs_reserve(a0: &mut Outputs, a1: &str, a2: &Path, a3: Kind) -> Result<Output, Diagnostic> { <Outputs>::reserve(a0, a1, a2, a3) }
    fn Position_shape(value: &Position) { let Position { file, line, column, excerpt, .. } = value; has_type::<String>(file); has_type::<u32>(line); has_type::<u32>(column); has_type::<String>(excerpt); }
    fn Position_traits(value: Position) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Scratch_shape(value: &Scratch) { let Scratch { .. } = value; }
    fn Scratch_traits(value: Scratch) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Scratch_with<'a>(a0: impl IntoIterator<Item = (&'a str, impl AsRef<[u8]>)>) -> std::io::Result<Scratch> { <Scratch>::with(a0) }
    fn Scratch_path<'this>(a0: &'this Scratch) -> &'this Path { <Scratch>::path(a0) }
    fn classify_call(a0: &str, a1: &[u8]) -> Kind { classify(a0, a1) }
    fn has_task_directive_call(a0: &str) -> bool { has_task_directive(a0) }
    fn is_packed_run_call(a0: &str) -> bool { is_packed_run(a0) }
    fn is_stdout_reserved_call() -> bool { is_stdout_reserved() }
    fn kind_of_call(a0: &Path) -> Kind { kind_of(a0) }
    fn opens_scenario_call(a0: &str) -> bool { opens_scenario(a0) }
}
