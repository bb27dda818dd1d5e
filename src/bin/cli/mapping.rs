//! The options that give the user's names for the columns and words of a table.

use clap::Args;
use tables::{DateOrder, Mapping};

/// The heading in `--help`.
const HEADING: &str = "Input";

#[derive(Args)]
pub struct MappingOptions {
    /// Read a field from the column of this name, such as call=start
    ///
    /// This also renames the fields of JSON and EDN. ignore=NAME leaves a column out, and ignore=* all
    /// unknown ones. Repeat the option or use commas for several.
    #[arg(long, value_name = "FIELD=NAME", help_heading = HEADING)]
    column: Vec<String>,
    /// Read a word of a history as one of ours, such as write=put, aborted=failed or nil=-
    ///
    /// The word * stands for all others. Repeat the option or use commas for several.
    #[arg(long, value_name = "MEANING=WORD", help_heading = HEADING)]
    word: Vec<String>,
    /// The order in a history's dates such as 01/02/26: dmy, mdy or ymd
    #[arg(long, value_name = "ORDER", help_heading = HEADING)]
    date_order: Option<DateOrder>,
}

impl MappingOptions {
    pub fn read(&self) -> Result<Mapping, String> {
        let mut mapping = Mapping::default();
        mapping.date_order = self.date_order;
        for pairs in &self.column {
            mapping.add_columns(pairs).map_err(|error| format!("--column: {error}"))?;
        }
        for pairs in &self.word {
            mapping.add_words(pairs).map_err(|error| format!("--word: {error}"))?;
        }
        Ok(mapping)
    }
}
