// Written by `cargo xtask update` from the folders of subjects/; do not edit.
[
]
