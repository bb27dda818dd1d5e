//! Re-exports that keep the paths of earlier releases working. New code imports from the modules below.

pub use crate::checker::{Answered, Checker, Strongest};
pub use crate::formats::{
    BYTES_MAX, FORMATS, FileError, Format, HistoryFile, OPERATIONS_MAX, RUN_FILES, Reading,
    Recorded, SUBJECTS, Subject, client_name, history_in, named, read, read_as, write,
};
pub use crate::history::{LABEL_MAX, label, label_width, short};
pub use crate::report::{
    AnomalyView, Bar, CycleView, DRAWN_MAX, DependencyView, DrawnBar, Facts, JudgedFile, Judging,
    Layout, Left, LevelView, ModelView, Models, OrderView, Overview, PictureView, Standing, Told,
    VerdictView, anomaly, escaped, judged, layout, models, shown,
};
