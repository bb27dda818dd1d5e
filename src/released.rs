//! The paths of released versions: a program written against one of them still finds every name.

#![allow(missing_docs)] // Each is documented where it is now.

#[doc(hidden)]
pub use consistency::history_files;

#[doc(hidden)]
pub use crate::experiments::{partition_cost as tradeoff, sweep};
#[doc(hidden)]
pub use crate::model::{action, budget, ids, initial_data as past, operation, view};
#[doc(hidden)]
pub use crate::page::{qr, session};
#[doc(hidden)]
pub use crate::protocol::symmetry as renaming;
#[doc(hidden)]
pub use crate::protocols::store;
#[doc(hidden)]
pub use crate::world::{repair as healing, workload};
#[doc(hidden)]
pub use stdx::{sorted_map as sorted, stable_hash as mix};

/// The modules that a page has loaded.
#[doc(hidden)]
pub mod loaded {
    pub use crate::history::judge_is_ready;
    pub use crate::lazy_modules::*;
}

/// The checkers, with what judges a run.
#[doc(hidden)]
pub mod consistency {
    pub use ::consistency::*;

    pub use crate::history::{can_judge, from_run, judge_run, set_judge};
}

/// Values shared until they change, which the standard library's `Arc` does as well.
#[doc(hidden)]
pub mod shared {
    use std::ops::Deref;
    use std::sync::Arc;

    #[deprecated(note = "use `std::sync::Arc` with `make_mut` and `ptr_eq`")]
    #[derive(Clone, Debug, Default, Hash)]
    pub struct Shared<T>(Arc<T>);

    #[allow(deprecated)]
    impl<T: Clone> Shared<T> {
        pub fn change(&mut self) -> &mut T {
            Arc::make_mut(&mut self.0)
        }

        pub fn is_same(&self, other: &Shared<T>) -> bool {
            Arc::ptr_eq(&self.0, &other.0)
        }
    }

    #[allow(deprecated)]
    impl<T> From<T> for Shared<T> {
        fn from(value: T) -> Self {
            Shared(Arc::new(value))
        }
    }

    #[allow(deprecated)]
    impl<T> Deref for Shared<T> {
        type Target = T;

        fn deref(&self) -> &T {
            &self.0
        }
    }
}
